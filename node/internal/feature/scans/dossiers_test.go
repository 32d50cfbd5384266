package scans_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/scans"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
	"github.com/fengqiao/fengqiao/node/internal/lib/sample"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// clerk works at a box as its duty officer.
type clerk struct {
	*testing.T
	box *apptest.Box
	who policy.Caller
}

func newClerk(t *testing.T) clerk {
	t.Parallel()
	b := apptest.New(t)
	return clerk{t, b, b.People["duty"]}
}

// bring imports a table.
func (c clerk) bring(kind, table string) api.Import {
	c.Helper()
	job, err := c.box.BeginImport(c.who, kind, "list.csv", []byte(table))
	if err == nil {
		job, err = c.box.MapImport(c.who, job.ID, nil)
	}
	for err == nil && job.State != "done" && job.State != "failed" {
		job, err = c.box.CommitImport(c.Context(), c.who, job.ID)
	}
	if err != nil || job.State != "done" {
		c.Fatal(job.Errors, err)
	}
	return job
}

// tiny is a scan that is too small to be worth reading. Each width gives other bytes.
func tiny(path string, width int) sample.File {
	var out bytes.Buffer
	if err := png.Encode(&out, image.NewGray(image.Rect(0, 0, width, 8))); err != nil {
		panic(err)
	}
	return sample.File{Path: path, Data: out.Bytes()}
}

func (c clerk) upload(papers ...sample.File) scans.DossiersAdded {
	c.Helper()
	return apptest.Call[scans.DossiersAdded](c.box, "duty", "addWaitingDossiers", "", sample.Form(papers))
}

func (c clerk) waiting() []scans.WaitingDossier {
	c.Helper()
	return apptest.Call[scans.Dossiers](c.box, "duty", "listWaitingDossiers", "", nil).Items
}

func caseOf(number string) scans.DossierValues {
	return scans.DossierValues{Number: number, Applicants: "王芳，王军", Respondents: "青禾纺织有限公司", Date: "2019.3.5", Type: "10",
		Committee: fixture.Committee}
}

func (c clerk) confirm(w scans.WaitingDossier, values scans.DossierValues) {
	c.Helper()
	if err := c.box.Try("duty", "confirmWaitingDossier", "id="+w.ID, values, nil); err != nil {
		c.Fatalf("%s: %#v", w.Name, err)
	}
}

// bringConfirmed imports the confirmed dossiers and returns those that still wait.
func (c clerk) bringConfirmed() []scans.WaitingDossier {
	c.Helper()
	rest := apptest.Call[scans.Dossiers](c.box, "duty", "commitWaitingDossiers", "", nil).Items
	importing := func(w scans.WaitingDossier) bool { return w.State == "importing" }
	if slices.ContainsFunc(rest, importing) {
		fixture.Until(c, "the import does not end", func() bool { rest = c.waiting(); return !slices.ContainsFunc(rest, importing) })
	}
	return rest
}

func (c clerk) numbered(number string) *domain.Record {
	c.Helper()
	hits, err := c.box.Ledger.Store.Scan(records.KeyOf("n", records.FoldNumber(number)), nil, false, 10)
	if err != nil || len(hits) != 1 {
		c.Fatalf("%d cases have the number %s: %v", len(hits), number, err)
	}
	r, err := c.box.Ledger.Record(hits[0].ID)
	if err != nil {
		c.Fatal(err)
	}
	return r
}

// pagesOf names a case's files as its page lists them.
func (c clerk) pagesOf(r *domain.Record) (names []string) {
	c.Helper()
	shown, err := c.box.View(c.who, r.ID)
	if err != nil {
		c.Fatal(err)
	}
	for _, f := range shown.Files {
		names = append(names, f.Name)
	}
	return names
}

func (c clerk) storedScans() []string {
	c.Helper()
	found, err := filepath.Glob(filepath.Join(c.box.Ledger.Opts.Dir, "waiting-dossiers", "*"))
	if err != nil {
		c.Fatal(err)
	}
	return found
}

func (c clerk) expectLeftOut(got scans.DossiersAdded, added int, want ...string) {
	c.Helper()
	said := fmt.Sprint(got.LeftOut)
	unsaid := slices.ContainsFunc(want, func(s string) bool { return !strings.Contains(said, s) })
	if got.Added != added || len(got.LeftOut) != len(want) || unsaid {
		c.Fatalf("got %+v, want %d dossiers without %q", got, added, want)
	}
}

