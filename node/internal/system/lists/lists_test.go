package lists_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const (
	stationsCSV = "机构代码,名称,层级,上级机构,简称,公开电话,位置\n330681109-S11,执法中队,站办所,枫桥镇,,0575-87010000,\"120.44,29.79\"\n" +
		"330681109290001,枫源村第一网格,网格,枫桥镇枫源村,,,\n"
	committeesCSV = "代码,名称,上级,简称,擅长纠纷类别\n330681109-C11,老杨调解室,枫桥镇,杨,\n"
	peopleCSV     = "登录名,姓名,手机,职务,角色,单位\nyang01,杨光照,013800001234,调解员,调解员,老杨调解室\nzhao02,赵大,13800001235,中队长,站办所人员,330681109-S11\n" +
		"li03,李二,,,值班员、调解员,枫桥镇；老杨调解室\n"
	rostersCSV = "日期,班次,带班领导,值班人员,值班电话\n2026-03-05,白班,测试leader,li03,0575-87010001\n2026-03-05,夜班,leader01,李二、duty01,\n"
)

func bring(b *apptest.Box, c policy.Caller, id, name, data string) api.Import {
	b.T.Helper()
	job, err := b.BeginImport(c, id, name, []byte(data))
	if err == nil {
		job, err = b.MapImport(c, job.ID, nil)
	}
	if err != nil || job.ErrorCount > 0 {
		b.T.Fatalf("%s: %+v %v", id, job.Errors, err)
	}
	if job, err = b.CommitImport(context.Background(), c, job.ID); err != nil {
		b.T.Fatalf("%s: %v", id, err)
	}
	job = importEnded(b, c, job)
	if job.State != "done" {
		b.T.Fatalf("%s: %s %+v", id, job.State, job.Errors)
	}
	return job
}

// importEnded waits for an import that runs.
func importEnded(b *apptest.Box, c policy.Caller, job api.Import) api.Import {
	b.T.Helper()
	fixture.Until(b.T, "the import does not end", func() bool {
		if job.State == "running" { // First passwords are shown only once.
			var err error
			job, err = b.System.Lists.ImportJob(c, job.ID)
			fixture.Must(b.T, err)
		}
		return job.State != "running"
	})
	return job
}

// bringAll brings stations, committees, people and rosters, each under the
// right of its own administrator.
func bringAll(b *apptest.Box, stations, committees, people, rosters string) []api.Import {
	b.T.Helper()
	return []api.Import{
		bring(b, b.Admin(domain.RoleSystemAdmin), lists.ListStations, "s.csv", stations),
		bring(b, b.Admin(domain.RoleSystemAdmin), lists.ListCommittees, "c.csv", committees),
		bring(b, b.Admin(domain.RoleSecurityAdmin), lists.ListPeople, "p.csv", people),
		bring(b, b.People["duty"], lists.ListRosters, "r.csv", rosters),
	}
}

func TestListsOfMasterData(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	jobs := bringAll(b, stationsCSV, committeesCSV, peopleCSV, rostersCSV)
	first := jobs[2].FirstPasswords
	if len(first) != 3 || first[0].Username != "yang01" || first[0].Name != "杨光照" {
		t.Fatalf("first passwords: %+v", first)
	}
	if again, err := b.System.Lists.ImportJob(b.Admin(domain.RoleSecurityAdmin), jobs[2].ID); err != nil || len(again.FirstPasswords) > 0 {
		t.Fatalf("first passwords are shown twice: %+v %v", again, err)
	}
	s, err := b.SignIn(context.Background(), "yang01", first[0].Password, people.Origin{Address: "10.0.0.5"})
	if err != nil || !s.MustChange {
		t.Fatalf("%+v %v", s, err)
	}
	c, _ := b.CallerByName("li03")
	want := []domain.Grant{
		{Role: domain.RoleDutyOfficer, Organisation: fixture.Fengqiao},
		{Role: domain.RoleMediator, Organisation: fixture.Fengqiao + "-C11"},
	}
	if len(c.Grants) != 2 || c.Grants[0] != want[0] || c.Grants[1] != want[1] {
		t.Fatalf("%v", c.Grants)
	}
	roster, err := b.Features.Duty.Roster(b.People["duty"], 0, 0)
	if err != nil || len(roster.Items) != 2 || roster.Items[0].Leader.Name != "测试leader" || len(roster.Items[1].Staff) != 2 {
		t.Fatalf("%+v %v", roster.Items, err)
	}
	if o := b.Ledger.Policy.Load().ByCode[fixture.Fengqiao+"-C11"]; o == nil || o.Abbr != "杨" || o.Parent != fixture.Fengqiao {
		t.Fatalf("%+v", o)
	}
	b.Verify()
	b.Stop()
	b.Start() // the policy is the same when it comes from the store
	if _, ok := b.CallerByName("zhao02"); !ok {
		t.Fatal("an imported person is gone after a restart")
	}
}

