package duty

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// staffAfter are those on duty once somebody took over: the colleague in place
// of the one whom they name, or of the only one there is.
func staffAfter(d *matter.Draft, r *domain.Record) []string {
	me, staff := d.Caller.User.String(), r.List(domain.FieldAssigned)
	gone, _ := d.Values.Open["_from"].(string)
	if gone == "" && len(staff) == 1 {
		gone = staff[0]
	}
	left := slices.DeleteFunc(slices.Clone(staff), func(id string) bool { return id == gone || id == me })
	return append([]string{me}, left...)
}

func guardRelieve(d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	me, staff := d.Caller.User.String(), r.List(domain.FieldAssigned)
	gone, _ := d.Values.Open["_from"].(string)
	switch {
	case gone == me, gone == "" && slices.Contains(staff, me):
		wrong.Add("from", "same_person", "您已经在这一班，请选择接替的是谁", "You are on this shift. Say in whose place you stand in.")
	case gone != "" && !slices.Contains(staff, gone):
		wrong.Add("from", "not_on_shift", "这个人不在这一班", "This person is not on the shift.")
	}
}

// alone reports whether a step has one person take over without the signature
// of who was on duty: at once, or by signing in their place first.
func alone(d *matter.Draft, r *domain.Record) bool {
	return d.Def.ID == records.KindShift && r != nil && (d.Step.ID == records.StepRelieve ||
		d.Step.ID == records.StepTakeOver && records.LastStep(r, records.StepHandOver).Actor.User == d.Caller.User)
}

// tellLeader drafts the alarm that tells of it. It belongs to who took over, who
// therefore cannot take note of it.
func (b *Duty) tellLeader(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if !alone(d, r) {
		return nil, nil
	}
	c.Key, c.Whole = "", "" // of the request, which has the step
	a := matter.Alarm{Reason: records.ReasonRelieved, Level: 2, Record: r.ID, Round: int64(len(r.Steps))}
	told, err := b.app.Commands.DraftCreate(c, a.ID(), records.KindAlarm, "", a.Input())
	return []*matter.Draft{told}, err
}

// guardRelief: a leader takes note of a relief, and not the one who took over.
func guardRelief(d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Step.ID == "acknowledge" && r.Text("reason") == records.ReasonRelieved &&
		(r.CreatedBy == d.Caller.User || !policy.HasRole(d.Caller.Grants, domain.RoleLeader)) {
		wrong.Add("note", "for_leader", "紧急接替由带班领导确认", "The leader on duty takes note of this.")
	}
}

// renewShifts brings shifts that were planned under an earlier version of their
// kind under the one in force, so that its steps hold for them too. Each version
// is gone through once.
func (b *Duty) renewShifts(ctx context.Context, _ string, _ int64) error {
	p := b.app.Node.Policy()
	def, ref, ok := p.Kind(records.KindShift)
	if !ok {
		return nil
	}
	mark := fmt.Appendf(nil, "shifts/%d", def.Version)
	if _, done, err := b.app.KV.Get(records.BucketBox, mark); done || err != nil {
		return err
	}
	step, _ := records.StepOf(def, domain.Restate)
	var failed error
	err := b.app.Records.Each(records.KeyOf("ko", records.KindShift), 0, 1<<62, func(r *domain.Record) error {
		if r.Definition.Version >= def.Version || !b.app.Node.HoldsSeat(r.Custodian) {
			return ctx.Err()
		}
		failed = errors.Join(failed, b.app.Commands.Transact(ctx, func(t *matter.Turn) error {
			now, err := t.Record(r.ID)
			if err != nil || now.Definition.Version >= def.Version {
				return err
			}
			_, err = t.Stage(&envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: step, Definition: ref,
				Actor: envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox}}, nil)
			return err
		}))
		return ctx.Err()
	})
	if err = errors.Join(err, failed); err != nil {
		return err
	}
	return b.app.KV.Put(records.BucketBox, mark, []byte{1}, time.Time{})
}
