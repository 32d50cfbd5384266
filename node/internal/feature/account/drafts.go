package account

import (
	"encoding/json"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// DraftKey is the user and the id that the form chose.
func DraftKey(c policy.Caller, id string) []byte { return append(c.User[:], id...) }

// SaveDraft keeps what a person is typing, sealed, on this box and in its backups.
func (b *Account) SaveDraft(c policy.Caller, id, form string, data any) error {
	if err := envelope.CheckIdentifier(id); err != nil {
		return errs.ErrNotFound
	}
	now, _ := b.app.Node.Now()
	body, err := json.Marshal(api.Draft{ID: id, Form: form, SavedAt: now, Data: data})
	if err != nil {
		return err
	}
	if len(body) > records.MaxDraft {
		return &errs.InputError{
			Fields: []errs.FieldError{
				{Path: "data", Code: "too_long", Message: domain.Text{ZH: "草稿太大，未能保存到本机", EN: "The draft is too large to keep."}},
			},
		}
	}
	key := DraftKey(c, id)
	if err := b.dropOldestDraft(c, id); err != nil {
		return err
	}
	return diskspace.AsFull(
		b.app.KV.Put(
			records.BucketDrafts,
			key,
			seal.Seal(b.app.Node.DeriveKey("draft"), body, key),
			time.Now().Add(records.DraftLife),
		),
	)
}

// dropOldestDraft makes room for a new draft where a person keeps too many.
func (b *Account) dropOldestDraft(c policy.Caller, but string) error {
	kept, err := b.Drafts(c)
	if err != nil || len(kept.Items) < records.MaxDrafts {
		return err
	}
	oldest := kept.Items[0]
	for _, d := range kept.Items {
		if d.ID == but {
			return nil
		}
		if d.SavedAt < oldest.SavedAt {
			oldest = d
		}
	}
	return b.DeleteDraft(c, oldest.ID)
}

// Drafts lists the caller's drafts.
func (b *Account) Drafts(c policy.Caller) (api.DraftList, error) {
	out := api.DraftList{Items: []api.Draft{}}
	rows, err := b.app.KV.Scan(records.BucketDrafts, c.User[:], records.MaxDrafts)
	if err != nil {
		return out, err
	}
	for _, row := range rows {
		body, err := seal.Open(b.app.Node.DeriveKey("draft"), row.Value, row.Key)
		if err != nil {
			return out, err
		}
		var d api.Draft
		if err := json.Unmarshal(body, &d); err != nil {
			return out, err
		}
		// A matter is sent under the id of its draft. What stands of that still
		// came behind its end, or the page died in between.
		if _, sent, err := b.app.Commands.Applied(policy.Caller{Subject: c.Subject, Key: d.ID}); err != nil {
			return out, err
		} else if sent {
			if err := b.DeleteDraft(c, d.ID); err != nil {
				return out, err
			}
			continue
		}
		out.Items = append(out.Items, d)
	}
	return out, nil
}

// DeleteDraft forgets a draft.
func (b *Account) DeleteDraft(c policy.Caller, id string) error {
	return b.app.KV.Delete(records.BucketDrafts, DraftKey(c, id))
}
