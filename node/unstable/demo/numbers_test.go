package demo

import (
	"regexp"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// printedNumber is whatever stands alone in an element of a paper, or after a colon, and has the look of a number: a year in brackets,
// or capitals and at least six digits without any Chinese.
var printedNumber = regexp.MustCompile(`[>：]([\p{Han}]*[〔（]\d{4}[〕）][^<\s，。]*号(?:之[^<\s])?|[\w·-]*[A-Z][\w·-]*\d{4}[\w·-]*)\s*<`)

// printedNumbersFindTheirMatters prints every paper of the demo's matters, and searches for each number on them.
func printedNumbersFindTheirMatters(t *testing.T, dir string, clock *pastClock) {
	n, err := node.New(node.Options{Dir: dir, Clock: clock})
	must(t, err)
	defer func() { must(t, n.Close()) }()
	forms, digits := map[string]int{}, regexp.MustCompile(`\d+`)
	for _, name := range []string{"duty", "justice"} {
		c, _ := n.Box.CallerByName(name)
		for q := (service.Query{Limit: 200}); ; {
			page, err := n.Box.Records(t.Context(), c, q)
			must(t, err)
			for _, f := range page.Items {
				if f.Record.Erased { // It has left the index.
					continue
				}
				for _, number := range numbersOnPapers(t, n.Box, c, f.Record) {
					forms[digits.ReplaceAllString(number, "0")]++
					expectFound(t, n.Box, c, number, f.Record)
				}
			}
			if q.Cursor = page.Next; q.Cursor == "" {
				break
			}
		}
	}
	if forms["枫调卷〔0〕0号"] == 0 || forms["0-TJ·0-D0-0"] == 0 || len(forms) < 10 {
		t.Errorf("the papers have only these forms of numbers: %v", forms)
	}
	c, _ := n.Box.CallerByName("justice")
	cases, err := n.Box.Records(t.Context(), c, service.Query{Kinds: []string{"mediation"}, State: "archived", Limit: 1})
	must(t, err)
	var handoff struct{ ID string }
	must(t, n.Box.Call(t.Context(), c, "handOff", map[string]string{"record": cases.Items[0].Record.ID.String()},
		map[string]string{"to": "court", "office": "人民法院", "why": "司法确认"}, &handoff))
	expectFound(t, n.Box, c, handoff.ID, cases.Items[0].Record)
}

func numbersOnPapers(t *testing.T, box *service.Box, c service.Caller, r *domain.Record) (out []string) {
	shown, err := box.View(c, r.ID)
	must(t, err)
	for _, paper := range shown.Papers {
		page, err := box.Paper(c, r.ID, paper.ID)
		must(t, err)
		for _, m := range printedNumber.FindAllSubmatch(page, -1) {
			out = append(out, string(m[1]))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(append(out, shown.Aliases...))))
}

func expectFound(t *testing.T, box *service.Box, c service.Caller, number string, r *domain.Record) {
	ledger := assembly.Of(box).Ledger
	must(t, ledger.Sync(t.Context()))
	head, err := ledger.Head()
	must(t, err)
	fixture.Until(t, "the index stays behind", func() bool { return assembly.Of(box).System.Search.Finder.WaitFor(t.Context(), head) })
	out, err := box.Search(t.Context(), c, service.SearchQuery{Text: number})
	must(t, err)
	if out.Alike || !slices.ContainsFunc(out.Items, func(h api.SearchHit) bool { return h.Row.ID == r.ID.String() }) {
		t.Errorf("%s is printed for %s, which is %s, and finds %+v", number, r.Number, r.State, out)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
