package extract

import (
	"errors"
	"image"
	"strings"
	"unicode"
	"unicode/utf16"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
)

// text returns the Text and the Boxes of a Sheet.
func (o *openPage) text() (string, []image.Rectangle, error) {
	layer, boxes, err := o.layer()
	if err != nil {
		return "", nil, err
	}
	notes, err := o.p.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: o.page})
	if err != nil {
		return "", nil, err
	}
	lines := []string{layer}
	for i := range notes.Count {
		typed, err := o.annotation(i)
		if err != nil {
			return "", nil, err
		}
		if typed != "" {
			lines = append(lines, typed)
		}
	}
	return strings.Join(lines, "\n"), boxes, nil
}

// layer returns the words in the order in which they were written. A gap wider than the line is high begins a new cell.
func (o *openPage) layer() (text string, boxes []image.Rectangle, err error) {
	page, err := o.p.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: o.page})
	if err != nil {
		return "", nil, err
	}
	defer func() {
		_, closed := o.p.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: page.TextPage})
		err = errors.Join(err, closed)
	}()
	chars, err := o.characters(page.TextPage)
	if err != nil {
		return "", nil, err
	}
	var out []uint16 // PDFium may give a rare character as two surrogates.
	for i, newLine := 0, false; i < len(chars); {
		if unicode.IsSpace(chars[i]) {
			i, newLine = i+1, newLine || chars[i] == '\n'
			continue
		}
		from := i
		for i < len(chars) && !unicode.IsSpace(chars[i]) {
			i++
		}
		word, err := o.box(page.TextPage, from, i-1)
		switch last := len(boxes) - 1; {
		case err != nil:
			return "", nil, err
		case last < 0:
			boxes = append(boxes, word)
		case newLine:
			out, boxes = append(out, '\n'), append(boxes, word)
		case word.Min.X-boxes[last].Max.X > word.Dy():
			out, boxes = append(out, '\t'), append(boxes, word)
		default:
			out, boxes[last] = append(out, ' '), boxes[last].Union(word)
		}
		out, newLine = appendUTF16(out, chars[from:i]), false
	}
	return string(utf16.Decode(out)), boxes, nil
}

func appendUTF16(out []uint16, chars []rune) []uint16 {
	for _, r := range chars {
		if utf16.IsSurrogate(r) {
			out = append(out, uint16(r))
		} else {
			out = utf16.AppendRune(out, r)
		}
	}
	return out
}

func (o *openPage) characters(page references.FPDF_TEXTPAGE) (out []rune, err error) {
	chars, err := o.p.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: page})
	if err != nil {
		return nil, err
	}
	for i := range chars.Count {
		char, err := o.p.FPDFText_GetUnicode(&requests.FPDFText_GetUnicode{TextPage: page, Index: i})
		if err != nil {
			return nil, err
		}
		out = append(out, rune(char.Unicode))
	}
	return out, nil
}

// box returns the place of a word by its first and last character.
func (o *openPage) box(page references.FPDF_TEXTPAGE, first, last int) (out image.Rectangle, err error) {
	for _, i := range []int{first, last} {
		char, err := o.p.FPDFText_GetLooseCharBox(&requests.FPDFText_GetLooseCharBox{TextPage: page, Index: i})
		if err != nil {
			return out, err
		}
		r := char.Rect
		out = out.Union(image.Rect(int(10*r.Left), int(-10*r.Top), int(10*r.Right), int(-10*r.Bottom)))
	}
	return out, nil
}

// annotation returns what was typed into a field or a comment.
func (o *openPage) annotation(index int) (text string, err error) {
	note, missing := o.p.FPDFPage_GetAnnot(&requests.FPDFPage_GetAnnot{Page: o.page, Index: index})
	if missing != nil { // Editors leave a null in the list where they delete one.
		return "", nil
	}
	defer func() {
		_, closed := o.p.FPDFPage_CloseAnnot(&requests.FPDFPage_CloseAnnot{Annotation: note.Annotation})
		err = errors.Join(err, closed)
	}()
	kind, err := o.p.FPDFAnnot_GetSubtype(&requests.FPDFAnnot_GetSubtype{Annotation: note.Annotation})
	if err != nil || kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_LINK {
		return "", err
	}
	o.pinned = o.pinned || kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_FILEATTACHMENT
	key := "Contents"
	if kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_WIDGET {
		key = "V"
	}
	value, err := o.p.FPDFAnnot_GetStringValue(&requests.FPDFAnnot_GetStringValue{Annotation: note.Annotation, Key: key})
	if err != nil {
		return "", err
	}
	return value.Value, nil
}
