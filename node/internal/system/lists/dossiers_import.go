package lists

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/dossier"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/facts"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/ocr"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// confirm stores what a person entered, if an import would take it.
func (d *dossiers) confirm(c *route.Call, values DossierValues) (route.None, error) {
	l, tenant, err := d.importer(c.Caller)
	if err != nil {
		return route.None{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	rows, err := d.rows(tenant + "/")
	if err != nil {
		return route.None{}, err
	}
	at := slices.IndexFunc(rows, func(w *waitingDossier) bool { return w.ID == c.Param("id") })
	if at < 0 {
		return route.None{}, errs.ErrNotFound
	}
	w := rows[at]
	if w.Import != "" {
		return route.None{}, errs.ErrState
	}
	values.Number, values.Date = strings.TrimSpace(values.Number), strings.TrimSpace(values.Date)
	for _, other := range rows {
		if other != w && other.Confirmed && values.Number != "" && records.FoldNumber(other.Values.Number) == records.FoldNumber(values.Number) {
			return route.None{}, errs.Wrong(numberColumn, "twice", "与已确认的“"+other.Name+"”编号相同", "The confirmed "+other.Name+" has this number too.")
		}
	}
	w.Values, w.Confirmed, w.Refusal = &values, true, ""
	if _, err := d.try(c.Caller, l, d.box.newIntake(d.box.Policy.Load(), nil), w); err != nil {
		return route.None{}, err
	}
	return route.None{}, d.save(w)
}

// try makes the row of an import from a confirmed dossier, and checks it as a table's row is checked.
func (d *dossiers) try(c policy.Caller, l *list, in *intake, w *waitingDossier) (importRow, error) {
	var wrong errs.InputError
	row := importRow{number: w.Values.Number}
	v := d.fieldsOf(w, &wrong)
	if row.number != "" && d.box.numberTaken(row.number) {
		wrong.Add(numberColumn, "taken", "已经有这个编号的案件。请核对编号；如果是同一卷，请丢弃，把扫描件加到那个案件里",
			"A case has this number. Check it. If it is the same dossier, discard it and attach the scans to that case.")
	}
	if err := wrong.OrNil(); err != nil {
		return row, err
	}
	if row.In = l.row(in, v, &wrong); wrong.OrNil() != nil {
		return row, &wrong
	}
	made, err := d.box.rehearse(in, c, l, &row)
	if err != nil {
		return row, err
	}
	if !l.mayAttach(in.p, c, made) {
		return row, errs.ErrForbidden
	}
	for _, f := range w.Files {
		row.files = append(row.files, &Bundled{Path: f.Name, media: f.Media, source: func() (io.ReadCloser, error) {
			data, err := d.open(f, "")
			return io.NopCloser(bytes.NewReader(data)), err
		}, attached: func(r *domain.Record, file envelope.Hash) {
			if err := d.handOver(f, r, file); err != nil {
				d.box.Log.Warn("the first pages of an imported scan will be read again", "record", r.ID, "err", err)
			}
		}})
	}
	return row, nil
}

// fieldsOf returns the fields of a dossier's case. Its title is the type, because a title is not masked as names are.
func (d *dossiers) fieldsOf(w *waitingDossier, wrong *errs.InputError) map[string]any {
	values, v := w.Values, map[string]any{}
	types := d.types()
	back, _ := d.box.Kinds.Embedded.Mapping("moj_to_gbt") // It is embedded, and tested.
	if at := slices.IndexFunc(types, func(c domain.Code) bool { return c.Code == values.Type }); at >= 0 {
		v["title"], v["type"], v[matter.FieldMOJ] = types[at].ZH, back.Map(values.Type), values.Type
	} else {
		wrong.Add("type", "required", "请选择纠纷类别", "Choose the type of dispute.")
	}
	if v["committee"] = values.Committee; !slices.ContainsFunc(d.committees(w.Tenant), func(c DossierChoice) bool {
		return c.Code == values.Committee
	}) {
		wrong.Add("committee", "required", "请选择调解委员会", "Choose the committee.")
	}
	if values.Date != "" {
		values.Date = dossier.Day(values.Date, d.today())
		if v["accepted_on"] = values.Date; values.Date == "" {
			wrong.Add("date", "bad_date", "请填写今天或以前的日期，如 2019-03-05", "Give a day that is not in the future, such as 2019-03-05.")
		}
	}
	for _, entry := range [][2]string{{numberColumn, values.Number}, {"applicants", values.Applicants}, {"respondents", values.Respondents}} {
		if strings.ContainsRune(entry[1], ocr.Placeholder) {
			wrong.Add(entry[0], "unread_character", "〓 是没有识别出的字，请对照图像改正", "〓 is a character that was not read. Type it from the picture.")
		}
	}
	for side, names := range []string{values.Applicants, values.Respondents} {
		for _, name := range strings.FieldsFunc(names, nameMarks) {
			party := map[string]any{"name": strings.TrimSpace(name), "role": partyNames["parties"][side].role}
			if dossier.IsFirm(name) {
				party["kind"] = "company"
			}
			if party["name"] != "" {
				addEntry(v, "parties", party)
			}
		}
	}
	return v
}

// bring imports the confirmed dossiers as one job. It waits a moment, so that a short one is answered as done.
func (d *dossiers) bring(c *route.Call, _ route.None) (Dossiers, error) {
	settled, err := d.begin(c.Caller)
	if err != nil {
		return Dossiers{}, err
	}
	select {
	case <-settled:
	case <-time.After(commitWait):
	case <-c.Context.Done():
		return Dossiers{}, c.Context.Err()
	}
	return d.list(c, route.None{})
}

// begin names the import in each row before it writes anything. Whatever happens then, settle can tell what became of the row.
func (d *dossiers) begin(c policy.Caller) (settled chan struct{}, err error) {
	l, tenant, err := d.importer(c)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	rows, err := d.rows(tenant + "/")
	if err != nil {
		return nil, err
	}
	j := &ImportJob{uploader: uploader{c.User, c.Lang}, list: l, Record: matter.NewRecordID()}
	in, sum := d.box.newIntake(d.box.Policy.Load(), nil), sha256.New()
	for _, w := range rows {
		if !w.Confirmed || w.Import != "" {
			continue
		}
		row, err := d.try(c, l, in, w)
		switch wrong := (*errs.InputError)(nil); {
		case errors.As(err, &wrong): // Its number may have been taken since it was confirmed.
			w.Confirmed, w.Refusal = false, wrong.Fields[0].Message.In(c.Lang)
		case err != nil:
			return nil, err
		default:
			w.Import, w.Refusal, row.line = j.Record.String(), "", len(j.Rows)+1
			j.Rows = append(j.Rows, row)
			sum.Write([]byte(w.Hash))
		}
		if err := d.save(w); err != nil {
			return nil, err
		}
	}
	settled = make(chan struct{})
	if len(j.Rows) == 0 {
		close(settled)
		return settled, nil
	}
	j.hash = hex.EncodeToString(sum.Sum(nil))
	j.view = api.Import{ID: j.Record.String(), Kind: l.id, State: "checked", Rows: len(j.Rows),
		File: domain.Text{ZH: "扫描卷宗", EN: "Scanned dossiers"}.In(c.Lang)}
	if err := d.box.start(c, j); err != nil {
		return nil, err
	}
	d.running[j.view.ID] = true
	d.box.Lifecycle.Work.Go(func() {
		defer close(settled)
		<-j.ended
		if err := d.box.guarded(func() error { return d.end(j) }); err != nil {
			d.box.Log.Error("imported dossiers are still listed, and will be settled again", "err", err)
		}
	})
	return settled, nil
}

func (d *dossiers) end(j *ImportJob) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.running, j.view.ID)
	why := ""
	if len(j.view.Errors) > 0 {
		why = j.view.Errors[0].Message
	}
	return d.settleRows(context.Background(), map[string]string{j.view.ID: why})
}

func (d *dossiers) settle(ctx context.Context) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.settleRows(ctx, nil)
}

// settleRows removes the dossiers whose import is done. Those whose import failed or was cut off wait again, still confirmed.
func (d *dossiers) settleRows(ctx context.Context, failures map[string]string) error {
	rows, err := d.rows("")
	if err != nil {
		return err
	}
	var done []*waitingDossier
	var hashes []facts.Entry
	for _, w := range rows {
		if w.Import == "" || d.running[w.Import] {
			continue
		}
		switch state, err := d.stateOf(w.Import); {
		case err != nil:
			return err
		case state == records.ImportDone:
			done, hashes = append(done, w), append(hashes, facts.Entry{Key: w.factKey(), Value: w.Import})
		case state != "running": // One that still counts as running is undone at the next start.
			w.Import, w.Refusal = "", failures[w.Import]
			if err := d.save(w); err != nil {
				return err
			}
		}
	}
	if len(done) == 0 {
		return nil
	}
	if err := d.imported.PutAll(ctx, d.box.Organisation(), hashes); err != nil {
		return fmt.Errorf("lists: noting imported dossiers: %w", err)
	}
	return d.remove(done)
}
