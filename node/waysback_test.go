package node_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// browser is somebody at the pages of a box.
type browser struct {
	t       *testing.T
	box     *countyBox
	cookies []*http.Cookie
	csrf    string
}

func (b *countyBox) browser(t *testing.T, user string) *browser {
	t.Helper()
	return b.browserWith(t, user, fixture.Password)
}

func (b *countyBox) browserWith(t *testing.T, user, password string) *browser {
	t.Helper()
	c := &browser{t: t, box: b}
	var session struct{ CSRF string }
	until(t, user+" cannot sign in", func() bool {
		return c.do("POST", "/session", api.Credentials{Username: user, Password: password}, &session).Code == http.StatusOK
	})
	c.csrf = session.CSRF
	return c
}

func (c *browser) do(method, path string, in, out any) *httptest.ResponseRecorder {
	c.t.Helper()
	body, err := json.Marshal(in)
	if err != nil {
		c.t.Fatal(err)
	}
	r, w := httptest.NewRequest(method, "/api/v1"+path, bytes.NewReader(body)), httptest.NewRecorder()
	r.Header = http.Header{"Content-Type": {"application/json"}, "Accept-Language": {"en"}, "Idempotency-Key": {rand.Text()},
		"X-Csrf-Token": {c.csrf}}
	for _, cookie := range c.cookies {
		r.AddCookie(cookie)
	}
	c.box.Handler().ServeHTTP(w, r)
	c.cookies = append(c.cookies, w.Result().Cookies()...)
	if out != nil && w.Code < 300 {
		if err := json.Unmarshal(w.Body.Bytes(), out); err != nil {
			c.t.Fatal(err)
		}
	}
	return w
}

// warns reports whether the county's status and the box's health both say the words.
func (b *countyBox) warns(t *testing.T, words string) bool {
	t.Helper()
	return strings.Contains(strings.Join(status(t, b).RecoveryProblems, ""), words) &&
		slices.ContainsFunc(b.Box.Readiness("zh"), func(c api.Check) bool { return !c.OK && strings.Contains(c.Text, words) })
}

// problemOf gives the status of an answer, and behind it the code of a refusal.
func problemOf(w *httptest.ResponseRecorder) string {
	var p api.Problem
	if w.Code < 400 || json.Unmarshal(w.Body.Bytes(), &p) != nil {
		return fmt.Sprint(w.Code)
	}
	return fmt.Sprint(w.Code, " ", p.Code)
}

// TestCountyWithoutRecoveryCode: it is told so, gets its sheets on the page, and hears whom they do not cover.
//
//test:long
func TestCountyWithoutRecoveryCode(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, a)
	converge(t, time.Minute, county, a)
	if !county.warns(t, "county code") || !a.warns(t, "county code") {
		t.Error("nobody is told that there is no code")
	}
	if w := a.browser(t, domain.RoleSystemAdmin).do("POST", "/county/code", struct{}{}, nil); problemOf(w) != "409 refused_not_allowed" {
		t.Errorf("a township makes the county's code: %s", problemOf(w))
	}
	a.stop(t)
	admin := county.browser(t, domain.RoleSystemAdmin)
	var code api.CountyCode
	if w := admin.do("POST", "/county/code", struct{}{}, &code); len(code.Sheets) != 3 || w.Header().Get("Cache-Control") != "no-store" {
		t.Fatalf("%d %v %s", w.Code, w.Header(), w.Body)
	}
	until(t, "nobody is told whose keys are missing", func() bool { return county.warns(t, county.Box.Lookup.NameOf(townA)) })
	a.start(t)
	until(t, "the red line stays", func() bool { return len(status(t, county).RecoveryProblems)+len(status(t, a).RecoveryProblems) == 0 })

	for user, want := range map[string]string{"": "403 countersign", domain.RoleSystemAdmin: "403 countersign",
		domain.RoleSecurityAdmin: "201"} {
		var in api.CountyCodeRequest
		if user != "" {
			in.Countersign = &api.Credentials{Username: user, Password: fixture.Password}
		}
		if w := admin.do("POST", "/county/code", in, nil); problemOf(w) != want {
			t.Errorf("a new code with the consent of %q: %s, want %s", user, problemOf(w), want)
		}
	}
}

