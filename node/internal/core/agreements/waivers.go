package agreements

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// The names of the custom entries that record a waiver and take it back. Both have the key "number".
const (
	EntryWaiver     = "mediation.waiver"
	EntryWaiverVoid = "mediation.waiver_void"
)

// Waiver is money that the side to which it is owed has given up.
type Waiver struct {
	Number int64 // from 1 within the case
	Round  int   // as in Payment
	Day    string
	Amount int64
}

// readWaivers adds those that were not voided.
func (b *Balance) readWaivers(all Agreements) {
	var void []int64
	for _, e := range b.Record.Appended {
		name := e.CustomName()
		if name != EntryWaiver && name != EntryWaiverVoid {
			continue
		}
		said := &domain.Record{Open: e.CustomValues()}
		if name == EntryWaiverVoid {
			void = append(void, said.Int("number"))
			continue
		}
		b.LastWaiver = max(b.LastWaiver, said.Int("number"))
		round := all.roundAfter(int(said.Int("agreement")))
		b.Waivers = append(b.Waivers, Waiver{said.Int("number"), round, said.Text("day"), said.Int("amount")})
	}
	b.Waivers = slices.DeleteFunc(b.Waivers, func(w Waiver) bool { return slices.Contains(void, w.Number) })
}

// roundAfter returns the round that held once n agreements were concluded. A correction begins none.
func (all Agreements) roundAfter(n int) (round int) {
	for i, a := range all.Signed[:max(0, min(n, len(all.Signed)))] {
		if i > 0 && !a.Corrects {
			round = a.Step
		}
	}
	return round
}

// Waived returns what was given up under the last agreement.
func (b *Balance) Waived() (sum int64) {
	for _, w := range b.Waivers {
		if w.Round == b.Round {
			sum += w.Amount
		}
	}
	return sum
}
