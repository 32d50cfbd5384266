package registers_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestCommitteesAndMediatorsAreEnteredOnce(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	expect := func(register, title string, implied bool) {
		t.Helper()
		page, err := apptest.Read[registers.RegisterPage](b, "duty", "listRegisterEntries", map[string]string{"register": register})
		fixture.Must(t, err)
		if page.Found != 1 || page.Items[0].Title != title || page.Items[0].Implied != implied {
			t.Errorf("%s: %+v", register, page)
		}
		list, err := apptest.Read[registers.RegisterList](b, "duty", "listRegisters", nil)
		fixture.Must(t, err)
		if !slices.ContainsFunc(list.Items, func(r registers.Register) bool { return r.ID == register && r.Entries == 1 }) {
			t.Errorf("%s: %+v", register, list)
		}
	}
	expect("committee", "枫桥镇人民调解委员会", true)
	expect("mediator", "测试mediator", true)

	fixture.Must(t, enter(b, "duty", "committee", map[string]any{"title": "镇调委会", "type": "town", "office": fixture.Committee,
		"contact": "王主任", "phone": "13800000001"}))
	fixture.Must(t, enter(b, "duty", "mediator", map[string]any{"title": "测试mediator", "committee": fixture.Committee,
		"phone": "13800000002", "ground": "appointed"}))
	expect("committee", "镇调委会", false)
	expect("mediator", "测试mediator", false)
}
