package duty

import (
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/roster"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// AbsenceInput says who is away on which days, and who stands in.
type AbsenceInput struct {
	Person  string `json:"person"`
	StandIn string `json:"stand_in"`
	From    string `json:"from"`   // the first day, as 2026-09-16
	To      string `json:"to"`     // the last day
	Reason  string `json:"reason"` // a code of the table swap_reason
}

// ShiftsGiven counts the shifts that a stand-in got.
type ShiftsGiven struct {
	Shifts int `json:"shifts"`
}

var leaders = route.Right{Permission: "swap_shifts", Who: []string{domain.RoleLeader}}

var absenceRoute = route.Route{Right: leaders, Method: route.Post, Path: "/duty/absences", ID: "giveShifts",
	Repeat: route.Answer, Summary: "Give a person's shifts between two days to a stand-in"}

func (b *Duty) giveShifts(c *route.Call, in AbsenceInput) (ShiftsGiven, error) {
	from, err := time.ParseInLocation(time.DateOnly, in.From, records.Local)
	if err != nil {
		return ShiftsGiven{}, errs.Wrong("from", "bad_date", "请填写第一天", "Give the first day.")
	}
	to, err := time.ParseInLocation(time.DateOnly, in.To, records.Local)
	if err != nil || to.Before(from) {
		return ShiftsGiven{}, errs.Wrong("to", "bad_date", "请填写最后一天，不能早于第一天", "Give a last day that is not before the first.")
	}
	n, err := roster.Of(b.app).GiveShifts(c.Context, c.Caller,
		roster.Absence{Person: in.Person, StandIn: in.StandIn, From: from.UnixMilli(), To: to.Add(day).UnixMilli(), Reason: in.Reason})
	if err == nil && n == 0 {
		err = errs.Wrong("person", "no_shifts", "这几天没有此人的班次", "This person has no shift on these days.")
	}
	return ShiftsGiven{n}, err
}
