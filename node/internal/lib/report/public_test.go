package report

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestForPublic(t *testing.T) {
	t.Parallel()
	m, _ := ParseMonth("2026-11")
	for _, c := range []struct {
		types []Counted
		want  string
	}{
		{[]Counted{{"邻里纠纷", 12}, {"婚姻家庭", 3}, {"土地", 2}}, "邻里纠纷 12 件，其他类型合计 5 件"},
		{[]Counted{{"邻里纠纷", 12}, {"婚姻家庭", 6}, {"土地", 2}}, "邻里纠纷 12 件，其他类型合计 8 件"},
		{[]Counted{{"邻里纠纷", 12}, {"婚姻家庭", 6}}, "邻里纠纷 12 件，婚姻家庭 6 件。"},
		{[]Counted{{"邻里纠纷", 4}}, "调解成功不足 5 件。"},
	} {
		if got := ForPublic(m, "枫桥镇", 20, 4, c.types); !strings.Contains(got, c.want) {
			t.Errorf("%v: %s, want %s", c.types, got, c.want)
		}
	}
}

// TestPublishableHidesTheFew: whatever the figures are, no group below the limit is
// read, and what is left over is never one.
func TestPublishableHidesTheFew(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		groups, total := make([]Counted, r.IntN(8)), int64(0)
		for i := range groups {
			groups[i] = Counted{Name: string(rune('a' + i)), Cases: r.Int64N(12)}
			total += groups[i].Cases
		}
		shown, rest := Publishable(groups)
		sum := rest
		for _, g := range shown {
			if sum += g.Cases; g.Cases < LeastPublic {
				t.Fatalf("%v: %v is read", groups, g)
			}
		}
		if sum != total {
			t.Fatalf("%v: %v and %d others", groups, shown, rest)
		}
		if rest > 0 && rest < LeastPublic && len(shown) > 0 {
			t.Fatalf("%v: %d can be found by subtraction", groups, rest)
		}
	}
}
