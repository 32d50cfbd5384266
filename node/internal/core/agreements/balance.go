package agreements

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// A payment is a proof of performance with an amount, or a step that gave an instalment its day of performance.
// Every version of the kind has both.

// DocProof is the document that holds a payment.
const DocProof = "performance_proof"

// Payment is money that one side has paid.
type Payment struct {
	Step   int    // its place among the standing steps
	Round  int    // the step of the agreement under which it was made, or 0 for the first
	Path   string // of the proof or the instalment, with its slash
	Day    string
	Amount int64
	// Single is true if no other entry can be about the same money.
	Single bool
}

// IsProof tells a proof of performance from a dated instalment.
func (p Payment) IsProof() bool { return strings.HasPrefix(p.Path, "documents/") }

// Instalment is one part of a plan of payments.
type Instalment struct {
	path, due string
	amount    int64
}

// Balance sets the payments and waivers of a case against its last agreement.
type Balance struct {
	Record     *domain.Record
	Payments   []Payment
	Waivers    []Waiver
	LastWaiver int64 // the highest number that one was given
	Round      int
	Plan       []Instalment // by due day; empty unless each has an amount
	Total      int64        // the signed sum, or 0 if the agreement has none
	due        string       // the deadline in force
}

// BalanceOf reads the payments and waivers of a case.
func BalanceOf(def *domain.Definition, r *domain.Record) Balance {
	b, steps, all := Balance{Record: r}, records.StandingSteps(r), Of(def, r)
	b.ReadPlan(termsOf(r, all))
	b.due = all.inForce(r).Text("perform_by")
	b.readWaivers(all)
	for i, e := range steps {
		if at := slices.IndexFunc(all.Signed, func(a Agreement) bool { return a.Step == i }); at > 0 && !all.Signed[at].Corrects {
			b.Round = i
		}
		for _, d := range r.Documents {
			if at := DocumentPath(DocProof, d.N); d.Op == e.Op && d.Type == DocProof && !d.Void && r.Int(at+"amount") > 0 {
				b.Add(Payment{i, b.Round, at, r.Text(at + "performed_on"), r.Int(at + "amount"), marks.OfAny(e) == marks.Payment})
			}
		}
		if marks.OfAny(e) == "" && !status.AwaitsOutcome(e.To) {
			b.readInstalments(steps, i)
		}
	}
	slices.SortStableFunc(b.Payments, func(x, y Payment) int { return cmp.Or(x.Round-y.Round, cmp.Compare(x.Day, y.Day)) })
	return b
}

// termsOf returns the values of a case when the sums of its last agreement were fixed. Sums that no typed paper bears can be amended,
// and so can one that was left out.
func termsOf(r *domain.Record, all Agreements) *domain.Record {
	if len(all.Signed) == 0 {
		return all.inForce(r)
	}
	steps, last := records.StandingSteps(r), all.Last()
	fixed := last.Step
	for i := fixed + 1; i < len(steps) && !last.Typed && !status.AwaitsOutcome(steps[i].To); i++ {
		if corrects(steps[i]) && slices.ContainsFunc(steps[i].Changed, IsTerm) {
			fixed = i
		}
	}
	terms := recordAt(r, fixed)
	if terms.Int("agreed_amount") == 0 {
		terms.Open["agreed_amount"] = all.inForce(r).Int("agreed_amount")
	}
	return terms
}

// recordAt returns the values and the steps of a case up to one of its standing steps.
func recordAt(r *domain.Record, step int) *domain.Record {
	steps := records.StandingSteps(r)
	then := records.Rewind(r, steps, func(i int, _ string) bool { return i > step })
	then.Steps = steps[:step+1]
	return then
}

// ReadPlan takes the sum and its instalments from the values of a case.
func (b *Balance) ReadPlan(terms *domain.Record) {
	b.Plan, b.Total = nil, 0
	for _, path := range domain.Expand(terms, "instalments/*/") {
		b.Plan = append(b.Plan, Instalment{path, terms.Text(path + "due_on"), terms.Int(path + "amount")})
		b.Total += terms.Int(path + "amount")
	}
	slices.SortStableFunc(b.Plan, func(x, y Instalment) int { return cmp.Compare(x.due, y.due) })
	if slices.ContainsFunc(b.Plan, func(i Instalment) bool { return i.amount == 0 }) {
		b.Plan, b.Total = nil, 0
	}
	b.Total = cmp.Or(terms.Int("agreed_amount"), b.Total)
}

