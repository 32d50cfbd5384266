package tally

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"net/url"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Reader reads the figures of some tenants at one moment. After an error it gives
// nothing more, and Read returns that.
type Reader struct {
	*figure.Catalogue
	AsOf    int64
	Current bool // it has all that was answered

	ctx     context.Context // of the one call to Read
	file    store.AnnexView
	counted []string
	heard   map[string]int64
	all     bool               // heard names every tenant that has anything
	ahead   map[string][]early // by figure
	err     error
}

// Read counts what is new, and reads. heard names the tenants, and up to when all of
// each is known. It is errs.ErrBehind while a large box counts for the first time.
func (t *Tally) Read(ctx context.Context, heard map[string]int64, read func(*Reader) error) error {
	behind := t.box.Ledger.Sync(ctx)
	if behind != nil && !errors.Is(behind, errs.ErrBehind) {
		return behind
	}
	change, err := t.box.Ledger.Store.Head()
	if err != nil {
		return err
	}
	e, err := t.edition()
	if err := errors.Join(err, t.await(ctx)); err != nil {
		return err
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	if t.shown == nil {
		return errs.ErrBehind
	}
	err = t.shown.View(func(file store.AnnexView) error {
		var h head
		r := &Reader{Catalogue: e.Catalogue, ctx: ctx, file: file, heard: heard}
		r.err = decode(file, []byte(headKey), &h)
		r.AsOf, r.counted = h.AsOf, h.Figures
		r.all = !slices.ContainsFunc(h.Tenants, func(tenant string) bool { return !r.reads(tenant) })
		if r.Current = behind == nil && h.Change >= change && h.Edition == e.name; r.Current {
			r.AsOf, _ = t.box.Ledger.Clock.Now()
		}
		r.keep(read(r))
		return r.err
	})
	if t.noteDamage(err) != nil && t.damaged.Load() {
		return errs.ErrBehind
	}
	return err
}

// await returns when everything is counted, or at once during a long recount.
func (t *Tally) await(ctx context.Context) error {
	if t.box.Ledger.Opts.Still {
		return errs.ErrBehind
	}
	if t.lagging.Load() {
		return nil
	}
	asks, read := t.asks, make(chan struct{})
	for {
		select {
		case asks <- read:
			asks = nil
		case <-read:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		case <-t.box.Ledger.Lifecycle.Closing:
			return errs.ErrStopping
		}
	}
}

// Query names a figure, or a part of it.
type Query struct {
	Figure string
	figure.Period
	Tenant string // "": all of the reader
	Kind   string // "": all
	By     figure.By
	Codes  []string // of By; nil: all
	pooled bool
	below  func(code string, day figure.Day) bool // takes the place of Codes; see Below
}

// Cell is the smallest part of a figure.
type Cell struct {
	Tenant, Kind, Code string
	Day                figure.Day
	figure.Value
}

// Over asks for a figure in a period: for a stock, how it stands at its end.
func (r *Reader) Over(id string, p figure.Period) Query {
	if f := r.Figure(id); f != nil && (f.Stock() || f.IsRate() && r.Figure(f.Whole).Stock()) {
		p.From = 0
	}
	return Query{Figure: id, Period: p}
}

// Part narrows a query to some codes, or with none has it fall into all of them.
func (q Query) Part(by figure.By, codes ...string) Query {
	q.By, q.Codes, q.below = by, codes, nil
	return q
}

// Below narrows a query to a unit and what belonged to it when each day began.
func (q Query) Below(p *policy.Policy, by figure.By, unit string) Query {
	q = q.Part(by, unit)
	if o := p.ByCode[unit]; o != nil {
		q.below = func(code string, day figure.Day) bool { return policy.UnitAt(p, code, o.Level, day.Start()) == unit }
	}
	return q
}

// Pooled lets the cells of a query leave out their tenant, so that a county reads as few
// of them as a township.
func (q Query) Pooled() Query {
	q.pooled = true
	return q
}

// Link is the query of the route that lists the rows, for an organisation. Several
// codes are a unit and those below it.
func (q Query) Link(of string) string {
	v := url.Values{"figure": {q.Figure}, "of": {of}, "from": {q.From.String()}, "to": {q.To.String()}}
	for name, value := range map[string]string{"tenant": q.Tenant, "kind": q.Kind, "by": string(q.By)} {
		if value != "" {
			v.Set(name, value)
		}
	}
	if len(q.Codes) > 0 {
		v.Set("code", q.Codes[0])
	}
	if len(q.Codes) > 1 || q.below != nil {
		v.Set("below", "true")
	}
	return v.Encode()
}

// Linked reads what Link wrote, but for the organisation.
func (r *Reader) Linked(p *policy.Policy, now int64, get func(name string) string) (Query, error) {
	q, err := r.Asked(now, get)
	if q = q.Part(figure.By(get("by")), get("code")); get("below") == "true" {
		q = q.Below(p, q.By, get("code"))
	}
	return q, err
}

// Asked reads which total some parameters mean. Without days it is that of the month so far.
func (r *Reader) Asked(now int64, get func(name string) string) (q Query, err error) {
	q = Query{Figure: get("figure"), Tenant: get("tenant"), Kind: get("kind")}
	if r.Figure(q.Figure) == nil {
		return q, errs.ErrNotFound
	}
	if q.From, err = DayNamed(get, "from", figure.PeriodOf(report.MonthOf(now)).From); err != nil {
		return q, err
	}
	if q.To, err = DayNamed(get, "to", clock.DayOf(now)); err == nil && q.To < q.From {
		err = errs.Wrong("to", "bad_period", "截止日期早于开始日期", "The last day is before the first.")
	}
	return q, err
}

// DayNamed reads a parameter that is a day.
func DayNamed(get func(name string) string, name string, otherwise figure.Day) (figure.Day, error) {
	day, err := clock.ParseDay(cmp.Or(get(name), otherwise.String()))
	if err != nil {
		return 0, errs.Wrong(name, "bad_date", "日期请写成 2026-11-23", "Write a day as 2026-11-23.")
	}
	return day, nil
}

// Sum adds a figure up.
func (r *Reader) Sum(q Query) (v figure.Value) {
	r.Each(q.Pooled(), func(c Cell) { v = v.Plus(c.Value) })
	return v
}

// Sums adds it up by a key, and leaves out what comes to nothing.
func Sums[K comparable](r *Reader, q Query, key func(Cell) K) map[K]figure.Value {
	sums := map[K]*figure.Value{}
	var last K // cells of one tenant follow one another
	var sum *figure.Value
	r.Each(q, func(c Cell) {
		if k := key(c); sum == nil || k != last {
			if last, sum = k, sums[k]; sum == nil {
				sum = new(figure.Value)
				sums[k] = sum
			}
		}
		*sum = sum.Plus(c.Value)
	})
	out := make(map[K]figure.Value, len(sums))
	for k, v := range sums {
		if *v != (figure.Value{}) {
			out[k] = *v
		}
	}
	return out
}

// Counts adds a count up by its codes.
func (r *Reader) Counts(q Query) map[string]int64 {
	out := map[string]int64{}
	for code, v := range Sums(r, q.Pooled(), Code) {
		out[code] = v.N
	}
	return out
}

// Code is the commonest key of Sums.
func Code(c Cell) string { return c.Code }

// Tenant is another.
func Tenant(c Cell) string { return c.Tenant }

// Each visits cells, in no order and some more than once: they are for adding up.
func (r *Reader) Each(q Query, visit func(Cell)) {
	f := r.find(q)
	switch {
	case f == nil:
	case f.IsRate():
		q.Figure = f.Part
		r.Each(q, visit)
		q.Figure = f.Whole
		r.Each(q, func(c Cell) {
			c.Value = figure.Value{Of: c.N}
			visit(c)
		})
	default:
		r.cells(f, q, visit)
		if f.Timed() {
			r.takeOffNotYet(q, visit)
		}
	}
}

func (r *Reader) find(q Query) *figure.Figure {
	switch f := r.Figure(q.Figure); {
	case r.err != nil:
	case r.ctx.Err() != nil:
		r.err = r.ctx.Err()
	case f == nil || !f.Has(q.By):
		r.err = errs.ErrNotFound
	case !slices.Contains(r.counted, f.ID):
		r.err = errs.ErrBehind
	default:
		return f
	}
	return nil
}

func (r *Reader) keep(err error) {
	if r.err == nil {
		r.err = err
	}
}

func (q *Query) takes(tenant, kind, code string, day figure.Day) bool {
	switch {
	case q.Tenant != "" && q.Tenant != tenant, q.Kind != "" && q.Kind != kind:
		return false
	case q.below != nil:
		return q.below(code, day)
	}
	return q.Codes == nil || slices.Contains(q.Codes, code)
}

func (r *Reader) until(tenant string) int64 { return min(r.heard[tenant], r.AsOf) }

func (r *Reader) reads(tenant string) bool {
	_, ok := r.heard[tenant]
	return ok
}

func (r *Reader) cells(f *figure.Figure, q Query, visit func(Cell)) {
	timed := f.Timed()
	pooled := q.pooled && r.all && q.Tenant == "" && !timed
	from := blocksKey(f.ID, q.By, q.From, pooled)
	r.keep(r.file.Each(from, blocksKey(f.ID, q.By, q.To+blockDays, pooled), func(key, value []byte) {
		if !pooled && !r.reads(string(key[len(from):])) {
			return
		}
		tenant, first, days := string(key[len(from):]), blockDays*figure.Day(binary.BigEndian.Uint32(key[len(from)-4:])), q.Period
		if timed {
			days.To = min(days.To, clock.DayOf(r.until(tenant)))
		}
		eachSum(value, func(at slot, s sum) {
			if days.Has(first+at.day) && q.takes(tenant, at.kind, at.code, first+at.day) {
				visit(Cell{tenant, at.kind, at.code, first + at.day, figure.Value{N: s.n}})
			}
		})
	}))
}

// takeOffNotYet visits, below zero, what the sums of each tenant's last known day have
// and whose time has not come.
func (r *Reader) takeOffNotYet(q Query, visit func(Cell)) {
	if r.ahead == nil {
		r.ahead = map[string][]early{}
		for tenant := range r.heard {
			r.lookAhead(tenant)
		}
	}
	for _, e := range r.ahead[q.Figure] {
		for _, code := range e.Codes(e.Mark, q.By) {
			if day := clock.DayOf(e.At); q.Has(day) && q.takes(e.Tenant, e.Kind, code, day) {
				visit(Cell{e.Tenant, e.Kind, code, day, figure.Value{N: -e.N}})
			}
		}
	}
}

type early struct {
	*figure.Facts
	*figure.Mark
}

func (r *Reader) lookAhead(tenant string) {
	until := r.until(tenant)
	for _, l := range r.listed(tenant, until+1, clock.DayOf(until).End(), ^uint64(0)) {
		x := r.facts(l.id)
		for i, m := range x.Marks {
			if m.Tenant == tenant && m.At == l.at {
				r.ahead[m.Figure] = append(r.ahead[m.Figure], early{&x, &x.Marks[i]})
			}
		}
	}
}
