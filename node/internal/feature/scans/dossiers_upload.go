package scans

import (
	"archive/zip"
	"bufio"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/dossier"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	maxUnpacked     = 4 << 30
	maxUploadFiles  = 20_000
	maxDossierFiles = records.ImportGroup // They are attached in one request.
)

// DossiersAdded says what became of the files of an upload.
type DossiersAdded struct {
	Added   int              `json:"added"` // dossiers
	LeftOut []DossierLeftOut `json:"left_out"`
}

// DossierLeftOut names a file or a dossier that was not taken.
type DossierLeftOut struct {
	Name string `json:"name"`
	Why  string `json:"why"`
}

var (
	whyLitter   = domain.Text{ZH: "系统自动生成的文件", EN: "The operating system made this file."}
	whyNoScan   = domain.Text{ZH: "不是 PDF、JPEG、PNG、TIFF、WebP 或 BMP 扫描件", EN: "It is no scan in PDF, JPEG, PNG, TIFF, WebP or BMP."}
	whyEmpty    = domain.Text{ZH: "文件是空的", EN: "The file is empty."}
	whySameName = domain.Text{ZH: "与另一个文件同名", EN: "Another file has the same name."}
	whyDamaged  = domain.Text{ZH: "在压缩包内已损坏或设有密码", EN: "It is damaged in the archive, or has a password."}
	whyWaiting  = domain.Text{ZH: "同样的扫描件已在下面的列表里", EN: "The same scans are in the list below."}
	whyImported = domain.Text{ZH: "同样的扫描件以前导入过", EN: "The same scans were imported before."}
	whyLarge    = domain.Text{ZH: fmt.Sprintf("超过 %d MB，请压缩或拆分", files.MaxFile>>20),
		EN: fmt.Sprintf("It exceeds %d MB. Compress or split it.", files.MaxFile>>20)}
	whyMany = domain.Text{ZH: fmt.Sprintf("一卷最多 %d 个文件；如果里面是多卷，请单独选择这个文件夹", maxDossierFiles),
		EN: fmt.Sprintf("A dossier has at most %d files. If it holds several dossiers, choose this folder by itself.", maxDossierFiles)}
	whyFull = domain.Text{ZH: fmt.Sprintf("最多 %d 卷等待确认，请先导入一部分", maxWaiting),
		EN: fmt.Sprintf("At most %d dossiers can wait. Import some first.", maxWaiting)}

	errUploadCut = errs.Wrong("file", "damaged", "文件没有传完整，请重新选择", "The files did not arrive whole. Choose them again.")
	errTooMuch   = errs.Wrong("file", "too_large", fmt.Sprintf("一次最多 %d 个文件、%d GB，请分几次上传", maxUploadFiles, maxUnpacked>>30),
		fmt.Sprintf("At most %d files of %d GB at a time. Upload in parts.", maxUploadFiles, maxUnpacked>>30))
)

// upload is one request's files on their way to the waiting dossiers.
type upload struct {
	*dossiers
	lang    string
	taken   map[string]waitingFile // by path; what remains at the end belongs to no dossier
	folders [][]string             // the paths of each ZIP
	missed  []string               // paths that were left out and are no litter
	files   int
	bytes   int64
	answer  DossiersAdded
}

// add takes a form with one part for each file, named by its path. A ZIP among them stands for a folder.
func (d *dossiers) add(c *route.Call, body io.Reader) (_ DossiersAdded, err error) {
	tenant, err := d.app.Imports.Tenant(c.Caller, records.KindMediation)
	if err != nil {
		return DossiersAdded{}, err
	}
	u := &upload{dossiers: d, lang: c.Caller.Lang, taken: map[string]waitingFile{}, answer: DossiersAdded{LeftOut: []DossierLeftOut{}}}
	defer func() { err = errors.Join(err, d.removeFiles(slices.Collect(maps.Values(u.taken)))) }()
	if err := u.receive(body); err != nil {
		return DossiersAdded{}, err
	}
	defer ledger.Signal(d.app.Files.ToRead())
	if err := u.enter(tenant); err != nil {
		return DossiersAdded{}, err
	}
	return u.answer, d.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "import_upload", ObjectKind: records.KindMediation, Result: "ok",
		Details: map[string]string{"rows": strconv.Itoa(u.answer.Added)}})
}

