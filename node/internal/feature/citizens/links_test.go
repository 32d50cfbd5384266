package citizens_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/host/window"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// linkedTown is a township with a running portal and a gateway for text messages.
type linkedTown struct {
	*apptest.Box
	url   string
	ahead atomic.Int64 // of the portal's clock
	texts chan string
}

func newLinkedTown(t *testing.T) *linkedTown {
	t.Helper()
	w := &linkedTown{Box: apptest.NewFrom(t, time.Now().Add(-time.Minute), fixture.Township()), texts: make(chan string, 100)}
	people, err := net.Listen("tcp", "127.0.0.1:0")
	w.must(err)
	boxes, err := net.Listen("tcp", "127.0.0.1:0")
	w.must(err)
	w.url = "http://" + people.Addr().String()
	o := window.Options{Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), People: people, Boxes: boxes}
	invitation, err := window.Invite(o.Dir, w.Organisation(), boxes.Addr().String(), w.url)
	w.must(err)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	report := func(err error) {
		if err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	}
	now := func() time.Time { return time.Now().Add(time.Duration(w.ahead.Load())) }
	running.Go(func() { report(window.ServeWithClock(t.Context(), o, now)) })
	w.must(w.Features.Citizens.ConnectWindow(t.Context(), w.Technician(), invitation.String()))
	running.Go(func() { report(w.Ledger.Added.Jobs.RunNow(t.Context(), "portal.fetch")) })
	gateway := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(r.Body)
		report(err)
		w.texts <- string(text)
	}))
	t.Cleanup(gateway.Close)
	w.People["admin"] = w.Admin(domain.RoleSystemAdmin)
	apptest.Call[any](w.Box, "admin", "putGateway", "", map[string]any{"sms": map[string]any{"address": gateway.URL}})
	w.await("the portal answers", func() bool { return apptest.Call[struct{ Heard int64 }](w.Box, "duty", "getWindow", "", nil).Heard > 0 })
	w.pass(0) // The consumers begin to follow the changes.
	return w
}

func (w *linkedTown) must(err error) {
	w.T.Helper()
	if err != nil {
		w.T.Fatal(err)
	}
}

func (w *linkedTown) await(what string, holds func() bool) {
	w.T.Helper()
	fixture.Until(w.T, "waited in vain until "+what, holds)
}

// pass moves the box's clock, publishes, and returns the text messages that went out.
func (w *linkedTown) pass(d time.Duration) (texts []string) {
	w.T.Helper()
	w.Time.Add(d)
	w.must(w.Ledger.Added.Jobs.Source.Flush(w.T.Context()))
	for _, job := range []string{"portal.publish", "portal.receipts", "portal.questions"} {
		w.must(w.Ledger.Added.Jobs.RunNow(w.T.Context(), job))
	}
	for len(w.texts) > 0 {
		texts = append(texts, <-w.texts)
	}
	return texts
}

// post sends pairs of names and values to the portal's receipt page.
func (w *linkedTown) post(pairs ...string) string { return w.postTo("/receipt", pairs...) }

// postTo sends a form. The value of "pictures" is the content of a file.
func (w *linkedTown) postTo(path string, pairs ...string) string {
	w.T.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for pair := range slices.Chunk(pairs, 2) {
		if pair[0] != "pictures" {
			w.must(form.WriteField(pair[0], pair[1]))
			continue
		}
		file, err := form.CreateFormFile(pair[0], "photo.png")
		w.must(err)
		_, err = io.WriteString(file, pair[1])
		w.must(err)
	}
	w.must(form.Close())
	answer, err := http.Post(w.url+path, form.FormDataContentType(), &body)
	w.must(err)
	page, err := io.ReadAll(answer.Body)
	w.must(errors.Join(err, answer.Body.Close()))
	return string(page)
}

func (w *linkedTown) open(link string, more ...string) string {
	return w.post(append(more, "link", strings.TrimPrefix(link, w.url+"/receipt#"))...)
}

// send fills in a form of a page that a link opened.
func (w *linkedTown) send(link, page string, fields ...string) string {
	w.T.Helper()
	ticket := regexp.MustCompile(`name="form" value="([^"]+)"`).FindStringSubmatch(page)
	if ticket == nil {
		w.T.Fatalf("no form in %s", page)
	}
	w.ahead.Add(int64(3 * time.Second))
	return w.open(link, append(fields, "form", ticket[1])...)
}

func (w *linkedTown) expect(page, has string, lacks ...string) {
	w.T.Helper()
	if !strings.Contains(page, has) || slices.ContainsFunc(lacks, func(s string) bool { return strings.Contains(page, s) }) {
		w.T.Errorf("want %q without %q in %s", has, lacks, page)
	}
}

func (w *linkedTown) page(who string, r *domain.Record) api.Record {
	w.T.Helper()
	shown, err := w.View(w.People[who], r.ID)
	w.must(err)
	return shown
}

