package tally

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"maps"
	"net/url"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain/clock"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/figure"
	"github.com/fengqiao/fengqiao/node/store"
)

// Reader reads the figures of some tenants at one moment. After an error it gives
// nothing more, and Read returns that.
type Reader struct {
	*figure.Catalogue
	AsOf    int64
	Current bool // it has all that was answered

	file    store.AnnexView
	counted []string
	heard   map[string]int64
	tenants []string
	ahead   map[string][]figure.Facts // by tenant, see notYet
	err     error
}

// Read counts what is new, and reads. heard names the tenants, and up to when all of
// each is known. It is errs.ErrBehind while a large box counts for the first time.
func (t *Tally) Read(ctx context.Context, heard map[string]int64, read func(*Reader) error) error {
	behind := t.box.CarriedIn(ctx)
	if behind != nil && !errors.Is(behind, errs.ErrBehind) {
		return behind
	}
	change, err := t.box.Store.Head()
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
		r := &Reader{Catalogue: e.Catalogue, file: file, heard: heard, ahead: map[string][]figure.Facts{}}
		r.err = decode(file, []byte(headKey), &h)
		r.AsOf, r.counted, r.tenants = h.AsOf, h.Figures, slices.Sorted(maps.Keys(heard))
		if r.Current = behind == nil && h.Change >= change && h.Edition == e.name; r.Current {
			r.AsOf, _ = t.box.Clock.Now()
		}
		r.keep(read(r))
		return r.err
	})
	if t.noteDamage(err) != nil && t.damaged.Load() {
		return errs.ErrBehind
	}
	return err
}

func (t *Tally) await(ctx context.Context) error {
	if t.box.Opts.Still {
		return errs.ErrBehind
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
		case <-t.box.Lifecycle.Closing:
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
	q.By, q.Codes = by, codes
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
	if len(q.Codes) > 1 {
		v.Set("below", "true")
	}
	return v.Encode()
}

// Sum adds a figure up.
func (r *Reader) Sum(q Query) (v figure.Value) {
	r.Each(q, func(c Cell) { v = v.Plus(c.Value) })
	return v
}

// Sums adds it up by a key, and leaves out what comes to nothing.
func Sums[K comparable](r *Reader, q Query, key func(Cell) K) map[K]figure.Value {
	out := map[K]figure.Value{}
	r.Each(q, func(c Cell) {
		k := key(c)
		out[k] = out[k].Plus(c.Value)
	})
	maps.DeleteFunc(out, func(_ K, v figure.Value) bool { return v == figure.Value{} })
	return out
}

// Counts adds a count up by its codes.
func (r *Reader) Counts(q Query) map[string]int64 {
	out := map[string]int64{}
	for code, v := range Sums(r, q, Code) {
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
		for _, tenant := range r.tenants {
			if q.Tenant == "" || q.Tenant == tenant {
				r.cells(f, q, tenant, visit)
			}
		}
	}
}

func (r *Reader) find(q Query) *figure.Figure {
	switch f := r.Figure(q.Figure); {
	case r.err != nil:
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

func (q *Query) takes(kind, code string) bool {
	return (q.Kind == "" || q.Kind == kind) && (q.Codes == nil || slices.Contains(q.Codes, code))
}

func (r *Reader) until(tenant string) int64 { return min(r.heard[tenant], r.AsOf) }

func (r *Reader) cells(f *figure.Figure, q Query, tenant string, visit func(Cell)) {
	last := clock.DayOf(r.until(tenant))
	if f.Timed() {
		q.To = min(q.To, last)
	}
	from := sumKey(f.ID, q.By, tenant, q.From)
	r.keep(r.file.Each(from, sumKey(f.ID, q.By, tenant, q.To+1), func(key, value []byte) {
		rest, end := string(key[len(from):]), bytes.IndexByte(key[len(from):], 0)
		if kind, code := rest[:end], rest[end+1:]; q.takes(kind, code) {
			visit(Cell{tenant, kind, code, figure.Day(binary.BigEndian.Uint32(key[len(from)-4:])), figure.Value{N: sumOf(value).n}})
		}
	}))
	if !f.Timed() || !q.Has(last) {
		return
	}
	for _, x := range r.notYet(tenant) {
		for _, m := range x.Marks {
			for _, code := range x.Codes(&m, q.By) {
				if m.Figure == f.ID && q.takes(x.Kind, code) {
					visit(Cell{tenant, x.Kind, code, last, figure.Value{N: -m.N}})
				}
			}
		}
	}
}

// notYet are the marks that the sums of a tenant's last known day have, and whose time
// has not come.
func (r *Reader) notYet(tenant string) []figure.Facts {
	out, known := r.ahead[tenant]
	if known {
		return out
	}
	from, to := r.until(tenant)+1, (clock.DayOf(r.until(tenant)) + 1).Start()
	for _, l := range r.listed(tenant, from, to, ^uint64(0)) {
		x := r.facts(l.id)
		x.Marks = slices.DeleteFunc(x.Marks, func(m figure.Mark) bool { return m.Tenant != tenant || m.At != l.at })
		out = append(out, x)
	}
	r.ahead[tenant] = out
	return out
}
