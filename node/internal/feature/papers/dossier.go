package papers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
	"github.com/fengqiao/fengqiao/node/internal/lib/photo"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

const (
	mostBound   = 48 << 20 // bytes of attachments in one dossier; it is made in memory
	bindingTime = 3 * time.Minute
	scanMargin  = 30 // points around a picture or a scan, below which its page number stands
)

// errNoFont tells the person who asked for a PDF what is missing, and how to get on without it.
var errNoFont = &route.TurnedAway{Status: http.StatusConflict, Code: "font_missing",
	ZH: "本机没有安装宋体字库，无法生成 PDF。请系统管理员安装软件包 fonts-noto-cjk，装好即可，不用重启。各份文书仍可用“打印”打出。",
	EN: "This box has no Song font, so it cannot make a PDF. Ask the system administrator to install the package fonts-noto-cjk; " +
		"no restart is needed. Each paper can still be printed from its page."}

// binding lets one dossier be made at a time.
var binding = make(chan struct{}, 1)

// dossier is the papers of a matter on their way into one file.
type dossier struct {
	*viewer
	lookup.Found
	ctx      context.Context
	front    pdf.Document // the cover and the contents
	body     pdf.Document // the numbered pages
	back     []printing.Form
	contents [][]string
	scans    []extract.Insertion
	reader   extract.Reader
	bound    int64
}

func (b *Papers) dossierFile(c *route.Call, id envelope.RecordID, _ route.None) (route.File, error) {
	return b.Dossier(c.Context, c.Caller, id)
}

// Dossier is all papers of a matter in the order of its file, with its pictures and scans,
// for the case team.
func (b *Papers) Dossier(ctx context.Context, c policy.Caller, id envelope.RecordID) (out route.File, err error) {
	c.Lang = "zh"
	d := &dossier{viewer: b.viewer(c)}
	if d.Found, err = d.view.Read(id); err != nil {
		return out, err
	}
	if d.Sight < domain.SightTeam || len(d.Def.Papers) == 0 {
		return out, errs.ErrNotFound // for them there is none
	}
	ctx, stop := context.WithTimeout(ctx, bindingTime)
	defer stop()
	select {
	case binding <- struct{}{}:
		defer func() { <-binding }()
	case <-ctx.Done():
		return out, errs.ErrBehind
	}
	d.ctx = ctx
	out.Name = cmp.Or(d.Record.Number, d.Def.Title.ZH) + "卷宗.pdf"
	fonts := pdf.SystemFonts()
	if err := fonts.Missing(); err != nil {
		return out, errors.Join(errNoFont, err)
	}
	d.front = pdf.Document{Fonts: fonts, Title: strings.TrimSuffix(out.Name, ".pdf"), Author: d.view.Policy.Name(d.Record.Custodian),
		Made: time.UnixMilli(d.view.Now)}
	d.body.Fonts = fonts
	out.Body, err = d.bind()
	if err = errors.Join(err, d.reader.Close(), fonts.Close()); err != nil {
		return out, err
	}
	return out, b.app.Audit.AuditCaller(c, audit.Entry{Action: "print", ObjectKind: d.Def.ID, Object: id.String(), Result: "ok",
		Details: map[string]string{"paper": "dossier"}})
}

func (d *dossier) bind() ([]byte, error) {
	if err := d.papers(); err != nil {
		return nil, err
	}
	for _, doc := range append(inDossierOrder(d.Def), domain.DocumentType{}) { // last what stands for no document
		if err := errors.Join(d.filed(doc), d.attached(doc)); err != nil {
			return nil, err
		}
	}
	printing.Form{Title: "卷内目录", Number: d.Record.Number,
		Blocks: []printing.Block{{Kind: "grid", Head: []string{"序号", "材料名称", "页号"}, Rows: d.contents}}}.Set(&d.front)
	for i, page := range d.body.Pages {
		number := fmt.Sprintf("- %d -", i+1)
		page.Write(pdf.Text{X: pdf.Width/2 - 2.5*float64(len(number)), Y: pdf.Height - 18, Size: 10, Text: number})
	}
	for i := range d.scans {
		d.scans[i].At += len(d.front.Pages)
	}
	d.front.Pages, d.front.Mixed = append(d.front.Pages, d.body.Pages...), len(d.scans) > 0
	for _, cover := range d.back {
		d.countPages(cover)
		cover.Set(&d.front)
	}
	file, err := d.front.Bytes()
	if err != nil {
		return nil, err
	}
	return d.reader.Place(d.ctx, file, d.scans, scanMargin)
}

