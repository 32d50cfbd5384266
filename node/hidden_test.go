package node_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// Words of which texts are made. No heading holds one.
var (
	said    = strings.Fields("采光 翻建 水渠 噪音 借条 树枝 漏水 彩礼 围墙 石料")
	persons = strings.Fields("王小明 单雄信 陈晓燕 赵四海")
	phones  = []string{phone, "13900005678"}
)

// written is what a test wrote into a record.
type written struct {
	record *domain.Record
	text   string
	names  string
	phone  string
}

// crowd is a town where random people write and ask.
type crowd struct {
	*town
	*rand.Rand
	all []*written
	now string // what most write of: it is no longer rare then
}

func oneOf[T any](c *crowd, list ...T) T { return list[c.IntN(len(list))] }

// words of a text; the first is in most of them, so that some searches find
// more than are judged one by one.
func (c *crowd) words(n int) string {
	out := make([]string, n)
	for i := range out {
		if out[i] = oneOf(c, append(said, said[0], said[0], said[0], said[0])...); c.now != "" && c.IntN(3) > 0 {
			out[i] = c.now
		}
	}
	return strings.Join(out, "，")
}

func (c *crowd) write() *written {
	w := &written{text: c.words(1) + "\n" + c.words(1+c.IntN(12)), names: oneOf(c, persons...), phone: oneOf(c, phones...)}
	title, content, _ := strings.Cut(w.text, "\n")
	village := oneOf(c, villageA, villageB)
	c.clock.ahead.Add(1) // equal times would leave their order open
	switch c.IntN(6) {
	case 0:
		w.record = c.report(
			"mediator",
			"mediation",
			map[string]any{"title": title, "facts": content, "type": oneOf(c, "0201", "01"), "source": "application",
				"committee": panel, "village": village, "restricted": oneOf(c, "", "minor"), "parties/0/name": w.names,
				"parties/0/role": "applicant", "parties/0/phone": w.phone},
		)
	case 1:
		w.record = c.report(
			oneOf(c, "duty", "cadre"),
			"petition",
			map[string]any{"title": title, "content": content, "channel": "visit", "class": oneOf(c, "suggestion", "accusation"),
				"village": village, "petitioners/0/name": w.names, "petitioners/0/phone": w.phone},
		)
	default:
		w.record = c.report(
			oneOf(c, "duty", "cadre", "other cadre", "grid"),
			"event",
			map[string]any{"title": title, "content": content, "type": "01",
				"village": village, "restricted": oneOf(c, "", "", "", "minor", "informer"), "people/0/name": w.names,
				"people/0/phone": w.phone},
		)
	}
	c.all = append(c.all, w)
	return w
}

// act takes a step on a matter that there is, and names it where the step
// was allowed.
func (c *crowd) act() *written {
	w := oneOf(c, c.all...)
	who, note := oneOf(c, "duty", "leader", "mediator"), c.words(1)
	org := oneOf(c, villageA, villageB, station, panel)
	to, targets := map[string]any{"to": org}, map[string]any{"targets": []string{org}}
	step, in := "note", service.Input{Note: note}
	switch c.IntN(7) {
	case 0:
		step, in = "accept", service.Input{}
	case 1:
		step, in = "dispatch", service.Input{Inputs: to}
	case 2:
		step, in = "copy", service.Input{Inputs: targets}
	case 3:
		step, in = "assist", service.Input{Inputs: targets}
	case 4:
		step, in = "reject", service.Input{Inputs: map[string]any{"reason": "refuse"}, Note: note}
	}
	view, err := c.node.Box.View(c.people[who], w.record.ID)
	var after *domain.Record
	if err == nil {
		after, err = c.node.Box.Step(c.t.Context(), c.people[who], w.record.ID, step, view.Version, in)
	}
	if err != nil {
		var refused *service.Refusal
		var wrong *service.InputError
		if !errors.As(err, &refused) && !errors.As(err, &wrong) && !errors.Is(err, service.ErrForbidden) &&
			!errors.Is(err, service.ErrNotFound) {
			c.t.Fatalf("%s by %s: %v", step, who, err)
		}
		return nil
	}
	w.record = after
	w.text += "\n" + in.Note
	return w
}

// destroy has an event erased that nobody has begun to work on, and that the
// desk sees.
func (c *crowd) destroy() int {
	at := slices.IndexFunc(c.all, func(w *written) bool {
		return w.record.Definition.ID == "event" && w.record.Text("restricted") == "" &&
			slices.Contains([]string{"reported", "accepted"}, w.record.State)
	})
	if at < 0 {
		return 0
	}
	c.erase(c.all[at].record.ID)
	gone := *c.all[at].record
	gone.Erased, gone.State = true, "filed_only"
	c.all[at].record = &gone
	return 1
}

