package papers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/extract"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/pdf"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/printing"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/photo"
)

const (
	mostBound   = 48 << 20 // bytes of attachments in one dossier; it is made in memory
	bindingTime = 3 * time.Minute
)

// binding lets one dossier be made at a time.
var binding = make(chan struct{}, 1)

// dossier is the papers of a matter on their way into one file.
type dossier struct {
	*viewer
	lookup.Found
	ctx      context.Context
	body     pdf.Document
	numbers  []int // of its pages, between which those of scans stand
	pages    int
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
	if d.Record, d.Def, err = b.app.Records.Visible(d.view.Policy, c.Subject, id); err != nil {
		return out, err
	}
	if d.Sight = domain.SightOf(d.view.Policy, c.Subject, d.Def, d.Record); d.Sight < domain.SightTeam || len(d.Def.Papers) == 0 {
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
	out.Body, err = d.bind()
	if err = errors.Join(err, d.reader.Close()); err != nil {
		return out, err
	}
	return out, b.app.Audit.Log(c.User, audit.Entry{Action: "print", ObjectKind: d.Def.ID, Object: id.String(), Result: "ok",
		Details: map[string]string{"paper": "dossier"}})
}

func (d *dossier) bind() ([]byte, error) {
	front, err := d.papers()
	if err != nil {
		return nil, err
	}
	for _, doc := range append(inDossierOrder(d.Def), domain.DocumentType{}) { // last what stands for no document
		if err := errors.Join(d.filed(doc), d.attached(doc)); err != nil {
			return nil, err
		}
	}
	printing.Form{Title: "卷内目录", Organisation: d.view.Policy.Name(d.Record.Custodian), Number: d.Record.Number,
		Blocks: []printing.Block{{Kind: "grid", Head: []string{"序号", "材料名称", "页号"}, Rows: d.contents}}}.Set(front)
	for i, page := range d.body.Pages {
		number := fmt.Sprintf("- %d -", d.numbers[i])
		page.Text((pdf.Width-pdf.Breadth(number, 10))/2, pdf.Height-32, 10, number)
	}
	for i := range d.scans {
		d.scans[i].At = len(front.Pages) + d.scans[i].Number - 1
	}
	front.Pages = append(front.Pages, d.body.Pages...)
	file, err := front.Bytes()
	if err != nil {
		return nil, err
	}
	return d.reader.Insert(d.ctx, file, d.scans)
}

// papers sets the cover in front; of a kind without documents, its forms that fit the state.
func (d *dossier) papers() (front *pdf.Document, err error) {
	front = new(pdf.Document)
	for _, paper := range d.filePapers(d.Found) {
		forms, err := d.sheets(d.Found, paper)
		if err != nil {
			return nil, err
		}
		if forms[0].Cover {
			forms[0].Set(front)
		} else {
			d.add(forms[0].Title, forms[0].Set)
		}
	}
	return front, nil
}

func (d *dossier) filed(doc domain.DocumentType) error {
	if !hasPaper(d.Record, doc) {
		return nil
	}
	forms, err := d.sheets(d.Found, doc.ID)
	for _, form := range forms {
		d.add(form.Title, form.Set)
	}
	return err
}

func (d *dossier) list(title, pages string) {
	d.contents = append(d.contents, []string{strconv.Itoa(len(d.contents) + 1), title, pages})
}

// take gives some pages their line of the contents.
func (d *dossier) take(title string, pages int) {
	span := strconv.Itoa(d.pages + 1)
	if d.pages += pages; pages > 1 {
		span += "-" + strconv.Itoa(d.pages)
	}
	d.list(title, span)
}

func (d *dossier) add(title string, set func(*pdf.Document)) {
	had := len(d.body.Pages)
	set(&d.body)
	for i := range len(d.body.Pages) - had {
		d.numbers = append(d.numbers, d.pages+1+i)
	}
	d.take(title, len(d.body.Pages)-had)
}

// attached adds the files that stand for a document, in the order in which they came. What
// cannot be shown on paper is named, so that nobody takes the dossier for all there is.
func (d *dossier) attached(doc domain.DocumentType) error {
	came := func(f domain.File) (at int64) {
		for _, e := range d.Record.Appended {
			if e.Op == f.Op {
				at = e.At
			}
		}
		return at
	}
	files := slices.Clone(d.Record.Files)
	slices.SortStableFunc(files, func(x, y domain.File) int { return cmp.Compare(came(x), came(y)) })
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
	if d.bound += f.Size; f.Media == "application/pdf" {
		pages, err := d.reader.Pages(d.ctx, file)
		if err == nil {
			d.scans = append(d.scans, extract.Insertion{File: file, Number: d.pages + 1})
			d.take(title, pages)
		}
		return err
	}
	const edge = printing.Margin / 2
	page := new(pdf.Page)
	if err := page.Picture(file, photo.Turns(file), edge, edge, pdf.Width-2*edge, pdf.Height-3*edge); err != nil {
		return err
	}
	d.add(title, func(doc *pdf.Document) { doc.Pages = append(doc.Pages, page) })
	return nil
}
