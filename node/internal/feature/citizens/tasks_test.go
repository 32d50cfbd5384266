package citizens_test

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// sentTask is a matter that the village has, with the page that its link showed at first.
type sentTask struct {
	*linkedTown
	r                    *domain.Record
	message, token, form string
}

func (w *linkedTown) dispatch(fields map[string]any) *sentTask {
	w.T.Helper()
	all := map[string]any{"title": "路灯不亮", "type": "01", "source": "phone", "village": fixture.Village, "place": "老桥东头",
		"content": "王秀英说老桥东头的路灯不亮，电话13905850201，秀英的微信xiuying68", "reporter_name": "王秀英", "reporter_phone": "13905850201"}
	for key, value := range fields {
		all[key] = value
	}
	s := &sentTask{linkedTown: w, r: w.MustCreate("duty", "event", "register", all)}
	s.take("dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}, Note: "她爱告状", Wording: "老桥东头的路灯不亮"})
	return s.copied()
}

// copied returns the task with the link that the desk would copy now.
func (s *sentTask) copied() *sentTask {
	s.T.Helper()
	now := &sentTask{linkedTown: s.linkedTown, r: s.r, message: s.page("duty", s.r).UnitTask.Message}
	_, now.token, _ = strings.Cut(now.message, s.url+"/task#")
	now.form = now.shown()
	return now
}

func (s *sentTask) take(step string, in matter.Input) {
	s.T.Helper()
	s.Time.Add(time.Second)
	s.Take("duty", s.now(), step, in)
}

func (s *sentTask) now() *domain.Record { return s.MustRecord(s.r.ID) }

func (s *sentTask) shown() string {
	s.pass(0)
	return s.postTo("/task", "link", s.token)
}

func (s *sentTask) press(reply string, fields ...string) string {
	s.T.Helper()
	round := regexp.MustCompile(`name="round" value="(\d+)"`).FindStringSubmatch(s.form)
	if round == nil {
		s.T.Fatalf("no form in %s", s.form)
	}
	return s.postTo("/task", append([]string{"link", s.token, "round", round[1], "reply", reply, "name", "骆根土"}, fields...)...)
}

func (s *sentTask) awaitState(state string) {
	s.T.Helper()
	s.await("the matter is "+state, func() bool { return s.now().State == state })
}

func (s *sentTask) answers() (all []api.TimelineEntry) {
	return slices.DeleteFunc(s.page("duty", s.r).Timeline, func(e api.TimelineEntry) bool { return e.Actor.RoleTitle != "通过链接回复" })
}

func (s *sentTask) alarms(reason string) (open []api.Alarm) {
	list, err := s.Views.Alarms(s.People["duty"])
	s.must(err)
	return slices.DeleteFunc(list.Items, func(a api.Alarm) bool { return a.Record != s.r.ID.String() || a.Reason != reason })
}

// awaitNote waits until an answer that changed nothing has reached the desk.
func (s *sentTask) awaitNote(text string) {
	s.T.Helper()
	s.await("the desk has "+text, func() bool { return s.hasNote(s.r, text) && len(s.alarms("unit_answer")) > 0 })
}

func picture(t *testing.T) string {
	var out bytes.Buffer
	if err := png.Encode(&out, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestATaskIsAnsweredThroughItsLink(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(nil)
	for _, text := range []string{s.message, s.form} {
		s.expect(text, "老桥东头的路灯不亮", "秀英", "0201", "xiuying", "告状")
		s.expect(text, s.r.Number)
	}
	preview, err := http.Get(s.url + "/task")
	s.must(err)
	body, err := io.ReadAll(preview.Body)
	s.must(err)
	s.must(preview.Body.Close())
	s.expect(string(body), "交办事项", "路灯")
	s.expect(s.post("link", s.token), "没有这个页面", "路灯")
	if len(s.answers()) > 0 {
		t.Fatal("opening the link did something")
	}

	s.expect(s.press("received"), "已提交：收到")
	s.awaitState("in_progress")
	s.press("received", "name", "另一位")
	s.expect(s.press("done"), "请写一句话")
	s.press("progress", "text", "电工下午到")
	for range 2 {
		s.expect(s.press("done", "text", "换了灯泡", "pictures", picture(t)), "等值班室核实")
	}
	s.await("the picture is there", func() bool { return len(s.now().Files) == 1 })
	var steps []string
	for _, e := range s.answers() {
		if steps = append(steps, e.Step); e.Actor.OrganisationName != "枫源村" || e.Step != "attach" && e.Actor.Name != "骆根土" {
			t.Errorf("%s is by %+v", e.Step, e.Actor)
		}
	}
	if !slices.Equal(steps, []string{"sign", "feedback", "resolve", "attach"}) || s.now().State != "resolved" {
		t.Fatalf("steps %v lead to %s", steps, s.now().State)
	}
	s.expect(s.shown(), "已办好", "换了灯泡", "骆根土")

	s.take("reopen", matter.Input{Inputs: map[string]any{"reason": "not_true"}, Note: "晚上还是不亮"})
	redo := s.copied()
	if s.expect(redo.message, "重办"); redo.token != s.token {
		t.Error("a redo changed the link")
	}
	s.expect(redo.form, "晚上还是不亮", "等值班室核实")
	s.expect(s.press("done", "text", "旧页面上写的"), "已有变化")
	s.awaitNote("已办好：旧页面上写的")
	redo.press("done", "text", "换了灯泡", "pictures", picture(t))
	s.awaitState("resolved")
	s.take("verify", matter.Input{})
	s.take("close", matter.Input{})
	s.expect(s.shown(), "已办结", "路灯", "<form")
	s.Verify()
}

func TestALinkEndsWithItsTaskAndALateAnswerReachesTheDesk(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	for name, end := range map[string]func(*sentTask){
		"taken back": func(s *sentTask) { s.take("take_back", matter.Input{Note: "派错了"}) },
		"moved":      func(s *sentTask) { s.take("dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}}) },
		"sent anew":  func(s *sentTask) { s.take("dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}}) },
		"replaced":   func(s *sentTask) { s.take("replace_link", matter.Input{}) },
		"undone": func(s *sentTask) {
			s.must(s.Matters.Undo(t.Context(), s.People["duty"], s.r.ID, s.page("duty", s.r).Version))
		},
	} {
		s := w.dispatch(nil)
		end(s)
		before := s.now().State
		s.expect(s.shown(), "已失效", "路灯", "<form")
		s.press("done", "text", name)
		if s.awaitNote("已办好：" + name); s.now().State != before {
			t.Errorf("%s: the late answer moved the matter to %s", name, s.now().State)
		}
		if s.page("duty", s.r).UnitTask != nil {
			s.expect(s.copied().form, "路灯")
		}
	}
	w.Verify()
}

func TestARestrictedMatterHasNoLink(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(nil)
	s.take("amend", matter.Input{Fields: map[string]any{"restricted": "minor"}, Inputs: map[string]any{"reason": "supplement"}})
	s.expect(s.shown(), "已失效", "路灯")
	task := s.page("leader", s.r).UnitTask
	if s.expect(task.Message, "致电值班室", "路灯", "http", s.r.Number); task.HasLink || task.NoLink == "" {
		t.Errorf("%+v", task)
	}
	s.press("done", "text", "办好了")
	s.await("the answer is kept", func() bool {
		return slices.ContainsFunc(s.now().Appended, func(e domain.Entry) bool { return e.Step == "note" })
	})
	if s.now().State != "dispatched" {
		t.Errorf("it is %s", s.now().State)
	}
}

func TestThePageSaysThatTheBoxIsNotReached(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(nil)
	s.ahead.Add(int64(5 * time.Minute)) // For the portal, the box has not asked for that long.
	s.expect(s.postTo("/task", "link", s.token), "联系不上值班室")
}

func TestTheDeskChangesWhatTheGroupReads(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(nil)
	s.expect(s.page("duty", s.r).Wording.Text, "老桥东头的路灯不亮", "电话")
	s.take("amend", matter.Input{Fields: map[string]any{"content": "补记：她是7号的骆彩凤", "place": "骆彩凤家门口"},
		Inputs: map[string]any{"reason": "supplement"}})
	s.expect(s.shown(), "老桥东头的路灯不亮", "骆彩凤")
	s.take("reword", matter.Input{Wording: "是老桥西头那一盏"})
	now := s.copied()
	if s.expect(now.message, "老桥西头", "东头"); now.token != s.token {
		t.Error("the link has changed")
	}
	s.expect(now.form, "老桥西头", "东头")
}

func TestAReturnGoesToTheDesk(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(nil)
	s.take("dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	s = s.copied()
	s.expect(s.press("cannot"), "请写明办不了的原因")
	s.press("cannot", "text", "这是供电所的线路")
	if s.awaitState("accepted"); s.now().Holder != s.Organisation() || !s.hasNote(s.r, "供电所") {
		t.Errorf("it lies with %s", s.now().Holder)
	}
	s.expect(s.shown(), "已退回值班室", "<form")
}

func TestALinkDoesNotSignForAnEmergency(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(map[string]any{"urgency": "emergency"})
	s.expect(s.form, "不算签收")
	s.press("received")
	s.press("done", "text", "已经断电")
	s.awaitNote("已办好：已经断电")
	if r := s.now(); r.State != "dispatched" || !r.ClockRunning("sign") || !r.ClockRunning("feedback") || len(s.alarms("emergency")) != 1 {
		t.Errorf("it is %s with the alarms %+v", r.State, s.alarms("emergency"))
	}
	if result := s.page("duty", s.r).UnitTask.Result; result != "已经断电" {
		t.Errorf("the desk is offered the result %q", result)
	}
}

func TestAnswersByLinkAreScreened(t *testing.T) {
	t.Parallel()
	s := newLinkedTown(t).dispatch(nil)
	s.expect(s.press("progress", "text", "救命，有人触电倒地了"), "马上打电话")
	s.await("the cry rings", func() bool {
		list, err := s.Views.Alarms(s.People["duty"])
		return err == nil && slices.ContainsFunc(list.Items, func(a api.Alarm) bool { return a.Record == s.r.ID.String() && a.Level == 1 })
	})
	const said = "灯修好了。我要举报村主任贪污了路灯款"
	s.press("done", "text", said, "pictures", picture(t))
	s.await("the answer is there with its picture", func() bool { return len(s.now().Files) == 1 })
	for who, want := range map[string]string{"duty": said, "cadre": ""} {
		if result := records.Text(s.page(who, s.r).Fields["result"].V); result != want {
			t.Errorf("%s reads %q, want %q", who, result, want)
		}
	}
}
