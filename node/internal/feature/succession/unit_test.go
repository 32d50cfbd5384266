package succession_test

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/assessment"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/succession"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const (
	oldVillage   = fixture.Village
	oldGrid      = fixture.Village + "-G01"
	newVillage   = fixture.Fengqiao + "291"
	newStation   = fixture.Fengqiao + "-S09"
	newCommittee = fixture.Fengqiao + "-C02"
)

// twoVillages is a township in which a village and a committee can be merged into others.
type twoVillages struct{ *apptest.Box }

func withTwoVillages(t *testing.T, test func(*testing.T, twoVillages)) {
	spec := fixture.Township()
	spec.Divisions = append(spec.Divisions,
		lists.Division{Code: newVillage, Name: "杜黄村", Level: domain.LevelVillage, Parent: fixture.Fengqiao},
		lists.Division{Code: newStation, Name: "市场监管所", Level: domain.LevelStation, Parent: fixture.Fengqiao},
		lists.Division{Code: oldGrid, Name: "第一网格", Level: domain.LevelGrid, Parent: oldVillage},
		lists.Division{Code: newCommittee, Name: "联合调委会", Abbr: "联", Level: domain.LevelCommittee, Parent: fixture.Fengqiao})
	b := twoVillages{apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)}
	b.People["system"], b.People["security"] = b.Admin(domain.RoleSystemAdmin), b.Admin(domain.RoleSecurityAdmin)
	b.Hire("heir", domain.RoleVillageCadre, newVillage)
	b.Hire("walker", domain.RoleGridMember, oldGrid)
	test(t, b)
	b.RunUntilIdle()
	b.Verify()
}

func (b twoVillages) merge(who, from, to string) succession.Succession {
	b.T.Helper()
	return apptest.Call[succession.Succession](b.Box, who, "handOver", "", succession.SuccessionInput{From: from, To: to})
}

func (b twoVillages) unit(code string) *domain.Record {
	return b.MustRecord(b.Ledger.Policy.Load().ByCode[code].Record)
}

func (b twoVillages) turn(step, code string) {
	b.Take("system", b.unit(code), step, matter.Input{Inputs: map[string]any{"reason": "merged"}})
}

func (b twoVillages) dispatched(fields map[string]any) *domain.Record {
	fields["title"], fields["type"], fields["village"] = "路灯不亮", "01", oldVillage
	r := b.MustCreate("duty", "event", "register", fields)
	return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": oldVillage}})
}

func (b twoVillages) expectRow(who, key string, want bool) {
	b.T.Helper()
	got, all := false, apptest.Call[inbox.Inbox](b.Box, who, "getInbox", "", nil)
	for _, group := range all.Groups {
		for _, row := range group.Rows {
			got = got || row.Key == key
		}
	}
	if got != want || len(all.Problems) > 0 {
		b.T.Errorf("%s has the row %s: %v, want %v; problems: %v", who, key, got, want, all.Problems)
	}
}

