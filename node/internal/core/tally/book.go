package tally

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// book is the file of one edition. Its rows:
//
//	h                                    the head
//	r record                             its facts, so that a change takes back what it added
//	c figure by days tenant              a block of sums
//	p figure by days                     those of all tenants together
//	l tenant time record                 which figures may have a mark then
type book struct {
	*store.Annex
	head
}

type head struct {
	_       struct{} `cbor:",toarray"`
	Edition string
	Figures []string
	Change  uint64 // of the store, up to which all is counted
	AsOf    int64  // when it last had everything
	Tenants []string
}

const headKey = "h"

func factsKey(id envelope.RecordID) []byte { return append([]byte("r"), id[:]...) }

// blocksKey begins the blocks of all tenants that have a day.
func blocksKey(id string, by figure.By, day figure.Day, pooled bool) []byte {
	rows := "c"
	if pooled {
		rows = "p"
	}
	return binary.BigEndian.AppendUint32(records.KeyOf(rows, id, string(by)), uint32(max(day, 0)/blockDays))
}

func listKey(tenant string, at int64, id envelope.RecordID) []byte {
	return records.At(records.KeyOf("l", tenant), max(at, 0), id)
}

// bit stands for a figure in the list; several may share one.
func bit(id string) uint64 { return 1 << (crc32.ChecksumIEEE([]byte(id)) % 64) }

func openBook(path string) (*book, error) {
	file, err := store.OpenAnnex(path)
	if err != nil {
		return nil, err
	}
	b := &book{Annex: file}
	if err := file.View(func(v store.AnnexView) error { return decode(v, []byte(headKey), &b.head) }); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return b, nil
}

// decode leaves into as it is where there is no such row.
func decode(v store.AnnexView, key []byte, into any) error {
	raw, err := v.Get(key)
	if err != nil || raw == nil {
		return err
	}
	return envelope.Unmarshal(raw, into)
}

// batch is what some changed records do to a book.
type batch struct {
	figures *figure.Catalogue
	rows    map[string][]byte
	blocks  map[blockName]block // what is added to each
}

type blockName struct {
	figure, tenant string // no tenant: the pool
	by             figure.By
	first          figure.Day
}

// enter replaces what some records added, and moves the head on.
func (b *book) enter(c *figure.Catalogue, changed map[envelope.RecordID]figure.Facts, h head) (err error) {
	w := batch{c, map[string][]byte{}, map[blockName]block{}}
	h.Tenants = slices.Clone(b.Tenants)
	for _, x := range changed {
		for _, m := range x.Marks {
			if !slices.Contains(h.Tenants, m.Tenant) {
				h.Tenants = append(h.Tenants, m.Tenant)
			}
		}
	}
	if w.rows[headKey], err = envelope.Marshal(h); err != nil {
		return err
	}
	err = b.View(func(v store.AnnexView) error {
		for id, now := range changed {
			if err := w.replace(v, id, &now); err != nil {
				return err
			}
		}
		return w.addUp(v)
	})
	if err == nil {
		err = b.Put(w.rows)
	}
	if err == nil {
		b.head = h
	}
	return err
}

func (w *batch) replace(v store.AnnexView, id envelope.RecordID, now *figure.Facts) (err error) {
	var was figure.Facts
	if err := decode(v, factsKey(id), &was); err != nil {
		return err
	}
	w.count(&was, -1)
	w.count(now, 1)
	for _, m := range was.Marks {
		w.rows[string(listKey(m.Tenant, m.At, id))], w.rows[string(factsKey(id))] = nil, nil
	}
	for _, m := range now.Marks {
		key := string(listKey(m.Tenant, m.At, id))
		bits, _ := binary.Uvarint(w.rows[key])
		w.rows[key] = binary.AppendUvarint(nil, bits|bit(m.Figure))
	}
	if len(now.Marks) > 0 {
		w.rows[string(factsKey(id))], err = envelope.Marshal(now)
	}
	return err
}

func (w *batch) count(x *figure.Facts, sign int64) {
	for _, m := range x.Marks {
		for _, by := range append([]figure.By{figure.Total}, w.figures.Figure(m.Figure).By...) {
			day := clock.DayOf(m.At)
			name := blockName{m.Figure, m.Tenant, by, day - day%blockDays}
			if w.blocks[name] == nil {
				w.blocks[name] = block{}
			}
			for _, code := range x.Codes(&m, by) {
				w.blocks[name].add(slot{day - name.first, x.Kind, code}, sum{sign * m.N, sign})
			}
		}
	}
}

// pools are the blocks of all tenants together. A figure that hangs on the time has none:
// each tenant is read up to when it was heard.
func (w *batch) pools() map[blockName]block {
	pools := map[blockName]block{}
	for name, more := range w.blocks {
		if w.figures.Figure(name.figure).Timed() {
			continue
		}
		if name.tenant = ""; pools[name] == nil {
			pools[name] = block{}
		}
		for at, s := range more {
			pools[name].add(at, s)
		}
	}
	return pools
}

func (w *batch) addUp(v store.AnnexView) error {
	maps.Copy(w.blocks, w.pools())
	for name, more := range w.blocks {
		if len(more) == 0 {
			continue
		}
		key := append(blocksKey(name.figure, name.by, name.first, name.tenant == ""), name.tenant...)
		raw, err := v.Get(key)
		if err != nil {
			return err
		}
		eachSum(raw, more.add)
		w.rows[string(key)] = more.encode()
	}
	return nil
}