// TestCommitteeMembersAreAList: members of a committee come with the list
// of people, by a role held there; they open and work on its cases, others' they do not
// see, and the list gives them back.
func TestCommitteeMembersAreAList(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	bringAll(b, stationsCSV, committeesCSV, peopleCSV, rostersCSV)
	ctx := context.Background()
	yang, _ := b.CallerByName("yang01")
	yang.Lang = "zh"
	opened := func(committee string, by policy.Caller) *domain.Record {
		t.Helper()
		r, err := b.Create(
			ctx,
			by,
			"mediation",
			"",
			matter.Input{Fields: map[string]any{"title": "采光", "type": "0201", "source": "application", "committee": committee,
				"village": fixture.Village, "parties/0/name": "王小明", "parties/0/role": "applicant", "parties/1/name": "李四",
				"parties/1/role": "respondent"}},
		)
		if err != nil {
			t.Fatalf("%+v", err)
		}
		return r
	}
	own := opened(fixture.Fengqiao+"-C11", yang)
	if _, err := b.Step(ctx, yang, own.ID, "note", lookup.Version(own), matter.Input{Note: "已联系双方"}); err != nil {
		t.Errorf("an imported member does not work on the committee's case: %v", err)
	}
	foreign := opened(fixture.Fengqiao+"-C01", b.People["mediator"])
	if _, err := b.Step(ctx, yang, foreign.ID, "note", lookup.Version(foreign), matter.Input{Note: "看看"}); !errors.Is(
		err,
		errs.ErrNotFound,
	) {
		t.Errorf("a member meets another committee's case: %v", err)
	}
	sheet, err := b.System.Lists.ExportFor(ctx, lists.ListPeople, "换届核对")
	if err != nil || !strings.Contains(fmt.Sprint(sheet.Rows), "老杨调解室") && !strings.Contains(fmt.Sprint(sheet.Rows), fixture.Fengqiao+"-C11") {
		t.Errorf("%v %v", sheet.Rows, err)
	}
	if log, err := b.AuditPage(b.Technician(), "export", "", 0, 0, ""); err != nil || len(log.Items) == 0 ||
		log.Items[0].Details["reason"] != "换届核对" {
		t.Errorf("the reason is not in the audit: %+v %v", log, err)
	}
}

// TestUndoOfPeople: who has not signed in yet is withdrawn, who has stays.
func TestUndoOfPeople(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	jobs := bringAll(b, stationsCSV, committeesCSV, peopleCSV, rostersCSV)
	ctx, sec := context.Background(), b.Admin(domain.RoleSecurityAdmin)
	s, err := b.SignIn(ctx, "yang01", jobs[2].FirstPasswords[0].Password, people.Origin{Address: "10.0.0.5"})
	if err != nil {
		t.Fatal(err)
	}
	if err := b.System.People.ChangePassword(ctx, s, policy.Caller{Subject: domain.Subject{User: s.User}}, jobs[2].FirstPasswords[0].Password,
		"another-9-word"); err != nil {
		t.Fatal(err)
	}
	for range 2 { // an undo is done once, also when the box was restarted
		b.Stop()
		b.Start()
		job, err := b.UndoImport(ctx, sec, jobs[2].ID)
		if errors.Is(err, errs.ErrState) {
			break
		}
		if err != nil || len(job.Touched) != 1 {
			t.Fatalf("%+v %v", job.Touched, err)
		}
	}
	for name, want := range map[string]bool{"yang01": true, "zhao02": false, "li03": false} {
		if _, ok := b.CallerByName(name); ok != want {
			t.Errorf("%s is there: %v, want %v", name, ok, want)
		}
	}
	if _, err := b.SignIn(ctx, "zhao02", jobs[2].FirstPasswords[1].Password, people.Origin{Address: "10.0.0.6"}); !errors.Is(
		err,
		errs.ErrCredentials,
	) {
		t.Fatalf("withdrawn, and signed in: %v", err)
	}
	bring(b, sec, lists.ListPeople, "p.csv", "登录名,姓名,角色,单位\nzhao02,赵大,站办所人员,330681109-S11\n")
	b.Verify()
}

