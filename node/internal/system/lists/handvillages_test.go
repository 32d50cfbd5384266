package lists_test

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestLaterListDoesNotDoubleVillagesAddedByHand(t *testing.T) {
	t.Parallel()
	b, ctx := apptest.NewEmpty(t), t.Context()
	in := api.SetupInput{Code: b.SetupCode(), Organisation: fixture.Fengqiao, Name: "枫桥镇", TimeChecked: true, TimeSource: "own"}
	for _, role := range domain.AdminRoles() {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "管理员", Password: fixture.Password})
	}
	_, err := b.FoundFrom(ctx, in)
	fixture.Must(t, err)
	for _, name := range []string{"先进村", "枫源村", "钟瑛社区"} {
		_, err := b.CreateOrganisation(ctx, b.Technician(),
			api.OrganisationInput{Name: name, Level: domain.LevelVillage, Parent: fixture.Fengqiao})
		fixture.Must(t, err)
	}
	for _, c := range []struct {
		code, name string
		added      bool
	}{
		{"201", "先进村村委会", false},
		{"202", "枫源村民委员会", false},
		{"001", "钟瑛社区居委会", false},
		{"203", "钟瑛村", true},
		{"204", "钟瑛村", true}, // Two official codes are two villages.
	} {
		_, err := b.ImportDivisions(ctx, []lists.Division{{Code: fixture.Fengqiao + c.code, Name: c.name, Level: domain.LevelVillage,
			Parent: fixture.Fengqiao}})
		fixture.Must(t, err)
		if _, added := b.Ledger.Policy.Load().ByCode[fixture.Fengqiao+c.code]; added != c.added {
			t.Errorf("%s %s: added is %v", c.code, c.name, added)
		}
	}
}
