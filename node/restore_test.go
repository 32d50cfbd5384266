package node_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/internal/testkit/whole"
	"github.com/fengqiao/fengqiao/node/service"
)

// archiveOf gives a box a new sheet, and returns an archive of it with its key.
func archiveOf(t *testing.T, b *countyBox) (path, key string) {
	t.Helper()
	sheet, err := b.Box.NewSheet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	path = filepath.Join(t.TempDir(), "a.fqb")
	if err := backup.Save(path, func(w io.Writer) error { return node.Archive(t.Context(), b.Box.Box, "1", w) }); err != nil {
		t.Fatal(err)
	}
	return path, strings.Join(sheet.Secret, " ")
}

type restoreFunc func(ctx context.Context, path, secret, dir string, progress func(done, total int64)) (backup.Report, error)

// comeBack starts the box that an archive of old holds.
func comeBack(t *testing.T, restore restoreFunc, old *countyBox, archive, key string) *countyBox {
	t.Helper()
	b := &countyBox{dir: filepath.Join(t.TempDir(), "box"), duty: old.duty, grid: old.grid}
	if _, err := restore(t.Context(), archive, key, b.dir, nil); err != nil {
		t.Fatal(err)
	}
	b.start(t)
	t.Cleanup(func() { b.stop(t) })
	return b
}

type noRequest struct{ route.Request }

func (noRequest) Address() string { return "" }

// takeRoute calls the handler of a route as the technician.
func takeRoute(t *testing.T, b *countyBox, id, body string) (any, error) {
	t.Helper()
	routes := b.Box.Routes()
	r := routes[slices.IndexFunc(routes, func(r route.Route) bool { return r.ID == id })]
	call := &route.Call{Context: t.Context(), Caller: b.Box.Technician(), Request: noRequest{}}
	return r.Take(call, func(into any) error { return json.Unmarshal([]byte(body), into) })
}

func healthLine(b *countyBox, name string) (line api.Check) {
	for _, c := range b.Box.Readiness("en") {
		if c.Name == name {
			return c
		}
	}
	return line
}

func TestRestoredBoxSaysWhatIsMissing(t *testing.T) {
	t.Parallel()
	old := newCountyBox(t, townA)
	old.report(t, "备份之前")
	if _, err := old.Box.Features.Wall.CreateDisplay(old.duty, api.DisplayInput{Name: "大厅"}); err != nil {
		t.Fatal(err)
	}
	archive, key := archiveOf(t, old)
	given := []string{old.report(t, "备份之后").Number, old.report(t, "备份之后").Number}
	old.stop(t)
	h, err := backup.ReadHeader(archive)
	if err != nil {
		t.Fatal(err)
	}
	hour := h.Created.In(beijing).Format("2006-01-02 15:04")

	b := comeBack(t, node.Restore, old, archive, key)
	first := b.report(t, "恢复之后").Number
	b.stop(t)
	if err := os.Remove(filepath.Join(b.dir, "store.db")); err != nil {
		t.Fatal(err)
	}
	b.start(t)
	second := b.report(t, "重启之后").Number
	if !strings.Contains(first, "00502") || !strings.Contains(second, "00503") {
		t.Errorf("after %v come %s and %s; the series should skip 500 once", given, first, second)
	}
	rings := func() bool {
		all, err := b.Box.Alarms(b.duty)
		return err == nil && slices.ContainsFunc(all.Items, func(a api.Alarm) bool { return strings.Contains(a.Title, hour) })
	}
	until(t, "no alarm names the hour", rings)
	if notice, line := b.Box.Views.NoticeFor(b.grid).EN, healthLine(b, "restored"); !strings.Contains(notice, hour) || line.OK ||
		line.Text == "" {
		t.Errorf("notice %q, health %+v", notice, line)
	}
	review := func() upkeep.RestoreReview {
		out, err := takeRoute(t, b, "getRestoreReview", "")
		if err != nil {
			t.Fatal(err)
		}
		return out.(upkeep.RestoreReview)
	}
	listed, _ := json.Marshal(review())
	for _, want := range []string{`"old_sheet":true`, "(grid01)", `"displays","names":["大厅"]`, `"keys"`} {
		if !bytes.Contains(listed, []byte(want)) {
			t.Errorf("the review lacks %s: %s", want, listed)
		}
	}
	if _, err := b.Box.NewSheet(t.Context()); err != nil || review().OldSheet {
		t.Errorf("a new sheet is not noticed: %v", err)
	}
	if _, err := takeRoute(t, b, "finishRestoreReview", ""); err != nil {
		t.Fatal(err)
	}
	if review().Open || rings() || b.Box.Views.NoticeFor(b.grid).EN != "" || healthLine(b, "restored").Name != "" {
		t.Error("the review is finished, and something still says so")
	}
}

