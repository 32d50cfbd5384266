package files

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// MaxFile is the largest attachment in bytes.
const MaxFile = 64 << 20

// Upload is one attachment on its way in.
type Upload struct {
	Name     string
	Media    string // as the client names it: a hint, since PCs call one file many things
	Document string // dossier type that it stands for
	Body     io.Reader
}

func HoldsFile(r *domain.Record, h envelope.Hash) bool {
	return slices.ContainsFunc(r.Files, func(f domain.File) bool { return f.Hash == h })
}

// CleanName keeps the last part of a path, without control characters.
func CleanName(name string) string {
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	name = strings.Map(func(r rune) rune {
		if r < 32 || r == 127 || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069 {
			return -1 // control and direction marks disguise an ending
		}
		return r
	}, name)
	if r := []rune(name); len(r) > 120 {
		name = string(r[len(r)-120:])
	}
	return strings.TrimSpace(name)
}

// Blob describes an upload that was sealed and stored.
type Blob struct {
	Hash  envelope.Hash
	Plain []byte // hash of the content: sealing it again gives other bytes
	Size  int64
	Media string
}

// TempDir holds what is on its way into blobs/.
func (b *Files) TempDir() string { return filepath.Join(b.Ledger.Opts.Dir, "spool") }

// StoreBlob seals the body into blobs/<first byte>/<hash>, synced.
func (b *Files) StoreBlob(key seal.Key, u Upload) (Blob, error) {
	if err := os.MkdirAll(b.TempDir(), 0o700); err != nil {
		return Blob{}, err
	}
	tmp, err := os.CreateTemp(b.TempDir(), "blob-*")
	if err != nil {
		return Blob{}, err
	}
	defer os.Remove(tmp.Name()) // gone already when it was renamed
	stored, err := sealInto(CeilingWriter{tmp, b}, key, u)
	if err != nil {
		return Blob{}, errors.Join(err, tmp.Close())
	}
	defer b.Ledger.StallTimer("blobs").Stop()
	if err := errors.Join(tmp.Sync(), tmp.Close()); err != nil {
		return Blob{}, err
	}
	path := b.BlobPath(stored.Hash)
	if err := disk.MkdirAll(filepath.Dir(path)); err != nil {
		return Blob{}, err
	}
	return stored, errors.Join(os.Rename(tmp.Name(), path), disk.SyncDir(filepath.Dir(path)))
}

// CeilingWriter gives the disk its time for each write; the sender of the
// body may take longer.
type CeilingWriter struct {
	Out io.Writer
	Box *Files
}

func (w CeilingWriter) Write(p []byte) (int, error) {
	defer w.Box.Ledger.StallTimer("blobs").Stop()
	return w.Out.Write(p)
}

func sealInto(out io.Writer, key seal.Key, u Upload) (Blob, error) {
	body := io.LimitReader(u.Body, MaxFile+1)
	head := make([]byte, 512)
	n, err := io.ReadFull(body, head)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return Blob{}, err
	}
	if n == 0 {
		var wrong errs.InputError
		wrong.Add("file", "empty", "附件是空的，请重新选择", "The file is empty. Choose it again.")
		return Blob{}, &wrong
	}
	media, err := media.MediaOf(u.Name, u.Media, head[:n])
	if err != nil {
		return Blob{}, err
	}
	w, err := seal.NewBlobWriter(out, key)
	if err != nil {
		return Blob{}, err
	}
	content := sha256.New()
	both := io.MultiWriter(w, content)
	if _, err := both.Write(head[:n]); err != nil {
		return Blob{}, err
	}
	if _, err := io.Copy(both, body); err != nil {
		return Blob{}, err
	}
	hash, size, err := w.Close()
	if err == nil && size > MaxFile {
		err = &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: "too_large", Message: domain.Text{
			ZH: fmt.Sprintf(
				"附件超过 %d MB，请压缩或拆分后再传",
				MaxFile>>20,
			), EN: fmt.Sprintf("The file exceeds %d MB. Compress or split it.", MaxFile>>20)}}}}
	}
	return Blob{Hash: hash, Plain: content.Sum(nil), Size: size, Media: media}, err
}

// OpenFile gives the content of a record's attachment as it was attached, and
// its name. Reading is logged before the first byte leaves.
func (b *Files) OpenFile(c policy.Caller, id envelope.RecordID, hash envelope.Hash) (domain.File, string, io.ReadCloser, error) {
	a, err := b.Attached(c, id, hash)
	if err != nil {
		return domain.File{}, "", nil, err
	}
	body, err := b.opened(c, a, "open_file", b.Open)
	if err != nil {
		return a.file, "", nil, err
	}
	return a.file, b.Name(a.def, a.record, a.file), body, nil
}

// AttachedFile is an attachment that somebody may open.
type AttachedFile struct {
	policy *policy.Policy
	def    *domain.Definition
	record *domain.Record
	file   domain.File
}

