package control

import (
	"cmp"
	"errors"
	"io/fs"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// KeyMove names the new place of the storage key.
type KeyMove struct {
	To        identity.Place
	WithSheet bool // the old key was lost, and the emergency sheet has opened the box
}

var errMoveNeedsSheet = &Problem{Text: domain.Text{
	ZH: "本机没有密钥封存单，存储密钥一旦丢失就无法找回。请先执行 fengqiao new-sheet",
	EN: "the box has no emergency sheet, so a lost storage key could not be replaced: first run fengqiao new-sheet",
}}

// moveKey has the box read the new key itself, so that a place which its sandbox hides is refused.
func (t tools) moveKey(c *call) (any, error) {
	var in KeyMove
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	action := "move_key"
	if in.WithSheet {
		action = "recover_key"
	}
	err := t.o.Box.Ledger.ID.MoveKey(in.To)
	if errors.Is(err, identity.ErrNoSheet) {
		err = errMoveNeedsSheet
	} else if path, ok := errors.AsType[*fs.PathError](err); ok && path.Path == in.To.Path {
		err = &Problem{Text: domain.Text{
			ZH: "本机读不到新密钥，所以仍用原来的。请换一个服务用户能读的目录",
			EN: "the box cannot read the new key, and keeps the old place: name a directory that its user may read (" + err.Error() + ")",
		}}
	}
	return struct{}{}, t.o.Box.Views.AuditCountyAction(policy.Caller{}, action, cmp.Or(in.To.Kind, "inside"), err)
}
