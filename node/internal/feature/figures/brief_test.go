package figures_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const aWeek = 7 * 24 * time.Hour

func briefOf(b *apptest.Box, query string) figures.Brief {
	b.T.Helper()
	return apptest.Call[figures.Brief](b, "duty", "getBrief", query, nil)
}

func call(b *apptest.Box, title, source string, more ...any) *domain.Record {
	b.T.Helper()
	fields := map[string]any{"title": title, "type": "01", "source": source, "village": fixture.Village}
	for pair := range slices.Chunk(more, 2) {
		fields[pair[0].(string)] = pair[1]
	}
	return b.MustCreate("duty", "event", "register", fields)
}

func dispatch(b *apptest.Box, r *domain.Record, unit string) *domain.Record {
	b.T.Helper()
	return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": unit}})
}

func finish(b *apptest.Box, r *domain.Record) {
	b.T.Helper()
	r = b.Take("station", r, "sign", matter.Input{})
	r = b.Take("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已办", "informed": true}})
	b.Take("duty", b.Take("duty", r, "verify", matter.Input{}), "close", matter.Input{})
}

func corrected(field, value string) matter.Input {
	return matter.Input{Fields: map[string]any{field: value}, Inputs: map[string]any{"reason": "typo"}, Note: "更正"}
}

func refused(b *apptest.Box, want error, who, operation, query string, in any) {
	b.T.Helper()
	if err := b.Try(who, operation, query, in, nil); !errors.Is(err, want) {
		b.T.Errorf("%s %s as %s: %v, want %v", operation, query, who, err, want)
	}
}

func texts(all []figures.BriefFigure) (out string) {
	for _, f := range all {
		if out += f.Now.Title + " " + f.Now.Text; f.Before != nil {
			out += "/" + f.Before.Text
		}
		out += ";"
	}
	return out
}

func named(list meeting.BriefList) (out string) {
	for _, m := range list.Items {
		out += strings.Join([]string{m.Title, m.Demand, m.Unit, m.Leader, m.State + m.Answer}, "|") + ";"
	}
	return out
}

// printed returns the text of the paper, after checking that the Word file has every sentence and cell of it.
func printed(b *apptest.Box, query string) string {
	b.T.Helper()
	file := apptest.Call[route.File](b, "duty", "getBriefDocx", query, nil).Body
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	fixture.Must(b.T, err)
	part, err := z.Open("word/document.xml")
	fixture.Must(b.T, err)
	word, err := io.ReadAll(part)
	fixture.Must(b.T, err)
	tags := regexp.MustCompile(`<[^>]*>|\n`)
	_, page, _ := strings.Cut(string(apptest.Call[route.File](b, "duty", "getBriefPaper", query, nil).Body), "<body")
	page, _, _ = strings.Cut(page, "<footer>")
	if page = tags.ReplaceAllString("<"+page, ""); page != tags.ReplaceAllString(string(word), "") {
		b.T.Errorf("the print and the Word file differ:\n%s\n%s", page, tags.ReplaceAll(word, nil))
	}
	return page
}

// twoWeeks returns a box on the Monday after two weeks of work.
func twoWeeks(t *testing.T) *apptest.Box {
	b := apptest.New(t)
	finish(b, dispatch(b, call(b, "路灯不亮", "phone"), fixture.Station))
	finish(b, dispatch(b, call(b, "垃圾没人清运", "window"), fixture.Station))
	b.Advance(aWeek)
	for range 3 {
		finish(b, dispatch(b, call(b, "路灯坏了", "phone"), fixture.Station))
	}
	dispatch(b, call(b, "王小明家门口路灯不亮", "phone", "reporter_name", "王小明"), fixture.Village)
	call(b, "未成年人的事", "window", "restricted", "minor")
	b.Take("mediator", b.NewDispute("宅基地界线纠纷"), "amend", corrected("difficulty", "difficult"))
	b.Advance(aWeek + 2*24*time.Hour)
	return b
}

