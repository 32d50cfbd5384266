package baseline_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// A county of the baseline is upgraded, one township while it is cut off. Nobody raises the level.
func TestNewestLevelTakesItsWeek(t *testing.T) {
	t.Parallel()
	county, town, remote, network := countyOnANetwork(t, envelope.BaselineLevel)
	all := []*boxtest.Box{county, town, remote}
	network.CutOff(remote)
	town.Restart(boxtest.Today(t))
	remote.Restart(boxtest.Today(t))
	county.Restart(boxtest.Today(t))
	work := newWork(t, all...)

	for day := 1; day <= 8; day++ {
		restartAt(t, time.Now().AddDate(0, 0, day), all...)
	}
	for _, later := range []time.Duration{90 * time.Minute, 3 * time.Hour} { // The last two hours must follow without a long pause.
		restartAt(t, time.Now().AddDate(0, 0, 8).Add(later), all...)
	}
	expectWait(t, county, boxtest.OtherTownCode)
	expectLevel(t, envelope.BaselineLevel, all...)

	network.CutOff(nil)
	awaitLevel(t, envelope.Level, all...)
	handOver(t, county, town, "自动启用之后")
	work.isWhole()
}

// expectWeek waits until nothing but the week holds the newest level up.
func expectWeek(t *testing.T, b *boxtest.Box) {
	t.Helper()
	var plan *api.LevelPlan
	boxtest.Wait(t, "the newest level is not planned", func() bool {
		plan = standsAt(t, b).LevelPlan
		return plan != nil && plan.Level == envelope.Level && len(plan.Waits) == 0
	})
	if left := time.UnixMilli(plan.At).Sub(b.Now()); left < 6*24*time.Hour {
		t.Errorf("the newest level is only %s away", left)
	}
}

// expectWait waits until a box says that the level waits for one organisation's box, and for no other.
func expectWait(t *testing.T, b *boxtest.Box, organisation string) {
	t.Helper()
	boxtest.Wait(t, "the plan does not name "+organisation, func() bool {
		plan := standsAt(t, b).LevelPlan
		return plan != nil && len(plan.Waits) == 1 && slices.Contains(plan.Waits[0].Organisations, organisation)
	})
}

// restartAt stops the boxes, starts them at a later time, and waits until each has counted the pause.
func restartAt(t *testing.T, later time.Time, boxes ...*boxtest.Box) {
	t.Helper()
	count := func(b *boxtest.Box) []byte {
		saved, _ := os.ReadFile(filepath.Join(b.Dir, "level.json")) // It is missing until the box has begun to count.
		return saved
	}
	for _, b := range boxes {
		boxtest.Wait(t, "the box does not count its days", func() bool { return count(b) != nil })
		b.Stop()
	}
	counted := map[*boxtest.Box][]byte{}
	for _, b := range boxes {
		counted[b] = count(b)
		b.SetClock(later)
		b.Start()
	}
	for _, b := range boxes {
		boxtest.Wait(t, "the box does not count the pause", func() bool { return !bytes.Equal(count(b), counted[b]) })
	}
}
