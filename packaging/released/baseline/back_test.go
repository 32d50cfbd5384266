package baseline_test

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestUpgradeIsTakenBack: today's release opened a box of the baseline, and people wrote.
// The baseline starts again on the same directory and has all of it.
func TestUpgradeIsTakenBack(t *testing.T) {
	t.Parallel()
	for _, sample := range boxtest.Samples() {
		if strings.HasPrefix(sample.Name, released.Baseline) {
			takeBack(t, sample)
		}
	}
}

func takeBack(t *testing.T, sample boxtest.Sample) {
	program, dir := boxtest.Baseline(t), boxtest.Unpack(t, sample.Name)
	for _, box := range sample.Boxes() {
		t.Run(sample.Name+"/"+box, func(t *testing.T) {
			t.Parallel()
			home := filepath.Join(dir, box)
			if box == "county" {
				boxtest.Listen(t, home, "127.0.0.1:0")
			}
			b := boxtest.SampleBox(t, boxtest.Today(t), dir, box)
			b.Start()
			b.Tool("clock", "confirm")
			duty := b.SignIn("duty01")
			r := duty.Create("event", "register", map[string]any{"title": "升级后的示例", "type": "01"})
			duty.Step(r, "note", nil, nil, "升级后的备注")
			written := boxtest.Shown(t, b.URL)
			b.Stop()

			b.Change(program)
			for _, store := range []string{"as it was", "made again"} {
				b.Start()
				if left := boxtest.Shown(t, b.URL); !reflect.DeepEqual(left, written) {
					t.Errorf("under the new release\n%+v\nand under the old one, its store %s,\n%+v", written, store, left)
				}
				b.Tool("check", "--deep")
				b.Stop()
				if box == "replaced" {
					return // Without its store, it serves before its accounts are back.
				}
				if err := os.Remove(filepath.Join(home, "store.db")); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}
