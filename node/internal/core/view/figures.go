package view

import (
	"context"
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
)

// ReadFigures reads those of an organisation and the townships below it. Who may is the
// caller's to decide.
func (v *Viewer) ReadFigures(ctx context.Context, of string, read func(*tally.Reader, []Tenant) error) error {
	tenants, err := v.TenantsOf(of)
	if err != nil {
		return err
	}
	heard := map[string]int64{}
	for _, h := range tenants {
		heard[h.Code] = h.asOf
	}
	return v.Box.Tally.Read(ctx, heard, func(r *tally.Reader) error { return read(r, tenants) })
}

// Behind is the row of a matter that a figure counts; nil where the viewer may know
// nothing of it.
func (v *Viewer) Behind(id envelope.RecordID) (*api.RecordRow, error) {
	r, err := v.Box.Ledger.Record(id)
	if err != nil {
		return nil, err
	}
	def, known := v.Policy.Definition(r.Definition)
	if !known || domain.Accuses(def, r) {
		return nil, nil
	}
	f, listed := seeInFigure(v.Policy, v.Caller, def, r)
	if !listed {
		return nil, nil
	}
	row, err := v.Row(f)
	return &row, err
}

// Gaps say on paper whom the figures of a county lack.
func Gaps(c *api.Cover) (lines []string) {
	if len(c.Silent) > 0 {
		lines = append(lines, fmt.Sprintf("%s断网，数据截至 %s。", strings.Join(c.Silent, "、"), records.ClockTime(c.AsOf)))
	}
	if len(c.Missing) > 0 {
		lines = append(lines, fmt.Sprintf("%s未联网，不在统计之内。", strings.Join(c.Missing, "、")))
	}
	return lines
}