func (u *upload) receive(body io.Reader) error {
	in := bufio.NewReader(body)
	head, _ := in.Peek(80) // A shorter body shows as a form that is not whole.
	first, _, _ := strings.Cut(string(head), "\r\n")
	form := multipart.NewReader(in, strings.TrimPrefix(first, "--"))
	var loose []string
	for {
		part, err := form.NextRawPart()
		if errors.Is(err, io.EOF) && errors.Unwrap(err) == nil { // A form that was cut off gives a wrapped EOF.
			u.folders = append(u.folders, loose)
			return nil
		}
		if err != nil {
			return errUploadCut
		}
		_, params, _ := mime.ParseMediaType(part.Header.Get("Content-Disposition")) // Without a name it is left out by its content.
		name := cleanPath(params["filename"])
		if !strings.Contains(name, "/") && strings.EqualFold(path.Ext(name), ".zip") {
			err = u.unpack(name, part)
		} else {
			err = u.take(name, part, &loose)
		}
		if err != nil {
			return err
		}
	}
}

// cleanPath returns a path that is fit to be shown. It never names a place on the disk.
func cleanPath(name string) string {
	if decoded, ok := charset.Name(name); ok {
		name = decoded
	}
	parts := strings.FieldsFunc(norm.NFC.String(strings.ToValidUTF8(name, "?")), func(r rune) bool { return r == '/' || r == '\\' })
	parts = parts[max(0, len(parts)-12):]
	for i, part := range parts {
		parts[i] = cmp.Or(files.CleanName(part), "?")
	}
	return cmp.Or(strings.Join(parts, "/"), "?")
}

