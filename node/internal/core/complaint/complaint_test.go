package complaint_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/complaint"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const name, phone = "夏侯明远", "13477770001"

type values = map[string]any

// office is a township with a second leader, the mayor, a petition officer and a justice officer.
// It follows the feed as the search index does.
type office struct {
	*apptest.Box
	indexed map[string][]string
	cursor  uint64
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	o := &office{Box: apptest.New(t), indexed: map[string][]string{}}
	o.Hire("mayor", domain.RoleLeader, fixture.Fengqiao)
	o.Hire("officer", domain.RolePetitionOfficer, fixture.Fengqiao)
	o.Hire("justice", domain.RoleJusticeOfficer, fixture.Station)
	return o
}

func report() values {
	return values{"title": "修路款去向不明", "type": "01", "scale": "01", "village": fixture.Village, "place": "后山水库",
		"content": name + "来电反映修路款的事", "reporter_name": name, "reporter_phone": phone}
}

func (o *office) call() *domain.Record { return o.MustCreate("duty", "event", "register", report()) }

func (o *office) ticket(fields values) *domain.Record {
	o.T.Helper()
	r, err := o.TakeIn(o.Ledger.SystemCaller(fixture.Fengqiao), fields)
	if err != nil {
		o.T.Fatal(err)
	}
	return o.step("duty", r, "accept", nil, nil)
}

func (o *office) step(who string, r *domain.Record, step string, fields, inputs values) *domain.Record {
	o.T.Helper()
	o.index()
	return o.Take(who, o.MustRecord(r.ID), step, matter.Input{Fields: fields, Inputs: inputs})
}

func (o *office) convert(r *domain.Record, step string) *domain.Record {
	o.T.Helper()
	id, _ := records.Successor(o.step("duty", r, step, nil, nil))
	return o.MustRecord(id)
}

func (o *office) merge(child, parent *domain.Record) {
	o.T.Helper()
	o.step("duty", child, "merge_into", nil, values{"record": parent.ID.String(), "reason": "same_matter"})
}

func (o *office) amend(who string, r *domain.Record, fields values) {
	o.T.Helper()
	o.step(who, r, "amend", fields, values{"reason": "supplement"})
}

func (o *office) accuse(r *domain.Record, accused ...string) {
	o.T.Helper()
	o.amend("duty", r, values{"restricted": "informer", "accused": accused, "assigned": []string{o.UserID("duty"), o.UserID("leader")}})
}

func (o *office) index() {
	o.T.Helper()
	o.Advance(time.Second)
	texts, cursor, err := o.System.Search.SearchChanges(o.T.Context(), o.cursor, 10_000, 1<<30)
	if o.cursor = cursor; err != nil {
		o.T.Fatal(err)
	}
	for _, text := range texts {
		o.indexed[text.ID] = text.Scope
	}
}

// expectReaders checks who opens a record at once, and then whom the search index lets find it.
func (o *office) expectReaders(r *domain.Record, want ...string) {
	o.T.Helper()
	if got := o.Readers(r.ID); !slices.Equal(got, want) {
		o.T.Errorf("the %s is opened by %v, want %v", r.Definition.ID, got, want)
	}
	o.index()
	for who, c := range o.People {
		finds := domain.ScopeOf(o.Ledger.Policy.Load(), c.Subject, domain.SightSummary).Holds(o.indexed[r.ID.String()])
		if finds != slices.Contains(want, who) {
			o.T.Errorf("%s finds the %s: %v", who, r.Definition.ID, finds)
		}
	}
	o.Verify()
}

func (o *office) expectOnPage(who string, r *domain.Record, want bool, words ...string) {
	o.T.Helper()
	_, page, err := o.Views.For(o.People[who]).Conversation(r.ID)
	text, failed := json.Marshal(page)
	if err = errors.Join(err, failed); err != nil {
		o.T.Fatalf("%s opens the %s: %v", who, r.Definition.ID, err)
	}
	for _, word := range words {
		if strings.Contains(string(text), word) != want {
			o.T.Errorf("%s reads %q on the %s: %v", who, word, r.Definition.ID, !want)
		}
	}
}

