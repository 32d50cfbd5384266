package sensors

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// The event of an official warning may be stored without a state. This file derives one from the event's history,
// so that an upgrade in a storm loses nothing.

// adoptAgainAfter is how soon a tenant's warnings are looked through again, since the county may bring further ones.
const adoptAgainAfter = 10 * time.Minute

// MigrateWarnings gives a state to the stored warnings of each tenant whose seat the box holds.
// It waits for a sure clock, which alone can tell the warnings that are still in force.
func (b *Sensors) MigrateWarnings(ctx context.Context) (failed error) {
	if _, quality := b.app.Node.Now(); records.Unsure(quality) || b.app.Node.Organisation() == "" {
		return nil
	}
	b.storms.mu.Lock()
	defer b.storms.mu.Unlock()
	for _, tenant := range b.app.Intake.Seats() {
		failed = errors.Join(failed, b.storms.adoptWarnings(ctx, tenant))
	}
	return failed
}

// adoptWarnings gives a state to the official warnings that were heard of in the last three days.
func (b *storms) adoptWarnings(ctx context.Context, tenant string) error {
	now := b.integrations.Now()
	if now.Sub(b.adopted[tenant]).Abs() < adoptAgainAfter {
		return nil
	}
	rows, failed := b.known.Scan(tenant, "")
	var events []*domain.Record
	for _, row := range rows {
		var known knownWarning
		if failed = errors.Join(failed, json.Unmarshal(row.Value, &known)); row.Key != known.Event || known.Storm != "" {
			continue
		}
		r, err := b.find(known.Event)
		if failed = errors.Join(failed, err); r != nil && !r.Erased && r.ChangedAt+warning.Life > now.UnixMilli() {
			events = append(events, r)
		}
	}
	slices.SortFunc(events, func(x, y *domain.Record) int { return cmp.Compare(x.ChangedAt, y.ChangedAt) })
	for _, r := range events {
		failed = errors.Join(failed, b.adoptEvent(ctx, tenant, r))
	}
	if failed == nil {
		b.adopted[tenant] = now
	}
	return failed
}

func (b *storms) adoptEvent(ctx context.Context, tenant string, r *domain.Record) error {
	last, hazard, err := b.lastMessage(r)
	if err != nil {
		return err
	}
	w, err := b.load(tenant, hazard)
	if err != nil {
		return err
	}
	last.Scope, last.Chain = r.ID.String(), r.ID.String() // Its issuer and its area were not stored.
	w.Take(last, last.Chain, last.At)
	w.add(r.ID)
	w.stored = warning.State{}
	if _, _, err = b.announce(ctx, w, nil); err != nil {
		return err
	}
	return b.join(ctx, w, r.ID) // This comes last, because it marks the event as adopted.
}

// lastMessage reads the issuer's last word from the history of an event. Words that a person changed are not taken for the issuer's.
func (b *storms) lastMessage(r *domain.Record) (last warning.Bulletin, hazard string, err error) {
	first, err := b.wordsOf(r)
	if err != nil {
		return last, "", err
	}
	hazards, _ := hazardsOf(first.title, "", "")
	peak, _ := strconv.Atoi(r.Text(fieldWarning)) // It is 0 without a colour.
	plain := hazardWords.FindString(hazards[0]) + colourWords[peak] + "预警"
	last = warning.Bulletin{Level: peak, Title: first.title, Text: first.text, At: r.CreatedAt, Plan: planFor(first.title)}
	if editedSince(r, domain.FieldTitle, 0) || editedSince(r, fieldContent, 0) {
		last.Title, last.Text = plain, plain
	}
	entries := records.AllEntries(r)
	slices.SortStableFunc(entries, func(x, y domain.Entry) int { return cmp.Or(cmp.Compare(x.At, y.At), cmp.Compare(x.Op.Seq, y.Op.Seq)) })
	for _, e := range entries {
		note, err := b.noteText(r, e)
		update, updated := strings.CutPrefix(note, "预警更新：")
		switch {
		case err != nil:
			return last, "", err
		case e.Actor.Role != domain.RoleBox || note == "":
		case strings.HasPrefix(note, "预警已解除。"):
			last.Ended, last.At = warning.Cancelled, e.At
		case updated:
			last.Title, last.Text, _ = strings.Cut(update, "\n")
			last.Level, last.Ended, last.At = cmp.Or(levelInHeadline(last.Title), last.Level), "", e.At
		case len(r.Children) == 0 && (e.Step == integration.StepChanged || marks.Of(e) == marks.LevelRose):
			last.Level, last.Title, last.Text, last.Ended, last.At = peak, plain, note, "", e.At
		}
	}
	return last, hazards[0], nil
}
