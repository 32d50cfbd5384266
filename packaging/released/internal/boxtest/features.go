package boxtest

import (
	"encoding/json"
	"net/http"
	"path"
	"strings"
	"testing"
)

// Kept is what people and other systems kept from the features of a sample's standalone box.
type Kept struct {
	APIKey, DisplayToken, Assessment string
	Receipt                          map[string]string
	Level3                           Level3
}

// Level3 is what people kept from the features that came with rules level 3.
type Level3 struct{ Converted, Mentioned, DataRequest, SecondFactor string }

// Level5 is what people and a program kept from the features of the release that brought that level.
type Level5 struct {
	ProgramKey, ProgramMatter string
	Contact, Import           string
	Dispatched, TaskLink      string // There is no link below level 5.
}

// Answer says which words the box's answer to one person's GET request had.
type Answer struct {
	User, Path string
	Words      []string
}

// Check asks a box again.
func (a Answer) Check(t *testing.T, url string) {
	t.Helper()
	var answer []byte
	SignIn(t, url, a.User, Password).Do(http.MethodGet, a.Path, nil, &answer)
	for _, words := range a.Words {
		if !strings.Contains(string(answer), words) {
			t.Errorf("%s of %s does not have %s: %s", a.Path, a.User, words, answer)
		}
	}
}

// These stand in the standalone box of a sample, and in its portal.
const (
	Shelter = "示例礼堂"
	Phrase  = "示例常用语"
	View    = "示例视图"
	Report  = "示例来件：桥栏断了"

	ProgramTitle = "示例程序来件"
	TaskTitle    = "示例护栏松动"
	RemarksPath  = "/brief/remarks?period=2026-12"
)

const sampleTicket = `{"tickets": [{"number": "SX-1", "content": "示例工单：井盖松动", "village": "枫源村"}]}`

// SendTicket sends the one ticket of the samples.
func SendTicket(t *testing.T, url, key string) (outcome string) {
	t.Helper()
	answer := Fetch(t, http.MethodPost, url+"/api/v1/door/tickets", sampleTicket,
		map[string]string{"Authorization": "Bearer " + key, "Content-Type": "application/json"})
	var batch struct{ Rows []struct{ Outcome string } }
	if err := json.Unmarshal([]byte(answer), &batch); err != nil || len(batch.Rows) != 1 {
		t.Fatalf("%v: %s", err, answer)
	}
	return batch.Rows[0].Outcome
}

// AsProgram sends a request with an API key. Writes to one path count as the same write.
func AsProgram(t *testing.T, method, url, key, body string) string {
	t.Helper()
	return Fetch(t, method, url, body, map[string]string{"Authorization": "Bearer " + key, "Content-Type": "application/json",
		"Idempotency-Key": "sample-" + path.Base(url)})
}

// SendMatter has a program send the one matter of the samples, and returns its ID.
func SendMatter(t *testing.T, url, key string) string {
	t.Helper()
	const matter = `{"kind": "event", "fields": {"title": "` + ProgramTitle + `", "type": "01"}}`
	answer := AsProgram(t, http.MethodPost, url+"/api/v1/matters", key, matter)
	var receipt struct{ ID string }
	if err := json.Unmarshal([]byte(answer), &receipt); err != nil {
		t.Fatalf("%v: %s", err, answer)
	}
	return receipt.ID
}

// IssueKey returns an approved key that reads and writes events. The box needs the account lead01.
func IssueKey(t *testing.T, url, name string) string {
	t.Helper()
	var system struct{ ID, Key string }
	SignIn(t, url, "system_admin", Password).Do(http.MethodPost, "/systems", map[string]any{"name": name,
		"may": []string{"read_matters", "write_matters"}, "kinds": []string{"event"}, "pace": 600, "until": "2028-01-01"}, &system)
	leader := SignIn(t, url, "lead01", Password)
	var systems struct {
		Items []struct{ ID, Version string }
	}
	leader.Do(http.MethodGet, "/systems", nil, &systems)
	for _, s := range systems.Items {
		if s.ID == system.ID {
			leader.Do(http.MethodPut, "/systems/"+s.ID+"/approval", map[string]any{"agreed": true, "seen": s.Version}, nil)
		}
	}
	return system.Key
}
