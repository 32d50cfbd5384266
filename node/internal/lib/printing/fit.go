package printing

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// The type area of an A4 sheet in points. ui/public/paper.css has the same measures, and those of typeSizes.
const (
	mm         = 72 / 25.4
	typeLeft   = 28 * mm
	typeTop    = 25 * mm
	typeWidth  = 156 * mm
	typeHeight = 247 * mm
)

// style is a type size with its line height, in points.
type style struct {
	size, line float64
	bold       bool
}

// typeSize gives the styles of a form's text, tables and small print.
type typeSize struct{ text, table, small style }

// bulletinSize has tables in 小五 with little space around their text. Only a bulletin is set in it.
var bulletinSize = typeSize{style{size: 10.5, line: 15}, style{size: 9, line: 12}, style{size: 9, line: 13.5}}

// typeSizes are 三号, 四号, 小四 and 五号. The last is used only if it brings a form onto one sheet.
var typeSizes = []typeSize{
	{style{size: 16, line: 28}, style{size: 12, line: 20}, style{size: 10.5, line: 15}},
	{style{size: 14, line: 22.5}, style{size: 12, line: 18}, style{size: 10.5, line: 15}},
	{style{size: 12, line: 18}, style{size: 10.5, line: 15}, style{size: 9, line: 13.5}},
	{style{size: 10.5, line: 15}, style{size: 10.5, line: 15}, style{size: 9, line: 13.5}},
}

// manySheets is a length from which smaller type always saves sheets, so that the sizes need not be tried.
const manySheets = 20

// medium describes where a form is printed.
type medium struct {
	advance func(rune) float64 // the width of a character as a share of the type size
	height  float64            // of the type area
	browser bool               // The draft mark is a watermark, which takes no room.
}

// Part is a run of blocks. If Together is set, no page break may divide it.
type Part struct {
	Together bool
	Blocks   []Block
}

// fitted is a form that has been divided into sheets.
type fitted struct {
	typeSize
	parts  []Part
	sheets [][]strip
}

// fit chooses the largest type that puts a form on one sheet. A longer form gets the largest type that
// takes the fewest sheets, and says where its text ends.
func fit(f Form, m medium) (best fitted) {
	if f.Cover {
		f.Blocks = onePairPerRow(f.Blocks)
	}
	set := func(size typeSize, parts []Part) fitted {
		return fitted{size, parts, paginate(setter{m, size, f.Cover}.form(f, parts), m.height)}
	}
	whole := partsOf(f, false)
	sizes := typeSizes
	if f.Issued != "" {
		sizes = append(slices.Clone(sizes[:len(sizes)-1]), bulletinSize)
	}
	for _, size := range sizes {
		one := set(size, whole)
		if len(one.sheets) > manySheets {
			return set(typeSizes[len(typeSizes)-2], partsOf(f, true))
		}
		if len(one.sheets) == 1 {
			spare := int((m.height - heightOf(one.sheets[0])) / size.text.line)
			f.Blocks = withRoomToWrite(f.Blocks, spare)
			return set(size, partsOf(f, false))
		}
	}
	for i, size := range typeSizes[:len(typeSizes)-1] {
		if one := set(size, partsOf(f, true)); i == 0 || len(one.sheets) < len(best.sheets) {
			best = one
		}
	}
	return best
}

// withRoomToWrite shares the spare lines of a sheet among the texts that people fill in by hand.
func withRoomToWrite(blocks []Block, spare int) []Block {
	var empty []int
	for i, b := range blocks {
		if b.Kind == "value" && len(b.Lines) > 1 && strings.Join(b.Lines, "") == "" {
			empty = append(empty, i)
		}
	}
	blocks = slices.Clone(blocks)
	for _, i := range empty {
		blocks[i].Lines = make([]string, len(blocks[i].Lines)+spare/len(empty))
	}
	return blocks
}

func onePairPerRow(blocks []Block) []Block {
	blocks = slices.Clone(blocks)
	for i := range blocks {
		blocks[i].Pairs = slices.Collect(slices.Chunk(slices.Concat(blocks[i].Pairs...), 1))
	}
	return blocks
}

const (
	signRows = 6   // rows of places to sign that are kept together with text
	mostKept = 300 // characters of text that move to the next sheet with the signatures
	mostRows = 4   // of a table that moves with them
)

func isSigned(b Block) bool { return b.Kind == "sign" || b.Kind == "seal" }

