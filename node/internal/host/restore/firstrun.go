package restore

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// uploadFile is an archive that came through the first-run page. It stays until the next start.
const uploadFile = "first-run-upload" + backup.Suffix

// FirstRun restores on the first-run page of a running box. It implements upkeep.Restorer.
type FirstRun struct {
	box     *assembly.Box
	dir     string
	restart func(why error)
}

// NewFirstRun returns the restorer of the box in dir. After a restore it calls restart, which must return at once.
func NewFirstRun(box *assembly.Box, dir string, restart func(why error)) FirstRun {
	return FirstRun{box, dir, restart}
}

func (r FirstRun) upload() string { return filepath.Join(r.dir, uploadFile) }

// DropUpload removes what a first-run page left in a data directory.
func DropUpload(dir string) error {
	path := filepath.Join(dir, uploadFile)
	return errors.Join(os.RemoveAll(path), os.RemoveAll(path+".partial"), os.RemoveAll(filepath.Join(dir, stagedDir+".restoring")))
}

// stored describes the archive at a path.
func stored(path string) (api.StoredBackup, error) {
	info, err := os.Stat(path)
	if err != nil {
		return api.StoredBackup{}, err
	}
	if !info.Mode().IsRegular() {
		return api.StoredBackup{}, fs.ErrInvalid
	}
	h, err := backup.ReadHeader(path)
	return api.StoredBackup{ID: path, Organisation: h.Organisation, CreatedAt: h.Created.UnixMilli(), Size: info.Size()}, err
}

// Found looks at the top of each drive and one folder down. What cannot be read as an archive is not offered.
func (r FirstRun) Found(drives []string) []api.StoredBackup {
	paths := []string{r.upload()}
	for _, drive := range drives {
		for _, pattern := range []string{"*" + backup.Suffix, "*/*" + backup.Suffix} {
			names, _ := fs.Glob(os.DirFS(drive), pattern) // It fails only for a bad pattern.
			for _, name := range names {
				paths = append(paths, filepath.Join(drive, name))
			}
		}
	}
	slices.Sort(paths)
	found := []api.StoredBackup{}
	for _, path := range slices.Compact(paths) {
		if one, err := stored(path); err == nil {
			found = append(found, one)
		}
	}
	slices.SortStableFunc(found, func(a, b api.StoredBackup) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
	return found
}

// Receive keeps an upload as long as the disk has room.
func (r FirstRun) Receive(in io.Reader) (api.StoredBackup, error) {
	err := backup.Save(r.upload(), func(w io.Writer) error {
		const piece = 8 << 20
		for {
			if err := r.box.Ledger.Storage.Space.Take(piece); err != nil {
				return err
			}
			if _, err := io.CopyN(w, in, piece); errors.Is(err, io.EOF) {
				return nil
			} else if err != nil {
				return err
			}
		}
	})
	if err != nil {
		return api.StoredBackup{}, err
	}
	one, err := stored(r.upload())
	if errors.As(err, new(*backup.DamageError)) {
		return one, errors.Join(os.Remove(r.upload()), wrong("backup", "no_backup", domain.Text{
			ZH: "这不是枫桥的备份文件。备份文件的名称以 .fqb 结尾", EN: "This is no Fengqiao backup. The name of one ends in .fqb."}))
	}
	return one, err
}

// Restore unpacks beside the running box, which the next start replaces.
func (r FirstRun) Restore(ctx context.Context, path, key string) error {
	_, err := unpack(ctx, path, key, filepath.Join(r.dir, stagedDir), nil, false, r.box.Ledger.ID)
	var small *backup.RoomError
	switch {
	case errors.Is(err, backup.ErrKey):
		return wrong("key", "wrong_key", domain.Text{ZH: "密钥不对：请逐组核对，并确认用的是制作这份备份时有效的那张密钥封存单",
			EN: "The key does not open this backup. Compare each group, and use the sheet that was valid when the backup was made."})
	case errors.As(err, new(*backup.DamageError)):
		return wrong("backup", "damaged", domain.Text{ZH: "这份备份已损坏或不完整，什么也没有恢复。请换一份",
			EN: "This backup is damaged or incomplete, and nothing was restored. Choose another."})
	case errors.As(err, &small):
		return wrong("backup", "no_room", words.Format("本机空间不足：需要 %d MiB，可用 %d MiB",
			"The box lacks room: %d MiB are needed, and %d are free.", small.Need>>20, small.Free>>20))
	case err != nil:
		return err
	}
	r.restart(ErrRestored)
	return nil
}

func wrong(field, code string, text domain.Text) error {
	var e errs.InputError
	e.Add(field, code, text.ZH, text.EN)
	return &e
}
