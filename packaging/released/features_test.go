package released_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestReleasedFeaturesWork uses what the features of a sample stored, on the box as it was left and on one restored from its backup.
func TestReleasedFeaturesWork(t *testing.T) {
	eachSample(t, func(t *testing.T, sample boxtest.Sample) {
		if sample.Level < 2 || !sample.Lone {
			return // These features came with level 2.
		}
		for _, box := range []string{"lone", "restored"} {
			t.Run(box, func(t *testing.T) {
				dir := boxtest.Unpack(t, sample.Name)
				restoreLone(t, dir)
				clock := timeOf(t, dir)
				n := open(t, filepath.Join(dir, box), clock, nil)
				defer closed(t, n)
				server := httptest.NewServer(n.Handler())
				defer server.Close()
				kept := keptIn[boxtest.Kept](t, filepath.Join(dir, "credentials.json"))
				confirmKeys(t, server.URL, box)
				useFeatures(t, server.URL, kept)
				usePortal(t, filepath.Join(dir, "portal"), server.URL, kept.Receipt, sample.Release.Level < 5)
				if sample.Level >= 3 {
					useLevel3(t, server.URL, kept.Level3, clock, box == "lone" || sample.Level > 3)
				}
			})
		}
	})
}

// confirmKeys does what the administrator of a restored box must do before other systems are let in again.
func confirmKeys(t *testing.T, url, box string) {
	if box == "restored" {
		boxtest.SignIn(t, url, "system_admin", boxtest.Password).Do(http.MethodDelete, "/restore-review", nil, nil)
	}
}

func keptIn[Kept any](t *testing.T, file string) (kept Kept) {
	text, err := os.ReadFile(file)
	if err = errors.Join(err, json.Unmarshal(text, &kept)); err != nil {
		t.Fatal(err)
	}
	return kept
}

func useFeatures(t *testing.T, url string, kept boxtest.Kept) {
	leader := boxtest.SignIn(t, url, "lead01", boxtest.Password)

	if outcome := boxtest.SendTicket(t, url, kept.APIKey); outcome != "same" {
		t.Errorf("a ticket that the release had taken is %q when it comes again", outcome)
	}

	var shelters struct{ Items []struct{ Title string } }
	leader.Do(http.MethodGet, "/registers/entries?register=shelter", nil, &shelters)
	if len(shelters.Items) != 1 || shelters.Items[0].Title != boxtest.Shelter {
		t.Errorf("the register of shelters has %+v", shelters.Items)
	}

	var assessment struct {
		Entries []struct{ Said map[string]any }
	}
	leader.Do(http.MethodGet, "/assessments/"+kept.Assessment, nil, &assessment)
	if e := assessment.Entries; len(e) != 1 || e[0].Said["amount"] != -500.0 || e[0].Said["words"] != "示例抽查" {
		t.Errorf("the assessment has the entries %+v", e)
	}

	var displays struct{ Items []api.Display }
	leader.Do(http.MethodGet, "/displays", nil, &displays)
	if d := displays.Items; len(d) != 1 || d[0].Name != "示例大屏" || !d[0].Room || d[0].Layout != "meeting" {
		t.Errorf("the displays are %+v", d)
	}
	boxtest.Fetch(t, http.MethodGet, url+"/api/v1/wall/snapshot", "", map[string]string{"Cookie": "fq_display=" + kept.DisplayToken})
}

// usePortal serves a stored portal directory with today's binary. The receipt still opens, and the waiting report reaches the desk.
func usePortal(t *testing.T, dir, boxURL string, receipt map[string]string, byStick bool) {
	p := boxtest.StartPortal(t, boxtest.Today(t), dir, boxtest.FreeAddress(t))
	if page := p.Submit(t, "/receipt", receipt); !strings.Contains(page, boxtest.Report) {
		t.Errorf("the citizen's receipt opens this page: %s", page)
	}
	if byStick {
		drive := t.TempDir()
		p.Tool("window", "stick", drive, "--boxes", p.Boxes)
		messages, err := os.ReadFile(filepath.Join(drive, fileNames(t, drive)[0]))
		if err != nil {
			t.Fatal(err)
		}
		boxtest.SignIn(t, boxURL, "duty01", boxtest.Password).Do(http.MethodPut, "/window/stick", messages, nil)
	} else {
		p.Pair(t, boxURL)
	}
	boxtest.Wait(t, "the report that waited in the portal does not reach the desk", func() bool {
		for _, matter := range boxtest.Shown(t, boxURL) {
			if content, _ := matter.Fields["content"].(string); strings.HasSuffix(content, boxtest.Report) {
				return true
			}
		}
		return false
	})
}

func useLevel3(t *testing.T, url string, kept boxtest.Level3, clock then, hasViews bool) {
	duty := boxtest.SignIn(t, url, "duty01", boxtest.Password)
	for id, state := range map[string]string{kept.Converted: "referred", kept.DataRequest: "verified"} {
		var r api.Record
		if duty.Do(http.MethodGet, "/records/"+id, nil, &r); r.State != state {
			t.Errorf("the %s is %s, and was %s", r.Kind, r.State, state)
		}
	}
	answers := map[string]string{"/phrases": boxtest.Phrase, "/inbox": `"mention":{`} // on the row of kept.Mentioned
	if hasViews {                                                                     // The backups of 35a668dc lack them.
		answers["/lists/views"] = boxtest.View
	}
	for path, words := range answers {
		boxtest.Wait(t, path+" does not have "+words, func() bool { return duty.Sees(path, words) })
	}
	now, _ := clock.Now()
	boxtest.NeedsSecondFactor(t, url, "security_admin", kept.SecondFactor, time.UnixMilli(now))
}
