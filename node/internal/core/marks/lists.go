package marks

import (
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// These forms keep a list in the input in which a merge has its clocks. No request can set that input, and no page shows it.

func listOf(e domain.Entry) []string {
	list, _ := e.Inputs["clocks"].([]string)
	return list
}

// tieWord tells a tie from a note that somebody typed with the same mark.
const tieWord = "unchanged"

// Tie returns the open values of a tie, which is a marked note that names another matter. It changes no state, holder or clock.
func Tie(mark Mark, other envelope.RecordID) map[string]any {
	return mark.With(map[string]any{domain.InRecord: other.String(), domain.InClocks: []string{tieWord}})
}

// KeepAnswer adds to a tie the AnswerMark among the parsed values of its step, which it would otherwise replace.
func KeepAnswer(tie, parsed map[string]any) {
	answer, _ := parsed[domain.InClocks].([]string)
	tie[domain.InClocks] = append(answer, tieWord)
}

// TieOf returns the mark of a tie and the matter that it names. The mark is zero for any other entry.
func TieOf(e *domain.Entry) (mark Mark, other envelope.RecordID) {
	if e.Effect != domain.Note || !slices.Contains(listOf(*e), tieWord) {
		return "", other
	}
	other, err := envelope.ParseRecordID(text(e.Inputs["record"]))
	if err != nil {
		return "", other
	}
	return Of(*e), other
}

// Succession is what a restatement says by which work passes on.
type Succession struct {
	Mark     Mark
	From, To string // account IDs or organisation codes
	Loans    []Loan // all that stand afterwards
}

// Loan says that the holder stands in a field of a record in place of its owner.
type Loan struct{ Path, Owner, Holder string }

// Values returns the open values of the restatement.
func (s Succession) Values() map[string]any {
	list := []string{s.From, s.To}
	for _, loan := range s.Loans {
		list = append(list, loan.Path+" "+loan.Owner+" "+loan.Holder)
	}
	return s.Mark.With(map[string]any{domain.InClocks: list})
}

// SuccessionOf reads what Values wrote.
func SuccessionOf(e domain.Entry) (Succession, bool) {
	mark, list := Of(e), listOf(e)
	if len(list) < 2 || mark != HandedOver && mark != Covered && mark != HandedBack {
		return Succession{}, false
	}
	s := Succession{Mark: mark, From: list[0], To: list[1]}
	for _, line := range list[2:] {
		if words := strings.Fields(line); len(words) == 3 {
			s.Loans = append(s.Loans, Loan{words[0], words[1], words[2]})
		}
	}
	return s, true
}

// DossierPass returns the open values of the note that passes an edition of a dossier.
func DossierPass(edition string) map[string]any {
	return DossierPassed.With(map[string]any{domain.InClocks: []string{edition}})
}

// PassedEdition reads what DossierPass wrote.
func PassedEdition(e domain.Entry) (edition string, passes bool) {
	if list := listOf(e); Of(e) == DossierPassed && len(list) == 1 {
		return list[0], true
	}
	return "", false
}

// SetCauses names the messages of a source that raised the level of a matter, or that no longer count.
func SetCauses(open map[string]any, causes ...string) { open[domain.InClocks] = causes }

// CausesOf reads what SetCauses wrote.
func CausesOf(e domain.Entry) []string { return listOf(e) }

const monthLayout = "2006-01"

// SetMonth gives the first step of a digest the month in which its case came up.
func SetMonth(open map[string]any, month time.Time) {
	open[domain.InClocks] = []string{month.Format(monthLayout)}
}

// MonthOf reads what SetMonth wrote, as the start of that month in a zone.
func MonthOf(e domain.Entry, zone *time.Location) (month time.Time, ok bool) {
	list := listOf(e)
	if len(list) == 0 {
		return month, false
	}
	month, err := time.ParseInLocation(monthLayout, list[0], zone)
	return month, err == nil
}
