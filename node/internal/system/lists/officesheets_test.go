package lists_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// newOffice is an empty township whose clerk administers the box alone and works its desk.
func newOffice(t *testing.T) (*apptest.Box, policy.Caller) {
	b := apptest.NewFrom(t, time.Date(2026, 9, 16, 2, 0, 0, 0, time.UTC), fixture.Spec{Organisation: fixture.Fengqiao,
		Name: "枫桥镇", Divisions: fixture.Divisions()})
	clerk := policy.NewAccount{Username: "clerk", Name: "李晓燕"}
	for _, role := range append(domain.AdminRoles(), domain.RoleDutyOfficer) {
		clerk.Grants = append(clerk.Grants, domain.Grant{Role: role, Organisation: fixture.Fengqiao})
	}
	return b, fixture.Hire(t, b, clerk)
}

func officeSheet(t *testing.T, name string) []byte {
	data, err := os.ReadFile("testdata/office/" + name + ".xlsx")
	fixture.Must(t, err)
	return data
}

// moveIn brings files in one go, and fails if anybody would be asked anything. Their names say nothing.
func moveIn(b *apptest.Box, c policy.Caller, files ...[]byte) api.MoveIn {
	b.T.Helper()
	fixture.Must(b.T, b.System.Lists.ForgetMove())
	for i, data := range files {
		_, err := b.System.Lists.AddToMove(c, fmt.Sprint("表", i), data)
		fixture.Must(b.T, err)
	}
	m, err := b.System.Lists.CheckMove(c)
	fixture.Must(b.T, err)
	for _, l := range m.Lists {
		if job, _ := b.System.Lists.ImportJob(c, l.ID); l.State != "checked" || !l.Sure || !l.Mine || l.Questions > 0 {
			b.T.Fatalf("%+v\n%+v\n%+v", l, job.Errors, job.Columns)
		}
	}
	m = brought(b, c)
	undone := func(l api.MoveInList) bool { return l.State != records.ImportDone }
	if m.Problem != "" || len(m.Strange) > 0 || slices.ContainsFunc(m.Lists, undone) {
		b.T.Fatalf("%+v", m)
	}
	return m
}

// staffOf describes everybody who does casework, in a line each.
func staffOf(b *apptest.Box, c policy.Caller) (lines []string) {
	b.T.Helper()
	all, err := b.System.People.Accounts(c)
	fixture.Must(b.T, err)
	for _, a := range all.Items {
		var roles []string
		for _, g := range a.Grants {
			if !domain.IsAdmin(g.Role) {
				roles = append(roles, g.Role+"@"+g.OrganisationName)
			}
		}
		if slices.Sort(roles); !a.Contact {
			roles = append(roles, "login")
		}
		if a.Username != records.BreakGlassUser && a.Name != "管理员" {
			lines = append(lines, strings.Join(append([]string{a.Name, domain.NormalNumber(a.Phone), a.Post}, roles...), " "))
		}
	}
	slices.Sort(lines)
	return lines
}

func unitCalled(b *apptest.Box, name string) string {
	b.T.Helper()
	found := b.Ledger.Policy.Load().Places().Find(name)
	if len(found) != 1 {
		b.T.Fatalf("%s: %q", name, found)
	}
	return found[0]
}

func TestAnOfficesSheetsComeInUnedited(t *testing.T) {
	t.Parallel()
	villages, stations, staff := officeSheet(t, "villages"), officeSheet(t, "stations"), officeSheet(t, "staff")
	b, clerk := newOffice(t)
	m := moveIn(b, clerk, officeSheet(t, "roster"), villages, staff, stations)
	for kind, rows := range map[string]int{lists.ListVillages: 24, lists.ListStations: 9, lists.ListPeople: 14, lists.ListRosters: 34} {
		if l := listOfMove(b, m, kind); l.Totals.Rows != rows {
			t.Errorf("%+v", l)
		}
	}
	together := staffOf(b, clerk)
	for _, want := range []string{
		"李晓燕 13900002006 工作人员 duty_officer@枫桥镇 login",
		"王敏 13900002005 主任 leader@枫桥镇",
		"孟芳 13900002002 党委副书记、镇长 leader@双溪村 leader@大坞村 leader@杨柳村 leader@枫桥镇 leader@梅岭村 leader@石桥村 leader@竹园村",
		"袁静 13900002008 所长 justice_officer@司法所",
		"童建新 13900002014 主任、信访干事 petition_officer@枫桥镇 station_officer@社会事务办",
		"傅永刚  负责人 station_officer@自然资源所",
		"周波 13900001010 党组织书记 village_cadre@竹园村",
		"卫长林 13900001015 党组织书记 village_cadre@金竹村",
	} {
		if !slices.Contains(together, want) {
			t.Errorf("no %s", want)
		}
	}
	if len(together) != 24+14+2 || strings.Count(strings.Join(together, " "), "login") != 1 {
		t.Fatal(strings.Join(together, "\n"))
	}
	village := unitCalled(b, "白鹭村")
	const toCall = "[{白鹭村 0575-87001006} {赵永康（党组织书记） 13900001006} {方建国（联村领导） 139 0000 2001}]"
	if got := fmt.Sprint(b.Views.For(clerk).Contacts(village)); got != toCall {
		t.Error(got)
	}

	// A leader who gets a login does not make their villages look staffed.
	leader, _ := b.System.People.AccountByName("fangjianguo")
	_, err := b.System.People.ResetPassword(t.Context(), clerk, leader)
	if p := b.Ledger.Policy.Load(); err != nil || !p.Accounts[leader].Active() || p.Peopled(village) {
		t.Errorf("%v %+v", err, p.Accounts[leader])
	}
	b.Verify()

	// One file at a time, in another order, gives the same people.
	b, clerk = newOffice(t)
	moveIn(b, clerk, villages)
	moveIn(b, clerk, staff) // It brings the stations that it names.
	moveIn(b, clerk, stations)
	if apart := staffOf(b, clerk); !slices.Equal(apart, together) {
		t.Error(strings.Join(apart, "\n"))
	}
}

