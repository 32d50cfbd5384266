// Package backup writes, verifies and restores archives of a box. An archive is one file, encrypted for a key whose
// private half is only on the printed emergency sheet. The manual's backup.md describes the format. A restore unpacks
// into a temporary directory and renames it once everything is verified and synced.
//
// Snapshot in node/internal/system/upkeep chooses the files. It leaves out derived data, other archives, and whatever
// must not go back in time or start again: Raft's log and votes, sessions, the backup's destination, upgrade plans and
// requests to join. Of local.db it takes the rows that package localdb declares as kept. It copies them before it reads
// the journal's end, so a fact that moves meanwhile is in at least one of the two.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package backup

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"
	"golang.org/x/sys/unix"
)

// Suffix of archives.
const Suffix = ".fqb"

const (
	manifestName = "manifest.json"
	magic        = "FQBACKUP1\n"
	maxHeader    = 4 << 10
)

// Header stands in front of the sealed part, for people who look for the
// right stick. It holds no personal data.
type Header struct {
	Box          string    `json:"box"`
	Organisation string    `json:"organisation"`
	Created      time.Time `json:"created"`
	Recipient    string    `json:"recipient"`
	Version      string    `json:"version"`
	Bytes        int64     `json:"bytes"` // unpacked, at most
}

// Member is a file to keep.
type Member struct {
	Name string // slash-separated, relative
	Size int64
	Open func() (io.ReadCloser, error)
}

// Report says what an archive holds.
type Report struct {
	Header Header
	Files  int
	Bytes  int64
}

// ErrKey means that the key does not fit the archive.
var ErrKey = errors.New("backup: the key does not open this archive")

// ErrNotEmpty means that something stands where a box should be restored.
var ErrNotEmpty = errors.New("backup: the directory is not empty")

// DamageError is an archive that was changed or cut.
type DamageError struct{ Reason string }

func (e *DamageError) Error() string { return "backup: the archive is damaged: " + e.Reason }

func damaged(format string, args ...any) error { return &DamageError{fmt.Sprintf(format, args...)} }

// Name of an archive's file.
func Name(h Header) string {
	return fmt.Sprintf("fengqiao-%s-%s%s", h.Organisation, h.Created.UTC().Format("20060102T150405Z"), Suffix)
}

// Save has write fill the file at path. It appears whole, synced and under
// its name, or not at all.
func Save(path string, write func(io.Writer) error) error {
	return save(path, path+".partial", write, func(*os.File) error { return nil })
}

// SaveProved is Save for a disk that nobody watches, such as a stick: what
// stands on it is read back before it gets its name. What a pulled stick keeps
// of it lies at partial, and is written over the next time.
func SaveProved(path, partial string, write func(io.Writer) error) error {
	sum := sha256.New()
	return save(path, partial, func(w io.Writer) error { return write(io.MultiWriter(w, sum)) }, func(f *os.File) error {
		if err := dropCache(f); err != nil { // else memory would prove itself
			return err
		}
		again := sha256.New()
		if _, err := io.Copy(again, io.NewSectionReader(f, 0, math.MaxInt64)); err != nil {
			return err
		}
		if !bytes.Equal(again.Sum(nil), sum.Sum(nil)) {
			return damaged("the disk gives back other bytes than it was given")
		}
		return nil
	})
}

func save(path, partial string, write func(io.Writer) error, prove func(*os.File) error) (err error) {
	out, err := os.OpenFile(partial, os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, out.Close(), os.Remove(partial))
		}
	}()
	if err = write(out); err != nil {
		return err
	}
	if err = out.Sync(); err != nil {
		return err
	}
	if err = prove(out); err != nil {
		return err
	}
	if err = os.Rename(partial, path); err != nil {
		return err
	}
	return errors.Join(out.Close(), syncDir(filepath.Dir(path)))
}

// Room refuses a directory whose disk has less than the given bytes free.
func Room(dir string, bytes int64) error {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return fmt.Errorf("backup: %s: %w", dir, err)
	}
	if free := int64(s.Bavail) * int64(s.Bsize); free < bytes {
		return &RoomError{Dir: dir, Need: bytes, Free: free}
	}
	return nil
}

// RoomError is a disk that is too small.
type RoomError struct {
	Dir        string
	Need, Free int64
}

