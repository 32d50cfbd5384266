package conversation

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The matters with news for a target are listed in local.db. A consumer derives them from the change feed.
var bucketMentions = localdb.Cache("mentions")

const mostMentioning = 5000 // matters that are read for one target

func prefixOf(target string) []byte { return []byte(target + "\x00") }

// listMentions lists a matter under each office and account for as long as a mention or other news waits for it.
func (b *conversations) listMentions(_ context.Context, r *domain.Record) error {
	p := b.app.Node.Policy()
	def, known := p.Definition(r.Definition)
	if !known {
		return nil
	}
	now, _ := b.app.Node.Now()
	until := map[string]int64{}
	for _, n := range newsOn(p, def, r) {
		targets, waits := n.to, newsWaits
		if isMention(*n.Entry) {
			targets, waits = records.SentTo(n.Entry), mentionWaits
		} else if n.At < b.oldestNews(now) {
			continue
		}
		for _, target := range targets { // Rounding to the day spares a synced write for each further message.
			until[target] = max(until[target], clock.DayOf(n.At+waits.Milliseconds()).End())
		}
	}
	for target, at := range until {
		left := time.Duration(at-now) * time.Millisecond // local.db expires rows by the system's clock, not the box's.
		if left <= 0 {
			continue
		}
		key, value := append(prefixOf(target), r.ID[:]...), records.Itoa(at)
		listed, _, err := b.app.KV.Get(bucketMentions, key)
		if err != nil {
			return err
		}
		if string(listed) == value {
			continue
		}
		if err := b.app.KV.Put(bucketMentions, key, []byte(value), time.Now().Add(left)); err != nil {
			return err
		}
		// Open pages may have loaded their inbox between the message and this entry.
		b.app.Node.Publish([]ledger.Event{{Record: r.ID, Kind: r.Definition.ID, Badge: true}})
	}
	return nil
}

// eachMentioning visits the matters that have had news for a target lately.
func (b *conversations) eachMentioning(target string, visit func(*domain.Record) error) error {
	prefix := prefixOf(target)
	rows, err := b.app.KV.Scan(bucketMentions, prefix, mostMentioning)
	if err != nil {
		return err
	}
	for _, row := range rows {
		r, err := b.app.Records.Record(envelope.RecordID(row.Key[len(prefix):]))
		if err == nil {
			err = visit(r)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) { // A restored store may lack the matter.
			return err
		}
	}
	if len(rows) == mostMentioning {
		return fmt.Errorf("conversation: more than %d matters mention %s", mostMentioning, target)
	}
	return nil
}
