package duty_test

import (
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/apptest"
	"github.com/fengqiao/fengqiao/node/internal/feature/duty"
	"github.com/fengqiao/fengqiao/node/internal/fixture"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

func TestAStandInGetsTheShiftsOfAnAbsence(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("deputy", domain.RoleLeader, fixture.Fengqiao)
	day := func(n int) time.Time { return time.UnixMilli(b.Time.Millis()).In(records.Local).AddDate(0, 0, n) }
	var shifts []*domain.Record
	for n := range 4 {
		shifts = append(shifts, b.MustCreate("leader", records.KindShift, "", map[string]any{"date": day(n).Format(time.DateOnly),
			"slot": b.FirstCode("shift_slot"), "start": day(n).UnixMilli(), "end": day(n + 1).UnixMilli(),
			"leader": b.UserID("leader"), "assigned": []string{b.UserID("duty")}}))
	}
	for who, days := range map[string][2]int{"leader": {1, 2}, "duty": {2, 3}} {
		given := apptest.Call[duty.ShiftsGiven](b, "leader", "giveShifts", "", duty.AbsenceInput{Person: b.UserID(who),
			StandIn: b.UserID("deputy"), From: day(days[0]).Format(time.DateOnly), To: day(days[1]).Format(time.DateOnly), Reason: "duty"})
		if given.Shifts != 2 {
			t.Errorf("%d shifts of %s were given", given.Shifts, who)
		}
	}
	for n, want := range [][2]string{{"leader", "duty"}, {"deputy", "duty"}, {"deputy", "deputy"}, {"leader", "deputy"}} {
		shift := b.MustRecord(shifts[n].ID)
		if shift.Text("leader") != b.UserID(want[0]) || !slices.Equal(shift.List(domain.FieldAssigned), []string{b.UserID(want[1])}) {
			t.Errorf("shift %d is not with %v", n, want)
		}
	}
}
