package upkeep

import (
	"context"
	"io"
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Restorer is an Archivist that also restores on the first-run page.
type Restorer interface {
	// Found lists the archives on the given drives and the uploaded one, newest first.
	Found(drives []string) []api.StoredBackup
	// Receive keeps an uploaded archive in place of an earlier one.
	Receive(in io.Reader) (api.StoredBackup, error)
	// Restore proves and unpacks one of them, and has the box start again from it.
	Restore(ctx context.Context, id, key string) error
}

// StoredBackups is a list of archives.
type StoredBackups struct {
	Items []api.StoredBackup `json:"items"`
}

// SetupCodeInput shows that somebody can read the box's terminal.
type SetupCodeInput struct {
	Code string `json:"code" required:"true" maxLength:"16"`
}

// RestoreInput chooses the archive that a new box becomes.
type RestoreInput struct {
	Code   string `json:"code" required:"true" maxLength:"16"`
	Backup string `json:"backup" required:"true" maxLength:"4096"`
	Key    string `json:"key" required:"true" maxLength:"300"` // of the emergency sheet
}

const largestUpload = 1 << 40 // The disk is the real limit.

func (b *Upkeep) firstRestoreRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup/backups", ID: "findBackups",
			Repeat: route.Harmless, Summary: "The archives that a box which is not set up could be restored from"}, b.findBackups),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup/upload", ID: "uploadBackup",
			Repeat: route.Harmless, Accepts: "application/octet-stream", Limit: largestUpload,
			Summary: "Bring an archive to such a box; the setup code is the bearer token"}, b.uploadBackup),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/setup/restore", ID: "restoreBackup",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Restore one of them; the box then starts again"},
			b.restoreBackup),
	}
}

// restorer admits whoever has the setup code of a box that belongs to no organisation yet.
func (b *Upkeep) restorer(code string) (Restorer, error) {
	if b.Ledger.Organisation() != "" {
		return nil, errs.ErrState
	}
	if err := b.Matters.CheckSetupCode(code); err != nil {
		return nil, err
	}
	if a := b.Night.archivist.Load(); a != nil {
		if r, ok := (*a).(Restorer); ok {
			return r, nil
		}
	}
	return nil, errs.ErrState
}

func (b *Upkeep) findBackups(_ *route.Call, in SetupCodeInput) (StoredBackups, error) {
	r, err := b.restorer(in.Code)
	if err != nil {
		return StoredBackups{}, err
	}
	return StoredBackups{Items: r.Found(drives())}, nil
}

func (b *Upkeep) uploadBackup(c *route.Call, in io.Reader) (api.StoredBackup, error) {
	b.Matters.FoundMu.Lock()
	defer b.Matters.FoundMu.Unlock()
	r, err := b.restorer(c.Credential())
	if err != nil {
		return api.StoredBackup{}, err
	}
	return r.Receive(in)
}

func (b *Upkeep) restoreBackup(c *route.Call, in RestoreInput) (route.None, error) {
	b.Matters.FoundMu.Lock()
	defer b.Matters.FoundMu.Unlock()
	r, err := b.restorer(in.Code)
	if err != nil {
		return route.None{}, err
	}
	if b.Ledger.Storage.Mirror != "" { // It holds the blank box's journal, and the restored box would not start.
		return route.None{}, errs.Wrong("", "mirror", "请先去掉 --journal-mirror（改为 off）重新启动，恢复以后再设置第二块盘",
			"Start the box with --journal-mirror off first, and add the second disk after the restore.")
	}
	if !slices.ContainsFunc(r.Found(drives()), func(found api.StoredBackup) bool { return found.ID == in.Backup }) {
		return route.None{}, errs.Wrong("backup", "not_there", "找不到这份备份，请重新查找", "This backup is not there any more. Search again.")
	}
	return route.None{}, r.Restore(c.Context, in.Backup, in.Key)
}
