package node_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"log/slog"
	"maps"
	"mime/multipart"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/window"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// publicWindow is a window that may go down and come back at its addresses.
type publicWindow struct {
	dir, people, boxes string
	stop               func()
	ahead              atomic.Int64 // of its clock, as a time.Duration
}

func (w *publicWindow) now() time.Time { return time.Now().Add(time.Duration(w.ahead.Load())) }

// fillIn lets the time pass that a person needs for a form. One that is sent sooner is refused.
func (w *publicWindow) fillIn() { w.ahead.Add(int64(2 * time.Second)) }

func (w *publicWindow) start(t *testing.T) {
	t.Helper()
	listen := func(at *string) net.Listener {
		if *at == "" {
			*at = freeAddress(t)
		}
		l, err := net.Listen("tcp", *at)
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	o := window.Options{Dir: w.dir, Log: slog.New(slog.DiscardHandler), People: listen(&w.people), Boxes: listen(&w.boxes)}
	go func() { ended <- window.ServeWithClock(ctx, o, w.now) }()
	w.stop = func() {
		cancel()
		if err := <-ended; err != nil && !errors.Is(err, context.DeadlineExceeded) {
			t.Error(err)
		}
	}
}

func (w *publicWindow) connect(t *testing.T, b *countyBox) {
	t.Helper()
	text, err := node.InviteToWindow(w.dir, b.Box.Organisation(), w.boxes, "http://"+w.people)
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Box.Features.Citizens.ConnectWindow(t.Context(), b.Box.Technician(), text); err != nil {
		t.Fatal(err)
	}
}

// empty reports whether nothing lies there that a box has.
func (w *publicWindow) empty() bool {
	left, err := os.ReadDir(filepath.Join(w.dir, "bodies"))
	return err == nil && len(left) == 0
}

// kept counts the messages that the portal still holds.
func (w *publicWindow) kept(t *testing.T) int {
	t.Helper()
	left, err := os.ReadDir(filepath.Join(w.dir, "bodies"))
	succeed(t, err)
	return len(left)
}

var formTicket = regexp.MustCompile(`name="form" value="([^"]+)"`)

// report sends a form as a person does, again and again until the page says that it
// was taken.
func (w *publicWindow) report(t *testing.T, org, text string) (receipt map[string]string) {
	t.Helper()
	at := "http://" + w.people + "/" + org + "/send"
	fields := map[string]string{"text": text, "wish": "hazard"}
	until(t, "the window has no form", func() bool { fields["form"] = ticketOf(t, at); return fields["form"] != "" })
	w.fillIn()
	until(t, "the window takes no form", func() bool { return sent(t, at, fields) })
	page, _ := answered(t, at, fields) // a bad line sends it twice
	receipt = map[string]string{}
	for _, m := range receiptPart.FindAllStringSubmatch(page, -1) {
		receipt[m[1]] = m[2]
	}
	return receipt
}

var receiptPart = regexp.MustCompile(`type="hidden" name="(number|words)" value="([^"]+)"`)

func sent(t *testing.T, at string, fields map[string]string) bool {
	t.Helper()
	_, ok := answered(t, at, fields)
	return ok
}

func answered(t *testing.T, at string, fields map[string]string) (page string, ok bool) {
	t.Helper()
	page, err := post(at, "10.0.0.1", fields, nil)
	if err != nil && !errors.Is(err, errNotTaken) {
		t.Fatal(err)
	}
	return page, err == nil
}

var errNotTaken = errors.New("the window did not take it")

// post sends a form from an address, as the proxy before a window names it.
func post(at, from string, fields map[string]string, picture []byte) (string, error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	var failed error
	for k, v := range fields {
		failed = errors.Join(failed, form.WriteField(k, v))
	}
	if picture != nil {
		w, err := form.CreateFormFile("pictures", "IMG_1.jpg")
		if err == nil {
			_, err = w.Write(picture)
		}
		failed = errors.Join(failed, err)
	}
	failed = errors.Join(failed, form.Close())
	r, err := http.NewRequest(http.MethodPost, at, &body)
	if err = errors.Join(failed, err); err != nil {
		return "", err
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	r.Header.Set("X-Forwarded-For", from)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return "", err
	}
	page, err := io.ReadAll(answer.Body)
	if answer.StatusCode != http.StatusOK {
		err = errors.Join(err, errNotTaken)
	}
	return string(page), errors.Join(err, answer.Body.Close())
}

// events lists what a duty officer has from the public, by title.
func (b *countyBox) events(t *testing.T) (titles []string) {
	t.Helper()
	page, err := b.Box.List(t.Context(), b.duty, service.Query{Kinds: []string{"event"}, Limit: 50})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range page.Items {
		titles = append(titles, r.Title)
	}
	return titles
}

// TestWindowThroughABadDay: line, window and box go down in turn, and the box comes
// back from an old image. Each report arrives once, and what cannot is named.
//
//test:race
//test:long
func TestWindowThroughABadDay(t *testing.T) {
	t.Parallel()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	box := newCountyBox(t, townA)
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	w.connect(t, box)
	has := func(want ...string) func() bool {
		return func() bool {
			got := strings.Join(box.events(t), " ")
			for _, title := range want {
				if strings.Count(got, title) != 1 {
					return false
				}
			}
			return len(box.events(t)) == len(want)
		}
	}
	w.report(t, townA, "路灯坏了")
	until(t, "the first report does not arrive", has("路灯坏了"))
	until(t, "the window keeps what the box has", w.emptyOnceBackedUp(t, box))

	box.stop(t)
	image := t.TempDir()
	if err := os.Remove(filepath.Join(box.dir, "control.sock")); err != nil && !errors.Is(err, os.ErrNotExist) {
		t.Fatal(err)
	}
	if err := os.CopyFS(image, os.DirFS(box.dir)); err != nil {
		t.Fatal(err)
	}
	w.report(t, townA, "井盖丢了")
	w.stop()
	box.start(t)
	w.start(t)
	until(t, "what was sent while the box was down does not arrive", has("路灯坏了", "井盖丢了"))
	until(t, "the window keeps what the box has", w.emptyOnceBackedUp(t, box))
	box.stop(t)

	box.dir = image
	box.start(t)
	w.report(t, townA, "树倒了")
	until(t, "the restored box fetches nothing", has("路灯坏了", "树倒了"))
	until(t, "nobody is told of the report that the old image lacks", func() bool { return strings.Contains(healthOf(t, box), "2-2") })
	w.stop()
}

func healthOf(t *testing.T, b *countyBox) (text string) {
	t.Helper()
	h, err := b.Box.Health("zh")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range h.Checks {
		text += c.Name + " " + c.Text + "\n"
	}
	return text
}

// TestVillageIsItsTownships: where the county has pages too, the code of a village leads
// to its township.
//
//test:long
func TestVillageIsItsTownships(t *testing.T) {
	t.Parallel()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(county, town) })
	w.connect(t, county)
	w.connect(t, town)
	at := "http://" + w.people + "/"
	for _, org := range []string{countyCode, townA} {
		until(t, org+" has no pages", func() bool { return ticketOf(t, at+org+"/send") != "" })
	}
	for range 20 { // the window asks its organisations in any order
		page, err := http.Get(at + townA + "001")
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(page.Body)
		if err = errors.Join(err, page.Body.Close()); err != nil || !bytes.Contains(text, []byte("/"+townA+"/send")) {
			t.Fatalf("the village's code leads elsewhere: %v", err)
		}
	}
}

