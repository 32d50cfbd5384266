package intake

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// withUnitsKey lists the open matters on which units work.
func withUnitsKey(custodian string) []byte { return records.KeyOf("with units", custodian) }

// wordingState is how far the desk has worded a matter.
type wordingState struct {
	protection.Wording
	unworded []passage
}

func wordingOf(v *view.Viewer, def *domain.Definition, r *domain.Record) (s wordingState, err error) {
	if s.Wording, err = v.Box.Protection.WordingOf(r); err == nil {
		s.unworded, err = unworded(v, def, r, s.Wording)
	}
	return s, err
}

// passage is a text that a reporter sent.
type passage struct {
	from *domain.Record // the matter itself, or one of its duplicates
	path string         // a field, or domain.InNote
	text string
}

// unworded returns what was reported in a matter and its wording does not cover, as the viewer reads it.
func unworded(v *view.Viewer, def *domain.Definition, r *domain.Record, w protection.Wording) (passages []passage, err error) {
	add := func(f envelope.SealedField) error {
		text, err := v.Open(r, f)
		if ledger.Unreadable(err) {
			return nil
		} else if err != nil {
			return err
		}
		duplicate, err := v.Box.Protection.CopiedFrom(r, text)
		passages = append(passages, passage{cmp.Or(duplicate, r), f.Path, text})
		return err
	}
	for _, field := range wordedFields(def, r) {
		f, has := r.SealedAt(field.Key, seal.Full)
		isNew := func(e domain.Entry) bool { return slices.Contains(e.Changed, field.Key) && !w.Covers(&e) }
		if has && slices.ContainsFunc(r.Steps, isNew) {
			err = cmp.Or(err, add(f))
		}
	}
	for _, e := range records.AllEntries(r) {
		note := records.FullValue(e.Sealed, domain.InNote)
		if note != nil && protection.IsReportedEntry(&e) && marks.Of(e) != marks.Reporter && !w.Covers(&e) {
			err = cmp.Or(err, add(*note))
		}
	}
	return passages, err
}

// wordedFields returns the fields of a report that a proposal is made from.
func wordedFields(def *domain.Definition, r *domain.Record) []domain.Field {
	return slices.DeleteFunc(slices.Clone(def.Fields), func(f domain.Field) bool {
		return !protection.HoldsWords(r, f.Key) || f.Sensitivity != domain.SenseTeam
	})
}

// propose returns a wording for the desk to edit: the one that stands, and then the new passages as the patterns leave them.
func propose(v *view.Viewer, def *domain.Definition, r *domain.Record, s wordingState) (string, error) {
	standing := s.Text.String()
	if s.Note != nil && s.Own { // The page may hide it, as it hides the report.
		var err error
		if standing, err = v.Open(r, *records.FullValue(s.Note.Sealed, domain.InNote)); err != nil {
			return "", err
		}
	}
	passages := slices.Clone(s.unworded)
	for i, said := range passages {
		if _, words, isCopy := marks.CutCopiedAddition(said.text); isCopy {
			said.text = words
		}
		redact := v.Box.Protection.Redact
		if records.IsEmergency(r) { // The unit may have to go to the reporter's home.
			redact = v.Box.Protection.RedactButPlace
		}
		var err error
		if passages[i].text, err = redact(said.from, said.text); err != nil {
			return "", err
		}
	}
	return strings.TrimSpace(standing + "\n" + joinPassages(def, r, passages)), nil
}

// joinPassages puts the story first, and labels the rest.
func joinPassages(def *domain.Definition, r *domain.Record, passages []passage) string {
	var story, details []string
	for _, said := range passages {
		if !records.IsEmergency(r) {
			said.text = deidentify.WithoutIntroduction(said.text)
		}
		switch field, isField := def.FieldAt(said.path); {
		case !isField:
			details = append(details, "补充："+said.text)
		case said.path == domain.FieldTitle || records.IsStory(said.path):
			story = append(story, said.text)
		case !slices.ContainsFunc(story, func(told string) bool { return strings.Contains(told, said.text) }):
			details = append(details, field.Title.ZH+"："+said.text)
		}
	}
	if len(story) > 1 && strings.Contains(story[1], strings.TrimSuffix(story[0], "…")) { // The title was cut from the story.
		story = story[1:]
	}
	return strings.Join(slices.Concat(story, details), "\n")
}