//test:long
func TestTrialCopyContactsNobody(t *testing.T) {
	t.Parallel()
	var calls atomic.Int32
	outside := httptest.NewUnstartedServer(http.NotFoundHandler())
	outside.Config.ConnState = func(net.Conn, http.ConnState) { calls.Add(1) }
	outside.Start()
	defer outside.Close()
	county, original := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, original)
	converge(t, time.Minute, county, original)
	archive, key := archiveOf(t, original)
	token, err := county.County().Token(townA, time.Hour)
	if err != nil {
		t.Fatal(err)
	}

	trial := comeBack(t, node.RestoreTrial, original, archive, key)
	if r := trial.report(t, "练习"); r.Number == "" || status(t, trial).Joined {
		t.Errorf("number %q, joined %v", r.Number, status(t, trial).Joined)
	}
	if !strings.Contains(trial.Box.Views.NoticeFor(service.Caller{}).EN, "trial copy") || !trial.Box.System.Upkeep.Describe("en").Trial {
		t.Error("its pages do not say that it is a trial copy")
	}
	for _, name := range []string{"search.follow", "erasing.destroy", "wall.figures", "answers.owed", "legalaid.grant", "mediation.checks"} {
		if !slices.ContainsFunc(trial.Box.Jobs(), func(job api.Job) bool { return job.Name == name }) {
			t.Errorf("it lacks the job %s", name)
		}
	}
	for _, job := range trial.Box.Jobs() {
		if name := job.Name; strings.HasPrefix(name, "portal.") || strings.HasSuffix(name, ".send") ||
			strings.HasPrefix(name, "backup.") || strings.HasPrefix(name, "callouts.") && name != "callouts.advance" ||
			slices.Contains([]string{"county.join", "sensors.mqtt", "telephone.listen", "tickets.folders", "clock.check"}, name) {
			t.Errorf("it runs the job %s", name)
		}
	}
	refused := map[string]error{
		"join":   trial.County().Join(t.Context(), token.Token, "", nil),
		"backup": node.Archive(t.Context(), trial.Box.Box, "1", io.Discard),
	}
	_, refused["nightly"] = trial.Box.System.Upkeep.SetNightly(trial.Box.Technician(),
		api.NightlyInput{Dir: t.TempDir(), Keep: 1, OwnDisk: true})
	_, refused["clock"] = takeRoute(t, trial, "setClock", `{"source":"ntp","server":"`+outside.Listener.Addr().String()+`"}`)
	_, refused["gateway"] = takeRoute(t, trial, "tryGateway", `{"way":"sms","phone":"13800000000"}`)
	for what, err := range refused {
		var input *service.InputError
		if errors.As(err, &input) {
			err = errors.New(input.Fields[0].Message.EN)
		}
		if err == nil || !strings.Contains(err.Error(), "trial copy") {
			t.Errorf("%s: %v", what, err)
		}
	}
	invitation, err := node.InviteToWindow(t.TempDir(), townA, outside.Listener.Addr().String(), outside.URL)
	if err != nil {
		t.Fatal(err)
	}
	err = trial.Box.Features.Citizens.ConnectWindow(t.Context(), trial.Box.Technician(), invitation)
	if !fixture.RefusedAs(err, "invitation: unreachable") || calls.Load() > 0 {
		t.Errorf("the window: %v, %d calls", err, calls.Load())
	}
}

