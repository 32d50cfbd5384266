package node_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

//test:long
func TestSimilarCasesOfTheWholeCounty(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, envelope.Level)
	id := p.file(eaves, map[string]any{"agreed_amount": int64(1234500)})
	p.file("陈水根向骆建国借款，到期没有归还。", map[string]any{"title": "骆建国与陈水根纠纷", "typical": true})
	p.until("the digests do not arrive", func() bool { return len(p.digests("")) == 2 })
	beside := func(at *countyBox, who service.Caller, self string) []api.SimilarCase {
		p.search(at, who, "", "雨水") // It waits for the index.
		draft := map[string]any{"title": "骆建国与陈水根纠纷", "type": "0201", "facts": "邻居屋檐滴水，雨水冲坏了墙。"}
		out, err := at.Box.Similar(t.Context(), who, "mediation", draft, self)
		p.must(err)
		return out.Cases
	}
	p.settle()
	var digest string
	for at, who := range map[*countyBox]service.Caller{p.other: p.mediator, p.county: p.officer} {
		p.until("the digest does not stand alone", func() bool { return len(beside(at, who, "")) == 1 })
		c := beside(at, who, "")[0]
		if digest = c.Row.ID; !c.Digest || c.Amount != 1200000 || c.Year == 0 || c.Row.Custodian != townA || !strings.Contains(c.Terms, "1.2万") {
			t.Errorf("%+v", c)
		}
		p.namesNobody("a similar case", c)
	}
	if own := beside(p.owner, p.justice, ""); len(own) != 1 || own[0].Row.ID != id.String() || own[0].Amount != 1234500 {
		t.Errorf("the owner is offered %+v", own)
	}
	if own := beside(p.owner, p.justice, id.String()); len(own) > 0 {
		t.Errorf("beside the case itself stands %+v", own)
	}
	withheld, err := envelope.ParseRecordID(digest)
	p.must(err)
	_, err = p.owner.Box.Step(t.Context(), p.justice, withheld, "withhold", "", service.Input{})
	p.must(err)
	p.until("a withheld digest is still offered", func() bool { return len(beside(p.other, p.mediator, "")) == 0 })
}

func TestOnlyFittingArticlesAreOffered(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	const facts = "被邻居饲养的狗咬伤，到医院打了疫苗。"
	want := []string{"狗咬伤人怎么调", "《中华人民共和国民法典》第一千二百四十五条", "养犬条例第9条"}
	for _, title := range []string{want[1], want[2], "民法典第1222条", "民法典第286条", "试验法第1245条"} {
		w.report("leader", "reference", map[string]any{"title": title, "class": "law", "content": facts})
	}
	for title, content := range map[string]string{want[0]: "先打疫苗。依据《养犬条例》第八条、第九条。", "高空抛物怎么调": "问邻居。见民法典第286条。"} {
		w.report("leader", "reference", map[string]any{"title": title, "class": "manual", "type": "0599", "content": content})
	}
	bite := w.report("mediator", "mediation", map[string]any{"title": "赔偿纠纷", "type": "0599", "source": "application", "committee": panel,
		"facts": facts, "parties/0/name": "测试", "parties/0/role": "applicant"})
	w.search("mediator", service.SearchQuery{Text: "疫苗"}) // It waits for the index.
	beside, err := assembly.Of(w.node.Box).System.Search.SimilarCases(t.Context(), w.people["mediator"], bite.ID)
	var got []string
	for _, row := range beside.Library {
		got = append(got, row.Title)
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("offered %q, %v", got, err)
	}
}

func TestAnOldCaseIsFoundByItsDateAndMediator(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	fields := map[string]any{"title": "渗水", "type": "0201", "facts": "楼上渗水。", "source": "application", "committee": panel, "outcome": "oral",
		"assigned": []string{w.people["mediator"].User.String()}, "accepted_on": "2019-03-05", "former_mediators": "陈国平"}
	if _, err := w.node.Box.Create(t.Context(), w.people["duty"], "mediation", "import", service.Input{Fields: fields}); err != nil {
		t.Fatal(err)
	}
	for words, want := range map[string]bool{"2019-3-5": true, "2019年3月5日": true, "2019年3月": true, "陈国平": true, "2019年4月": false} {
		if found := w.search("mediator", service.SearchQuery{Text: words}); (found.Total == 1 && !found.Alike) != want {
			t.Errorf("%s finds %+v", words, found.Items)
		}
	}
}