// asker is somebody with one or two random grants.
func (c *crowd) asker() service.Caller {
	user := envelope.RecordID{9, 9}
	if c.IntN(2) == 0 {
		user = c.people[oneOf(c, "duty", "cadre", "other cadre", "grid", "mediator")].User
	}
	out := service.Caller{Subject: domain.Subject{User: user}, Lang: "zh"}
	for range 1 + c.IntN(2) {
		out.Grants = append(
			out.Grants,
			domain.Grant{
				Role:         oneOf(c, domain.Roles()...),
				Organisation: oneOf(c, township, township, villageA, villageB, station, panel, "330681"),
			},
		)
	}
	return out
}

// question is a search of one or two words, sometimes under a filter.
func (c *crowd) question() service.SearchQuery {
	q := service.SearchQuery{Limit: 50, Sort: oneOf(c, "relevance", "time")}
	for range 1 + c.IntN(2) {
		q.Text += " " + oneOf(
			c,
			said[0],
			said[0],
			oneOf(c, said...),
			oneOf(c, said...)[:len("采")],
			oneOf(c, persons...),
			oneOf(c, phones...),
			"枫源村",
			"枫园村",
		)
	}
	if c.IntN(3) == 0 {
		q.Only[service.FacetVillage] = oneOf(c, villageA, villageB)
	}
	if c.IntN(3) == 0 {
		q.Only[service.FacetKind] = oneOf(c, "event", "mediation", "petition")
	}
	return q
}

// readable scans the store: what the page of each record shows to somebody.
func (c *crowd) readable(who service.Caller) map[string]api.Record {
	out := map[string]api.Record{}
	for _, w := range c.all {
		view, err := c.node.Box.View(who, w.record.ID)
		if err == nil {
			out[view.ID] = view
		} else if !errors.Is(err, service.ErrNotFound) {
			c.t.Fatal(err)
		}
	}
	return out
}

// holds reports whether somebody may know that all words are in the record. The page says which texts and people they get.
func (w *written) holds(view api.Record, words string) bool {
	shown := fmt.Sprint(view.Title, view.Fields["content"].V, view.Fields["facts"].V)
	for _, e := range view.Timeline {
		if e.Note != nil {
			shown += fmt.Sprint(e.Note.V)
		}
	}
	knowsPeople := view.Sight == "team" && !view.Fields["people/0/name"].Hidden && !view.Fields["petitioners/0/name"].Hidden
	return !w.record.Erased && !slices.ContainsFunc(strings.Fields(words), func(word string) bool {
		text := view.Sight == "text" || view.Sight == "team"
		return !strings.Contains(view.Heading, word) && !(text && strings.Contains(w.text, word) && strings.Contains(shown, word)) &&
			!(knowsPeople && (strings.Contains(w.names, word) || w.phone == word))
	})
}

// compare holds one answer against the store.
func (c *crowd) compare(who service.Caller, q service.SearchQuery, out api.SearchResult) {
	c.t.Helper()
	seen := c.readable(who)
	want, counts := []string{}, map[string]map[string]int64{"kind": {}, "village": {}, "state": {}}
	for _, w := range c.all {
		r := w.record
		view, ok := seen[r.ID.String()]
		only := func(facet int, value string) bool { return q.Only[facet] == "" || q.Only[facet] == value }
		if ok && w.holds(view, q.Text) && only(service.FacetVillage, r.Text("village")) && only(service.FacetKind, r.Definition.ID) {
			want = append(want, r.ID.String())
			counts["kind"][r.Definition.ID]++
			counts["village"][r.Text("village")]++
			counts["state"][r.State]++
		}
	}
	complain := func(format string, args ...any) {
		c.t.Helper()
		c.t.Fatalf("%+v asks for %q within %q: "+format, append([]any{who.Grants, q.Text, q.Only}, args...)...)
	}
	for _, hit := range out.Items {
		if _, ok := seen[hit.Row.ID]; !ok {
			complain("%s is hidden and found", hit.Row.ID)
		}
	}
	if out.Instead != "" && !slices.ContainsFunc(c.all, func(w *written) bool {
		view, ok := seen[w.record.ID.String()]
		return ok && w.holds(view, out.Instead)
	}) {
		complain("%q is suggested, which only others have", out.Instead)
	}
	if out.Alike && len(want) == 0 {
		return // what merely resembles; that it may be seen is all there is to say
	}
	if out.Total != int64(len(want)) {
		complain("%d found, %d in the store", out.Total, len(want))
	}
	if len(out.Items) != min(len(want), q.Limit) ||
		slices.ContainsFunc(out.Items, func(h api.SearchHit) bool { return !slices.Contains(want, h.Row.ID) }) {
		complain("found %v of %v", found(out), want)
	}
	for facet, values := range counts {
		for _, f := range out.Facets[facet] {
			if values[f.Code] != f.Count {
				complain("%d of %s %s counted, %d in the store", f.Count, facet, f.Code, values[f.Code])
			}
		}
	}
}