func (o *office) expectRefused(code, who string, r *domain.Record, step string, in matter.Input) {
	o.T.Helper()
	_, err := o.Step(o.T.Context(), o.People[who], r.ID, step, "", in)
	if wrong := new(errs.InputError); !errors.As(err, &wrong) || wrong.Fields[0].Code != code {
		o.T.Errorf("%s by %s: %v, want the refusal %s", step, who, err, code)
	}
}

func TestAnAccusationClosesItsSourceAndItsDuplicates(t *testing.T) {
	o := newOffice(t)
	source, duplicate, joined := o.call(), o.call(), o.call()
	o.merge(duplicate, source)
	petition := o.convert(source, "to_petition")
	o.merge(joined, petition)
	o.expectOnPage("mayor", source, true, "修路款的事")
	o.step("officer", petition, "register", values{"class": "accusation", "accused": []string{o.UserID("mayor"), fixture.Village},
		"assigned": []string{o.UserID("officer"), o.UserID("leader")}}, nil)
	o.expectReaders(source, "duty", "leader")
	o.expectReaders(joined, "duty", "leader")
	o.expectReaders(duplicate, "leader")
	o.expectReaders(petition, "leader", "officer")
	o.expectOnPage("officer", petition, true, source.Number+" 已随本件限制知悉", "测试mayor在回避之前打开过")

	o.Take("duty", o.MustRecord(source.ID), "come_back", matter.Input{Note: "另行办理"})
	o.expectReaders(source, "duty", "leader")
	o.expectRefused("accused", "duty", source, "dispatch", matter.Input{Inputs: values{"to": fixture.Village}})
}

func TestHandlersKeepTheirHalfUnlessAccused(t *testing.T) {
	o := newOffice(t)
	source := o.call()
	petition := o.convert(source, "to_petition")
	o.amend("duty", source, values{"restricted": "informer"})
	o.expectReaders(petition, "duty") // Nobody has said yet who is accused.
	o.accuse(source, o.UserID("mayor"))
	o.expectReaders(petition, "duty", "leader", "officer")
	o.accuse(source, o.UserID("officer"))
	o.expectReaders(petition, "duty", "leader")

	source = o.call()
	errand := o.convert(source, "to_errand")
	o.accuse(source, fixture.Village)
	o.expectReaders(errand, "duty", "leader")
	o.expectRefused("accused", "duty", errand, "copy", matter.Input{Inputs: values{"targets": []string{fixture.Station}}})
	o.Take("duty", o.MustRecord(source.ID), "come_back", matter.Input{Note: "另行办理"})
	o.expectReaders(errand, "duty", "leader")
}

func TestSearchFollowsAReaderWhoComesWithoutAStep(t *testing.T) {
	o := newOffice(t)
	source := o.call()
	petition := o.convert(source, "to_petition")
	o.accuse(source, o.UserID("mayor"))
	o.expectReaders(petition, "duty", "leader", "officer")
	o.Hire("second", domain.RolePetitionOfficer, fixture.Fengqiao)
	o.Advance(11 * time.Minute)
	o.expectReaders(petition, "duty", "leader", "officer", "second")
}

func TestARestrictionComesAndGoesForTheWholeComplaint(t *testing.T) {
	o := newOffice(t)
	source, duplicate := o.call(), o.call()
	for _, r := range []*domain.Record{source, duplicate} {
		o.step("duty", r, "dispatch", nil, values{"to": fixture.Village})
	}
	o.merge(duplicate, source)
	o.Take("duty", o.MustRecord(source.ID), "take_back", matter.Input{Note: "改为调解"})
	mediation := o.convert(source, "to_mediation")
	for _, reason := range []any{"domestic_violence", nil, "minor"} {
		o.amend("justice", mediation, values{"restricted": reason})
		want := []string{"duty", "leader", "mayor"}
		if reason == nil {
			want = []string{"cadre", "duty", "grid", "leader", "mayor"}
		}
		o.expectReaders(source, want...)
		o.expectReaders(duplicate, want...)
	}
}

