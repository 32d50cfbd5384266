package lists

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Registers write several people of a matter into one cell, or on rows of
// their own beside merged cells. A form has an entry for each.

// andOthers is how registers leave out the rest of a crowd.
var andOthers = regexp.MustCompile(`等\s*\d*\s*[余多]?[人名户]`)

var (
	// betweenSides is how one cell names both sides: 冯雅琴诉冯建林.
	betweenSides = regexp.MustCompile(`^(\p{Han}{2,4})(?:[诉与]| +| *[-—–]+ *)(\p{Han}{2,})$`)
	// brokenRemark is a remark in brackets on a line of its own.
	brokenRemark = regexp.MustCompile(`\s*\n\s*([(（])`)
)

// nameMarks part the names in one cell.
func nameMarks(r rune) bool { return strings.ContainsRune("、，,；;\n", r) }

// splitParties gives every name of a cell an entry of its own. Two names in
// the only column of people are the two sides.
func (in *intake) splitParties(v map[string]any) {
	for group, sides := range partyNames {
		for n := range sides {
			path := entryPath(group, n)
			if andOthers.MatchString(records.Text(v[path+"name"])) {
				in.crowds++
			}
			cell := brokenRemark.ReplaceAllString(records.Text(v[path+"name"]), "$1")
			if n == 0 && !slices.Contains(in.mapped, entryPath(group, 1)+"name") {
				cell = betweenSides.ReplaceAllString(cell, "$1、$2")
			}
			names := strings.FieldsFunc(cell, nameMarks)
			if len(names) == 1 {
				v[path+"name"] = names[0]
			}
			if len(names) < 2 {
				continue
			}
			phones := strings.FieldsFunc(records.Text(v[path+"phone"]), nameMarks)
			v[path+"name"] = strings.TrimSpace(names[0])
			if len(phones) == len(names) {
				v[path+"phone"] = phones[0]
			}
			for i, name := range names[1:] {
				side := n
				if i == 0 && n == 0 && !slices.Contains(in.mapped, entryPath(group, 1)+"name") {
					side = 1
				}
				person := map[string]any{"name": strings.TrimSpace(name), "role": sides[side].role}
				if len(phones) == len(names) {
					person["phone"] = phones[i+1]
				}
				addEntry(v, group, person)
			}
		}
	}
}

func entryPath(group string, n int) string { return fmt.Sprintf("%s/%d/", group, n) }

// addEntry puts another entry behind those of a group.
func addEntry(v map[string]any, group string, entry map[string]any) {
	next := 0
	for path := range v {
		rest, ok := strings.CutPrefix(path, group+"/")
		index, _, _ := strings.Cut(rest, "/")
		if n, err := strconv.Atoi(index); ok && err == nil {
			next = max(next, n+1)
		}
	}
	for key, value := range entry {
		v[entryPath(group, next)+key] = value
	}
}

// continueRow adds the people of a row whose other cells are merged with the
// row above it to the matter of that row.
func continueRow(above *sheet.Record, row sheet.Record) {
	above.Errors = append(above.Errors, row.Errors...)
	entries := map[string]map[string]any{}
	for path, value := range row.Values {
		at := strings.LastIndexByte(path, '/')
		if at < 0 {
			continue
		}
		if entries[path[:at]] == nil {
			entries[path[:at]] = map[string]any{}
		}
		entries[path[:at]][path[at+1:]] = value
	}
	for _, owner := range slices.Sorted(maps.Keys(entries)) {
		group, index, _ := strings.Cut(owner, "/")
		if n, err := strconv.Atoi(index); err == nil && n < len(partyNames[group]) && entries[owner]["role"] == nil {
			entries[owner]["role"] = partyNames[group][n].role
		}
		addEntry(above.Values, group, entries[owner])
	}
}
