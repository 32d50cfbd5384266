package manual

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

var (
	// A bare "level 3" is not matched, because it is also a grade of the security inspection.
	rulesLevel = regexp.MustCompile(`(?i)rules levels?|(newer|new|older) rules|(from|below|before|to|at|needs?) level \d|` +
		`规则级别|级规则|新规则`)
	untested = regexp.MustCompile(`(?i)\b(not|never|nothing has) (yet )?(been )?(tried|tested)|\bno [^.]* (was|were) (tried|tested)|` +
		`(没有|从未)[^，。；|]*(试过|测过|连过|联调过|运行过)`)
	linkTarget = regexp.MustCompile(`\]\([^)]*\)`)
)

//test:lint
func TestRulesLevelsAreOnTheUpgradePageAlone(t *testing.T) {
	t.Parallel()
	var want []string
	for level := envelope.BaselineLevel; level <= envelope.Level; level++ {
		want = append(want, strconv.Itoa(level))
	}
	for _, lang := range Languages {
		var listed []string
		for _, s := range sectionsAbout(t, lang, rulesLevel) {
			switch {
			case s.page == "upgrade.md" && rulesLevel.MatchString(s.heading):
				listed = append(listed, s.firstColumn(t)...)
			case s.page != "upgrade.md" && s.heading != "county level N":
				t.Errorf("%s/%s says %q under %q; move it to the table in upgrade.md", lang, s.page, s.match, s.heading)
			}
		}
		if listed = slices.Compact(listed); !slices.Equal(listed, want) {
			t.Errorf("%s/upgrade.md lists the levels %v, want %v", lang, listed, want)
		}
	}
}

//test:lint
func TestWhatWasNeverTestedIsInOneTable(t *testing.T) {
	t.Parallel()
	for _, lang := range Languages {
		tables := 0
		for _, s := range sectionsAbout(t, lang, untested) {
			if s.page != "machine.md" || !untested.MatchString(s.heading) {
				t.Errorf("%s/%s says %q under %q; move it to the table in machine.md", lang, s.page, s.match, s.heading)
			} else if len(s.firstColumn(t)) > 0 {
				tables++
			}
		}
		if tables != 1 {
			t.Errorf("%s/machine.md has %d tables of what was never tested, want 1", lang, tables)
		}
	}
}

// A mention is a section of a page, with the words in it that matched a topic.
type mention struct{ page, heading, body, match string }

func sectionsAbout(t *testing.T, lang string, topic *regexp.Regexp) (found []mention) {
	headingMark := regexp.MustCompile(`(?m)^#+ `)
	for _, file := range files(t, lang) {
		text, err := sources.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, part := range headingMark.Split(linkTarget.ReplaceAllString(string(text), "]"), -1) {
			if match := topic.FindString(part); match != "" {
				heading, body, _ := strings.Cut(part, "\n")
				found = append(found, mention{path.Base(file), heading, body, match})
			}
		}
	}
	return found
}

// firstColumn returns the first cell of each row of the section's only table.
func (m mention) firstColumn(t *testing.T) (cells []string) {
	parts := strings.Split(m.body, "\n|---")
	if len(parts) != 2 {
		t.Fatalf("%s has %d tables under %q, want 1", m.page, len(parts)-1, m.heading)
	}
	for _, row := range regexp.MustCompile(`(?m)^\| (.*?) \|`).FindAllStringSubmatch(parts[1], -1) {
		cells = append(cells, row[1])
	}
	return cells
}