func TestTheDuplicateOfAnErasedAccusationStaysClosedAndCanBeErased(t *testing.T) {
	o := newOffice(t)
	first, second := o.call(), o.call()
	o.merge(second, first)
	o.accuse(first, o.UserID("mayor"))
	erased := o.EraseNow(o.step("duty", first, "file_only", nil, nil))
	if left, err := o.Matters.CopiesOutside(erased); err != nil || !strings.Contains(fmt.Sprint(left), second.Number) {
		t.Errorf("the erasure names %v, %v", left, err)
	}
	o.Take("duty", o.MustRecord(second.ID), "unmerge_from", matter.Input{Note: "一并清除"})
	o.expectReaders(second, "duty", "leader")
	if !o.EraseNow(o.step("duty", second, "file_only", nil, nil)).Erased {
		t.Error("the duplicate was not erased")
	}
}

func TestADuplicateThatNamesNoAccusedOutlastsItsReader(t *testing.T) {
	o := newOffice(t)
	o.Hire("deputy", domain.RoleLeader, fixture.Fengqiao)
	fields := report()
	fields["content"], fields["restricted"] = "测试mayor挪用了修路款", "informer"
	first, duplicate := o.call(), o.MustCreate("duty", "event", "register", fields)
	o.amend("duty", first, values{"restricted": "informer", "accused": []string{fixture.Village},
		"assigned": []string{o.UserID("duty"), o.UserID("leader"), o.UserID("mayor"), o.UserID("deputy")}})
	addition := matter.Input{Note: "测试deputy也有份"}
	if _, err := o.Step(t.Context(), o.Ledger.SystemCaller(fixture.Fengqiao), duplicate.ID, records.StepSignal, "", addition); err != nil {
		t.Fatal(err)
	}
	o.merge(duplicate, first)
	o.expectReaders(duplicate, "duty")

	o.Hire("security", domain.RoleSecurityAdmin, fixture.Fengqiao)
	o.Take("security", o.MustRecord(o.People["duty"].User), "disable", matter.Input{Note: "已调离"})
	delete(o.People, "duty")
	o.Advance(11 * time.Minute)
	o.expectReaders(duplicate, "leader")
}

func TestAnErrandKeepsWithholdingTheReporterAndAMediationHasParties(t *testing.T) {
	o := newOffice(t)
	errand := o.convert(o.ticket(report()), "to_errand")
	o.expectOnPage("cadre", errand, false, name, phone)
	o.step("duty", errand, "release_reporter", nil, nil)
	o.expectOnPage("cadre", errand, true, name, phone)

	id, _ := records.Successor(o.Take("duty", o.call(), "to_errand", matter.Input{Contact: true}))
	o.expectOnPage("cadre", o.MustRecord(id), true, name, phone)
	o.expectOnPage("mediator", o.convert(o.ticket(report()), "to_mediation"), true, name, phone)
}

func TestAReporterIsWithheldInsideTheText(t *testing.T) {
	o := newOffice(t)
	r := o.ticket(values{"title": "王建国反映占路", "type": "01", "scale": "01",
		"content": "我是王建国，钱水根占了我家的路。手机 134 7777 0001，座机0575-87041234"})
	r = o.Take("duty", r, "dispatch", matter.Input{Inputs: values{"to": fixture.Village}, Note: "请回复王建国",
		Wording: o.page("duty", r).Wording.Draft})
	o.expectOnPage("cadre", r, false, "王建国", "7777 0001", "*0001", "87041234")
	o.expectOnPage("cadre", r, true, "钱水根", "请回复反映人")
	o.expectOnPage("duty", r, false, "release_reporter") // No name or number is recorded.
}

func TestAResponseLosesOnlyWhatItTookFromItsEvent(t *testing.T) {
	o := newOffice(t)
	event := o.call()
	response := o.MustCreate("duty", "incident", "activate", values{"title": "寻找" + name, "plan": "general", "level": "3",
		"tasks/0/task": "沿岸搜寻", "tasks/0/units": []string{fixture.Village}})
	o.step("duty", response, "link", nil, values{"record": event.ID.String(), "relation": "follows"})
	o.Take("duty", o.MustRecord(event.ID), matter.StepReword, matter.Input{Wording: "修路款的事"})
	o.expectOnPage("cadre", response, true, name, "修路款的事")
	o.amend("duty", event, values{"restricted": "minor"})
	o.expectOnPage("cadre", response, false, name, "修路款的事")
	o.expectOnPage("cadre", response, true, "沿岸搜寻", "后山水库")
	o.expectOnPage("duty", response, true, "修路款的事", "原事项已限制知悉")

	left, err := o.Matters.CopiesOutside(o.EraseNow(o.step("duty", event, "file_only", nil, nil)))
	if o.expectOnPage("duty", response, false, "修路款的事"); err != nil || !strings.Contains(fmt.Sprint(left), response.Number) {
		t.Errorf("the erasure names %v, %v", left, err)
	}
}

