package report

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestPeriodsHaveOneNameAndNoGaps(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		at := rapid.Int64Range(0, 4e12).Draw(t, "moment")
		for _, p := range PeriodsOf(at) {
			read, ok := ParsePeriod(p.String())
			if !ok || read != p || !p.has(at) || p.Add(-1).To() != p.From() || p.YearBefore() != p.Add(-12/p.Months()) {
				t.Fatalf("%s is read as %s", p, read)
			}
		}
	})
	for name, want := range map[string]string{
		"2026-11": "2026年11月", "2026-Q4": "2026年第四季度", "2026-H1": "2026年上半年", "2026": "2026年度",
		"2026-Q5": "", "2026-H0": "", "2026-": "", "26": "", "2026-1": "", "": "",
	} {
		if p, ok := ParsePeriod(name); ok != (want != "") || ok && p.Title() != want {
			t.Errorf("%q is %s, %t", name, p.Title(), ok)
		}
	}
}

func TestCountyIsNoneOfItsTownships(t *testing.T) {
	t.Parallel()
	rows := Rows{}
	rows.At("诸暨市").Of["new"], rows.At("枫桥镇").Of["new"] = 3, 1
	got := strings.Join(ranking(rows.Table(nil), Names{Of: strings.Clone, Counts: "个乡镇", Own: "诸暨市"}), "")
	if got != "受理的纠纷分布在 1 个乡镇，较多的是：枫桥镇 1 件（占 25.0%）。诸暨市本级办理 3 件。" {
		t.Error(got)
	}
}
