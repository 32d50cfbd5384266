package legalaid_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type fields = map[string]any

func township(t *testing.T, level uint16, office string) *apptest.Box {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = level
	b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
	b.Hire("justice", domain.RoleJusticeOfficer, office)
	b.Hire("petition", domain.RolePetitionOfficer, fixture.Fengqiao)
	return b
}

// inboxRow returns the row with a key, or a zero one.
func inboxRow(b *apptest.Box, who, key string) view.InboxRow {
	b.T.Helper()
	b.Advance(time.Second)
	for _, group := range apptest.Call[inbox.Inbox](b, who, "getInbox", "", nil).Groups {
		if at := slices.IndexFunc(group.Rows, func(row view.InboxRow) bool { return row.Key == key }); at >= 0 {
			return group.Rows[at]
		}
	}
	return view.InboxRow{}
}

func request(kind string) fields {
	return fields{"title": "追索赡养费", "content": "子女不给赡养费", "type": kind,
		"reporter_name": "周试五", "reporter_phone": "13800000005"}
}

func fromCall(b *apptest.Box) (call, aid *domain.Record) {
	call = b.Take("duty", b.MustCreate("duty", "event", "register", request("06")), "to_legal_aid", matter.Input{})
	id, _ := records.Successor(call)
	return call, b.MustRecord(id)
}

func TestJusticeOfficeWorksOnEveryApplication(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{3, 4} {
		for _, office := range []string{fixture.Station, fixture.Fengqiao} {
			t.Run(fmt.Sprint(level, " ", office), func(t *testing.T) {
				b := township(t, level, office)
				call, converted := fromCall(b)
				if level == 3 && office == fixture.Fengqiao { // An application of an earlier release lies with the township too.
					refer(b, converted)
				}
				work(b, converted)
				applied := b.MustCreate("duty", "legal_aid", "apply", request("support"))
				if level == 3 {
					refer(b, applied)
				}
				work(b, applied)
				if slices.Contains(b.Readers(call.ID), "justice") || slices.Contains(b.Readers(converted.ID), "petition") {
					t.Error("somebody reads what is not their work")
				}
				b.Verify()
			})
		}
	}
}

func refer(b *apptest.Box, r *domain.Record) {
	_, err := b.Step(b.T.Context(), b.People["justice"], r.ID, "lack", "", matter.Input{Note: "身份证"})
	if !errors.Is(err, errs.ErrForbidden) || inboxRow(b, "justice", r.ID.String()).Progress != "待值班室交司法所" {
		b.T.Errorf("a step that earlier releases refuse gives %v, or the office is not told why", err)
	}
	b.Take("duty", r, inboxRow(b, "duty", r.ID.String()).Action.Step, matter.Input{})
}

func work(b *apptest.Box, r *domain.Record) {
	values := map[string]fields{"pass": {"sent_on": "2026-03-02"}, "grant": {"lawyer": "王试六"}, "finish": {"result": "已判决给付"}}
	for _, step := range []string{"pass", "grant", "finish"} {
		if own, desk := inboxRow(b, "justice", r.ID.String()), inboxRow(b, "duty", r.ID.String()); own.Action.Step != step ||
			desk.Key != "" {
			b.T.Fatalf("before %s the office has %+v and the desk %+v", step, own.Action, desk.Action)
		}
		b.Take("justice", b.MustRecord(r.ID), step, matter.Input{Fields: values[step]})
	}
}

var passing = matter.Input{Fields: fields{"sent_on": "2026-03-02"}}