func (e *RoomError) Error() string {
	return fmt.Sprintf("backup: %s has %d bytes free, %d are needed", e.Dir, e.Free, e.Need)
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// IsRecipient reports whether an archive can be sealed to a key.
func IsRecipient(key string) bool {
	//lint:ignore SA1019 the format of archives and recovery sheets has X25519 keys
	_, err := age.ParseX25519Recipient(key)
	return err == nil
}

// Write writes an archive. A member that says fs.ErrNotExist was erased
// meanwhile and is left out.
func Write(ctx context.Context, out io.Writer, h Header, members []Member, progress func(done, total int)) error {
	//lint:ignore SA1019 the format of archives and recovery sheets has X25519 keys
	recipient, err := age.ParseX25519Recipient(h.Recipient)
	if err != nil {
		return fmt.Errorf("backup: recipient: %w", err)
	}
	return writeAll(ctx, out, h, recipient, members, progress)
}

func writeAll(ctx context.Context, out io.Writer, h Header, recipient age.Recipient, members []Member, progress func(int, int)) error {
	head, err := json.Marshal(h)
	if err != nil {
		return err
	}
	if _, err := fmt.Fprintf(out, "%s%s\n", magic, head); err != nil {
		return err
	}
	sealed, err := age.Encrypt(out, recipient)
	if err != nil {
		return err
	}
	packed, err := zstd.NewWriter(sealed)
	if err != nil {
		return err
	}
	archive := tar.NewWriter(packed)
	files := make([]written, 0, len(members))
	for i, member := range members {
		if err := ctx.Err(); err != nil {
			return err
		}
		if sum, err := add(archive, member); err == nil {
			files = append(files, written{&members[i], sum})
		} else if !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("backup: %s: %w", member.Name, err)
		}
		if progress != nil {
			progress(i+1, len(members))
		}
	}
	if err := writeManifest(archive, h, files); err != nil {
		return err
	}
	return errors.Join(archive.Close(), packed.Close(), sealed.Close())
}

func add(archive *tar.Writer, member Member) (sum [sha256.Size]byte, err error) {
	in, err := member.Open()
	if err != nil {
		return sum, err
	}
	defer in.Close()
	if err := archive.WriteHeader(&tar.Header{Name: member.Name, Mode: 0o600, Size: member.Size}); err != nil {
		return sum, err
	}
	h := sha256.New()
	_, err = io.CopyN(io.MultiWriter(archive, h), in, member.Size)
	return [sha256.Size]byte(h.Sum(nil)), err
}

// ReadHeader reads what stands in front of the sealed part.
func ReadHeader(path string) (Header, error) {
	f, err := os.Open(path)
	if err != nil {
		return Header{}, err
	}
	defer f.Close()
	h, _, err := readHeader(f)
	return h, err
}

func readHeader(f io.Reader) (Header, io.Reader, error) {
	var h Header
	buf := make([]byte, maxHeader)
	n, err := io.ReadFull(f, buf)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
		return h, nil, damaged("no header")
	}
	rest, ok := strings.CutPrefix(string(buf[:n]), magic)
	line, body, cut := strings.Cut(rest, "\n")
	if !ok || !cut || json.Unmarshal([]byte(line), &h) != nil {
		return h, nil, damaged("no header")
	}
	if again, err := json.Marshal(h); err != nil || string(again) != line { // every byte of it counts
		return h, nil, damaged("the header was changed")
	}
	return h, io.MultiReader(strings.NewReader(body), f), nil
}

// Found is an archive in a directory.
type Found struct {
	Path   string
	Header Header
	Size   int64 // of the file
}

// List finds the archives in a directory, oldest first. A file that bears
// the suffix and is no archive is an error: nobody should take it for one.
func List(dir string) ([]Found, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var out []Found
	for _, e := range entries {
		if e.IsDir() || filepath.Ext(e.Name()) != Suffix {
			continue
		}
		f := Found{Path: filepath.Join(dir, e.Name())}
		info, err := e.Info()
		if err == nil {
			f.Size = info.Size()
			f.Header, err = ReadHeader(f.Path)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Path, err)
		}
		out = append(out, f)
	}
	slices.SortStableFunc(out, func(a, b Found) int { return a.Header.Created.Compare(b.Header.Created) })
	return out, nil
}

// Expired picks the archives of a box that were made before a time. The
// newest of the box is never among them: an old archive is better than none.
// Older archives of its organisation from a box that it replaced count as its own.
func Expired(archives []Found, box string, before time.Time) []Found {
	own := slices.DeleteFunc(slices.Clone(archives), func(f Found) bool { return f.Header.Box != box })
	if len(own) == 0 {
		return nil
	}
	newest := own[len(own)-1]
	return slices.DeleteFunc(slices.Clone(archives), func(f Found) bool {
		replaced := f.Header.Organisation == newest.Header.Organisation && f.Header.Created.Before(newest.Header.Created)
		return f.Path == newest.Path || f.Header.Box != box && !replaced || !f.Header.Created.Before(before)
	})
}

// Surplus picks the archives of a box that stand behind the newest ones. The
// one named last was made just now: it stays and counts, whatever the clock
// said when others were made.
func Surplus(archives []Found, box string, keep int, last string) []Found {
	others := slices.DeleteFunc(slices.Clone(archives), func(f Found) bool { return f.Header.Box != box || filepath.Base(f.Path) == last })
	return others[:max(len(others)-max(keep-1, 0), 0)]
}

// Remove deletes archives for good.
func Remove(archives []Found) error {
	for _, f := range archives {
		if err := errors.Join(os.Remove(f.Path), syncDir(filepath.Dir(f.Path))); err != nil {
			return err
		}
	}
	return nil
}

// Verify decrypts the whole archive and proves every file.
func Verify(ctx context.Context, path, secret string, progress func(done, total int64)) (Report, error) {
	return read(ctx, path, secret, progress, func(string, io.Reader) error { return nil })
}

