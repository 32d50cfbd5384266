package evacuation

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// household is one line of a danger zone.
type household struct {
	name, remark string
	people       int64
}

// householdLine reads "12号 楼某某，3，138…". Commas and tabs part the columns, as a table pasted from a sheet has them.
// Without those, the count needs its word: "12号 楼某某 3人".
var householdLine = regexp.MustCompile(`^(.+?)(?:\s*[,、\t]\s*(\d{1,3})\s*[人口]?|\s+(\d{1,3})\s*[人口])(?:[,、\s]+(.*))?$`)

// parseHouseholds returns the households of a text, or the number of the first line that has no count.
func parseHouseholds(text string) (all []household, badLine int) {
	for i, line := range strings.Split(norm.NFKC.String(text), "\n") {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		m := householdLine.FindStringSubmatch(line)
		if m == nil {
			return nil, i + 1
		}
		people, _ := strconv.ParseInt(m[2]+m[3], 10, 64) // These are digits.
		all = append(all, household{name: m[1], people: people, remark: m[4]})
	}
	return all, 0
}

// checkHouseholds finds a slip when it is typed, and not in the night of the flood.
func checkHouseholds(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	for _, text := range d.Values.Text {
		if d.Def.ID != kindZone || text.Path != fieldHouseholds {
			continue
		}
		if _, line := parseHouseholds(text.Value); line > 0 {
			wrong.Add(fieldHouseholds, "no_count", fmt.Sprintf("第 %d 行看不出人数。请写成：12号 楼某某，3，13800000000", line),
				fmt.Sprintf("Line %d has no number of people. Write it as: House 12, 3, 13800000000", line))
		}
	}
}

const (
	stateMoved = "moved"
	stateOpen  = "open"
)

// tick is the last word on a household.
type tick struct {
	state, who string
	people, at int64
}

// ticksOf returns the tick of each line that was made last, whenever it arrived.
func ticksOf(list *domain.Record) map[int64]tick {
	ticks := map[int64]tick{}
	for _, e := range list.Appended {
		line, _ := e.Inputs["line"].(int64)
		people, _ := e.Inputs["people"].(int64)
		if at := records.Happened(e); e.Step == stepTick && at >= ticks[line].at {
			ticks[line] = tick{records.Text(e.Inputs["state"]), records.Text(e.Inputs["who"]), people, at}
		}
	}
	return ticks
}
