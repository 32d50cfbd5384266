package cases_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/cases"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestPracticeReadsOnlyItsTypeAndPeriod(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	bring := func(first, second string) {
		b.ImportTwoRows("mediation", "调解委员会,纠纷名称,纠纷类别,受理日期,协议日期,调解结果\n"+
			fixture.Committee+","+first+",调解成功\n"+fixture.Committee+","+second+",调解成功\n")
		b.RunUntilIdle()
	}
	lately := fmt.Sprint("type=01&since=", time.Date(2025, 1, 1, 0, 0, 0, 0, records.Local).UnixMilli())
	bring("排水,0101,2025-03-01,2025-03-05", "界墙,0101,2020-03-01,2020-03-02")
	b.ExpectSameReads("leader", map[string]string{"comparePractice": lately}, func() {
		bring("采光,0101,2021-04-01,2021-04-02", "彩礼,0201,2025-04-01,2025-04-02")
	})
	expect := func(when string) {
		t.Helper()
		if all := apptest.Call[cases.Practice](b, "leader", "comparePractice", lately, nil).All; all.Ended != 1 || all.Days != 4 {
			t.Errorf("%s, the cases since 2025 give %+v", when, all)
		}
		if all := apptest.Call[cases.Practice](b, "leader", "comparePractice", "type=0101", nil).All; all.Ended != 3 {
			t.Errorf("%s, all cases of the type give %+v", when, all)
		}
	}
	expect("with the index")
	b.UpgradeWithout("practice")
	expect("before an upgrade has derived the index")
	fixture.Must(t, b.Lookup.RebuildStaleLists(t.Context()))
	expect("after the upgrade")
}