// TestSheetsArePrintedAfterALoss: a county founded on the page keeps its townships' keys from the start, and
// is told in red until somebody has the sheets.
//
//test:long
func TestSheetsArePrintedAfterALoss(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	founding := api.CountyFounding{Address: freeAddress(t)}
	if w := county.browser(t, domain.RoleSystemAdmin).do("POST", "/county", founding, nil); w.Code != http.StatusNoContent {
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	comeIn(t, county, a)
	until(t, "the box does not give its keys", func() bool { return a.Box.Custody.Escrowed() })
	converge(t, time.Minute, county, a)
	a.stop(t)
	if !county.warns(t, "county code") {
		t.Error("nobody is told that the sheets were not printed")
	}
	code := printed(t, county)
	if s := status(t, county); s.CodeVersion != 1 || len(s.RecoveryProblems) > 0 {
		t.Errorf("code %d: %v", s.CodeVersion, s.RecoveryProblems)
	}
	county.failed = make(chan error, 1)
	if err := county.County().StandIn(t.Context(), townA, code); err != nil {
		t.Error(err)
	}
}

// TestOnlyVoterIsRestored: it names the command, which works though the county never made a code.
//
//test:long
func TestOnlyVoterIsRestored(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, a)
	sheet, err := county.Box.NewSheet(ctx)
	if err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, county, a)
	archive := filepath.Join(t.TempDir(), "county.fqb")
	if err := backup.Save(archive, func(w io.Writer) error { return node.Archive(ctx, county.Box.Box, "1", w) }); err != nil {
		t.Fatal(err)
	}
	records := []*domain.Record{a.report(t, "备份之后")}
	converge(t, time.Minute, county, a)
	county.stop(t)

	back := &countyBox{dir: filepath.Join(t.TempDir(), "box"), duty: county.duty, failed: make(chan error, 1)}
	if _, err := node.Restore(ctx, archive, strings.Join(sheet.Secret, ""), back.dir, nil); err != nil {
		t.Fatal(err)
	}
	a.failed = make(chan error, 1)
	back.start(t)
	t.Cleanup(func() { back.stop(t) })
	until(t, "the command is not named", func() bool { return back.warns(t, "county recover") })
	until(t, "the county is not recovered", func() bool { return second(back.County().Recover(ctx, "none", false)) == nil })
	until(t, "the boxes differ", func() bool {
		for _, box := range []*countyBox{back, a} {
			if len(box.failed) > 0 { // it makes the order anew
				box.again(t)
			}
		}
		return status(t, back).Generation == 2 && status(t, back).Well && sameBase(t, back, a)
	})
	everybodyKnows(t, records, back, a)
	if back.warns(t, "county recover") {
		t.Error("the command is still named")
	}

	// The township knew more, so it alone votes. The steps that the page names give the vote back.
	top, town := boxOf(t, back, countyCode).Origin[:8], boxOf(t, back, townA).Origin[:8]
	until(t, "the lost vote is not named", func() bool {
		return strings.Contains(troubleOf(t, back, countyCode, "vote").Text, "promote "+top)
	})
	succeed(t, a.County().Vote(ctx, top, true))
	until(t, "the township keeps its vote", func() bool {
		switch s := status(t, back); {
		case s.Leads != countyCode: // On a busy machine an election can give the lead back to the township.
			t.Log("handing over the lead:", a.County().Transfer(ctx, top))
		case s.Voters != 1:
			t.Log("taking the vote:", back.County().Vote(ctx, town, false))
		default:
			return true
		}
		return false
	})
	if s := status(t, back); s.Voters != 1 || s.Leads != countyCode || troubleOf(t, back, countyCode, "vote").Name != "" {
		t.Errorf("%d boxes vote, and %s leads", s.Voters, s.Leads)
	}
}

