package complaint_test

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// No pattern finds these in welfareReport.
var tellingWords = []string{"后山路", "夏侯先生", "瘸腿"}

func welfareReport() values {
	return values{"title": "夏侯先生问低保", "type": "01", "scale": "01", "village": fixture.Village, "place": "后山路12号",
		"content": "来电人" + name + "（家住后山路12号）反映：低保名单没有公示，夏侯先生要求公开。", "organisation_involved": "瘸腿老汉家隔壁",
		"reporter_name": name, "reporter_phone": phone}
}

func (o *office) dispatch(r *domain.Record, wording string) *domain.Record {
	o.T.Helper()
	o.index()
	return o.Take("duty", o.MustRecord(r.ID), "dispatch", matter.Input{Inputs: values{"to": fixture.Village}, Wording: wording})
}

func (o *office) reword(r *domain.Record, wording string) {
	o.T.Helper()
	o.index()
	o.Take("duty", o.MustRecord(r.ID), matter.StepReword, matter.Input{Wording: wording})
}

func (o *office) add(r *domain.Record, text string) {
	o.T.Helper()
	o.Advance(time.Minute)
	addition := intake.Addition{Key: text, Step: intake.StepSignal, Texts: []string{text}}
	if to, err := intake.Of(o.Matters).Add(o.T.Context(), o.Ledger.SystemCaller(fixture.Fengqiao), o.MustRecord(r.ID), addition); err != nil ||
		to.ID == intake.AdditionID(text) {
		o.T.Fatalf("the addition did not reach its matter: %v", err)
	}
}

func (o *office) page(who string, r *domain.Record) api.Record {
	o.T.Helper()
	page, err := o.Views.Page(o.People[who], r.ID)
	if err != nil {
		o.T.Fatal(err)
	}
	return page
}

// expectAskedToWord checks that both the page and the inbox ask the desk for a wording, or that neither does.
func (o *office) expectAskedToWord(r *domain.Record, want bool) {
	o.T.Helper()
	onPage := strings.Contains(fmt.Sprint(o.page("duty", r).Notes), "转述")
	inInbox := strings.Contains(fmt.Sprint(apptest.Call[values](o.Box, "duty", "getInbox", "", nil)), "wording/"+r.ID.String())
	if onPage != want || inInbox != want {
		o.T.Errorf("the desk is asked for a wording on the page: %v, and in the inbox: %v", onPage, inInbox)
	}
}

func TestAUnitReadsOnlyTheDesksWording(t *testing.T) {
	o := newOffice(t)
	r := o.ticket(welfareReport())
	proposal := o.page("duty", r).Wording
	if !proposal.Missing || !strings.Contains(proposal.Draft, "低保名单没有公示") || !strings.Contains(proposal.Draft, "发生地点：后山路12号") ||
		strings.Contains(proposal.Draft, name) || proposal.Text != "" || !strings.Contains(fmt.Sprint(proposal.Concerns), "12号") {
		t.Errorf("the proposal is %+v", proposal)
	}
	o.dispatch(r, "")
	o.expectOnPage("cadre", r, false, append(tellingWords, "低保")...)
	o.expectOnPage("cadre", r, true, "还没有转述")
	o.expectAskedToWord(r, true)

	o.reword(r, "后山路有人问低保名单")
	o.reword(r, "低保名单没有公示\n请本周张贴")
	o.expectOnPage("cadre", r, false, tellingWords...)
	o.expectOnPage("duty", r, true, tellingWords...)
	o.expectAskedToWord(r, false)
	if page := o.page("cadre", r); page.Title != "低保名单没有公示" || page.Fields["content"].V != "低保名单没有公示\n请本周张贴" || page.Wording != nil {
		t.Errorf("the village reads %q, %+v and %+v", page.Title, page.Fields["content"], page.Wording)
	}

	o.add(r, "瘸腿的那户也没有评上")
	o.expectOnPage("cadre", r, false, "瘸腿")
	o.expectAskedToWord(r, true)
	if text := o.page("duty", r).Wording.Text; text != "低保名单没有公示\n请本周张贴\n补充：瘸腿的那户也没有评上" {
		t.Errorf("after the addition the proposal is %q", text)
	}
	o.reword(r, "低保名单没有公示，另有一户没有评上")
	o.expectOnPage("cadre", r, false, tellingWords...)
	o.expectAskedToWord(r, false)

	o.step("duty", r, "release_reporter", nil, nil)
	o.expectOnPage("cadre", r, true, name, phone)
	o.expectOnPage("cadre", r, false, tellingWords...)
	o.Verify()
}

