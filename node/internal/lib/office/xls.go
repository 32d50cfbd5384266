package office

import (
	"fmt"
	"math"
)

// These are the record types of [MS-XLS] 2.3.
const (
	recFormula      = 0x06
	recEOF          = 0x0a
	recHeader       = 0x14
	recFooter       = 0x15
	recDate1904     = 0x22
	recFilePass     = 0x2f
	recContinue     = 0x3c
	recBoundSheet   = 0x85
	recMulRK        = 0xbd
	recRichLabel    = 0xd6
	recXF           = 0xe0
	recDrawingGroup = 0xeb
	recSST          = 0xfc
	recLabelSST     = 0xfd
	recTextObject   = 0x1b6
	recNumber       = 0x203
	recLabel        = 0x204
	recString       = 0x207
	recRK           = 0x27e
	recFormat       = 0x41e
	recBOF          = 0x809
)

// record is a BIFF record joined with its CONTINUE records.
type record struct {
	kind  int
	data  []byte
	joins []int // The offsets at which the CONTINUE records begin.
}

func nextRecord(stream []byte, at int) (record, int) {
	rec := record{kind: u16(stream, at)}
	for {
		rec.data = append(rec.data, cut(stream, at+4, u16(stream, at+2))...)
		if at += 4 + u16(stream, at+2); u16(stream, at) != recContinue {
			return rec, at
		}
		rec.joins = append(rec.joins, len(rec.data))
	}
}

// chars reads a string of n characters from its flags on, and returns where it ends. Each CONTINUE record states the width anew.
func (rec *record) chars(at, n int) (string, int) {
	const wide, phonetic, rich = 1, 4, 8
	flags, extra := u8(rec.data, at), 0
	if at++; flags&rich != 0 {
		at, extra = at+2, 4*u16(rec.data, at)
	}
	if flags&phonetic != 0 {
		at, extra = at+4, extra+u32(rec.data, at)
	}
	var units []byte
	for ; n > 0 && at < len(rec.data); n-- {
		for ; len(rec.joins) > 0 && rec.joins[0] <= at; rec.joins = rec.joins[1:] {
			if rec.joins[0] == at {
				at, flags = at+1, u8(rec.data, at)
			}
		}
		units = append(units, byte(u8(rec.data, at)), byte(u8(rec.data, at+1)*(flags&wide)))
		at += 1 + flags&wide
	}
	return fromUTF16(units), at + extra
}

func (rec *record) text(at int) string {
	text, _ := rec.chars(at+2, u16(rec.data, at))
	return text
}

// xls reads the stream of an Excel 97-2003 workbook.
func (r *reader) xls(stream []byte) error {
	if u16(stream, 0) != recBOF || u16(stream, 4) != 0x600 {
		return fmt.Errorf("%w: Excel 95 or older", ErrUnsupported)
	}
	w := &workbook{}
	sheets := map[int]string{} // The names of the sheets still to come, by offset.
	var drawings []byte
	open, row := 0, -1
	for at := 0; at == 0 || open > 0 || len(sheets) > 0; {
		rec, next := nextRecord(stream, at)
		if next > len(stream) {
			return ErrDamaged
		}
		switch rec.kind {
		case recFilePass:
			return ErrEncrypted
		case recBOF:
			r.write(sheets[at])
			delete(sheets, at)
			open, row = open+1, -1
		case recEOF:
			open--
			r.endRow()
			r.flush()
		case recBoundSheet:
			sheets[u32(rec.data, 0)], _ = rec.chars(7, u8(rec.data, 6))
		case recDrawingGroup:
			drawings = append(drawings, rec.data...)
		case recHeader, recFooter:
			r.header(rec.text(0))
		case recTextObject:
			if len(rec.joins) > 0 {
				text, _ := rec.chars(rec.joins[0], u16(rec.data, 10))
				r.write("\n" + text)
			}
		case recString:
			r.write(rec.text(0) + "\t")
		case recLabelSST, recLabel, recRichLabel, recNumber, recFormula, recRK, recMulRK:
			if u16(rec.data, 0) != row {
				row = u16(rec.data, 0)
				r.endRow()
			}
			r.cells(w, rec)
		default:
			w.define(rec)
		}
		if at = next; len(w.shared) > maxItems {
			return ErrTooLarge
		}
	}
	r.blips(drawings)
	return nil
}

func (w *workbook) define(rec record) {
	switch rec.kind {
	case recDate1904:
		w.formats.From1904 = u16(rec.data, 0) == 1
	case recFormat:
		w.formats.Define(u16(rec.data, 0), rec.text(2))
	case recXF:
		w.styles = append(w.styles, u16(rec.data, 2))
	case recSST:
		for at := 8; at < len(rec.data) && len(w.shared) <= maxItems; {
			var text string
			text, at = rec.chars(at+2, u16(rec.data, at))
			w.shared = append(w.shared, text)
		}
	}
}

func (r *reader) cells(w *workbook, rec record) {
	switch d := rec.data; rec.kind {
	case recLabelSST:
		r.write(w.text(w.sharedText(u32(d, 6)), u16(d, 4)))
		r.write("\t")
	case recLabel, recRichLabel:
		r.write(w.text(rec.text(6), u16(d, 4)) + "\t")
	case recNumber, recFormula:
		if u16(d, 12) != 0xffff { // Otherwise the result is no number. A text follows in a record of its own.
			r.write(w.number(math.Float64frombits(u64(d, 6)), u16(d, 4)) + "\t")
		}
	case recRK, recMulRK:
		const hundredths, integer = 1, 2
		for at := 4; at+6 <= len(d); at += 6 {
			rk := u32(d, at+2)
			v := math.Float64frombits(uint64(rk&^3) << 32)
			if rk&integer != 0 {
				v = float64(int32(rk) >> 2)
			}
			if rk&hundredths != 0 {
				v /= 100
			}
			r.write(w.number(v, u16(d, at)) + "\t")
		}
	}
}
