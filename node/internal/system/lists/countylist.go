package lists

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
)

// In a county, only a township's own box may write its villages. The county therefore publishes
// its list as facts, and each township's box enters its part. That also reaches a township
// that joins later, or whose line is cut.

const (
	divisionFacts = "divisions"
	listedPrefix  = "listed/" // a fact of the county; the township's and the village's codes follow
	takenPrefix   = "taken/"  // a fact of a township: the Changed of the row that it entered last; the village's code follows
	takeEvery     = time.Minute
)

// listedVillage is a row of the county's list.
type listedVillage struct {
	Code    string   `json:"code"`
	Name    string   `json:"name"`
	Parent  string   `json:"parent"`
	Abbr    string   `json:"abbr,omitempty"`
	Lng     int64    `json:"lng,omitempty"`
	Lat     int64    `json:"lat,omitempty"`
	Aliases []string `json:"aliases,omitempty"`
	// Changed is when the county changed the row, in Unix milliseconds. A change is entered once, so the township
	// can correct it afterwards. A row without it only adds a village that the township lacks.
	Changed int64 `json:"changed,omitempty"`
	// Position is the row's place on the list, from 1. Townships enter their villages in that order. Older releases wrote none.
	Position int `json:"position,omitempty"`
}

func listed(d Division) listedVillage {
	return listedVillage{Code: d.Code, Name: d.Name, Parent: d.Parent, Abbr: d.Abbr, Lng: d.Lng, Lat: d.Lat, Aliases: d.Aliases}
}

func (v listedVillage) division() Division {
	return Division{
		Code: v.Code, Name: v.Name, Level: domain.LevelVillage, Parent: v.Parent, Abbr: v.Abbr, Lng: v.Lng, Lat: v.Lat, Aliases: v.Aliases,
	}
}

func (v listedVillage) same(d Division) bool {
	return v.Name == d.Name && v.Parent == d.Parent && v.Abbr == d.Abbr && v.Lng == d.Lng && v.Lat == d.Lat &&
		slices.Equal(v.Aliases, d.Aliases)
}

func listedKey(township, village string) string { return listedPrefix + township + "/" + village }

// followCounty registers the job that enters the county's list. A new row, a moved seat or the township's own record wakes it.
func (b *Lists) followCounty() {
	b.countyList = facts.New(b.Ledger, divisionFacts, nil)
	wake := make(chan struct{}, 1)
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "divisions.take", Every: takeEvery, Wake: wake, Run: b.takeVillages})
	b.Ledger.Added.Carried = append(b.Ledger.Added.Carried, func(l *ledger.Load) {
		isListed := func(row store.Row) bool {
			r := row.Record
			return r.IsFact() && r.Fact().Set == divisionFacts ||
				r.Definition.ID == records.KindOrganisation && r.Text("code") == b.Ledger.Organisation()
		}
		if county := l.Batch.County; county != nil && (county.Membership != nil || slices.ContainsFunc(l.Batch.Rows, isListed)) {
			ledger.Signal(wake)
		}
	})
}

// PublishVillages puts the villages that the county's box knows on the county's list. It is called before the box
// founds its county, where its own records of the townships' villages no longer count.
func (b *Lists) PublishVillages(ctx context.Context) error {
	p := b.Ledger.Policy.Load()
	var rows []facts.Entry
	for _, code := range p.Within(b.Ledger.Organisation()) {
		o, township := p.ByCode[code], p.TenantOf(code)
		if o == nil || o.Level != domain.LevelVillage || o.Closed || township == b.Ledger.Organisation() {
			continue
		}
		village := listedVillage{Code: code, Name: o.Name, Parent: o.Parent, Abbr: o.Abbr, Lng: o.Lng, Lat: o.Lat, Aliases: o.Aliases}
		rows = append(rows, facts.Entry{Key: listedKey(township, code), Value: village})
	}
	return b.listVillages(ctx, b.Ledger.Organisation(), rows)
}

// listVillages writes rows of the county's list. New ones go to its end, and the others keep their positions.
func (b *Lists) listVillages(ctx context.Context, county string, rows []facts.Entry) error {
	all, err := b.countyList.Scan(county, listedPrefix)
	if err != nil {
		return err
	}
	last := len(all)
	for i, row := range rows {
		var before listedVillage
		known, err := b.countyList.Get(county, row.Key, &before)
		if err != nil {
			return err
		}
		village, _ := row.Value.(listedVillage)
		if village.Position = before.Position; !known {
			last++
			village.Position = last
		}
		rows[i].Value = village
	}
	return b.countyList.PutAll(ctx, county, rows)
}

// takeVillages enters the county's list for each township that this box writes for, and exchanges the townships' details.
func (b *Lists) takeVillages(ctx context.Context) (failed error) {
	p := b.Ledger.Policy.Load()
	if p.Members == nil || b.Ledger.Storage.Space.Take(0) != nil {
		return nil
	}
	for _, township := range p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		failed = errors.Join(failed, b.takeVillagesOf(ctx, p.Members.County, township))
	}
	return errors.Join(failed, b.offerDetails(ctx), b.takeDetails(ctx, p.Members.County))
}

func (b *Lists) takeVillagesOf(ctx context.Context, county, township string) error {
	rows, err := b.countyList.Scan(county, listedKey(township, ""))
	if err != nil {
		return err
	}
	villages := make([]listedVillage, len(rows))
	for i, row := range rows {
		if err := json.Unmarshal(row.Value, &villages[i]); err != nil {
			return fmt.Errorf("lists: the county's row %s: %w", row.Key, err)
		}
	}
	slices.SortStableFunc(villages, func(x, y listedVillage) int { return cmp.Compare(x.Position, y.Position) })
	var due []Division
	var taken []facts.Entry
	for _, village := range villages {
		var last int64
		if _, err := b.countyList.Get(township, takenPrefix+village.Code, &last); err != nil {
			return err
		}
		changed := village.Changed != 0 && village.Changed != last
		if own := b.Ledger.Policy.Load().ByCode[village.Code]; own == nil || changed && !own.Closed {
			due = append(due, village.division())
		}
		if changed {
			taken = append(taken, facts.Entry{Key: takenPrefix + village.Code, Value: village.Changed})
		}
	}
	if _, err := b.ImportDivisions(ctx, due); err != nil {
		return err
	}
	return b.countyList.PutAll(ctx, township, taken)
}