// papers sets the cover in front; of a kind without documents, its forms that fit the state.
func (d *dossier) papers() error {
	for _, paper := range d.filePapers(d.Found) {
		forms, err := d.sheets(d.Found, paper)
		if err != nil {
			return err
		}
		for _, form := range forms {
			if form.Draft = false; form.Cover { // A matter is handed off while it is open, and its file is no draft.
				form.Set(&d.front)
			} else {
				d.add(form.Title, form.Set)
			}
		}
	}
	return nil
}

func (d *dossier) filed(doc domain.DocumentType) error {
	forms, titles, err := d.inDossier(d.Found, doc)
	for i, form := range forms {
		if form.Cover {
			d.back = append(d.back, form)
		} else {
			d.add(titles[i], form.Set)
		}
	}
	return err
}

// countPages enters the number of pages on the back cover, unless somebody has counted them by hand.
func (d *dossier) countPages(cover printing.Form) {
	field, ok := d.Def.FieldAt(documentPath("back_cover", 0) + "pages")
	for _, b := range cover.Blocks {
		for _, row := range b.Pairs {
			for i, pair := range row {
				if ok && pair.Title == field.Title.ZH && pair.Value == "" {
					row[i].Value = strconv.Itoa(len(d.body.Pages))
				}
			}
		}
	}
}

func (d *dossier) list(title, pages string) {
	d.contents = append(d.contents, []string{strconv.Itoa(len(d.contents) + 1), title, pages})
}

// add gives the pages that set adds a line in the contents and a bookmark.
func (d *dossier) add(title string, set func(*pdf.Document)) {
	had := len(d.body.Pages)
	set(&d.body)
	d.body.Pages[had].Bookmark = title
	span := strconv.Itoa(had + 1)
	if len(d.body.Pages) > had+1 {
		span += "-" + strconv.Itoa(len(d.body.Pages))
	}
	d.list(title, span)
}

// attached adds the files that stand for a document, in the order in which they came. What
// cannot be shown on paper is named, so that nobody takes the dossier for all there is.
func (d *dossier) attached(doc domain.DocumentType) error {
	files, err := d.view.FilesFor(d.Record)
	if err != nil {
		return err
	}
	for _, f := range files {
		if f.Document != doc.ID {
			continue
		}
		title := cmp.Or(doc.Title.ZH, "附件") + "：" + d.app.Files.Name(d.Def, d.Record, f)
		switch err := d.show(title, f); {
		case errors.Is(err, errs.ErrArriving), errors.Is(err, errs.ErrNoCopy):
			d.list(title, "本机没有")
		case errors.Is(err, errApart), errors.Is(err, pdf.ErrPicture), errors.Is(err, extract.ErrUnreadable) && d.ctx.Err() == nil:
			d.list(title, "另附")
		case err != nil:
			return err
		}
	}
	return nil
}

var errApart = errors.New("papers: no page shows it")

func (d *dossier) show(title string, f domain.File) error {
	if f.Media != "application/pdf" && !strings.HasPrefix(f.Media, "image/") || d.bound+f.Size > mostBound {
		return errApart
	}
	got, err := d.app.Files.Download(d.view.Caller, d.Record.ID, f.Hash, false)
	if err != nil {
		return err
	}
	file, err := io.ReadAll(got.Body)
	if err = errors.Join(err, got.Body.Close()); err != nil {
		return err
	}
	if f.Media == "application/pdf" {
		return d.scan(title, file)
	}
	return d.pictures(title, file)
}

// scan reserves a page for each page of a PDF. They are drawn there when the file has been written.
func (d *dossier) scan(title string, file []byte) error {
	pages, err := d.reader.Pages(d.ctx, file)
	if err != nil {
		return err
	}
	d.bound += int64(len(file))
	d.scans = append(d.scans, extract.Insertion{File: file, At: len(d.body.Pages)})
	d.add(title, func(doc *pdf.Document) {
		for range pages {
			doc.Add()
		}
	})
	return nil
}

// pictures adds a photo, or all pages of a TIFF scan. If one of them cannot be shown, none is.
func (d *dossier) pictures(title string, file []byte) error {
	var pages []*pdf.Page
	bound := d.bound
	err := pdf.EachPicture(file, func(picture pdf.Picture) error {
		if bound += int64(picture.Size()); bound > mostBound {
			return errApart
		}
		page := new(pdf.Page)
		page.Show(picture, photo.Turns(file), scanMargin, scanMargin, pdf.Width-2*scanMargin, pdf.Height-2*scanMargin)
		pages = append(pages, page)
		return d.ctx.Err()
	})
	if err != nil {
		return err
	}
	d.bound = bound
	d.add(title, func(doc *pdf.Document) { doc.Pages = append(doc.Pages, pages...) })
	return nil
}
