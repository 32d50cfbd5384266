package matter

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// ref reads what was chosen from a register: the id of an entry, at the path of
// the field with domain.RefID, becomes its name of today. That name stands in the
// matter until the entry is erased. Words without an id are taken as they are.
func (rd *Reader) ref(path string, f *domain.Field, v any) {
	field, chosen := strings.CutSuffix(path, domain.RefID)
	if !chosen {
		if id, ok := rd.given[path+domain.RefID]; !ok || id == nil || id == "" {
			rd.text(path, f, v)
			rd.Out.Open[path+domain.RefID] = nil
		}
		return
	}
	id, err := envelope.ParseRecordID(fmt.Sprint(v))
	if err != nil {
		rd.unknownEntry(field, f)
		return
	}
	entry, name, err := rd.entry(f, id)
	switch {
	case errors.Is(err, errs.ErrNotFound):
		rd.unknownEntry(field, f)
	case err != nil:
		rd.failed = err
	default:
		rd.Out.Open[path] = entry.String()
		rd.text(field, f, name)
	}
}

func (rd *Reader) unknownEntry(path string, f *domain.Field) {
	rd.wrong.Add(path, "unknown_entry", f.Title.ZH+"：台账中没有这一条，或已停用，请重新选择",
		f.Title.EN+": the register has no such entry, or it is closed. Choose again.")
}

// entry finds what an id stands for today: a merged entry answers for its
// former ones.
func (rd *Reader) entry(f *domain.Field, id envelope.RecordID) (envelope.RecordID, string, error) {
	r, err := rd.Box.Ledger.Record(id)
	if err == nil {
		r, err = status.Lead(r, rd.Box.Ledger.Record)
	}
	if err != nil {
		return id, "", err
	}
	def, known := rd.P.Definition(r.Definition)
	if !known || !slices.Contains(rd.P.Offered(f.From), def.ID) || !status.IsOpen(def, r) || r.Erased ||
		lookup.See(rd.P, rd.By.Subject, def, r).Sight < domain.SightText {
		return id, "", errs.ErrNotFound
	}
	values, err := rd.Box.Lookup.PlainValues(r, domain.FieldTitle)
	return r.ID, records.Text(values[domain.FieldTitle]), err
}
