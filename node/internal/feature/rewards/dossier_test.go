package rewards_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/rewards"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestSubsidiesShowTheCheckOfEachDossier(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{3, 4} {
		spec := fixture.Township()
		spec.Level = level
		b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
		b.Hire("justice", domain.RoleJusticeOfficer, fixture.Station)
		checkDossier(t, b, closedCase(b))
		b.Verify()
	}
}

const march = "month=2026-03"

// closedCase returns a case that is on the published list for March.
func closedCase(b *apptest.Box) envelope.RecordID {
	r := b.MustCreate("mediator", "mediation", "register", map[string]any{"title": "排水纠纷", "type": "0201", "source": "application",
		"committee": fixture.Committee, "facts": "雨水流进院子。", "claims": "改道。", "assigned": []any{b.UserID("mediator")},
		"parties/0/name": "甲某", "parties/0/role": "applicant", "parties/0/consent": "given",
		"parties/1/name": "乙某", "parties/1/role": "respondent", "parties/1/consent": "given"})
	form := func(name string, fields, inputs map[string]any) {
		in := api.StepInput{Seen: lookup.Version(b.MustRecord(r.ID)), Fields: fields, Inputs: inputs}
		apptest.Call[api.Record](b, "mediator", name, "id="+r.ID.String(), in)
	}
	form("acceptMediation", map[string]any{"violence_check": "none"}, nil)
	form("draftMediationAgreement", map[string]any{"documents/agreement/0/terms": "乙某改道。", "performance_kind": "immediate"},
		map[string]any{"oral": true})
	form("closeMediation", map[string]any{"performed_on": "2026-03-02"}, map[string]any{"close": true})
	b.Advance(31 * records.Day)
	apptest.Call[any](b, "duty", "stepRewards", march, rewards.RewardStep{Step: "draw"})
	drawn := apptest.Call[rewards.RewardList](b, "leader", "getRewards", march, nil)
	apptest.Call[any](b, "leader", "stepRewards", march, rewards.RewardStep{Step: "publish", Version: drawn.Version})
	return r.ID
}

func inboxText(b *apptest.Box, who string) string {
	text, err := json.Marshal(apptest.Call[inbox.Inbox](b, who, "getInbox", "", nil))
	if err != nil {
		b.T.Fatal(err)
	}
	return string(text)
}

func sheetText(b *apptest.Box) (text string) {
	file := apptest.Call[route.File](b, "duty", "getRewardSheet", march, nil).Body
	table, err := sheet.Read(bytes.NewReader(file), int64(len(file)), sheet.Options{})
	if err != nil {
		b.T.Fatal(err)
	}
	for row, err := range table.Rows() {
		if text += fmt.Sprint(row); err != nil {
			b.T.Fatal(err)
		}
	}
	return text
}

func checkDossier(t *testing.T, b *apptest.Box, id envelope.RecordID) {
	take := func(who, step string, in matter.Input) { b.Take(who, b.MustRecord(id), step, in) }
	expect := func(want string, waits bool) {
		t.Helper()
		b.Advance(time.Minute)
		line := apptest.Call[rewards.RewardList](b, "justice", "getRewards", march, nil).People[0].Lines[0]
		listed := strings.Contains(inboxText(b, "justice"), "1 份卷宗待评查")
		if line.DossierText != want || listed != waits || !strings.Contains(sheetText(b), line.Number+" "+want) {
			t.Fatalf("want %s, got %+v; in the inbox: %t; in the file: %s", want, line, listed, sheetText(b))
		}
	}
	filing := matter.Input{Fields: map[string]any{"retention": "y5"}}
	expect("未归档", false)
	take("mediator", "archive", filing)
	for _, who := range []string{"mediator", "duty", "leader"} {
		if _, err := b.Step(t.Context(), b.People[who], id, "pass_dossier", "", matter.Input{}); !errors.Is(err, errs.ErrForbidden) {
			t.Errorf("a check by the %s gives %v", who, err)
		}
	}
	expect("待评查", true)
	take("justice", "retrieve", matter.Input{Note: "缺回访记录"})
	if expect("退回补卷", false); !strings.Contains(inboxText(b, "mediator"), "缺回访记录") {
		t.Error("the mediator is not told what is missing")
	}
	take("mediator", "archive", filing)
	take("justice", "pass_dossier", matter.Input{})
	take("mediator", "note", matter.Input{Note: "收到"})
	expect("评查合格", false)
	upload := files.Upload{Name: "收条.txt", Media: "text/plain", Body: strings.NewReader("收条")}
	if _, err := b.Attach(t.Context(), b.People["mediator"], id, upload); err != nil {
		t.Fatal(err)
	}
	expect("评查后有改动", true)
	take("justice", "pass_dossier", matter.Input{})
	expect("评查合格", false)
	take("justice", "correct", matter.Input{Fields: map[string]any{"difficulty": "major"}, Inputs: map[string]any{"reason": "typo"}})
	expect("评查后有改动", true)
}
