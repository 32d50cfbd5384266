package view

import (
	"context"
	"encoding/json"

	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// A restore brings back access that was revoked after the backup. It counts as unconfirmed until the box has caught up
// with its county, or the administrator has said which of it still holds.

const extraConfirmation = "restored_access" // of box.json: a Confirmation as JSON

// Revivable is a kind of access that a restore brings back if it was withdrawn after the backup.
type Revivable struct {
	ID string // such as "displays"
	// List returns those that were made before a time and work now.
	List func(before int64) ([]Access, error)
	// Revoke ends one of them. It is nil for kinds that the system administrator has no right to end.
	Revoke func(ctx context.Context, by policy.Caller, id string) error
}

// Access is one key, display or account.
type Access struct{ ID, Name string }

// AccessOf names an account.
func (b *Views) AccessOf(account *policy.Account) Access {
	return Access{ID: account.Username, Name: b.Lookup.StaffName(account.ID) + " (" + account.Username + ")"}
}

// Confirmation says who has confirmed the access that the last restore brought back.
type Confirmation struct {
	Restore  int64 `json:"restore"` // its time, since a later archive carries this value along
	CaughtUp bool  `json:"caught_up,omitempty"`
	Answered bool  `json:"answered,omitempty"`
}

// Confirmation returns that of the last restore. A value that cannot be read confirms nothing.
func (b *Views) Confirmation() (c Confirmation) {
	r, _ := b.Ledger.RestorationOf()
	if json.Unmarshal([]byte(b.Ledger.ID.Extra(extraConfirmation)), &c) != nil || c.Restore != r.At {
		return Confirmation{Restore: r.At}
	}
	return c
}

// Confirm changes the confirmation durably.
func (b *Views) Confirm(change func(*Confirmation)) error {
	b.confirming.Lock()
	defer b.confirming.Unlock()
	c := b.Confirmation()
	change(&c)
	raw, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return diskspace.AsFull(b.Ledger.ID.SetExtra(map[string]string{extraConfirmation: string(raw)}))
}

// AccessUnconfirmed reports whether a key that works may have been revoked. On a trial copy that never ends.
func (b *Views) AccessUnconfirmed() bool {
	if _, open := b.Ledger.Unreviewed(); !open {
		return b.Ledger.IsTrial()
	}
	c := b.Confirmation()
	return !c.CaughtUp && !c.Answered
}

// CountyCanConfirm reports whether catching up would tell what was revoked. A county that the box joined after the
// restore may know nothing of it, and neither does a county's box that reaches no other.
func (b *Views) CountyCanConfirm() bool {
	r, open := b.Ledger.Unreviewed()
	if !open || b.Ledger.ID.Federated() >= r.Incarnation || b.Confirmation().CaughtUp {
		return false
	}
	link, joined := b.Ledger.LinkStatus()
	return joined && len(link.Boxes) > 0
}
