package baseline_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// addFeatures gives the lone box an API key with a ticket, a register entry, an
// assessment, a wall display and what addLevel3 adds.
func addFeatures(t *testing.T, b *boxtest.Box) (kept boxtest.Kept) {
	admin, leader := b.SignIn("system_admin"), b.SignIn("lead01")

	var system struct{ Key string }
	admin.Do(http.MethodPost, "/systems", map[string]any{"name": "示例热线", "may": []string{"tickets"}, "source": "hotline", "pace": 600,
		"until": time.Now().AddDate(1, 0, 0).Format(time.DateOnly)}, &system)
	kept.APIKey = system.Key
	if outcome := boxtest.SendTicket(t, b.URL, kept.APIKey); outcome != "new" {
		t.Fatalf("the ticket is %q", outcome)
	}

	b.SignIn("duty01").Create("shelter", "add",
		map[string]any{"title": boxtest.Shelter, "type": "hall", "village": boxtest.TownCode + "290", "room": 80, "phone": "00000000002"})

	var schemes struct{ Model map[string]any }
	var assessment struct{ ID string }
	leader.Do(http.MethodGet, "/assessments", nil, &schemes)
	schemes.Model["level"] = "village"
	leader.Do(http.MethodPost, "/assessments", map[string]any{"scheme": schemes.Model}, &assessment)
	leader.Do(http.MethodPost, "/assessments/"+assessment.ID+"/entries",
		map[string]any{"what": "points", "unit": boxtest.TownCode + "290", "rule": 8, "amount": -500, "words": "示例抽查"}, nil)
	kept.Assessment = assessment.ID

	var display api.Display
	admin.Do(http.MethodPost, "/displays", map[string]any{"name": "示例大屏", "room": true, "layout": "meeting"}, &display)
	_, kept.DisplayToken, _ = strings.Cut(display.URL, "token=")

	kept.Level3 = addLevel3(t, b)
	return kept
}

// leaveReport sends a citizen's report to a portal whose box is off. It returns the citizen's receipt.
func leaveReport(t *testing.T, p boxtest.Portal) map[string]string {
	path := "/" + boxtest.TownCode + "/send"
	form := boxtest.HiddenFields(boxtest.Fetch(t, http.MethodGet, p.URL+path, "", nil))["form"]
	time.Sleep(5 * time.Second) // The portal refuses a form that is filled in faster than a person could.
	receipt := boxtest.HiddenFields(p.Submit(t, path, map[string]string{"form": form, "text": boxtest.Report, "wish": "hazard"}))
	return map[string]string{"number": receipt["number"], "words": receipt["words"]}
}

// addLevel3 gives the lone box a conversion, a mention, a reply template, a saved view, a request for personal data and a
// second factor. At this level its wall display is a fact in the journal too.
func addLevel3(t *testing.T, b *boxtest.Box) boxtest.Level3 {
	duty, leader := b.SignIn("duty01"), b.SignIn("lead01")
	converted := duty.Create("event", "register", map[string]any{"title": "示例地界争议", "type": "01", "village": boxtest.TownCode + "290"})
	duty.Step(converted, "to_mediation", nil, nil, "")
	mentioned := duty.Create("event", "register", map[string]any{"title": "示例噪声", "type": "01"})
	leader.Do(http.MethodPost, "/records/"+mentioned.ID+"/messages",
		map[string]any{"note": "请核实", "mentions": []string{boxtest.TownCode}}, nil)
	duty.Create("phrase", "add", map[string]any{"title": boxtest.Phrase})
	duty.Do(http.MethodPut, "/lists/views/sample", map[string]any{"name": boxtest.View, "query": map[string]any{"sort": "due"}}, nil)
	request := duty.Create("data_request", "receive",
		map[string]any{"reporter_name": "戊示例", "idcard": "330681198001011232", "type": "see"})
	duty.Step(request, "verify", nil, map[string]any{"proof": "in_person"}, "")
	return boxtest.Level3{Converted: converted.ID, Mentioned: mentioned.ID, DataRequest: request.ID,
		SecondFactor: requireSecondFactor(t, b.URL)}
}

// requireSecondFactor has the security administrator require a second factor of that role and enrol one. It returns the secret.
func requireSecondFactor(t *testing.T, url string) string {
	admin := boxtest.SignIn(t, url, "security_admin", boxtest.Password)
	admin.Do(http.MethodPut, "/sign-in/rules", map[string]any{"second_factor": []string{"security_admin"}, "password_days": 0}, nil)
	return enrol(t, admin)
}

func enrol(t *testing.T, admin *boxtest.Person) (secret string) {
	var shown struct{ Secret string }
	admin.Do(http.MethodPost, "/session/second-factor/secret", struct{}{}, &shown)
	admin.Do(http.MethodPost, "/session/second-factor", api.SecondCode{Code: boxtest.CodeAt(t, shown.Secret, time.Now())}, nil)
	return shown.Secret
}
