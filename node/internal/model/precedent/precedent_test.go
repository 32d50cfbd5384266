package precedent_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/lib/classify"
	"github.com/fengqiao/fengqiao/node/internal/model/precedent"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const police, otherVillage = fixture.Fengqiao + "-S08", fixture.Fengqiao + "291"

type fields = map[string]any

// township is a box whose desk has a history.
type township struct{ *apptest.Box }

func newTownship(t *testing.T, matters int) township {
	t.Parallel()
	b := township{apptest.New(t)}
	if _, err := b.ImportDivisions(t.Context(), []lists.Division{
		{Code: police, Name: "枫桥派出所", Level: domain.LevelStation, Parent: fixture.Fengqiao},
		{Code: otherVillage, Name: "乐山村", Level: domain.LevelVillage, Parent: fixture.Fengqiao},
	}); err != nil {
		t.Fatal(err)
	}
	for i := range matters {
		if i%2 == 0 {
			b.closed(fields{"title": "申请法律咨询", "type": "06"}, "station", fixture.Station)
		} else {
			b.closed(fields{"title": "村口路灯不亮", "type": "01", "village": fixture.Village}, "cadre", fixture.Village)
		}
	}
	b.Advance(time.Minute)
	return b
}

func to(unit string) matter.Input { return matter.Input{Inputs: fields{"to": unit}} }

// closed takes an event through a unit to its end.
func (b township) closed(f fields, who, unit string) *domain.Record {
	b.Time.Add(time.Second)
	return b.finish(b.Take("duty", b.MustCreate("duty", "event", "register", f), "dispatch", to(unit)), who)
}

func (b township) finish(r *domain.Record, who string) *domain.Record {
	r = b.Take(who, b.Take(who, r, "sign", matter.Input{}), "resolve", matter.Input{Fields: fields{"result": "已处理"}})
	return b.Take("duty", b.Take("duty", r, "verify", matter.Input{}), "close", matter.Input{})
}

func (b township) filed(f fields) *domain.Record {
	return b.Take("duty", b.MustCreate("duty", "event", "register", f), "file_only", matter.Input{})
}

func (b township) draft(who string, f fields) registers.DraftProposals {
	return apptest.Call[registers.DraftProposals](b.Box, who, "proposeForDraft", "", api.SimilarInput{Kind: "event", Fields: f})
}

func (b township) learnedFrom() int {
	if learned := b.draft("duty", fields{}).Learned; learned != nil {
		return learned.Matters
	}
	return 0
}

func unitsOf(items []registers.Proposal) string {
	var names []string
	for _, item := range items {
		if names = append(names, item.Unit); item.Unsure {
			names[len(names)-1] += "?"
		}
	}
	return strings.Join(names, " ")
}

func TestLearnsWhenThereIsEnoughAndThenEachNight(t *testing.T) {
	b := newTownship(t, classify.FewestExamples-1)
	advice := fields{"title": "申请法律咨询"}
	b.MustCreate("duty", "event", "register", fields{"title": "还没有办结", "type": "01"})
	b.filed(fields{"title": "受到保护", "type": "01", "restricted": "minor"})
	b.Advance(time.Minute)
	if got := b.draft("duty", advice); got.Learned != nil || len(got.Units) != 1 || got.Units[0].Reason != "提到“法律咨询”" {
		t.Fatalf("with too little history: %+v", got)
	}
	// The unit that returned a matter is not the one that is learned.
	r := b.Take("duty", b.MustCreate("duty", "event", "register", fields{"title": "申请法律咨询", "type": "06"}), "dispatch", to(fixture.Village))
	r = b.Take("cadre", r, "return", matter.Input{Inputs: fields{"reason": b.FirstCode("return_reason")}, Note: "不归我们管"})
	b.finish(b.Take("duty", r, "dispatch", to(fixture.Station)), "station")
	b.Advance(time.Minute)
	got := b.draft("duty", advice)
	if got.Type == nil || got.Type.Value != "06" || unitsOf(got.Units) != "司法所" || len(got.Learned.Units.Choices[0].Cases) != 2 ||
		*got.Learned.Units.Rate != (precedent.HitRate{Tried: 20, First: 20, AmongThree: 20, Sure: 20, SureRight: 20}) {
		t.Fatalf("with enough history: %+v %+v", got, got.Learned)
	}
	b.filed(fields{"title": "新的一件", "type": "01"})
	if b.Advance(15 * time.Hour); b.learnedFrom() != 100 { // It is past midnight, but not yet two o'clock.
		t.Errorf("before the night's learning, %d matters", b.learnedFrom())
	}
	if b.Advance(2 * time.Hour); b.learnedFrom() != 101 {
		t.Errorf("after it, %d matters", b.learnedFrom())
	}
	b.ImportTwoRows("event", "事件名称,事件大类\n旧的一件,民生服务\n旧的另一件,民生服务\n")
	if b.Advance(time.Minute); b.learnedFrom() != 103 {
		t.Errorf("after an import, %d matters", b.learnedFrom())
	}
	b.Stop()
	if b.Start(); b.learnedFrom() != 103 {
		t.Errorf("after a start, %d matters", b.learnedFrom())
	}
}