func TestOnlyTheCentreRefuses(t *testing.T) {
	t.Parallel()
	for level := uint16(2); level <= envelope.Level; level++ {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) {
			b := township(t, level, fixture.Station)
			r, refusal := b.MustCreate("justice", "legal_aid", "apply", request("support")), matter.Input{Note: "不属于援助范围"}
			for step, in := range []matter.Input{{Note: "身份证"}, passing} {
				_, err := b.Step(t.Context(), b.People["justice"], r.ID, "refuse", "", refusal)
				if err == nil || level < 5 && !fixture.RefusedAs(err, "centre_decides") || action(b, r, "refuse").Allowed {
					t.Fatalf("a refusal while it is %s gives %v", r.State, err)
				}
				r = b.Take("justice", r, []string{"lack", "pass"}[step], in)
			}
			if r = b.Take("justice", r, "refuse", refusal); r.State != "refused" {
				t.Error(r.State)
			}
		})
	}
}

// action returns a step as the justice office's page has it, or a zero one.
func action(b *apptest.Box, r *domain.Record, step string) api.Action {
	page, err := b.View(b.People["justice"], r.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	if at := slices.IndexFunc(page.Actions, func(a api.Action) bool { return a.Step == step }); at >= 0 {
		return page.Actions[at]
	}
	return api.Action{}
}

func TestTheCentresPeriodDoesNotPause(t *testing.T) {
	b := township(t, 0, fixture.Station)
	r := b.Take("justice", b.MustCreate("justice", "legal_aid", "apply", request("support")), "pass", passing)
	b.Take("leader", r, "suspend", matter.Input{Inputs: fields{"reason": "expertise"}})
	b.Advance(8 * records.Day)
	if page, err := b.View(b.People["justice"], r.ID); err != nil || page.Clock.ID != "decide" || page.Clock.State != "yellow" {
		t.Errorf("%+v: %v", page.Clock, err)
	}
}

func TestAnApplicationWithoutAidGivesTheCallBack(t *testing.T) {
	b := township(t, 0, fixture.Station)
	for step, in := range map[string]matter.Input{"refuse": {Note: "不属于援助范围"}, "withdraw": {Inputs: fields{"reason": "request"}}} {
		call, aid := fromCall(b)
		if step == "refuse" {
			aid = b.Take("justice", aid, "pass", passing)
		}
		b.Take("justice", aid, step, in)
		if inboxRow(b, "duty", call.ID.String()).Key == "" || inboxRow(b, "justice", aid.ID.String()).Key != "" {
			t.Errorf("after %s the call is %s", step, b.MustRecord(call.ID).State)
		}
	}
}

func TestJusticeOfficeReadsOnlyItsOwnFigures(t *testing.T) {
	b := township(t, 3, fixture.Station)
	b.NewDispute("排水纠纷")
	for kind, want := range map[string]error{"": nil, "mediation": nil, "legal_aid": nil, "petition": errs.ErrForbidden,
		"event": errs.ErrForbidden} {
		if err := b.Try("justice", "getAnalysis", "kind="+kind, nil, nil); !errors.Is(err, want) {
			t.Errorf("the analysis of %q gives %v", kind, err)
		}
	}
	b.Advance(31 * records.Day)
	const month, measures = "month=2026-03", "加强排查"
	id, err := envelope.ParseRecordID(apptest.Call[api.Report](b, "duty", "beginReport", month, nil).Record)
	if err != nil {
		t.Fatal(err)
	}
	written := b.Take("duty", b.MustRecord(id), "write", matter.Input{Fields: fields{"measures": measures}})
	expect := func(state string, withText bool) {
		t.Helper()
		r := apptest.Call[api.Report](b, "justice", "getReport", month, nil)
		listed := apptest.Call[api.ReportList](b, "justice", "listReports", "", nil).Items[1].State
		if r.State != state || listed != state || r.MayWrite || r.MaySign ||
			strings.Contains(fmt.Sprint(r.Sections), measures) != withText {
			t.Errorf("listed as %s: %+v", listed, r)
		}
	}
	expect("draft", false)
	apptest.Call[api.Report](b, "leader", "signReport", month, api.ReportSign{Version: lookup.Version(written)})
	expect("signed", true)
	if err := b.Try("justice", "beginReport", "month=2026-02", nil, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("beginning a report gives %v", err)
	}
}