// offer returns a proposal as the forms get it. told is the report, if it is not stored yet.
func offer(v *view.Viewer, def *domain.Definition, r *domain.Record, proposal, told string) (out api.Wording, err error) {
	out = api.Wording{Text: proposal, Hint: wordingHint(v, r), Steps: []string{}}
	for i := range def.Steps {
		step := &def.Steps[i]
		isTheirs := slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return slices.Contains(step.Roles, g.Role) })
		if isTheirs && step.Effect != domain.Create && matter.ReachesUnits(step) {
			out.Steps = append(out.Steps, step.ID)
		}
	}
	concerns, err := v.Box.Protection.Concerns(r, proposal)
	if err != nil {
		return out, err
	}
	for _, concern := range concerns {
		out.Concerns, out.Draft, out.Text = append(out.Concerns, concern.In(v.Lang)), proposal, ""
	}
	out.NoContact, err = v.Box.Protection.MentionedUnits(r, told)
	return out, err
}

// ProposeWording returns the proposal for a report that is still being typed.
func ProposeWording(v *view.Viewer, kind string, fields map[string]any) (api.Wording, error) {
	def, _, known := v.Policy.Kind(kind)
	if !known {
		return api.Wording{}, errs.ErrUnknownKind
	}
	typed := func(path string) string { return cleanText(records.Text(fields[path])) }
	r := &domain.Record{Custodian: v.Policy.TenantOfCaller(v.Caller),
		Open: map[string]any{domain.FieldVillage: typed(domain.FieldVillage), records.FieldUrgency: typed(records.FieldUrgency),
			protection.FieldPlace: typed(protection.FieldPlace)}}
	name, phone := typed("reporter_name"), typed(protection.FieldPhone)
	var passages []passage
	var told []string
	for _, field := range wordedFields(def, r) {
		text := typed(field.Key)
		if field.Max > 0 && utf8.RuneCountInString(text) > 2*int(field.Max) {
			return api.Wording{}, errs.Wrong(field.Key, "too_long", field.Title.ZH+"太长了", field.Title.EN+" is too long.")
		}
		if text != "" {
			passages = append(passages, passage{r, field.Key, protection.RedactDraft(text, name, phone, records.IsEmergency(r))})
		}
		if field.Key != protection.FieldPlace {
			told = append(told, text)
		}
	}
	out, err := offer(v, def, r, joinPassages(def, r, passages), strings.Join(told, "\n"))
	out.Contact = name != "" || phone != ""
	return out, err
}

// readersOfWording names those who work on a matter or were told of it, and read the wording in place of the report.
func (in Intake) readersOfWording(v *view.Viewer, r *domain.Record) (string, error) {
	mentioned, err := in.matters.Protection.MentionedUnits(r, "")
	targets := in.lacking(r, reached(r), protection.Access.ReadsWords)
	targets = append(targets, slices.DeleteFunc(reached(r), func(unit string) bool { return !slices.Contains(mentioned, unit) })...)
	slices.SortFunc(targets, v.Policy.Compare)
	if len(targets) == 0 && records.Responded(r) {
		return v.Say("参加应急响应的单位", "The units of the response"), err
	}
	return in.names(slices.Compact(targets)), err
}

// annotateWording gives the desk the proposal for its forms, and says who reads the wording or lacks one.
func (in Intake) annotateWording(v *view.Viewer, f lookup.Found, out *api.Record) error {
	def, r := f.Def, f.Record
	if err := lockReportedFields(v, def, r, out); err != nil {
		return err
	}
	if def.ID != records.KindEvent && !protection.IsReport(r) || !in.matters.Protection.MayWord(v.Caller, def, r) {
		return nil
	}
	s, err := wordingOf(v, def, r)
	if err != nil || s.Note == nil && len(s.unworded) == 0 {
		return err
	}
	proposal, err := propose(v, def, r, s)
	if err != nil {
		return err
	}
	wording, err := offer(v, def, r, proposal, "")
	if err != nil {
		return err
	}
	isEvent := def.Family == domain.FamilyEvent && def.ID != records.KindLegalAid
	if wording.Missing, wording.Contact = len(s.unworded) > 0, isEvent && hasContact(r); len(wording.NoContact) == 0 {
		wording.Steps = slices.DeleteFunc(wording.Steps, func(id string) bool { // Mediators and a petition's handlers read the report itself.
			step, _ := def.Step(id)
			return step.Holder == domain.HolderTo && !isEvent || step.Converts() && step.Opens.Kind == records.KindMediation
		})
	}
	if !wording.Missing { // The desk has confirmed it.
		wording.Text, wording.Draft, wording.Concerns = proposal, "", nil
	}
	wording.Steps, out.Wording = append(wording.Steps, matter.StepReword), &wording
	readers, err := in.readersOfWording(v, r)
	if readers == "" && s.Note == nil || err != nil {
		return err
	}
	action := api.Action{Step: matter.StepReword, Effect: matter.StepReword, Title: v.Say("转述给承办单位", "Word it for the unit"),
		Initials: "zsgcbdw", Allowed: true, Hint: v.Say("承办单位只看得到最新的一次转述。", "The unit reads only the latest wording.")}
	if s.Note != nil {
		action.Title, action.Initials = v.Say("修改转述", "Correct the wording"), "xgzs"
	}
	out.Actions = append(out.Actions, action)
	if readers != "" && out.Wording.Missing && status.IsOpen(def, r) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "wording", Urgent: true, Text: lacksWording(v, readers, s),
			Button: &api.NextStep{Step: action.Step, Title: action.Title}})
	}
	return nil
}