func TestADispatchCarriesItsWordingAndCanBeUndone(t *testing.T) {
	o := newOffice(t)
	r := o.dispatch(o.ticket(welfareReport()), "低保名单没有公示")
	o.expectOnPage("cadre", r, true, "低保名单没有公示")
	o.expectAskedToWord(r, false)
	if err := o.Matters.Undo(t.Context(), o.People["duty"], r.ID, o.page("duty", r).Version); err != nil {
		t.Errorf("the dispatch cannot be undone: %v", err)
	}
	refused := o.ticket(welfareReport())
	_, err := o.Step(t.Context(), o.People["duty"], refused.ID, "dispatch", "", matter.Input{Wording: "没有写交给谁"})
	if err == nil || marks.Has(o.MustRecord(refused.ID).Appended, marks.Wording) {
		t.Errorf("a dispatch without a unit leaves its wording: %v", err)
	}
	o.expectRefused("required", "duty", r, matter.StepReword, matter.Input{Wording: " "})
	o.expectRefused("too_long", "duty", r, matter.StepReword, matter.Input{Wording: strings.Repeat("长", matter.MaxNote+1)})
	o.expectRefused("unknown_field", "duty", r, "start", matter.Input{Wording: "本级办理"})
	o.Verify()
}

func TestRelayedWordsLeaveAStepWhole(t *testing.T) {
	o := newOffice(t)
	r := o.dispatch(o.call(), "")
	for _, text := range []string{"路还没修。村支书收受回扣，我要举报他。", "路还没修。隔壁的男人长期家暴妻子。"} {
		_, err := o.Step(t.Context(), o.Ledger.SystemCaller(fixture.Fengqiao), r.ID, intake.StepSignal, "",
			matter.Input{Note: text, Relay: matter.RelayedFromCitizen})
		if err != nil {
			t.Fatal(err)
		}
	}
	o.expectOnPage("cadre", r, false, "路还没修", "回扣", "家暴")
	var reasons []string
	o.index()
	err := o.Ledger.EachBetween(records.KeyOf("s", fixture.Fengqiao, records.KindEvent, "reported"), 0, math.MaxInt64,
		func(held *domain.Record) error {
			reasons = append(reasons, held.Text(records.FieldRestricted))
			return nil
		})
	if slices.Sort(reasons); err != nil || !slices.Equal(reasons, []string{"domestic_violence", "informer"}) {
		t.Errorf("the words are held as %v: %v", reasons, err)
	}
}

func TestAUnitNeitherWordsNorOverwritesAReport(t *testing.T) {
	o := newOffice(t)
	r := o.dispatch(o.ticket(welfareReport()), "低保名单没有公示")
	_, err := o.Step(t.Context(), o.People["cadre"], r.ID, matter.StepReword, "", matter.Input{Wording: "没有这回事"})
	if !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the village words the report: %v", err)
	}
	o.Take("cadre", r, "note", matter.Input{Note: "没有这回事", Inputs: values{"relation": string(marks.Wording)}})
	if title := o.page("cadre", r).Title; title != "低保名单没有公示" {
		t.Errorf("a marked note of the village made the title %q", title)
	}
	for _, fields := range []values{{"content": "已经公示"}, {"place": nil}} {
		o.expectRefused("reporter_withheld", "cadre", r, "amend", matter.Input{Fields: fields, Inputs: values{"reason": "typo"}})
	}
	o.amend("duty", r, values{"place": "后山路21号"})
	o.expectOnPage("cadre", r, false, tellingWords...)
	o.expectAskedToWord(r, true)
}