func TestWhoMayBringWhat(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for id, may := range map[string][]string{lists.ListStations: {domain.RoleSystemAdmin}, lists.ListCommittees: {domain.RoleSystemAdmin},
		lists.ListPeople:  {domain.RoleSecurityAdmin},
		lists.ListRosters: {"duty", "leader"}, "event": {"duty", "leader"}} {
		callers := map[string]policy.Caller{}
		for _, role := range []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin} {
			callers[role] = b.Admin(role)
		}
		for name, c := range b.People {
			callers[name] = c
		}
		for name, c := range callers {
			_, err := b.BeginImport(c, id, "x.csv", []byte("甲,乙\n1,2\n"))
			allowed := strings.Contains(strings.Join(may, " "), name)
			if allowed == errors.Is(err, errs.ErrForbidden) {
				t.Errorf("%s by %s: %v", id, name, err)
			}
		}
	}
}

func TestWrongRowsOfLists(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	bringAll(b, stationsCSV, committeesCSV, peopleCSV, rostersCSV)
	sys, sec, duty := b.Admin(domain.RoleSystemAdmin), b.Admin(domain.RoleSecurityAdmin), b.People["duty"]
	for name, c := range map[string]struct {
		caller     policy.Caller
		list, data string
		column     int
	}{
		"administrator":        {sec, lists.ListPeople, "登录名,姓名,角色,单位\nboss,老板,系统管理员,枫桥镇\n", 3},
		"user name twice":      {sec, lists.ListPeople, "登录名,姓名,角色,单位\naaa,甲,网格员,枫源村\nAAA,乙,网格员,枫源村\n", 1},
		"user name in use":     {sec, lists.ListPeople, "登录名,姓名,角色,单位\nduty01,甲,网格员,枫源村\n", 1},
		"lost leading zero":    {sec, lists.ListPeople, "登录名,姓名,手机,角色,单位\nbbb,甲,575-87010000,网格员,枫源村\n", 3},
		"organisation unknown": {sec, lists.ListPeople, "登录名,姓名,角色,单位\nccc,甲,网格员,无名村\n", 4},
		"code in use":          {sys, lists.ListStations, "代码,名称,上级\n330681109-S11,某站,枫桥镇\n", 1},
		"name in use":          {sys, lists.ListStations, "名称,上级\n执法中队,枫桥镇\n", 1},
		"name twice":           {sys, lists.ListStations, "名称,上级\n某站,枫桥镇\n某站,330681109\n", 1},
		"foreign parent":       {sys, lists.ListStations, "代码,名称,上级\n330681104-S11,某站,店口镇\n", 3},
		"no short name":        {sys, lists.ListCommittees, "代码,名称,上级,简称\n330681109-C20,某调委会,枫桥镇,\n", 4},
		"shift twice":          {duty, lists.ListRosters, "日期,班次,带班领导,值班人员\n2026-03-05,白班,leader01,duty01\n", 2},
		"nobody of the name":   {duty, lists.ListRosters, "日期,班次,带班领导,值班人员\n2026-03-06,白班,张某,duty01\n", 3},
		"hours of extra duty":  {duty, lists.ListRosters, "日期,班次,带班领导,值班人员\n2026-03-06,加强值班,leader01,duty01\n", 0},
		"date of 1900":         {duty, lists.ListRosters, "日期,班次,带班领导,值班人员\n1900-01-01,白班,leader01,duty01\n", 1},
	} {
		job, err := b.BeginImport(c.caller, c.list, "x.csv", []byte(c.data))
		if err == nil {
			job, err = b.MapImport(c.caller, job.ID, nil)
		}
		if err != nil || job.State != "mapping" || job.ErrorCount != 1 || job.Errors[0].Column != c.column || job.Errors[0].Message == "" {
			t.Errorf("%s: %s %+v %v", name, job.State, job.Errors, err)
		}
	}
}