func TestAFolderOfScansIsImportedOnceAtBothRulesLevels(t *testing.T) {
	for _, level := range []uint16{2, 3} {
		spec := fixture.Township()
		spec.Level = level
		b := apptest.NewFrom(t, time.Date(2026, 6, 1, 10, 0, 0, 0, records.Local), spec)
		c := clerk{t, b, b.People["duty"]}
		folder := []sample.File{tiny("卷/1/10.png", 10), tiny("卷/1/2.png", 2), tiny("卷/2018-007 赡养.png", 3),
			{Path: "卷/Thumbs.db", Data: []byte("x")}, {Path: "卷/1/说明.txt", Data: []byte("x")}, {Path: "卷/空.pdf"}}
		c.expectLeftOut(c.upload(folder...), 2, "Thumbs.db 系统", "说明.txt 不是", "空.pdf 文件是空的")
		rows := c.waiting()
		if got := fmt.Sprint(rows[0].Troubles, rows[1].Values); got != "[文件夹里的这些文件不会导入：说明.txt] {2018-007    01 "+fixture.Committee+"}" {
			t.Errorf("the rows say %s", got)
		}
		c.confirm(rows[0], caseOf("〔2019〕枫调字第12号"))
		b.Stop()
		b.Start()
		if rest := c.bringConfirmed(); len(rest) != 1 || rest[0].ID != rows[1].ID {
			t.Fatalf("%+v still wait", rest)
		}
		r := c.numbered("〔2019〕枫调字第12号")
		v, err := b.Lookup.PlainValues(r, "title", "type", "moj_type", "accepted_on",
			"parties/1/name", "parties/1/role", "parties/2/role", "parties/2/kind")
		want := "map[accepted_on:2019-03-05 moj_type:10 parties/1/name:王军 parties/1/role:applicant parties/2/kind:company " +
			"parties/2/role:respondent title:劳动争议纠纷 type:07]"
		if err != nil || fmt.Sprint(v) != want || r.State != "archived" {
			t.Errorf("the case is %s with %v: %v", r.State, v, err)
		}
		if pages := c.pagesOf(r); !slices.Equal(pages, []string{"2.png", "10.png"}) {
			t.Errorf("the pages are %q", pages)
		}
		c.bringConfirmed()
		renamed := []sample.File{tiny("又/a/x.png", 2), tiny("又/a/y.png", 10), tiny("又/b.png", 3)}
		c.expectLeftOut(c.upload(renamed...), 0, "a 同样的扫描件以前导入过", "b.png 同样的扫描件已在")

		if _, err := b.UndoImport(t.Context(), c.who, r.Import); err != nil {
			t.Fatal(err)
		}
		c.expectLeftOut(c.upload(renamed...), 1, "b.png")
		c.confirm(c.waiting()[1], caseOf("〔2019〕枫调字第12号"))
		c.bringConfirmed()
		if again := c.numbered("〔2019〕枫调字第12号"); again.ID == r.ID {
			t.Error("an undone dossier cannot be imported again")
		}
		b.Verify()
	}
}

func TestWrongValuesOfADossierAreRefusedByField(t *testing.T) {
	c := newClerk(t)
	c.upload(tiny("a.png", 1), tiny("b.png", 2))
	rows := c.waiting()
	c.confirm(rows[0], caseOf("〔2019〕1号"))
	for code, change := range map[string]func(*scans.DossierValues){
		"number twice":                func(v *scans.DossierValues) { v.Number = "（2019）1号" },
		"date bad_date":               func(v *scans.DossierValues) { v.Date = "2999-01-01" },
		"applicants unread_character": func(v *scans.DossierValues) { v.Applicants = "阮〓华" },
		"type required":               func(v *scans.DossierValues) { v.Type = "" },
		"committee required":          func(v *scans.DossierValues) { v.Committee = fixture.Village },
	} {
		values := caseOf("")
		change(&values)
		var wrong *errs.InputError
		if err := c.box.Try("duty", "confirmWaitingDossier", "id="+rows[1].ID, values, nil); !errors.As(err, &wrong) ||
			wrong.Fields[0].Path+" "+wrong.Fields[0].Code != code {
			t.Errorf("got %#v, want %s", err, code)
		}
	}
	c.confirm(rows[1], scans.DossierValues{Type: "99", Committee: fixture.Committee})
	c.bring("mediation", "编号,案件名称,纠纷类别,调解委员会\n〔2019〕1号,旧案,邻里纠纷,枫桥镇人民调解委员会\n")
	if rest := c.bringConfirmed(); len(rest) != 1 || rest[0].State == "confirmed" || rest[0].Values.Applicants == "" ||
		!strings.Contains(fmt.Sprint(rest[0].Troubles), "已经有这个编号") {
		t.Errorf("after its number was taken, the list is %+v", rest)
	}
}

