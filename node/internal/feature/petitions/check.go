package petitions

import (
	"cmp"
	"context"
	"errors"
	"math"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var bucketCrossed = localdb.Cache("petitions_crossed") // the petitions for which openCheck finds something

const stepNoted = "review_noted"

// check is something on a petition that stays in the inbox until a petition officer or a leader has looked at it.
type check struct {
	op          envelope.OpID     // The note that acknowledges it quotes this operation.
	author      envelope.RecordID // who cannot acknowledge it
	text, brief domain.Text       // for the page and for the inbox
	done        string            // the words of that note
}

// openCheck returns a check that nobody has acknowledged, or nil.
func openCheck(p *policy.Policy, r *domain.Record) *check {
	if r.Erased {
		return nil
	}
	return cmp.Or(crossedAnswer(p, r), uncheckedEnding(r))
}

// answersFor reports whether the caller is one of those who record the reviews of a petition.
func answersFor(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	step, has := def.Step(review.id)
	return has && def.ID == records.KindPetition && policy.MayTake(p, c, def, step, r)
}

// noteCheck puts a check on the petition's page.
func noteCheck(v *view.Viewer, f lookup.Found, out *api.Record) {
	open := openCheck(v.Policy, f.Record)
	if open == nil || f.Sight < domain.SightText {
		return
	}
	note := api.RecordNote{ID: "review_crossed", Text: open.text.In(v.Lang), Urgent: open.author.IsZero()}
	if open.author != v.Caller.User && answersFor(v.Policy, v.Caller, f.Def, f.Record) {
		note.Button = &api.NextStep{Step: stepNoted, Title: v.Say("已核对", "I have checked it")}
	}
	out.Notes = append(out.Notes, note)
}

// acknowledge ends the notice of a check.
func (b *petitions) acknowledge(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Subject, id)
	if err != nil || !answersFor(p, c, def, r) {
		return nil, cmp.Or(err, errs.ErrForbidden)
	}
	open := openCheck(p, r)
	if open == nil {
		return r, nil
	}
	if open.author == c.User {
		return nil, errs.ErrForbidden
	}
	c.Key = "" // A repeated request finds nothing left to acknowledge.
	return b.app.Commands.StepWith(ctx, c, id, "note", "", matter.Input{Note: open.done},
		map[string]any{domain.InQuote: domain.OpText(open.op)})
}

// checkRows keeps a check in the inbox until it is acknowledged, even if the petition is closed.
func (b *petitions) checkRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	listed, err := b.app.KV.Scan(bucketCrossed, nil, math.MaxInt)
	if err != nil {
		return nil, err
	}
	for _, row := range listed {
		f, err := v.Read(envelope.RecordID(row.Key))
		if errors.Is(err, errs.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		r := f.Record
		if open := openCheck(v.Policy, r); open != nil && open.author != v.Caller.User && answersFor(v.Policy, v.Caller, f.Def, r) {
			group := view.GroupApprove
			if open.author.IsZero() {
				group = view.GroupConflict
			}
			rows = append(rows, view.InboxRow{Key: r.ID.String(), Matter: &f, Group: group,
				Progress: open.brief.In(v.Lang), Action: view.InboxAction{Title: v.Say("查看", "Open")}})
		}
	}
	return rows, nil
}
