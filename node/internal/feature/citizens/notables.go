package citizens

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// The note of a step ask_notable is a question for the notable if the step says so. Its link is derived from the tenant's
// key and stored nowhere. The answer is a marked entry, since no released kind lets the box write the field of the opinion.

const (
	stepAskNotable = "ask_notable"
	questionLife   = 14 * 24 * time.Hour
)

// opinionSteps has, for each kind that asks notables, a step by which the box can write a note.
var opinionSteps = map[string]string{records.KindEvent: records.StepSignal, kindCovenant: stepOpinion, "project": domain.StepRestate}

type question struct {
	asked       domain.Entry
	link        wire.Link
	name, phone string
	answered    bool
	ended       bool
}

func (q question) waits() bool { return !q.answered && !q.ended }

func isQuestion(e domain.Entry) bool {
	return e.Step == stepAskNotable && marks.OfAny(e) == marks.Question &&
		slices.ContainsFunc(e.Sealed, isNote) && len(rowsAsked(e.Changed)) == 1
}

func isNote(f envelope.SealedField) bool { return f.Path == domain.InNote }

func asksNotable(r *domain.Record) bool { return slices.ContainsFunc(r.Steps, isQuestion) }

// rowsAsked returns the rows, such as "advice/0/", whose notable is among some paths.
func rowsAsked(paths []string) (rows []string) {
	for _, path := range paths {
		if row, is := strings.CutSuffix(path, "who"); is && strings.HasPrefix(row, "advice/") && !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
	}
	return rows
}

// oneNotable refuses a question that would reach nobody.
func oneNotable(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	if d.Step.ID != stepAskNotable || marks.In(d.Values.Open) != marks.Question || !hasText(d, domain.InNote) {
		return
	}
	var paths []string
	for _, v := range d.Values.Text {
		paths = append(paths, v.Path)
	}
	for path := range d.Values.Open {
		paths = append(paths, path)
	}
	if rows := rowsAsked(paths); len(rows) != 1 || !hasText(d, rows[0]+"who") || hasText(d, rows[0]+"opinion") {
		wrong.Add("note", "one_notable", "一个问题发给一位乡贤：请新加一位，意见先不填", "A question goes to one notable. Add one, and leave the opinion empty.")
	}
}

// questionsOf returns the questions on a record that were asked by a tenant of this box.
func (b *Citizens) questionsOf(r *domain.Record) (all []question, err error) {
	p := b.app.Node.Policy()
	def, known := p.Definition(r.Definition)
	for i, e := range r.Steps {
		if !known || !isQuestion(e) {
			continue
		}
		tenant, row := p.TenantOf(e.Actor.Organisation), rowsAsked(e.Changed)[0]
		if !b.app.Node.HoldsSeat(tenant) {
			continue
		}
		keys, err := b.keys(tenant)
		if err != nil {
			return nil, err
		}
		key := seal.Derive(seal.Key(keys.Sign.Seed()), fmt.Sprintf("question %s %s %d", r.ID, row, e.At))
		q := question{asked: e, link: wire.Link{Number: wire.ReceiptOf(key[:]).Number, Key: key}}
		stands := slices.ContainsFunc(records.StandingSteps(r), func(s domain.Entry) bool { return s.Op == e.Op }) &&
			!slices.ContainsFunc(r.Steps[i+1:], func(later domain.Entry) bool { return slices.Contains(later.Changed, row+"who") })
		if stands {
			values, err := b.app.Records.Carry(r, b.portal).Values(row+"who", row+"phone")
			if err != nil {
				return nil, err
			}
			q.name, q.phone = records.Text(values[row+"who"]), wire.Mobile(records.Text(values[row+"phone"]))
		}
		q.answered = slices.ContainsFunc(slices.Concat(r.Steps, r.Appended), func(answer domain.Entry) bool {
			return marks.Of(answer) == marks.Notable && answer.Inputs["round"] == e.At
		})
		q.ended = !stands || r.Has(row+"opinion") || b.isRestricted(r) || !status.IsOpen(def, r) || r.Custodian != tenant ||
			b.now().Sub(time.UnixMilli(e.At)) > questionLife
		all = append(all, q)
	}
	return all, nil
}

// questionPages hold the question and the office that asks, and nothing else of the record.
func (b *Citizens) questionPages(r *domain.Record) (pages []portalPage, err error) {
	questions, err := b.questionsOf(r)
	if err != nil {
		return nil, err
	}
	for _, q := range questions {
		page := portalPage{q.link, wire.Answer{Matter: r.ID.String(), State: wire.StateQuestionEnded}, q.asked.At + questionLife.Milliseconds()}
		if q.answered {
			page.answer.State = wire.StateQuestionAnswered
		} else if !q.ended {
			text, err := b.addressedNote(r, q.asked)
			if ledger.Unreadable(err) {
				continue
			}
			if err != nil {
				return nil, err
			}
			page.answer.State, page.answer.Due = wire.StateQuestion, page.until
			page.answer.Lines = []wire.Line{lineOf(q.asked.At, domain.Text{}, b.app.Node.Policy().Name(q.asked.Actor.Organisation), text)}
		}
		pages = append(pages, page)
	}
	return pages, nil
}

// questionFor returns the question that a message answers. It returns errNotYet if the record names no such notable.
func (b *Citizens) questionFor(r *domain.Record, a *arrival) (question, error) {
	questions, err := b.questionsOf(r)
	if err != nil {
		return question{}, err
	}
	for _, q := range questions {
		if q.link.Number == a.Number && q.name != "" {
			return q, nil
		}
	}
	return question{}, errNotYet
}

// advised enters a notable's answer. One that accuses somebody is held for the desk, like any text from outside.
func (b *Citizens) advised(ctx context.Context, box policy.Caller, r *domain.Record, a *arrival) error {
	q, err := b.questionFor(r, a)
	if err != nil {
		return err
	}
	box.Key = a.key("opinion")
	said := matter.Input{Note: integration.Plain(q.name+"："+a.Text, matter.MaxNote), Relay: matter.RelayedFromCitizen}
	mark := marks.Notable.With(map[string]any{domain.InRound: q.asked.At})
	_, err = b.app.Commands.StepWith(ctx, box, r.ID, opinionSteps[r.Definition.ID], "", said, mark)
	return refusedAsNotYet(err)
}

// listQuestion notes that a record has a question, so that its page is sent again to a portal that has lost it.
func (b *Citizens) listQuestion(ctx context.Context, r *domain.Record) error {
	if listed, err := b.asking.Get(r.Custodian, r.ID.String(), nil); err != nil || listed {
		return err
	}
	b.again([]envelope.RecordID{r.ID})
	return b.asking.Put(ctx, r.Custodian, r.ID.String(), true)
}

// eachAsking visits a tenant's records whose questions may still be at the portal.
func (b *Citizens) eachAsking(tenant string, visit func(*domain.Record) error) error {
	rows, err := b.asking.Scan(tenant, "")
	if err != nil {
		return err
	}
	for _, row := range rows {
		id, err := envelope.ParseRecordID(row.Key)
		if err != nil {
			return err
		}
		r, err := b.app.Records.Record(id)
		if err == nil && b.now().Sub(time.UnixMilli(r.ChangedAt)) <= questionLife {
			err = visit(r)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return nil
}

func (b *Citizens) rescanQuestions(_ context.Context, visit func(envelope.RecordID) error) (failed error) {
	for _, tenant := range b.app.Intake.Seats() {
		failed = errors.Join(failed, b.eachAsking(tenant, func(r *domain.Record) error { return visit(r.ID) }))
	}
	return failed
}
