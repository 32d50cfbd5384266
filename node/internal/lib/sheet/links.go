package sheet

import (
	"net/url"
	"path"
	"regexp"
	"strings"
)

// A register often shows 查看 where a scan is filed, and the cell leads to it.

// hyperlink is the formula of such a cell; others have their target beside the rows.
var hyperlink = regexp.MustCompile(`(?i)^HYPERLINK\("([^"]+)"`)

// fileOf is the path of a file that a link leads to, "" for a page of the net.
func fileOf(target string) string {
	if plain, err := url.PathUnescape(target); err == nil {
		target = plain
	}
	if scheme, rest, ok := strings.Cut(target, "://"); ok {
		if !strings.EqualFold(scheme, "file") {
			return ""
		}
		target = rest
	}
	target, _, _ = strings.Cut(target, "#")
	if strings.HasPrefix(target, "mailto:") {
		return ""
	}
	return strings.TrimLeft(strings.ReplaceAll(target, `\`, "/"), "/")
}

// addLink notes where a cell leads.
func (s *sheetSource) addLink(e element) error {
	column, row := position(e.attr("ref"))
	if s.passed || column == 0 || row == 0 {
		return nil
	}
	if s.links == nil {
		s.links = map[[2]int]string{}
		dir, name := path.Split(partName(s.part.Name))
		if s.book.parts[dir+"_rels/"+name+".rels"] != nil {
			rels, err := s.book.relations(dir + name)
			if err != nil {
				return err
			}
			s.outside = rels.outside
		}
	}
	if file := fileOf(s.outside[e.attr("id")]); file != "" && len(s.links) < maxMerges {
		s.links[[2]int{row, column}] = file
	}
	return nil
}
