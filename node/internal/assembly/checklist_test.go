package assembly

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestChecklistFollowsTheBox(t *testing.T) {
	t.Parallel()
	b, ctx := unfoundedIn(t, t.TempDir()), t.Context()
	in := api.SetupInput{Code: b.SetupCode(), Organisation: township, Name: "枫桥镇", TimeChecked: true, TimeSource: "own"}
	for _, role := range domain.AdminRoles() {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "管理员", Password: fixture.Password})
	}
	_, err := b.FoundFrom(ctx, in)
	fixture.Must(t, err)
	lacks := func(county api.County, want string) {
		t.Helper()
		list, err := b.Checklist(county, "en")
		fixture.Must(t, err)
		var open []string
		for _, item := range list.Items {
			if !item.Done {
				open = append(open, item.ID)
			}
			if item.Who == "" || item.Page == "" || strings.Contains(item.Text, "%") {
				t.Errorf("%+v", item)
			}
		}
		if got := strings.Join(open, " "); got != want {
			t.Errorf("open: %q, want %q", got, want)
		}
	}
	lacks(api.County{}, "divisions stations committee telephones people roster backup wall")

	_, err = b.System.Lists.ImportDivisions(ctx, fixture.Township().Divisions)
	fixture.Must(t, err)
	setPhone := func(code string) {
		t.Helper()
		_, err := b.Matters.Step(ctx, b.Matters.Technician(), b.Ledger.Policy.Load().ByCode[code].Record, "amend", "",
			matter.Input{Fields: map[string]any{"phone": "12345"}})
		fixture.Must(t, err)
	}
	setPhone(township)
	b.people["leader"] = fixture.Hire(t, b.Box, fixture.Account("leader01", "领导", domain.RoleLeader, township))
	lacks(api.County{Joined: true}, "telephones people roster backup recovery wall")

	setPhone(fixture.Station)
	duty := fixture.Hire(t, b.Box, fixture.Account("duty01", "值班员", domain.RoleDutyOfficer, township))
	now, _ := b.clock.Now()
	b.made("leader", "shift", "", map[string]any{
		"date": "2026-03-02", "slot": "day", "start": now, "end": now + 3_600_000,
		"leader": b.who("leader"), "assigned": []any{duty.User.String()},
	})
	_, err = b.Features.Wall.CreateDisplay(b.people["leader"], api.DisplayInput{Name: "大厅"})
	fixture.Must(t, err)
	lacks(api.County{Joined: true, CodeVersion: 1}, "backup")
}
