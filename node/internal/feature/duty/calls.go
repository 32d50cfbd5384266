package duty

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Many call about one thing. A call that is entered with the matter that stands
// becomes a note there, who called one of its people, and the matter as urgent as
// the call.

// call is what was typed for a new matter.
type call struct{ name, phone, urgency, text string }

func callOf(fields map[string]any) call {
	first := func(paths ...string) string {
		for _, path := range paths {
			if text, _ := fields[path].(string); strings.TrimSpace(text) != "" {
				return strings.TrimSpace(text)
			}
		}
		return ""
	}
	var told []string
	for _, path := range []string{"title", "content", "place"} {
		if text := first(path); text != "" {
			told = append(told, text)
		}
	}
	return call{name: first("reporter_name", "people/0/name"), phone: first("reporter_phone", "people/0/phone"),
		urgency: first("urgency"), text: strings.Join(told, "；")}
}

const (
	fieldPeople = "people"
)

// AddCall enters what was typed for a new matter with one that stands. Asking
// again with the same key adds nothing.
func (b *Duty) AddCall(ctx context.Context, c policy.Caller, id envelope.RecordID, fields map[string]any) error {
	v, said := b.viewer(c), callOf(fields)
	r, def, err := b.app.Records.Visible(v.view.Policy, c.Subject, id)
	if err != nil {
		return err
	}
	if !v.view.MayAddCall(def, r) {
		return errs.ErrForbidden
	}
	if said.text == "" {
		var wrong errs.InputError
		wrong.Add("title", "required", "请写明来电内容", "Say what the caller told.")
		return &wrong
	}
	if err := b.refuseExposure(def, r, fields); err != nil {
		return err
	}
	known, err := b.knows(def, r, said.phone)
	if err != nil {
		return err
	}
	changes := v.changedBy(said, def, r, known)
	note := v.view.Say("又有来电：", "Another call: ") + said.text
	if !known && !slices.ContainsFunc(matter.SortedKeys(changes), func(path string) bool { return strings.HasPrefix(path, fieldPeople) }) {
		note += " " + strings.TrimSpace(said.name+" "+said.phone)
	}
	if len(changes) > 0 {
		with := c
		if c.Key != "" {
			with.Key += "#" // no client's
		}
		_, err := b.app.Commands.Step(
			ctx,
			with,
			id,
			records.StepAmend,
			"",
			matter.Input{Fields: changes, Inputs: map[string]any{"reason": "supplement"}},
		)
		if err != nil && !errors.Is(err, errs.ErrKeyReused) { // asked again, the caller would have the next place
			return err
		}
	}
	again := map[string]any{domain.InRelation: records.MarkCalledAgain}
	if r, err = b.app.Commands.StepWith(ctx, c, id, records.StepNote, "", matter.Input{Note: strings.TrimSpace(note)}, again); err != nil {
		return err
	}
	return b.ringHolder(ctx, v, def, r)
}

// refuseExposure refuses a call that the officer has restricted, if the matter is open to more people than the call would be.
func (b *Duty) refuseExposure(def *domain.Definition, r *domain.Record, fields map[string]any) error {
	reason := records.Text(fields[records.FieldRestricted])
	accuses := reason == matter.Informed || fields["class"] == "accusation"
	switch {
	case accuses && !domain.Accuses(def, r):
		return errs.Wrong("", "restricted", "这次来电是检举控告，记入那一件会让别人看到，没有记入。请单独登记",
			"This call is an accusation, and others would read it in that matter. It was not added. Register it on its own.")
	case accuses:
		if kept, err := b.app.Records.KeptFrom(r, fields[domain.FieldAccused]); kept || err != nil {
			return err
		}
		return errs.Wrong("", "restricted", "被检举控告的人可能看到那一件，没有记入。请先选好被检举控告的单位和人员；与那一件不同的，请单独登记",
			"The call was not added, because those whom it accuses might read that matter. "+
				"Say who is accused. If that matter accuses others, register the call on its own.")
	case reason != "" && !domain.Restricted(def, r):
		return errs.Wrong("", "restricted", "这次来电要限制知悉，而那一件没有限制，没有记入。请单独登记，或先限制那一件",
			"This call is restricted and that matter is not, so it was not added. Register it on its own, or restrict that matter first.")
	}
	return nil
}

