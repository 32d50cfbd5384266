package domain

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// From LevelShiftDesk on, any step may have the input InShift: the id of the shift under which its author acted as a duty officer.
const (
	LevelShiftDesk = 5
	InShift        = "_shift"
)

// ShiftOf returns that input, or "" if the operation has none that its level knows.
func ShiftOf(op *envelope.Operation) string {
	if op.Level < LevelShiftDesk {
		return ""
	}
	return input(op, InShift)
}

// DutyLoad is how much one person was on duty: shifts, those over a night,
// and those on days that others had off.
type DutyLoad struct {
	User                    string // id of the account
	Shifts, Nights, OffDays int
}

// DutyLoads counts the shifts of everybody who stands in one, the most
// burdened first, so that the next roster can be fair. worked tells whether a
// date is a working day. Leaders lead every day and are not compared.
func DutyLoads(shifts []*Record, worked func(date string) bool) []DutyLoad {
	loads := map[string]*DutyLoad{}
	for _, r := range shifts {
		if r.State == "cancelled" {
			continue
		}
		for _, user := range r.List(FieldAssigned) {
			l := loads[user]
			if l == nil {
				l = &DutyLoad{User: user}
				loads[user] = l
			}
			l.Shifts++
			if slot := r.Text("slot"); slot == "night" || slot == "full" {
				l.Nights++
			}
			if !worked(r.Text("date")) {
				l.OffDays++
			}
		}
	}
	out := make([]DutyLoad, 0, len(loads))
	for _, l := range loads {
		out = append(out, *l)
	}
	slices.SortFunc(out, func(a, b DutyLoad) int {
		return cmp.Or(b.OffDays-a.OffDays, b.Nights-a.Nights, b.Shifts-a.Shifts, cmp.Compare(a.User, b.User))
	})
	return out
}
