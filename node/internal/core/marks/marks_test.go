package marks

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

type open = map[string]any

// noteWith returns the entry that the fold makes of a note with some open values.
func noteWith(values open) domain.Entry {
	e := domain.Entry{Effect: domain.Note, Inputs: open{}}
	for path, value := range values {
		e.Inputs[strings.TrimPrefix(path, "_")] = value
	}
	return e
}

func set(write func(open)) open {
	values := open{}
	write(values)
	return values
}

// TestFormsAreThoseOfTheBaseline pins what release 0.5 writes and reads.
func TestFormsAreThoseOfTheBaseline(t *testing.T) {
	t.Parallel()
	other, march := envelope.RecordID{1}, time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	covered := Succession{Mark: Covered, From: "a", To: "b", Loans: []Loan{{"assigned", "a", "b"}}}
	answer := AnswerMark{State: AnswerSent, Shared: true, After: 3}
	tieWithAnswer := Tie(Alongside, other)
	KeepAnswer(tieWithAnswer, set(answer.Set))
	for _, c := range []struct {
		written, stored open
		read            func(domain.Entry) string
		want            string
	}{
		{Held.Values(), open{"_relation": "held"}, func(e domain.Entry) string { return string(Of(e)) }, "held"},
		{Tie(Split, other), open{"_relation": "split_to", "_record": other.String(), "_clocks": []string{"unchanged"}},
			func(e domain.Entry) string { return fmt.Sprintln(TieOf(&e)) }, fmt.Sprintln(Split, other)},
		{tieWithAnswer, open{"_relation": "converted_alongside", "_record": other.String(),
			"_clocks": []string{"after_3", "answer_sent", "shared", "unchanged"}},
			func(e domain.Entry) string { return fmt.Sprint(AnswerOf(e)) }, fmt.Sprint(answer)},
		{covered.Values(), open{"_relation": "covered", "_clocks": []string{"a", "b", "assigned a b"}},
			func(e domain.Entry) string { return fmt.Sprint(SuccessionOf(e)) }, fmt.Sprint(covered, true)},
		{DossierPass("changes_7"), open{"_relation": "dossier_passed", "_clocks": []string{"changes_7"}},
			func(e domain.Entry) string { return fmt.Sprintln(PassedEdition(e)) }, "changes_7 true\n"},
		{set(func(o open) { SetCauses(o, "x", "y") }), open{"_clocks": []string{"x", "y"}},
			func(e domain.Entry) string { return fmt.Sprint(CausesOf(e)) }, "[x y]"},
		{set(func(o open) { SetMonth(o, march.AddDate(0, 0, 9)) }), open{"_clocks": []string{"2026-03"}},
			func(e domain.Entry) string { return fmt.Sprint(MonthOf(e, time.UTC)) }, fmt.Sprint(march, true)},
		{Closure("t", "u"), open{"_alias": []string{"closure", "t", "u"}},
			func(e domain.Entry) string { return fmt.Sprintln(BeforeClosure(&e)) }, "t u true\n"},
	} {
		if got := c.read(noteWith(c.stored)); !reflect.DeepEqual(c.written, c.stored) || got != c.want {
			t.Errorf("%v is written as %v, and read as %q", c.stored, c.written, got)
		}
	}
}

func TestACopiedAdditionKeepsItsWords(t *testing.T) {
	t.Parallel()
	from := &domain.Record{Number: "枫1号", Definition: envelope.DefinitionRef{ID: "event"}}
	for kind, want := range map[string]string{"event": "归并件 枫1号 的补充：又漏了", "petition": "原件 枫1号 的补充：又漏了"} {
		note := CopiedAddition(from, &domain.Record{Definition: envelope.DefinitionRef{ID: kind}}, "又漏了")
		if number, words, isCopy := CutCopiedAddition(want); note != want || !isCopy || number != from.Number || words != "又漏了" {
			t.Errorf("%q is written as %q, and read as %q and %q", want, note, number, words)
		}
	}
}

func TestTheReasonsWithAStandInAreThoseOfTheBaseline(t *testing.T) {
	t.Parallel()
	const baseline = "map[callout_reply:outer_added callout_stray:outer_added callout_telephone:manual conversion_refused:outer_added " +
		"danger:manual household_stays:manual late_tick:added platform_silent:silent sensor_maybe_alarm:sensor_fault sensors_deaf:silent " +
		"sensors_gap:silent signal_lost:input_refused ticket_twice:outer_added unit_answer:outer_added village_silent:manual " +
		"warning_unread:graver]"
	if got := fmt.Sprint(standIns); got != baseline {
		t.Errorf("the stand-ins are %s; a new reason is only a row of the table alarm_reason", got)
	}
}
