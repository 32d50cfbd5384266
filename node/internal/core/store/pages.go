package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"
	"os"
)

// bbolt follows lengths and page numbers through its map of the file and
// faults where they lead astray, in goroutines of its own. pageFile looks at
// the same structure by reading, so that damage is an answer and no crash.
type pageFile struct {
	f    *os.File
	size int64  // of a page
	high uint64 // pages in use
	seen pageSet
	// A strict walk also wants keys in order, and collects the free pages.
	strict bool
	free   pageSet
}

// pageSet has a bit for each page of a file.
type pageSet []uint64

func (s pageSet) has(id uint64) bool { return id/64 < uint64(len(s)) && s[id/64]&(1<<(id%64)) != 0 }

func (s *pageSet) add(id uint64) {
	for id/64 >= uint64(len(*s)) {
		*s = append(*s, 0)
	}
	(*s)[id/64] |= 1 << (id % 64)
}

// keyRange is where the keys of a page must lie: from low up to, but without, high. A nil bound is open.
type keyRange struct{ low, high []byte }

// Layout of bbolt's file, version 2: pages with a header of 16 bytes (id,
// flags, count, overflow), elements of 16 bytes behind it, two meta pages
// in front. Integers are of the machine's order.
const (
	pageHeader  = 16
	elementSize = 16
	bucketSize  = 16
	metaSize    = 64 // ends with the FNV-1a of the rest

	minPageSize, maxPageSize = 1 << 10, 16 << 20 // the range in which bbolt looks for the second meta page

	pageBranch, pageLeaf, pageFreelist = 0x01, 0x02, 0x10
	leafBucket                         = 0x01
)

// checkPages verifies both meta pages and every page that the newer one
// reaches. No file is whole.
func checkPages(path string) error { return walkNewest(path, (*pageFile).tree) }

func walkNewest(path string, walk func(p *pageFile, meta []byte) error) error {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	metas, err := readMetas(f)
	if err != nil {
		return err
	}
	newest := metas[1]
	if txid(metas[0]) > txid(newest) {
		newest = metas[0]
	}
	return walk(newPageFile(f, newest), newest)
}

func newPageFile(f *os.File, meta []byte) *pageFile {
	return &pageFile{f: f, size: pageSize(meta)}
}

// pageSize is that of the machine that created the file, which need not be this one.
func pageSize(meta []byte) int64 { return u32(meta[8:]) }

func txid(meta []byte) uint64 { return binary.NativeEndian.Uint64(meta[48:]) }

// tree visits what a meta page leads to.
func (p *pageFile) tree(meta []byte) error {
	p.high = binary.NativeEndian.Uint64(meta[40:])
	if err := p.visit(binary.NativeEndian.Uint64(meta[16:]), keyRange{}); err != nil {
		return err
	}
	id := binary.NativeEndian.Uint64(meta[32:])
	b, err := p.read(id)
	if err != nil {
		return err
	}
	return p.freelist(id, b)
}

// whole is tree, and also proves what bbolt's own check does: keys are in order, and each page is either used or free.
// That check keeps a map of all pages, and cannot run beside a writer.
func (p *pageFile) whole(meta []byte) error {
	p.strict = true
	if err := p.tree(meta); err != nil {
		return err
	}
	for id := uint64(2); id < p.high; id++ {
		if !p.seen.has(id) && !p.free.has(id) {
			return pageDamage(id, "neither used nor free")
		}
	}
	return nil
}