func (w *linkedTown) hasNote(r *domain.Record, text string) bool {
	for _, e := range w.page("duty", r).Timeline {
		if e.Note != nil && strings.Contains(records.Text(e.Note.V), text) {
			return true
		}
	}
	return false
}

func (w *linkedTown) call(title string) (*domain.Record, *api.PortalSlip) {
	w.T.Helper()
	r := w.MustCreate("duty", "event", "register", map[string]any{"title": title, "type": "01", "source": "phone",
		"reporter_phone": "139 0585 0201", "village": w.Organisation()})
	slip := w.page("duty", r).Portal.Slip
	if slip == nil {
		w.T.Fatal("the officer is shown no receipt")
	}
	return r, slip
}

func TestCallerGetsAReceiptAndOnlyASafeOneIsTexted(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	lamp, slip := w.call("路灯不亮")
	late, _ := w.call("家里的事")
	w.call("被老公打了")
	fixture.Hire(t, w.Box.Box, fixture.Account("fang", "方国栋", domain.RoleLeader, w.Organisation()))
	w.call("方国栋收了两万元好处费")
	knife, _ := w.call("有人持刀伤人")
	early := w.pass(time.Minute)
	restrict := matter.Input{Fields: map[string]any{"restricted": "domestic_violence"}, Inputs: map[string]any{"reason": "supplement"}}
	w.Take("duty", late, "amend", restrict)
	if w.page("leader", lamp).Portal.Slip != nil {
		t.Error("somebody else is shown the receipt")
	}
	if !w.page("duty", lamp).Portal.MayAnnounce || w.page("duty", knife).Portal.MayAnnounce {
		t.Error("publishing must be offered for the lamp, and not for the fight")
	}
	texts := append(w.pass(10*time.Minute), w.pass(time.Hour)...)
	if len(early) > 0 || len(texts) != 1 {
		t.Fatalf("at once %q, later %q", early, texts)
	}
	w.expect(texts[0], slip.Link+" ", "路灯")
	w.expect(texts[0], "13905850201")
	w.expect(w.open(slip.Link), "承诺办结", slip.Words)
	w.expect(w.open(slip.Number+strings.Repeat("A", 43)), "打不开", "承诺办结")
	if w.page("duty", lamp).Portal.Slip != nil {
		t.Error("the receipt is still shown after an hour")
	}

	w.Take("duty", w.MustRecord(lamp.ID), "amend", restrict)
	w.pass(time.Second)
	w.expect(w.open(slip.Link), "请输入四个词", "承诺办结")
	w.expect(w.post("number", slip.Number, "words", slip.Words), "承诺办结", "复制链接")

	patrol := w.MustCreate("duty", "event", "register", map[string]any{"title": "井盖松动", "type": "01", "source": "grid"})
	if patrol.Has("receipt") {
		t.Error("a matter without a caller has a receipt")
	}
	w.Verify()
}

func TestReplacedReceiptShowsAndTakesNothing(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	r, old := w.call("路灯不亮")
	w.Take("duty", r, "reply", matter.Input{Note: "明天去修"})
	w.pass(time.Second)
	before := w.open(old.Link)
	w.expect(before, "明天去修")
	fresh := apptest.Call[api.PortalSlip](w.Box, "duty", "giveReceipt", "id="+r.ID.String(), nil)

	w.send(old.Link, before, "act", "more", "text", "窗口还不知道") // The portal has not heard of the replacement yet.
	w.await("the desk reads it apart", func() bool {
		return slices.ContainsFunc(w.OwnQueue("duty"), func(row api.RecordRow) bool { return strings.Contains(row.Title, "已作废的凭证") })
	})
	w.pass(time.Second)
	w.expect(w.open(old.Link), "这张凭证已更换", "明天去修", "<form")
	w.expect(w.post("number", old.Number, "words", old.Words), "这张凭证已更换", "明天去修")
	w.expect(w.send(old.Link, before, "act", "more", "text", "再补一句"), "没有送出")
	w.expect(w.open(fresh.Link), "明天去修", "窗口还不知道")
}

func TestSplitCallHasOneReceipt(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	r, slip := w.call("路灯不亮，垃圾没人收")
	w.Take("duty", r, "split", matter.Input{Inputs: map[string]any{"content": "垃圾没人收"}})
	part := w.MustRecord(records.Parts(w.MustRecord(r.ID))[0])
	w.pass(time.Second)
	w.Take("duty", part, "reply", matter.Input{Note: "下午清运"})
	if texts := w.pass(11 * time.Minute); len(texts) != 1 {
		t.Errorf("links were sent in %q", texts)
	}
	page := w.open(slip.Link)
	w.expect(page, "您反映的 2 件事")
	w.expect(page, "下午清运", "另一件事")
	if by := regexp.MustCompile(`承诺答复 <b>[^<]+`).FindAllString(page, -1); len(by) != 2 || by[0] != by[1] {
		t.Errorf("the call and its part promise %q", by)
	}
	w.send(slip.Link, page, "act", "more", "part", part.ID.String(), "text", "桶也破了")
	w.await("the addition is on the part", func() bool { return w.hasNote(part, "桶也破了") })

	w.Take("duty", w.MustRecord(part.ID), "merge_into",
		matter.Input{Inputs: map[string]any{"record": r.ID.String(), "reason": "same_matter"}})
	w.Take("duty", w.MustRecord(r.ID), "reply", matter.Input{Note: "明天一起处理"})
	w.pass(time.Second)
	page = w.open(slip.Link)
	w.expect(page, "明天一起处理", "您反映的 2 件事")
	for _, words := range []string{"下午清运", "桶也破了", "明天一起处理"} {
		if n := strings.Count(page, words); n != 1 {
			t.Errorf("after the part is merged back, the receipt has %q %d times", words, n)
		}
	}
}