func TestAnEmergencysPlaceIsNeverWithheld(t *testing.T) {
	o := newOffice(t)
	flood := func(fields values) *domain.Record {
		fields["title"], fields["type"], fields["scale"], fields["reporter_name"] = "进水了", "01", "01", name
		return o.dispatch(o.ticket(fields), "")
	}
	placed := flood(values{"urgency": "emergency", "place": "后山路12号", "content": "夏侯先生家进水"})
	o.expectOnPage("cadre", placed, true, "后山路12号")
	o.expectOnPage("cadre", placed, false, "夏侯先生")
	o.reword(placed, "民房进水")
	o.expectOnPage("cadre", placed, true, "后山路12号")

	unplaced := flood(values{"urgency": "emergency", "content": name + "说后山路12号进水。我是" + name + "，请快来"})
	o.expectOnPage("cadre", unplaced, true, "反映人说后山路12号进水")
	o.reword(unplaced, "后山路民房进水")
	o.add(unplaced, "水漫到了石桥头")
	o.expectOnPage("cadre", unplaced, true, "后山路民房进水", "12号", "石桥头")
	o.reword(unplaced, "后山路民房进水，水还在涨")
	o.expectOnPage("cadre", unplaced, true, "12号", "石桥头")
	o.expectOnPage("cadre", unplaced, false, name)
	photo := o.attach(o.Ledger.SystemCaller(fixture.Fengqiao), unplaced, "门牌.txt")
	o.expectOpens("cadre", unplaced, photo, true)
	o.amend("duty", unplaced, values{"place": "后山路东头"})
	o.expectOnPage("cadre", unplaced, false, "12号", "石桥头")
	o.expectOpens("cadre", unplaced, photo, false)

	for _, fields := range []values{{"place": name + "屋后"}, {"content": name + "的鱼塘决口"}, {"content": name + "说我家进水，电话" + phone}} {
		fields["urgency"] = "emergency"
		named := flood(fields)
		o.expectOnPage("cadre", named, true, name)
		o.expectOnPage("cadre", named, false, phone[7:])
	}

	raised := flood(values{"content": "后山路12号进水"})
	o.amend("cadre", raised, values{"urgency": "emergency"})
	o.expectOnPage("cadre", raised, false, "后山路")
}

// attach adds a file whose content is its name.
func (o *office) attach(c policy.Caller, r *domain.Record, name string) string {
	o.T.Helper()
	o.Advance(time.Second)
	upload := files.Upload{Name: name, Media: "text/plain", Body: strings.NewReader(name)}
	if _, err := o.Matters.Attach(o.T.Context(), c, r.ID, upload); err != nil {
		o.T.Fatal(err)
	}
	return name
}

// expectOpens checks that a person gets a file's content, its name on the page and its passages in a search, or none of them.
func (o *office) expectOpens(who string, r *domain.Record, name string, want bool) {
	o.T.Helper()
	r = o.MustRecord(r.ID)
	def, _ := o.Ledger.Policy.Load().Definition(r.Definition)
	at := slices.IndexFunc(r.Files, func(f domain.File) bool { return o.Files.Name(def, r, f) == name })
	if at < 0 {
		o.T.Fatalf("the %s lacks %s", def.ID, name)
	}
	_, err := o.Files.Attached(o.People[who], r.ID, r.Files[at].Hash)
	if want && err != nil || !want && !errors.Is(err, errs.ErrForbidden) {
		o.T.Errorf("%s opens %s: %v", who, name, err)
	}
	passages, err := o.Views.For(o.People[who]).Attached(def, r, domain.SightTeam)
	if err != nil || strings.Contains(fmt.Sprint(passages), name) != want {
		o.T.Errorf("%s searches %s in %v: %v", who, name, passages, err)
	}
	o.expectOnPage(who, r, want, name)
}

