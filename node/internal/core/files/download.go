package files

import (
	"cmp"
	"io"
	"os"
	"path"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/lib/photo"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Download is an attachment as it leaves the box, for a folder that others
// look into too: named by its matter and not by people, and without what a
// picture tells beside what it shows.
type Download struct {
	Name, Media string
	Size        int64
	Body        io.ReadCloser
}

// Download opens an attachment for somebody's PC or phone. What was attached
// stays as it was, since it may be evidence: original gives that, which the
// audit names apart.
func (b *Files) Download(c policy.Caller, id envelope.RecordID, hash envelope.Hash, original bool) (d Download, err error) {
	a, err := b.Attached(c, id, hash)
	if err != nil {
		return d, err
	}
	d = Download{Name: b.downloadName(c, a), Media: a.file.Media, Size: a.file.Size}
	switch {
	case !photo.Tells(a.file.Media):
		d.Body, err = b.opened(c, a, "open_file", b.Open)
	case original:
		d.Body, err = b.opened(c, a, "open_original", b.Open)
	default:
		d.Body, err = b.opened(c, a, "open_file", b.openPlain)
	}
	return d, err
}

// openPlain decrypts a picture or a video without what it tells beside.
func (b *Files) openPlain(p *policy.Policy, r *domain.Record, f domain.File) (io.ReadCloser, error) {
	return b.unseal(p, r, f, func(in *os.File, key seal.Key) (io.Reader, error) {
		info, err := in.Stat()
		if err != nil {
			return nil, err
		}
		blob, err := seal.OpenBlobAt(in, info.Size(), key)
		if err != nil {
			return nil, err
		}
		return photo.Plain(f.Media, blob, blob.Size())
	})
}

// downloadName is the number of the matter, the paper that the file stands
// for, when it was attached, and the ending of its type.
func (b *Files) downloadName(c policy.Caller, a AttachedFile) string {
	title := domain.Text{ZH: "附件", EN: "attachment"}
	if doc, ok := a.def.Document(a.file.Document); ok {
		title = doc.Title
	}
	parts := []string{cmp.Or(a.record.Number, a.def.Title.In(c.Lang)), title.In(c.Lang)}
	for _, e := range a.record.Appended {
		if e.Op == a.file.Op {
			parts = append(parts, time.UnixMilli(e.At).In(records.Local).Format("20060102-150405"))
		}
	}
	return strings.Join(parts, "-") + media.EndingOf(a.file.Media, strings.ToLower(path.Ext(b.Name(a.def, a.record, a.file))))
}
