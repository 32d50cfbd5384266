package lists

import (
	"archive/zip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	// MaxBundle is the largest archive of attachments in bytes.
	MaxBundle      = 1 << 30
	maxBundleFiles = 5000
	maxUnpacked    = 4 << 30 // scans hardly shrink: more is a bomb
	maxRowFiles    = 50
	filesColumn    = "files"
)

// Bundle is an archive on its way in. It lies sealed in a file that has no
// name, under a key in memory: a crash leaves nothing that can be read.
type Bundle struct {
	file   *os.File
	hash   string
	Files  []*Bundled
	ByPath map[string]*Bundled
	ByName map[string][]*Bundled // without its folder; and without its ending
	Below  map[string][]*Bundled // folder → its files, sorted
}

type Bundled struct {
	Path  string // in the archive, slash-separated
	media string
	zip   *zip.File
	// source stands for zip where the file is that of a waiting dossier.
	source func() (io.ReadCloser, error)
	// attached, if set, is called when the file has become an attachment.
	attached func(r *domain.Record, file envelope.Hash)
}

func (f *Bundled) open() (io.ReadCloser, error) {
	if f.source != nil {
		return f.source()
	}
	return f.zip.Open()
}

func (b *Bundle) Close() error {
	if b == nil {
		return nil
	}
	return b.file.Close()
}

// PutBundle reads the archive of attachments of an import and tries every
// row again. Another archive replaces it.
func (b *Lists) PutBundle(c policy.Caller, id string, body io.Reader) (api.Import, error) {
	j, err := b.Job(c, id)
	if err != nil {
		return api.Import{}, err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	switch {
	case j.view.State != "mapping" && j.view.State != "checked":
		return j.view, errs.ErrState
	case !slices.ContainsFunc(j.view.Fields, func(f api.ImportField) bool { return f.Key == filesColumn }):
		return j.view, badBundle("no_files", "这种表格不能附带附件", "This list takes no attachments.")
	}
	if err := b.Ledger.Storage.Space.Take(MaxBundle); err != nil {
		return j.view, err
	}
	fresh, err := b.readBundle(body)
	if err != nil {
		return j.view, diskspace.AsFull(err)
	}
	err = j.Bundle.Close()
	j.Bundle = fresh
	j.view.Files = &api.ImportFiles{Count: len(fresh.Files)}
	return j.view, errors.Join(err, b.dryRun(c, j))
}

func badBundle(code, zh, en string) *errs.InputError {
	return &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: code, Message: domain.Text{ZH: zh, EN: en}}}}
}

// readBundle seals the archive into the spool, and then proves every file
// of it.
func (b *Lists) readBundle(body io.Reader) (*Bundle, error) {
	out, archive, err := b.spoolArchive(body)
	if err != nil {
		return nil, err
	}
	if err := out.Take(archive); err != nil {
		return nil, errors.Join(err, out.Close())
	}
	return out, nil
}

// spoolArchive seals an archive into the spool, and opens it from there.
func (b *Lists) spoolArchive(body io.Reader) (_ *Bundle, _ *zip.Reader, err error) {
	if err := os.MkdirAll(b.Files.TempDir(), 0o700); err != nil {
		return nil, nil, err
	}
	out := &Bundle{ByPath: map[string]*Bundled{}, ByName: map[string][]*Bundled{}, Below: map[string][]*Bundled{}}
	if out.file, err = os.CreateTemp(b.Files.TempDir(), "bundle-*"); err != nil {
		return nil, nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, out.Close())
		}
	}()
	if err := os.Remove(out.file.Name()); err != nil {
		return nil, nil, err
	}
	key, sum := seal.NewKey(), sha256.New()
	w, err := seal.NewBlobWriter(files.CeilingWriter{Out: out.file, Box: b.Files}, key)
	if err != nil {
		return nil, nil, err
	}
	n, err := io.Copy(io.MultiWriter(w, sum), io.LimitReader(body, MaxBundle+1))
	if err != nil {
		return nil, nil, err
	}
	if n > MaxBundle {
		return nil, nil, badBundle(
			"too_large",
			fmt.Sprintf("附件压缩包超过 %d MB，请分几次导入", MaxBundle>>20),
			fmt.Sprintf("The archive exceeds %d MB. Import in parts.", MaxBundle>>20),
		)
	}
	if _, _, err := w.Close(); err != nil {
		return nil, nil, err
	}
	info, err := out.file.Stat()
	if err != nil {
		return nil, nil, err
	}
	plain, err := seal.OpenBlobAt(out.file, info.Size(), key)
	if err != nil {
		return nil, nil, err
	}
	out.hash = hex.EncodeToString(sum.Sum(nil))
	archive, err := zip.NewReader(plain, plain.Size())
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, nil, badBundle("bad_zip", "不是完好的 ZIP 压缩包，请重新压缩", "Not a whole ZIP archive. Pack it again.")
	}
	return out, archive, nil
}

