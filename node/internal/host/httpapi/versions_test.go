package httpapi_test

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// unversioned lists the writes that need no route.State, by the reason.
var unversioned = map[string][]string{
	"it makes something new": {"createAccount", "createOrganisation", "createDisplay", "createSystem", "createCountyToken",
		"createCountyCode", "foundCounty", "joinCounty", "attachFile", "addWaitingDossiers", "pairWindow", "planUpgrade"},
	"it changes no setting": {"proposeUsername", "exportAudit", "searchAudit", "reviewAuditWeek", "readHolidayNotice", "tryGateway",
		"trySignIn", "previewSignals", "mapTickets", "readWindowStick"},
	"it states one choice and carries no other value along": {"disableAccount", "switchCountySyslog", "switchCountyBaseMap",
		"switchCountyClock", "switchCountyGateway", "switchCountySignIn", "switchCountyWindow", "setCountyVote", "raiseLevel",
		"removeCountyBox", "moveCountySeat", "switchDisplay", "muteDisplay", "switchShippedDuty", "chooseMoveInList",
		"switchModule", "putDirector"},
	"it brings a file, which no page filled in": {"setBaseMap", "setWallEmblem", "importOutlines", "importDivisions", "stageUpgrade",
		"putImportFiles"},
	"it is one person's own": {"saveDraft", "sharePosition", "putOffInboxRows", "saveView", "lockSession",
		"readAccountChanges"},
	"it prepares an import, and stores nothing yet": {"mapImport", "confirmWaitingDossier"},
	"its body names the version":                    {"approveSystem", "putDefinition", "setDeadlines", "releaseBrief"},
	"it is answered once, and a second is refused":  {"answerRestoreReview"},
}

func (op operation) takesVersion() bool {
	return slices.ContainsFunc(op.Parameters, func(p parameter) bool { return p.Name == "If-Match" })
}

func TestEveryReplacingRouteChecksItsVersion(t *testing.T) {
	excused := map[string]bool{}
	for _, ids := range unversioned {
		for _, id := range ids {
			excused[id] = true
		}
	}
	for route, op := range theWorld(t).operations() {
		administers := slices.Contains([]string{"accounts", "system", "audit"}, op.Permission)
		replaces := strings.HasPrefix(route, "PUT ") || administers && op.Body != nil
		if replaces && op.takesVersion() == excused[op.ID] {
			t.Errorf("%s (%s) needs either a route.State or a reason in unversioned", route, op.ID)
		}
		delete(excused, op.ID)
	}
	for id := range excused {
		t.Errorf("unversioned names %s, which does not exist", id)
	}
}

// versioned sends a request with If-Match, and returns the ETag or the version that a refusal names.
func (c *client) versioned(method, path string, body any, seen string) (status int, version string, answer []byte) {
	c.Helper()
	res := c.send(method, path, body, map[string]string{"If-Match": seen})
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	fixture.Must(c.T, err)
	if code(answer) != "changed_meanwhile" {
		return res.StatusCode, res.Header.Get("ETag"), answer
	}
	var p api.Problem
	fixture.Must(c.T, json.Unmarshal(answer, &p))
	return res.StatusCode, `"` + p.Version + `"`, answer
}

func roles(names ...string) values {
	var grants []values
	for _, name := range names {
		grants = append(grants, values{"role": name, "organisation": township})
	}
	return values{"grants": grants}
}

