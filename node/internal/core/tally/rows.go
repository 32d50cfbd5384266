package tally

import (
	"cmp"
	"encoding/binary"
	"iter"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// Row is a matter behind a figure, with the marks that the query counts of it.
type Row struct {
	ID envelope.RecordID
	figure.Facts
	figure.Value
}

// Rows are the matters behind a figure, each once: the newest first, of a stock the oldest.
// Those of a rate are all that it is divided by.
func (r *Reader) Rows(q Query) iter.Seq[Row] {
	return func(yield func(Row) bool) {
		f := r.find(q)
		if f == nil {
			return
		}
		seen := map[envelope.RecordID]bool{}
		for id := range r.candidates(f, q) {
			if seen[id] {
				continue
			}
			seen[id] = true
			if row := r.row(f, q, id); r.err != nil || row.Value != (figure.Value{}) && !yield(row) {
				return
			}
		}
	}
}

// candidates goes through the days on which the figure has anything.
func (r *Reader) candidates(f *figure.Figure, q Query) iter.Seq[envelope.RecordID] {
	days := map[figure.Day][]string{}
	r.Each(q, func(c Cell) {
		if !slices.Contains(days[c.Day], c.Tenant) {
			days[c.Day] = append(days[c.Day], c.Tenant)
		}
	})
	way := -1
	if f.Stock() {
		way = 1
	}
	bits := bit(cmp.Or(f.Part, f.ID)) | bit(cmp.Or(f.Whole, f.ID))
	return func(yield func(envelope.RecordID) bool) {
		for _, day := range slices.SortedFunc(maps.Keys(days), func(a, b figure.Day) int { return way * cmp.Compare(a, b) }) {
			var all []listed
			for _, tenant := range slices.Sorted(slices.Values(days[day])) {
				all = append(all, r.listed(tenant, day.Start(), (day+1).Start(), bits)...)
			}
			slices.SortStableFunc(all, func(a, b listed) int { return way * cmp.Compare(a.at, b.at) })
			for _, l := range all {
				if !yield(l.id) {
					return
				}
			}
		}
	}
}

func (r *Reader) row(f *figure.Figure, q Query, id envelope.RecordID) Row {
	row := Row{ID: id, Facts: r.facts(id)}
	row.Marks = slices.DeleteFunc(row.Marks, func(m figure.Mark) bool {
		return m.Figure != f.ID && m.Figure != f.Part && m.Figure != f.Whole || !r.counts(q, &row.Facts, &m)
	})
	for _, m := range row.Marks {
		row.Value = row.Plus(f.Adds(m))
	}
	return row
}

func (r *Reader) counts(q Query, x *figure.Facts, m *figure.Mark) bool {
	_, ours := r.heard[m.Tenant]
	return ours && q.Has(clock.DayOf(m.At)) &&
		(!r.Figure(m.Figure).Timed() || m.At <= r.until(m.Tenant)) &&
		slices.ContainsFunc(x.Codes(m, q.By), func(code string) bool { return q.takes(m.Tenant, x.Kind, code, clock.DayOf(m.At)) })
}

type listed struct {
	at int64
	id envelope.RecordID
}

// listed are the matters of a tenant that may have a mark of some figures between two times.
func (r *Reader) listed(tenant string, from, to int64, bits uint64) (out []listed) {
	var none envelope.RecordID
	r.keep(r.file.Each(listKey(tenant, from, none), listKey(tenant, to, none), func(key, value []byte) {
		if has, _ := binary.Uvarint(value); has&bits != 0 {
			out = append(out, listed{ledger.DueOfKey(key), envelope.RecordID(key[len(key)-len(none):])})
		}
	}))
	return out
}

func (r *Reader) facts(id envelope.RecordID) (x figure.Facts) {
	r.keep(cmp.Or(decode(r.file, factsKey(id), &x), r.ctx.Err()))
	return x
}