// TestMergedAndAdded: who reported what another reported too follows the one matter, and
// what somebody adds is read at once.
//
//test:long
func TestMergedAndAdded(t *testing.T) {
	t.Parallel()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	box := newCountyBox(t, townA)
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	w.connect(t, box)
	first, second := w.report(t, townA, "水管爆了"), w.report(t, townA, "路上全是水")
	records := map[string]*domain.Record{}
	until(t, "the reports do not arrive", func() bool {
		box.eachEvent(t, func(row api.RecordRow) {
			id, err := envelope.ParseRecordID(row.ID)
			if err != nil {
				t.Fatal(err)
			}
			if records[row.Title], err = box.Box.Ledger.Record(id); err != nil {
				t.Fatal(err)
			}
		})
		return len(records) == 2
	})
	kept, merged := records["水管爆了"], records["路上全是水"]
	take(t, box, merged, "merge_into", service.Input{Inputs: map[string]any{"record": kept.ID.String(), "reason": "same_matter"}})
	reads := func(receipt map[string]string, words string) func() bool {
		return func() bool {
			page, ok := answered(t, "http://"+w.people+"/receipt", receipt)
			return ok && strings.Contains(page, words)
		}
	}
	until(t, "the receipt does not tell of the merger", reads(second, "一并处理"))
	until(t, "a merged matter is said to be further than its lead", reads(second, `aria-current="step">单位已收到`))
	kept, err := box.Box.Ledger.Record(kept.ID)
	if err != nil {
		t.Fatal(err)
	}
	take(t, box, kept, "accept", service.Input{})
	until(t, "who reported it too does not follow it", reads(second, `aria-current="step">办理中`))
	page, _ := answered(t, "http://"+w.people+"/receipt", first)
	more := maps.Clone(first)
	more["form"], more["act"], more["text"] = formTicket.FindStringSubmatch(page)[1], "more", "水进屋了"
	until(t, "the window takes no addition", func() bool { return sent(t, "http://"+w.people+"/receipt", more) })
	until(t, "nobody is told what the citizen added", func() bool {
		list, err := box.Box.Alarms(box.duty)
		return err == nil && slices.ContainsFunc(list.Items, func(a api.Alarm) bool { return a.Reason == "danger" })
	})
	if reads(second, "水进屋了")() {
		t.Error("somebody else reads what a citizen added")
	}
}

