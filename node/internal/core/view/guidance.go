package view

import (
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

const (
	kindNotice  = "notice"
	stateIssued = "issued"
	// noticeWaits is how long after its drafting a notice waits for each of its readers. A new colleague is spared the older ones.
	noticeWaits = 90 * 24 * time.Hour
)

// unreadLists returns the records that may wait for a person to read them. The index of unread copies drops a
// record at its first reader. Recent notices therefore come from the index of all copies.
func (b *Views) unreadLists(c policy.Caller) *lookup.Sweep {
	p := b.Ledger.Policy.Load()
	issued := sync.OnceValues(func() (map[envelope.RecordID]bool, error) { return b.issuedNotices(p) })
	isNotice := func(hit store.Hit) (bool, error) {
		notices, err := issued()
		return notices[hit.ID], err
	}
	now, _ := b.Ledger.Clock.Now()
	lists := b.Lookup.MergeIndexes(true, targetLists(p, c, "tu")...)
	lists.AddRecent(now-noticeWaits.Milliseconds(), isNotice, targetLists(p, c, "t")...)
	return lists
}

// issuedNotices reads the IDs of the notices in force from the index, without loading a record.
func (b *Views) issuedNotices(p *policy.Policy) (map[envelope.RecordID]bool, error) {
	ids := map[envelope.RecordID]bool{}
	for _, tenant := range append(p.MemberTenants(), b.Ledger.Organisation()) {
		for rows := b.Lookup.MergeIndexes(false, records.KeyOf("s", tenant, kindNotice, stateIssued)); ; {
			hit, more, err := rows.Next()
			if err != nil {
				return nil, err
			}
			if !more {
				break
			}
			ids[hit.ID] = true
		}
	}
	return ids, nil
}

// HidesDraft reports whether an entry belongs to the drafting of a notice that the viewer has only received.
// Addressees read what was issued, without earlier wordings and the remarks on them.
func (v *Viewer) HidesDraft(def *domain.Definition, r *domain.Record, e domain.Entry) bool {
	if def.Family != domain.FamilyNotice || v.Caller.User.IsZero() || e.Actor.User == v.Caller.User {
		return false
	}
	issue := slices.IndexFunc(r.Steps, func(step domain.Entry) bool { return step.To == stateIssued })
	drafting := issue < 0 || e.At < r.Steps[issue].At ||
		slices.ContainsFunc(r.Steps[:issue], func(step domain.Entry) bool { return step.Op == e.Op })
	if !drafting || e.Effect == domain.CopyTo {
		return false
	}
	unsent := *r
	unsent.Copies = nil
	return v.See(def, &unsent).Sight < domain.SightText
}
