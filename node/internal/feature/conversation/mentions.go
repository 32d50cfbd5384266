package conversation

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// mentionWaits is how long an unread mention stays in the inbox.
const mentionWaits = 30 * records.Day

func since(v *view.Viewer) int64 { return v.Now - mentionWaits.Milliseconds() }

func isMention(e domain.Entry) bool {
	return e.Step == records.StepNote && !e.Withdrawn && marks.Of(e) == "" && len(records.SentTo(&e)) > 0
}

func readKey(message domain.Entry, target string, reader envelope.RecordID) string {
	return domain.OpText(message.Op) + "/" + target + "/" + reader.String()
}

// mention is one target of one message.
type mention struct {
	message domain.Entry
	target  string
}

// unread returns the mentions of the viewer and their units that they have not read, if they may read the matter now.
func (b *conversations) unread(v *view.Viewer, f lookup.Found) (out []mention, err error) {
	me := v.Caller.User
	if f.Sight < domain.SightText || f.Record.Erased {
		return nil, nil
	}
	for _, e := range f.Record.Appended {
		if !isMention(e) || e.Actor.User == me {
			continue
		}
		for _, target := range records.SentTo(&e) {
			if target != me.String() && !worksAt(v.Policy, me, v.Caller.Grants, target) {
				continue
			}
			read, err := b.read.Get(v.Policy.TenantOfCaller(v.Caller), readKey(e, target, me), nil)
			if err != nil {
				return nil, err
			}
			if !read {
				out = append(out, mention{e, target})
			}
		}
	}
	return out, nil
}

// answered reports whether somebody else of a mentioned unit has written since, so that the rest of it need not look.
func answered(p *policy.Policy, r *domain.Record, m mention) bool {
	return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Step == records.StepNote && e.At > m.message.At && !e.Actor.User.IsZero() && e.Actor.User != m.message.Actor.User &&
			marks.Of(e) == "" && domain.IsOffice(p, e.Actor, m.target)
	})
}

// newestMention returns the newest mention that waits for the viewer, or nil.
func (b *conversations) newestMention(v *view.Viewer, f lookup.Found) (*domain.Entry, error) {
	unread, err := b.unread(v, f)
	var newest *domain.Entry
	for i, m := range unread {
		if m.message.At >= since(v) && !answered(v.Policy, f.Record, m) && (newest == nil || m.message.At >= newest.At) {
			newest = &unread[i].message
		}
	}
	return newest, err
}

// markRow puts the newest mention that waits for the viewer on a matter's row.
func (b *conversations) markRow(v *view.Viewer, f lookup.Found, row *api.RecordRow) error {
	newest, err := b.newestMention(v, f)
	if newest == nil {
		return err
	}
	row.Mention = &api.Word{By: v.ActorName(newest.Actor), At: newest.At}
	if v.Caller.Away {
		return nil
	}
	told, err := v.Entry(f, *newest)
	row.Mention.Text = records.NoteText(told)
	return err
}

// markRead notes that the viewer has the matter's mentions before them. On a full disk they stay unread.
func (b *conversations) markRead(ctx context.Context, v *view.Viewer, f lookup.Found) error {
	unread, err := b.unread(v, f)
	tenant := v.Policy.TenantOfCaller(v.Caller)
	if err != nil || len(unread) == 0 || v.Caller.Away || !b.read.Writable(tenant) {
		return err
	}
	entries := make([]facts.Entry, len(unread))
	for i, m := range unread {
		entries[i] = facts.Entry{Key: readKey(m.message, m.target, v.Caller.User), Value: v.Now}
	}
	if err = b.read.PutAll(ctx, tenant, entries); errors.Is(err, errs.ErrFull) {
		return nil
	} else if err != nil {
		return err
	}
	// The record has not changed, but the reader's inbox and the writer's page have.
	b.app.Node.Publish([]ledger.Event{{Record: f.Record.ID, Kind: f.Def.ID, Badge: true}})
	return nil
}

// showMentions says under each message whom it reached, and whether anybody there has read it.
func (b *conversations) showMentions(v *view.Viewer, f lookup.Found, timeline []api.TimelineEntry) error {
	for _, e := range f.Record.Appended {
		if !isMention(e) {
			continue
		}
		op := domain.OpText(e.Op)
		entry := &timeline[slices.IndexFunc(timeline, func(t api.TimelineEntry) bool { return t.Op == op })]
		for _, target := range records.SentTo(&e) {
			tenant := v.Policy.TenantOf(target)
			if id, err := envelope.ParseRecordID(target); err == nil && v.Policy.Accounts[id] != nil {
				tenant = v.Policy.Accounts[id].Tenant
			}
			readers, err := b.read.Scan(tenant, op+"/"+target+"/")
			if err != nil {
				return err
			}
			entry.Mentions = append(entry.Mentions, api.Mentioned{Name: nameOf(v, target), Read: len(readers) > 0})
		}
	}
	return nil
}