func TestHistoryJoinsTheResponsibilityList(t *testing.T) {
	b := newTownship(t, 110)
	b.MustCreate("duty", "duty_item", "", fields{"title": "咨询", "types": []any{"05"}, "words": "咨询", "lead": police})
	b.MustCreate("duty", "duty_item", "", fields{"title": "火情", "types": []any{"07"}, "words": "起火", "lead": police})
	for _, c := range []struct {
		draft      fields
		typ, units string
	}{
		{fields{"title": "申请法律咨询"}, "06", "司法所 派出所"},
		{fields{"title": "张建国申请法律咨询13800001234"}, "06", "司法所 派出所"},
		{fields{"title": "养老保险的政策咨询"}, "05", "派出所 司法所?"},
		{fields{"title": "村口路灯不亮", "village": otherVillage}, "01", "乐山村"},
		{fields{"title": "村口路灯不亮"}, "01", ""},
		{fields{"title": "申请法律咨询时有人打架"}, "03", "派出所 司法所"},
		{fields{"title": "申请法律咨询", "place": "有人持刀"}, "03", "派出所 司法所"},
		{fields{"title": "申请法律咨询", "place": "起火"}, "07", "派出所 司法所"},
		{fields{"title": "申请法律咨询", "urgency": "emergency"}, "06", "派出所 司法所"},
		{fields{"title": "申请法律咨询", "restricted": "informer"}, "05", ""},
		{fields{"title": "甲乙来电"}, "", ""},
	} {
		got, typ := b.draft("duty", c.draft), ""
		if got.Type != nil {
			typ = got.Type.Value
		}
		if typ != c.typ || unitsOf(got.Units) != c.units {
			t.Errorf("%v: type %q and %q, want %q and %q", c.draft, typ, unitsOf(got.Units), c.typ, c.units)
		}
	}

	// A report that arrives gets the same, and only a sure unit becomes the button of its row.
	for title, want := range map[string]string{"申请使用会场举办一次聚会": "", "申请法律咨询": fixture.Station} {
		r := b.NewEvent("grid", title)
		query := map[string]string{"record": r.ID.String(), "asks": "to"}
		saved, err := apptest.Read[registers.ProposalList](b.Box, "duty", "listProposals", query)
		if err != nil || saved.Learned.Types.Choices[0].Value != "06" || saved.Items[0].Unsure != (want == "") {
			t.Fatalf("%s: %+v, %v", title, saved, err)
		}
		found, _, err := b.Views.Find(b.People["duty"], view.Query{}, r.ID)
		v := b.Views.For(b.People["duty"])
		unit, failed := precedent.LikelyUnit.Of(app.New(v.Box))(t.Context(), v)(found)
		if err != nil || failed != nil || unit.Code != want {
			t.Errorf("%s: the row sends it to %q: %v, %v", title, unit.Code, err, failed)
		}
	}

	// The village's cadre may open the matters about lamps alone, and a locked screen shows no titles.
	for title, want := range map[string]int{"村口路灯不亮": 2, "申请法律咨询": 0} {
		got := b.draft("cadre", fields{"title": title}).Learned
		if len(got.Types.Choices[0].Cases) != want || len(got.Units.Choices) > 0 {
			t.Errorf("%s, to the cadre: %+v", title, got)
		}
	}
	away := b.People["duty"]
	away.Away = true
	b.People = fixture.People{"away": away}
	if got := b.draft("away", fields{"title": "村口路灯不亮"}).Learned; len(got.Types.Choices[0].Cases) > 0 {
		t.Errorf("on a locked screen: %+v", got)
	}
}

func TestRestrictedAndErasedMattersAreForgotten(t *testing.T) {
	b := newTownship(t, 0)
	for i := range classify.FewestExamples {
		b.filed(fields{"title": []string{"村口路灯不亮", "申请法律咨询"}[i%2], "type": []string{"01", "06"}[i%2]})
	}
	// A closed matter is reopened before it can be restricted.
	amend := func(r *domain.Record, f fields) *domain.Record {
		r = b.Take("duty", r, "call_back", matter.Input{Inputs: fields{"reason": "incomplete"}, Note: "回访"})
		return b.Take("duty", r, "amend", matter.Input{Inputs: fields{"reason": "typo"}, Fields: f})
	}
	for name, end := range map[string]func(*domain.Record){
		"restricted": func(r *domain.Record) {
			r = amend(r, fields{"restricted": "minor", "assigned": []any{b.UserID("duty"), b.UserID("station")}})
			b.finish(b.Take("duty", r, "dispatch", to(fixture.Station)), "station")
		},
		"accusing": func(r *domain.Record) {
			amend(r, fields{"restricted": "informer", "accused": []any{b.UserID("station")}, "assigned": []any{b.UserID("duty")}})
		},
		"erased": func(r *domain.Record) { b.EraseNow(r) },
	} {
		r := b.closed(fields{"title": "蜂箱被挪", "type": "03"}, "station", fixture.Station)
		b.Advance(24 * time.Hour)
		speaks := func() bool {
			answer, err := json.Marshal(b.draft("duty", fields{"title": "蜂箱被挪"}))
			if err != nil {
				t.Fatal(err)
			}
			return slices.ContainsFunc([]string{"蜂箱", r.ID.String(), `"03"`}, func(s string) bool { return strings.Contains(string(answer), s) })
		}
		if !speaks() || b.learnedFrom() != 101 {
			t.Fatalf("%s: the matter was not learned", name)
		}
		if end(r); speaks() {
			t.Errorf("%s: the matter is still a reason", name)
		}
		if b.Advance(time.Minute); b.learnedFrom() != 100 {
			t.Errorf("%s: a minute later the model has %d matters", name, b.learnedFrom())
		}
	}
}
