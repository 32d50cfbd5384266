package released_test

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

// TestUpgradeIsTakenBack: today's release opened a box of the one in the
// field, and people wrote. The old program starts again on the same directory
// and has all of it.
func TestUpgradeIsTakenBack(t *testing.T) { eachRelease(t, takeBack) }

func takeBack(t *testing.T, release released.Release) {
	program, dir := release.Program(t), unpack(t, samplesOf(release.Commit))
	for _, box := range []string{"lone", "county", "town", "replaced"} {
		t.Run(box, func(t *testing.T) {
			t.Parallel()
			home := filepath.Join(dir, box)
			if box == "county" {
				listen(t, home, "127.0.0.1:0")
			}
			b := sampleBox(t, today(t), dir, box)
			b.Start()
			b.Tool("clock", "confirm")
			duty := released.SignIn(t, b.URL, "duty01", password)
			r := create(duty, "event", "register", map[string]any{"title": "升级后的示例", "type": "01"})
			step(duty, r, "note", nil, nil, "升级后的备注")
			if box != "county" { // which has no such desk
				var callouts struct{ Waits bool }
				if duty.Do("GET", "/callouts", nil, &callouts); callouts.Waits != (release.Level < 2) {
					t.Errorf("call-outs need level 2; at level %d the desk is told that they wait: %t", release.Level, callouts.Waits)
				}
			}
			written := shown(t, b.URL)
			b.Stop()

			b.Change(program)
			for _, store := range []string{"as it was", "made again"} {
				b.Start()
				if left := shown(t, b.URL); !reflect.DeepEqual(left, written) {
					t.Errorf("under the new release\n%+v\nand under the old one, its store %s,\n%+v", written, store, left)
				}
				b.Tool("check", "--deep")
				b.Stop()
				if box == "replaced" {
					// Without its store, 1f844c2 does not start such a box, and de1ca4a5
					// shows unsent work only after the county has it. 35a668dc serves before its accounts are back.
					return
				}
				if err := os.Remove(filepath.Join(home, "store.db")); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}
