package lists

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// The id of an imported matter is a keyed hash of its row. So the same row meets its own record again, on another sheet,
// in another file or in two imports at once. People, units, shifts and entries of registers have keys of their own.

// twins recognises the rows of a trial that the box has, or that the file repeats.
type twins struct {
	trial  *trial
	mac    hash.Hash
	tenant string
	onPage map[sheetRow]int // counts the rows of a sheet that say the same
	past   *domain.Record   // the import of the same file
	known  int              // rows that the box has
}

type sheetRow struct {
	sheet string
	id    envelope.RecordID
}

func (t *trial) newTwins() (*twins, error) {
	j, p := t.job, t.in.p
	if j.list.step.ID != stepImport || t.in.register != nil || j.law != nil {
		return nil, nil
	}
	key := seal.Derive(t.box.Ledger.ID.BoxKey(), "import rows")
	out := &twins{trial: t, mac: hmac.New(sha256.New, key[:]), onPage: map[sheetRow]int{},
		tenant: p.TenantOf(p.Creator(t.caller, j.list.step).Organisation)}
	j.met = make(map[envelope.RecordID]*place, j.table.RowCount)
	var err error
	out.past, err = t.box.broughtBefore(t.caller, j.list.id, j.hash)
	return out, err
}

// idOf hashes what a record's rows say before any correction. Its state does not count, since a ledger's rows end in time.
// It is exact if the row has a day or a number. The id begins with that, so that a ledger's records lie together in the store.
func (w *twins) idOf(group []*line) (id envelope.RecordID, exact bool) {
	t := w.trial
	w.mac.Reset()
	fmt.Fprintf(w.mac, "%q %q %v", w.tenant, t.job.list.id, t.same)
	var day int64
	for i, l := range group {
		r := l.record
		if l.corrected {
			r = t.conv.Convert(l.written)
		}
		for _, key := range slices.Sorted(maps.Keys(r.Values)) {
			if key != columnState {
				fmt.Fprintf(w.mac, "\x00%s\x00%v", key, r.Values[key])
			}
		}
		for _, e := range r.Errors {
			fmt.Fprintf(w.mac, "\x01%s", e.Value)
		}
		if since, _ := r.Values[columnSince].(int64); i == 0 {
			day = max(0, since, ledger.CameUp(&domain.Record{Import: leftOut, Open: r.Values}))
			if exact = day > 0 || r.Values[numberColumn] != nil; day == 0 {
				day = serialOf(records.Text(r.Values[numberColumn]))
			}
		}
	}
	binary.BigEndian.PutUint64(id[:], uint64(day)<<16)
	copy(id[6:], w.mac.Sum(nil))
	return id, exact
}

// serialOf returns the last nine digits of a number.
func serialOf(number string) (serial int64) {
	for _, c := range number {
		if c >= '0' && c <= '9' {
			serial = (serial*10 + int64(c-'0')) % 1e9
		}
	}
	return serial
}

// next derives another id from one that is in use.
func next(id envelope.RecordID, why string) envelope.RecordID {
	sum := sha256.Sum256(append(id[:], why...))
	copy(id[6:], sum[:])
	return id
}

// check gives a record its id, or says why it is left out. A row that a person takes all the same gets an id like any new matter.
func (w *twins) check(group []*line, p *passed) (aside sheet.Aside, why domain.Text, err error) {
	t, head := w.trial, group[0]
	id, exact := w.idOf(group)
	id, earlier, first := w.meet(head.row, id)
	repeated := first != nil
	for _, other := range t.job.before {
		if !repeated {
			first = other.meets(id)
			repeated = first != nil
		}
	}
	if earlier == 0 && !repeated {
		p.twin = id
	}
	id, stands, err := t.box.freeID(id)
	doubt := func(zh, en string) { head.shown.flag(stateDoubtful, 0, domain.Text{ZH: zh, EN: en}.In(t.caller.Lang)) }
	switch {
	case err != nil:
	case t.job.edits.taken[head.index] && (repeated || stands != nil):
	case repeated:
		return asideRepeated, domain.Text{ZH: fmt.Sprintf("与“%s”第 %d 行重复", first.sheet, first.row),
			EN: fmt.Sprintf("It repeats row %d of %s.", first.row, first.sheet)}, nil
	case stands != nil && (exact || w.past != nil):
		w.known++
		return asideImported, domain.Text{ZH: "已导入过：" + stands.Number, EN: "Imported before: " + stands.Number}, nil
	case stands != nil:
		doubt("以前导入过内容相同的一行；没有日期和编号，分不清是不是同一件",
			"A row with the same values was imported before. Without a date or number it may be another matter.")
	default:
		if p.row.id = id; earlier > 0 {
			doubt("与上面的一行完全相同，两行都会导入", "A row above has the same values. Both are imported.")
		}
	}
	return "", why, err
}

