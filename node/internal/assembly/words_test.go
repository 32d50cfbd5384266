package assembly

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

var audited = regexp.MustCompile(`Action: "([a-z_]+)"`)

// TestEveryAuditedActionHasAWord: people read the audit and the health page
// in words, so that a new action or check needs its line in tables/audit.yaml.
func TestEveryAuditedActionHasAWord(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	var files []string
	for _, dir := range []string{".", "../host/httpapi", "../../unstable/control"} {
		found, err := filepath.Glob(dir + "/*.go")
		if err != nil || len(found) == 0 {
			t.Fatal(dir, err)
		}
		files = append(files, found...)
	}
	seen := 0
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range audited.FindAllSubmatch(source, -1) {
			seen++
			if code := string(m[1]); b.Ledger.Kinds.Embedded.Label("audit_action", code).ZH == code {
				t.Errorf("%s: the action %s has no word", file, code)
			}
		}
	}
	if seen == 0 {
		t.Error("no audited action was found")
	}
	for _, c := range b.Readiness("zh") {
		if c.Title == c.Name {
			t.Errorf("the check %s has no word", c.Name)
		}
	}
}

// TestYesCarriesItsLabel: a bare "yes" in a timeline tells nothing.
func TestYesCarriesItsLabel(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	def, _, _ := b.Ledger.Policy.Load().Kind(records.KindShift)
	at := slices.IndexFunc(def.Steps, func(s domain.Step) bool { return records.InputField(&s, "equipment_ok") != nil })
	if at < 0 {
		t.Fatal("no step of a shift asks for the equipment")
	}
	entry := domain.Entry{Step: def.Steps[at].ID, Inputs: map[string]any{"equipment_ok": true}}
	got := b.Views.For(b.people["duty"]).Inputs(def, &def.Steps[at], entry)["equipment_ok"].Text
	if got != "设备已核对：是" {
		t.Errorf("%q", got)
	}
}

// TestStepsNameWhatTheyWereGiven: no reader knows ids and codes.
func TestStepsNameWhatTheyWereGiven(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	a := b.report("grid", "路口积水")
	def, _, _ := b.Ledger.Policy.Load().Kind("event")
	given := map[string]any{
		"record":   a.ID.String(),
		"relation": "follows",
		"limit":    "3wd",
		"step":     "accept",
		"quote":    domain.OpText(a.LastA),
		"reason":   records.ReasonTwice,
	}
	v := b.Views.For(b.people["duty"])
	got := v.Inputs(def, nil, domain.Entry{Inputs: given})
	for name, want := range map[string]string{"record": a.Number + " 路口积水", "relation": b.Ledger.Kinds.Embedded.Label("relation",
		"follows").ZH, "limit": "3个工作日", "step": v.StepTitle(def, "accept"), "quote": "", "reason": "编号与别的事项重复"} {
		if got[name].Text != strings.TrimSpace(want) || strings.Contains(want, "follows") {
			t.Errorf("%s: %q, want %q", name, got[name].Text, want)
		}
	}
}

// TestTerminalIsNamed: the audit says where a technician stood in the
// reader's words.
func TestTerminalIsNamed(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	if err := b.ConfirmClock(); err != nil {
		t.Fatal(err)
	}
	page, err := b.AuditPage(b.admin(domain.RoleSystemAdmin), "confirm_clock", "", 0, 0, "")
	if err != nil || len(page.Items) != 1 || page.Items[0].Address != "现场终端" {
		t.Errorf("%+v %v", page.Items, err)
	}
}

// TestLogIsCalledByItsContent: a line that says no more than "call" makes
// the reader open every entry; those who may not read it see its codes.
func TestLogIsCalledByItsContent(t *testing.T) {
	t.Parallel()
	b, ctx := newTestBox(t), context.Background()
	long := strings.Repeat("汛", 70)
	r, err := b.Matters.Create(ctx, b.people["duty"], "duty_log", "", matter.Input{Fields: map[string]any{"kind": "call", "content": long}})
	if err != nil {
		t.Fatal(err)
	}
	def, _, _ := b.Ledger.Policy.Load().Kind("duty_log")
	v := b.Views.For(b.people["duty"])
	for sight, want := range map[domain.Sight]string{domain.SightTeam: strings.Repeat("汛", 60) + "…", domain.SightText: "",
		domain.SightSummary: ""} {
		row, err := v.Row(lookup.Found{Record: r, Def: def, Sight: sight})
		if err != nil || row.Title != want || row.Heading == "" {
			t.Errorf("sight %v: %q %q %v", sight, row.Title, row.Heading, err)
		}
	}
}

// TestAuditNamesItsObjects: by numbers and codes, never by sealed text.
func TestAuditNamesItsObjects(t *testing.T) {
	t.Parallel()
	b, ctx := newTestBox(t), context.Background()
	page, err := b.AuditPage(b.admin(domain.RoleAuditAdmin), "create_account", "", 0, 0, "")
	if err != nil || len(page.Items) == 0 ||
		!slices.ContainsFunc(page.Items, func(e api.AuditEntry) bool { return e.ObjectName == "duty01" }) {
		t.Errorf("%+v %v", page.Items, err)
	}
	r := b.report("duty", "只有本单位能看的名称")
	page, err = b.System.Upkeep.Writes(ctx, b.admin(domain.RoleAuditAdmin), "")
	if err != nil || len(page.Items) == 0 || page.Items[0].ObjectName != r.Number || r.Number == "" {
		t.Errorf("%+v %v, want %s", page.Items[:1], err, r.Number)
	}
}
