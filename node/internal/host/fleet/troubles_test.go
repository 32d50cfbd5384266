package fleet

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
)

// TestTroublesOfABox: grave ones are marked with "!", and come first.
func TestTroublesOfABox(t *testing.T) {
	now := time.Now()
	ago := func(d time.Duration) int64 { return now.Add(-d).UnixMilli() }
	for name, c := range map[string]struct {
		change              func(*api.CountyBox)
		failing             []assembly.FailingCheck
		unchecked, township bool
		want                string
	}{
		"well":             {},
		"earlier release":  {unchecked: true, want: "unreported"},
		"release 0.5":      {change: func(b *api.CountyBox) { b.MaxLevel = 5 }, want: "shows_reporters"},
		"never reported":   {change: func(b *api.CountyBox) { b.Vitals = nil }, want: "silent"},
		"an old report":    {change: func(b *api.CountyBox) { b.Vitals.At = ago(2 * time.Hour) }, want: "silent"},
		"a blink":          {change: func(b *api.CountyBox) { b.Route, b.Heard = "lost", ago(time.Minute) }},
		"lost":             {change: func(b *api.CountyBox) { b.Route, b.Heard = "lost", ago(5*time.Minute) }, want: "line"},
		"lost for long":    {change: func(b *api.CountyBox) { b.Route, b.Heard = "lost", ago(2*time.Hour) }, want: "line!"},
		"never heard":      {change: func(b *api.CountyBox) { b.Route, b.Heard, b.Since = "lost", 0, ago(2*time.Hour) }, want: "line!"},
		"no line is meant": {change: func(b *api.CountyBox) { b.Route, b.Heard = "lost", 0 }, township: true},
		"removed":          {change: func(b *api.CountyBox) { b.Standing, b.Vitals = "removed", nil }},
		"an old backup":    {change: func(b *api.CountyBox) { b.Vitals.LastBackup = ago(27 * time.Hour) }, want: "backup!"},
		"a drifting clock": {change: func(b *api.CountyBox) { b.ClockOffset = 20000 }},
		"an expired root":  {failing: []assembly.FailingCheck{{Name: "certificate", Grave: true}}, want: "certificate!"},
		"said once": {
			change: func(b *api.CountyBox) { b.Vitals.LastBackup = 0 }, failing: []assembly.FailingCheck{{Name: "backup"}}, want: "backup!",
		},
		"everything": {
			change: func(b *api.CountyBox) {
				b.ClockOffset, b.Certificate, b.SecondInstance = -61000, ago(-time.Hour), ago(0)
				b.Vitals.DiskFree, b.Vitals.OldestOut, b.Vitals.Walls = 2, ago(time.Hour), 1
			},
			failing: []assembly.FailingCheck{{Name: "of_a_later_release"}, {Name: "journal"}},
			want:    "journal! twice! disk! clock! line_certificate! waiting walls_off of_a_later_release",
		},
	} {
		b := api.CountyBox{Standing: "active", Route: "direct", Heard: ago(0), MaxLevel: envelope.Level,
			Vitals: &api.CountyVitals{At: ago(0), DiskFree: 50, DiskTotal: 100, LastBackup: ago(25 * time.Hour)}}
		if c.change != nil {
			c.change(&b)
		}
		var got []string
		for _, found := range troublesOf(b, c.failing, !c.unchecked, !c.township, now) {
			got = append(got, found.name+map[bool]string{true: "!"}[found.grave])
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestReplacedBoxIsMarked(t *testing.T) {
	old := api.CountyBox{Organisation: "A", Standing: "active", Route: "lost"}
	for holder, want := range map[string]int{"A": 1, "county": 0} { // A box for which another only stands in is still missed.
		all := []api.CountyBox{old, {Organisation: holder, Standing: "active", Seats: []string{"A"}}}
		if got := replaced(old, all, true); len(got) != want {
			t.Errorf("with the seat at %s: %v", holder, got)
		}
	}
}