// TestGuestsDoNotGovernTheHost walks all routes with a guest who has every role that opens one of the host's.
//
//test:long
func TestGuestsDoNotGovernTheHost(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	_, password, err := a.Box.CreateAccount(t.Context(), a.Box.Technician(), fixture.Account("desk", "值班", domain.RoleDutyOfficer, townA))
	if err != nil {
		t.Fatal(err)
	}
	federate(t, county, a)
	code := printed(t, county)
	until(t, "the box does not give its keys", func() bool { return a.Box.Custody.Escrowed() })
	converge(t, time.Minute, county, a)
	a.stop(t)
	county.failed = make(chan error, 1)
	if err := county.County().StandIn(t.Context(), townA, code); err != nil {
		t.Fatal(err)
	}
	county.again(t)
	guests := map[string]*browser{domain.RoleDutyOfficer: county.browserWith(t, "desk@"+townA, password)}
	for _, role := range []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin} {
		guests[role] = county.browser(t, role+"@"+townA)
	}

	var document struct {
		Paths map[string]map[string]struct {
			OperationID string
			Permission  route.Permission `json:"x-permission"`
		}
	}
	w := httptest.NewRecorder()
	county.Handler().ServeHTTP(w, httptest.NewRequest("GET", "/openapi.json", nil))
	if err := json.Unmarshal(w.Body.Bytes(), &document); err != nil {
		t.Fatal(err)
	}
	hosts := regexp.MustCompile(`^/(county/|displays|wall/|basemap|outlines|backup|clock|search/rebuild|audit|window|sign-in|movein|` +
		`definitions|divisions|decisions/)`)
	walked := 0
	for path, methods := range document.Paths {
		for method, op := range methods {
			if op.Permission == "none" || op.Permission == route.Key {
				continue
			}
			if route.ForGuests(op.Permission, op.OperationID) {
				if hosts.MatchString(path) && path != "/sign-in/rules" { // Each organisation has its own, see below.
					t.Errorf("%s %s is open to guests", method, path)
				}
				continue
			}
			turnedAway := false
			for role, guest := range guests {
				w := guest.do(strings.ToUpper(method), strings.ReplaceAll(path, "{id}", townA), struct{}{}, nil)
				if w.Code != http.StatusForbidden {
					t.Errorf("%s %s answers a guest's %s with %d", method, path, role, w.Code)
				}
				turnedAway = turnedAway || strings.Contains(w.Body.String(), "only stands in")
			}
			if walked++; !turnedAway {
				t.Errorf("%s %s: no guest had the role", method, path)
			}
		}
	}
	if walked < 50 || route.ForGuests("new", "new") {
		t.Errorf("%d routes are the host's, or a new one is not", walked)
	}
	for path, c := range map[string]*browser{"/accounts": guests[domain.RoleSecurityAdmin], "/gateway": guests[domain.RoleSystemAdmin],
		"/county": guests[domain.RoleSystemAdmin], "/clock": county.browser(t, domain.RoleSystemAdmin)} {
		if w := c.do("GET", path, nil, nil); w.Code != http.StatusOK {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
	}

	var theirs, ours struct {
		Days int `json:"password_days"`
	}
	guest := guests[domain.RoleSecurityAdmin]
	put := guest.do("PUT", "/sign-in/rules", map[string]any{"second_factor": []string{}, "password_days": 90}, nil)
	guest.do("GET", "/sign-in/rules", nil, &theirs)
	read := county.browser(t, domain.RoleSecurityAdmin).do("GET", "/sign-in/rules", nil, &ours)
	if theirs.Days != 90 || ours.Days != 0 || read.Code != http.StatusOK {
		t.Errorf("a guest set 90 days (%s): theirs are %d, the host's are %s", put.Body, theirs.Days, read.Body)
	}
}

// TestCommandOnAStoppedBoxDialsNobody: the window and the time server are the test's own sockets.
func TestCommandOnAStoppedBoxDialsNobody(t *testing.T) {
	t.Parallel()
	b, w := newCountyBox(t, townA), &publicWindow{dir: t.TempDir()}
	w.start(t)
	w.connect(t, b)
	b.stop(t)
	w.stop()
	window, err := net.Listen("tcp", w.boxes)
	if err != nil {
		t.Fatal(err)
	}
	defer window.Close()
	timeServer, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer timeServer.Close()
	dialled := make(chan string, 2)
	go func() {
		if conn, err := window.Accept(); err == nil {
			dialled <- "the window"
			conn.Close()
		}
	}()
	go func() {
		if _, _, err := timeServer.ReadFrom(make([]byte, 128)); err == nil {
			dialled <- "the time server"
		}
	}()

	closeDoor, err := node.Door(b.dir, "1", slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	door, err := control.Dial(b.dir)
	if err == nil {
		err = door.Call(t.Context(), "set-clock", api.ClockInput{Source: "ntp", Server: timeServer.LocalAddr().String()}, nil, &api.ClockState{})
	}
	if err != nil {
		t.Error(err)
	}
	select {
	case who := <-dialled:
		t.Error("it dialled", who)
	case <-time.After(time.Second): // every loop begins with a round
	}
	if err := closeDoor(); err != nil {
		t.Error(err)
	}
}