// partsOf keeps the closing of a form, which is its signatures, seal, date and small print, together with the end of its text.
func partsOf(f Form, long bool) []Part {
	closing := slices.IndexFunc(f.Blocks, isSigned)
	signed := closing >= 0
	if !signed {
		for closing = len(f.Blocks); closing > 0 && isSmall(f.Blocks[closing-1]); {
			closing--
		}
	}
	end := closing
	for end < len(f.Blocks) && (isSigned(f.Blocks[end]) || isSmall(f.Blocks[end]) || f.Blocks[end].Kind == "right") {
		end++
	}
	body, kept := splitEnd(f.Blocks[:closing], long)
	if long && signed {
		kept = append(kept, Block{Kind: "end", Text: "（以下无正文）"})
	}
	parts := []Part{{Blocks: body}}
	for _, b := range f.Blocks[closing:end] {
		// Signatures that fill more than a sheet name their paper again, so that no sheet can be added to another paper.
		for most := signRows * b.SignColumns(); b.Kind == "sign" && len(b.Lines) > most; {
			parts = append(parts, Part{true, append(kept, Block{Kind: "sign", Lines: b.Lines[:most]})})
			kept = []Block{{Kind: "plain", Text: "《" + f.Title + "》" + f.Number + " 签名（续）："}}
			b.Lines = b.Lines[most:]
		}
		kept = append(kept, b)
	}
	parts = append(parts, Part{true, kept})
	if end < len(f.Blocks) {
		parts = append(parts, Part{Blocks: f.Blocks[end:]})
	}
	return parts
}

func isSmall(b Block) bool { return b.Kind == "small" || b.Kind == "trace" }

// splitEnd separates the end of a text from its body. The end reaches back to the last paragraph that people wrote,
// since the standard sentences after it say nothing of the matter. Only a long form has a block divided for that.
func splitEnd(blocks []Block, long bool) (body, end []Block) {
	at, room := len(blocks), mostKept
	for at > 0 {
		at--
		b := blocks[at]
		if room -= b.length(); b.Kind != "value" && len(b.Rows) <= mostRows && room >= 0 {
			continue
		}
		if long {
			first, last := split(b)
			return slices.Concat(blocks[:at], first), slices.Concat([]Block{last}, blocks[at+1:])
		}
		break
	}
	return blocks[:at], slices.Clone(blocks[at:])
}

// split separates the last row of a table or the end of a text. A block that is short stays whole.
func split(b Block) (first []Block, last Block) {
	switch n := len(b.Rows); {
	case b.Kind == "grid" && n > 1:
		head := b
		head.Rows, head.whole = b.Rows[:n-1], &b
		return []Block{head}, Block{Kind: b.Kind, Rows: b.Rows[n-1:], whole: &b}
	case b.Kind == "text":
		return splitValue(Block{Kind: "value", Lines: []string{b.Text}})
	case b.Kind == "value" && len(b.Lines) > 0:
		return splitValue(b)
	}
	return nil, b
}

// splitValue separates the last paragraph of a written text, or the last sentences of a paragraph that is too long.
func splitValue(b Block) (first []Block, last Block) {
	n := len(b.Lines) - 1
	for n > 0 && strings.TrimSpace(b.Lines[n]) == "" {
		n--
	}
	before, after := slices.Clone(b.Lines[:n]), slices.Clone(b.Lines[n:])
	if text := []rune(after[0]); len(text) > mostKept {
		cut := len(text) - mostKept
		for _, stops := range []string{"。；！？", "，、 "} {
			if i := slices.IndexFunc(text[cut:len(text)-20], func(r rune) bool { return strings.ContainsRune(stops, r) }); i >= 0 {
				cut += i + 1
				break
			}
		}
		before, after[0] = append(before, string(text[:cut])), string(text[cut:])
	}
	if len(before) == 0 {
		return nil, b
	}
	return []Block{{Kind: b.Kind, Text: b.Text, Lines: before}}, Block{Kind: b.Kind, Lines: after}
}

// length counts the characters of a block.
func (b Block) length() (n int) {
	b.withTexts(func(text string) string {
		n += utf8.RuneCountInString(text)
		return text
	})
	return n
}

// paginate fills sheets with strips. Strips that must stay together move to the next sheet, unless no sheet could hold them.
func paginate(strips []strip, height float64) [][]strip {
	sheets, used := [][]strip{nil}, 0.0
	for len(strips) > 0 {
		n, need := 1, strips[0].height
		for ; n < len(strips) && strips[n-1].keep && need <= height; n++ {
			need += strips[n].height
		}
		head := strips[0].head
		if heightOf(head) > height/4 {
			head = nil
		}
		if need+heightOf(head) > height {
			n, need = 1, strips[0].height
		}
		if used+need > height {
			sheets, used = append(sheets, slices.Clone(head)), heightOf(head)
		}
		sheets[len(sheets)-1] = append(sheets[len(sheets)-1], strips[:n]...)
		used, strips = used+need, strips[n:]
	}
	return sheets
}

func heightOf(strips []strip) (height float64) {
	for _, s := range strips {
		height += s.height
	}
	return height
}