func TestMergedVillageHandsEverythingOver(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		event := b.dispatched(map[string]any{})
		zone := b.MustCreate("duty", "danger_zone", "", map[string]any{"title": "溪边", "village": oldVillage, "households": "张三 2人"})
		plan := b.MustCreate("duty", "work_plan", "",
			map[string]any{"title": "巡河", "type": "patrol", "rhythm": "daily", "units": []string{oldVillage, newVillage}})
		b.Advance(time.Minute)
		preview := apptest.Call[succession.Succession](b.Box, "system", "previewSuccession", "from="+oldVillage+"&to="+newVillage, nil)
		done, counts := b.merge("system", oldVillage, newVillage), map[string][2]int{}
		for _, h := range done.Holdings {
			counts[h.Sort] = [2]int{h.Moves, h.Stays}
		}
		want := map[string][2]int{"matters": {0, 1}, "entries": {2, 0}, "grids": {1, 0}, "accounts": {0, 2}}
		if !reflect.DeepEqual(counts, want) || !reflect.DeepEqual(preview.Holdings, done.Holdings) || strings.Contains(fmt.Sprint(done), "路灯") {
			t.Errorf("preview %+v, result %+v", preview, done)
		}
		after := b.MustRecord(event.ID)
		if after.State != event.State || !reflect.DeepEqual(after.Clocks, event.Clocks) || after.Holder != oldVillage {
			t.Errorf("the event is %s at %s with the clocks %v", after.State, after.Holder, after.Clocks)
		}
		b.expectRow("heir", event.ID.String(), true)
		b.Take("heir", after, "sign", matter.Input{})
		late := b.MustCreate("walker", "event", "report", map[string]any{"title": "井盖丢失", "type": "01", "village": oldVillage})
		for _, got := range []string{
			late.Text("village"), b.MustRecord(zone.ID).Text("village"), strings.Join(b.MustRecord(plan.ID).List("units"), " "),
		} {
			if got != newVillage {
				t.Errorf("a new report, the zone or the plan names %s", got)
			}
		}
		own := b.MustCreate("cadre", "event", "register", map[string]any{"title": "水管漏水", "type": "01"})
		b.Advance(time.Minute)
		b.expectRow("heir", own.ID.String(), true)

		fresh := b.MustCreate("duty", "event", "register", map[string]any{"title": "树倒了", "type": "01"})
		_, err := b.Step(t.Context(), b.People["duty"], fresh.ID, "dispatch", "", matter.Input{Inputs: map[string]any{"to": oldVillage}})
		if wrong := new(errs.InputError); !errors.As(err, &wrong) || !strings.Contains(wrong.Fields[0].Message.ZH, "并入杜黄村") {
			t.Errorf("a dispatch to the closed village: %v", err)
		}

		b.expectRow("security", "succession/"+oldVillage, true)
		b.merge("security", oldVillage, "")
		b.expectRow("security", "succession/"+oldVillage, false)
		if holder := b.MustRecord(event.ID).Holder; holder != newVillage {
			t.Errorf("after the roles have moved the event is at %s", holder)
		}
		if grants := b.Ledger.Policy.Load().Accounts[b.People["cadre"].User].Grants; len(grants) != 1 || grants[0].Organisation != newVillage {
			t.Errorf("the cadre has %v", grants)
		}
		if b.turn("restore", oldVillage); b.unit(oldVillage).Text("parent") != fixture.Fengqiao {
			t.Error("the village stays below its successor after it is opened again")
		}
	})
}

func TestWorkAtAClosedUnitWaitsInSight(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		event := b.dispatched(map[string]any{})
		b.turn("retire", oldVillage)
		report := b.MustCreate("walker", "event", "report", map[string]any{"title": "井盖丢失", "type": "01"})
		b.expectRow("duty", event.ID.String(), true)
		b.expectRow("duty", report.ID.String(), true)
		b.expectRow("system", "succession/"+oldVillage, true)

		b.moveRolesByHand()
		// The box stops right after the successor is named.
		_, err := b.Matters.StepWith(t.Context(), b.Ledger.OwnCaller(), b.unit(oldVillage).ID, records.StepRestate, "", matter.Input{},
			map[string]any{domain.InTo: newVillage, "parent": newVillage})
		if err != nil {
			t.Fatal(err)
		}
		b.Stop()
		b.Start()
		b.expectRow("heir", event.ID.String(), true)
		b.expectRow("system", "succession/"+oldVillage, false)
		if b.unit(oldGrid).Text("parent") != newVillage || b.MustRecord(event.ID).Holder != newVillage {
			t.Error("the handover was not finished after the start")
		}
	})
}