// answers are all that somebody learns from the index, but for how far it
// is.
func (c *crowd) answers(who service.Caller, q service.SearchQuery) (api.SearchResult, string) {
	c.t.Helper()
	c.people["asker"] = who
	out := c.search("asker", q)
	told := out
	told.TookMS, told.IndexedTo, told.Head = 0, 0, 0
	parts := []any{told}
	draft := map[string]any{
		"title":           said[0] + said[1],
		"facts":           said[0] + "，" + said[1] + "，" + said[2],
		"content":         said[0] + "，" + said[1] + "，" + said[2],
		"village":         villageA,
		"type":            "01",
		"people/0/phone":  phone,
		"parties/0/phone": phone,
	}
	for _, kind := range []string{"event", "mediation"} {
		similar, err := c.node.Box.Similar(c.t.Context(), who, kind, draft, "")
		if err != nil {
			c.t.Fatal(err)
		}
		parts = append(parts, similar)
	}
	for _, hit := range out.Items[:min(len(out.Items), 2)] {
		id, err := envelope.ParseRecordID(hit.Row.ID)
		if err != nil {
			c.t.Fatal(err)
		}
		cases, err := assembly.Of(c.node.Box).System.Search.SimilarCases(c.t.Context(), who, id)
		if err != nil {
			c.t.Fatal(err)
		}
		same, err := assembly.Of(c.node.Box).System.Search.Duplicates(c.t.Context(), who, id)
		if err != nil {
			c.t.Fatal(err)
		}
		same.Items = slices.DeleteFunc(same.Items, func(d api.Duplicate) bool { return c.isTwin(who, hit.Row, d.Row) })
		parts = append(parts, cases, same)
	}
	raw, err := json.Marshal(parts)
	if err != nil {
		c.t.Fatal(err)
	}
	return out, remaining.ReplaceAllString(string(raw), "")
}

// isTwin reports whether a row is the one exception: a petition officer learns of a petitioner's unrestricted call, without its words.
func (c *crowd) isTwin(who service.Caller, of, row api.RecordRow) bool {
	isOfficer := slices.ContainsFunc(who.Grants, func(g domain.Grant) bool { return g.Role == domain.RolePetitionOfficer })
	if !isOfficer || of.Kind != "petition" || row.Kind != "event" || !row.Withheld || row.Title != "" {
		return false
	}
	id, err := envelope.ParseRecordID(row.ID)
	if err != nil {
		c.t.Fatal(err)
	}
	r, err := assembly.Of(c.node.Box).Ledger.Record(id)
	if err != nil {
		c.t.Fatal(err)
	}
	return !r.Has("restricted")
}

// remaining time of a clock is another one every minute.
var remaining = regexp.MustCompile(`"clock":{[^{}]*},?`)

// difference shows where two answers part.
func difference(a, b string) string {
	at := 0
	for at < min(len(a), len(b)) && a[at] == b[at] {
		at++
	}
	from := max(at-200, 0)
	return a[from:min(at+200, len(a))] + "\n" + b[from:min(at+200, len(b))]
}

// TestWhatIsHiddenDoesNotExist (I23): random people write, act and ask.
// Every answer is what a scan of the store gives for that person; and where
// all that was written and done since is hidden from them, every answer is
// what it was, to the letter: hits, their order, counts, facets, what may
// have been meant, similar matters and why.
//
//test:long
func TestWhatIsHiddenDoesNotExist(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	c := &crowd{town: newTown(t), Rand: scale.Rand(t)}
	for range 240 {
		c.write()
	}
	const rounds, askers = 20, 6
	unchanged, hits, many, steps, destroyed := 0, 0, 0, 0, 0
	for range rounds {
		destroyed += c.destroy()
		who, asked, told := [askers]service.Caller{}, [askers]service.SearchQuery{}, [askers]string{}
		seen := [askers]map[string]api.Record{}
		for i := range who {
			who[i], asked[i] = c.asker(), c.question()
			seen[i] = c.readable(who[i])
			_, told[i] = c.answers(who[i], asked[i])
		}
		c.now = oneOf(c, said...)
		touched := []*written{c.write()}
		for range c.IntN(25) {
			touched = append(touched, c.write())
		}
		for range 4 {
			w := c.act()
			if w == nil {
				continue
			}
			touched, steps = append(touched, w), steps+1
		}
		for i := range who {
			out, now := c.answers(who[i], asked[i])
			c.compare(who[i], asked[i], out)
			hits += len(out.Items)
			if out.Total > 200 {
				many++
			}
			after := c.readable(who[i])
			if slices.ContainsFunc(touched, func(w *written) bool {
				id := w.record.ID.String()
				return seen[i][id].ID != "" || after[id].ID != ""
			}) {
				continue
			}
			if unchanged++; now != told[i] {
				t.Fatalf("%+v asks for %q again, and what was hidden shows:\n%s", who[i].Grants, asked[i].Text, difference(told[i], now))
			}
		}
	}
	t.Logf(
		"%d records, %d steps, %d hits, %d answers with nothing new to see, %d of more than are judged",
		len(c.all),
		steps,
		hits,
		unchanged,
		many,
	)
	if hits < rounds || unchanged < rounds/2 || steps == 0 || destroyed == 0 {
		t.Error("too few to prove anything")
	}
}
