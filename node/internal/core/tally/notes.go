package tally

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// Gap is a column of the table of disputes that an imported register may say nothing about.
type Gap struct {
	Column string
	Figure string // counts the imported agreements without a value
	zh, en string
}

// Gaps are shown as unknown instead of 0 while such an agreement falls into the period.
var Gaps = []Gap{
	{"amount", "amount_unknown", "%d 件导入的协议没有登记金额。", "No amount on record: %d imported."},
	{"performed", "performance_unknown", "%d 件导入的协议履行情况不明。", "Performance unknown: %d imported."},
	{"confirmed", "confirmation_unknown", "%d 件导入的协议没有登记是否经司法确认。", "Confirmation not on record: %d imported."},
}

// GapOf returns the gap of a figure, or nil.
func GapOf(id string) *Gap {
	if at := slices.IndexFunc(Gaps, func(g Gap) bool { return figure.OfColumn(g.Column) == id }); at >= 0 {
		return &Gaps[at]
	}
	return nil
}

// Note says how many matters a total could not place, or leaves out although a reader would look for them. It is "" if there are none.
func (r *Reader) Note(q Query, lang string) string {
	var notes []string
	say := func(id string, days figure.Period, zh, en string) {
		if !slices.Contains(r.counted, id) { // The sums of the last release are served during a recount.
			return
		}
		if n := r.Sum(Query{Figure: id, Period: days, Tenant: q.Tenant, Kind: q.Kind}).N; n > 0 {
			notes = append(notes, health.Say(zh, en, n).In(lang))
		}
	}
	if gap := GapOf(q.Figure); gap != nil {
		say(gap.Figure, q.Period, gap.zh, gap.en)
	}
	today := clock.DayOf(r.AsOf)
	switch q.Figure {
	case "closed":
		say("imported_closed", q.Period, "其中 %d 件是导入的，本机没有办结日期，按台账里最后一个日期计入。",
			"Imported without a closing date, and counted on the last date in their register: %d.")
		fallthrough
	case "reported", figure.OfColumn("new"):
		// Such a matter may belong to any period that began before its import.
		say("imported_undated", figure.Period{From: q.From, To: today}, "另有 %d 件导入的事项没有日期，未计入。",
			"Imported without any date, and not counted: %d.")
	case "on_time":
		if q.Has(today) && q.From > 0 {
			say("overdue", figure.Period{To: q.From - 1}, "另有 %d 件此前已超期。", "Overdue from earlier: %d.")
		}
	}
	return strings.Join(notes, " ")
}

// Text writes the sum of a query. It is a dash where a zero would only mean that nothing is known.
func (r *Reader) Text(q Query, sum figure.Value) string {
	if sum.N == 0 && GapOf(q.Figure) != nil && r.Note(q, "") != "" {
		return "—"
	}
	return r.Figure(q.Figure).Text(sum)
}