func TestMergerKeepsProtectedMattersClosed(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		restricted := b.dispatched(map[string]any{"restricted": "minor"})
		accusation := b.MustCreate("duty", "event", "register",
			map[string]any{"title": "举报", "type": "01", "restricted": "informer", "accused": []string{oldVillage}})
		b.merge("system", oldVillage, newVillage)
		if b.RunUntilIdle(); slices.Contains(b.Readers(restricted.ID), "heir") {
			t.Error("an administrator's step opened a restricted matter")
		}
		b.expectRow("leader", restricted.ID.String(), true)
		if b.merge("leader", oldVillage, ""); !slices.Contains(b.Readers(restricted.ID), "cadre") {
			t.Error("the cadre lost the matter before the roles moved")
		}
		if b.merge("security", oldVillage, ""); slices.Contains(b.Readers(restricted.ID), "heir") {
			t.Error("moving the roles opened a restricted matter")
		}
		b.merge("leader", oldVillage, "")
		if !slices.Contains(b.Readers(restricted.ID), "heir") {
			t.Error("the successor does not read it after the leader's step")
		}
		b.merge("security", oldVillage, "")
		_, err := b.Step(t.Context(), b.People["duty"], accusation.ID, "name", "",
			matter.Input{Fields: map[string]any{"assigned": []string{b.UserID("duty"), b.UserID("cadre")}}, Note: "增加"})
		if wrong := new(errs.InputError); !errors.As(err, &wrong) || wrong.Fields[0].Code != "accused" {
			t.Errorf("naming the accused village's cadre after the merger: %v", err)
		}
	})
}

func TestGridsStayDuringAResponse(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		b.NewResponse()
		b.merge("system", oldVillage, newVillage)
		b.merge("security", oldVillage, "")
		b.RunUntilIdle()
		if b.unit(oldGrid).Text("parent") != oldVillage || len(b.Ledger.Policy.Load().Accounts[b.People["cadre"].User].Grants) != 2 {
			t.Error("the village's people lost their place in the response")
		}
	})
}

func TestMergersAndRenamesKeepPastFigures(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		b.dispatched(map[string]any{})
		b.MustCreate("walker", "event", "report", map[string]any{"title": "井盖丢失", "type": "01", "village": oldVillage})
		dispute := b.NewDispute("宅基地纠纷")
		scheme := apptest.Call[assessment.AssessmentList](b.Box, "leader", "listAssessments", "", nil).Model
		scheme.Level = domain.LevelVillage
		head := apptest.Call[assessment.AssessmentHead](b.Box, "leader", "issueAssessment", "", assessment.SchemeInput{Scheme: scheme})
		b.Advance(40 * 24 * time.Hour)
		read := func() (out []string) {
			for _, query := range []string{"missed&by=unit", "reported&by=village", "reported&by=grid"} {
				parts := apptest.Call[figures.FigureParts](b.Box, "leader", "getFigure", "from=2026-03-01&to=2026-04-10&figure="+query, nil)
				out = append(out, fmt.Sprint(parts.Parts))
			}
			return out
		}
		scores := func() []assessment.Score {
			return apptest.Call[assessment.Assessment](b.Box, "leader", "getAssessment", "id="+head.ID, nil).Result.Scores
		}
		before, scored := read(), scores()
		b.merge("system", oldVillage, newVillage)
		b.merge("system", fixture.Committee, newCommittee)
		b.merge("security", oldVillage, "")
		b.merge("security", fixture.Committee, "")
		b.Take("system", b.unit(oldGrid), "amend", matter.Input{Fields: map[string]any{"name": "第九网格"}})
		if after := read(); !slices.Equal(before, after) || !strings.Contains(after[2], "第一网格") {
			t.Errorf("the past was\n%v\nand is\n%v", before, after)
		}
		if after := scores(); len(after) != 2 || !reflect.DeepEqual(scored, after) {
			t.Errorf("the assessment was\n%+v\nand is\n%+v", scored, after)
		}
		if b.MustRecord(dispute.ID).Text("committee") != newCommittee {
			t.Error("the open case stays with the closed committee")
		}
	})
}

