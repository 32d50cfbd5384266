package screen

import (
	"slices"
	"testing"
)

func isKind(id string) bool { return slices.Contains([]string{"event", "mediation", "petition"}, id) }

func TestBuiltinHolds(t *testing.T) {
	if wrong := Check(Builtin(), isKind); wrong != nil {
		t.Error(wrong)
	}
}

func TestCheck(t *testing.T) {
	tests := []struct {
		name   string
		change func(l []Layout) []Layout
		want   Problem
	}{
		{"a layout is missing", func(l []Layout) []Layout { return l[:3] }, Problem{"layouts", "layouts"}},
		{"a layout stands twice", func(l []Layout) []Layout { l[1].ID = Normal; return l }, Problem{"layouts/1/id", "layout"}},
		{"too short to be read", func(l []Layout) []Layout { l[0].Seconds = 9; return l }, Problem{"layouts/0/seconds", "seconds"}},
		{"no page", func(l []Layout) []Layout { l[2].Pages = nil; return l }, Problem{"layouts/2/pages", "pages"}},
		{"an unknown kind", func(l []Layout) []Layout { l[0].Pages[1].ID = "weather"; return l }, Problem{"layouts/0/pages/1/id", "page"}},
		{
			"an unknown panel",
			func(l []Layout) []Layout { l[0].Pages[1].Panels[0] = "ticker"; return l },
			Problem{"layouts/0/pages/1/panels", "panel"},
		},
		{
			"a panel twice",
			func(l []Layout) []Layout { l[0].Pages[1].Panels[0] = "disputes"; return l },
			Problem{"layouts/0/pages/1/panels", "panel_twice"},
		},
		{"nine panels", func(l []Layout) []Layout {
			l[0].Pages[0].Panels = append(l[0].Pages[0].Panels, "cards", "trend", "types", "states")
			return l
		}, Problem{"layouts/0/pages/0/panels", "panels"}},
		{"visitors see who is on duty", func(l []Layout) []Layout {
			l[3].Pages[0].Panels = append(l[3].Pages[0].Panels, "duty")
			return l
		}, Problem{"layouts/3/pages/0/panels", "panel_private"}},
	}
	for _, test := range tests {
		if got := Check(test.change(Builtin()), isKind); !slices.Contains(got, test.want) {
			t.Errorf("%s: %v", test.name, got)
		}
	}
}
