package conversion

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// handedBack returns the outcome of a successor that was sent back or was a mistake, or nil. Its source comes back as after a refusal.
// No kind lists these outcomes, so they also hold for a source under an earlier version.
func handedBack(opening *domain.Opening, successor *domain.Record) *domain.Outcome {
	e, returned := status.Returned(successor)
	refusal := slices.IndexFunc(opening.Outcomes, func(o domain.Outcome) bool { return turnsAway(&o) })
	if !returned || refusal < 0 || slices.Contains(opening.Outcomes[refusal].States, e.To) {
		return nil
	}
	text := "{committee}退回，请另行办理。"
	if status.SaysMistake(e) {
		text = "转办有误，那一件已撤销，请另行办理。"
	}
	return &domain.Outcome{States: []string{e.To}, Step: stepComeBack, Text: text}
}

// whyReturned words the reason for which a successor gave its source back, since the desk may be unable to open the successor.
func (s *service) whyReturned(source, successor *domain.Record, kind *domain.Definition) (why string, err error) {
	e, returned := status.Returned(successor)
	if !returned || domain.Restricted(kind, successor) {
		return "", nil
	}
	step, _ := kind.Step(e.Step)
	if code := s.app.Views.For(policy.Caller{Lang: "zh"}).Inputs(kind, step, e)["reason"].Text; code != "" && !status.SaysMistake(e) {
		why = code + "。"
	}
	if note := records.FullValue(e.Sealed, domain.InNote); note != nil && sharesReasons(source, successor) {
		words, err := s.app.Records.Carry(successor, app.SameComplaint).Field(*note)
		if err != nil && !ledger.Unreadable(err) {
			return "", err
		}
		why += domain.MaskText(words)
	}
	return asReason(why), nil
}

// tellPetition notes once on a petition why its mediation case came back. The petition was not converted, so it gets no outcome.
func (s *service) tellPetition(ctx context.Context, r *domain.Record) error {
	id, relation := records.Origin(r)
	if _, returned := status.Returned(r); !returned || r.Erased || relation != records.RelationConvertedFrom {
		return nil
	}
	petition, err := s.app.Records.Record(id)
	if err != nil || petition.Definition.ID != records.KindPetition || petition.Erased || petition.Refused ||
		!s.app.Node.HoldsSeat(petition.Custodian) || slices.Contains(records.Tied(petition, marks.HasOutcome), r.ID) {
		return ignoreMissing(err)
	}
	kind, _ := s.app.Node.Policy().Definition(r.Definition) // The caller has found it.
	why, err := s.whyReturned(petition, r, kind)
	if err != nil {
		return err
	}
	_, err = s.app.Commands.StepWith(ctx, s.app.Commands.SystemCaller(petition.Custodian), id, records.StepSignal, "",
		matter.Input{Note: "调委会没有调解，已退回。" + why}, marks.Tie(marks.HasOutcome, r.ID))
	return err
}

// whyTakenBack words the reason that a person gave for taking a source back, for the handlers of its successor.
func whyTakenBack(d *matter.Draft, source, successor *domain.Record) string {
	if !sharesReasons(source, successor) || domain.Restricted(d.Def, source) {
		return ""
	}
	for _, text := range d.Values.Text {
		if text.Path == domain.InNote {
			return asReason(domain.MaskText(text.Value))
		}
	}
	return ""
}

// sharesReasons is false for a successor that is somebody else's complaint, or lies with another tenant.
func sharesReasons(source, successor *domain.Record) bool {
	origin, _ := records.Origin(successor)
	return origin == source.ID && source.Custodian == successor.Custodian
}

// asReason leaves room in a note for the sentence before it.
func asReason(words string) string {
	if runes := []rune(words); len(runes) > matter.MaxNote/2 {
		words = string(runes[:matter.MaxNote/2]) + "……"
	}
	if words == "" {
		return ""
	}
	return "原因：" + words
}