func TestBriefOfAWeek(t *testing.T) {
	t.Parallel()
	b := twoWeeks(t)
	b.Hire("liaison", domain.RoleLeader, fixture.Village)
	brief := briefOf(b, "")
	for got, want := range map[string]string{
		brief.Period.Title:              "2026年第11周（3月9日至3月15日）",
		strings.Join(brief.Summary, ""): "本期新增事项6件，比前一周多4件；办结3件。反映较多的是路灯（4件）。路灯由1件增至4件。按来源看，电话由1件增至4件。目前在办3件，其中超期2件。",
		texts(brief.Channels):           "电话 4/1;窗口接待 1/1;调解案件 1/0;",
		texts(brief.Topics):             "路灯 4/1;",
		fmt.Sprint(brief.Recurring[0].Title, brief.Recurring[0].N, len(brief.Recurring)): "枫源村路灯5 1",
		fmt.Sprint(brief.Overdue.Total, len(brief.Overdue.Items), brief.Difficult.Total): "2 1 1",
	} {
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	if got := named(brief.Overdue); got != "反映人家门口路灯不亮||枫源村|测试liaison|超期8天;" {
		t.Errorf("overdue: %s", got)
	}
	page := printed(b, "")
	for _, want := range []string{"枫桥镇综治中心", brief.Summary[0], "本期前一周电话41路灯41", "超期事项（共2件，列出1件）", "枫人调〔2026〕0001号", "枫源村路灯 5件"} {
		if !strings.Contains(page, want) {
			t.Errorf("the paper lacks %s: %s", want, page)
		}
	}
	if all := page + fmt.Sprint(brief); strings.Contains(all, "未成年") || strings.Contains(all, "王小明") {
		t.Errorf("the brief tells too much: %s", all)
	}
	for _, who := range []string{"grid", "station", "mediator"} {
		refused(b, errs.ErrForbidden, who, "getBrief", "", nil)
	}
	for _, period := range []string{"2026-03-23", "2027", "1900", "soon"} {
		refused(b, errs.ErrNotFound, "duty", "getBrief", "period="+period, nil)
	}
}

func TestEveryFigureOfABriefEqualsItsList(t *testing.T) {
	t.Parallel()
	b := twoWeeks(t)
	for _, period := range []string{"week", "2026-03-02", "2026-03-18", "month", "quarter", "year"} {
		brief := briefOf(b, "period="+period)
		all, channels := slices.Clone(brief.Recurring), int64(0)
		for _, f := range slices.Concat(brief.Totals, brief.Channels, brief.Topics) {
			if all = append(all, f.Now); f.Before != nil {
				all = append(all, *f.Before)
			}
		}
		for _, f := range brief.Channels {
			channels += f.Now.N
		}
		for i, total := range brief.Totals {
			sum := int64(0)
			for _, place := range brief.Places {
				all, sum = append(all, place.Figures[i]), sum+place.Figures[i].N
			}
			if sum != total.Now.N || channels != brief.Totals[0].Now.N {
				t.Errorf("%s: the places add up to %d and the channels to %d: %+v", period, sum, channels, total.Now)
			}
		}
		for _, v := range all {
			if rows := apptest.Call[figures.FigureRows](b, "duty", "listFigureRows", v.Rows, nil); int64(len(rows.Items))+rows.Hidden != v.N {
				t.Errorf("%s: %+v has %d rows", period, v, len(rows.Items))
			}
		}
	}
}

func TestBriefComparesOnlyWithWhatIsOnRecord(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Advance(4 * 24 * time.Hour)
	call(b, "路灯不亮", "phone")
	if brief := briefOf(b, ""); brief.Period.ID != "2026-03-02" || brief.Summary[0] != "本期到今天新增事项1件；办结0件。" {
		t.Errorf("in the first week: %+v %s", brief.Period, brief.Summary)
	}
	b.Advance(aWeek)
	if brief := briefOf(b, "period=2026-03-13"); brief.Totals[0].Before != nil {
		t.Errorf("a week is compared with one whose records begin on Friday: %s", brief.Summary)
	}
	b.Advance(2 * aWeek)
	if old := briefOf(b, "period=2026-03-02"); len(old.Totals) != 2 || old.Overdue.Total != 0 || old.Wall != nil {
		t.Errorf("an old brief says how things stand now: %+v", old)
	}
}

func TestBriefRatesOfTickets(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	due := b.Time.Millis() + (48 * time.Hour).Milliseconds()
	for _, rating := range []string{"satisfied", "fair", ""} {
		r := dispatch(b, call(b, "路灯不亮", "hotline", "external_due", due), fixture.Station)
		if rating == "" {
			continue
		}
		r = b.Take("station", b.Take("station", r, "sign", matter.Input{}), "resolve", matter.Input{Fields: map[string]any{"result": "已办"}})
		r = b.Take("duty", r, "verify", matter.Input{})
		b.Take("duty", b.Take("duty", r, "rate", matter.Input{Fields: map[string]any{"rating": rating}}), "close", matter.Input{})
		b.RunUntilIdle()
	}
	call(b, "不是热线的", "phone", "external_due", due)
	b.Advance(aWeek)
	if got := texts(briefOf(b, "").Rates); !strings.HasPrefix(got, "12345 按期率 2/3;12345 满意率 2/2;") {
		t.Errorf("rates: %s", got)
	}
}

func TestDecisionsReturnUntilTheyEnd(t *testing.T) {
	t.Parallel()
	b := twoWeeks(t)
	expect := func(query, want string) {
		t.Helper()
		if got := named(briefOf(b, query).Supervised); got != want {
			t.Errorf("%s:\n got %s\nwant %s", query, got, want)
		}
	}
	b.ExpectRefusal("required", "duty", "createDecision", "", figures.BriefDecision{Text: " ", Limit: "5wd"})
	b.ExpectRefusal("bad_limit", "duty", "createDecision", "", figures.BriefDecision{Text: "检修", Limit: "soon"})
	expect("", "")
	made := apptest.Call[figures.BriefDecided](b, "duty", "createDecision", "",
		figures.BriefDecision{Text: "全镇路灯检修一遍", Unit: fixture.Station, Limit: "3wd"})
	expect("", "全镇路灯检修一遍||司法所||已交办待签收，3月23日前答复;")
	if page, err := b.View(b.People["station"], recordID(t, made.ID)); err != nil || page.Title != "全镇路灯检修一遍" {
		t.Errorf("the unit reads %q: %v", page.Title, err)
	}
	b.Advance(aWeek)
	expect("", "全镇路灯检修一遍||司法所||逾期未答复;")
	r := b.MustRecord(recordID(t, made.ID))
	b.Take("station", r, "answer_card", matter.Input{Note: "已修一半"})
	b.Advance(aWeek)
	expect("", "全镇路灯检修一遍||司法所||已交办待签收，已答复已修一半;")
	finish(b, b.MustRecord(r.ID))
	b.Advance(aWeek)
	expect("", "全镇路灯检修一遍||司法所||已办结已修一半;")
	b.Advance(aWeek)
	expect("", "")
	expect("period=2026-03-02", "")
	expect("period=2026-03-09", "全镇路灯检修一遍||司法所||已办结已修一半;")

	byLeader := apptest.Call[figures.BriefDecided](b, "leader", "createDecision", "",
		figures.BriefDecision{Text: "走访一遍", Unit: fixture.Village, Limit: "5wd"})
	r = b.MustRecord(recordID(t, byLeader.ID))
	if list := briefOf(b, "").Supervised; byLeader.Dispatched || r.State != "reported" || list.Items[0].Demand != "走访一遍（拟交枫源村）" {
		t.Errorf("a leader's decision: %+v, %s, %s", byLeader, r.State, named(list))
	}
	b.Take("leader", r, "lift_card", matter.Input{Inputs: map[string]any{"colour": "normal", "reason": b.FirstCode("lift_reason")}})
	expect("", "")
}

func TestBriefOffersACardOnlyToWhoMayIssueIt(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.MustCreate("duty", "petition", "", map[string]any{"title": "欠薪", "channel": "visit", "class": "claim", "content": "欠薪",
		"type": "0201", "village": fixture.Village, "petitioners/0/name": "李秀英"})
	call(b, "路灯不亮", "phone")
	b.Advance(8 * aWeek)
	for who, want := range map[string]int{"duty": 1, "leader": 2} {
		issued, late := 0, apptest.Call[figures.Brief](b, who, "getBrief", "", nil).Overdue.Items
		for _, m := range late {
			card := matter.Input{Inputs: map[string]any{"colour": "normal", "limit": "1wd"}}
			_, err := b.Step(t.Context(), b.People[who], recordID(t, m.ID), "card", "", card)
			if m.MaySupervise != (err == nil) {
				t.Errorf("%s is offered a card on %+v: %v", who, m, err)
			} else if err == nil {
				issued++
			}
		}
		if len(late) != 2 || issued != want {
			t.Errorf("%s supervised %d of %+v", who, issued, late)
		}
	}
}

func TestRemarksStandInTheirBrief(t *testing.T) {
	t.Parallel()
	b := twoWeeks(t)
	for _, text := range []string{"路灯问题突出。", "路灯问题突出。\n<b>本周</b>抓紧。", ""} {
		apptest.Call[figures.BriefRemarks](b, "leader", "setBriefRemarks", "period=2026-03-11", figures.BriefRemarks{Text: text})
		if got, other := briefOf(b, "").Remarks, briefOf(b, "period=month").Remarks; got != text || other != "" {
			t.Errorf("the week has %q and the month %q, after %q", got, other, text)
		}
		if page := printed(b, ""); strings.Contains(page, "路灯问题突出") != (text != "") {
			t.Errorf("after %q the paper says %s", text, page)
		}
	}
	apptest.Call[figures.BriefRemarks](b, "duty", "setBriefRemarks", "period=2026-03-11", figures.BriefRemarks{Text: "走访王小明，电话13812345678"})
	for _, text := range []string{printed(b, ""), briefOf(b, "period=2026-03-18").EarlierRemarks, printed(b, "period=2026-03-18")} {
		if !strings.Contains(text, "走访王**，电话138****5678") {
			t.Errorf("the remarks are not masked: %s", text)
		}
	}
	refused(b, errs.ErrForbidden, "station", "setBriefRemarks", "period=2026-03-11", figures.BriefRemarks{Text: "好"})
}

func TestABusyWeekFitsOneSheet(t *testing.T) {
	t.Parallel()
	b := twoWeeks(t)
	for i := range 25 {
		r := dispatch(b, call(b, fmt.Sprintf("村道第%d段路面破损多日无人维修影响出行", i), "hotline", "dispute_type", "0201", "important", true), fixture.Station)
		b.Take("duty", r, "card", matter.Input{Note: "本周内修好", Inputs: map[string]any{"colour": "normal", "limit": "1wd"}})
	}
	b.Advance(aWeek)
	remarks := figures.BriefRemarks{Text: strings.Repeat("抓紧办理。", 40)}
	apptest.Call[figures.BriefRemarks](b, "duty", "setBriefRemarks", "period=2026-03-16", remarks)
	page := string(apptest.Call[route.File](b, "duty", "getBriefPaper", "", nil).Body)
	// Only a form that fits one sheet is set in the smallest type.
	if !strings.Contains(page, `data-size="10.5"`) || !strings.Contains(page, "督办落实（共25件，列出") {
		t.Errorf("the week does not fit one sheet: %s", page)
	}
	if month := printed(b, "period=month"); !strings.Contains(month, "督办落实（25件）") {
		t.Errorf("the month: %s", month)
	}
}

func TestWallShowsOnlyReleasedWords(t *testing.T) {
	t.Parallel()
	b := twoWeeks(t)
	late := dispatch(b, call(b, "村口噪声扰民", "phone"), fixture.Station)
	b.Advance(2 * 24 * time.Hour)
	apptest.Call[figures.BriefRemarks](b, "duty", "setBriefRemarks", "period=2026-03-11", figures.BriefRemarks{Text: "抓紧办理"})
	expect := func(query string, want bool, words ...string) {
		t.Helper()
		wall := fmt.Sprint(apptest.Call[meeting.WallBrief](b, "duty", "getWallBrief", query, nil))
		for _, word := range words {
			if strings.Contains(wall, word) != want || strings.Contains(wall, "未成年") {
				t.Errorf("%q: %s should be shown: %t: %s", query, word, want, wall)
			}
		}
	}
	release := func() {
		t.Helper()
		apptest.Call[figures.BriefOnWall](b, "duty", "releaseBrief", "", figures.BriefRelease{Seen: briefOf(b, "").Wall.Seen})
	}
	words := []string{"村口噪声扰民", "抓紧办理"}
	expect("room=true", true, briefOf(b, "").Summary...)
	expect("room=true", false, words...)
	seen := briefOf(b, "").Wall.Seen
	release()
	expect("room=true", true, words...)
	expect("", false, words...)

	late = b.Take("duty", b.MustRecord(late.ID), "amend", corrected("title", "改过的标题"))
	expect("room=true", false, "改过的标题")
	b.ExpectRefusal("brief_changed", "duty", "releaseBrief", "", figures.BriefRelease{Seen: seen})
	if wall := briefOf(b, "").Wall; wall.Waiting != 1 || wall.Until == 0 {
		t.Errorf("after a change: %+v", wall)
	}
	release()
	expect("room=true", true, "改过的标题")
	b.Take("duty", late, "amend", corrected("restricted", "minor"))
	expect("room=true", false, "改过的标题", late.ID.String())

	b.Advance(4 * time.Hour)
	expect("room=true", false, words...)
	release()
	apptest.Call[route.None](b, "leader", "withdrawBrief", "", nil)
	expect("room=true", false, words...)
}

func TestBriefOfACounty(t *testing.T) {
	t.Parallel()
	c, county, township, _ := apptest.NewCounty(t)
	r := call(township, "王小明家门口路灯不亮", "phone", "village", fixture.Fengqiao+"001")
	township.Take("duty", r, "card", matter.Input{Note: "镇里的要求", Inputs: map[string]any{"colour": "normal", "limit": "1wd"}})
	c.Heal()
	county.Advance(aWeek + 2*24*time.Hour)
	c.Heal()
	all := apptest.Call[figures.Brief](county, "officer", "getBrief", "", nil)
	one := apptest.Call[figures.Brief](county, "officer", "getBrief", "of="+fixture.Fengqiao, nil)
	if texts(all.Topics) != "民生服务 1;" || !all.Own || all.Supervised.Total != 0 || one.Own || one.Supervised.Total != 1 || one.Wall != nil {
		t.Errorf("the county's: %+v\nthe township's: %+v", all, one)
	}
	if text := fmt.Sprint(all, one); strings.Contains(text, "王小明") || strings.Contains(text, "镇里的要求") {
		t.Errorf("the county reads a township's words: %s", text)
	}
}

func recordID(t *testing.T, text string) envelope.RecordID {
	t.Helper()
	id, err := envelope.ParseRecordID(text)
	fixture.Must(t, err)
	return id
}