func TestAUnitOpensOnlyTheAttachmentsThatTheDeskGaveIt(t *testing.T) {
	o := newOffice(t)
	box := o.Ledger.SystemCaller(fixture.Fengqiao)
	r := o.dispatch(o.ticket(welfareReport()), "低保名单没有公示")
	sent, ofDesk := o.attach(box, r, "申请书.txt"), o.attach(o.People["duty"], r, "公示的样式.txt")
	o.expectOpens("cadre", r, sent, false)
	o.expectOpens("cadre", r, ofDesk, true)
	o.expectOpens("duty", r, sent, true)
	o.expectOnPage("duty", r, true, "give_files")
	if _, err := o.Step(t.Context(), o.People["cadre"], r.ID, "give_files", "", matter.Input{}); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the village gives itself the files: %v", err)
	}
	o.step("duty", r, "give_files", nil, nil)
	o.expectOpens("cadre", r, sent, true)
	o.expectOnPage("cadre", r, false, tellingWords...)
	o.expectOnPage("duty", r, false, "give_files")

	later := o.attach(box, r, "身份证的正面.txt")
	o.expectOpens("cadre", r, later, false)
	o.step("duty", r, "release_reporter", nil, nil)
	o.expectOpens("cadre", r, later, false)

	lead := o.dispatch(o.call(), "")
	duplicate := o.ticket(welfareReport())
	o.merge(duplicate, lead)
	o.add(duplicate, "补充照片")
	o.expectOpens("cadre", lead, o.attach(box, lead, "户口本.txt"), false)

	source := o.ticket(welfareReport())
	sent, ofDesk = o.attach(box, source, "申请书.txt"), o.attach(o.People["duty"], source, "公示的样式.txt")
	errand := o.convert(source, "to_errand")
	o.RunUntilIdle()
	o.expectOpens("cadre", errand, sent, false)
	o.expectOpens("cadre", errand, ofDesk, true)
	o.step("duty", errand, "give_files", nil, nil)
	o.expectOpens("cadre", errand, sent, true)
	o.Verify()
}

func TestAWithheldReportIsWordedWhereverItsTextWent(t *testing.T) {
	o := newOffice(t)
	source := o.Take("duty", o.ticket(welfareReport()), "to_errand", matter.Input{Note: "请上门代办", Wording: "想申请低保"})
	id, _ := records.Successor(source)
	errand := o.MustRecord(id)
	o.expectOnPage("cadre", errand, true, "想申请低保", "请上门代办")
	o.expectOnPage("cadre", errand, false, tellingWords...)
	o.expectAskedToWord(errand, false)

	lead := o.dispatch(o.MustCreate("duty", "event", "register", values{"title": "低保公示", "type": "01", "scale": "01"}), "低保公示")
	duplicate := o.ticket(welfareReport())
	o.merge(duplicate, lead)
	o.add(duplicate, "瘸腿的那户也没有评上")
	o.expectOnPage("cadre", lead, false, "瘸腿")
	o.expectOnPage("duty", lead, true, "还没有转述给")
	o.reword(lead, o.page("duty", lead).Wording.Text)
	o.expectOnPage("cadre", lead, true, "低保公示", "那户也没有评上")

	event := o.ticket(welfareReport())
	response := o.MustCreate("duty", "incident", "activate", values{"title": "聚集", "plan": "general", "level": "3",
		"tasks/0/task": "到场劝导", "tasks/0/units": []string{fixture.Village}})
	o.step("duty", response, "link", nil, values{"record": event.ID.String(), "relation": "follows"})
	o.expectOnPage("cadre", response, false, "夏侯先生")
	o.expectOnPage("duty", event, true, "参加应急响应的单位")
	o.reword(event, "有人要求公开名单")
	o.expectOnPage("cadre", response, true, "有人要求公开名单", "后山路12号")
}

