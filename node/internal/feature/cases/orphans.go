package cases

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// A case may be erased after others learnt from it. Whoever issued the typical one
// then decides: it names nobody and stays, or it goes as well.

// OrphanList are typical cases whose original was erased since somebody decided.
type OrphanList struct {
	Items []Orphan `json:"items"`
}

// Orphan is one of them.
type Orphan struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

const (
	stateIssued = "issued"
	stepIssue   = "issue"
	stepKeep    = "keep"
)

func (b *Cases) orphans(c *route.Call, _ route.None) (OrphanList, error) {
	out := OrphanList{Items: []Orphan{}}
	p := b.app.Node.Policy()
	if _, _, known := p.Kind(kindExample); !known {
		return out, nil
	}
	rows := b.app.Records.Merge(false, records.KeyOf("s", p.HomeOf(c.Caller, b.app.Node.Organisation()), kindExample, stateIssued))
	for {
		hit, more, err := rows.Next()
		if err != nil || !more {
			return out, err
		}
		r, err := b.app.Records.Get(hit.ID)
		if err != nil {
			return out, err
		}
		def, known := p.Definition(r.Definition)
		if !known || !decides(p, c.Caller, def, r) {
			continue
		}
		gone, err := b.sourceGone(r)
		if err != nil {
			return out, err
		}
		if !gone {
			continue
		}
		title, err := b.textOf(r, []string{domain.FieldTitle})
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, Orphan{r.ID.String(), title})
	}
}

// decides: who issued it, or whoever may where they have left; once.
func decides(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	step, known := def.Step(stepKeep)
	if !known || !policy.MayTake(p, c, def, step, r) {
		return false
	}
	for _, e := range slices.Backward(r.Steps) {
		switch e.Step {
		case stepKeep:
			return false
		case stepIssue:
			issuer := p.Accounts[e.Actor.User]
			return e.Actor.User == c.User || issuer == nil || !issuer.Active()
		}
	}
	return false
}

func (b *Cases) sourceGone(r *domain.Record) (bool, error) {
	from, err := b.textOf(r, []string{fieldFrom})
	if err != nil {
		return false, err
	}
	id, err := envelope.ParseRecordID(from)
	if err != nil {
		return false, nil // written from memory
	}
	source, err := b.app.Records.Get(id)
	if errors.Is(err, errs.ErrNotFound) {
		return false, nil
	}
	return err == nil && source.Erased, err
}
