package released_test

import (
	"net/http"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// A request for personal data is written at rules level 2, so a township that has not been upgraded must fold it,
// and the upgrade of the box that wrote it can be taken back.
func TestDataRequestBesideAnEarlierRelease(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		if release.Level < 2 {
			return
		}
		county, town := mixedCounty(t, release, today(t), release.Program(t))
		officer := released.SignIn(t, county.URL, "duty01", password)
		r := create(officer, "data_request", "receive", map[string]any{"reporter_name": "闻人秋棠", "idcard": "330681198001011232", "type": "see"})
		step(officer, r, "verify", nil, map[string]any{"proof": "in_person"}, "")
		agree(t, county, town)

		county.Stop()
		county.Change(release.Program(t))
		county.Tool("check")
		county.Start()
		agree(t, county, town)
		var after api.Record
		if released.SignIn(t, county.URL, "duty01", password).Do(http.MethodGet, "/records/"+r.ID, nil, &after); after.State != "verified" {
			t.Errorf("the earlier release shows the request as %q", after.State)
		}
	})
}
