package cases

import (
	"cmp"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A case may be erased after others learnt from it. Whoever issued the typical one
// then decides: it names nobody and stays, or it goes as well. If the case is restricted, its story is hidden
// at once, and the issuer is asked to withdraw what is left.

// OrphanList are typical cases whose original is restricted, or was erased since somebody decided.
type OrphanList struct {
	Items []Orphan `json:"items"`
}

// Orphan is one of them.
type Orphan struct {
	ID    string `json:"id"`
	Title string `json:"title"`

	restricted bool
}

const (
	stateIssued = "issued"
	stepIssue   = "issue"
	stepKeep    = "keep"
)

func (b *Cases) orphans(c *route.Call, _ route.None) (OrphanList, error) {
	out := OrphanList{Items: []Orphan{}}
	p := b.app.Node.Policy()
	rows := b.app.Records.MergeIndexes(false, records.KeyOf("s", p.HomeOf(c.Caller, b.app.Node.Organisation()), kindExample, stateIssued))
	for {
		hit, more, err := rows.Next()
		if err = cmp.Or(err, c.Context.Err()); err != nil || !more {
			return out, err
		}
		r, err := b.app.Records.Record(hit.ID)
		if err != nil {
			return out, err
		}
		def, known := p.Definition(r.Definition)
		if !known || !decides(p, c.Caller, def, r) {
			continue
		}
		restricted, erased, err := b.originalOf(r)
		if err != nil {
			return out, err
		}
		if !restricted && (!erased || wasKept(r)) {
			continue
		}
		title, err := b.app.Views.For(c.Caller).Plain(def, r, domain.FieldTitle)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, Orphan{r.ID.String(), title, restricted})
	}
}

// decides reports whether the caller issued a typical case, or may act for an issuer who has left.
func decides(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	step, known := def.Step(stepKeep)
	if !known || !policy.MayTake(p, c, def, step, r) {
		return false
	}
	by := records.LastStep(r, stepIssue).Actor.User
	issuer := p.Accounts[by]
	return by == c.User || issuer == nil || !issuer.Active()
}

// wasKept reports whether somebody chose to keep a typical case since it was last issued.
func wasKept(r *domain.Record) bool {
	for _, e := range slices.Backward(r.Steps) {
		if e.Step == stepKeep || e.Step == stepIssue {
			return e.Step == stepKeep
		}
	}
	return false
}

// originalOf reports what has become of the case that a typical case retells.
func (b *Cases) originalOf(r *domain.Record) (restricted, erased bool, err error) {
	excerpts, err := b.excerptsOf(r)
	if len(excerpts) == 0 {
		return false, false, err
	}
	original, err := b.app.Records.Record(excerpts[0].From)
	if errors.Is(err, errs.ErrNotFound) {
		return false, false, nil
	}
	if err != nil {
		return false, false, err
	}
	def, known := b.app.Node.Policy().Definition(original.Definition)
	return known && domain.Restricted(def, original), original.Erased, nil
}