func TestRestoreOnTheFirstRunPage(t *testing.T) {
	t.Parallel()
	old := newCountyBox(t, townA)
	matter := old.report(t, "备份之前")
	archive, key := archiveOf(t, old)
	complete, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(err)
	}
	b, restart := &countyBox{dir: t.TempDir()}, make(chan error, 1)
	if err := node.Init(b.dir); err != nil {
		t.Fatal(err)
	}
	if b.Node, err = node.New(node.Options{Dir: b.dir, Restart: func(why error) { restart <- why }}); err != nil {
		t.Fatal(err)
	}
	b.Box = whole.Of(b.Node.Box)
	t.Cleanup(func() { b.stop(t) })
	code := b.Box.SetupCode()
	post := func(path, code string, body []byte, status int, says string) []byte {
		t.Helper()
		r, w := httptest.NewRequest("POST", "/api/v1/setup/"+path, bytes.NewReader(body)), httptest.NewRecorder()
		r.Header.Set("Idempotency-Key", "12345678")
		r.Header.Set("Authorization", "Bearer "+code)
		if b.Handler().ServeHTTP(w, r); w.Code != status || !strings.Contains(w.Body.String(), says) {
			t.Fatalf("%s: %d %s; want %d %s", path, w.Code, w.Body, status, says)
		}
		return w.Body.Bytes()
	}
	var kept api.StoredBackup
	choose := func(code, id, key string) []byte {
		body, _ := json.Marshal(upkeep.RestoreInput{Code: code, Backup: id, Key: key})
		return body
	}
	post("upload", "WRONG", complete, 403, "bad_setup_code")
	post("upload", code, []byte("a table"), 422, "no_backup")
	if err := json.Unmarshal(post("upload", code, complete[:len(complete)-9], 200, townA), &kept); err != nil {
		t.Fatal(err)
	}
	post("restore", "", choose(code, kept.ID, key), 422, "damaged")
	post("upload", code, complete, 200, townA)
	post("backups", "", []byte(`{"code":"`+code+`"}`), 200, kept.ID)
	post("restore", "", choose("WRONG", kept.ID, key), 403, "bad_setup_code")
	post("restore", "", choose(code, archive, key), 422, "not_there")
	post("restore", "", choose(code, kept.ID, "AGE-SECRET-KEY-1WRONG"), 422, "wrong_key")
	if _, err := node.Restore(t.Context(), archive, key, b.dir, nil); err == nil || !strings.Contains(err.Error(), "is running") {
		t.Fatalf("the terminal restores over a running box: %v", err)
	}
	post("restore", "", choose(code, kept.ID, key), 204, "")
	if why := <-restart; !errors.Is(why, node.ErrRestored) {
		t.Fatal(why)
	}
	b.stop(t)

	// The power fails while the files move: the blank box is gone, and one folder is in its place.
	for _, name := range []string{"store.db", "local.db", "index", "journal", "audit", "identity"} {
		err = errors.Join(err, os.RemoveAll(filepath.Join(b.dir, name)))
	}
	moving := filepath.Join(b.dir, "restored.moving")
	if err := errors.Join(err, os.Rename(filepath.Join(b.dir, "restored"), moving),
		os.Rename(filepath.Join(moving, "audit"), filepath.Join(b.dir, "audit"))); err != nil {
		t.Fatal(err)
	}
	b.start(t)
	if _, err := os.Stat(kept.ID); b.knows(matter) != nil || !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the matter: %v; the upload: %v", b.knows(matter), err)
	}
	post("restore", "", choose(b.Box.SetupCode(), kept.ID, key), 409, "")
}

func TestRestoreOverABoxThatWasNeverSetUp(t *testing.T) {
	t.Parallel()
	old := newCountyBox(t, townA)
	matter := old.report(t, "备份之前")
	archive, key := archiveOf(t, old)
	b := &countyBox{dir: t.TempDir()}
	own := filepath.Join(b.dir, "notes.txt")
	if err := errors.Join(node.Init(b.dir), os.WriteFile(own, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	b.start(t)
	b.stop(t)
	if _, err := node.Restore(t.Context(), archive, key, b.dir, nil); err != nil {
		t.Fatal(err)
	}
	if _, err := node.Restore(t.Context(), archive, key, b.dir, nil); !errors.Is(err, backup.ErrNotEmpty) {
		t.Errorf("over a box that is set up: %v", err)
	}
	checked(t, b.dir)
	b.start(t)
	defer b.stop(t)
	if _, err := os.Stat(own); err != nil || b.knows(matter) != nil {
		t.Errorf("somebody's file: %v; the matter: %v", err, b.knows(matter))
	}
}

func TestABackupHasTheTextsOfCustomEntries(t *testing.T) {
	t.Parallel()
	old := newCountyBox(t, townA)
	r := old.report(t, "路灯坏了")
	visit := matter.EntryType{Name: "test.visit", Fields: []domain.Field{{Key: "said", Type: domain.TypeText}}}
	d, err := old.Box.Matters.DraftEntry(old.duty, r.ID, matter.EntryValues{Type: visit, Values: map[string]any{"said": "闸门锈死"}})
	fixture.Must(t, err)
	_, err = old.Box.Matters.SubmitOne(t.Context(), d)
	fixture.Must(t, err)
	archive, key := archiveOf(t, old)
	old.stop(t)

	b := comeBack(t, node.Restore, old, archive, key)
	page, err := b.Box.View(b.duty, r.ID)
	fixture.Must(t, err)
	if !slices.ContainsFunc(page.Timeline, func(e api.TimelineEntry) bool { return e.Inputs["custom/said"].V == "闸门锈死" }) {
		t.Errorf("the restored history is %+v", page.Timeline)
	}
}
