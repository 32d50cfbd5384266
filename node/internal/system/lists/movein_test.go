package lists_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// oldSystem is what a township exports from the system that it leaves, in the order of
// an alphabet and not of need.
var oldSystem = map[string]string{
	"事件台账.csv": movedEvents + "旧-4,桥面破损,其他,办理中,2026-02-27,2026-02-27 10:00,枫源村,执法中队,赵大\n",
	"人员名单.csv": peopleCSV,
	"值班表.csv":  rostersCSV,
	"机构.csv":   stationsCSV,
	"调委会.csv":  committeesCSV,
	"调解案件登记.csv": "案号,案件名称,纠纷类别,案件来源,调解委员会,调解员,受理日期,状态,涉及金额\n旧调-1,界址纠纷,邻里,依申请,老杨调解室,杨光照,2026-02-20,调解中,1200\n" +
		"旧调-2,借款纠纷,其他,依申请,老杨调解室,杨光照,2025-02-20,已归档,3000.5\n合计,,,,,,,,4200.5\n",
	"说明/使用说明.txt": "本压缩包由原系统导出",
}

func packed(t *testing.T, files map[string]string) []byte {
	t.Helper()
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for name, body := range files {
		f, err := w.Create(name)
		if err == nil {
			_, err = f.Write([]byte(body))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func listOfMove(b *apptest.Box, m api.MoveIn, kind string) api.MoveInList {
	b.T.Helper()
	at := slices.IndexFunc(m.Lists, func(l api.MoveInList) bool { return l.Kind == kind })
	if at < 0 {
		b.T.Fatalf("no %s in %+v", kind, m.Lists)
	}
	return m.Lists[at]
}

// brought has callers bring the move, and waits for its end.
func brought(b *apptest.Box, callers ...policy.Caller) api.MoveIn {
	b.T.Helper()
	if _, err := b.System.Lists.BringMove(callers...); err != nil {
		b.T.Fatal(err)
	}
	if err := b.System.Lists.WaitMove(b.T.Context()); err != nil {
		b.T.Fatal(err)
	}
	return b.System.Lists.MoveIn(callers[0])
}

// TestMoveIn: all lists of a system are tried together, nothing is written before
// somebody says so, and each comes in whole, by whoever may bring it.
func TestMoveIn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty, security, system := b.People["duty"], b.Admin(domain.RoleSecurityAdmin), b.Admin(domain.RoleSystemAdmin)
	before := written(b)
	m, err := b.System.Lists.AddToMove(duty, "导出.zip", packed(t, oldSystem))
	if err == nil {
		m, err = b.System.Lists.CheckMove(duty)
	}
	if err != nil {
		t.Fatal(err)
	}
	var kinds []string
	for _, l := range m.Lists {
		kinds = append(kinds, l.Kind)
		if l.State != "checked" || !l.Sure {
			t.Errorf("%+v", l)
		}
	}
	if want := []string{lists.ListStations, lists.ListCommittees, lists.ListPeople, lists.ListRosters}; len(kinds) != 6 ||
		!slices.Equal(kinds[:4], want) ||
		len(m.Strange) != 1 {
		t.Fatalf("%q %+v", kinds, m.Strange)
	}
	if l := listOfMove(b, m, records.KindMediation); l.Totals.Rows != 2 || l.Totals.Open != 1 || l.Totals.Sums[0].Sum != 420050 ||
		l.Totals.Out[0].Count != 1 {
		t.Errorf("%+v", l.Totals)
	}
	if l := listOfMove(b, m, lists.ListPeople); l.Mine || len(l.By) != 1 {
		t.Errorf("%+v", l)
	}
	if written(b) != before {
		t.Error("a rehearsal wrote something")
	}

	// Each brings their own; what needs the lists of others waits for them.
	m = brought(b, duty)
	if m.Problem == "" || listOfMove(b, m, lists.ListRosters).State != "checked" {
		t.Fatalf("%+v", m)
	}
	if m = brought(b, system); listOfMove(b, m, lists.ListCommittees).State != records.ImportDone || m.Problem != "" {
		t.Fatalf("%+v", m)
	}
	if m = brought(b, security); listOfMove(b, m, lists.ListPeople).State != records.ImportDone || m.Problem != "" {
		t.Fatalf("%+v", m)
	}
	people, err := b.System.Lists.ImportJob(security, listOfMove(b, m, lists.ListPeople).ID)
	if err != nil || len(people.FirstPasswords) != 3 {
		t.Errorf("%+v %v", people.FirstPasswords, err)
	}
	m = brought(b, duty)
	for _, l := range m.Lists {
		if l.State != records.ImportDone {
			t.Errorf("%s %+v", m.Problem, l)
		}
	}

	// The same files again bring nothing twice, also after a restart.
	b.Stop()
	b.Start()
	if m, err = b.System.Lists.AddToMove(duty, "导出.zip", packed(t, oldSystem)); err != nil {
		t.Fatal(err)
	}
	for _, l := range m.Lists {
		if l.State != records.ImportDone {
			t.Errorf("%+v", l)
		}
	}
	if _, err := b.UndoImport(t.Context(), duty, listOfMove(b, m, records.KindEvent).ID); err != nil {
		t.Error(err)
	}
	b.Verify()
}

// written is how much the box has written.
func written(b *apptest.Box) uint64 {
	_, n := b.Ledger.LastWrite()
	return n
}

// TestExportsMoveIn: what one box exported is known by another, and what is to be read
// alone stays out.
func TestExportsMoveIn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	bring(b, b.People["duty"], records.KindEvent, "事件.csv", movedEvents)
	for i, id := range b.Exports() {
		m, err := b.System.Lists.AddToMove(b.People["duty"], fmt.Sprintf("%02d-%s.csv", i+1, id), b.ExportCSV(id))
		if err != nil {
			t.Fatal(err)
		}
		_, brings := b.System.Lists.ListOf(b.Ledger.Policy.Load(), id, nil)
		at := slices.IndexFunc(m.Kinds, func(k api.ImportKind) bool { return k.ID == id })
		if brings == nil && !slices.ContainsFunc(m.Lists, func(l api.MoveInList) bool { return l.Kind == id && l.Sure }) &&
			!strings.HasPrefix(m.Strange[len(m.Strange)-1].Why, "“"+m.Kinds[at].Title+"”表中没有数据") {
			t.Errorf("%s is not known: %+v %+v", id, m.Lists, m.Strange)
		}
		if brings != nil && len(m.Strange) == 0 {
			t.Errorf("%s was taken", id)
		}
	}
}

// TestMoveStopsWhereItIsWrong: lists before a wrong one stay, and the move goes on
// behind them when it is mended.
func TestMoveStopsWhereItIsWrong(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	root, duty := b.Technician(), b.People["duty"]
	wrong := "编号,事件名称,事件大类,状态\n旧-1,路灯,其他,谁知道呢\n"
	for name, body := range map[string]string{"调委会.csv": committeesCSV, "事件.csv": wrong} {
		if _, err := b.System.Lists.AddToMove(duty, name, []byte(body)); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := b.System.Lists.CheckMove(duty); err != nil {
		t.Fatal(err)
	}
	m := brought(b, duty, root)
	if listOfMove(b, m, lists.ListCommittees).State != records.ImportDone || listOfMove(b, m, records.KindEvent).Questions != 1 ||
		!strings.Contains(m.Problem, "事件") {
		t.Fatalf("%+v", m)
	}
	if _, err := b.System.Lists.AddToMove(duty, "事件.csv", []byte(strings.Replace(wrong, "谁知道呢", "办理中", 1))); err != nil {
		t.Fatal(err)
	}
	if _, err := b.System.Lists.CheckMove(duty); err != nil {
		t.Fatal(err)
	}
	if m = brought(b, duty, root); listOfMove(b, m, records.KindEvent).State != records.ImportDone || m.Problem != "" || len(m.Lists) != 2 {
		t.Fatalf("%+v", m)
	}
}

// TestMoveByOneAdministrator: whoever brings the files sees every list tried, also
// those that others will bring. A list without a row is no obstacle.
func TestMoveByOneAdministrator(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	files := maps.Clone(oldSystem)
	files["空表.csv"] = "事件名称,事件大类,状态\n"
	system := b.Admin(domain.RoleSystemAdmin)
	m, err := b.System.Lists.AddToMove(system, "导出.zip", packed(t, files))
	if err == nil {
		m, err = b.System.Lists.CheckMove(system)
	}
	if err != nil || len(m.Lists) != 6 || len(m.Strange) != 2 {
		t.Fatalf("%+v %v", m, err)
	}
	for _, l := range m.Lists {
		if l.State != "checked" {
			t.Errorf("%+v", l)
		}
	}
}
