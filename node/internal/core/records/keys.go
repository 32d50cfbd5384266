package records

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Lists are prefix scans over index keys, figures are counters. Both are
// derived from one record and never read another, so that they can be
// rebuilt at any time. The first part of a key names the list:
//
//	k  kind                    by creation          everything of a kind; ko what is open
//	c  custodian kind          by change, newest    what the centre has
//	ce custodian kind          by closing, newest   what has ended, unless it was imported so
//	o  custodian kind          by due time          open matters
//	h  holder                  by due time          whose turn it is
//	a  account                 by due time          assigned to a person
//	z  custodian kind          by next card or end  for supervision
//	u  account                 by creation          reported by a person; uo what is open
//	t  target                  by creation          copies; tu unread ones
//	v  village kind            by creation          for duplicates and the map
//	s  custodian kind state    by change
//	al custodian state         by level, then newest  alarms that are not cleared
//	n  number                                       exact number
//	p  keyed hash              by creation          persons by ID card or phone
//	i  import job                                   rows of an import
//	q  what                                         what other boxes ask of this one
//	f  hash                                         attachments, of records that do not count too
//	ra re ro rv                                     disputes of the monthly report, see reports/month.go
//	g  custodian               by creation          matters that accuse somebody
//	e  custodian               what somebody wants erased
//	w  kind                    of the own tenant: shifts by start, imports to settle
//	y  unit                    by due time          responses with an open task of it
const (
	sep       = 0
	NoDue     = math.MaxInt64
	HourMilli = int64(time.Hour / time.Millisecond)
)

// KeyOf joins the parts of a prefix; every part ends with a zero byte, so
// that no part can run into the next.
func KeyOf(parts ...string) []byte {
	size := len(parts)
	for _, p := range parts {
		size += len(p)
	}
	b := make([]byte, 0, size)
	for _, p := range parts {
		b = append(b, p...)
		b = append(b, sep)
	}
	return b
}

func At(prefix []byte, when int64, id envelope.RecordID) []byte {
	b := binary.BigEndian.AppendUint64(append(make([]byte, 0, len(prefix)+8+len(id)), prefix...), uint64(when))
	return append(b, id[:]...)
}

func DayOf(ms int64) string { return time.UnixMilli(ms).In(Local).Format("20060102") }

// PathsOf expands group patterns such as parties/*/phone.
func PathsOf(r *domain.Record, patterns []string) []string {
	var out []string
	for _, p := range patterns {
		out = append(out, domain.Expand(r, p)...)
	}
	return out
}

// Counted: rows of a job exist when it is done; after an undo those stay
// that somebody has worked on.
func Counted(r *domain.Record, job string) bool {
	return job == ImportDone || job == ImportUndone && Touched(r)
}

// States of an import job.
const (
	ImportDone   = "done"
	ImportUndone = "undone"
)

// DivisionID is the same on every box, so that two boxes that import the
// same list have the same records when they meet.
func DivisionID(code string) envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/organisation/1\x00" + code))
	return envelope.RecordID(sum[:16])
}

// PatternOf turns people/0/phone into people/*/phone, as definitions name
// it.
func PatternOf(path string) string {
	parts := strings.Split(path, "/")
	if len(parts) == 3 {
		parts[1] = "*"
	}
	return strings.Join(parts, "/")
}

const (
	Day = 24 * time.Hour
)

// KeyParts undoes keyOf.
func KeyParts(key []byte) []string {
	return strings.Split(strings.TrimSuffix(string(key), "\x00"), "\x00")
}
