package photo

// gif blanks what is said beside the pictures: comments, and what programs
// added, such as XMP. How often they are repeated and their colours stay.
func (f *file) gif() {
	head := f.bytes(0, 13)
	if len(head) < 13 {
		return
	}
	at := 13 + colours(head[10])
	for {
		b := f.bytes(at, 14)
		if len(b) < 2 {
			return
		}
		switch b[0] {
		case 0x21: // said beside
			end := f.parts(at + 2)
			told := b[1] == 0xfe
			if program := string(b[min(3, len(b)):]); b[1] == 0xff && !isShown(program) {
				told = true
			}
			if told {
				f.blankParts(at+2, end)
			}
			at = end + 1
		case 0x2c: // a picture
			table := f.bytes(at+9, 1)
			if len(table) < 1 {
				return
			}
			at = f.parts(at+11+colours(table[0])) + 1
		default: // the end
			f.blank(at+1, f.size)
			return
		}
	}
}

// isShown tells of the program that added a part whether the pictures need it.
func isShown(program string) bool {
	return program == "NETSCAPE2.0" || program == "ANIMEXTS1.0" || program == "ICCRGBG1012"
}

// colours is the length of the table that a byte of flags announces.
func colours(flags byte) int64 {
	if flags&0x80 == 0 {
		return 0
	}
	return 3 << (flags&7 + 1)
}

// parts finds the zero behind a row of parts, each of which begins with its
// length.
func (f *file) parts(at int64) int64 {
	for {
		length := f.bytes(at, 1)
		if len(length) < 1 || length[0] == 0 {
			return at
		}
		at += 1 + int64(length[0])
	}
}

// blankParts writes a row of empty parts over one of the same length: in XMP
// the lengths themselves are text.
func (f *file) blankParts(at, end int64) {
	for at < end {
		n := min(256, end-at)
		if end-at-n == 1 {
			n-- // one byte alone would end the row
		}
		f.blank(at, at+n, byte(n-1))
		at += n
	}
}