type place struct {
	sheet string
	row   int
}

// meet notes a row. Equal rows of one sheet are several matters, so each gets its own id. first is where another sheet has it.
func (w *twins) meet(row sheet.Row, id envelope.RecordID) (own envelope.RecordID, earlier int, first *place) {
	j, page := w.trial.job, sheetRow{row.Sheet, id}
	if earlier = w.onPage[page]; earlier > 0 {
		id = next(id, fmt.Sprint(earlier))
	}
	w.onPage[page]++
	if first = j.met[id]; first == nil {
		j.met[id] = &place{cmp.Or(row.Sheet, j.sheet, j.view.File), row.Number}
	}
	return id, earlier, first
}

func (j *ImportJob) meets(id envelope.RecordID) *place {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.met[id]
}

// freeID passes over the ids of rows whose import was undone. It returns the record that stands for the row, if there is one.
func (b *Lists) freeID(id envelope.RecordID) (_ envelope.RecordID, stands *domain.Record, _ error) {
	for {
		r, err := b.Ledger.Record(id)
		if errors.Is(err, errs.ErrNotFound) {
			return id, nil, nil
		}
		if err != nil {
			return id, nil, err
		}
		if counts, err := b.Ledger.InEffect(r); err != nil || counts {
			return id, r, err
		}
		id = next(id, "undone")
	}
}

// conclude says who imported the same file. If none of its rows is recognised, as after an earlier release's import, all are refused.
func (w *twins) conclude() []domain.Text {
	if w == nil || w.past == nil {
		return nil
	}
	t, j := w.trial, w.trial.job
	who, when := t.box.Lookup.StaffName(w.past.CreatedBy), DateText(w.past.CreatedAt)
	told := domain.Text{ZH: fmt.Sprintf("这个文件已由%s于 %s 导入", who, when), EN: fmt.Sprintf("%s imported this file on %s.", who, when)}
	if w.known == 0 {
		j.Rows, j.totals, j.tried, j.nothingNew = nil, totals{}, 0, true
		for _, r := range j.grid.rows {
			r.passed, r.state, r.aside, r.why = nil, stateLeftOut, asideImported, []string{asideNames[asideImported].In(t.caller.Lang)}
		}
		again := domain.Text{ZH: told.ZH + "。要重新导入，请先撤销那一次", EN: told.EN + " Undo that import to bring it again."}
		j.wrong(api.ImportError{Row: 1, Message: again.In(t.caller.Lang)})
	}
	return []domain.Text{told}
}

// broughtBefore finds the import of the same content that stands in the caller's tenants.
func (b *Lists) broughtBefore(c policy.Caller, kind, hash string) (*domain.Record, error) {
	recent, err := b.recentImports(c)
	for _, r := range recent {
		if r.State == records.ImportDone && r.Text("hash") == hash && r.Text("kind") == kind {
			return r, nil
		}
	}
	return nil, err
}

// stillUnique asks again, when a row is written, what the trial asked. One import writes at a time.
func (b *Lists) stillUnique(l *List, row importRow) error {
	var wrong errs.InputError
	b.checkNumber(row.number, &wrong)
	if l.id == ListRosters {
		b.checkShift(records.Text(row.In.Fields["date"]), records.Text(row.In.Fields["slot"]), &wrong)
	}
	if row.id.IsZero() || len(wrong.Fields) > 0 {
		return wrong.OrNil()
	}
	_, err := b.Ledger.Record(row.id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	return errors.Join(err, errs.Wrong("", "taken", "这一行刚刚已由另一次导入写入", "Another import has just written this row."))
}
