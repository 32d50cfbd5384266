package responses

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// excerptsOf returns the events that a response follows, each with the texts that carryFacts took from it.
func excerptsOf(response *domain.Record) (excerpts []matter.Excerpt, err error) {
	for _, e := range response.Appended {
		event, notID := envelope.ParseRecordID(records.Text(e.Inputs["record"]))
		if e.Effect != domain.LinkTo || e.Inputs["relation"] != "follows" || notID != nil {
			continue
		}
		paths := []string{}
		for _, step := range response.Steps {
			if marks.Of(step) == marks.FactsCarried && linkBefore(response, step.Op) == e.Op {
				paths = slices.DeleteFunc(slices.Clone(step.Changed), func(path string) bool { return path != "content" && path != "place" })
			}
		}
		excerpts = append(excerpts, matter.Excerpt{From: event, Paths: paths})
	}
	return excerpts, nil
}

// linkBefore returns the last link that a box wrote on a record before one of its steps.
func linkBefore(r *domain.Record, step envelope.OpID) (link envelope.OpID) {
	for _, e := range r.Appended {
		if e.Effect == domain.LinkTo && e.Op.Origin == step.Origin && e.Op.Incarnation == step.Incarnation &&
			e.Op.Seq < step.Seq && e.Op.Seq > link.Seq {
			link = e.Op
		}
	}
	return link
}

// startedFor returns the responses that were started for an event.
func (b *Responses) startedFor(event *domain.Record) (responses []*domain.Record, err error) {
	for _, l := range event.Links {
		r, err := b.app.Records.Record(l.Record)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return nil, err
		}
		if err == nil && l.Relation == records.RelationCauses && incidents(r) {
			responses = append(responses, r)
		}
	}
	return responses, nil
}

// needsPlace leaves the place of a running response to its people, who must find it. Those who only got its report need not.
func (b *Responses) needsPlace(c policy.Caller, response *domain.Record, path string) bool {
	p := b.app.Node.Policy()
	def, known := p.Definition(response.Definition)
	if !known || path != "place" || response.State != "active" || c.User.IsZero() {
		return false
	}
	unreported := response.Clone()
	unreported.Copies = nil
	return lookup.See(p, c.Subject, def, unreported).Sight >= domain.SightText
}