func TestWhoMayChangeTheTree(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		for who, from := range map[string]string{"security": oldVillage, "leader": oldVillage, "cadre": oldVillage, "system": fixture.Diankou} {
			if err := b.Try(who, "handOver", "", succession.SuccessionInput{From: from, To: newVillage}, nil); !errors.Is(err, errs.ErrForbidden) {
				t.Errorf("%s closes %s: %v", who, from, err)
			}
		}
		for _, to := range []string{"", oldVillage, oldGrid, fixture.Station, fixture.Diankou, "nothing"} {
			b.ExpectRefusal("no_successor", "system", "handOver", "", succession.SuccessionInput{From: oldVillage, To: to})
		}
		_, err := b.Step(t.Context(), b.People["system"], b.unit(oldVillage).ID, "amend", "",
			matter.Input{Fields: map[string]any{"parent": fixture.Diankou}})
		if wrong := new(errs.InputError); !errors.As(err, &wrong) || wrong.Fields[0].Code != "other_township" {
			t.Errorf("putting a village under another township: %v", err)
		}
	})
}

func TestCoverKeepsTheNameOfItsDay(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		ended, running := b.NewDispute("宅基地纠纷"), b.NewDispute("用水纠纷")
		b.FailDispute(ended)
		b.Take("system", b.unit(fixture.Committee), "amend", matter.Input{Fields: map[string]any{"name": "街道调委会"}})
		for name, r := range map[string]*domain.Record{"枫桥镇人民调解委员会": ended, "街道调委会": running} {
			if cover, err := b.Paper(b.People["mediator"], r.ID, "cover"); err != nil || !strings.Contains(string(cover), name) {
				t.Errorf("the cover does not name %s: %v", name, err)
			}
		}
	})
}

func TestCommitteesWithOneAbbreviationRepeatNoNumber(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		b.Hire("joint", domain.RoleMediator, newCommittee)
		atOther := func() string {
			r := b.MustCreate("joint", "mediation", "register", map[string]any{
				"title": "用水纠纷", "type": "0201", "source": "application", "committee": newCommittee, "village": newVillage,
				"parties/0/name": "丙某", "parties/0/role": "applicant", "parties/0/consent": "given",
				"parties/1/name": "丁某", "parties/1/role": "respondent", "parties/1/consent": "given"})
			fields := map[string]any{"violence_check": "none", "assigned": []any{b.People["joint"].User.String()}}
			return b.Take("joint", r, "accept", matter.Input{Fields: fields}).Number
		}
		got := []string{b.NewDispute("宅基地纠纷").Number, b.NewDispute("排水纠纷").Number, atOther()}
		b.Take("system", b.unit(newCommittee), "amend", matter.Input{Fields: map[string]any{"abbr": "枫"}})
		got = append(got, atOther(), b.NewDispute("采光纠纷").Number)
		want := []string{"枫人调〔2026〕0001号", "枫人调〔2026〕0002号", "联人调〔2026〕0001号", "枫人调〔2026〕0003号", "枫人调〔2026〕0004号"}
		if !slices.Equal(got, want) {
			t.Errorf("the numbers are %v, want %v", got, want)
		}
	})
}

func TestListsOfDivisionsKeepAMerger(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		exported := func() string {
			list, err := b.Export(t.Context(), lists.ListDivisions)
			if err != nil {
				t.Fatal(err)
			}
			return fmt.Sprint(list.Rows)
		}
		before := exported()
		if b.merge("system", oldVillage, newVillage); exported() != before {
			t.Errorf("the list %s has become %s", before, exported())
		}
		if _, err := b.ImportDivisions(t.Context(), fixture.Township().Divisions); err != nil || b.unit(oldVillage).Text("parent") != newVillage {
			t.Errorf("the old list has taken the village from its successor: %v", err)
		}
	})
}
