package baseline_test

import (
	"net/http"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// A request for personal data is written at rules level 2, so a township that has not been upgraded must fold it,
// and the upgrade of the box that wrote it can be taken back.
func TestDataRequestBesideTheBaseline(t *testing.T) {
	atLevels(t, requestDataAndTakeBack, 2, baselineLevel)
}

func requestDataAndTakeBack(t *testing.T, level uint16) {
	county, town := mixedCounty(t, level, boxtest.Today(t), boxtest.Baseline(t))
	officer := county.SignIn("duty01")
	r := officer.Create("data_request", "receive",
		map[string]any{"reporter_name": "闻人秋棠", "idcard": "330681198001011232", "type": "see"})
	officer.Step(r, "verify", nil, map[string]any{"proof": "in_person"}, "")
	boxtest.Agree(t, county, town)

	county.Stop()
	county.Change(boxtest.Baseline(t))
	county.Tool("check")
	county.Start()
	boxtest.Agree(t, county, town)
	var after api.Record
	if county.SignIn("duty01").Do(http.MethodGet, "/records/"+r.ID, nil, &after); after.State != "verified" {
		t.Errorf("the baseline shows the request as %q", after.State)
	}
}