func (u *upload) unpack(name string, body io.Reader) (err error) {
	bundle, archive, err := u.app.Imports.OpenArchive(body)
	if err != nil {
		return diskspace.AsFull(err)
	}
	defer func() { err = errors.Join(err, bundle.Close()) }()
	entries := slices.DeleteFunc(archive.File, func(f *zip.File) bool { return f.FileInfo().IsDir() || strings.HasSuffix(f.Name, `\`) })
	var names, paths []string
	for _, f := range entries {
		if inner := cleanPath(f.Name); !isLitter(inner) {
			names = append(names, inner)
		}
	}
	folder := ""
	if dossier.Root(names) == "" { // The archive itself is the folder.
		folder = strings.TrimSuffix(name, path.Ext(name)) + "/"
	}
	for _, f := range entries {
		if err := u.takeEntry(folder+cleanPath(f.Name), f, &paths); err != nil {
			return err
		}
	}
	u.folders = append(u.folders, paths)
	return nil
}

func (u *upload) takeEntry(name string, f *zip.File, paths *[]string) error {
	in, err := f.Open()
	if err == nil {
		defer in.Close()
		if err = u.take(name, in, paths); !errors.Is(err, errUploadCut) {
			return err
		}
	}
	u.leave(name, whyDamaged)
	return nil
}

func isLitter(name string) bool {
	return files.IsLitter(name) || strings.Contains(name, "/__MACOSX/") || strings.HasPrefix(path.Base(name), ".")
}

// take stores a scan and adds its name to paths, or notes why the file is left out.
func (u *upload) take(name string, body io.Reader, paths *[]string) error {
	if u.files++; u.files > maxUploadFiles || u.bytes > maxUnpacked {
		return errTooMuch
	}
	if isLitter(name) {
		u.say(name, whyLitter)
		return nil
	}
	data, err := io.ReadAll(io.LimitReader(body, files.MaxFile+1))
	if u.bytes += int64(len(data)); err != nil {
		return errUploadCut
	}
	kind, refused := media.MediaOf(name, "", data[:min(len(data), 512)])
	switch _, twice := u.taken[name]; {
	case len(data) == 0:
		u.leave(name, whyEmpty)
	case refused != nil || !scan.Readable(kind):
		u.leave(name, whyNoScan)
	case len(data) > files.MaxFile:
		u.leave(name, whyLarge)
	case twice:
		u.leave(name, whySameName)
	default:
		key, sum := seal.NewKey(), sha256.Sum256(data)
		u.taken[name] = waitingFile{Name: path.Base(name), Media: kind, Hash: hex.EncodeToString(sum[:]), Stored: rand.Text(), Key: key[:]}
		*paths = append(*paths, name)
		return u.write(u.taken[name], "", data)
	}
	return nil
}

func (u *upload) leave(name string, why domain.Text) {
	u.missed = append(u.missed, name)
	u.say(name, why)
}

func (u *upload) say(name string, why domain.Text) {
	u.answer.LeftOut = append(u.answer.LeftOut, DossierLeftOut{Name: name, Why: why.In(u.lang)})
}

// enter makes a row of each dossier that the box has not seen.
func (u *upload) enter(tenant string) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	rows, err := u.rows(tenant + "/")
	if err != nil {
		return err
	}
	waiting := map[string]bool{}
	for _, w := range rows {
		waiting[w.Hash] = true
	}
	now, _ := u.app.Node.Now()
	for _, paths := range u.folders {
		for _, group := range dossier.Group(paths) {
			w := u.dossierOf(group)
			w.Tenant, w.ID = tenant, fmt.Sprintf("%012x%04x%s", now, u.answer.Added, strings.ToLower(rand.Text()[:8]))
			switch before, err := u.wasImported(w); {
			case err != nil:
				return err
			case before:
				u.say(w.Name, whyImported)
			case waiting[w.Hash]:
				u.say(w.Name, whyWaiting)
			case len(w.Files) > maxDossierFiles:
				u.say(w.Name, whyMany)
			case len(waiting) >= maxWaiting:
				u.say(w.Name, whyFull)
			default:
				if err := u.save(w); err != nil {
					return err
				}
				for _, p := range group.Paths {
					delete(u.taken, p)
				}
				waiting[w.Hash] = true
				u.answer.Added++
			}
		}
	}
	return nil
}

func (u *upload) dossierOf(group dossier.Files) *waitingDossier {
	w := &waitingDossier{Name: group.Name, Proposal: dossier.Propose(path.Base(group.Name), nil, u.today())}
	var hashes []string
	for _, p := range group.Paths {
		w.Files, hashes = append(w.Files, u.taken[p]), append(hashes, u.taken[p].Hash)
	}
	slices.Sort(hashes) // Renamed files are still the same dossier.
	sum := sha256.Sum256([]byte(strings.Join(hashes, "")))
	w.Hash = hex.EncodeToString(sum[:])
	for _, name := range u.missed {
		if strings.Contains("/"+name, "/"+group.Name+"/") {
			w.LeftOut = append(w.LeftOut, path.Base(name))
		}
	}
	return w
}

func (d *dossiers) today() string {
	now, _ := d.app.Node.Now()
	return time.UnixMilli(now).In(records.Local).Format(time.DateOnly)
}

// wasImported reports whether an import that still stands brought the same files.
func (d *dossiers) wasImported(w *waitingDossier) (bool, error) {
	var id string
	if found, err := d.imported.Get(d.app.Node.Organisation(), w.factKey(), &id); err != nil || !found {
		return false, err
	}
	state, err := d.stateOf(id)
	return state == records.ImportDone, err
}

// stateOf returns the state of an import, or "" if it was never recorded.
func (d *dossiers) stateOf(id string) (string, error) {
	rid, err := envelope.ParseRecordID(id)
	if err != nil {
		return "", err
	}
	job, err := d.app.Records.Record(rid)
	if errors.Is(err, errs.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return job.State, nil
}