func TestRestrictingACaseTakesBackItsSource(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct {
		urgency, says string
		keep, stays   bool
	}{{"normal", "一并撤回", false, false}, {"normal", "一并撤回", true, true}, {"emergency", "紧急事项", false, true}} {
		fields := report()
		fields["urgency"] = c.urgency
		call := o.step("duty", o.MustCreate("duty", "event", "register", fields), "dispatch", values{"assigned": []string{o.UserID("cadre")}},
			values{"to": fixture.Village})
		id, _ := records.Alongside(o.step("duty", call, "to_mediation", nil, nil))
		mediation := o.MustRecord(id)
		shown, village := o.page("mediator", mediation).OnRestricting, o.Ledger.Policy.Load().Name(fixture.Village)
		if shown == nil || !strings.Contains(shown.Text, village) || !strings.Contains(shown.Text, c.says) ||
			(shown.Keep == "") != (c.urgency == "emergency") {
			t.Errorf("%+v: the form shows %+v", c, shown)
		}
		apptest.Call[api.Record](o.Box, "mediator", "acceptMediation", "id="+id.String(), api.StepInput{KeepDispatch: c.keep, Fields: values{
			"violence_check": "suspected", "violence_reported": true, "parties/0/consent": "given", "parties/1/name": "钱水根",
			"parties/1/role": "respondent", "parties/1/consent": "given", "assigned": []string{o.UserID("mediator")}}})
		call = o.MustRecord(call.ID)
		_, err := o.Views.Page(o.People["cadre"], call.ID)
		if reads := !errors.Is(err, errs.ErrNotFound); reads != c.stays || (call.Holder == fixture.Village) != c.stays {
			t.Errorf("%+v: the call lies with %s, and the village reads it: %v", c, call.Holder, reads)
		}
		if !c.stays {
			o.expectOnPage("duty", call, true, "交办随之撤回", phone)
		}
	}
	o.Verify()
}

func TestBelowLevel5TheFormSaysThatTheSourceStays(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = domain.LevelBoxTakesBack - 1
	o := &office{Box: apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec), indexed: map[string][]string{}}
	call := o.dispatch(o.call(), "")
	id, _ := records.Alongside(o.step("duty", call, "to_mediation", nil, nil))
	if shown := o.page("mediator", o.MustRecord(id)).OnRestricting; shown.Keep != "" || !strings.Contains(shown.Text, "请领导改派") {
		t.Errorf("the form shows %+v", shown)
	}
	if o.amend("mediator", o.MustRecord(id), values{"violence_check": "suspected"}); o.MustRecord(call.ID).Holder != fixture.Village {
		t.Error("the box wrote a step that its rules level does not have")
	}
}

func TestTheCountyGetsNoRowOfAnAccusationsPart(t *testing.T) {
	o := newOffice(t)
	o.Hire("county", domain.RoleCountyOfficer, fixture.County)
	lead, duplicate := o.call(), o.call()
	o.merge(duplicate, lead)
	for _, accused := range []bool{false, true} {
		if accused {
			o.accuse(lead, domain.NobodyAccused)
		} else {
			o.amend("duty", lead, values{"restricted": "minor"})
		}
		_, listed, err := o.Views.Find(o.People["county"], view.Query{Town: fixture.Fengqiao, From: 1}, duplicate.ID)
		row, failed := o.Views.For(o.People["county"]).Behind(duplicate.ID)
		if err = errors.Join(err, failed); err != nil || listed == accused || (row != nil) == accused {
			t.Errorf("accused: %v, listed: %v, behind a figure: %+v, %v", accused, listed, row, err)
		}
	}
}