func TestNotableReadsOnlyTheQuestionAndAnswers(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	notable := w.MustCreate("duty", "expert", "",
		map[string]any{"title": "陈老师", "type": "notable", "phone": "13905850300", "ground": "consent"})
	ask := func(r *domain.Record, row string, inputs map[string]any) []api.PortalQuestion {
		fields := map[string]any{"advice/" + row + "/who/id": notable.ID.String(), "advice/" + row + "/phone": "13905850300"}
		w.Take("duty", w.MustRecord(r.ID), "ask_notable", matter.Input{Fields: fields, Inputs: inputs, Note: "老界石在哪里"})
		return w.page("duty", r).Portal.Questions
	}
	question, village := map[string]any{"relation": "question"}, w.Organisation()
	soon := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	for _, r := range []*domain.Record{
		w.MustCreate("duty", "event", "register", map[string]any{"title": "内部标题", "type": "01", "village": village}),
		w.MustCreate("duty", "covenant", "", map[string]any{"title": "内部标题", "village": village, "edition": 1, "content": "草案"}),
		w.MustCreate("duty", "project", "", map[string]any{"title": "内部标题", "type": "centre", "content": "修路",
			"milestones/0/name": "开工", "milestones/0/due_on": soon, "next_on": soon}),
	} {
		if len(ask(r, "0", nil)) > 0 {
			t.Fatal("a plain note became a question")
		}
		link := ask(r, "1", question)[0].Link
		if early, texts := w.pass(time.Second), w.pass(5*time.Minute); len(early) > 0 || len(texts) != 1 || !strings.Contains(texts[0], link) {
			t.Errorf("at once %q, later %q", early, texts)
		}
		page := w.open(link)
		w.expect(page, "老界石在哪里", "内部标题")
		w.expect(w.send(link, page, "act", "advise", "text", "在樟树下"), "意见已提交")
		w.await("the opinion is on the "+r.Definition.ID, func() bool { return w.hasNote(r, "陈老师：在樟树下") })

		open := ask(r, "2", question)
		w.Take("duty", w.MustRecord(r.ID), "ask_notable", matter.Input{Fields: map[string]any{"advice/2/opinion": "电话里说了"}})
		if texts := w.pass(5 * time.Minute); len(open) != 1 || len(texts) > 0 {
			t.Fatalf("%d questions were open, and %q was sent", len(open), texts)
		}
		w.expect(w.open(link), "意见已提交", "老界石")
		w.expect(w.open(open[0].Link), "已结束", "老界石")
	}
	w.Verify()
}

func TestSecondCallerHasTheirOwnReceipt(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	first, slip := w.call("桥边垃圾没人清")
	added := apptest.Call[api.AddedCall](w.Box, "duty", "addCall", "id="+first.ID.String(),
		api.CallInput{Fields: map[string]any{"title": "下游也有垃圾", "reporter_phone": "13905850202"}})
	own := added.Call.Portal.Slip
	if added.Portal.Slip != nil || own == nil || own.Number == slip.Number {
		t.Fatalf("the desk would read out %+v on the first matter, and %+v on the second", added.Portal.Slip, own)
	}
	w.Take("duty", w.MustRecord(first.ID), "resolve", matter.Input{Fields: map[string]any{"result": "已清运"}, Answer: new("垃圾已经清走。")})
	w.pass(time.Second)
	w.expect(w.open(own.Link), "垃圾已经清走。")
	w.expect(w.open(own.Link), "您满意吗")
}

func TestReceiptSaysThatAMergeWasUndone(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	lead, _ := w.call("桥边垃圾没人清")
	r, slip := w.call("下游也有垃圾")
	r = w.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	r = w.Take("duty", r, "merge_into", matter.Input{Inputs: map[string]any{"record": lead.ID.String(), "reason": "same_matter"}})
	w.Take("duty", w.MustRecord(lead.ID), "file_only", matter.Input{Note: "已有安排"})
	w.Take("duty", r, "unmerge_from", matter.Input{Note: "是另一处"})
	w.pass(time.Second)
	w.expect(w.open(slip.Link), "已恢复单独办理</b> "+w.Ledger.Policy.Load().Name(fixture.Station), "您满意吗")
}