func TestWaitingScansAreSealedGuardedAndRemoved(t *testing.T) {
	c := newClerk(t)
	scan := tiny("欧阳建国与王芳赡养纠纷.png", 5)
	c.upload(scan)
	w := c.waiting()[0]
	if err := filepath.WalkDir(c.box.Ledger.Opts.Dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		if bytes.Contains(data, []byte("欧阳建国")) || bytes.Contains(data, scan.Data) || strings.Contains(path, "欧阳建国") {
			t.Errorf("%s is not sealed", path)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	for _, operation := range []string{"listWaitingDossiers", "getWaitingDossierPage", "commitWaitingDossiers"} {
		if _, err := apptest.Read[any](c.box, "mediator", operation, nil); !errors.Is(err, errs.ErrForbidden) {
			t.Errorf("%s as a mediator: %v", operation, err)
		}
	}
	if err := c.box.Try("leader", "getWaitingDossierPage", "page=1&id="+w.ID, nil, nil); err != nil {
		t.Errorf("a colleague sees no picture: %v", err)
	}
	if err := c.box.Try("duty", "getWaitingDossierPage", "page=2&id="+w.ID, nil, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a page beyond the last: %v", err)
	}
	c.box.RunUntilIdle()
	apptest.Call[any](c.box, "duty", "discardWaitingDossiers", "", scans.DossierIDs{IDs: []string{w.ID}})
	if len(c.waiting())+len(c.storedScans()) > 0 {
		t.Errorf("%v remain", c.storedScans())
	}

	form := sample.Form([]sample.File{scan, tiny("b.png", 6)})
	for _, cut := range []int{0, 10, len(form) - 60, len(form) - 8} {
		c.box.ExpectRefusal("damaged", "duty", "addWaitingDossiers", "", form[:cut])
	}
	if len(c.waiting())+len(c.storedScans()) > 0 {
		t.Errorf("an upload that was cut off left %v", c.storedScans())
	}
	if err := os.WriteFile(filepath.Join(c.box.Ledger.Opts.Dir, "waiting-dossiers", "LEFT"), []byte("by a crash"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.box.Stop()
	if c.box.Start(); len(c.storedScans()) > 0 {
		t.Errorf("a start leaves %v", c.storedScans())
	}
}

func TestAZipOfChineseWindowsStandsForAFolder(t *testing.T) {
	c := newClerk(t)
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for _, f := range []sample.File{tiny(`卷宗\王芳\1.png`, 1), tiny(`卷宗\王芳\2.png`, 2), tiny(`卷宗\李明.png`, 3), tiny("__MACOSX/._x.png", 4),
		{Path: `卷宗\坏.png`, Data: []byte("damaged on the way")}} {
		name, _ := simplifiedchinese.GBK.NewEncoder().String(f.Path)
		entry, err := w.CreateHeader(&zip.FileHeader{Name: name, NonUTF8: true})
		if err == nil {
			_, err = entry.Write(f.Data)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	data := bytes.Replace(archive.Bytes(), []byte("damaged"), []byte("DAMAGED"), 1)
	c.expectLeftOut(c.upload(sample.File{Path: "旧卷.ZIP", Data: data}), 2, "._x.png 系统", "卷宗/坏.png 在压缩包内已损坏")
	if rows := c.waiting(); fmt.Sprintln(rows[0].Name, rows[0].Files, rows[1].Name, rows[1].Files) != "李明.png 1 王芳 2\n" {
		t.Errorf("the dossiers are %+v", rows)
	}
	c.box.ExpectRefusal("bad_zip", "duty", "addWaitingDossiers", "", sample.Form([]sample.File{{Path: "a.zip", Data: data[:50]}}))
}

// putRow stores a row as the box does.
func (c clerk) putRow(tenant, id, row string) {
	c.Helper()
	key := []byte(tenant + "/" + id)
	sealed := seal.Seal(seal.Derive(c.box.Ledger.ID.BoxKey(), "waiting_dossiers"), []byte(row), key)
	if err := c.box.Ledger.Local.Put("waiting_dossiers", key, sealed, time.Time{}); err != nil {
		c.Fatal(err)
	}
}

// The sample is a row as a crash leaves it, once before its import was recorded and once after that was done.
func TestStoredSampleOfWaitingDossiers(t *testing.T) {
	const stored = `{"id":%q,"tenant":%q,"name":"012 王芳","hash":%q,"files":[{"name":"1.jpg","media":"image/jpeg","hash":"ab",
		"stored":"GONE","key":"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=","pages":1,"turns":[90]}],"left_out":["a.doc"],"read":true,
		"troubles":[{"zh":"看不清","en":"unclear"}],"proposal":{"number":{"text":"2019-012","page":1,"doubt":"unclear"}},
		"values":{"number":"2019-013","applicants":"王芳","respondents":"","date":"2019-03-05","type":"02","committee":"C"},
		"confirmed":true,"import":%q}`
	c := newClerk(t)
	job := c.bring("mediation", "编号,案件名称,纠纷类别,调解委员会\n〔2019〕1号,旧案,邻里纠纷,枫桥镇人民调解委员会\n")
	c.putRow(fixture.Fengqiao, "a", fmt.Sprintf(stored, "a", fixture.Fengqiao, "aa", matter.NewRecordID().String()))
	c.putRow(fixture.Fengqiao, "b", fmt.Sprintf(stored, "b", fixture.Fengqiao, "bb", job.ID))
	c.putRow("330681110", "c", fmt.Sprintf(stored, "c", "330681110", "cc", "")) // Another township's is neither listed nor shown.
	if err := c.box.Try("duty", "getWaitingDossierPage", "id=c", nil, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("another township's page: %v", err)
	}
	c.box.Stop()
	c.box.Start()
	want := "[{a 012 王芳 confirmed 1 1 {2019-013 王芳  2019-03-05 02 C} [] [看不清 文件夹里的这些文件不会导入：a.doc]}]"
	if got := fmt.Sprint(c.waiting()); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestAnImportThatFailsLeavesItsDossiersWaiting(t *testing.T) {
	c := newClerk(t)
	c.upload(tiny("a.png", 1))
	c.confirm(c.waiting()[0], caseOf("〔2019〕1号"))
	path := c.storedScans()[0]
	if err := os.Rename(path, path+".away"); err != nil {
		t.Fatal(err)
	}
	if rest := c.bringConfirmed(); len(rest) != 1 || rest[0].State != "confirmed" || len(rest[0].Troubles) == 0 {
		t.Fatalf("the list is %+v", rest)
	}
	if err := os.Rename(path+".away", path); err != nil {
		t.Fatal(err)
	}
	if rest := c.bringConfirmed(); len(rest) > 0 || len(c.numbered("〔2019〕1号").Files) != 1 {
		t.Errorf("after the second try the list is %+v", rest)
	}
}

func TestADossierOfManyPagesIsAttachedWhole(t *testing.T) {
	c := newClerk(t)
	var papers []sample.File
	for i := range 401 {
		papers = append(papers, tiny(fmt.Sprintf("卷/%d/%d.png", min(i/200, 1), i), i+1))
	}
	c.expectLeftOut(c.upload(papers...), 1, "1 一卷最多 200 个文件")
	c.confirm(c.waiting()[0], caseOf("1号"))
	rest := c.bringConfirmed()
	var want []string
	for i := range 200 {
		want = append(want, fmt.Sprint(i, ".png"))
	}
	if pages := c.pagesOf(c.numbered("1号")); len(rest)+len(c.storedScans()) > 0 || !slices.Equal(pages, want) {
		t.Errorf("%+v wait with %d files, and the case has %q", rest, len(c.storedScans()), pages)
	}
}

func scanner(t testing.TB) *sample.Scanner {
	t.Helper()
	s, err := sample.Open()
	if errors.Is(err, pdf.ErrNoFont) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// truthOf returns the values that a person would confirm.
func truthOf(d sample.Dossier) scans.DossierValues {
	return scans.DossierValues{Number: strings.NewReplacer("（", "〔", "）", "〕").Replace(d.Number), Applicants: strings.Join(d.Applicants, "、"),
		Respondents: strings.Join(d.Respondents, "、"), Date: d.Accepted.Format(time.DateOnly), Type: d.Type, Committee: fixture.Committee}
}

func TestTheFirstPagesAreReadOnceAndProposed(t *testing.T) {
	if !ocr.Available() {
		t.Skip(ocr.ErrNoWeights)
	}
	c, d := newClerk(t), sample.New(3)
	d.Pages, d.Format = d.Pages[:2], sample.TIFF
	papers, err := scanner(t).Files(d)
	if err != nil {
		t.Fatal(err)
	}
	c.upload(papers[0], sample.File{Path: "坏.png", Data: tiny("", 1).Data[:20]})
	c.box.Stop()
	c.box.Start()
	c.box.RunUntilIdle()
	rows := c.waiting()
	if broken := rows[0]; broken.State != "read" || broken.Values.Number != "" || !strings.Contains(fmt.Sprint(broken.Troubles), "损坏") {
		t.Errorf("the broken file gives %+v", broken)
	}
	if rows[1].Values != truthOf(d) || rows[1].Pages != 2 {
		t.Fatalf("got %+v, want %+v", rows[1], truthOf(d))
	}
	if !slices.Contains(rows[1].Sources, scans.DossierSource{Field: "committee", Page: 1, Doubt: "guessed"}) {
		t.Errorf("the cover names another committee, and the sources are %+v", rows[1].Sources)
	}
	c.confirm(rows[1], rows[1].Values)
	c.bringConfirmed()
	r := c.numbered(d.Number) // No job has run since the import.
	if summary, err := c.box.Files.Summary(r, r.Files[0]); err != nil || len(summary.Printed()) != 2 {
		t.Errorf("the case has the reading %+v: %v", summary, err)
	}
}

func TestAPDFWithATextLayerIsProposedFromIt(t *testing.T) {
	if scanner(t); !ocr.Available() {
		t.Skip(ocr.ErrNoWeights)
	}
	c, doc := newClerk(t), pdf.Document{Fonts: pdf.SystemFonts()}
	defer doc.Close()
	page := doc.Add()
	for i, line := range []string{"编号：〔2019〕枫调字第12号", "申请人：王芳", "被申请人：李建国", "受理日期：2019年3月5日", "纠纷类型：邻里纠纷"} {
		page.Write(pdf.Text{X: 72, Y: float64(100 + 30*i), Size: 14, Text: line})
	}
	data, err := doc.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	c.upload(sample.File{Path: "a.pdf", Data: data})
	c.box.RunUntilIdle()
	if got := fmt.Sprint(c.waiting()[0].Values); got != "{〔2019〕枫调字第12号 王芳 李建国 2019-03-05 02 "+fixture.Committee+"}" {
		t.Errorf("got %s", got)
	}
}

func TestTheDemoGetsItsDossiersOnce(t *testing.T) {
	scanner(t)
	c := newClerk(t)
	for range 2 {
		if err := assembly.AddInventedDossiers(t.Context(), c.box.Inside(), c.who, fixture.Committee); err != nil {
			t.Fatal(err)
		}
		if rest := c.bringConfirmed(); len(rest) != 2 || len(c.numbered(sample.New(880).Number).Files) == 0 {
			t.Fatalf("%+v wait", rest)
		}
	}
}

// BenchmarkDossierProposals reports how often each field is proposed rightly, and how often a wrong one is not marked as doubtful.
// It reads one dossier in each round: -benchtime 60x reads 60.
func BenchmarkDossierProposals(b *testing.B) {
	const firstSeed = 5000 // The rules were not adjusted to these dossiers.
	box, s, seed := apptest.New(b), scanner(b), uint64(firstSeed)
	counts := map[string]float64{"unmarked-wrong": 0}
	for b.Loop() {
		d := sample.New(seed)
		seed++
		papers, err := s.Files(d)
		if err != nil {
			b.Fatal(err)
		}
		apptest.Call[any](box, "duty", "addWaitingDossiers", "", sample.Form(papers))
		box.RunUntilIdle()
		w := apptest.Call[scans.Dossiers](box, "duty", "listWaitingDossiers", "", nil).Items[0]
		got, want := w.Values, truthOf(d)
		for field, pair := range map[string][2]string{"number": {got.Number, want.Number}, "applicants": {got.Applicants, want.Applicants},
			"respondents": {got.Respondents, want.Respondents}, "date": {got.Date, want.Date}, "type": {got.Type, want.Type}} {
			marked := pair[0] == "" || slices.ContainsFunc(w.Sources, func(s scans.DossierSource) bool { return s.Field == field && s.Doubt != "" })
			if marked {
				counts["marked"]++
			}
			if pair[0] == pair[1] {
				counts[field+"-right"]++
				continue
			}
			b.Logf("seed %d: %s is %q, not %q; marked: %v", seed-1, field, pair[0], pair[1], marked)
			if !marked {
				counts["unmarked-wrong"]++
			}
		}
		apptest.Call[any](box, "duty", "discardWaitingDossiers", "", scans.DossierIDs{IDs: []string{w.ID}})
	}
	for unit, n := range counts {
		b.ReportMetric(n, unit)
	}
}
