package tour

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
)

// The browser tests (ui/e2e/moments.mjs) play the moments on real boxes. These tests cover what goes wrong.

// playOn plays a moment on a box that refuses the paths with a suffix, and answers all others alike.
func playOn(t *testing.T, moment, refused string) (reports []Report, cuts []bool) {
	box := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, refused) {
			http.Error(w, `{"status": 403, "detail": "Not allowed."}`, http.StatusForbidden)
			return
		}
		fmt.Fprint(w, `{"csrf": "token", "id": "matter", "stopped": "This build has no weights."}`)
	}))
	defer box.Close()
	county := County{Centre: box.URL, Home: box.URL, Neighbour: box.URL, HasPortal: true, CutLine: func(cut bool) error {
		cuts = append(cuts, cut)
		return nil
	}}
	new(Tour).Play(t.Context(), county, Request{Moment: moment}, func(r Report) { reports = append(reports, r) })
	return reports, cuts
}

func onlyFails(reports []Report, words string) bool {
	return len(reports) == 1 && reports[0].Kind == "failed" && strings.Contains(reports[0].Text.EN, words)
}

func TestARefusedSignInIsAllThatIsReported(t *testing.T) {
	for _, moment := range []string{"call", "line", "scan", "link", "flood", "calm"} {
		if reports, _ := playOn(t, moment, "/session"); !onlyFails(reports, "Not allowed.") {
			t.Errorf("%s: %+v", moment, reports)
		}
	}
}

func TestTheLineIsHealedAfterAFailure(t *testing.T) {
	reports, cuts := playOn(t, "line", "/recall")
	if !slices.Equal(cuts, []bool{false, true, false}) || !onlyFails(reports[len(reports)-1:], "/recall") {
		t.Errorf("cuts %v, reports %+v", cuts, reports)
	}
}

func TestABuildWithoutWeightsSaysSo(t *testing.T) {
	if reports, _ := playOn(t, "scan", "/nothing"); !onlyFails(reports, "no weights") {
		t.Errorf("%+v", reports)
	}
}

func TestUnknownMomentsAndSamplesAreNotPlayed(t *testing.T) {
	for _, r := range []Request{{Moment: "fire"}, {Moment: "call", Sample: -1}, {Moment: "scan", Sample: len(samples.Queries)}} {
		if new(Tour).Play(t.Context(), County{}, r, nil) {
			t.Errorf("%+v was played", r)
		}
	}
}
