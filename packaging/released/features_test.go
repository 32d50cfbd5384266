package released_test

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// credentials are what people and other systems kept from the features of a sample.
type credentials struct {
	APIKey, DisplayToken, Assessment string
	Receipt                          map[string]string
	Level3                           level3
}

const (
	sampleTicket  = `{"tickets": [{"number": "SX-1", "content": "示例工单：井盖松动", "village": "枫源村"}]}`
	sampleShelter = "示例礼堂"
)

// addFeatures gives the lone box an API key with a ticket, a register entry, an
// assessment, a wall display, a public portal and what addLevel3 adds.
func addFeatures(t *testing.T, to string, b *released.Box) {
	var kept credentials
	admin, leader := released.SignIn(t, b.URL, "system_admin", password), released.SignIn(t, b.URL, "lead01", password)

	var system struct{ Key string }
	admin.Do(http.MethodPost, "/systems", map[string]any{"name": "示例热线", "may": []string{"tickets"}, "source": "hotline", "pace": 600,
		"until": time.Now().AddDate(1, 0, 0).Format(time.DateOnly)}, &system)
	kept.APIKey = system.Key
	if outcome := sendTicket(t, b.URL, kept.APIKey); outcome != "new" {
		t.Fatalf("the ticket is %q", outcome)
	}

	create(released.SignIn(t, b.URL, "duty01", password), "shelter", "add",
		map[string]any{"title": sampleShelter, "type": "hall", "village": townCode + "290", "room": 80, "phone": "00000000002"})

	var schemes struct{ Model map[string]any }
	var assessment struct{ ID string }
	leader.Do(http.MethodGet, "/assessments", nil, &schemes)
	schemes.Model["level"] = "village"
	leader.Do(http.MethodPost, "/assessments", map[string]any{"scheme": schemes.Model}, &assessment)
	leader.Do(http.MethodPost, "/assessments/"+assessment.ID+"/entries",
		map[string]any{"what": "points", "unit": townCode + "290", "rule": 8, "amount": -500, "words": "示例抽查"}, nil)
	kept.Assessment = assessment.ID

	var display api.Display
	admin.Do(http.MethodPost, "/displays", map[string]any{"name": "示例大屏", "room": true, "layout": "meeting"}, &display)
	_, kept.DisplayToken, _ = strings.Cut(display.URL, "token=")

	kept.Receipt = addPortal(t, filepath.Join(to, "portal"), admin)
	kept.Level3 = addLevel3(t, b)

	text, err := json.Marshal(kept)
	if err = errors.Join(err, os.WriteFile(filepath.Join(to, "credentials.json"), text, 0o600)); err != nil {
		t.Fatal(err)
	}
}

// fetch sends a request without a session, and returns the body of a 200 answer.
func fetch(t *testing.T, method, url, body string, headers map[string]string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for name, value := range headers {
		request.Header.Set(name, value)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("%s %s: %s %v: %s", method, url, response.Status, err, text)
	}
	return string(text)
}

func sendTicket(t *testing.T, url, key string) (outcome string) {
	t.Helper()
	answer := fetch(t, http.MethodPost, url+"/api/v1/door/tickets", sampleTicket,
		map[string]string{"Authorization": "Bearer " + key, "Content-Type": "application/json"})
	var batch struct{ Rows []struct{ Outcome string } }
	if err := json.Unmarshal([]byte(answer), &batch); err != nil || len(batch.Rows) != 1 {
		t.Fatalf("%v: %s", err, answer)
	}
	return batch.Rows[0].Outcome
}

// TestReleasedFeaturesWork uses what addFeatures stored, on the box as it was left and on one restored from its backup.
func TestReleasedFeaturesWork(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		if release.Level < 2 {
			return // These features came with level 2.
		}
		for _, box := range []string{"lone", "restored"} {
			t.Run(box, func(t *testing.T) {
				dir := unpack(t, samplesOf(release.Commit))
				restoreLone(t, dir)
				clock := timeOf(t, dir)
				n := open(t, filepath.Join(dir, box), clock, nil)
				defer closed(t, n)
				server := httptest.NewServer(n.Handler())
				defer server.Close()
				kept := credentialsOf(t, dir)
				useFeatures(t, dir, server.URL, kept)
				if release.Level >= 3 {
					useLevel3(t, server.URL, kept.Level3, clock, box == "restored")
				}
			})
		}
	})
}

func credentialsOf(t *testing.T, dir string) (kept credentials) {
	text, err := os.ReadFile(filepath.Join(dir, "credentials.json"))
	if err = errors.Join(err, json.Unmarshal(text, &kept)); err != nil {
		t.Fatal(err)
	}
	return kept
}

func useFeatures(t *testing.T, dir, url string, kept credentials) {
	leader := released.SignIn(t, url, "lead01", password)

	if outcome := sendTicket(t, url, kept.APIKey); outcome != "same" {
		t.Errorf("a ticket that the release had taken is %q when it comes again", outcome)
	}

	var shelters struct{ Items []struct{ Title string } }
	leader.Do(http.MethodGet, "/registers/entries?register=shelter", nil, &shelters)
	if len(shelters.Items) != 1 || shelters.Items[0].Title != sampleShelter {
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
	fetch(t, http.MethodGet, url+"/api/v1/wall/snapshot", "", map[string]string{"Cookie": "fq_display=" + kept.DisplayToken})

	usePortal(t, filepath.Join(dir, "portal"), url, kept.Receipt)
}
