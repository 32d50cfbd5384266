package agreements

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// A round lasts from the acceptance of a case, or from mediating it again, until the next one begins. Reports count each round like
// a case of its own, so that no later round changes the months of an earlier one.

func isCase(def *domain.Definition) bool { return def.ID == records.KindMediation }

// reopens reports whether a step begins a further round. A township that takes over an ended case mediates it again.
func reopens(e domain.Entry) bool {
	if e.Effect == domain.TakeOver {
		return status.AwaitsOutcome(e.To) && !status.AwaitsOutcome(e.From)
	}
	return e.To == "mediating" && slices.Contains([]string{"breached", "confirmation_refused", "failed", "terminated"}, e.From)
}

// corrects reports whether a step puts values right, and is no work on the case.
func corrects(e domain.Entry) bool { return e.Effect == domain.Amend || e.Effect == domain.Restate }

// Sum returns the sum on the paper of a case's last agreement, or the one that its register gave.
func Sum(def *domain.Definition, r *domain.Record) int64 {
	if !isCase(def) {
		return 0
	}
	var b Balance
	b.ReadPlan(termsOf(r, Of(def, r)))
	return b.Total
}

// Rounds returns what a case adds to the reports, without its deadlines. It is empty for any other record, and until it is accepted.
func Rounds(def *domain.Definition, r *domain.Record) (out []report.Case) {
	if !isCase(def) {
		return nil
	}
	var counted, previous int64
	for _, round := range roundsOf(r) {
		c, counts := round.read()
		if !counts {
			continue
		}
		if c.Outcome == "written" || c.Outcome == "oral" {
			sum := Sum(def, recordAt(r, round.last))
			if counted == 0 {
				c.Amount = sum
			} else if sum != previous { // The same sum again only gives more time.
				c.Amount = max(0, round.paidBefore(def)+sum-counted)
			}
			counted, previous = counted+c.Amount, sum
		}
		out = append(out, c)
	}
	return out
}

type round struct {
	record      *domain.Record
	steps       []domain.Entry // all standing ones of the case
	first, last int
}

func roundsOf(r *domain.Record) (out []round) {
	steps := records.StandingSteps(r)
	for i, e := range steps {
		if i == 0 || reopens(e) {
			out = append(out, round{record: r, steps: steps, first: i})
		}
		out[len(out)-1].last = i
	}
	return out
}

// after returns the round as it stood after a step, with the corrections that were made since.
func (o round) after(step int) *domain.Record {
	then := records.Rewind(o.record, o.steps, func(i int, _ string) bool { return i > step && !corrects(o.steps[i]) })
	if then.Steps = o.steps[o.first : step+1]; o.first > 0 {
		then.Import = ""
	}
	return then
}

// lastStep returns the place of the round's last step that matches, or -1.
func (o round) lastStep(matches func(domain.Entry) bool) int {
	for i := o.last; i >= o.first; i-- {
		if matches(o.steps[i]) {
			return i
		}
	}
	return -1
}

func (o round) read() (report.Case, bool) {
	whole := o.after(o.last)
	c, counts := report.CaseOf(whole, 0)
	if !counts {
		return c, false
	}
	if c.Ended == 0 {
		c.Outcome = "" // It may be that of the round before.
	}
	if whole.Import != "" { // The register dates its acceptance, whatever is agreed after the step that took it up here.
		imported, _ := report.CaseOf(o.after(min(1, o.last)), 0)
		c.Accepted = cmp.Or(imported.Accepted, c.Accepted)
	}
	o.dateAgreement(&c, whole)

	// Who takes part counts as it stood when the month of the acceptance ended.
	monthEnd := report.MonthOf(c.Accepted).To()
	if step := max(o.first, o.lastStep(func(e domain.Entry) bool { return e.At < monthEnd })); step < o.last {
		then, _ := report.CaseOf(o.after(step), 0)
		c.Parties, c.People, c.Scale = then.Parties, then.People, then.Scale
	}
	if closing := o.lastStep(recordsPrevention); closing >= 0 {
		c.PreventedAt = o.steps[closing].At
	} else if o.first > 0 {
		c.Prevented, c.Crime, c.Petition = false, false, false
	}
	if o.first > 0 { // These values are left from an earlier round.
		c.Screened = false
		if o.lastStep(func(e domain.Entry) bool { return e.To == "confirmed" }) < 0 {
			c.Confirmed = 0
		}
	}
	if o.last < len(o.steps)-1 {
		c.Performed = 0
	}
	return c, true
}

func recordsPrevention(e domain.Entry) bool {
	return e.Effect == domain.Move && ChangesUnder(e, "prevented")
}

// dateAgreement ends a round on the day on which its agreement was signed, which may be before the day on which that was recorded.
func (o round) dateAgreement(c *report.Case, whole *domain.Record) {
	signing := o.lastStep(func(e domain.Entry) bool { return e.Step == "agree_written" || e.Step == "agree_oral" })
	day, err := clock.ParseDay(whole.Text("agreed_on"))
	if signing < 0 || err != nil || day >= clock.DayOf(c.Ended) {
		return
	}
	if o.first > 0 && o.lastStep(func(e domain.Entry) bool { return slices.Contains(e.Changed, "agreed_on") }) < signing {
		return // The date is that of the agreement before.
	}
	if o.first == 0 && day < clock.DayOf(c.Accepted) { // The whole case was entered afterwards.
		c.Accepted = day.Start()
	}
	c.Ended = max(c.Accepted, day.Start())
}

// paidBefore sums the payments under the agreements of earlier rounds.
func (o round) paidBefore(def *domain.Definition) (sum int64) {
	ending := o.lastStep(func(e domain.Entry) bool { return status.AwaitsOutcome(e.To) }) + 1
	for _, p := range BalanceOf(def, o.record).Payments {
		if p.Step < ending {
			sum += p.Amount
		}
	}
	return sum
}
