package duty

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Many call about one thing. Each call is registered like the first, and merged into the matter that stands, its lead.

// AddCall registers a call, merges it into a matter, and urges the unit that has that matter. An empty kind or step is chosen to
// suit the matter and the caller. A call that cannot be merged stays a matter of its own. Asking again with the same key adds nothing.
func (b *Duty) AddCall(
	ctx context.Context, c policy.Caller, id envelope.RecordID, kind, step string, in matter.Input,
) (out api.AddedCall, err error) {
	v := b.viewer(c).view
	lead, def, err := b.app.Records.Visible(v.Policy, c.Subject, id)
	if err != nil {
		return out, err
	}
	if !v.MayAddCall(def, lead) {
		return out, errs.ErrForbidden
	}
	call, err := b.registerCall(ctx, v, def, lead, kind, step, in)
	if err != nil {
		return out, err
	}
	if out.NotMerged, err = b.mergeCall(ctx, v, def, lead, call); err != nil {
		return out, err
	}
	if out.NotMerged == "" {
		if err := b.tellUnit(ctx, v, def, id, call, in); err != nil {
			return out, err
		}
	}
	if out.Call, err = b.ViewAfter(c, call.ID); err != nil {
		return out, err
	}
	out.Record, err = b.ViewAfter(c, id)
	return out, err
}

// registerCall creates the caller's own matter, and gives it its number.
func (b *Duty) registerCall(
	ctx context.Context, v *view.Viewer, leadDef *domain.Definition, lead *domain.Record, kind, step string, in matter.Input,
) (*domain.Record, error) {
	def, _, known := v.Policy.Kind(cmp.Or(kind, kindOfCall(leadDef, in.Fields)))
	if !known {
		return nil, errs.ErrUnknownKind
	}
	said := wordsOf(in.Fields)
	if said == "" {
		return nil, errs.Wrong("title", "required", "请写明来电内容", "Say what the caller told.")
	}
	creates := func(s domain.Step) bool {
		return s.Effect == domain.Create && v.Policy.Creator(v.Caller, &s).Role != ""
	}
	if first := slices.IndexFunc(def.Steps, creates); step == "" && first >= 0 {
		step = def.Steps[first].ID
	}
	in.Fields = completeCall(def, lead, in.Fields, said)
	switch reason := b.app.Records.RestrictedFor(leadDef, lead); { // A call about a restricted matter is restricted from its first write.
	case reason == matter.Informed && def.ID == records.KindPetition:
		in.Fields[fieldClass] = classAccusation
	case reason == matter.Informed, records.MayRestrict(def, reason) && records.Text(in.Fields[records.FieldRestricted]) == "":
		in.Fields[records.FieldRestricted] = reason
	}
	call, err := b.app.Commands.CreateWith(ctx, v.Caller, matter.NewRecordID(), def.ID, step, in, nil)
	if err != nil {
		return nil, err
	}
	if numbers, known := def.Step(def.Number.Step); known && numbers.Effect == domain.Move && v.Offers(def, numbers, call) {
		return b.app.Commands.Step(ctx, keyed(v.Caller, call, numbers.ID), call.ID, numbers.ID, "", matter.Input{})
	}
	return call, nil
}

const (
	fieldClass      = "class"
	classAccusation = "accusation"
)

// kindOfCall returns the kind of a call whose request names none. It is an event unless it suits the petition that it is about.
func kindOfCall(lead *domain.Definition, fields map[string]any) string {
	if lead.ID != records.KindPetition {
		return records.KindEvent
	}
	for path := range fields {
		if _, known := lead.FieldAt(path); !known {
			return records.KindEvent
		}
	}
	return records.KindPetition
}

// wordsOf joins what a caller said about the matter, without their name and telephone.
func wordsOf(fields map[string]any) string {
	var said []string
	for _, path := range []string{domain.FieldTitle, "content", "place"} {
		if text := strings.TrimSpace(records.Text(fields[path])); text != "" {
			said = append(said, text)
		}
	}
	return strings.Join(said, "；")
}

// completeCall adds what a new matter needs and nobody asks a second caller: codes from the lead, and a title from the caller's words.
func completeCall(def *domain.Definition, lead *domain.Record, given map[string]any, said string) map[string]any {
	const longestTitle = 30
	usual := map[string]string{domain.FieldTitle: firstRunes(strings.Join(strings.Fields(said), " "), longestTitle)}
	switch def.ID {
	case records.KindEvent:
		usual["type"], usual["scale"] = "99", "01"
	case records.KindPetition:
		usual["channel"], usual[fieldClass], usual["content"] = "phone", "claim", said
	}
	if lead.Definition.ID == def.ID {
		for _, key := range []string{"type", "scale", fieldClass, domain.FieldVillage} {
			usual[key] = cmp.Or(lead.Text(key), usual[key])
		}
	}
	fields := maps.Clone(given)
	for key, value := range usual {
		if value != "" && strings.TrimSpace(records.Text(fields[key])) == "" {
			fields[key] = value
		}
	}
	return fields
}

