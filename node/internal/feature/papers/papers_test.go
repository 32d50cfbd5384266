package papers_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// sample fills fields of any kind with values that can be found again.
func sample(b *apptest.Box, def *domain.Definition, fields []domain.Field, prefix string, out map[string]any) {
	for i := range fields {
		f := &fields[i]
		path := prefix + f.Key
		switch f.Type {
		case domain.TypeText, domain.TypeRef:
			out[path] = sampleText(f)
		case domain.TypeCode:
			out[path] = firstCode(b, def, f.Table)
		case domain.TypeCodes:
			out[path] = []string{firstCode(b, def, f.Table)}
		case domain.TypeAccount:
			out[path] = b.People["leader"].User.String()
		case domain.TypeInt, domain.TypeMoney:
			out[path] = max(f.Min, 1)
		case domain.TypeBool:
			out[path] = true
		case domain.TypeDate:
			out[path] = "2026-03-01"
		case domain.TypeTime:
			out[path] = b.Time.Millis() - 24*records.HourMilli // on that day
		case domain.TypeOrg:
			out[path] = map[string]string{"committee": fixture.Committee}[f.Key]
			if out[path] == "" {
				out[path] = fixture.Village
			}
		case domain.TypeGroup:
			sample(b, def, f.Fields, path+"/0/", out)
			if f.Max != 1 {
				sample(b, def, f.Fields, path+"/1/", out)
			}
		}
	}
}

func firstCode(b *apptest.Box, def *domain.Definition, table string) string {
	if own, ok := def.Table(table); ok {
		return own.Codes[0].Code
	}
	return firstOfTable(b, table)
}

func sampleText(f *domain.Field) string {
	switch f.Mask {
	case domain.MaskName:
		return "欧阳测试"
	case domain.MaskPhone, domain.MaskLandline:
		return "13812345678"
	case domain.MaskIDCard:
		return "11010519491231002X"
	case domain.MaskAddress:
		return "枫源村幸福路十八号"
	}
	if f.Key == domain.FieldAccused {
		return domain.NobodyAccused
	}
	return f.Title.ZH + "之内容"
}

func firstOfTable(b *apptest.Box, table string) string {
	if table == "accounts" {
		return b.People["mediator"].User.String()
	}
	t, ok := b.Ledger.Kinds.Embedded.Table(table)
	if !ok || table == "restricted_reason" {
		return ""
	}
	return t.Rows()[0].Code.Code
}

// writers are those who see all of a kind.
var writers = map[string]string{
	"incident":  "duty",
	"event":     "duty",
	"mediation": "mediator",
	"petition":  "petition",
	"hazard":    "duty",
	"errand":    "duty",
	"notice":    "duty",
	"legal_aid": "duty",
	"reply":     "duty",
	"project":   "duty", "self_check": "duty",
	"grid_work": "duty",
	"covenant":  "duty",
	"shift":     "leader",
	"duty_log":  "duty",
}

func withPetitionOfficer(b *apptest.Box) {
	g := domain.Grant{Role: domain.RolePetitionOfficer, Organisation: fixture.Fengqiao}
	r, _, err := b.CreateAccount(
		context.Background(),
		b.Technician(),
		policy.NewAccount{Username: "petition01", Name: "测试信访", Grants: []domain.Grant{g}},
	)
	if err != nil {
		b.T.Fatal(err)
	}
	b.People["petition"] = policy.Caller{Subject: domain.Subject{User: r.ID, Grants: []domain.Grant{g}}, Lang: "zh"}
}

