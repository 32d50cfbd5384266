package boxtest

import (
	"encoding/json"
	"net/http"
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