// Restore unpacks an archive into dir, which must be empty or missing. The
// directory appears only when the whole archive is proved and settle, which
// is given the place where it was unpacked, has made it a box of its own.
func Restore(
	ctx context.Context,
	path, secret, dir string,
	progress func(done, total int64),
	settle func(dir string) error,
) (Report, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Report{}, err
	}
	if len(entries) > 0 {
		return Report{}, ErrNotEmpty
	}
	h, err := ReadHeader(path)
	if err != nil {
		return Report{}, err
	}
	if err := Room(filepath.Dir(filepath.Clean(dir)), h.Bytes); err != nil {
		return Report{Header: h}, err
	}
	tmp := strings.TrimSuffix(dir, "/") + ".restoring"
	if err := errors.Join(os.RemoveAll(tmp), os.MkdirAll(tmp, 0o700)); err != nil {
		return Report{}, err
	}
	report, err := read(ctx, path, secret, progress, func(name string, in io.Reader) error { return unpack(tmp, name, in) })
	if err == nil {
		err = settle(tmp)
	}
	if err == nil {
		err = syncTree(tmp)
	}
	if err != nil {
		return report, errors.Join(err, os.RemoveAll(tmp))
	}
	if err := os.Remove(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return report, err
	}
	return report, errors.Join(os.Rename(tmp, dir), syncDir(filepath.Dir(dir)))
}

// syncTree makes the names below dir durable; the files are already.
func syncTree(dir string) error {
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() {
			return err
		}
		return syncDir(path)
	})
}

func unpack(root, name string, in io.Reader) error {
	if !filepath.IsLocal(name) {
		return damaged("file name %q", name)
	}
	path := filepath.Join(root, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	out, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}

// read walks an archive and compares every file with the manifest, which
// comes last.
func read(
	ctx context.Context,
	path, secret string,
	progress func(done, total int64),
	each func(name string, in io.Reader) error,
) (Report, error) {
	identity, err := age.ParseX25519Identity(Normalise(secret))
	if err != nil {
		return Report{}, ErrKey
	}
	f, err := os.Open(path)
	if err != nil {
		return Report{}, err
	}
	defer f.Close()
	h, body, err := readHeader(f)
	report := Report{Header: h}
	if err != nil {
		return report, err
	}
	plain, err := age.Decrypt(body, identity)
	var mismatch *age.NoIdentityMatchError
	if errors.As(err, &mismatch) {
		return report, ErrKey
	}
	if err != nil {
		return report, damaged("%v", err)
	}
	unpacked, err := zstd.NewReader(plain, zstd.WithDecoderMaxMemory(256<<20))
	if err != nil {
		return report, damaged("%v", err)
	}
	defer unpacked.Close()
	if err := walk(ctx, tar.NewReader(unpacked), &report, progress, each); err != nil {
		return report, err
	}
	if _, err := io.Copy(io.Discard, unpacked); err != nil { // to the last authenticated byte
		return report, damaged("%v", err)
	}
	return report, nil
}

func walk(
	ctx context.Context,
	archive *tar.Reader,
	report *Report,
	progress func(done, total int64),
	each func(string, io.Reader) error,
) error {
	seen := sums{}
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		header, err := archive.Next()
		if err != nil {
			return damaged("it ends before its manifest (%v)", err)
		}
		if header.Name == manifestName {
			return seen.compare(archive, report.Header)
		}
		if _, twice := seen[nameKey(header.Name)]; twice {
			return damaged("%s stands twice", header.Name)
		}
		sum := sha256.New()
		in := io.TeeReader(proving{archive, header.Name}, sum)
		if err := each(header.Name, in); err != nil {
			return err
		}
		if _, err := io.Copy(io.Discard, in); err != nil {
			return err
		}
		seen[nameKey(header.Name)] = [sha256.Size]byte(sum.Sum(nil))
		report.Files++
		report.Bytes += header.Size
		if progress != nil {
			progress(report.Bytes, report.Header.Bytes)
		}
	}
}

// proving reads a member of an archive, and tells damage in it from a failure to write it down.
type proving struct {
	in   io.Reader
	name string
}

func (p proving) Read(b []byte) (int, error) {
	n, err := p.in.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		err = damaged("%s: %v", p.name, err)
	}
	return n, err
}

// Normalise reads a key as it was typed from paper: groups, blanks, dashes
// and case do not matter. The prefix has dashes of its own.
func Normalise(secret string) string {
	s := strings.ToUpper(strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.Is(unicode.Dash, r) || r == '\uFEFF' {
			return -1
		}
		if '！' <= r && r <= '～' { // the full-width letters and digits of a Chinese input method
			return r - '！' + '!'
		}
		return r
	}, secret))
	if rest, ok := strings.CutPrefix(s, "AGESECRETKEY"); ok {
		return "AGE-SECRET-KEY-" + rest
	}
	return s
}

// NameByHeader gives an archive the name under which the box remembers it. The planned name can be a few seconds older.
func NameByHeader(path string) (string, error) {
	h, err := ReadHeader(path)
	if err != nil {
		return "", err
	}
	named := filepath.Join(filepath.Dir(path), Name(h))
	return named, os.Rename(path, named)
}