func TestATypicalCaseIsAuditedAndFollowsItsOriginal(t *testing.T) {
	o := newOffice(t)
	source := o.call()
	original := o.step("mediator", o.convert(source, "to_mediation"), "withdraw", nil, values{"reason": "settled"})
	apptest.Call[values](o.Box, "mayor", "draftExample", "id="+original.ID.String(), nil)
	trace, err := o.Ledger.Storage.Audit.Read(audit.Filter{Actor: o.UserID("mayor"), Object: original.ID.String(), Soon: true})
	if err != nil || len(trace) != 1 {
		t.Errorf("the audit log has %v, %v", trace, err)
	}
	example := o.MustCreate("mediator", "typical_case", "", values{"title": "先看现场", "type": "0101", "facts": "甲乙两家为孩子争执",
		"points": "一起核对账目", "made_from": original.ID.String()})
	o.step("leader", example, "issue", nil, nil)
	o.expectOnPage("station", example, true, "为孩子争执")
	o.amend("justice", original, values{"restricted": "minor"})
	o.expectOnPage("station", example, false, "为孩子争执")
	o.expectOnPage("station", example, true, "一起核对账目")
	if inbox := fmt.Sprint(apptest.Call[values](o.Box, "leader", "getInbox", "", nil)); !strings.Contains(inbox, "原案已限制知悉") {
		t.Errorf("its issuer is not asked: %s", inbox)
	}
}

func TestTheAccusedDoesNotReadAnAdditionThatWasKeptApart(t *testing.T) {
	o := newOffice(t)
	r := o.ticket(report())
	addition := intake.Addition{Key: "1", Step: intake.StepToldMore, Texts: []string{"他家还有家暴，孩子被打"}}
	apart, err := intake.Of(o.Matters).Add(t.Context(), o.Ledger.SystemCaller(fixture.Fengqiao), r, addition)
	if err != nil || apart.ID == r.ID {
		t.Fatalf("the addition was not kept apart: %v", err)
	}
	o.accuse(r, o.UserID("mayor"))
	o.expectOnPage("leader", apart, true, "孩子被打")
	o.expectOnPage("mayor", apart, false, name, phone, "孩子被打")
	if shown, err := o.Reveal(o.People["mayor"], apart.ID, "reporter_phone", o.FirstCode("reveal_reason"), ""); shown.Value == phone {
		t.Errorf("the accused reveals the telephone: %v", err)
	}
}

func TestNoRestrictionLeavesAMatterWithoutReaders(t *testing.T) {
	o := newOffice(t)
	o.expectRefused("no_reader", "duty", o.convert(o.call(), "to_legal_aid"), "amend",
		matter.Input{Fields: values{"restricted": "informer"}, Inputs: values{"reason": "supplement"}})
}

func TestOnlyARecordWithoutRelativesIsAlone(t *testing.T) {
	o := newOffice(t)
	single, duplicate, lead := o.call(), o.call(), o.call()
	o.merge(duplicate, lead)
	o.accuse(o.MustRecord(lead.ID), o.UserID("mayor"))
	o.Stop()
	o.Start() // Only a record that was read from the file keeps the mark.
	for _, r := range []*domain.Record{single, duplicate, lead} {
		for range 3 {
			read := o.MustRecord(r.ID)
			def, _ := o.Ledger.Policy.Load().Definition(r.Definition)
			if alone := complaint.Alone(o.Ledger.Policy.Load(), read.Bare()); alone != (r == single) || domain.Restricted(def, read) == alone {
				t.Errorf("%s: alone is %t, and restricted %t", r.Number, alone, domain.Restricted(def, read))
			}
		}
	}
}