func TestImportedUnitsNeedNoCode(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	admin := b.Admin(domain.RoleSystemAdmin)
	const units = "代码,名称,上级\n,水利站,枫桥镇\n330681109-S55,林业站,枫桥镇\n,一组,水利站\n,一组,林业站\n"
	if _, err := b.UndoImport(t.Context(), admin, bring(b, admin, lists.ListStations, "s.csv", units).ID); err != nil {
		t.Fatal(err)
	}
	bring(b, admin, lists.ListStations, "s.csv", units)
	p := b.Ledger.Policy.Load()
	var parents []string
	for code, unit := range p.ByCode {
		if unit.Name == "一组" && strings.HasPrefix(code, fixture.Fengqiao+"-") {
			parents = append(parents, p.ByCode[unit.Parent].Name)
		}
	}
	if slices.Sort(parents); !slices.Equal(parents, []string{"林业站", "水利站"}) {
		t.Errorf("the two teams are below %q", parents)
	}
	if _, again := tried(b, domain.RoleSystemAdmin, lists.ListStations, units); again.ErrorCount != 4 {
		t.Errorf("the same file again: %+v", again.Errors)
	}
}

// TestSameFileTwice: the numbers of old matters are not doubled.
func TestSameFileTwice(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.ImportTwoRows("event", fixture.OldEvents)
	job, err := b.BeginImport(b.People["duty"], "event", "old.csv", []byte(fixture.OldEvents))
	if err == nil {
		job, err = b.MapImport(b.People["duty"], job.ID, nil)
	}
	if err != nil || job.State != "mapping" || job.ErrorCount != 1 || job.Counts.LeftOut != 2 {
		t.Fatalf("%+v %v", job.Errors, err)
	}
}

// TestOldMattersKeepTheirDay: an import of today is no news of today.
func TestOldMattersKeepTheirDay(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	bring(b, b.People["duty"], "event", "old.csv", "编号,事件名称,事件大类,发生村（社区）,发生时间\n旧1,老井塌陷,民生服务,枫源村,2026-02-20 10:00\n旧2,年久失修,民生服务,枫源村,\n")
	for day, want := range map[string]int64{"20260220": 1, "20260302": 0} {
		if n, err := b.Lookup.Count("d", fixture.Fengqiao, "event", day); err != nil || n != want {
			t.Errorf("%s: %d reported, want %d (%v)", day, n, want, err)
		}
		if n, err := b.Lookup.Count("x", fixture.Fengqiao, "event", day); err != nil || n != want {
			t.Errorf("%s: %d closed, want %d (%v)", day, n, want, err)
		}
	}
	live := b.NewEvent("duty", "今天的事")
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	hits, err := b.Ledger.Store.Scan(records.KeyOf("k", "event"), nil, true, 1)
	if err != nil || hits[0].ID != live.ID {
		t.Fatalf("the newest is not today's (%v)", err)
	}
	b.Verify()
}

// TestRegisterOfOldCases: the two sides of a register become parties, a
// township of the past is found.
func TestRegisterOfOldCases(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	if _, err := b.ImportDivisions(context.Background(),
		[]lists.Division{{Code: fixture.Diankou, Name: "店口镇", Level: domain.LevelTownship, Parent: "330681",
			Aliases: []string{"阮市镇"}}}); err != nil {
		t.Fatal(err)
	}
	register := "案号,案件名称,纠纷类别,调解委员会,发生村（社区）,申请人,被申请人,申请人身份证号,调解员\n枫人调〔2019〕1号,相邻采光,0201,枫桥镇人民调解委员会,阮市镇,王小明,李四,11010519491231002X," +
		"mediator01\n"
	bring(b, b.People["leader"], "mediation", "reg.csv", register)
	hits, err := b.Ledger.Store.Scan(records.KeyOf("k", "mediation"), nil, true, 1)
	if err != nil || len(hits) != 1 {
		t.Fatal(hits, err)
	}
	r, err := b.Ledger.Record(hits[0].ID)
	if err != nil || r.Text("village") != fixture.Diankou || r.Text("parties/0/role") != "applicant" ||
		r.Text("parties/1/role") != "respondent" ||
		len(r.List("assigned")) != 1 {
		t.Fatalf("%+v %v", r, err)
	}
	v, err := b.Lookup.PlainValues(r, "parties/0/idcard", "parties/1/name")
	if err != nil || v["parties/0/idcard"] != "11010519491231002X" || v["parties/1/name"] != "李四" {
		t.Fatalf("%v %v", v, err)
	}
}

