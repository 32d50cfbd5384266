package view

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// shortlists remember which requests to erase were listed for each person. After a retention review thousands wait for a week,
// and every inbox would read them all. A shortlist only says what to read: rights are checked on the records each time.
type shortlists struct {
	changes atomic.Uint64 // commits of records whose erasure somebody has asked for
	byUser  sync.Map
}

type shortlist struct {
	policy  *policy.Policy
	grants  []domain.Grant
	changes uint64
	made    int64
	ids     []envelope.RecordID
}

// shortlistLife covers a matter that gains a reader without a change of its own, as through an accusation that it was made from.
const shortlistLife = 10 * time.Minute

func (s *shortlists) noteCommit(l *ledger.Load) {
	asks := func(e domain.Entry) bool { return marks.SaysOfErasing(&e) != "" }
	for _, row := range l.Batch.Rows {
		if slices.ContainsFunc(row.Record.Appended, asks) {
			s.changes.Add(1)
			return
		}
	}
}

func (s *shortlist) serves(now *shortlist) bool {
	return s.policy == now.policy && s.changes == now.changes && slices.Equal(s.grants, now.grants) &&
		s.made <= now.made && now.made < s.made+shortlistLife.Milliseconds()
}

// offerErasings calls list with the requests to erase that may concern the viewer. That reports whether it has listed one.
func (b *Views) offerErasings(v *Viewer, list func(*domain.Definition, *domain.Record, records.Consent) (bool, error)) error {
	next := &shortlist{policy: v.Policy, grants: v.Caller.Grants, changes: b.shortlists.changes.Load(), made: v.Now}
	if kept, ok := b.shortlists.byUser.Load(v.Caller.User); ok && kept.(*shortlist).serves(next) {
		for _, id := range kept.(*shortlist).ids {
			r, err := b.Ledger.Record(id)
			if err != nil {
				return err
			}
			def, _ := v.Policy.Definition(r.Definition)
			if said := lookup.ConsentOn(v.Policy, def, r); said.Asked != nil {
				if _, err := list(def, r, said); err != nil {
					return err
				}
			}
		}
		return nil
	}
	b.shortlists.byUser.Delete(v.Caller.User)
	read := 0
	err := b.Matters.EachErasing(v.Policy, records.KeyOf("e"), func(def *domain.Definition, r *domain.Record, said records.Consent) error {
		listed, err := list(def, r, said)
		if read++; listed {
			next.ids = append(next.ids, r.ID)
		}
		return err
	})
	if err == nil && read > mostErasing { // A few are read each time, and so show a new request even before its commit.
		b.shortlists.byUser.Store(v.Caller.User, next)
	}
	return err
}
