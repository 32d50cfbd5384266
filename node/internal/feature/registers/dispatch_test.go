package registers_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestDispatchProposals: a draft gets the same units as the saved matter, each once and with a reason, and a type from its words.
func TestDispatchProposals(t *testing.T) {
	t.Parallel()
	const police, enforcement = fixture.Fengqiao + "-S08", fixture.Fengqiao + "-S09"
	b := apptest.New(t)
	if _, err := b.ImportDivisions(t.Context(), []lists.Division{
		{Code: police, Name: "枫桥派出所", Level: domain.LevelStation, Parent: fixture.Fengqiao},
		{Code: enforcement, Name: "枫桥镇综合执法队", Level: domain.LevelStation, Parent: fixture.Fengqiao},
	}); err != nil {
		t.Fatal(err)
	}
	for _, item := range []map[string]any{
		{"title": "路灯", "types": []any{"01"}, "words": "路灯", "lead": enforcement},
		{"title": "噪音", "types": []any{"01"}, "words": "噪音", "lead": enforcement},
		{"title": "邻里纠纷", "types": []any{"02"}, "words": "邻居", "lead": fixture.Station},
		{"title": "山林火情", "types": []any{"07"}, "words": "火", "lead": enforcement},
	} {
		if err := enter(b, "duty", "duty_item", item); err != nil {
			t.Fatal(err)
		}
	}
	names := func(items []registers.Proposal) (out []string) {
		for _, item := range items {
			if out = append(out, item.Unit); item.Reason == "" {
				t.Errorf("%s is proposed without a reason", item.Unit)
			}
		}
		return out
	}
	draft := func(fields map[string]any) registers.DraftProposals {
		return apptest.Call[registers.DraftProposals](b, "duty", "proposeForDraft", "", api.SimilarInput{Kind: "event", Fields: fields})
	}
	for _, c := range []struct {
		title, urgency, typ string
		units               []string
	}{
		{"邻居吵架要动手", "urgent", "02", []string{"派出所", "司法所"}},
		{"两个摊主吵架", "urgent", "02", []string{"派出所", "司法所"}},
		{"两个摊主吵架", "normal", "02", []string{"司法所"}},
		{"吵架，没有动手", "normal", "02", []string{"司法所"}},
		{"街上有人持刀", "normal", "03", []string{"派出所"}},
		{"钱芳被老公打了，躲在娘家", "normal", "03", []string{"派出所"}},
		{"酒后把七岁儿子打得浑身是伤", "normal", "03", []string{"派出所"}},
		{"隔壁在打孩子", "normal", "03", []string{"派出所"}},
		{"阿婆被儿媳虐待", "normal", "03", []string{"派出所"}},
		{"前夫天天跟踪她", "normal", "03", []string{"派出所"}},
		{"留守儿童需要书包", "normal", "01", nil},
		{"路灯坏了还有噪音", "normal", "01", []string{"综合执法队"}},
		{"老人要动手术", "urgent", "", nil},
		{"邻居家的路灯", "normal", "01", []string{"综合执法队", "司法所"}},
		{"火锅店", "normal", "", []string{"综合执法队"}},
	} {
		fields := map[string]any{"title": c.title, "urgency": c.urgency}
		got, typ := draft(fields), ""
		if got.Type != nil {
			typ = got.Type.Value
		}
		units := names(got.Units)
		if c.typ == "" { // Entries that fit equally have no order.
			slices.Sort(units)
			slices.Sort(c.units)
		}
		if typ != c.typ || !slices.Equal(units, c.units) {
			t.Errorf("%s (%s): type %q and %q, want %q and %q", c.title, c.urgency, typ, units, c.typ, c.units)
		}
		if typ == "" {
			continue
		}
		fields["type"], fields["scale"] = typ, "01"
		r, err := b.Create(t.Context(), b.People["duty"], "event", "register", matter.Input{Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		saved, err := apptest.Read[registers.ProposalList](b, "duty", "listProposals", map[string]string{"record": r.ID.String(), "asks": "to"})
		if err != nil || !slices.Equal(names(saved.Items), c.units) {
			t.Errorf("%s, saved: %q, %v", c.title, names(saved.Items), err)
		}
	}
	for _, accusation := range []map[string]any{
		{"title": "村干部动手打人", "restricted": "informer"},
		{"title": "举报执法队的人修路灯吃回扣"}, // The officer has not answered the form's question yet.
	} {
		if got := draft(accusation); len(got.Units) > 0 {
			t.Errorf("%v: units are proposed for an accusation: %q", accusation, names(got.Units))
		}
	}
}

func TestEmergencyIsNeverProposedForTheServiceCounter(t *testing.T) {
	t.Parallel()
	const counter, rescue = fixture.Fengqiao + "-S08", fixture.Fengqiao + "-S09"
	b := apptest.New(t)
	if _, err := b.ImportDivisions(t.Context(), []lists.Division{
		{Code: counter, Name: "便民服务中心", Level: domain.LevelStation, Parent: fixture.Fengqiao},
		{Code: rescue, Name: "应急管理站", Level: domain.LevelStation, Parent: fixture.Fengqiao},
	}); err != nil {
		t.Fatal(err)
	}
	if err := enter(b, "duty", "duty_item", map[string]any{"title": "医保", "types": []any{"01"}, "words": "医保", "lead": counter}); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ who, step, title, urgency, want string }{
		{"duty", "register", "医保怎么报销", "normal", counter},
		{"duty", "register", "老人晕倒，没有医保", "emergency", rescue},
		{"grid", "report", "有人触电倒地不动了，快来救人", "normal", rescue}, // Its alarm waits for the desk.
	} {
		fields := map[string]any{"title": c.title, "content": c.title, "type": "01", "scale": "01", "urgency": c.urgency}
		r := b.MustCreate(c.who, "event", c.step, fields)
		b.RunUntilIdle()
		saved, err := apptest.Read[registers.ProposalList](b, "duty", "listProposals", map[string]string{"record": r.ID.String(), "asks": "to"})
		if err != nil {
			t.Fatal(err)
		}
		all := [][]registers.Proposal{saved.Items}
		if c.who == "duty" {
			in := api.SimilarInput{Kind: "event", Fields: fields}
			all = append(all, apptest.Call[registers.DraftProposals](b, "duty", "proposeForDraft", "", in).Units)
		}
		for _, items := range all {
			if len(items) != 1 || items[0].Values["to"] != c.want {
				t.Errorf("%s: %+v, want %s alone", c.title, items, c.want)
			}
		}
	}
}

func TestDangerToLifeIsNotProposedByAnEverydayType(t *testing.T) {
	t.Parallel()
	const farming, rescue = fixture.Fengqiao + "-S08", fixture.Fengqiao + "-S09"
	b := apptest.New(t)
	if _, err := b.ImportDivisions(t.Context(), []lists.Division{
		{Code: farming, Name: "农业农村办", Level: domain.LevelStation, Parent: fixture.Fengqiao},
		{Code: rescue, Name: "应急管理站", Level: domain.LevelStation, Parent: fixture.Fengqiao},
	}); err != nil {
		t.Fatal(err)
	}
	if err := enter(b, "duty", "duty_item", map[string]any{"title": "河道", "types": []any{"01"}, "words": "河道", "lead": farming}); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ title, urgency, want string }{
		{"房屋被泥石流冲倒，一人被埋，一人被困", "normal", rescue},
		{"两位老人被困二楼，水已到腰", "emergency", rescue},
		{"全村停水", "emergency", farming},
		{"有人被困在河道中间", "emergency", farming}, // by the township's own keyword
	} {
		r := b.MustCreate("grid", "event", "report", map[string]any{"title": c.title, "content": c.title, "type": "01", "urgency": c.urgency})
		b.RunUntilIdle()
		got, err := apptest.Read[registers.ProposalList](b, "duty", "listProposals", map[string]string{"record": r.ID.String(), "asks": "to"})
		if err != nil || len(got.Items) == 0 || got.Items[0].Values["to"] != c.want {
			t.Errorf("%s: %+v, %v; want %s first", c.title, got.Items, err, c.want)
		}
	}
}

func TestAVillageIsNotProposedForACallAboutItsPeople(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for title, proposed := range map[string]bool{"村口的垃圾没人清": true, "村口的垃圾是村书记倒的": false} {
		fields := map[string]any{"title": title, "type": "01", "village": fixture.Village}
		draft := apptest.Call[registers.DraftProposals](b, "duty", "proposeForDraft", "", api.SimilarInput{Kind: "event", Fields: fields})
		query := "step=dispatch&asks=to&record=" + b.MustCreate("duty", "event", "register", fields).ID.String()
		saved := apptest.Call[registers.ProposalList](b, "duty", "listProposals", query, nil)
		for _, items := range [][]registers.Proposal{draft.Units, saved.Items} {
			if slices.ContainsFunc(items, func(p registers.Proposal) bool { return p.Values["to"] == fixture.Village }) != proposed {
				t.Errorf("%s: %+v", title, items)
			}
		}
	}
}