// whole makes a record with every value of its kind and every document.
func whole(b *apptest.Box, kind string) (*domain.Record, *domain.Definition) {
	b.T.Helper()
	ctx := context.Background()
	def, _, _ := b.Ledger.Policy.Load().Kind(kind)
	fields := map[string]any{}
	sample(b, def, def.Fields, "", fields)
	if kind == "petition" {
		fields["class"] = "claim"
	}
	if kind == "mediation" {
		fields["parties/1/role"] = "respondent"
	}
	who := b.People[writers[kind]]
	r, err := b.Create(ctx, who, kind, "", matter.Input{Fields: fields})
	if err != nil {
		b.T.Fatalf("%s: %v %+v", kind, err, err)
	}
	for i := range def.Documents {
		doc := &def.Documents[i]
		values := map[string]any{}
		sample(b, def, doc.Fields, "documents/"+doc.ID+"/0/", values)
		if key := "documents/" + doc.ID + "/0/copies"; values[key] != nil {
			values[key] = int64(3)
		}
		if r, err = b.Step(ctx, who, r.ID, "file", "",
			matter.Input{Fields: values, Inputs: map[string]any{"document": doc.ID, "item": 0}}); err != nil {
			b.T.Fatalf("%s %s: %v %+v", kind, doc.ID, err, err)
		}
	}
	return r, def
}

func printed(b *apptest.Box, who string, r *domain.Record, paper string) string {
	b.T.Helper()
	page, err := b.Paper(b.People[who], r.ID, paper)
	if err != nil {
		b.T.Fatalf("%s %s: %v", r.Definition.ID, paper, err)
	}
	return string(page)
}

// prints counts the audit's entries of one record's prints.
func prints(b *apptest.Box, r *domain.Record) (n, masked int) {
	b.T.Helper()
	page, err := b.Ledger.Storage.Audit.Read(audit.Filter{Object: r.ID.String(), Action: "print", Limit: 1000})
	if err != nil {
		b.T.Fatal(err)
	}
	for _, e := range page {
		n++
		if e.Details["masked"] == "true" {
			masked++
		}
	}
	return n, masked
}

// TestEveryPaperPrints: each form of the catalogue with data, whole for the
// team, masked for those who may only read, and each print logged. With
// FENGQIAO_PAPERS=DIR the pages are kept for the eye.
func TestEveryPaperPrints(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	withPetitionOfficer(b)
	keep := os.Getenv("FENGQIAO_PAPERS")
	seen := map[string]bool{records.PaperForwarded: true} // of accusations alone, see accused_test.go
	for kind, who := range writers {
		r, def := whole(b, kind)
		papers := map[string]string{}
		for _, p := range def.Papers {
			if letters.IsLetter(def, p.ID) { // It needs the step that issues it; feature/petitions prints each.
				seen[p.Template] = true
				continue
			}
			papers[p.ID] = p.Template
		}
		for _, d := range def.Documents {
			papers[d.ID+".0"] = d.Paper
		}
		for paper, template := range papers {
			seen[template] = true
			page := printed(b, who, r, paper)
			form, _ := b.Ledger.Kinds.Embedded.Paper(template)
			if !strings.Contains(page, "<h1>"+form.Title.ZH+"</h1>") || strings.Contains(page, "{") || strings.Contains(page, "脱敏件") {
				t.Errorf("%s %s is not whole:\n%s", kind, paper, page)
			}
			if title, file, err := b.Features.Papers.PaperFile(b.People[who], r.ID, paper); err != nil || title != form.Title.ZH ||
				!bytes.HasPrefix(file, []byte("PK")) {
				t.Errorf("%s %s as a document: %q, %d bytes, %v", kind, paper, title, len(file), err)
			}
			if strings.Contains(page, "欧**") {
				t.Errorf("%s %s is masked for the team", kind, paper)
			}
			if keep != "" {
				if err := os.WriteFile(filepath.Join(keep, template+".html"), []byte(page), 0o600); err != nil {
					t.Fatal(err)
				}
			}
		}
		if n, masked := prints(b, r); n != 2*len(papers) || masked != 0 {
			t.Errorf("%s: %d prints logged, %d masked, want %d and none", kind, n, masked, 2*len(papers))
		}
	}
	seen[records.PaperForwarded] = true // see TestOldAccusationsAreForThoseWhoKnowThem
	seen["mediation_rejection"] = true  // It needs its step; feature/mediation prints it.
	for _, p := range b.Ledger.Kinds.Embedded.Papers() {
		if !seen[p.ID] {
			t.Errorf("%s was not printed", p.ID)
		}
	}
}

