package upkeep_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const week = 7 * 24 * time.Hour

// unusual gives each line of a week as its action, and who did it how often.
func unusual(b *apptest.Box, day string) string {
	var lines []string
	for _, line := range apptest.Call[upkeep.AuditWeek](b, "auditor", "getAuditWeek", "day="+day, nil).Lines {
		for _, doer := range line.By {
			for who := range b.People {
				if b.UserID(who) == doer.Actor {
					doer.Name = who
				}
			}
			lines = append(lines, strings.TrimSpace(fmt.Sprint(line.Action, " ", doer.Name, " ", doer.Count)))
		}
	}
	return strings.Join(lines, ", ")
}

func TestBulkRevealingIsSlowedAndReported(t *testing.T) {
	t.Parallel()
	b := auditedBox(t)
	reason := b.FirstCode("reveal_reason")
	wait := func(who string, r *domain.Record) int {
		t.Helper()
		var slowed *route.TurnedAway
		shown, err := b.Reveal(b.People[who], r.ID, "people/0/phone", reason, "")
		if errors.As(err, &slowed) && shown.Value == "" {
			return slowed.Retry
		} else if err != nil {
			t.Fatal(err)
		}
		return 0
	}
	first := b.NewEvent("duty", "第一件")
	for i, r := 0, first; i < 30; i, r = i+1, b.NewEvent("duty", "又一件") {
		if wait("duty", r) != 0 {
			t.Fatalf("matter %d is slowed", i+1)
		}
	}
	next, last := b.NewEvent("duty", "下一件"), b.NewEvent("duty", "最后一件")
	b.Hire("night", domain.RoleDutyOfficer, fixture.Fengqiao)
	if got := [...]int{wait("duty", next), wait("duty", last), wait("duty", first), wait("night", next)}; got != [...]int{60, 60, 0, 0} {
		t.Errorf("two more, the first again, and another person wait %v s", got)
	}
	if wait("duty", b.NewEmergency()) != 0 {
		t.Error("an emergency waits")
	}
	b.Time.Add(time.Minute)
	if got := [...]int{wait("duty", next), wait("duty", last)}; got != [...]int{0, 60} {
		t.Errorf("a minute later they wait %v s", got)
	}
	if got := unusual(b, ""); !strings.HasPrefix(got, "reveal_slowed duty 1, reveal duty 3") {
		t.Errorf("the week has %q", got)
	}
}

func TestWeekComparesPeopleWithThemselves(t *testing.T) {
	t.Parallel()
	b := auditedBox(t)
	reveal := func(who string, matters int) {
		for i := range matters {
			note(b, who, audit.Entry{Action: "reveal", Object: fmt.Sprint(i), Reason: "emergency", Address: "10.0.0.8"})
			note(b, "grid", audit.Entry{Action: "reveal", Object: fmt.Sprint(who, i), Reason: "emergency"}) // shown unasked
		}
	}
	reveal("duty", 15)
	note(b, "duty", audit.Entry{Action: "export", Details: map[string]string{"rows": "999", "masked": "true"}})
	b.Time.Add(week)
	reveal("duty", 30)
	reveal("leader", 20)
	reveal("leader", 20) // the same matters
	note(b, "cadre", audit.Entry{Action: "export", Details: map[string]string{"rows": "1000", "masked": "true"}})
	b.Time.Add(15 * time.Hour) // midnight
	for range 3 {
		note(b, "duty", audit.Entry{Action: "search_phone"})
		note(b, "station", audit.Entry{Action: "search_phone"})
	}
	for day, want := range map[string]string{"2026-03-08": "", "2026-03-09": "reveal leader 20, export cadre 1, station 3", "2026-03-16": ""} {
		if got := unusual(b, day); got != want {
			t.Errorf("the week of %s has %q, want %q", day, got, want)
		}
	}

	b.ExpectRefusal("bad_date", "auditor", "getAuditWeek", "day=yesterday", nil)
	b.ExpectRefusal("week_runs", "auditor", "reviewAuditWeek", "", upkeep.WeekReview{Day: "2026-03-10"})
	b.Time.Add(week)
	reviewed := apptest.Call[upkeep.AuditWeek](b, "auditor", "reviewAuditWeek", "", upkeep.WeekReview{Day: "2026-03-10"})
	before := apptest.Call[upkeep.AuditWeek](b, "auditor", "getAuditWeek", "day=2026-03-02", nil)
	told := apptest.Call[api.AuditPage](b, "auditor", "listAudit", "", nil).Items[0].Sentence
	if reviewed.Reviewed == "" || before.Reviewed != "" || !strings.Contains(told, "2026-03-09 起的一周") {
		t.Errorf("reviewed %+v, the week before %+v, told as %s", reviewed, before, told)
	}
}