// ringHolder urges the unit that has a matter, which rings on its pages and phones.
func (b *Duty) ringHolder(ctx context.Context, v *viewer, def *domain.Definition, r *domain.Record) error {
	urge, known := def.Step("urge")
	if !known || v.view.Mine(r) || !v.view.Offers(def, urge, r) {
		return nil
	}
	c := v.view.Caller
	if c.Key != "" {
		c.Key += "#urge"
	}
	_, err := b.app.Commands.Step(ctx, c, r.ID, urge.ID, "",
		matter.Input{Note: v.view.Say("又有来电，请尽快处理", "Another call came. Please act soon.")})
	return err
}

// annotateCalls says on an open matter how often people called about it.
func annotateCalls(v *view.Viewer, f lookup.Found, out *api.Record) error {
	calls, last := 1, int64(0)
	for _, e := range f.Record.Appended {
		if records.MarkOf(e) == records.MarkCalledAgain {
			calls, last = calls+1, max(last, e.At)
		}
	}
	if calls == 1 || !records.IsOpen(f.Def, f.Record) {
		return nil
	}
	text := v.Say(fmt.Sprintf("第 %d 次来电已记入", calls), fmt.Sprintf("Call %d was entered", calls))
	if slices.ContainsFunc(f.Record.Appended, func(e domain.Entry) bool { return e.Effect == domain.Urge && e.At >= last }) {
		holder := v.Policy.Name(f.Record.Holder)
		if slices.ContainsFunc(f.Record.Steps, func(e domain.Entry) bool { return e.Target == f.Record.Holder && e.At > last }) {
			holder = v.Say("当时的承办单位", "the unit that had it")
		}
		text += v.Say("，已提醒"+holder, ", and "+holder+" was alerted")
	}
	if records.CalledAfterCheck(f.Record) {
		text += v.Say("。核实后又来电，不会自动结案，请决定重办还是结案", ". It came after the check, so reopen or close the matter yourself")
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "called_again", Urgent: true, Text: text + " · " + records.ClockTime(last)})
	return nil
}

// knows reports whether a matter has the caller's telephone already: who calls twice
// is one person.
func (b *Duty) knows(def *domain.Definition, r *domain.Record, phone string) (bool, error) {
	if phone == "" {
		return false, nil
	}
	numbers, err := b.app.Records.Inspect(r).Values(records.PathsOf(r, def.Search.Hashes)...)
	for _, v := range numbers {
		if number, _ := v.(string); domain.NormalNumber(number) == domain.NormalNumber(phone) {
			return true, err
		}
	}
	return false, err
}

// changedBy are the fields of a matter that a call changes, as far as the viewer
// may.
func (v *viewer) changedBy(said call, def *domain.Definition, r *domain.Record, known bool) map[string]any {
	out := map[string]any{}
	amend, ok := def.Step(records.StepAmend)
	if !ok || !v.view.Offers(def, amend, r) || !v.view.Possible(def, amend, r) {
		return out
	}
	at := slices.IndexFunc(def.Fields, func(f domain.Field) bool { return f.Key == fieldPeople })
	if items := append(r.Items(fieldPeople), -1); at >= 0 && !known && said.name+said.phone != "" && int64(len(items)) <= def.Fields[at].Max {
		who := fmt.Sprintf("%s/%d/", fieldPeople, slices.Max(items)+1)
		out[who+"name"] = cmp.Or(said.name, v.view.Say("来电人", "Caller"))
		if said.phone != "" {
			out[who+"phone"] = said.phone
		}
	}
	if records.Graver(said.urgency, r.Text("urgency")) {
		out["urgency"] = said.urgency
	}
	return out
}