// TestFaultManyReports: a whole county reports at once, with pictures and from lines
// that send some forms twice. None is lost, none is doubled, and officers work on.
//
//test:long
func TestFaultManyReports(t *testing.T) {
	t.Parallel()
	many, picture := 40, jpegOf(t, 20<<10)
	if os.Getenv("FENGQIAO_FAULTS") == "full" {
		many, picture = 10_000, jpegOf(t, 300<<10)
	}
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	box := newCountyBox(t, townA)
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	w.connect(t, box)
	at := "http://" + w.people + "/" + townA + "/send"
	tickets := make([]string, many)
	for i := range tickets {
		until(t, "the window has no form", func() bool { tickets[i] = ticketOf(t, at); return tickets[i] != "" })
	}
	w.fillIn()
	var all sync.WaitGroup
	var failed atomic.Int64
	for worker := range 16 {
		all.Go(func() {
			for i := worker; i < many; i += 16 {
				fields := map[string]string{"form": tickets[i], "text": fmt.Sprintf("第%d件", i), "wish": "request"}
				for range 1 + i%10/9 {
					if _, err := post(at, fmt.Sprintf("10.0.%d.%d", i>>8, i&255), fields, picture); err != nil {
						failed.Add(1)
					}
				}
			}
		})
	}
	for i := range 50 {
		box.report(t, fmt.Sprint("巡查", i))
	}
	all.Wait()
	if failed.Load() > 0 {
		t.Errorf("%d were not taken", failed.Load())
	}
	// The time for the whole backlog depends on the machine, so the test fails when the backlog stops shrinking.
	sentAt, empty := time.Now(), w.emptyOnceBackedUp(t, box)
	for left := w.kept(t); left > 0; left = w.kept(t) {
		until(t, fmt.Sprintf("the window keeps %d", left), func() bool { return empty() || w.kept(t) < left })
	}
	t.Logf("all were entered, backed up and released %s after the last was sent", time.Since(sentAt).Round(time.Second))
	there := map[string]int{}
	box.eachEvent(t, func(r api.RecordRow) {
		if strings.HasPrefix(r.Title, "第") {
			there[r.Title]++
		}
	})
	for i := range many {
		if n := there[fmt.Sprintf("第%d件", i)]; n != 1 {
			t.Errorf("report %d is there %d times", i, n)
		}
	}
}

