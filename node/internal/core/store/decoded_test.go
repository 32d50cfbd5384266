package store

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

func TestOpenMattersStayDecodedThroughAScan(t *testing.T) {
	t.Parallel()
	const open, size = 10_000, 2500
	d := newDecodedRecords()
	read := func(from, to int) (misses int) {
		for n := from; n < to; n++ {
			r := &domain.Record{}
			binary.BigEndian.PutUint32(r.ID[:], uint32(n))
			if _, hit := d.get(r.ID); !hit {
				misses++
				d.add(r, size, d.commits.Load())
			}
		}
		return misses
	}
	if read(open, 5*open); d.firstRead.size+d.reread.size > firstReadBytes {
		t.Fatalf("one scan keeps %d and %d bytes", d.firstRead.size, d.reread.size)
	}
	read(0, open)
	read(0, open)
	if misses := read(0, open); misses > 0 {
		t.Fatalf("the third reading of a list decodes %d records", misses)
	}
	read(open, 5*open)
	if misses := read(0, open); misses > firstReadBytes/size {
		t.Fatalf("a scan evicted %d open matters", misses)
	}

	later := time.Now().Add(2 * decodedLife)
	d.committed(nil, later)
	read(0, 10)
	d.committed(nil, later)
	if kept := d.firstRead.size + d.reread.size; kept != 10*size {
		t.Fatalf("%d bytes stay for ten records in use", kept)
	}
}