// TestOldPetitions come like cases: the kind names the columns, and old
// lists need not say how a petition came in. No clock starts, nothing rings.
func TestOldPetitions(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.HirePetitionOfficer()
	const old = "编号,信访事项,信访目的,反映情况,信访人1姓名,信访人1身份证号,信访人2姓名,信访人3姓名,信访人4姓名,信访人5姓名,承办人,处理意见,答复日期,紧急程度\n" +
		"枫信〔2018〕7号,土地征收补偿,申诉求决,补偿款未到位,王小明,11010519491231002X,甲某,乙某,丙某,丁某,station01,解释说明,2018-05-03,特急\n"
	bring(b, b.People["petition"], "petition", "p.csv", old)
	hits, err := b.Ledger.Store.Scan(records.KeyOf("k", "petition"), nil, true, 1)
	if err != nil || len(hits) != 1 {
		t.Fatal(hits, err)
	}
	r, err := b.Ledger.Record(hits[0].ID)
	if err != nil || r.State != "archived" || r.Text("channel") != lists.CodeImported || r.Text("decision") != "explain" ||
		len(r.List("assigned")) != 1 ||
		len(r.Clocks) > 0 {
		t.Fatalf("%+v %v", r, err)
	}
	v, err := b.Lookup.PlainValues(r, "petitioners/0/idcard", "content")
	if err != nil || v["petitioners/0/idcard"] != "11010519491231002X" || v["content"] != "补偿款未到位" {
		t.Fatalf("%v %v", v, err)
	}
	if alarms, err := b.Alarms(b.People["duty"]); err != nil || len(alarms.Items) > 0 {
		t.Errorf("an old petition rings: %+v %v", alarms.Items, err)
	}
	b.Verify()
}

// TestImportTakesWhatItsStepNames: a kind names the fields that a list may
// bring.
func TestImportTakesWhatItsStepNames(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	kind := strings.Replace(
		fixture.ManualKind(t),
		"steps:\n",
		"steps:\n  - id: import\n    title: {zh: 历史补录, en: Import}\n    effect: create\n    to: repaired\n    roles: [duty_officer]\n"+
			"    fields: [{key: title}, {key: damage, value: leg}]\n",
		1,
	)
	out, err := b.Features.MasterData.PutDefinition(context.Background(), b.Admin(domain.RoleSystemAdmin), api.DefinitionInput{YAML: kind})
	if err != nil || !out.Adopted {
		t.Fatalf("%+v %v", out, err)
	}
	l, err := b.System.Lists.ListOf(b.Ledger.Policy.Load(), fixture.Fengqiao+"/bench", nil)
	if err != nil {
		t.Fatal(err)
	}
	var keys []string
	for i := range l.Fields {
		keys = append(keys, l.Fields[i].Key)
	}
	if strings.Join(keys, " ") != "number title" {
		t.Errorf("the list has %v", keys)
	}
}

// TestEverythingExportedComesBack: export, an empty box, import, export.
func TestEverythingExportedComesBack(t *testing.T) {
	t.Parallel()
	a := apptest.New(t)
	bringAll(a, stationsCSV, committeesCSV, peopleCSV, rostersCSV)
	a.ImportTwoRows("event", fixture.OldEvents)
	bring(a,
		a.People["leader"],
		"mediation",
		"m.csv",
		"案号,案件名称,纠纷类别,调解委员会,申请人,被申请人,当事人3姓名或名称,当事人3地位,位置,协议金额\n旧1,三人纠纷,0201,枫桥镇人民调解委员会,甲某,乙某,丙某,第三人,\"120.4,29.79\",1234.5\n",
	)
	bring(a, a.People["leader"], "petition", "p.csv", "编号,信访事项,信访渠道,信访目的,反映情况,信访人1姓名,信访人2姓名,信访人3姓名\n信旧1,路灯,书信,建议意见,\"多处，不亮\",甲某,乙某,丙某\n")
	a.NewEvent("duty", "本机登记的事")
	first, books := map[string][]byte{}, map[string][]byte{}
	for _, id := range a.Exports() {
		first[id], books[id] = a.ExportCSV(id), exportedBook(a, id)
	}
	for name, files := range map[string]map[string][]byte{"csv": first, "xlsx": books} {
		t.Run(name, func(t *testing.T) { bringEverything(t, files, first) })
	}
}

