package office

import (
	"archive/zip"
	"bytes"
	"errors"
	"hash/crc32"
	"path"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
)

// archive is an open ZIP file. Documents refer to its members without regard to case.
type archive struct {
	*reader
	members map[string]*zip.File
	seen    map[string]bool
}

func (r *reader) zip(data []byte) error {
	if bytes.Count(data, []byte("PK\x01\x02")) > maxParts {
		return ErrTooLarge
	}
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return err
	}
	a := &archive{r, map[string]*zip.File{}, map[string]bool{}}
	for _, f := range z.File {
		a.members[resolve("", memberName(f))] = f
	}
	for _, main := range []string{"word/document.xml", "word/document2.xml", "ppt/presentation.xml"} {
		if a.members[main] != nil {
			return a.document(main)
		}
	}
	switch {
	case a.members["xl/workbook.xml"] != nil:
		return a.xlsx()
	case a.members["ofd.xml"] != nil:
		return a.ofd()
	case a.members["mimetype"] != nil && a.members["content.xml"] != nil:
		return a.odf()
	case a.members["[content_types].xml"] != nil:
		return ErrUnsupported
	}
	for _, f := range z.File {
		if name := memberName(f); !isLitter(name) {
			r.nested(path.Clean("/" + name)[1:], func() ([]byte, error) { return a.open(f) })
		}
	}
	return nil
}

func memberName(f *zip.File) string {
	name, _ := charset.Name(f.Name) // A name that is only partly readable still serves as a label.
	return strings.ReplaceAll(name, `\`, "/")
}

func isLitter(name string) bool {
	base := strings.ToLower(path.Base(name))
	return strings.HasSuffix(name, "/") || strings.Contains("/"+name, "/__MACOSX/") || starts([]byte(base), "._", "~$") ||
		base == ".ds_store" || base == "thumbs.db" || base == "desktop.ini"
}

// resolve gives the key of the member that another member refers to.
func resolve(from, target string) string {
	target = strings.ReplaceAll(strings.TrimSpace(target), `\`, "/")
	if !path.IsAbs(target) {
		target = path.Join("/", path.Dir(from), target)
	}
	return strings.ToLower(path.Clean(target)[1:])
}

func (a *archive) load(name string) ([]byte, error) { return a.open(a.members[name]) }

// first reports whether a member is met for the first time, which also ends circular references.
func (a *archive) first(name string) bool {
	seen := a.seen[name]
	a.seen[name] = true
	return !seen
}

func (a *archive) open(f *zip.File) ([]byte, error) {
	switch {
	case f == nil:
		return nil, ErrDamaged
	case f.Flags&1 != 0:
		return nil, ErrEncrypted
	case f.Method != zip.Store && f.Method != zip.Deflate:
		return nil, ErrUnsupported
	}
	from, err := f.Open()
	if err != nil {
		return nil, err
	}
	data, err := a.unpack(from, f.UncompressedSize64)
	if err == nil && crc32.ChecksumIEEE(data) != f.CRC32 {
		err = zip.ErrChecksum
	}
	return data, errors.Join(err, from.Close())
}

func (a *archive) walk(name string, visit func(tag)) error {
	data, err := a.load(name)
	if err != nil {
		return err
	}
	return a.walkXML(data, visit)
}
