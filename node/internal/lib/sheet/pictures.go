package sheet

import (
	"archive/zip"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
)

// Pictures stand in cells, as WPS embeds them (嵌入单元格), or float over
// cells, as in Excel. Both belong to the row where they begin.

// Picture is one picture of a workbook, under the name of its part.
type Picture struct {
	Name string
	Part *zip.File
}

// cellImages is the part in which WPS keeps the pictures of cells.
const cellImages = "xl/cellimages.xml"

// AllPictures gives the pictures of the rows of each sheet; that of a table
// that is one sheet has no name, as in Row.
func (t *Table) AllPictures() (map[string]map[int][]Picture, error) {
	out := map[string]map[int][]Picture{}
	for _, each := range append([]*Table{t}, t.also...) {
		s, ok := each.src.(*sheetSource)
		if !ok {
			continue
		}
		rows, err := s.allPictures()
		if err != nil {
			return nil, err
		}
		name := ""
		if t.several {
			name = each.Sheet
		}
		out[name] = rows
	}
	return out, nil
}

// LostPictures counts cells that name a picture which the workbook holds no more,
// as Excel leaves them when it saves what WPS wrote.
func (t *Table) LostPictures() (n int, err error) {
	for _, each := range append([]*Table{t}, t.also...) {
		s, ok := each.src.(*sheetSource)
		if !ok || len(s.embedded) == 0 {
			continue
		}
		byID, err := s.book.picturesByID()
		if err != nil {
			return n, err
		}
		for _, ids := range s.embedded {
			for _, id := range ids {
				if _, held := byID[id]; !held {
					n++
				}
			}
		}
	}
	return n, nil
}

func (s *sheetSource) allPictures() (map[int][]Picture, error) {
	out := map[int][]Picture{}
	if len(s.embedded) > 0 {
		byID, err := s.book.picturesByID()
		if err != nil {
			return nil, err
		}
		for _, row := range slices.Sorted(maps.Keys(s.embedded)) {
			for _, id := range s.embedded[row] {
				if p, ok := byID[id]; ok {
					out[row] = append(out[row], p)
				}
			}
		}
	}
	return out, s.floating(out)
}

// count tells how many pictures stand in cells.
func (s *sheetSource) count() (n int) {
	for _, ids := range s.embedded {
		n += len(ids)
	}
	return n
}

// pictureID reads =DISPIMG("ID_0A1B",1).
func pictureID(formula string) string {
	_, rest, _ := strings.Cut(formula, `"`)
	id, _, _ := strings.Cut(rest, `"`)
	return id
}

func (w *workbook) picturesByID() (map[string]Picture, error) {
	out := map[string]Picture{}
	if w.parts[cellImages] == nil {
		return out, nil
	}
	id := ""
	return out, w.eachPicture(cellImages, func(_ *xmlReader, e element) error {
		if e.name == "cNvPr" {
			id = e.attr("name")
		}
		return nil
	}, func(p Picture) { out[id] = p })
}

// floating finds the pictures of the sheet's drawing by the row in which each
// begins.
func (s *sheetSource) floating(out map[int][]Picture) error {
	dir, name := path.Split(partName(s.part.Name))
	if s.book.parts[dir+"_rels/"+name+".rels"] == nil {
		return nil
	}
	rels, err := s.book.relations(dir + name)
	drawing := rels.byType["drawing"]
	if err != nil || s.book.parts[drawing] == nil {
		return err
	}
	row := 0
	return s.book.eachPicture(drawing, func(x *xmlReader, e element) error {
		if e.name != "from" {
			return nil
		}
		return x.inside(func(e element) error {
			if e.kind != startElement || e.name != "row" {
				return nil
			}
			text := cellText{limit: 10}
			err := x.plainText(&text)
			n, wrong := strconv.Atoi(strings.TrimSpace(text.b.String()))
			if wrong != nil {
				return errDamaged()
			}
			row = n + 1
			return err
		})
	}, func(p Picture) { out[row] = append(out[row], p) })
}

// eachPicture visits the pictures that a part names, after what stands before
// each.
func (w *workbook) eachPicture(part string, before func(*xmlReader, element) error, found func(Picture)) error {
	if dir, name := path.Split(part); w.parts[dir+"_rels/"+name+".rels"] == nil {
		return nil // a drawing of shapes alone
	}
	rels, err := w.relations(part)
	if err != nil {
		return err
	}
	return w.walk(w.parts[part], func(x *xmlReader, e element) error {
		if e.name != "blip" {
			return before(x, e)
		}
		if target := rels.byID[e.attr("embed")]; w.parts[target] != nil {
			found(Picture{Name: path.Base(target), Part: w.parts[target]})
		}
		return nil
	})
}
