package registers_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const callersVillage = fixture.Fengqiao + "201"

// newTownship founds a box with 24 villages and some stations, in which nobody has entered anything else.
func newTownship(t *testing.T, stations string) *apptest.Box {
	t.Helper()
	var units []lists.Division
	for i := range 24 {
		units = append(units, lists.Division{Code: fmt.Sprint(fixture.Fengqiao, 201+i), Name: fmt.Sprintf("第%d村", i+1),
			Level: domain.LevelVillage, Parent: fixture.Fengqiao})
	}
	for i, name := range strings.Fields(stations) {
		units = append(units, lists.Division{Code: fmt.Sprintf("%s-S%02d", fixture.Fengqiao, i+1), Name: name,
			Level: domain.LevelStation, Parent: fixture.Fengqiao})
	}
	desk := map[string]domain.Grant{"duty": {Role: domain.RoleDutyOfficer, Organisation: fixture.Fengqiao}}
	return apptest.NewFrom(t, time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC),
		fixture.Spec{Organisation: fixture.Fengqiao, Name: "枫桥镇", Divisions: fixture.Divisions(units...), Accounts: fixture.Accounts(desk)})
}

// call is what the call form proposes first. The caller's village is 村.
type call struct{ typ, topic, unit string }

func proposedFor(b *apptest.Box, fields map[string]any) (c call) {
	fields["village"] = callersVillage
	got := apptest.Call[registers.DraftProposals](b, "duty", "proposeForDraft", "", api.SimilarInput{Kind: "event", Fields: fields})
	if got.Type != nil {
		c.typ = got.Type.Value
	}
	if got.Topic != nil {
		c.topic = got.Topic.Text
	}
	if len(got.Units) > 0 {
		if c.unit = got.Units[0].Unit; got.Units[0].Values["to"] == callersVillage {
			c.unit = "村"
		}
	}
	return c
}

func TestEverydayCallsOnANewBox(t *testing.T) {
	t.Parallel()
	expectCalls(t, "calls.tsv", 95, "派出所 司法所 综合行政执法队 城建办 农业农村办 社会事务办 便民服务中心 市场监管所 应急管理办 卫生院")
}

func TestUnseenCallsOnANewBox(t *testing.T) {
	t.Parallel()
	expectCalls(t, "unseen.tsv", 80, "派出所 司法所 综合行政执法队 村镇建设办 农业农村办 社会事务办 市场监管所 卫生院 供电所")
}

// expectCalls types each call of a file into the description, leaves the subject empty, and wants a percentage of them to fit.
func expectCalls(t *testing.T, name string, share int, stations string) {
	t.Helper()
	b := newTownship(t, stations)
	file, err := os.ReadFile("testdata/" + name)
	fixture.Must(t, err)
	calls, fitting := 0, 0
	for line := range strings.Lines(string(file)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		columns := strings.Split(line, "\t")
		if len(columns) != 3 {
			t.Fatalf("%q does not have three columns", line)
		}
		got := proposedFor(b, map[string]any{"content": columns[0]})
		isUnit := func(want string) bool { return want == got.unit || want != "村" && strings.Contains(got.unit, want) }
		topics, units := strings.Fields(columns[1]), strings.Fields(columns[2])
		if calls++; got.typ != "" && slices.Contains(topics, got.topic) && slices.ContainsFunc(units, isUnit) {
			fitting++
		} else {
			t.Logf("%s: got %v, want %s and %s", columns[0], got, columns[1], columns[2])
		}
	}
	if t.Logf("%d of %d calls fit", fitting, calls); calls == 0 || 100*fitting < share*calls {
		t.Errorf("fewer than %d%% fit", share)
	}
}

func TestStationsAreFoundByTheirUsualNames(t *testing.T) {
	t.Parallel()
	for stations, want := range map[string]map[string]string{
		"枫桥派出所 执法中队 村镇建设办 农办 民政办 国土所 供电所 水利站 劳动保障所": {
			"路灯不亮": "村镇建设办", "占道经营": "执法中队", "停电": "供电所", "灌溉": "水利站", "欠薪": "劳动保障所", "滑坡": "国土所",
			"低保": "民政办", "化肥": "农办", "被偷": "派出所", "医保": "劳动保障所", "村务": "村", "打预防针": "民政办", "律师": "村"},
		"城管中队 农业服务中心 自然资源和规划所 安监站 党群服务中心 市监所 平安法治办": {
			"路灯不亮": "城管中队", "灌溉": "农业服务中心", "征地": "自然资源和规划所", "灭火器过期": "安监站", "医保": "党群服务中心",
			"退货": "市监所", "欠薪": "平安法治办", "有件事说一下": "村"},
	} {
		b := newTownship(t, stations)
		for title, unit := range want {
			if got := proposedFor(b, map[string]any{"title": title}); got.unit != unit {
				t.Errorf("%s goes to %q, want %s", title, got.unit, unit)
			}
		}
	}
}

func TestATownshipChangesTheShippedList(t *testing.T) {
	t.Parallel()
	b := newTownship(t, "城建办 执法队 供电所")
	expect := func(when string, fields map[string]any, want call) {
		t.Helper()
		if got := proposedFor(b, fields); got != want {
			t.Errorf("%s: got %v, want %v", when, got, want)
		}
	}
	lamp := map[string]any{"title": "祠堂那盏灯坏了"}
	expect("as shipped", lamp, call{"01", "路灯", "城建办"})
	expect("with a chosen topic", map[string]any{"title": "祠堂那盏灯坏了", "topic": "power"}, call{"01", "供电", "供电所"})

	apptest.Call[registers.ShippedDuties](b, "duty", "switchShippedDuty", "", registers.DutySwitch{Topic: "lights", Off: true})
	expect("turned off", lamp, call{"", "路灯", "村"})
	apptest.Call[registers.ShippedDuties](b, "duty", "switchShippedDuty", "", registers.DutySwitch{Topic: "lights"})
	expect("turned on again", lamp, call{"01", "路灯", "城建办"})

	const enforcement, power = fixture.Fengqiao + "-S02", fixture.Fengqiao + "-S03"
	fixture.Must(t, enter(b, "duty", "duty_item", map[string]any{"title": "路灯", "types": []any{"05"}, "lead": enforcement}))
	expect("replaced", lamp, call{"05", "路灯", "执法队"})
	all := apptest.Call[registers.ShippedDuties](b, "duty", "listShippedDuties", "", nil).Items
	row := all[slices.IndexFunc(all, func(d registers.ShippedDuty) bool { return d.Topic == "lights" })]
	if !row.Replaced || row.Lead != enforcement {
		t.Errorf("the list shows %+v", row)
	}

	fixture.Must(t, enter(b, "duty", "duty_item", map[string]any{"title": "园区", "types": []any{"99"}, "words": "园区", "lead": power}))
	expect("by the township's own word", map[string]any{"title": "园区的路全是坑"}, call{"99", "道路桥梁", "供电所"})
}
