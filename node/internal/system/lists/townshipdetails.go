package lists

import (
	"context"
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// Only the county's seat may write a township's record. A township that joins therefore publishes its details
// as a fact, and the county's box enters those that it lacks.
const detailsKey = "details"

// offerDetails publishes the details of the box's own township if the county lacks any of them.
func (b *Lists) offerDetails(ctx context.Context) error {
	own := b.Ledger.Organisation()
	details, err := b.Ledger.DetailsBeforeJoining()
	if err != nil || !b.Ledger.HoldsSeat(own) {
		return err
	}
	if lacking, err := b.lackingDetails(own, details); err != nil || len(lacking) == 0 {
		return err
	}
	return b.countyList.Put(ctx, own, detailsKey, details)
}

// takeDetails enters what the townships have published, if this box has the county's seat.
func (b *Lists) takeDetails(ctx context.Context, county string) (failed error) {
	if !b.Ledger.HoldsSeat(county) {
		return nil
	}
	p := b.Ledger.Policy.Load()
	for _, township := range p.UnitsAt(county, domain.LevelTownship) {
		var details ledger.Details
		var lacking map[string]any
		offered, err := b.countyList.Get(township, detailsKey, &details)
		if offered && err == nil {
			lacking, err = b.lackingDetails(township, details)
		}
		if len(lacking) > 0 {
			_, err = b.Matters.StepWith(ctx, b.Ledger.SystemCaller(county), p.ByCode[township].Record, "amend", "", matter.Input{Fields: lacking},
				nil)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// lackingDetails returns the fields that a township's record never had. One that the county has emptied stays empty.
func (b *Lists) lackingDetails(township string, d ledger.Details) (map[string]any, error) {
	o, fields := b.Ledger.Policy.Load().ByCode[township], map[string]any{}
	if o == nil || o.Closed {
		return nil, nil
	}
	if o.Abbr == "" && d.Abbr != "" {
		fields["abbr"] = d.Abbr
	}
	if o.Phone == "" && d.Phone != "" {
		fields["phone"] = d.Phone
	}
	if o.Lng == 0 && d.Lng != 0 {
		fields["point"] = map[string]any{"lng": d.Lng, "lat": d.Lat}
	}
	if len(fields) == 0 {
		return nil, nil
	}
	r, err := b.Ledger.Record(o.Record)
	if err != nil {
		return nil, err
	}
	for _, step := range r.Steps {
		for _, path := range step.Changed {
			key, _, _ := strings.Cut(path, "/")
			delete(fields, key)
		}
	}
	return fields, nil
}