func firstRunes(text string, n int) string {
	runes := []rune(text)
	return string(runes[:min(len(runes), n)])
}

// keyed gives a step that follows from a call its own idempotency key, so that a repeated request does only what is left.
func keyed(c policy.Caller, call *domain.Record, step string) policy.Caller {
	c.Key = "call/" + call.ID.String() + "/" + step
	return c
}

// mergeCall merges a call into its lead, or says why it stays a matter of its own.
func (b *Duty) mergeCall(ctx context.Context, v *view.Viewer, def *domain.Definition, lead, call *domain.Record) (why string, err error) {
	kind, _ := v.Policy.Definition(call.Definition) // It was just written.
	if domain.Restricted(kind, call) && !domain.Restricted(def, lead) {
		return v.Say("这次反映要保密，而那一件没有限制知悉。", "It is confidential, and that matter is not restricted."), nil
	}
	by := v.Caller
	takes, known := def.Step(string(domain.MergeFrom))
	fromPublic := def.ID == records.KindEvent || def.ID == records.KindPetition
	if known && !v.Offers(def, takes, lead) && fromPublic && kind.ID == def.ID && call.Custodian == lead.Custodian {
		by = b.app.Commands.SystemCaller(call.Custodian) // As at the portal, the box merges for those who may only report.
	}
	_, err = b.app.Commands.Step(ctx, keyed(by, call, "merge"), call.ID, string(domain.MergeInto), "",
		matter.Input{Inputs: map[string]any{"record": lead.ID.String(), "reason": records.ReasonSame}})
	var wrong *errs.InputError
	var refusal *errs.Refusal
	switch {
	case errors.As(err, &wrong):
		return wrong.Fields[0].Message.In(v.Lang), nil
	case errors.As(err, &refusal), errors.Is(err, errs.ErrForbidden), errors.Is(err, errs.ErrNotFound):
		return v.Say("那一件已中止，或不归您归并。", "That matter is paused, or not yours to merge into."), nil
	}
	return "", err
}

// tellUnit copies a call's words to its lead, since the unit does not read the duplicate, and urges that unit.
// What a second informer says stays in their own record, with the readers whom they do not accuse.
func (b *Duty) tellUnit(
	ctx context.Context, v *view.Viewer, def *domain.Definition, id envelope.RecordID, call *domain.Record, in matter.Input,
) error {
	const longestCopy = matter.MaxNote - 100 // leaves room for the words before it
	lead, err := b.app.Records.Record(id)
	if err != nil {
		return err
	}
	words, err := b.app.Records.Protection.WithoutReporter(call, wordsOf(in.Fields))
	if err != nil {
		return err
	}
	note := marks.CopiedAddition(call, lead, firstRunes(words, longestCopy))
	if in.Fields[records.FieldRestricted] == matter.Informed || in.Fields[fieldClass] == classAccusation {
		note = v.Say("又有人检举，见归并件", "Another informer came. See the merged matter.")
	}
	in.Fields, in.Note = nil, note
	again := marks.CalledAgain.With(map[string]any{domain.InRecord: call.ID.String()})
	if lead, err = b.app.Commands.StepWith(ctx, keyed(v.Caller, call, "note"), id, records.StepNote, "", in, again); err != nil {
		return err
	}
	urge, known := def.Step("urge")
	if !known || v.Mine(lead) || !v.Offers(def, urge, lead) {
		return nil
	}
	_, err = b.app.Commands.Step(ctx, keyed(v.Caller, call, urge.ID), id, urge.ID, "",
		matter.Input{Note: v.Say("又有人反映，请尽快处理", "It was reported again. Please act soon.")})
	return err
}

// annotateCalls says on an open matter how often people called about it.
func annotateCalls(v *view.Viewer, f lookup.Found, out *api.Record) error {
	calls, last := records.Calls(f.Record)
	if calls == 1 || !status.IsOpen(f.Def, f.Record) {
		return nil
	}
	text := v.Say(fmt.Sprintf("第 %d 次来电已记入", calls), fmt.Sprintf("Call %d was entered", calls))
	if f.Def.ID == records.KindPetition {
		text = v.Say(fmt.Sprintf("第 %d 次来信来访已记入", calls), fmt.Sprintf("Petition %d was entered", calls))
	}
	if slices.ContainsFunc(f.Record.Appended, func(e domain.Entry) bool { return e.Effect == domain.Urge && e.At >= last }) {
		holder := v.Policy.Name(f.Record.Holder)
		if slices.ContainsFunc(f.Record.Steps, func(e domain.Entry) bool { return e.Target == f.Record.Holder && e.At > last }) {
			holder = v.Say("当时的承办单位", "the unit that had it")
		}
		text += v.Say("，已提醒"+holder, ", and "+holder+" was alerted")
	}
	if records.CalledAfterCheck(f.Record) {
		text += v.Say("。核实后又来电，不会自动办结，请决定重办还是办结", ". It came after the check, so reopen or close the matter yourself")
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "called_again", Urgent: true, Text: text + " · " + records.ClockTime(last)})
	return nil
}
