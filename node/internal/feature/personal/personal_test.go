package personal_test

import (
	"encoding/json"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/personal"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const name, idcard, phone = "闻人秋棠", "330681198001011232", "13705750001"

type object = map[string]any

type office struct{ *apptest.Box }

func newOffice(t *testing.T) office {
	t.Parallel()
	return office{apptest.New(t)}
}

// event registers an event of the person. more adds or replaces fields.
func (b office) event(title string, more object) *domain.Record {
	b.T.Helper()
	fields := object{"title": title, "type": "01", "village": fixture.Village, "people/0/name": name, "people/0/idcard": idcard}
	maps.Copy(fields, more)
	maps.DeleteFunc(fields, func(_ string, v any) bool { return v == nil })
	return b.MustCreate("duty", "event", "register", fields)
}

func (b office) step(who string, r *domain.Record, step string, in matter.Input) *domain.Record {
	b.T.Helper()
	return b.Take(who, b.MustRecord(r.ID), step, in)
}

func (b office) closed(title string, more object) *domain.Record {
	b.T.Helper()
	return b.step("duty", b.event(title, more), "file_only", matter.Input{})
}

func (b office) receive(asks string) *domain.Record {
	b.T.Helper()
	return b.MustCreate("duty", "data_request", "", object{"reporter_name": name, "idcard": idcard, "reporter_phone": phone, "type": asks})
}

func (b office) request(asks string) *domain.Record {
	b.T.Helper()
	return b.step("duty", b.receive(asks), "verify", matter.Input{Inputs: object{"proof": "in_person"}})
}

func about(r *domain.Record) string { return "id=" + r.ID.String() }

func (b office) find(request *domain.Record) personal.DataReview {
	b.T.Helper()
	return apptest.Call[personal.DataReview](b.Box, "leader", "getDataReview", about(request), nil)
}

// granting grants whatever can be granted.
func granting(review personal.DataReview) (out personal.DataDecisions) {
	for _, item := range review.Items {
		d := personal.DataDecision{ID: item.Record.ID, Choice: "grant", Seen: item.Seen}
		if item.Kept != "" {
			d.Choice = "keep"
		}
		out.Items = append(out.Items, d)
	}
	return out
}

func (b office) decide(request *domain.Record, in personal.DataDecisions) {
	b.T.Helper()
	if err := b.Try("leader", "reviewDataRequest", about(request), in, nil); err != nil {
		b.T.Fatalf("%v %+v", err, err)
	}
}

var markup = regexp.MustCompile(`(?s)<style.*?</style>|<script.*?</script>|<[^>]*>`)

// answer returns the text of the answer, with the watermark of a draft.
func (b office) answer(request *domain.Record) string {
	b.T.Helper()
	page := string(apptest.Call[route.File](b.Box, "leader", "getDataAnswer", about(request), nil).Body)
	return markup.ReplaceAllString(strings.Replace(page, `<article class="sheet draft`, "草稿<", 1), "")
}

func (b office) expect(text string, has, lacks []string) {
	b.T.Helper()
	for _, word := range slices.Concat(has, lacks) {
		if want := slices.Contains(has, word); strings.Contains(text, word) != want {
			b.T.Errorf("%q is to be there: %v, in %s", word, want, strings.Join(strings.Fields(text), " "))
		}
	}
}

func (b office) try(who string, r *domain.Record, step string, in matter.Input) string {
	b.T.Helper()
	_, err := b.Step(b.T.Context(), b.People[who], r.ID, step, "", in)
	var wrong *errs.InputError
	if errors.As(err, &wrong) {
		return wrong.Fields[0].Code + " " + wrong.Fields[0].Message.ZH
	}
	if err != nil {
		return err.Error()
	}
	return ""
}

var byHand = matter.Input{Inputs: object{"way": "by_hand"}}

func TestAnswerGivesOwnDataAndBlacksOutOthers(t *testing.T) {
	b := newOffice(t)
	own := b.event("屋后排水沟堵塞", object{"content": "闻人秋棠说邻居端木长青（电话13905750002）堆放砖块，损失3000元",
		"people/0/address": "竹影弄七号", "people/1/name": "端木长青", "people/1/phone": "13905750002", "people/1/remark": "患有哮喘"})
	b.step("duty", own, "note", matter.Input{Note: "已联系测试station，下周疏通"})
	b.step("duty", own, "dispatch", matter.Input{Inputs: object{"to": fixture.Station}})
	if _, err := b.View(b.People["station"], own.ID); err != nil {
		t.Fatal(err)
	}
	b.event("申请临时救助", object{"people/0/name": "淳于海", "people/0/idcard": nil, "content": "由闻人秋棠陪同前来"})
	b.event("同名者的事", object{"people/0/idcard": "11010519491231002X"})
	b.NewCase(object{"parties/0/name": name, "parties/0/phone": phone})

	request := b.request("see")
	if page, err := b.View(b.People["duty"], request.ID); err != nil || len(page.Clocks) != 1 {
		t.Errorf("the request has the clocks %+v: %v", page.Clocks, err)
	}
	review := b.find(request)
	var matches []string
	for _, item := range review.Items {
		matches = append(matches, item.Match)
	}
	if !slices.Equal(matches, []string{"number", "number", "mention"}) {
		t.Fatalf("found by %v", matches)
	}
	b.decide(request, granting(review))
	b.expect(b.answer(request),
		[]string{"屋后排水沟堵塞", idcard, phone, "竹影弄七号", "损失3000元", "下周疏通", "相邻采光纠纷", "由闻人秋棠陪同前来", "司法所（最近一次 2026-03-02）"},
		[]string{"端木长青", "13905750002", "哮喘", "测试station", "钱乙二", "淳于海", "申请临时救助", "同名者的事", "草稿"})
	b.step("duty", request, "deliver", byHand)
	b.Verify()
}

func TestNothingLeavesUnreviewed(t *testing.T) {
	b := newOffice(t)
	r := b.event("路灯不亮", object{"content": "绰号阿毛的人看见了", "place": "老桥东头"})
	request := b.receive("see")
	b.ExpectRefusal("not_verified", "leader", "getDataReview", about(request), nil)
	b.step("duty", request, "verify", matter.Input{Inputs: object{"proof": "in_person"}})
	if err := b.Try("leader", "getDataAnswer", about(request), nil, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("the answer before the review: %v", err)
	}
	b.expect(b.try("leader", request, "review", matter.Input{Inputs: object{"decided": "{}"}}), []string{"own_page"}, nil)
	b.ExpectRefusal("changed", "leader", "reviewDataRequest", about(request), personal.DataDecisions{})
	b.ExpectRefusal("reason", "leader", "reviewDataRequest", about(request),
		personal.DataDecisions{Items: []personal.DataDecision{{ID: r.ID.String(), Choice: "keep"}}})

	review := b.find(request)
	in := granting(review)
	in.Words = []string{"看见"}
	in.Items[0].Struck = []int{slices.IndexFunc(review.Items[0].Passages, func(p personal.DataPassage) bool { return p.Text == "老桥东头" })}
	b.decide(request, in)
	b.expect(b.answer(request), []string{"路灯不亮"}, []string{"看见", "老桥东头", "草稿"})
	for who := range b.People {
		refusal := errs.ErrForbidden
		if who == "justice" || who == "petition" { // They may review requests, but do not see this one.
			refusal = errs.ErrNotFound
		}
		for _, operation := range []string{"getDataReview", "getDataAnswer"} {
			if err := b.Try(who, operation, about(request), nil, nil); !errors.Is(err, fixture.Unless(who == "leader", refusal)) {
				t.Errorf("%s as %s: %v", operation, who, err)
			}
		}
	}

	b.step("duty", r, "note", matter.Input{Note: "审核之后才写的话"})
	b.expect(b.answer(request), []string{"须重新审核", "草稿"}, []string{"审核之后才写的话", "路灯不亮"})
	b.ExpectRefusal("changed", "leader", "reviewDataRequest", about(request), in)
	b.decide(request, granting(b.find(request)))
	b.expect(b.answer(request), []string{"审核之后才写的话"}, []string{"草稿"})
	b.step("duty", request, "deliver", byHand)
}

// The leader is a named reader of the accusation, and still gets the same review and answer as without it.
func TestAccusationLeavesNoTrace(t *testing.T) {
	for _, asks := range []string{"see", "erase"} {
		t.Run(asks, func(t *testing.T) {
			b := newOffice(t)
			r := b.closed("申请修路", nil)
			request := b.request(asks)
			served := func() string {
				review := b.find(request)
				b.decide(request, granting(review))
				for n := range review.Items {
					review.Items[n].Record = api.RecordRow{ID: review.Items[n].Record.ID}
				}
				text, err := json.Marshal(review.Items)
				if err != nil {
					t.Fatal(err)
				}
				return string(text) + b.answer(request)
			}
			before := served()
			accusation := b.closed("闻人秋棠侵占集体资金", object{"restricted": "informer", "accused": []any{"none"},
				"assigned": []any{b.UserID("duty"), b.UserID("leader")}, "reporter_name": "宇文竹"})
			if !slices.Contains(b.Readers(accusation.ID), "leader") {
				t.Fatal("the leader cannot read the accusation")
			}
			b.step("duty", r, "note", matter.Input{Note: "另见" + accusation.Number})
			if after := served(); after != before {
				t.Errorf("without the accusation:\n%s\nwith it:\n%s", before, after)
			}

			in := granting(b.find(request))
			in.Items = append(in.Items, personal.DataDecision{ID: accusation.ID.String(), Choice: "grant"})
			b.decide(request, in)
			b.expect(b.answer(request), []string{r.Number}, []string{accusation.Number, "侵占", "宇文竹"})
			if page, err := b.View(b.People["leader"], accusation.ID); err != nil || page.Erasing != nil {
				t.Errorf("the accusation is to be erased: %+v, %v", page.Erasing, err)
			}
		})
	}
}

func TestCorrectionAfterArchiving(t *testing.T) {
	b := newOffice(t)
	r := b.closed("申请修路", object{"people/0/address": "竹影弄一号"})
	b.step("duty", r, "archive", matter.Input{Fields: object{"retention": b.FirstCode("retention")}})
	b.Advance(time.Hour)
	request := b.request("correct")
	b.ExpectRefusal("not_corrected", "leader", "reviewDataRequest", about(request), granting(b.find(request)))
	reason := object{"reason": b.FirstCode("amend_reason")}
	b.step("leader", r, matter.StepCorrect, matter.Input{Fields: object{"people/0/address": "竹影弄七号"}, Inputs: reason})
	b.decide(request, granting(b.find(request)))
	b.expect(b.answer(request), []string{r.Number, "已更正：住址"}, []string{"草稿"})
	b.step("duty", request, "deliver", byHand)

	// An answered request must not become one about somebody else.
	b.expect(b.try("duty", request, matter.StepCorrect, matter.Input{Fields: object{"reporter_name": "端木长青"}, Inputs: reason}),
		[]string{"closed_request"}, nil)

	see := b.request("see")
	other := b.event("咨询医保", object{"people/0/name": "端木长青", "people/0/idcard": nil, "people/0/address": "桂花巷", "people/0/remark": "哮喘"})
	b.step("duty", other, "amend", matter.Input{Inputs: reason,
		Fields: object{"people/0/name": name, "people/0/address": "竹影弄七号", "people/0/remark": "无"}})
	b.decide(see, granting(b.find(see)))
	b.expect(b.answer(see), []string{"竹影弄七号", "（2026-03-02 更改前）竹影弄一号", "咨询医保"}, []string{"端木长青", "桂花巷", "哮喘"})
}

func TestErasureTakesTwoPeopleAndAWeek(t *testing.T) {
	b := newOffice(t)
	b.Deputy()
	gone, spared := b.closed("申请修路", nil), b.closed("咨询医保", nil)
	kept := []*domain.Record{spared, b.event("路灯不亮", nil), b.closed("争水", object{"people/1/name": "端木长青"}),
		b.step("duty", b.closed("危房", nil), "archive", matter.Input{Fields: object{"retention": "y30"}})}
	request := b.request("erase")
	waits := func(want string) {
		t.Helper()
		var got string
		for _, group := range apptest.Call[struct {
			Groups []struct{ Rows []view.InboxRow }
		}](b.Box, "leader", "getInbox", "", nil).Groups {
			if at := slices.IndexFunc(group.Rows, func(row view.InboxRow) bool { return row.Key == request.ID.String() }); at >= 0 {
				got = group.Rows[at].Action.Title
			}
		}
		if got != want {
			t.Errorf("the leader's inbox offers %q, want %q", got, want)
		}
	}
	waits("查找并审核")
	in := granting(b.find(request))
	b.decide(request, in)
	waits("")
	b.expect(b.try("duty", request, "deliver", byHand), []string{"2 件等另一人同意"}, nil)
	b.step("deputy", gone, records.StepStopErasing, matter.Input{})
	waits("查找并审核")

	// A second review takes back the erasure that it no longer grants.
	at := slices.IndexFunc(in.Items, func(d personal.DataDecision) bool { return d.ID == spared.ID.String() })
	in.Items[at].Choice, in.Items[at].Reason = "keep", "诉讼尚未终结"
	b.decide(request, in)
	b.expect(b.try("deputy", spared, records.StepStopErasing, matter.Input{}), []string{"nothing_asked"}, nil)
	b.step("deputy", gone, "erase", fixture.ByRequest)
	b.Advance(matter.ErasingWait - time.Hour)
	b.expect(b.try("duty", request, "deliver", byHand), []string{"七日期满"}, nil)
	b.expect(b.answer(request), []string{"尚未删除", "草稿"}, []string{"已于"})

	b.Advance(time.Hour)
	waits("打印答复书")
	b.expect(b.answer(request), []string{"已于 2026-03-09 删除", "备份", "诉讼尚未终结", "仍在办理", "还有其他当事人", "2057-01-01"}, []string{"草稿"})
	b.step("duty", request, "deliver", byHand)

	b.Advance(179 * records.Day)
	if b.MustRecord(request.ID).Erased {
		t.Error("the request is erased before its 180 days are over")
	}
	b.Advance(records.Day)
	for _, r := range append(kept, gone, request) {
		if erased := b.MustRecord(r.ID).Erased; erased == slices.Contains(kept, r) {
			t.Errorf("%s is erased: %v", r.Number, erased)
		}
	}
	b.Verify()
}

func (b office) merged(lead *domain.Record, more object) *domain.Record {
	b.T.Helper()
	into := object{"record": lead.ID.String(), "reason": "same_matter"}
	return b.step("duty", b.event("又来电", more), "merge_into", matter.Input{Inputs: into})
}

func TestReviewListsTheWholeComplaint(t *testing.T) {
	b := newOffice(t)
	first, open, archived := b.event("路灯不亮", nil), b.event("水管漏水", nil), b.event("危房", nil)
	type verdict struct {
		linked bool
		kept   string
	}
	want := map[*domain.Record]verdict{first: {}, b.merged(first, nil): {},
		b.merged(first, object{"people/0/name": nil, "people/0/idcard": nil}):                                  {linked: true},
		b.merged(first, object{"people/0/name": "端木长青", "people/0/idcard": nil}):                               {true, "其他当事人"},
		b.merged(first, object{"people/0/name": nil, "people/0/idcard": nil, "reporter_phone": "13905750002"}): {true, "其他当事人"},
		open: {kept: "仍在办理"}, b.merged(open, nil): {kept: "仍在办理"},
		archived: {kept: "2057-01-01"}, b.merged(archived, nil): {kept: "2057-01-01"},
	}
	b.step("duty", first, "file_only", matter.Input{})
	b.step("duty", b.step("duty", archived, "file_only", matter.Input{}), "archive", matter.Input{Fields: object{"retention": "y30"}})
	items := b.find(b.request("erase")).Items
	for r, w := range want {
		at := slices.IndexFunc(items, func(f personal.DataFinding) bool { return f.Record.ID == r.ID.String() })
		if at < 0 {
			t.Errorf("%s is not listed", r.Number)
		} else if got := items[at]; got.Linked != w.linked || !strings.Contains(got.Kept, w.kept) || w.kept == "" && got.Kept != "" {
			t.Errorf("%s: linked %v, kept %q, want %+v", r.Number, got.Linked, got.Kept, w)
		}
	}
	if seen := b.find(b.request("see")).Items; len(items) != len(want) || len(seen) != len(want)-3+1 { // It finds the first request too.
		t.Errorf("%d records are listed to erase, and %d to see", len(items), len(seen))
	}
}

func TestSecondReviewForgetsThatAMatterWasOpen(t *testing.T) {
	b := newOffice(t)
	closing, open := b.event("路灯不亮", nil), b.event("水管漏水", nil)
	request := b.request("erase")
	b.decide(request, granting(b.find(request)))
	b.step("duty", closing, "file_only", matter.Input{})
	if last := b.find(request).Last.Items; len(last) != 1 || last[0].ID != open.ID.String() {
		t.Errorf("the review begins with %+v", last)
	}
}

func TestDuplicateIsErasedWithOneLeaderAndNotWhileItsLeadIsOpen(t *testing.T) {
	b := newOffice(t)
	lead := b.event("路灯不亮", object{"people/0/name": "端木长青", "people/0/idcard": nil})
	duplicate := b.merged(lead, nil)
	b.expect(b.try("leader", duplicate, "erase", fixture.ByRequest), []string{"still_open"}, nil)
	finish := func() {
		b.step("duty", lead, "resolve", matter.Input{Fields: object{"result": "已修好"}})
		b.step("duty", lead, "verify", matter.Input{})
		b.step("duty", lead, "close", matter.Input{})
	}
	finish()
	request := b.request("erase")
	b.decide(request, granting(b.find(request)))
	b.People["auditor"] = b.Admin(domain.RoleAuditAdmin)
	b.step("auditor", duplicate, "erase", fixture.ByRequest)
	b.step("duty", lead, "call_back", matter.Input{Inputs: object{"reason": b.FirstCode("reopen_reason")}, Note: "又坏了"})
	b.Advance(matter.ErasingWait)
	b.expect(b.try("duty", request, "deliver", byHand), []string{"又在办理"}, nil)
	finish()
	b.Advance(time.Minute)
	b.step("duty", request, "deliver", byHand)
	if !b.MustRecord(duplicate.ID).Erased || b.MustRecord(lead.ID).Erased {
		t.Error("the duplicate alone should be erased")
	}
	b.Verify()
}

func TestLongestReview(t *testing.T) {
	b := newOffice(t)
	b.closed(name+"家门口的路灯", object{"people/0/name": nil, "people/0/idcard": nil}) // It is read first, and gives way to surer ones.
	for range 301 {
		b.event("路灯不亮", nil)
	}
	request := b.request("erase")
	in := granting(b.find(request))
	b.decide(request, in)
	if answer := b.answer(request); strings.Count(answer, "仍在办理") != 300 || !strings.Contains(answer, "只审核了最可能有关的 300 件") {
		t.Errorf("the answer names %d records", strings.Count(answer, "仍在办理"))
	}

	request = b.request("correct")
	in = granting(b.find(request))
	for n := range in.Items {
		in.Items[n].Choice, in.Items[n].Reason = "keep", strings.Repeat("长", 200)
	}
	b.ExpectRefusal("too_long", "leader", "reviewDataRequest", about(request), in)
}

func TestRefusalGivesItsReasonAndTheRemedy(t *testing.T) {
	b := newOffice(t)
	b.event("申请修路", nil)
	request := b.step("duty", b.receive("see"), "decline", matter.Input{Inputs: object{"reason": "identity"}, Note: "没有带<b>证件</b>"})
	page := string(apptest.Call[route.File](b.Box, "duty", "getDataAnswer", about(request), nil).Body)
	b.expect(page, []string{"不能确认申请人的身份", "没有带&lt;b&gt;证件", "人民法院"}, []string{"申请修路"})
}

func TestStoredSample(t *testing.T) {
	b := newOffice(t)
	given, withheld, omitted := b.event("申请修路", object{"place": "老桥东头", "content": "雨天积水"}), b.event("咨询医保", nil), b.event("路灯不亮", nil)
	request := b.request("see")
	review := b.find(request)
	at := slices.IndexFunc(review.Items, func(f personal.DataFinding) bool { return f.Record.ID == given.ID.String() })
	seen := review.Items[at].Seen
	sample := `{"items":[{"id":"` + given.ID.String() + `","choice":"grant","restored":[0],"struck":[2],"seen":"` + seen + `"},` +
		`{"id":"` + withheld.ID.String() + `","choice":"keep","reason":"正在侦查"},{"id":"` + omitted.ID.String() + `","choice":"omit"}],` +
		`"words":["老桥"],"more":true}`
	in := matter.Input{Inputs: object{"decided": sample}}
	if _, err := b.Matters.StepWith(t.Context(), b.People["leader"], request.ID, "review", "", in, matter.Vouched()); err != nil {
		t.Fatal(err)
	}
	b.expect(b.answer(request), []string{"申请修路", "■■■东头", "不提供：正在侦查", "300 件"}, []string{"雨天积水", omitted.Number})
}

func TestAnswerLeavesOutTheNeighboursLines(t *testing.T) {
	b := newOffice(t)
	b.MustCreate("duty", "danger_zone", "add", object{"title": "后山", "village": fixture.Village,
		"households": name + "，3，需要轮椅\n后山12号，1，独居 聋哑"})
	b.event("走访", object{"people/0/name": nil, "people/0/idcard": nil, "content": "东头一户有哮喘；" + name + "家漏雨\n西头一户卧床"})
	b.event("本人来电", object{"content": "路灯不亮\n已经三天"})
	request := b.request("see")
	b.decide(request, granting(b.find(request)))
	b.expect(b.answer(request), []string{"需要轮椅", "漏雨", "已经三天"}, []string{"聋哑", "哮喘", "卧床"})
}
