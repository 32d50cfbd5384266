package view

import (
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// annotateProtection tells the team of a restricted matter where its restriction comes from, and how far it reaches.
func annotateProtection(v *Viewer, f lookup.Found, out *api.Record) error {
	if f.Sight < domain.SightTeam || f.Record.Erased || !domain.Restricted(f.Def, f.Record) {
		return nil
	}
	if inherited := domain.ProtectionOf(f.Record); inherited.Cause != nil {
		out.Notes = append(append(out.Notes, v.inheritedNote(f.Record, inherited)), v.shutOutHelpers(f, inherited)...)
		if inherited.Unhandled {
			out.Notes = append(out.Notes, api.RecordNote{ID: "no_handler", Urgent: true, Text: noHandler.In(v.Lang)})
		}
		return nil
	}
	relatives, err := v.Box.Ledger.Relatives(f.Record)
	var closed []string
	for _, r := range relatives {
		def, known := v.Policy.Definition(r.Definition)
		switch {
		case !known || r.Erased || domain.ProtectionOf(r).Cause == nil:
		case status.IsOpen(def, r):
			out.Notes = append(out.Notes, v.reachNote(def, r))
		default:
			closed = append(closed, v.kindAndNumber(r))
		}
	}
	if len(closed) > 0 {
		out.Notes = append(out.Notes, api.RecordNote{ID: "restricted_too",
			Text: v.Say(strings.Join(closed, "、")+" 已随本件限制知悉。", "Restricted with this matter: "+strings.Join(closed, ", ")+".")})
	}
	return err
}

// annotateSources tells the team of a case who works on its source, and what restricting the case would do about that.
func annotateSources(v *Viewer, f lookup.Found, out *api.Record) error {
	if f.Sight < domain.SightTeam || f.Def.Restricted == nil || f.Def.ID == records.KindEvent || domain.Restricted(f.Def, f.Record) {
		return nil
	}
	sources, err := v.Box.Matters.SourcesAtWork(f.Record)
	var sentences, losing []string
	for _, source := range sources {
		name, unit := v.kindAndNumber(source), v.Policy.Name(source.Holder)
		reads := v.Say(unit+"还在办理"+name+"，看得到其中的内容。", unit+" still works on "+name+" and reads it. ")
		switch {
		case !records.WithUnit(source) || source.Holder == f.Record.Holder:
		case v.Box.Matters.TakesBack(v.Policy, f.Record, source):
			losing = append(losing, unit)
			sentences = append(sentences, reads+v.Say("限制知悉时，这次交办一并撤回。", "Restricting this matter takes that dispatch back."))
		case records.IsEmergency(source):
			sentences = append(sentences, reads+v.Say("那是紧急事项，交办不撤回。", "It is an emergency, so it stays with them."))
		default:
			sentences = append(sentences, reads+v.Say("本机不能替您撤回，不宜由其办理的，请领导改派。",
				"This box cannot take it back for you. Ask a leader to reassign it if they should not have it."))
		}
		for _, help := range source.Assists {
			helper := v.Policy.Name(help.Organisation)
			sentences = append(sentences, v.Say(helper+"协办"+name+"，限制知悉后仍能看到那一件。", helper+" helps with "+name+", and will go on reading it."))
		}
	}
	if len(sentences) > 0 {
		out.OnRestricting = &api.OnRestricting{Text: strings.Join(sentences, v.Say("", " "))}
	}
	if units := strings.Join(losing, v.Say("、", ", ")); units != "" {
		out.OnRestricting.Keep = v.Say("不撤回，仍由"+units+"办理", "Leave it with "+units)
	}
	return err
}

func (v *Viewer) kindAndNumber(r *domain.Record) string {
	return strings.TrimSpace(v.KindTitle(r.Definition.ID) + " " + r.Number)
}

func (v *Viewer) inheritedNote(r *domain.Record, inherited domain.Protection) api.RecordNote {
	cause := v.kindAndNumber(inherited.Cause)
	text := v.Say("本件与"+cause+" 是同一件事，随它限制知悉。", "This is the same complaint as "+cause+", and is restricted with it.")
	if inherited.Late {
		text = v.Say("断网期间有人把这件事设为限制知悉，在决定是否采纳之前先照此执行。",
			"Somebody restricted this complaint while the line was cut. That holds until it is adopted or left.")
	}
	if inherited.Accuses {
		text += v.Say("能看本件的只有："+v.targets(inherited.Readers)+"。", " Its only readers are "+v.targets(inherited.Readers)+".")
	}
	if r.Merged() {
		text += v.Say("取消归并后不再随它限制。", " Undoing the merge ends that.")
	}
	return api.RecordNote{ID: "inherited", Text: text}
}

// shutOutHelpers names the units whose help a matter waits for, although the accusation that it inherits lets nobody there read it.
// A gate sees only the matter's own fields, so it goes on waiting for them until the matter itself says that it is an accusation.
func (v *Viewer) shutOutHelpers(f lookup.Found, inherited domain.Protection) []api.RecordNote {
	if !inherited.Accuses || domain.Accuses(f.Def, f.Record.Bare()) || !status.IsOpen(f.Def, f.Record) {
		return nil
	}
	var units []string
	for _, help := range f.Record.Assists {
		reads := func(account string) bool { return v.Policy.WorksAt(account, help.Organisation) }
		if !help.Done && !slices.ContainsFunc(inherited.Readers, reads) {
			units = append(units, help.Organisation)
		}
	}
	if len(units) == 0 {
		return nil
	}
	return []api.RecordNote{{ID: "helper_shut_out", Text: v.Say(
		"协办的"+v.targets(units)+"已看不到本件，不会再反馈，请勿催办。因此不能办结的，请用“更正”把限制知悉设为“涉及举报人”。",
		v.targets(units)+" can no longer read this matter and will not answer, so do not urge them. "+
			"If that keeps it open, use Amend to restrict it as “Concerns an informer”.")}}
}

var noHandler = domain.Text{ZH: "能办它的人都应当回避或已外出，现在没有人能办。请报告领导，由安全管理员把相应角色授予另一人。",
	EN: "All who could work on it are away or must not know of it. " +
		"Tell a leader, so that the security administrator gives somebody else their role."}

// reachNote says who still reads an open record of the same complaint.
func (v *Viewer) reachNote(def *domain.Definition, r *domain.Record) api.RecordNote {
	name, holder := v.kindAndNumber(r), v.Policy.Name(r.Holder)
	note := api.RecordNote{ID: "restricted_too", Text: v.Say(name+" 已随本件限制知悉", name+" is restricted with this matter")}
	readers := domain.Named(def, r)
	handles := func(account string) bool {
		return v.Policy.WorksAt(account, r.Holder) || v.Policy.WorksAt(account, r.Custodian)
	}
	switch {
	case !domain.Accuses(def, r) && r.Holder == r.Custodian:
		note.Text += v.Say("。", ".")
	case !domain.Accuses(def, r):
		note.Text += v.Say("；承办的"+holder+"仍能看到，不宜由其办理的请改派。", ". "+holder+" handles it and still reads it. Reassign it if they should not.")
	case domain.ProtectionOf(r).Unhandled:
		note.Urgent = true
		note.Text += v.Say("。", ". ") + noHandler.In(v.Lang)
	case slices.ContainsFunc(readers, handles):
		note.Text += v.Say("，能看的只有："+v.targets(readers)+"。", ". Its only readers are "+v.targets(readers)+".")
	default:
		note.Urgent = true
		note.Text += v.Say("，现在"+holder+"没有人能办它。请办“回避和知悉人员”，写明涉及谁，并指定那里的人。",
			", and nobody at "+holder+" can work on it. Say who is accused, and name somebody there.")
	}
	return note
}

// annotateExcerpts says that text which was taken from a restricted matter is hidden, so that nobody counts on its being read.
func annotateExcerpts(v *Viewer, f lookup.Found, out *api.Record) error {
	declared, excerpts, err := v.Box.Matters.ExcerptsOf(f.Record)
	if err != nil || declared.Excerpts == nil {
		return err
	}
	for _, excerpt := range excerpts {
		origin, err := v.Found(excerpt.From)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
		if err == nil && len(excerpt.Paths) > 0 && domain.Restricted(origin.Def, origin.Record) {
			out.Notes = append(out.Notes, api.RecordNote{ID: "excerpt_hidden", Text: v.Say(
				"原事项已限制知悉，取自它的内容只有其承办人员能看；别人需要知道的，请另行写明。",
				"The original matter is restricted, so only its team reads the text taken from it. Write separately what others need to know.")})
			break
		}
	}
	return nil
}