func TestOtherOfficesSheets(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ files, want []string }{
		"numbers behind names, and two secretaries of one name": {
			[]string{"村名,村支书及电话,主任手机,主任,包村领导\n甲溪村,张伟 13900000001,,空缺,刘洋（13900000009）\n乙溪村,张伟,13900000003,王芳,刘洋、何平\n"},
			[]string{"何平   leader@乙溪村 leader@枫桥镇", "刘洋 13900000009  leader@乙溪村 leader@枫桥镇 leader@甲溪村",
				"张伟  村支书 village_cadre@乙溪村", "张伟 13900000001 村支书 village_cadre@甲溪村", "王芳 13900000003 主任 village_cadre@乙溪村"}},
		"stations and staff in one sheet, with a committee and one login": {
			[]string{"单位,姓名,职务,联系电话,开通账号\n镇政府,刘洋,镇长,13900000009,是\n综治办,何平,干事,13900000008,\n" +
				"镇人民调解委员会,老杨,主任,13900000007,否\n司法所,老杨,调解员,13900000007,\n"},
			[]string{"何平 13900000008 干事 duty_officer@枫桥镇 station_officer@综治办", "刘洋 13900000009 镇长 leader@枫桥镇 login",
				"老杨 13900000007 主任 mediator@镇人民调解委员会"}},
		"posts that name their units": {
			[]string{"站所名称,负责人,联系电话\n派出所,沈浩,0575-87000001\n", "姓名,职务,手机\n沈浩,派出所所长,13900000001\n刘洋,副书记,13900000009\n"},
			[]string{"刘洋 13900000009 副书记 leader@枫桥镇", "沈浩 13900000001 派出所所长 station_officer@派出所"}},
		"a mobile number behind the unit's own": {
			[]string{"站所名称,负责人,办公电话,手机\n派出所,沈浩,87000001,13900000001\n", "村名,书记,联系电话,手机\n甲溪村,张伟,87000002,13900000002\n"},
			[]string{"张伟 13900000002 书记 village_cadre@甲溪村", "沈浩 13900000001 负责人 station_officer@派出所"}},
		"short numbers beside mobile numbers": {
			[]string{"村名,书记及电话,主任,主任手机\n甲溪村,张伟 13900000001/660001,王芳、何平,13900000002/660002、13900000003/660003\n",
				"姓名,职务,手机\n刘洋,副书记,13900000009/660009\n"},
			[]string{"何平 13900000003 主任 village_cadre@甲溪村", "刘洋 13900000009 副书记 leader@枫桥镇",
				"张伟 13900000001 书记 village_cadre@甲溪村", "王芳 13900000002 主任 village_cadre@甲溪村"}},
		"a role of the township, given at an office": {
			[]string{"站所名称\n党政办\n", "姓名,角色,单位\n何平,值班员,党政办\n"}, []string{"何平   duty_officer@枫桥镇"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, clerk := newOffice(t)
			var files [][]byte
			for _, file := range c.files {
				files = append(files, []byte(file))
			}
			moveIn(b, clerk, files...)
			got := slices.DeleteFunc(staffOf(b, clerk), func(line string) bool { return strings.HasPrefix(line, "李晓燕") })
			if !slices.Equal(got, c.want) {
				t.Errorf("%q", got)
			}
		})
	}
}

// TestAnImportAddsToKnownPeople: it widens no login's rights, and its undo takes back what it added.
func TestAnImportAddsToKnownPeople(t *testing.T) {
	t.Parallel()
	b, clerk := newOffice(t)
	moveIn(b, clerk, []byte("村名,书记,手机\n甲溪村,张伟,13900000001\n"), []byte("姓名,职务\n刘洋,镇长\n"))
	before := staffOf(b, clerk)
	job := bring(b, clerk, lists.ListPeople, "p.csv",
		"姓名,职务,单位,手机\n张伟,书记,甲溪村,13900000002\n刘洋,联村领导,甲溪村,13900000009\n李晓燕,镇长,枫桥镇,13900000003\n")
	want := []string{"刘洋 13900000009 镇长 leader@枫桥镇 leader@甲溪村", "张伟 13900000002 书记 village_cadre@甲溪村",
		"李晓燕 13900000003 镇长 duty_officer@枫桥镇 login"}
	if got := staffOf(b, clerk); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	_, err := b.UndoImport(t.Context(), clerk, job.ID)
	if got := staffOf(b, clerk); err != nil || !slices.Equal(got, before) {
		t.Errorf("%q %v", got, err)
	}
	b.Verify()
}