// readInstalments adds the instalments that a step says were performed. Saying it again of one corrects what was said.
func (b *Balance) readInstalments(steps []domain.Entry, i int) {
	e := steps[i]
	for _, path := range e.Changed {
		at, dates := strings.CutSuffix(path, "paid_on")
		if !dates && e.Step == "pay" {
			at = path[:strings.LastIndex(path, "/")+1]
		}
		if !strings.HasPrefix(at, "instalments/") || !strings.HasSuffix(at, "/") || records.OpenAfter(b.Record, steps, i, at+"due_on") == nil {
			continue
		}
		day := records.Text(records.OpenAfter(b.Record, steps, i, at+"paid_on"))
		amount, _ := records.OpenAfter(b.Record, steps, i, at+"amount").(int64)
		b.Payments = slices.DeleteFunc(b.Payments, func(p Payment) bool { return p.Path == at && p.Round == b.Round })
		if day == "" {
			continue
		}
		if rest, partly := b.restOf(i, at); partly {
			if amount = min(amount, rest); amount <= 0 {
				continue
			}
		}
		b.Add(Payment{Step: i, Round: b.Round, Path: at, Day: day, Amount: amount})
	}
}

// restOf returns what was still open of an instalment at a step, if proofs had paid anything by then.
func (b *Balance) restOf(i int, item string) (rest int64, partly bool) {
	if !slices.ContainsFunc(b.Payments, func(p Payment) bool { return p.IsProof() && p.Round == b.Round }) {
		return 0, false
	}
	then := recordAt(b.Record, i)
	for _, path := range domain.Expand(then, "instalments/*/") {
		if then.Text(path+"due_on") <= then.Text(item+"due_on") {
			rest += then.Int(path + "amount")
		}
	}
	return rest - b.Paid(), true
}

// Add leaves out a receipt that was filed for an instalment which already counts.
func (b *Balance) Add(p Payment) {
	for i, known := range b.Payments {
		if p.IsProof() && !p.Single && !known.IsProof() && !known.Single && known.Round == p.Round && known.Amount == p.Amount {
			b.Payments[i].Single = true
			return
		}
	}
	b.Payments = append(b.Payments, p)
}

// Paid returns what was paid under the last agreement.
func (b *Balance) Paid() (sum int64) {
	for _, p := range b.Payments {
		if p.Round == b.Round {
			sum += p.Amount
		}
	}
	return sum
}

// Owed returns the signed sum less the payments and waivers. Nothing else says whether money is paid.
func (b *Balance) Owed() int64 { return max(0, b.Total-b.Paid()-b.Waived()) }

// Overpaid returns by how much the payments exceed the signed sum.
func (b *Balance) Overpaid() int64 {
	if b.Total == 0 {
		return 0
	}
	return max(0, b.Paid()-b.Total)
}

// settledOn returns the day from which nothing was owed of the first part of the sum, or "". A waiver counts towards the last part.
func (b *Balance) settledOn(part int64) (day string) {
	for _, p := range b.Payments {
		if p.Round != b.Round {
			continue
		}
		if day, part = p.Day, part-p.Amount; part <= 0 {
			return day
		}
	}
	if b.Owed() > 0 {
		return ""
	}
	for _, w := range b.Waivers {
		day = max(day, w.Day)
	}
	return day
}

// Next returns what has to be paid next, and by when. Payments count towards the oldest instalment first.
func (b *Balance) Next() (due string, amount int64) {
	if b.Owed() == 0 {
		return "", 0
	}
	due, amount = b.due, -b.Paid()
	for _, i := range b.Plan {
		if due, amount = i.due, amount+i.amount; amount > 0 {
			return due, min(amount, b.Owed())
		}
	}
	return due, b.Owed()
}

// Updates returns the values by which the case's instalments and its deadline differ from the payments and waivers.
func (b *Balance) Updates() map[string]any {
	out, sum := map[string]any{}, int64(0)
	if len(b.Plan) == 0 {
		return out
	}
	for _, i := range b.Plan {
		if sum += i.amount; b.Record.Has(i.path+"due_on") && b.settledOn(sum) != b.Record.Text(i.path+"paid_on") {
			out[i.path+"paid_on"] = b.settledOn(sum)
		}
	}
	due, _ := b.Next()
	if due = cmp.Or(due, b.Plan[len(b.Plan)-1].due); due != b.Record.Text("perform_by") {
		out["perform_by"] = due
	}
	return out
}