// bringEverything fills an empty box and compares what it exports.
func bringEverything(t *testing.T, files, want map[string][]byte) {
	b := apptest.NewEmpty(t)
	fixture.Found(t, b.Box, fixture.Spec{Organisation: fixture.Fengqiao, Name: "枫桥镇"})
	for _, id := range b.Exports() {
		c := b.Technician()
		switch id {
		case lists.ListDivisions:
			if _, err := b.System.Lists.ReadDivisionList(context.Background(), b.Technician(), "divisions", files[id],
				lists.DivisionReading{}); err != nil {
				t.Fatal(err)
			}
			continue
		case lists.ListRosters, "event", "mediation", "petition":
			c, _ = b.CallerByName("leader01")
		}
		if bytes.Count(want[id], []byte("\n")) > 1 {
			bring(b, c, id, id, string(files[id]))
		}
	}
	for id, want := range want {
		if got := b.ExportCSV(id); !bytes.Equal(got, want) {
			t.Errorf("%s:\n%s\n---\n%s", id, want, got)
		}
	}
	b.Verify()
}

// TestFormerNamesAreKept when a place is renamed, unless somebody gives them.
// What a crash left to be listed is listed by the next start.
func TestFormerNamesAreKept(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	rename := func(d lists.Division) []string {
		t.Helper()
		d.Code, d.Level, d.Parent = fixture.Village, domain.LevelVillage, fixture.Fengqiao
		if _, err := b.ImportDivisions(context.Background(), []lists.Division{d}); err != nil {
			t.Fatal(err)
		}
		return b.Ledger.Policy.Load().ByCode[fixture.Village].Aliases
	}
	for _, c := range []struct {
		d    lists.Division
		want string
	}{
		{lists.Division{Name: "枫源新村"}, "枫源村"},
		{lists.Division{Name: "杜黄新村"}, "枫源村 枫源新村"},
		{lists.Division{Name: "枫源村"}, "枫源新村 杜黄新村"},
		{lists.Division{Name: "大悟村", Aliases: []string{"悟村"}}, "悟村"},
	} {
		if got := strings.Join(rename(c.d), " "); got != c.want {
			t.Errorf("%s was %q, want %q", c.d.Name, got, c.want)
		}
	}
	r := b.NewEvent("duty", "路灯")
	marks := func() int {
		t.Helper()
		rows, err := b.Ledger.Local.Scan("box", []byte(ledger.RenamePrefix), 10)
		if err != nil {
			t.Fatal(err)
		}
		return len(rows)
	}
	listed := func(after uint64) bool {
		t.Helper()
		b.RunUntilIdle()
		changes, err := b.Ledger.Store.Changes(after, 100)
		if err != nil {
			t.Fatal(err)
		}
		return marks() == 0 && slices.ContainsFunc(changes, func(c store.Change) bool { return c.Record == r.ID })
	}
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	head, err := b.Ledger.Store.Head()
	if err != nil {
		t.Fatal(err)
	}
	rename(lists.Division{Name: "枫源村"})
	if !listed(head) {
		t.Fatal("the matters of a renamed place are not listed")
	}
	if head, err = b.Ledger.Store.Head(); err != nil {
		t.Fatal(err)
	}
	// as a crash leaves it
	if err := b.Ledger.Local.Put("box", []byte(ledger.RenamePrefix+fixture.Village), []byte{1}, time.Time{}); err != nil {
		t.Fatal(err)
	}
	b.Stop()
	b.Start()
	if !listed(head) {
		t.Fatal("what a crash left is not listed")
	}
	b.Verify()
}
