package lists_test

import (
	"context"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestDivisionsAreShownFirst: a dry run says what each column means and what
// would change, and changes nothing.
func TestDivisionsAreShownFirst(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx, admin := context.Background(), b.Admin(domain.RoleSystemAdmin)
	table := []byte("区划号,叫法,哪一级,电话\n330681,诸暨市,县级市,\n330681109,枫桥镇,街道办,0575\n330681109299,新村,村,\n合计,3,,\n")
	how := lists.DivisionReading{Dry: true}
	read := func(changed int) {
		t.Helper()
		counts, err := b.System.Lists.ReadDivisionList(ctx, admin, "区划.csv", table, how)
		if err != nil || counts.New != changed {
			t.Fatalf("%+v %+v %v", counts, counts.Read, err)
		}
		if how.Dry && (counts.Read == nil || (counts.Read.ErrorCount == 0) != (changed > 0)) {
			t.Errorf("%+v", counts.Read)
		}
	}
	read(0) // no column is the code
	how.Columns = map[string]string{"区划号": "区划代码", "#2": "name", "哪一级": "level"}
	how.Words = map[string]string{"街道办": "乡镇"}
	read(1)
	if _, known := b.Ledger.Policy.Load().ByCode["330681109299"]; known {
		t.Error("a dry run made a village")
	}
	how.Dry = false
	read(1)
	if o := b.Ledger.Policy.Load().ByCode["330681109299"]; o == nil || o.Name != "新村" || o.Parent != fixture.Fengqiao {
		t.Errorf("%+v", o)
	}
}