// zeroFree overwrites every page that neither meta page leads to. Nobody
// may write to the file, or read an earlier state of it, meanwhile.
func zeroFree(path string) (err error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	metas, err := readMetas(f)
	if err != nil {
		return err
	}
	var used [2]pageSet
	for i, m := range metas {
		p := newPageFile(f, m)
		if err := p.tree(m); err != nil {
			return err
		}
		used[i] = p.seen
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	size := pageSize(metas[0])
	page, zeros := make([]byte, size), make([]byte, size)
	for id := range info.Size() / size {
		if id < 2 || used[0].has(uint64(id)) || used[1].has(uint64(id)) {
			continue
		}
		if _, err := f.ReadAt(page, id*size); err != nil {
			return err
		}
		if bytes.Equal(page, zeros) {
			continue
		}
		if _, err := f.WriteAt(zeros, id*size); err != nil {
			return err
		}
	}
	return f.Sync()
}

func pageDamage(id uint64, reason string) error {
	return &DamageError{Bucket: "pages", Key: binary.BigEndian.AppendUint64(nil, id), Reason: reason}
}

// readMetas reads both meta pages; the first says where the second lies. bbolt goes on with the other one
// when one is damaged, and so silently with an earlier state.
func readMetas(f *os.File) (metas [2][]byte, err error) {
	var at int64
	for i := range uint64(2) {
		b := make([]byte, pageHeader+metaSize)
		if _, err := f.ReadAt(b, at); err != nil && !errors.Is(err, io.EOF) {
			return metas, err
		}
		m, h := b[pageHeader:], fnv.New64a()
		h.Write(m[:metaSize-8])
		size := pageSize(m)
		if binary.NativeEndian.Uint64(m[metaSize-8:]) != h.Sum64() || binary.NativeEndian.Uint64(b) != i ||
			size < minPageSize || size > maxPageSize || i == 1 && size != at {
			return metas, pageDamage(i, "meta page")
		}
		metas[i], at = m, size
	}
	return metas, nil
}

// visit checks a page of a bucket and what it leads to.
func (p *pageFile) visit(id uint64, keys keyRange) error {
	b, err := p.read(id)
	if err != nil {
		return err
	}
	return p.elements(id, b, keys)
}

// read gives a page with its overflow, once.
func (p *pageFile) read(id uint64) ([]byte, error) {
	if id < 2 || id >= p.high || p.seen.has(id) {
		return nil, pageDamage(id, "not a page of its own")
	}
	b := make([]byte, p.size)
	if _, err := p.f.ReadAt(b, int64(id)*p.size); err != nil {
		return nil, fmt.Errorf("store: page %d: %w", id, err)
	}
	pages := uint64(binary.NativeEndian.Uint32(b[12:])) + 1
	if binary.NativeEndian.Uint64(b) != id || pages > p.high-id {
		return nil, pageDamage(id, "page header")
	}
	for more := range pages {
		if p.seen.has(id + more) {
			return nil, pageDamage(id, "not a page of its own")
		}
		p.seen.add(id + more)
	}
	b = append(b, make([]byte, int64(pages-1)*p.size)...)
	if _, err := p.f.ReadAt(b[p.size:], int64(id+1)*p.size); err != nil {
		return nil, fmt.Errorf("store: page %d: %w", id, err)
	}
	return b, nil
}

// elements checks a branch or leaf page; inline buckets are pages too.
func (p *pageFile) elements(id uint64, b []byte, keys keyRange) error {
	if len(b) < pageHeader {
		return pageDamage(id, "inline page")
	}
	flags, count := binary.NativeEndian.Uint16(b[8:]), int(binary.NativeEndian.Uint16(b[10:]))
	if flags != pageBranch && flags != pageLeaf || pageHeader+count*elementSize > len(b) {
		return pageDamage(id, "page header")
	}
	if flags == pageBranch {
		return p.branch(id, b, count, keys)
	}
	for i := range count {
		at := pageHeader + i*elementSize
		e := b[at : at+elementSize]
		key := int64(at) + u32(e[4:])
		value := key + u32(e[8:])
		if value+u32(e[12:]) > int64(len(b)) {
			return pageDamage(id, "leaf element")
		}
		if p.strict && !keys.admit(b[key:value], i) {
			return pageDamage(id, "order of keys")
		}
		if kind := u32(e); kind == leafBucket {
			if err := p.bucket(id, b[value:value+u32(e[12:])]); err != nil {
				return err
			}
		} else if kind != 0 {
			return pageDamage(id, "kind of leaf element")
		}
	}
	return nil
}

func (p *pageFile) branch(id uint64, b []byte, count int, keys keyRange) error {
	bounds := make([][]byte, count, count+1)
	for i := range count {
		at := pageHeader + i*elementSize
		key := int64(at) + u32(b[at:])
		end := key + u32(b[at+4:])
		if end > int64(len(b)) {
			return pageDamage(id, "branch element")
		}
		if bounds[i] = b[key:end]; p.strict && !keys.admit(bounds[i], i) {
			return pageDamage(id, "order of keys")
		}
	}
	bounds = append(bounds, keys.high)
	for i := range count {
		if err := p.visit(binary.NativeEndian.Uint64(b[pageHeader+i*elementSize+8:]), keyRange{bounds[i], bounds[i+1]}); err != nil {
			return err
		}
	}
	return nil
}

// admit reports whether the i-th key of a page is in order, and narrows the range for the next.
func (r *keyRange) admit(key []byte, i int) bool {
	order := bytes.Compare(r.low, key)
	r.low = key
	return (order < 0 || order == 0 && i == 0) && (r.high == nil || bytes.Compare(key, r.high) < 0)
}

func u32(b []byte) int64 { return int64(binary.NativeEndian.Uint32(b)) }

func (p *pageFile) bucket(id uint64, v []byte) error {
	if len(v) < bucketSize {
		return pageDamage(id, "bucket")
	}
	if root := binary.NativeEndian.Uint64(v); root != 0 {
		return p.visit(root, keyRange{})
	}
	return p.elements(id, v[bucketSize:], keyRange{})
}

func (p *pageFile) freelist(id uint64, b []byte) error {
	n, ids := uint64(binary.NativeEndian.Uint16(b[10:])), b[pageHeader:]
	if n == 0xffff { // then the first id is the count
		n, ids = binary.NativeEndian.Uint64(ids), ids[8:]
	}
	if binary.NativeEndian.Uint16(b[8:]) != pageFreelist || n > uint64(len(ids)/8) {
		return pageDamage(id, "free list")
	}
	for ; n > 0; n, ids = n-1, ids[8:] {
		free := binary.NativeEndian.Uint64(ids)
		if free < 2 || free >= p.high {
			return pageDamage(id, "free list")
		}
		if p.strict && (p.seen.has(free) || p.free.has(free)) {
			return pageDamage(free, "free and used, or freed twice")
		}
		p.free.add(free)
	}
	return nil
}