// TestAgreementSaysEverything that the law wants in it (人民调解法 art. 29).
func TestAgreementSaysEverything(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, _ := whole(b, "mediation")
	page := printed(b, "mediator", r, "agreement.0")
	for _, want := range []string{"欧阳测试", "11010519491231002X", "纠纷主要事实和争议事项之内容", "协议内容之内容", "履行方式和期限之内容", "一式3份", "2026年3月1日",
		"枫桥镇人民调解委员会（印章）", "申请人 欧阳测试（签名、盖章或按指印）", "被申请人 欧阳测试", "人民调解员"} {
		if !strings.Contains(page, want) {
			t.Errorf("no %s", want)
		}
	}
	if strings.Contains(page, `draft`) {
		t.Error("a filed agreement is a draft")
	}
	if end := printed(b, "mediator", r, "end_notice"); !strings.Contains(end, "向人民法院起诉") {
		t.Error("the termination names no other remedy")
	}
}

// TestMaskedPaper: who may read the matter, but is not on it.
func TestMaskedPaper(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	r, _ := whole(b, "mediation")
	if _, err := b.Paper(b.People["duty"], r.ID, "agreement.0"); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the duty officer, who sees the summary, prints the agreement: %v", err)
	}
	if _, err := b.Paper(b.People["station"], r.ID, "agreement.0"); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a stranger: %v", err)
	}
	r, err := b.Step(
		ctx,
		b.People["leader"],
		r.ID,
		"copy",
		"",
		matter.Input{Inputs: map[string]any{"targets": []string{fixture.Station}}},
	)
	if err != nil {
		t.Fatal(err)
	}
	page := printed(b, "station", r, "agreement.0")
	for _, secret := range []string{"欧阳测试", "11010519491231002X", "13812345678", "幸福路十八号"} {
		if strings.Contains(page, secret) {
			t.Errorf("%s is on the masked paper", secret)
		}
	}
	if !strings.Contains(page, "欧**") || !strings.Contains(page, "脱敏件") {
		t.Error("nothing is masked")
	}
	if n, masked := prints(b, r); n != 1 || masked != 1 {
		t.Errorf("%d prints logged, %d masked", n, masked)
	}
}

// TestDrafts: the watermark until a matter is closed; no letter and no
// form to fill in by hand has one.
func TestDrafts(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewCase(nil)
	if page := printed(b, "mediator", r, "agreement"); strings.Contains(page, `draft`) || !strings.Contains(page, "赵甲一") {
		t.Error("a form to fill in by hand is a draft, or lacks the parties")
	}
	for _, missing := range []string{"agreement.0", "agreement.x", "nothing", "../cover"} {
		if _, err := b.Paper(b.People["mediator"], r.ID, missing); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("%s: %v", missing, err)
		}
	}
	event := b.Take("duty", b.NewEvent("duty", "路灯"), "accept", matter.Input{})
	if !strings.Contains(printed(b, "duty", event, "sheet"), `class="sheet draft"`) {
		t.Error("the sheet of an open event is no draft")
	}
	if strings.Contains(printed(b, "duty", event, "order"), `draft`) {
		t.Error("an order is a draft")
	}
	event = b.Take("duty", event, "file_only", matter.Input{})
	if strings.Contains(printed(b, "duty", event, "sheet"), `draft`) {
		t.Error("the sheet of a closed event is a draft")
	}
}

func TestAPaperLeavesOutAnUnknownEntry(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewEvent("duty", "路灯坏了")
	_, err := b.DeclareVisits().Write(t.Context(), b.People["duty"], r.ID, apptest.Visit{Said: "闸门锈死"})
	fixture.Must(t, err)
	if !strings.Contains(printed(b, "duty", r, "sheet"), "走访") {
		t.Error("the paper lacks an entry that this release knows")
	}
	b.Stop()
	b.Start()
	if paper := printed(b, "duty", r, "sheet"); strings.Contains(paper, "test.visit") || strings.Contains(paper, "闸门锈死") {
		t.Error("the paper has an entry that this release does not know")
	}
}
