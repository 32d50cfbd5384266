package personal

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	keptInUse  = "仍在使用，停用后才能删除"
	keptOpen   = "仍在办理，办结后可再申请"
	keptMerged = "已与其他事项归并，不能单独删除" // in reviews of releases up to c2a23a44
)

// lapsedReason reports whether an earlier review kept a record for a reason that the box gave then, and no longer gives.
func lapsedReason(before DataDecision, now DataFinding) bool {
	return now.Kept == "" && slices.Contains([]string{keptInUse, keptOpen, keptMerged}, before.Reason)
}

// kept says why a request cannot be granted for a record, whatever the reviewer wants. It is empty if it can.
func (q *request) kept(h *holding) (why domain.Text) {
	r, lead := h.Record, h.lead // A duplicate is open and is retained as long as its lead.
	switch {
	case r.Custodian != q.record.Custodian:
		name := q.view.Policy.Name(r.Custodian)
		return health.Say("由%s保管，请向该单位申请", "It is kept by %s. The person has to ask there.", name)
	case h.Sight < domain.FullSight(h.Def):
		return health.Say("审核人无权查看全部内容，请向承办单位申请", "The reviewer may not read all of it. The person has to ask its office.")
	case q.asks() != typeErase:
		return why
	case status.IsOpen(lead.Def, lead.Record) && h.Def.Family == domain.FamilyRegister:
		return health.Say(keptInUse, "It is in use, and can be erased once it is closed.")
	case status.IsOpen(lead.Def, lead.Record):
		return health.Say(keptOpen, "It is still open. The person can ask again once it is closed.")
	case q.hasOthers(h):
		return health.Say("还有其他当事人，须为他们保存", "It has other parties, for whom it must be kept.")
	case !q.view.Policy.Erases(q.view.Caller, h.Def, r):
		return health.Say("属于工作记录，不能单独删除", "It is a working record that cannot be erased alone.")
	case !lead.Record.Erased && (lead.Record.Has("retention") || lead.Record.State == "archived"):
		return q.app.Records.RetentionRuns(lead.Def, lead.Record)
	}
	return why
}

// mayAsk refuses a reviewer who may not ask for a record to be erased, as one whom it names.
func (q *request) mayAsk(h *holding) error {
	if lookup.ConsentOn(q.view.Policy, h.Def, h.Record).Asked != nil {
		return nil
	}
	var wrong *errs.InputError
	err := q.app.Commands.CheckErasure(q.view.Caller, h.Def, h.Record)
	if errors.As(err, &wrong) {
		name, why := nameOf(h.Def, h.Record), wrong.Fields[0]
		return refusal(why.Code, name+"："+why.Message.ZH, name+": "+why.Message.EN)
	}
	return err
}

// followDecision asks for the erasure of a record, or stops the one that an earlier review asked for.
func (q *request) followDecision(ctx context.Context, c policy.Caller, h *holding, last, now decided) (err error) {
	before, _ := last.on(h.Record.ID)
	decision, _ := now.on(h.Record.ID)
	asked := lookup.ConsentOn(q.view.Policy, h.Def, h.Record).Asked != nil
	switch {
	case decision.Choice == chooseGrant && !asked:
		input := matter.Input{Inputs: map[string]any{"reason": "request"}, Note: "本人申请删除，见" + nameOf(q.def, q.record)}
		_, err = q.app.Commands.Step(ctx, c, h.Record.ID, policy.EraseStep(h.Def).ID, "", input)
	case decision.Choice != chooseGrant && before.Choice == chooseGrant && asked:
		_, err = q.app.Commands.Step(ctx, c, h.Record.ID, records.StepStopErasing, "", matter.Input{})
	}
	return err
}

