package succession

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// handing is one request about a person.
type handing struct {
	*office
	ctx  context.Context
	v    *view.Viewer
	in   SuccessionInput
	from *policy.Account
	// work is what the person has, without the restricted matters of which the caller may not know, unless they take them back.
	work []work
}

func (s *service) previewPerson(c *route.Call, in SuccessionInput) (Succession, error) {
	h, err := s.beginHanding(c, in)
	if err != nil {
		return Succession{}, err
	}
	candidates, proposed, err := h.successors()
	h.in.To = cmp.Or(in.To, proposed)
	out := h.heading()
	out.Candidates, out.People = candidates, h.people()
	if err = cmp.Or(err, h.planAbsences()); err != nil {
		return out, err
	}
	for _, w := range h.work {
		_, why, err := h.plan(w)
		if err = cmp.Or(err, h.list(&out, w, why)); err != nil {
			return out, err
		}
	}
	err = errors.Join(h.listShared(&out), h.warn(&out))
	return out, err
}

// handOverPerson moves each record in one operation, so a request that was cut short moves the rest when it is repeated.
func (s *service) handOverPerson(c *route.Call, in SuccessionInput) (Succession, error) {
	s.moving.Lock()
	defer s.moving.Unlock()
	h, err := s.beginHanding(c, in)
	switch {
	case err != nil:
		return Succession{}, err
	case !s.app.Node.HoldsSeat(h.tenant):
		return Succession{}, errs.ErrState
	case in.LastDay != "" && !h.from.InService():
		return Succession{}, errs.Wrong("last_day", "disabled", "账号已停用，工作不能再交还", "The work of a disabled account cannot come back.")
	case !in.Back && (in.To == in.From || !doesCasework(h.subject(in.To).Grants)):
		return Succession{}, errs.Wrong("to", "unknown_code", "请选择本单位另一位在职的同事", "Choose another active colleague.")
	}
	if err := h.planAbsences(); err != nil {
		return Succession{}, err
	}
	if err := h.saveAbsences(h.ctx); err != nil {
		return Succession{}, err
	}
	out := h.heading()
	for _, w := range h.work {
		if err := h.carryOut(&out, w); err != nil {
			return out, err
		}
	}
	err = s.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "hand_over_work", ObjectKind: records.KindAccount, Object: in.From,
		Result: "ok"})
	if err == nil && !in.Back {
		err = errors.Join(h.listShared(&out), h.warn(&out))
	}
	return out, err
}

func (s *service) beginHanding(c *route.Call, in SuccessionInput) (*handing, error) {
	v := s.app.Views.For(c.Caller)
	o, err := s.officeOf(v.Policy.TenantOfCaller(c.Caller))
	if err != nil {
		return nil, err
	}
	in.FirstDay = cmp.Or(in.FirstDay, o.today())
	h := &handing{office: o, ctx: c.Context, v: v, in: in, from: o.account(in.From)}
	switch {
	case h.from == nil || h.from.ID.String() != in.From:
		return nil, errs.ErrNotFound
	case !o.mayHandOver(c.Caller, h.from):
		return nil, errs.ErrForbidden
	case in.To != "" && (o.account(in.To) == nil || o.account(in.To).ID.String() != in.To):
		return nil, errs.Wrong("to", "unknown_code", "请选择本单位另一位在职的同事", "Choose another active colleague.")
	case in.LastDay == "" && !in.Back && in.FirstDay != o.today():
		return nil, errs.Wrong("last_day", "required", "请填写最后一天", "Give the last day.")
	}
	here, err := o.allWork(in.Back)
	assigned, unread := o.workIn(records.KeyOf("a", in.From))
	elsewhere := slices.DeleteFunc(assigned, func(w work) bool { return w.Custodian == o.tenant })
	takesBack := in.Back && c.Caller.User == h.from.ID // They cannot read a lent accusation until it is back.
	h.work = slices.DeleteFunc(append(here, elsewhere...), func(w work) bool {
		day := w.dayOf(in.FirstDay)
		return !slices.ContainsFunc(w.places, h.concerns) || isSecret(v, w.def, w.Record) && !takesBack ||
			in.LastDay != "" && (day < in.FirstDay || day > in.LastDay)
	})
	return h, errors.Join(err, unread)
}

