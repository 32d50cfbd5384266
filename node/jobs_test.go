package node_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

func TestLoopsOfTheNodeAreJobs(t *testing.T) {
	t.Parallel()
	original := newCountyBox(t, townA)
	ofOriginal := original.Box.Jobs()
	archive, key := archiveOf(t, original)
	ofTrial := comeBack(t, node.RestoreTrial, original, archive, key).Box.Jobs()
	for name, inTrial := range map[string]bool{
		"control.serve": true, "upgrade.agent": true, "search.follow": true, "county.clock": true, "county.join": false, "backup.nightly": false,
	} {
		named := func(job api.Job) bool { return job.Name == name }
		if !slices.ContainsFunc(ofOriginal, named) {
			t.Errorf("%s is no job", name)
		}
		if got := slices.ContainsFunc(ofTrial, named); got != inTrial {
			t.Errorf("%s runs in a trial copy: %t", name, got)
		}
	}
}

func TestDoorThatClosesAtOnceLeavesNoListener(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	succeed(t, node.Init(dir))
	for range 5 { // The job may or may not have begun.
		closeDoor, err := node.Door(dir, "1", nil)
		succeed(t, err)
		succeed(t, closeDoor())
		if _, err := control.Dial(dir); !errors.Is(err, control.ErrClosed) {
			t.Fatalf("the door is not closed: %v", err)
		}
	}
}
