package lists

import (
	"archive/zip"
	"io"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Importer offers the import engine to features.
func (b *Lists) Importer() app.Imports { return importer{b} }

type importer struct{ box *Lists }

func (i importer) Tenant(c policy.Caller, kind string) (string, error) {
	p := i.box.Ledger.Policy.Load()
	l, err := i.box.ListOf(p, kind, nil)
	if err != nil {
		return "", err
	}
	actor := p.Creator(c, l.step)
	if actor.Organisation == "" {
		return "", errs.ErrForbidden
	}
	return p.TenantOf(actor.Organisation), nil
}

func (i importer) Begin(c policy.Caller, kind string) (app.Import, error) {
	p := i.box.Ledger.Policy.Load()
	l, err := i.box.ListOf(p, kind, nil)
	if err != nil {
		return nil, err
	}
	job := &ImportJob{uploader: uploader{c.User, c.Lang}, list: l, Record: matter.NewRecordID()}
	return featureImport{box: i.box, caller: c, in: i.box.newIntake(p, nil), job: job}, nil
}

func (i importer) NumberTaken(number string) bool { return i.box.numberTaken(number) }

func (i importer) OpenArchive(body io.Reader) (io.Closer, *zip.Reader, error) {
	if err := i.box.Ledger.Storage.Space.Take(MaxBundle); err != nil {
		return nil, nil, err
	}
	return i.box.spoolArchive(body)
}

type featureImport struct {
	box    *Lists
	caller policy.Caller
	in     *intake
	job    *ImportJob
}

func (f featureImport) ID() string { return f.job.Record.String() }

func (f featureImport) Add(number string, fields map[string]any, attachments []app.ImportFile) error {
	var wrong errs.InputError
	l, row := f.job.list, importRow{number: number, line: len(f.job.Rows) + 1}
	if row.In = l.row(f.in, fields, &wrong); wrong.OrNil() != nil {
		return &wrong
	}
	made, err := f.box.rehearse(f.in, f.caller, l, &row)
	if err != nil {
		return err
	}
	if !l.mayAttach(f.in.p, f.caller, made) {
		return errs.ErrForbidden
	}
	for _, a := range attachments {
		row.files = append(row.files, &Bundled{Path: a.Name, media: a.Media, source: a.Open, attached: a.Attached})
	}
	f.job.Rows = append(f.job.Rows, row)
	return nil
}

func (f featureImport) Start(title, hash string) (func() string, error) {
	j := f.job
	j.hash, j.view = hash, api.Import{ID: f.ID(), Kind: j.list.id, State: "checked", Rows: len(j.Rows), File: title}
	return func() string {
		if <-j.ended; len(j.view.Errors) > 0 {
			return j.view.Errors[0].Message
		}
		return ""
	}, f.box.start(f.caller, j, 0)
}
