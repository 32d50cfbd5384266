package rewards

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Tariff is what a tenant pays, in fen.
type Tariff struct {
	Report    int64 `json:"report" required:"true"`
	Danger    int64 `json:"danger" required:"true"`    // a report of a hazard or a dispute
	Important int64 `json:"important" required:"true"` // an emergency, or what the desk marked so
	Simple    int64 `json:"simple" required:"true"`    // these four: a case by its difficulty, shared by its mediators
	Ordinary  int64 `json:"ordinary" required:"true"`
	Difficult int64 `json:"difficult" required:"true"`
	Major     int64 `json:"major" required:"true"`
	Cap       int64 `json:"cap" required:"true"`    // for one person in a month
	Budget    int64 `json:"budget" required:"true"` // of the year
}

// proposed is a tariff to begin with; the amounts are ours, not law.
var proposed = Tariff{5_00, 15_00, 50_00, 50_00, 100_00, 300_00, 800_00, 1500_00, 100_000_00}

const mostMoney = 100_000_000_00

func (t Tariff) grades() map[string]int64 {
	return map[string]int64{"report": t.Report, "danger": t.Danger, "important": t.Important,
		"simple": t.Simple, "ordinary": t.Ordinary, "difficult": t.Difficult, "major": t.Major}
}

func (t Tariff) check() error {
	all := append(slices.Collect(maps.Values(t.grades())), t.Cap, t.Budget)
	if slices.Min(all) < 0 || slices.Max(all) > mostMoney || t.Cap == 0 || t.Budget == 0 {
		return errs.Wrong("tariff", "bad_tariff", "金额须在 0 至 1 亿元之间，封顶和预算不能为 0",
			"Amounts lie between 0 and 100 million yuan; cap and budget are not 0.")
	}
	return nil
}

// RewardLine is what one person gets for one matter.
type RewardLine struct {
	Matter string `json:"matter"`
	Number string `json:"number"`
	Title  string `json:"title,omitempty"` // added when the line is shown, and never stored
	Person string `json:"person"`          // an account
	Case   bool   `json:"case"`            // else a report
	Grade  string `json:"grade" enum:"report,danger,important,simple,ordinary,difficult,major"`
	Amount int64  `json:"amount"`
	Alike  bool   `json:"alike"`            // they reported the same type at that place within a week
	Struck string `json:"struck,omitempty"` // why it is not paid
	// Dossier says how the check of a case stands now, and DossierText says it in words. Neither is stored.
	Dossier     string `json:"dossier,omitempty" enum:"unfiled,waits,changed,returned,passed"`
	DossierText string `json:"dossier_text,omitempty"`
}

// list is a month as its attachment has it.
type list struct {
	Tariff Tariff       `json:"tariff"`
	Lines  []RewardLine `json:"lines"`
}

// RewardPerson is what one person gets for a month.
type RewardPerson struct {
	Account string       `json:"account"`
	Name    string       `json:"name"`
	Unit    string       `json:"unit"`
	Reports int64        `json:"reports"`
	Cases   int64        `json:"cases"`
	Earned  int64        `json:"earned"`
	Paid    int64        `json:"paid"`  // what the cap leaves of it
	Lines   []RewardLine `json:"lines"` // for the centre and that person; the justice office gets those of cases
	home    string       // the code of Unit
}

func (l *list) people() (out []RewardPerson, total int64) {
	out, places := []RewardPerson{}, map[string]int{}
	for _, line := range l.Lines {
		if _, known := places[line.Person]; !known {
			places[line.Person], out = len(out), append(out, RewardPerson{Account: line.Person})
		}
		p := &out[places[line.Person]]
		switch p.Lines = append(p.Lines, line); {
		case line.Struck != "":
		case line.Case:
			p.Cases, p.Earned = p.Cases+1, p.Earned+line.Amount
		default:
			p.Reports, p.Earned = p.Reports+1, p.Earned+line.Amount
		}
	}
	for i := range out {
		out[i].Paid = min(out[i].Earned, l.Tariff.Cap)
		total += out[i].Paid
	}
	return out, total
}

// linesOf says who gets what for a verified report or a case with an agreement. Those who
// report by their office get nothing, nor does what was over before it was imported.
func (t Tariff) linesOf(r *domain.Record) (out []RewardLine) {
	line := RewardLine{Matter: r.ID.String(), Number: r.Number, Case: r.Definition.ID == records.KindMediation}
	people, role := []string{r.CreatedBy.String()}, r.Author().Role
	agreedHere := slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return strings.HasPrefix(e.To, "agreed_") && e.From != e.To && r.AuthorOf(e).Role != domain.RoleBox
	})
	switch {
	case line.Case && agreedHere:
		people, line.Grade = status.Mediators(r), cmp.Or(r.Text("difficulty"), "ordinary")
	case line.Case || role != domain.RoleGridMember && role != domain.RoleVillageCadre:
		return nil
	case r.Open["important"] == true || records.IsEmergency(r):
		line.Grade = "important"
	case r.Definition.ID != records.KindEvent || r.Text("type") == "02" || r.Has("dispute_type"):
		line.Grade = "danger"
	default:
		line.Grade = "report"
	}
	left := t.grades()[line.Grade]
	for i, person := range people {
		line.Person, line.Amount = person, left/int64(len(people)-i)
		left, out = left-line.Amount, append(out, line)
	}
	return out
}