// isSecret reports whether a viewer may not even count a record.
func isSecret(v *view.Viewer, def *domain.Definition, r *domain.Record) bool {
	return domain.Restricted(def, r) && v.See(def, r).Sight == domain.SightNone
}

func (h *handing) concerns(at place) bool { return at.owner == h.in.From || at.holder == h.in.From }

// planAbsences changes the office's absences as the request asks, in memory. A successor also stands in where the leaver did.
func (h *handing) planAbsences() error {
	in, by := h.in, h.v.Caller.User.String()
	if in.Back || in.LastDay == "" {
		for i, a := range h.absences {
			if in.Back && a.Person == in.From && a.covers(in.FirstDay) {
				h.absences[i].Last = ""
			} else if !in.Back && a.StandIn == in.From && a.Person != in.To {
				h.absences[i].StandIn, h.absences[i].By = in.To, by
			}
		}
		return nil
	}
	first, err := time.Parse(time.DateOnly, in.FirstDay)
	if err != nil || in.FirstDay < h.today() {
		return errs.Wrong("first_day", "bad_date", "第一天不能早于今天", "Give a first day that is not in the past.")
	}
	last, err := time.Parse(time.DateOnly, in.LastDay)
	if err != nil || last.Before(first) || last.After(first.AddDate(1, 0, 0)) {
		return errs.Wrong("last_day", "bad_date", "最后一天不能早于第一天，最长一年", "Give a last day within a year after the first.")
	}
	h.enter(absence{Person: in.From, StandIn: in.To, By: by, First: in.FirstDay, Last: in.LastDay},
		first.AddDate(0, 0, -1).Format(time.DateOnly))
	return nil
}

// plan returns the work after a handover for good, and why any of the person's places stays.
func (h *handing) plan(w work) (next work, stays obstacle, err error) {
	next = w
	for _, at := range w.places {
		var why obstacle
		switch {
		case !h.concerns(at):
		case h.in.LastDay != "":
			_, why, err = h.standIn(w, place{at.path, h.in.From, at.holder}, w.dayOf(h.in.FirstDay))
		default:
			why, err = h.hinders(next, at, h.in.From, h.in.To, h.v.Caller.User.String())
			if why == nil && at.owner == h.in.From {
				next = next.with(at, place{at.path, h.in.To, h.in.To})
			} else if why == nil {
				next = next.with(at, place{at.path, at.owner, h.in.To})
			}
		}
		if stays = cmp.Or(stays, why); err != nil {
			return w, nil, err
		}
	}
	return next, stays, nil
}

// carryOut moves one record and lists what came of it. A record that cannot be written stops no other.
func (h *handing) carryOut(out *Succession, w work) error {
	next, why, err := h.plan(w)
	switch {
	case err != nil:
	case h.in.Back:
		why = nil
		if next, err = h.settle(h.ctx, h.v.Caller, w); err == nil && slices.Equal(next.places, w.places) {
			return nil
		}
		if isSecret(h.v, w.def, w.Record) {
			w = next
		}
	case h.in.LastDay != "":
		_, err = h.settle(h.ctx, h.v.Caller, w)
	case !slices.Equal(next.places, w.places):
		err = h.pass(h.ctx, h.v.Caller, w, next, marks.Succession{Mark: marks.HandedOver, From: h.in.From, To: h.in.To})
	}
	if _, changed := errors.AsType[*errs.Changed](err); changed {
		why = justChanged
	} else if err != nil {
		h.app.Log.Error("a record cannot be handed over", "record", w.ID.String(), "error", err)
		why = notWritten
	}
	return cmp.Or(h.ctx.Err(), h.list(out, w, why))
}
