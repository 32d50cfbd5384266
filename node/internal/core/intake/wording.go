package intake

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// withUnitsKey lists the open matters that the box entered and on which units work.
func withUnitsKey(custodian string) []byte { return records.KeyOf("with units", custodian) }

// wordingState is how far the desk has worded a matter.
type wordingState struct {
	lookup.Wording
	unworded []passage
}

func wordingOf(v *view.Viewer, def *domain.Definition, r *domain.Record) (s wordingState, err error) {
	if s.Wording, err = v.Box.Lookup.WordingOf(r); err == nil {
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

// unworded returns what reporters from outside have said in a matter and its wording does not cover, as the viewer reads it.
func unworded(v *view.Viewer, def *domain.Definition, r *domain.Record, w lookup.Wording) (passages []passage, err error) {
	add := func(f *envelope.SealedField) error {
		text, err := v.Open(r, *f)
		if ledger.Unreadable(err) {
			return nil
		} else if err != nil {
			return err
		}
		duplicate, err := v.Box.Lookup.CopiedFrom(r, text)
		if duplicate != nil && records.HasOutsideReporter(duplicate) {
			passages = append(passages, passage{duplicate, f.Path, text})
		} else if records.HasOutsideReporter(r) {
			passages = append(passages, passage{r, f.Path, text})
		}
		return err
	}
	for _, field := range def.Fields {
		f, has := r.SealedAt(field.Key, seal.Full)
		isNew := func(e domain.Entry) bool { return slices.Contains(e.Changed, field.Key) && !w.Covers(&e) }
		if has && records.HasOutsideReporter(r) && lookup.IsReportedField(def, r, field.Key) &&
			!lookup.IdentifiesReporter(def, r, field.Key) && slices.ContainsFunc(r.Steps, isNew) {
			err = cmp.Or(err, add(&f))
		}
	}
	for _, e := range records.AllEntries(r) {
		note := records.FullValue(e.Sealed, domain.InNote)
		if note != nil && lookup.IsReportedNote(&e) && marks.Of(e) != marks.Reporter && !w.Covers(&e) {
			err = cmp.Or(err, add(note))
		}
	}
	return passages, err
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
	var story, details []string
	for _, said := range s.unworded {
		text := said.text
		if _, words, isCopy := marks.CutCopiedAddition(text); isCopy {
			text = words
		}
		var err error
		if records.IsEmergency(r) { // The unit may have to go to the reporter's home.
			text, err = v.Box.Lookup.RedactButPlace(said.from, text)
		} else {
			text, err = v.Box.Lookup.Redact(said.from, text)
			text = deidentify.WithoutIntroduction(text)
		}
		if err != nil {
			return "", err
		}
		switch field, isField := def.FieldAt(said.path); {
		case !isField:
			details = append(details, "补充："+text)
		case said.path == domain.FieldTitle || records.IsStory(said.path):
			story = append(story, text)
		default:
			details = append(details, field.Title.ZH+"："+text)
		}
	}
	if len(story) > 1 && strings.Contains(story[1], strings.TrimSuffix(story[0], "…")) { // The title was cut from the story.
		story = story[1:]
	}
	return strings.TrimSpace(strings.Join(slices.Concat([]string{standing}, story, details), "\n")), nil
}

// reached returns the offices and people who were given a matter or told of it.
func reached(r *domain.Record) []string {
	all := working(r)
	for _, told := range r.Copies {
		all = append(all, told.Target)
	}
	return all
}

// readersOfWording names those who were given a matter or told of it, and read the wording in place of a reporter's words.
func (in Intake) readersOfWording(v *view.Viewer, r *domain.Record, s wordingState) string {
	var targets []string
	if records.HasOutsideReporter(r) {
		targets = withheldFrom(v.Policy, r, reached(r))
	}
	for _, said := range s.unworded {
		targets = append(targets, withheldFrom(v.Policy, said.from, reached(r))...)
	}
	slices.SortFunc(targets, v.Policy.Compare)
	if len(targets) == 0 && records.Responded(r) {
		return v.Say("参加应急响应的单位", "The units of the response")
	}
	return in.names(slices.Compact(targets))
}

// annotateWording gives the desk the proposal for its forms, and says who reads the wording or lacks one.
func (in Intake) annotateWording(v *view.Viewer, f lookup.Found, out *api.Record) error {
	def, r := f.Def, f.Record
	if v.Policy.WithholdsReporter(v.Caller, r) {
		lockReportedFields(def, r, out)
		return nil
	}
	if !records.HasOutsideReporter(r) && len(r.Children) == 0 || !matter.MayWord(v.Policy, v.Caller, def, r) {
		return nil
	}
	s, err := wordingOf(v, def, r)
	if err != nil || s.Note == nil && len(s.unworded) == 0 {
		return err
	}
	out.Wording = &api.Wording{Missing: len(s.unworded) > 0, Steps: []string{matter.StepReword}, Hint: wordingHint(v, r)}
	if out.Wording.Text, err = propose(v, def, r, s); err != nil {
		return err
	}
	for i := range def.Steps {
		step := &def.Steps[i]
		isTheirs := slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return slices.Contains(step.Roles, g.Role) })
		if isTheirs && step.Effect != domain.Create && matter.ReachesUnits(step) {
			out.Wording.Steps = append(out.Wording.Steps, step.ID)
		}
	}
	readers := in.readersOfWording(v, r, s)
	if readers == "" && s.Note == nil {
		return nil
	}
	action := api.Action{Step: matter.StepReword, Effect: matter.StepReword, Title: v.Say("转述给承办单位", "Word it for the unit"),
		Initials: "zsgcbdw", Allowed: true, Hint: v.Say("承办单位只看得到最新的一次转述。", "The unit reads only the latest wording.")}
	if s.Note != nil {
		action.Title, action.Initials = v.Say("修改转述", "Correct the wording"), "xgzs"
	}
	out.Actions = append(out.Actions, action)
	if readers != "" && out.Wording.Missing && records.IsOpen(def, r) {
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
	case records.IsEmergency(r) && !r.Has(lookup.FieldPlace):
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

// lockReportedFields keeps the fields of a report out of the corrections that a page offers to somebody who cannot read them.
func lockReportedFields(def *domain.Definition, r *domain.Record, out *api.Record) {
	for i := range out.Actions {
		a := &out.Actions[i]
		for _, field := range def.Fields {
			if a.Effect == string(domain.Amend) && lookup.IsReportedField(def, r, field.Key) && !slices.Contains(a.Locked, field.Key) {
				a.Locked = append(slices.Clip(a.Locked), field.Key)
			}
		}
	}
}

// guardReportedFields refuses such a correction. It would replace the reporter's words with the wording that stood in for them.
func guardReportedFields(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || !t.Policy().WithholdsReporter(d.Caller, r) {
		return
	}
	raises := d.Values.Open[records.FieldUrgency] == records.UrgencyEmergency && !records.IsEmergency(r)
	if raises && d.Caller.OnShift() && !t.Matters.Lookup.Cries(r) { // The desk's emergency opens the reporter's words.
		wrong.Add(records.FieldUrgency, "reporter_withheld", "您看不到这件的原文，不能把它定为特急。另外得知有人遇险的，请另登记一件特急",
			"You cannot read this report, so you cannot make it an emergency. If you know of danger, register an emergency of its own.")
	}
	if d.Step.Effect != domain.Amend {
		return
	}
	paths := matter.SortedKeys(d.Values.Open)
	for _, text := range d.Values.Text {
		paths = append(paths, text.Path)
	}
	for _, path := range paths {
		if lookup.IsReportedField(d.Def, r, path) {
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
		if !known || !records.HasOutsideReporter(r) || len(unreleased(v.Policy, r)) == 0 || !matter.MayWord(v.Policy, v.Caller, def, r) {
			return nil
		}
		s, err := wordingOf(v, def, r)
		if len(s.unworded) > 0 {
			rows = append(rows, view.InboxRow{Key: "wording/" + r.ID.String(), Group: view.GroupApprove, Matter: new(v.See(def, r)),
				Progress: lacksWording(v, in.names(unreleased(v.Policy, r)), s), Action: view.InboxAction{Title: v.Say("去转述", "Word it")}})
		}
		return err
	})
	return rows, err
}

// ProposeWording returns the proposal for a report that is still being typed.
func ProposeWording(_ *view.Viewer, _ string, fields map[string]any) (api.Wording, error) {
	return api.Wording{Draft: records.Text(fields[fieldContent]), Steps: []string{}}, nil
}
