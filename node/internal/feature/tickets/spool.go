package tickets

import (
	"errors"
	"io"
	"net/http"
	"os"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

var (
	errTooLarge = &route.TurnedAway{Status: http.StatusRequestEntityTooLarge, Code: "file_too_large",
		ZH: "文件超过 32 MB，请拆分", EN: "The file exceeds 32 MB. Split it."}
	errCut = &route.TurnedAway{Status: http.StatusBadRequest, Code: "body_cut",
		ZH: "文件没有传完，请检查网络后重试", EN: "The file did not arrive whole. Check the line and try again."}
)

// withSpooled lets use read a file at any place without holding it in memory. The copy has no name
// on the disk, and its key exists only in memory.
func (b *Tickets) withSpooled(body io.Reader, use func(file io.ReaderAt, size int64) error) (err error) {
	if err := os.MkdirAll(b.app.Files.TempDir(), 0o700); err != nil {
		return err
	}
	file, err := os.CreateTemp(b.app.Files.TempDir(), "tickets-*")
	if err != nil {
		return err
	}
	defer func() {
		if failed := file.Close(); err == nil {
			err = failed
		}
	}()
	if err := os.Remove(file.Name()); err != nil {
		return err
	}
	key := seal.NewKey()
	sealed, err := seal.NewBlobWriter(file, key)
	if err != nil {
		return err
	}
	size, err := io.Copy(sealed, io.LimitReader(body, mostBytes+1))
	switch {
	case errors.As(err, new(*os.PathError)):
		return err
	case err != nil:
		return errCut
	case size > mostBytes:
		return errTooLarge
	}
	if _, _, err := sealed.Close(); err != nil {
		return err
	}
	plain, err := seal.OpenBlobAt(file, seal.SealedSize(size), key)
	if err != nil {
		return err
	}
	return use(plain, size)
}