// Take proves the files of an archive and finds names for them.
func (b *Bundle) Take(archive *zip.Reader) error {
	var wrong errs.InputError
	var unpacked uint64
	for _, f := range archive.File {
		name, ok := bundleName(f)
		switch {
		case !ok:
			wrong.Add(
				records.Clip(name),
				"bad_path",
				"压缩包内的路径不正确："+records.Clip(name),
				"A path in the archive is not allowed: "+records.Clip(name),
			)
			continue
		case f.FileInfo().IsDir() || files.IsLitter(name):
			continue
		case !f.Mode().IsRegular():
			wrong.Add(records.Clip(name), "not_a_file", records.Clip(name)+" 不是普通文件", records.Clip(name)+" is not a regular file.")
			continue
		case f.Flags&1 != 0:
			wrong.Add(records.Clip(name), "encrypted", "压缩包设有密码，请去掉密码重新压缩", "The archive has a password. Pack it without.")
			return &wrong
		}
		if unpacked += f.UncompressedSize64; unpacked > maxUnpacked || len(b.Files) >= maxBundleFiles {
			return badBundle(
				"too_large",
				fmt.Sprintf("压缩包内最多 %d 个文件、解压后 %d GB，请分几次导入", maxBundleFiles, maxUnpacked>>30),
				fmt.Sprintf("At most %d files of %d GB in all. Import in parts.", maxBundleFiles, maxUnpacked>>30),
			)
		}
		one := &Bundled{Path: name, zip: f}
		if err := one.prove(); err != nil {
			wrong.Add(
				records.Clip(name),
				err.Fields[0].Code,
				records.Clip(name)+"："+err.Fields[0].Message.ZH,
				records.Clip(name)+": "+err.Fields[0].Message.EN,
			)
			continue
		}
		b.add(one)
	}
	wrong.Fields = wrong.Fields[:min(len(wrong.Fields), 20)]
	if len(b.Files) == 0 && len(wrong.Fields) == 0 {
		return badBundle("empty", "压缩包内没有文件", "There is no file in the archive.")
	}
	return wrong.OrNil()
}

