package conflicts_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// Conflicts between boxes need a county, and are tested in package service.

func TestLapsedDecisionWaitsForThoseWhoRunTheTownship(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Features.Conflicts.ConnectLost(func(string) ([]api.LostDecision, error) {
		return []api.LostDecision{{ID: "7", Title: "代管店口镇"}}, nil
	})
	for who, want := range map[string]bool{"leader": true, "duty": true, "grid": false, "station": false} {
		rows := string(apptest.Call[json.RawMessage](b, who, "getInbox", "", nil))
		if strings.Contains(rows, "代管店口镇") != want {
			t.Errorf("the inbox of %s is %s", who, rows)
		}
	}
}