func lacksWording(v *view.Viewer, readers string, s wordingState) string {
	if s.Note == nil && s.unworded[0].path != domain.InNote {
		return v.Say("还没有给"+readers+"转述这件反映的内容。", readers+": the report has not been worded for them yet.")
	}
	return v.Say("来件有补充或更正，还没有转述给"+readers+"。", readers+": an addition or correction has not been worded for them yet.")
}

func wordingHint(v *view.Viewer, r *domain.Record) string {
	hint := v.Say("承办单位看不到来件原文，只看这段话。请删去能认出反映人的称呼、住址和经过，留下办事要用的地点。",
		"The unit reads this in place of the report. Take out any name, address or detail that tells who sent it. Keep the place of the work.")
	hint += v.Say("这段话也会写进给单位的消息，可能整个微信群都看得到。", " It also goes into the unit's message, which a whole chat group may read.")
	switch {
	case records.IsEmergency(r) && !r.Has(protection.FieldPlace):
		return hint + v.Say("这件紧急事项没有“发生地点”，填上之前他们也看得到原文和附件。",
			" This emergency has no place. Until you fill that in, they also get the report and its attachments.")
	case records.IsEmergency(r):
		hint += v.Say("紧急事项的“发生地点”他们照样能看。", " They do read the place of an emergency.")
	}
	if len(r.Files) > 0 {
		hint += v.Say("来件的附件要您另按“提供附件”才给他们。", " They open its attachments only after you press Give the attachments.")
	}
	return hint
}

// lockReportedFields keeps out of a page's corrections the fields that the viewer does not read as they stand.
func lockReportedFields(v *view.Viewer, def *domain.Definition, r *domain.Record, out *api.Record) error {
	at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Effect == string(domain.Amend) })
	if at < 0 || v.Access(r).Reporter {
		return nil
	}
	a := &out.Actions[at]
	for _, field := range def.Fields {
		path := field.Key
		if len(field.Fields) > 0 {
			path += "/0/" + field.Fields[0].Key
		}
		locked, err := v.Box.Protection.Locks(v.Caller, def, r, path)
		if err != nil {
			return err
		}
		if locked && !slices.Contains(a.Locked, field.Key) {
			a.Locked = append(slices.Clip(a.Locked), field.Key)
		}
	}
	return nil
}

// guardReportedFields refuses such a correction. It would replace the reporter's words with what stood in for them.
func guardReportedFields(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || d.Step.Effect != domain.Amend {
		return
	}
	paths := matter.SortedKeys(d.Values.Open)
	for _, text := range d.Values.Text {
		paths = append(paths, text.Path)
	}
	for _, path := range paths {
		if locked, err := t.Matters.Protection.Locks(d.Caller, d.Def, r, path); locked || err != nil {
			wrong.Add(path, "reporter_withheld", "来件原文由值班室保管，要改请留言告诉值班室",
				"The desk keeps the words of the report. Leave it a message if they need correcting.")
		}
	}
}

// awaitedWordings asks the desk about the reports on which a unit works without a wording, or without one for an addition.
func (in Intake) awaitedWordings(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	tenant := v.Policy.HomeOf(v.Caller, in.matters.Ledger.Organisation())
	err = in.matters.Ledger.EachBetween(withUnitsKey(tenant), 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || !protection.IsReport(r) || protection.IsWorded(r) {
			return nil
		}
		s, err := wordingOf(v, def, r)
		if len(s.unworded) == 0 {
			return err
		}
		onlyLeads := !policy.HasRole(v.Caller.Grants, domain.RoleDutyOfficer) && !v.Access(r).Reporter // It is routine work.
		if onlyLeads || !in.matters.Protection.MayWord(v.Caller, def, r) {
			return err
		}
		if units := in.lacking(r, protection.Working(r), protection.Access.ReadsWords); len(units) > 0 {
			rows = append(rows, view.InboxRow{Key: "wording/" + r.ID.String(), Group: view.GroupApprove, Matter: new(v.See(def, r)),
				Progress: lacksWording(v, in.names(units), s), Action: view.InboxAction{Title: v.Say("去转述", "Word it")}})
		}
		return err
	})
	return rows, err
}