// TestNoStaleFormWins opens every form twice, and saves both.
func TestNoStaleFormWins(t *testing.T) {
	t.Parallel()
	w := ownWorld(t)
	var display, other struct{ ID string }
	w.clients[system].want(201, "POST", "/displays", values{"name": "大厅"}, &display)
	hotline := func(n int) any {
		return values{"name": "热线", "may": []string{"calls"}, "pace": 60 + n, "until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly)}
	}
	w.clients[system].want(201, "POST", "/systems", hotline(9), &other)
	var layouts, register values
	w.clients[system].want(200, "GET", "/wall/layouts", nil, &layouts)
	w.clients[system].want(200, "GET", "/registers/form?register=shelter", nil, &register)
	delete(register, "id")
	forms := map[string]struct {
		role, read, id string // With an id, read is a list.
		body           func(n int) any
	}{
		"POST /accounts/{id}/grants": {security, "/accounts", w.clients[justice].user,
			func(n int) any { return roles([]string{duty, leader}[n%2]) }},
		"POST /accounts/{id}/details": {security, "/accounts", w.clients[justice].user,
			func(n int) any { return values{"name": fmt.Sprint("同事", n)} }},
		"PUT /sign-in/rules": {security, "/sign-in/rules", "",
			func(n int) any { return values{"second_factor": []string{}, "password_days": 300 + n} }},
		"PUT /wall/title":    {duty, "/wall/title", "", func(n int) any { return values{"welcome": fmt.Sprint("欢迎", n)} }},
		"PUT /sign-in":       {security, "/sign-in", "", func(int) any { return values{} }},
		"PUT /gateway":       {system, "/gateway", "", func(int) any { return values{"sms": values{}, "voice": values{}} }},
		"PUT /brief/remarks": {duty, "/brief/remarks?period=2026", "", func(n int) any { return values{"text": fmt.Sprint("点评", n)} }},
		"PUT /audit/syslog": {auditor, "/audit/syslog", "",
			func(n int) any {
				return values{"address": []string{w.server.Listener.Addr().String(), "", ""}[n], "authority": ""}
			}},
		"PUT /clock":         {system, "/clock", "", func(int) any { return values{"source": "own"} }},
		"PUT /backup":        {system, "/backup", "", func(n int) any { return values{"dir": "", "hour": 5 + n, "keep": 3} }},
		"DELETE /backup":     {system, "/backup", "", func(int) any { return nil }},
		"PUT /displays/{id}": {system, "/displays", display.ID, func(n int) any { return values{"name": fmt.Sprint("大厅", n)} }},
		"PUT /systems/{id}":  {system, "/systems", other.ID, hotline},
		"PUT /wall/layouts": {system, "/wall/layouts", "", func(int) any {
			w.clients[system].want(200, "GET", "/wall/layouts", nil, &layouts)
			return layouts
		}},
		"POST /wall/layouts/back": {system, "/wall/layouts", "", func(int) any { return nil }},
		"POST /figures":           {system, "/figures", "", func(n int) any { return values{"text": fmt.Sprintf("# %d\nfigures: []", n)} }},
		"POST /calendar": {system, "/calendar", "", func(n int) any {
			return values{"year": 2031, "days": []values{{"name": "元旦", "date": fmt.Sprint("2031-01-0", 1+n), "isOffDay": true}}}
		}},
		"POST /registers/form": {system, "/registers/form?register=shelter", "", func(n int) any {
			register["title"] = fmt.Sprint("台账", n)
			return values{"form": register}
		}},
	}
	operations := w.operations()
	for _, route := range slices.Backward(slices.Sorted(maps.Keys(operations))) { // PUT comes before the DELETE that takes it back.
		op := operations[route]
		form, known := forms[route]
		if known != op.takesVersion() {
			t.Errorf("%s: takes a version %t, is tried here %t", route, op.takesVersion(), known)
		}
		if !known {
			continue
		}
		c := w.clients[form.role]
		method, path, _ := strings.Cut(strings.Replace(route, "{id}", form.id, 1), " ")
		if strings.HasPrefix(form.read, "/brief/") { // Its query says which remarks are meant.
			path = form.read
		}
		opened := c.versionOf(form.read, form.id)
		status, saved, answer := c.versioned(method, path, form.body(0), opened)
		if status >= 300 || saved == opened || saved != c.versionOf(form.read, form.id) {
			t.Errorf("%s: the first save gives %d, and version %s after %s: %.300s", route, status, saved, opened, answer)
			continue
		}
		status, told, answer := c.versioned(method, path, form.body(1), opened)
		if status != 409 || told != saved || c.versionOf(form.read, form.id) != saved {
			t.Errorf("%s: the stale save gives %d %.300s", route, status, answer)
		}
		for n, seen := range []string{"W/" + told, ""} {
			if status, _, answer := c.versioned(method, path, form.body(1+n), seen); status >= 300 {
				t.Errorf("%s: a save with version %q gives %d %.300s", route, seen, status, answer)
			}
		}
	}
}

// versionOf reads the ETag of a setting, or the version of one item of a list.
func (c *client) versionOf(path, id string) string {
	c.Helper()
	_, version, answer := c.versioned("GET", path, nil, "")
	if id == "" {
		return version
	}
	var list struct {
		Items []struct{ ID, Version string }
	}
	fixture.Must(c.T, json.Unmarshal(answer, &list))
	for _, item := range list.Items {
		if item.ID == id {
			version = `"` + item.Version + `"`
		}
	}
	return version
}

// TestOneOfSimultaneousSavesWins also lets the two routes of an account race, which only the writer puts in order.
func TestOneOfSimultaneousSavesWins(t *testing.T) {
	t.Parallel()
	w := ownWorld(t)
	account := w.clients[justice].user
	race := func(seen string, save func(n int) (method, path string, body any)) {
		t.Helper()
		statuses := make([]int, 8)
		var all sync.WaitGroup
		for n := range statuses {
			c := *w.clients[security]
			c.n = 1000 * n
			method, path, body := save(n)
			all.Go(func() { statuses[n], _, _ = c.versioned(method, path, body, seen) })
		}
		all.Wait()
		if slices.Sort(statuses); statuses[0] != http.StatusOK || statuses[1] != http.StatusConflict || statuses[7] != http.StatusConflict {
			t.Errorf("%v", statuses)
		}
	}
	race(w.clients[security].versionOf("/sign-in/rules", ""), func(n int) (string, string, any) {
		return "PUT", "/sign-in/rules", values{"second_factor": []string{}, "password_days": 300 + n}
	})
	race(w.clients[security].versionOf("/accounts", account), func(n int) (string, string, any) {
		if n%2 == 0 {
			return "POST", "/accounts/" + account + "/grants", roles(duty)
		}
		return "POST", "/accounts/" + account + "/details", values{"name": fmt.Sprint("同事", n)}
	})
}

func TestAStaleOrganisationFormIsRefused(t *testing.T) {
	t.Parallel()
	c := ownWorld(t).clients[system]
	opened := func() api.Organisation {
		var list api.OrganisationList
		c.want(200, "GET", "/organisations", nil, &list)
		return list.Items[slices.IndexFunc(list.Items, func(o api.Organisation) bool { return o.Code == station })]
	}
	rename := func(o api.Organisation, name string) values {
		return values{"seen": o.Version, "fields": values{"name": name}}
	}
	first := opened()
	path := "/records/" + first.Record + "/steps/amend"
	c.want(200, "POST", path, rename(first, "综合执法队"), nil)
	c.refused(409, "changed_meanwhile", "POST", path, rename(first, "执法中队"))
	c.want(200, "POST", path, rename(opened(), "执法中队"), nil)
}
