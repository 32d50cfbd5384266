package household

import (
	"fmt"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// The record type of a list, and the step that stores an observation.
const (
	Kind     = "evacuation"
	StepTick = "tick"
)

// Inputs returns the declared and the reserved inputs of the step that stores an observation. Rules level 3 freezes the
// declared ones, so the rest travels in reserved inputs, which every release folds.
func Inputs(line int, o Observation) (declared, reserved map[string]any) {
	declared, reserved = map[string]any{"line": line, "state": o.Saw, "who": o.Who}, map[string]any{}
	if o.At != 0 {
		declared["start"] = o.At
	}
	switch o.Saw {
	case Returned:
		declared["state"], reserved = Open, marks.HouseholdReturned.Values()
	case Moved:
		declared["people"] = o.People
		if o.Empty {
			reserved = marks.HouseEmpty.Values()
		}
	}
	if o.ID != "" {
		reserved[domain.InReason] = o.ID
	}
	if len(o.Replaces) > 0 {
		reserved[domain.InQuote] = o.Replaces
	}
	return declared, reserved
}

// Observations returns those that had reached a list by a time, for each of its lines.
func Observations(list *domain.Record, until int64) map[int][]Observation {
	lines, known := map[int][]Observation{}, map[string]bool{}
	for _, e := range list.Appended {
		if e.Step != StepTick || e.At > until {
			continue
		}
		line, _ := e.Inputs["line"].(int64)
		o := observationOf(e)
		if key := fmt.Sprint(line, "/", o.Who, "/", o.ID); !known[key] { // One that was sent twice counts once.
			known[key], lines[int(line)] = true, append(lines[int(line)], o)
		}
	}
	return lines
}

func observationOf(e domain.Entry) Observation {
	o := Observation{ID: records.Text(e.Inputs["reason"]), Who: records.Text(e.Inputs["who"]), Saw: records.Text(e.Inputs["state"]),
		Empty: marks.Of(e) == marks.HouseEmpty, At: records.Happened(e), Arrived: e.At}
	o.People, _ = e.Inputs["people"].(int64)
	o.Replaces, _ = e.Inputs["quote"].([]string)
	if marks.Of(e) == marks.HouseholdReturned {
		o.Saw = Returned
	}
	if o.ID == "" { // This id sorts one person's ticks of the same millisecond as they were sent.
		o.ID, o.Implicit = fmt.Sprintf("%x-%x-%012x", e.Op.Origin[:4], e.Op.Incarnation, e.Op.Seq), len(o.Replaces) == 0
	}
	return o
}
