package archive

import (
	"context"
	"errors"
	"math"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// bucketWaiting has the IDs of the cases whose stories wait to be read. No index can list them, since that depends on sealed text.
var bucketWaiting = localdb.Cache("archive_waiting")

const (
	mostCounted    = 999 // cases that one reading of the inbox counts
	storiesPerPage = 20
)

func (b *Archive) setWaiting(id envelope.RecordID, waits bool) error {
	key := []byte(id.String())
	if _, listed, err := b.app.KV.Get(bucketWaiting, key); err != nil || listed == waits {
		return err
	}
	if waits {
		return b.app.KV.Put(bucketWaiting, key, []byte{1}, time.Time{})
	}
	return b.app.KV.Delete(bucketWaiting, key)
}

// waiting returns the cases whose stories wait for the viewer, in the order of their keys.
func (b *Archive) waiting(v *view.Viewer, most int) ([]store.LocalRow, error) {
	own := b.app.Node.Organisation()
	if open, err := b.ArchiveOpen(v.Policy); err != nil || !open || !b.app.Node.HoldsSeat(own) || !answersFor(v, own) {
		return nil, err
	}
	return b.app.KV.Scan(bucketWaiting, nil, most)
}

// waitingRow returns one row for all stories that wait.
func (b *Archive) waitingRow(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	cases, err := b.waiting(v, mostCounted+1)
	if err != nil || len(cases) == 0 {
		return nil, err
	}
	count := strconv.Itoa(len(cases))
	if len(cases) > mostCounted {
		count = strconv.Itoa(mostCounted) + "+"
	}
	return []view.InboxRow{{Key: "digests", Group: view.GroupOther, Stamp: count, Page: "archive?tab=stories",
		Tag: v.Say("案件摘要", "Digests"), Title: v.Say(count+" 份案件摘要待审阅", "Digests to read: "+count),
		Progress: v.Say("确认后，全县才能看到案情", "The county reads a story once it is confirmed"),
		Action:   view.InboxAction{Title: v.Say("审阅", "Read")}}}, nil
}

// WaitingStories is one page of the stories that nobody has confirmed or declined.
type WaitingStories struct {
	Items []WaitingStory `json:"items"`
	Total int            `json:"total"` // on all pages
	// Next is the parameter "after" of the next page, or "" on the last.
	Next string `json:"next"`
}

// WaitingStory is a filed case with the story that is proposed for it.
type WaitingStory struct {
	ID      string         `json:"id"`
	Number  string         `json:"number"`
	Heading string         `json:"heading"`
	Digest  api.HeldDigest `json:"digest"`
}

func (b *Archive) stories(c *route.Call, _ route.None) (WaitingStories, error) {
	v := b.app.Views.For(c.Caller)
	cases, err := b.waiting(v, math.MaxInt)
	if err != nil {
		return WaitingStories{}, err
	}
	out := WaitingStories{Items: []WaitingStory{}, Total: len(cases)}
	for _, row := range cases {
		if string(row.Key) <= c.Query("after") {
			continue
		}
		if len(out.Items) == storiesPerPage {
			out.Next = out.Items[storiesPerPage-1].ID
			break
		}
		story, err := b.waitingStory(v, string(row.Key))
		if err != nil {
			return WaitingStories{}, err
		}
		if story != nil {
			out.Items = append(out.Items, *story)
		}
	}
	return out, nil
}

// waitingStory returns nil for a listed case that the viewer may not review, or that has just been decided or reopened.
func (b *Archive) waitingStory(v *view.Viewer, key string) (*WaitingStory, error) {
	id, err := envelope.ParseRecordID(key)
	if err != nil {
		return nil, err
	}
	f, err := v.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	if err != nil || !status.Filed(f.Def, f.Record) {
		return nil, err
	}
	held, err := b.heldDigest(v, f)
	if held == nil || held.State != stateWaits {
		return nil, err
	}
	return &WaitingStory{ID: key, Number: f.Record.Number, Heading: v.Heading(f.Def, f.Record), Digest: *held}, nil
}
