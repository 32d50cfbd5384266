package membership

import (
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
)

func TestOnlyAnotherReleaseNeedsAnUpgrade(t *testing.T) {
	c := new(County)
	c.config.Build = "2"
	for build, want := range map[string]bool{"1": true, "2": false} {
		if err := c.asUnsupported(cluster.ErrNotServed, build, envelope.Level); err == nil || errors.Is(err, errors.ErrUnsupported) != want {
			t.Errorf("release %s: %v", build, err)
		}
	}
}
