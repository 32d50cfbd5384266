package demo

import (
	_ "embed"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

// csvRows reads the rows below the header of a CSV file that is built into the program, so that an error in it is a bug.
func csvRows[T any](file string, read func(cells []string) T) (all []T) {
	rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	if err != nil {
		panic(fmt.Errorf("demo: embedded %T: %w", all, err))
	}
	for _, cells := range rows[1:] {
		all = append(all, read(cells))
	}
	return all
}

// tale is an event from the caller's words to its result. data/README.md describes its columns.
type tale struct {
	unit, kind, line, urgency              string
	from, until                            time.Month // Both are 0 if it can happen in any month.
	title, words, result, question, answer string
}

//go:embed data/events.csv
var eventsFile string

//go:embed data/today.csv
var todayFile string

// tales are drawn for the past and for the trickle. todaysTales have a fixed part in the present and are never drawn.
var tales, todaysTales = csvRows(eventsFile, readTale), csvRows(todayFile, readTale)

func readTale(c []string) tale {
	t := tale{unit: c[0], kind: c[1], line: c[2], urgency: c[3], title: c[5], words: c[6], result: c[7], question: c[8], answer: c[9]}
	if _, err := fmt.Sscanf(c[4], "%d-%d", &t.from, &t.until); c[4] != "" && err != nil {
		panic(fmt.Errorf("demo: the months of %s: %w", t.title, err))
	}
	return t
}

// handler is a station: the end of its code, and the username of its officer.
type handler struct{ suffix, officer string }

// handlers are the stations by the names that the data files use.
var handlers = map[string]handler{
	"enforcement": {"-S01", "station"}, "emergency": {"-S02", "safety"}, "justice": {"-S03", "justice"}, "police": {"-S04", "police"},
	"market": {"-S05", "market"}, "farming": {"-S06", "farming"}, "court": {"-S07", "judge"}, "service": {"-S08", "service"},
	"works": {"-S09", "works"},
}

// byVillage is the unit of an event that its own village handles.
const byVillage = "village"

func (s *seeder) unitCode(unit string) string { return s.box.Organisation() + handlers[unit].suffix }

func (t tale) dispatched() bool { return t.unit == byVillage || handlers[t.unit] != handler{} }

func (t tale) pressing() bool { return t.urgency == "urgent" || t.urgency == "emergency" }

// everyday reports whether the event can come in on any day and sets off no alarm.
func (t tale) everyday() bool { return t.dispatched() && !t.pressing() && t.from == 0 }

func (t tale) inSeason(at int64) bool {
	month := time.UnixMilli(at).In(zone).Month()
	return t.from == 0 || (month-t.from+12)%12 <= (t.until-t.from+12)%12
}

// shuffled returns the tales that keep accepts, in random order.
func (s *seeder) shuffled(from []tale, keep func(tale) bool) []tale {
	out := slices.DeleteFunc(slices.Clone(from), func(t tale) bool { return !keep(t) })
	s.dice.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}

// localTales leaves out the events of stations that the township does not have.
func (s *seeder) localTales() []tale {
	has := map[string]bool{}
	for _, o := range assembly.Of(s.box).Features.MasterData.Organisations().Items {
		has[o.Code] = true
	}
	return slices.DeleteFunc(slices.Clone(tales), func(t tale) bool { return !has[s.unitCode(t.unit)] })
}

// tell gives the fields of an event.
func (s *seeder) tell(t tale, v service.Division, source string) object {
	return object{"title": t.title, "type": t.kind, "line": t.line, "content": t.words, "urgency": t.urgency, "village": v.Code,
		"source": source, "scale": "01", "point": s.pointIn(v), "people/0/name": s.person(), "people/0/phone": s.phone()}
}

func (s *seeder) pointIn(v service.Division) object {
	return object{"lng": v.Lng + s.span(-4000, 4000), "lat": v.Lat + s.span(-4000, 4000)}
}

// outcome is what the unit enters when it has finished.
func (t tale) outcome() service.Input {
	method := "10"
	switch {
	case t.line == "dispute" && t.unit == "justice":
		method = "01"
	case t.line == "dispute":
		method = "02"
	case t.pressing() || t.unit == byVillage:
		method = "09"
	}
	return values(object{"result": t.result, "informed": true, "solved": true, "method": method})
}

// order is what the desk writes when it dispatches the event.
func (t tale) order() string {
	if t.pressing() {
		return "请马上派人，到场后回话。"
	}
	return map[string]string{"dispute": "请听听双方的说法，再约到一起谈。", "hazard": "请查清情况，及时处置。", "livelihood": "请安排人去看，办好后告诉反映人。",
		"appeal": "请了解情况，给反映人一个回音。", "service": "请直接联系反映人。", "enforcement": "请现场核查，依法处理。"}[t.line]
}
