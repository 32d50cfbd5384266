package registers

import (
	"context"
	"hash/maphash"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/precedent"
)

// likely is a remembered proposal.
type likely struct {
	unit  precedent.Proposed
	basis likelyBasis
	cry   bool // An alarm comes and goes without a change of its matter.
}

// likelyBasis is what a proposal depends on besides the matter and the viewer.
type likelyBasis struct {
	entries, models uint64
	minute          int64 // The past matters that speak for a unit may change.
}

// knownList is a tenant's list of responsibilities with what its proposals depend on.
type knownList struct {
	responsibilities
	basis likelyBasis
}

var entrySeed = maphash.MakeSeed()

func (b *Registers) knownListOf(ctx context.Context, v *view.Viewer, tenant string) (list knownList, err error) {
	list.basis = likelyBasis{models: b.past.Version(), minute: v.Now / time.Minute.Milliseconds()}
	list.responsibilities, err = b.responsibilitiesOf(&route.Call{Context: ctx, Caller: v.Caller}, tenant, []string{askedUnit})
	for _, code := range list.off {
		list.basis.entries += maphash.String(entrySeed, code)
	}
	for _, e := range list.proposers {
		list.basis.entries += maphash.Comparable(entrySeed, [2]any{e.id, e.changed})
	}
	return list, err
}

// likelyUnit finds the first proposal for dispatching a matter that may be preselected.
// Nobody is proposed where somebody is accused.
func (b *Registers) likelyUnit(ctx context.Context, v *view.Viewer) precedent.UnitFinder {
	memos, byTenant := b.likely.For(v), map[string]knownList{}
	return func(f lookup.Found) (unit precedent.Proposed, err error) {
		if f.Sight < domain.SightText || domain.Accuses(f.Def, f.Record) {
			return unit, nil
		}
		list, known := byTenant[f.Record.Custodian]
		if !known {
			if list, err = b.knownListOf(ctx, v, f.Record.Custodian); err != nil {
				return unit, err
			}
			byTenant[f.Record.Custodian] = list
		}
		cry, err := b.app.Intake.BecomesEmergency(v.Caller, f.Record)
		if err != nil {
			return unit, err
		}
		if last, known := memos.Get(f.Record); known && last.basis == list.basis && last.cry == cry {
			return last.unit, nil
		}
		if unit, err = b.sureUnit(v, f, list.responsibilities); err == nil {
			memos.Put(f.Record, likely{unit, list.basis, cry})
		}
		return unit, err
	}
}

func (b *Registers) sureUnit(v *view.Viewer, f lookup.Found, list responsibilities) (none precedent.Proposed, err error) {
	asked := []string{askedUnit}
	m, err := b.match(v, f.Def, f.Record, asked, false)
	if err != nil {
		return none, err
	}
	for _, item := range b.best(v, list, m, asked) {
		if !item.Unsure {
			return precedent.Proposed{Code: records.Text(item.Values[askedUnit]), ShortName: item.Unit, Reason: item.Reason}, nil
		}
	}
	return none, nil
}