// bundleName reads a path as Chinese Windows writes it too, and refuses one
// that leads out of the archive. Many programs write UTF-8 without saying
// so; text in GBK is hardly ever valid as UTF-8.
func bundleName(f *zip.File) (string, bool) {
	name, ok := charset.Name(f.Name)
	if !ok {
		return strings.ToValidUTF8(f.Name, "?"), false
	}
	name = norm.NFC.String(strings.ReplaceAll(name, `\`, "/"))
	clean := path.Clean(name)
	outside := path.IsAbs(name) || clean == ".." || strings.HasPrefix(clean, "../") || strings.ContainsAny(name, ":\x00") ||
		slices.Contains(strings.Split(name, "/"), "..")
	return clean, !outside
}

// prove reads a file whole: its type, its true size, its checksum.
func (f *Bundled) prove() *errs.InputError {
	broken := badBundle("damaged", "文件在压缩包内已损坏，请重新压缩", "It is damaged in the archive. Pack it again.")
	if f.zip.UncompressedSize64 > files.MaxFile {
		return badBundle(
			"too_large",
			fmt.Sprintf("超过 %d MB，请压缩或拆分", files.MaxFile>>20),
			fmt.Sprintf("It exceeds %d MB. Compress or split it.", files.MaxFile>>20),
		)
	}
	in, err := f.open()
	if err != nil {
		return broken
	}
	defer in.Close()
	head := make([]byte, 512)
	n, err := io.ReadFull(in, head)
	if n == 0 && errors.Is(err, io.EOF) {
		return badBundle("empty", "文件是空的", "It is empty.")
	}
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
		return broken
	}
	if f.media, err = media.MediaOf(f.Path, "", head[:n]); err != nil {
		var refused *errs.InputError
		errors.As(err, &refused)
		return refused
	}
	// The reader stops at the size that the archive states.
	if _, err := io.Copy(io.Discard, in); err != nil {
		return broken
	}
	return nil
}

func fold(name string) string { return strings.ToLower(strings.TrimSpace(name)) }

func (b *Bundle) add(f *Bundled) {
	b.Files = append(b.Files, f)
	b.ByPath[fold(f.Path)] = f
	base := fold(path.Base(f.Path))
	b.ByName[base] = append(b.ByName[base], f)
	if bare := strings.TrimSuffix(base, path.Ext(base)); bare != base {
		b.ByName[bare] = append(b.ByName[bare], f)
	}
	for dir := path.Dir(f.Path); dir != "."; dir = path.Dir(dir) {
		for _, key := range slices.Compact([]string{fold(dir), fold(path.Base(dir))}) { // the whole path, or its last folder
			b.Below[key] = append(b.Below[key], f)
		}
	}
}

// Find reads a cell: names of files, with or without folder and ending, or
// of a folder, one or several.
func (b *Bundle) Find(cell string, wrong *errs.InputError) (out []*Bundled) {
	if whole := b.one(cell); len(whole) > 0 {
		return whole // a name may hold what otherwise parts names
	}
	for _, name := range strings.FieldsFunc(cell, func(r rune) bool { return strings.ContainsRune(";；、,，|\n", r) }) {
		if name = strings.TrimSpace(name); name == "" {
			continue
		}
		found := b.one(name)
		if len(found) == 0 {
			wrong.Add(
				filesColumn,
				"unknown_file",
				"附件压缩包里没有“"+records.Clip(name)+"”，或有几个同名文件（请写上文件夹）",
				"The archive has no "+records.Clip(name)+", or several of this name: write its folder too.",
			)
		}
		for _, f := range found {
			if !slices.Contains(out, f) {
				out = append(out, f)
			}
		}
	}
	return out
}

// one finds the files of a name. A path may begin above the archive, as that of
// a link on the PC where the list was kept does.
func (b *Bundle) one(name string) []*Bundled {
	key := fold(path.Clean(norm.NFC.String(strings.ReplaceAll(strings.TrimSpace(name), `\`, "/"))))
	if list := b.ByName[key]; len(list) == 1 && b.ByPath[key] == nil {
		return list
	}
	for inner, more := key, true; more; _, inner, more = strings.Cut(inner, "/") {
		if f := b.ByPath[inner]; f != nil {
			return []*Bundled{f}
		}
		if list := b.Below[inner]; len(list) > 0 {
			return list
		}
	}
	return nil
}

// files reads the column of attachments of a row.
func (in *intake) attachments(v map[string]any, wrong *errs.InputError) []*Bundled {
	cell := records.Text(v[filesColumn])
	delete(v, filesColumn)
	if cell == "" {
		return nil
	}
	if in.bundle == nil {
		wrong.Add(filesColumn, "no_bundle", "请上传附件的 ZIP 压缩包，或不导入这一列", "Upload the ZIP archive of attachments, or leave this column out.")
		return nil
	}
	return in.bundle.Find(cell, wrong)
}

func tooManyFiles(files []*Bundled, wrong *errs.InputError) {
	if len(files) > maxRowFiles {
		wrong.Add(
			filesColumn,
			"too_many",
			fmt.Sprintf("一件最多 %d 个附件，这里有 %d 个", maxRowFiles, len(files)),
			fmt.Sprintf("At most %d attachments each, here are %d.", maxRowFiles, len(files)),
		)
	}
}

// attachRow adds a row's files to its record, as one request of the job.
func (b *Lists) attachRow(ctx context.Context, c policy.Caller, j *ImportJob, r *domain.Record, scans []*Bundled) (err error) {
	if len(scans) == 0 {
		return nil
	}
	var drafts []*matter.Draft
	var stored []envelope.Hash
	defer func() {
		if err != nil {
			for _, h := range stored {
				err = errors.Join(err, os.Remove(b.Files.BlobPath(h)))
			}
		}
	}()
	s, err := b.Custody.SealerFor(r.ID, r.Definition.ID, r, r.Custodian)
	if err != nil {
		return err
	}
	for _, f := range scans {
		in, err := f.open()
		if err != nil {
			return err
		}
		d := &matter.Draft{Caller: c, Def: j.list.Def, Ref: r.Definition, Record: r.ID}
		d.Step, _ = j.list.Def.Step(records.StepAttach)
		h, err := b.Matters.DraftFile(d, s, files.Upload{Name: path.Base(f.Path), Media: f.media, Body: in})
		if err == nil {
			stored = append(stored, h)
		}
		if err := errors.Join(err, in.Close()); err != nil {
			return err
		}
		d.Open[domain.InImport] = j.view.ID
		drafts = append(drafts, d)
	}
	made, err := b.Matters.Submit(ctx, drafts...)
	if err != nil {
		return err
	}
	for i, f := range scans {
		if f.attached != nil {
			f.attached(made[i], stored[i])
		}
	}
	return nil
}