// Attached finds an attachment of a record, if the caller may open it.
func (b *Files) Attached(c policy.Caller, id envelope.RecordID, hash envelope.Hash) (a AttachedFile, err error) {
	a.policy = b.Ledger.Policy.Load()
	if a.record, a.def, err = b.Lookup.Visible(a.policy, c.Subject, id); err != nil {
		return a, err
	}
	if _, a.file, err = b.Find(id, hash); err != nil {
		return a, err
	}
	if slices.Contains(a.record.WithdrawnFiles, a.file) {
		return a, errs.ErrNotFound
	}
	if !domain.OpensFiles(a.policy, c.Subject, a.def, a.record) {
		return a, errs.ErrForbidden
	}
	withheld, err := b.Protection.WithholdsFile(c, a.record, a.file)
	if withheld {
		return a, errs.ErrForbidden
	}
	return a, err
}

// MayOpen finds an attachment for somebody who may open it, without opening it.
func (b *Files) MayOpen(
	c policy.Caller, id envelope.RecordID, hash envelope.Hash,
) (*domain.Definition, *domain.Record, domain.File, error) {
	a, err := b.Attached(c, id, hash)
	return a.def, a.record, a.file, err
}

// opened opens an attachment in one of two ways, and notes it.
func (b *Files) opened(
	c policy.Caller,
	a AttachedFile,
	action string,
	open func(*policy.Policy, *domain.Record, domain.File) (io.ReadCloser, error),
) (io.ReadCloser, error) {
	body, err := open(a.policy, a.record, a.file)
	if err != nil {
		return nil, err
	}
	if err := b.noteOpened(c, a, action); err != nil {
		return nil, errors.Join(err, body.Close())
	}
	return body, nil
}

func (b *Files) noteOpened(c policy.Caller, a AttachedFile, action string) error {
	return b.Ledger.AuditCaller(c, audit.Entry{Action: action, ObjectKind: a.def.ID, Object: a.record.ID.String(), Result: "ok"})
}

// Open decrypts an attachment; whoever it is for is the caller's matter.
func (b *Files) Open(p *policy.Policy, r *domain.Record, f domain.File) (io.ReadCloser, error) {
	return b.unseal(p, r, f, func(in *os.File, key seal.Key) (io.Reader, error) { return seal.OpenBlob(in, key) })
}

// unseal has a sealed attachment read, from another box where it lies there
// alone. One that proves damaged is fetched again.
func (b *Files) unseal(
	p *policy.Policy,
	r *domain.Record,
	f domain.File,
	read func(*os.File, seal.Key) (io.Reader, error),
) (io.ReadCloser, error) {
	key, err := b.Ledger.ContentKey(r.ID, f.Key)
	if err != nil {
		return nil, err
	}
	in, err := os.Open(b.BlobPath(f.Hash))
	if errors.Is(err, fs.ErrNotExist) {
		in, err = b.borrow(p, r, f)
	}
	if err != nil {
		return nil, err
	}
	plain, err := read(in, key.Key)
	if err != nil {
		return nil, errors.Join(err, in.Close(), b.Repair(f.Hash))
	}
	return &openFile{Reader: plain, Closer: in, box: b, hash: f.Hash}, nil
}

// notHere says why an attachment cannot be read on this box.
func (b *Files) notHere(p *policy.Policy, r *domain.Record, f domain.File) error {
	state, _, err := b.Availability(p, r, f)
	switch {
	case err != nil:
		return err
	case state == FileArriving && !b.Ledger.Storage.Space.Spares(Attachment(r, f).Size):
		return errs.ErrCramped
	case state == FileArriving || state == fileElsewhere:
		return errs.ErrArriving
	}
	return errs.ErrNoCopy
}

// openFile is an attachment that somebody reads. Where it proves damaged it
// is fetched again.
type openFile struct {
	io.Reader
	io.Closer
	box  *Files
	hash envelope.Hash
}

func (f *openFile) Read(p []byte) (int, error) {
	n, err := f.Reader.Read(p)
	if errors.Is(err, seal.ErrUnreadable) {
		err = errors.Join(err, f.box.Repair(f.hash))
	}
	return n, err
}

// Name opens the sealed name that the attaching operation carried.
func (b *Files) Name(def *domain.Definition, r *domain.Record, f domain.File) string {
	for _, e := range r.Appended {
		if e.Op != f.Op {
			continue
		}
		for _, s := range e.Written() {
			if s.Path == domain.InName && s.Part == seal.Full {
				if name, err := b.Ledger.Open(r, s); err == nil {
					return name
				}
			}
		}
	}
	return "附件"
}

// IsLitter reports whether a file is one that operating systems leave in archives.
func IsLitter(name string) bool {
	base := path.Base(name)
	return strings.HasPrefix(name, "__MACOSX/") || base == ".DS_Store" || base == "Thumbs.db" || base == "desktop.ini" ||
		strings.HasPrefix(base, "~$")
}