// each visits the records that an answer names. One that has become an accusation since the review is not among them.
func (s *service) each(review decided, visit func(DataDecision, *domain.Definition, *domain.Record) error) error {
	p := s.app.Node.Policy()
	for _, d := range review.Items {
		if d.Choice == chooseOmit {
			continue
		}
		id, err := envelope.ParseRecordID(d.ID)
		if err != nil {
			return err
		}
		r, err := s.app.Records.Record(id)
		if err != nil {
			return err
		}
		secret, err := s.isSecret(p, r)
		if def, _ := p.Definition(r.Definition); err == nil && !secret {
			err = visit(d, def, r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// erasedSince returns the decisions of an earlier review on records that are erased by now, which no search finds again.
func (q *request) erasedSince(last decided) ([]DataDecision, error) {
	out := []DataDecision{}
	err := q.each(last, func(d DataDecision, _ *domain.Definition, r *domain.Record) error {
		if r.Erased && q.asks() == typeErase {
			out = append(out, d)
		}
		return nil
	})
	return out, err
}

// awaited says which erasures a request still waits for. It is empty if there are none.
// again is set if only a new review can end the wait.
func (s *service) awaited(request *domain.Record) (why domain.Text, again bool, err error) {
	if request.Text("type") != typeErase || request.State != stateReviewed {
		return why, false, nil
	}
	review, _, err := s.decisions(request)
	if err != nil {
		return why, false, err
	}
	var stopped, unagreed, waiting int
	var held domain.Text
	err = s.each(review, func(d DataDecision, def *domain.Definition, r *domain.Record) error {
		erasure, err := s.app.Records.Erasure(r, "zh")
		switch consent := lookup.ConsentOn(s.app.Node.Policy(), def, r); {
		case d.Choice != chooseGrant || erasure != nil && erasure.State == "done":
		case r.Erased:
			waiting++
		case consent.Agreed != nil:
			waiting++
			if held.ZH == "" {
				held, err = s.app.Records.ErasingHeld(r, consent)
			}
		case consent.Asked != nil:
			unagreed++
		default:
			stopped++
		}
		return err
	})
	switch {
	case stopped > 0:
		why = health.Say("有 %d 件的清除已停止，请领导重新审核", "Erasures stopped: %d. A leader has to review again.", stopped)
	case unagreed > 0:
		why = health.Say("有 %d 件等另一人同意清除", "Erasures that await a second person: %d.", unagreed)
	case held.ZH != "":
		why = held
	case waiting > 0:
		why = health.Say("有 %d 件已同意清除，七日期满并清除后再答复", "Erasures in their seven days of waiting: %d. Answer afterwards.", waiting)
	}
	return why, stopped > 0, err
}

// erased says what became of a record that was to be erased. done is false until its keys are destroyed.
func (q *request) erased(def *domain.Definition, r *domain.Record) (lines []string, done bool, err error) {
	erasure, err := q.app.Records.Erasure(r, "zh")
	switch {
	case err != nil:
		return nil, false, err
	case erasure == nil && lookup.ConsentOn(q.view.Policy, def, r).Asked == nil:
		return []string{"尚未删除：删除已停止，须重新审核。"}, false, nil
	case erasure == nil:
		return []string{"尚未删除：须经两人同意，并等待七日。"}, false, nil
	case erasure.State != "done":
		return []string{"正在删除。"}, false, nil
	}
	elsewhere, err := q.unconfirmed(r)
	lines = []string{fmt.Sprintf("已于 %s 删除。", day(erasure.At))}
	if elsewhere {
		lines = []string{fmt.Sprintf("已于 %s 在本单位的设备上删除。县内其他设备尚未确认，线路接通后自动删除。", day(erasure.At))}
	}
	for _, left := range erasure.Confirm {
		switch {
		case left.What == "archives":
			lines = append(lines, "此前制作的备份应于 "+day(erasure.Until)+" 前销毁。")
		case !q.namesAccusation(left.Text):
			lines = append(lines, left.Text)
		}
	}
	return lines, true, err
}

// unconfirmed reports whether the county, or a township that was sent the record, may not know of its erasure yet.
func (q *request) unconfirmed(r *domain.Record) (bool, error) {
	if !q.app.Node.InCounty() {
		return false, nil
	}
	badge, err := q.view.Badge(r)
	shared := slices.ContainsFunc(policy.NotifiedTenants(q.view.Policy, r), func(tenant string) bool { return tenant != r.Custodian })
	ordered := badge.Code == string(domain.BadgeLogged) || badge.Code == string(domain.BadgeOneDisk)
	return badge.Code != string(domain.BadgeApplied) && (shared || !ordered), err
}