// eventIDs are those of all events that a duty officer sees.
func (b *countyBox) eventIDs(t *testing.T) (ids []envelope.RecordID) {
	t.Helper()
	b.eachEvent(t, func(row api.RecordRow) {
		id, err := envelope.ParseRecordID(row.ID)
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, id)
	})
	return ids
}

func jpegOf(t *testing.T, size int) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := jpeg.Encode(&b, image.NewRGBA(image.Rect(0, 0, 64, 64)), nil); err != nil {
		t.Fatal(err)
	}
	return append(b.Bytes(), make([]byte, max(0, size-b.Len()))...)
}

func ticketOf(t *testing.T, at string) string {
	t.Helper()
	if m := formTicket.FindStringSubmatch(read(t, at)); m != nil {
		return m[1]
	}
	return ""
}

func read(t *testing.T, at string) string {
	t.Helper()
	r, err := http.Get(at)
	if err != nil {
		t.Fatal(err)
	}
	page, err := io.ReadAll(r.Body)
	if err = errors.Join(err, r.Body.Close()); err != nil {
		t.Fatal(err)
	}
	return string(page)
}

func (b *countyBox) eachEvent(t *testing.T, do func(api.RecordRow)) {
	t.Helper()
	q := service.Query{Kinds: []string{"event"}, Limit: 100}
	for {
		page, err := b.Box.List(t.Context(), b.duty, q)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range page.Items {
			do(r)
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return
		}
	}
}

// TestPublishedByTwo: what the public reads was approved by another person than asked
// for it, and by another again once it was changed.
func TestPublishedByTwo(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	box := newCountyBox(t, townA)
	leader := box.person(t, "leader01", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	w.connect(t, box)
	r, err := box.Box.Create(ctx, box.duty, "notice", "", service.Input{Fields: map[string]any{
		"title": "停水通知", "class": "warning", "content": "明天上午停水"}})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := box.Box.Step(ctx, leader, r.ID, "publish", "", service.Input{}); !fixture.RefusedAs(err, "not_asked") {
		t.Errorf("published though nobody asked for it: %v", err)
	}
	if _, err := box.Box.Step(ctx, box.duty, r.ID, "ask_public", "", service.Input{Fields: map[string]any{"stage": "plan"}}); err != nil {
		t.Fatal(err)
	}
	if _, err := box.Box.Step(ctx, box.duty, r.ID, "publish", "", service.Input{}); !fixture.RefusedAs(err, "another_person") {
		t.Errorf("one person alone publishes: %v", err)
	}
	if _, err := box.Box.Step(ctx, leader, r.ID, "publish", "", service.Input{}); err != nil {
		t.Fatal(err)
	}
	shows := func(want bool) func() bool {
		return func() bool {
			page, err := http.Get("http://" + w.people + "/" + townA)
			if err != nil {
				t.Fatal(err)
			}
			defer page.Body.Close()
			text, err := io.ReadAll(page.Body)
			return err == nil && page.StatusCode == http.StatusOK && bytes.Contains(text, []byte("停水通知")) == want
		}
	}
	until(t, "the public does not read it", shows(true))
	if _, err := box.Box.Step(ctx, leader, r.ID, "withhold", "", service.Input{}); err != nil {
		t.Fatal(err)
	}
	until(t, "the public reads on what was taken back", shows(false))
}
