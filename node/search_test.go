package node_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/internal/testkit/whole"
	"github.com/fengqiao/fengqiao/node/service"
)

const (
	phone    = "13800001234"
	idcard   = "330681199001011237"
	villageA = township + "290"
	villageB = township + "291"
	station  = township + "-S01"
	panel    = township + "-C01"
)

// town is a founded box with people of every business role.
type town struct {
	t      *testing.T
	node   *node.Node
	dir    string
	clock  laterClock
	people map[string]service.Caller
}

func newTown(t *testing.T) *town {
	t.Helper()
	w := &town{t: t}
	w.dir, w.people = fixture.Clone(t, "town", func(dir string) fixture.People { return foundTown(t, dir) })
	var err error
	if w.node, err = node.New(node.Options{Dir: w.dir, Clock: &w.clock}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.close)
	return w
}

func foundTown(t *testing.T, dir string) map[string]service.Caller {
	t.Helper()
	w := &town{t: t, people: map[string]service.Caller{}}
	w.node, w.people["duty"], _ = founded(t, dir)
	defer w.close()
	_, err := w.node.Box.ImportDivisions(t.Context(), []service.Division{
		{
			Code:  "330681",
			Name:  "诸暨市",
			Level: domain.LevelCounty,
		}, {Code: township, Name: "枫桥镇", Level: domain.LevelTownship, Parent: "330681", Abbr: "枫"},
		{
			Code:   villageA,
			Name:   "枫源村",
			Level:  domain.LevelVillage,
			Parent: township,
		}, {Code: villageB, Name: "新择湖村", Level: domain.LevelVillage, Parent: township},
		{
			Code:   station,
			Name:   "司法所",
			Level:  domain.LevelStation,
			Parent: township,
		}, {Code: panel, Name: "调委会", Level: domain.LevelCommittee, Parent: township, Abbr: "枫"},
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, g := range map[string]domain.Grant{
		"cadre":       {Role: domain.RoleVillageCadre, Organisation: villageA},
		"other cadre": {Role: domain.RoleVillageCadre, Organisation: villageB},
		"grid":        {Role: domain.RoleGridMember, Organisation: villageA}, "mediator": {Role: domain.RoleMediator, Organisation: panel},
		"leader": {Role: domain.RoleLeader, Organisation: township}, "deputy": {Role: domain.RoleLeader, Organisation: township},
	} {
		r, _, err := w.node.Box.CreateAccount(
			t.Context(),
			w.node.Box.Technician(),
			service.NewAccount{Username: strings.ReplaceAll(name, " ", "_") + "01", Name: "测试", Grants: []domain.Grant{g}},
		)
		if err != nil {
			t.Fatal(err)
		}
		w.people[name] = service.Caller{Subject: domain.Subject{User: r.ID, Grants: []domain.Grant{g}}, Lang: "zh"}
	}
	// These only read, for which the grants alone count.
	for i, g := range []domain.Grant{{Role: domain.RoleStationOfficer, Organisation: station},
		{Role: domain.RoleMediator, Organisation: panel},
		{Role: domain.RolePetitionOfficer, Organisation: township}, {Role: domain.RoleJusticeOfficer, Organisation: station}} {
		name := []string{"station", "other mediator", "petitions", "justice"}[i]
		w.people[name] = service.Caller{Subject: domain.Subject{User: envelope.RecordID{9, byte(i)}, Grants: []domain.Grant{g}}, Lang: "zh"}
	}
	return w.people
}

func (w *town) close() {
	if w.node != nil {
		if err := w.node.Close(); err != nil {
			w.t.Error(err)
		}
	}
	w.node = nil
}

func (w *town) report(who, kind string, fields map[string]any) *domain.Record {
	w.t.Helper()
	r, err := w.node.Box.Create(w.t.Context(), w.people[who], kind, "", service.Input{Fields: fields})
	if err != nil {
		w.t.Fatalf("%s by %s: %v", kind, who, err)
	}
	return r
}

func (w *town) search(who string, q service.SearchQuery) api.SearchResult {
	w.t.Helper()
	return searchAt(w.t, whole.Of(w.node.Box), w.people[who], q)
}

func found(out api.SearchResult) []string {
	ids := []string{}
	for _, h := range out.Items {
		ids = append(ids, h.Row.ID)
	}
	slices.Sort(ids)
	return ids
}

// TestSearchShowsWhatIsSeen (I23): for every person and word, hits, totals
// and facets are those records that hold the word in a class of text that
// the person may read there, as the record page itself decides.
func TestSearchShowsWhatIsSeen(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	person := map[string]any{"people/0/name": "王小明", "people/0/phone": phone, "people/0/idcard": idcard}
	event := func(title, village string, more map[string]any) map[string]any {
		out := map[string]any{"title": title, "type": "01", "village": village, "content": "联系电话" + phone + "，采光受阻"}
		for k, v := range more {
			out[k] = v
		}
		return out
	}
	records := []*domain.Record{
		w.report("cadre", "event", event("挡住采光甲", villageA, person)),
		w.report("grid", "event", event("挡住采光乙", villageA, nil)),
		w.report("other cadre", "event", event("挡住采光丙", villageB, person)),
		w.report("duty", "event", event("挡住采光丁", villageB, map[string]any{"restricted": "minor"})),
		w.report("cadre", "event", event("挡住采光戊", villageA, map[string]any{"restricted": "informer", "people/0/name": "王小明"})),
		w.report(
			"mediator",
			"mediation",
			map[string]any{
				"title":           "挡住采光己",
				"type":            "01",
				"source":          "application",
				"committee":       panel,
				"village":         villageA,
				"facts":           "采光",
				"parties/0/name":  "王小明",
				"parties/0/role":  "applicant",
				"parties/0/phone": phone,
			},
		),
		w.report(
			"mediator",
			"mediation",
			map[string]any{
				"title":          "挡住采光庚",
				"type":           "01",
				"source":         "application",
				"committee":      panel,
				"village":        villageA,
				"violence_check": "suspected",
			},
		),
	}
	classes := map[string]string{
		"采光":           "text",
		"挡住采光":         "text",
		"光":            "text",
		"王小明":          "team",
		"小明":           "team",
		phone:          "team",
		idcard:         "team",
		"wangxiaoming": "team",
		"wxm":          "team",
		"王晓明":          "team",
		"2026":         "summary",
		"电话":           "text",
		"1234":         "team", // the end of the telephone
		"0000":         "none", // its middle
		"1237":         "none", // the end of the ID card
		"受阻":           "text",
	}
	year := time.Now().In(beijing).Format("2006")
	classes[year] = classes["2026"]
	rank := map[string]int{"": 0, "summary": 1, "text": 2, "team": 3, "none": 9}
	holds := func(r *domain.Record, word string) bool {
		event := r.Definition.ID == "event"
		switch word {
		case "王小明", "小明", "wangxiaoming", "wxm", "王晓明", phone, idcard, "1234":
			_, named := r.SealedAt("people/0/name", 0)
			_, party := r.SealedAt("parties/0/name", 0)
			_, card := r.SealedAt("people/0/idcard", 0)
			isPhone := word == phone || word == "1234"
			return word == idcard && card || isPhone && (event || party) || word != idcard && !isPhone && (named || party)
		case "电话", "受阻":
			return event
		case "2026", year:
			return strings.Contains(r.Number, word)
		case "0000", "1237":
			return false
		}
		return true
	}
	for who, c := range w.people {
		for word, class := range classes {
			want := []string{}
			for _, r := range records {
				view, err := w.node.Box.View(c, r.ID)
				if err != nil && !errors.Is(err, service.ErrNotFound) {
					t.Fatal(err)
				}
				withheld := class == "team" && strings.Contains(fmt.Sprint(view.Fields["content"].V), "电话***") // It is a caller's.
				if err == nil && !withheld && rank[view.Sight] >= rank[class] && holds(r, word) {
					want = append(want, r.ID.String())
				}
			}
			slices.Sort(want)
			out := w.search(who, service.SearchQuery{Text: word, Limit: 50})
			if got := found(out); !slices.Equal(got, want) || int(out.Total) != len(want) {
				t.Errorf("%s finds %d of %d by %q, want %d", who, len(got), out.Total, word, len(want))
			}
			var list struct{ IDs []string }
			asked := map[string]any{"filter": map[string]string{"q": word}}
			err := w.node.Box.Call(t.Context(), c, "listMatters", nil, asked, &list)
			if slices.Sort(list.IDs); err != nil && len(want) > 0 || !slices.Equal(list.IDs, want) {
				t.Errorf("%s lists %d by %q, want %d: %v", who, len(list.IDs), word, len(want), err)
			}
			for facet, counts := range out.Facets {
				sum := 0
				for _, f := range counts {
					sum += int(f.Count)
				}
				if sum > len(want) || facet == "kind" && sum != len(want) {
					t.Errorf("%s: %d in facet %s by %q, want %d", who, sum, facet, word, len(want))
				}
			}
			if snippet := fmt.Sprint(out.Items); strings.Contains(snippet, "王小明") || strings.Contains(snippet, idcard) {
				t.Errorf("%s is shown a name or number by %q: %s", who, word, snippet)
			}
		}
	}
	w.close()
	noTraceOf(t, filepath.Join(w.dir, "index"), phone, idcard)
}

// noTraceOf: a sorted dictionary keeps its terms' bytes together or not at
// all, so plain text would be seen in the files.
func noTraceOf(t *testing.T, dir string, secrets ...string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		for _, s := range secrets {
			if strings.Contains(string(b), s) {
				t.Errorf("%s is in %s", s, d.Name())
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestSearchFollows: what was answered is found at once, a change moves it,
// and what is erased or restricted is gone at once, from counts as well.
func TestSearchFollows(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	r := w.report("duty", "event", map[string]any{"title": "河道垃圾", "type": "01", "village": villageA, "content": "桥下堆放"})
	w.clock.ahead.Add(1) // a later time of creation
	other := w.report("duty", "event", map[string]any{"title": "河道淤塞", "type": "01", "village": villageB})
	if out := w.search("duty", service.SearchQuery{Text: "河道"}); out.Total != 2 || !out.Exact {
		t.Fatalf("%d found", out.Total)
	}
	if out := w.search("duty", service.SearchQuery{Text: "河道", Only: service.Facets{service.FacetVillage: villageB}}); !slices.Equal(
		found(out),
		[]string{other.ID.String()},
	) {
		t.Fatalf("of the other village: %v", found(out))
	}
	if out := w.search("duty", service.SearchQuery{Text: "(" + r.Number + ")"}); !slices.Equal(found(out), []string{r.ID.String()}) {
		t.Fatalf("by number %s: %v", r.Number, found(out))
	}
	if out := w.search("duty", service.SearchQuery{Text: "枫园村 河道"}); out.Instead != "枫源村 河道" {
		t.Fatalf("枫园村 may mean %q", out.Instead)
	}
	if out := w.search("station", service.SearchQuery{Text: "枫园村 河道"}); out.Instead != "" {
		t.Fatalf("%q is suggested to who sees nothing", out.Instead)
	}
	if out := w.search("duty", service.SearchQuery{Text: "枫事00001"}); !slices.Equal(found(out), []string{r.ID.String()}) {
		t.Fatalf("by parts of %s: %v", r.Number, found(out))
	}
	if out := w.search("duty", service.SearchQuery{Text: "河道", Sort: "time", Limit: 1, Offset: 1}); out.Total != 2 ||
		!slices.Equal(found(out), []string{r.ID.String()}) {
		t.Fatalf("second page: %v of %d", found(out), out.Total)
	}
	w.erase(r.ID)
	for _, text := range []string{"河道垃圾", "桥下", r.Number} {
		if out := w.search("leader", service.SearchQuery{Text: text}); out.Total != 0 && !out.Alike ||
			slices.Contains(found(out), r.ID.String()) {
			t.Errorf("%q of an erased record is found", text)
		}
	}
	if out := w.search("leader", service.SearchQuery{Text: "河道"}); out.Total != 1 {
		t.Errorf("%d found after erasing", out.Total)
	}
}

// erase closes a matter and goes through all that erasing takes.
func (w *town) erase(id envelope.RecordID) {
	w.t.Helper()
	w.step("duty", id, "file_only", service.Input{})
	eraseNow(w.t, whole.Of(w.node.Box), [2]service.Caller{w.people["leader"], w.people["deputy"]}, id, &w.clock)
}

func (w *town) step(who string, id envelope.RecordID, step string, in service.Input) {
	w.t.Helper()
	view, err := w.node.Box.View(w.people[who], id)
	if err == nil {
		_, err = w.node.Box.Step(w.t.Context(), w.people[who], id, step, view.Version, in)
	}
	if err != nil {
		w.t.Fatalf("%s by %s: %v", step, who, err)
	}
}

// TestSearchOfAttachments: who may open an attachment finds its record by
// what it says, and nobody else does; numbers of persons are found in full
// and not shown. Of an erased record no text is left.
func TestSearchOfAttachments(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	r := w.report("cadre", "event", map[string]any{"title": "路灯", "type": "01", "village": villageA})
	gbk, err := simplifiedchinese.GBK.NewEncoder().String("当事人称屋檐滴水多年，联系电话" + phone + "。")
	if err == nil {
		_, err = w.node.Box.Attach(
			t.Context(),
			w.people["duty"],
			r.ID,
			service.Upload{Name: "谈话笔录.txt", Media: "text/plain", Body: strings.NewReader(gbk)},
		)
	}
	if err != nil {
		t.Fatal(err)
	}
	var out api.SearchResult
	until(t, "the text of the file is not found", func() bool {
		out = w.search("duty", service.SearchQuery{Text: "屋檐滴水"})
		return out.Total > 0
	})
	if out.Total != 1 || out.Items[0].Snippets[0].Field != "谈话笔录.txt" || strings.Contains(fmt.Sprint(out.Items), phone) {
		t.Fatalf("%+v", out)
	}
	opens := 0
	for who, c := range w.people {
		view, err := w.node.Box.View(c, r.ID)
		if err != nil && !errors.Is(err, service.ErrNotFound) {
			t.Fatal(err)
		}
		may := err == nil && view.Files[0].Readable
		if may {
			opens++
		}
		for _, word := range []string{"屋檐滴水", "多年", phone} {
			if out := w.search(who, service.SearchQuery{Text: word}); (out.Total == 1 && !out.Alike) != may {
				t.Errorf("%s finds %d by %s, and may open it: %v", who, out.Total, word, may)
			}
		}
		if out := w.search(who, service.SearchQuery{Text: "谈话笔录"}); (out.Total == 1) != (err == nil && view.Files[0].Name != "") {
			t.Errorf("%s finds %d by its name", who, out.Total)
		}
	}
	if opens == 0 || opens == len(w.people) {
		t.Errorf("%d of %d may open it", opens, len(w.people))
	}
	w.erase(r.ID)
	left := func() (n int) {
		err := filepath.WalkDir(filepath.Join(w.dir, "texts"), func(_ string, d os.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				n++
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	until(t, "the text of an erased record is still there", func() bool { return left() == 0 })
}

// TestRenamedVillageIsFound by its new name soon, by the former one still,
// and nothing else is touched.
func TestRenamedVillageIsFound(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	here := w.report("cadre", "event", map[string]any{"title": "路灯", "type": "01", "village": villageA})
	w.report("other cadre", "event", map[string]any{"title": "路灯", "type": "01", "village": villageB})
	w.search("duty", service.SearchQuery{Text: "枫源"}) // the index has both
	if _, err := w.node.Box.ImportDivisions(t.Context(),
		[]service.Division{{Code: villageA, Name: "杜黄新村", Level: domain.LevelVillage, Parent: township}}); err != nil {
		t.Fatal(err)
	}
	named := func(word string) (ids []string) {
		t.Helper()
		until(t, "nothing is found by "+word, func() bool { ids = found(w.search("duty", service.SearchQuery{Text: word})); return len(ids) > 0 })
		return ids
	}
	for _, word := range []string{"杜黄新村", "枫源村"} {
		if ids := named(word); len(ids) != 1 || ids[0] != here.ID.String() {
			t.Errorf("%s finds %v", word, ids)
		}
	}
	row := w.search("duty", service.SearchQuery{Text: "杜黄"}).Items[0].Row
	if view, err := w.node.Box.View(w.people["duty"], here.ID); err != nil || !strings.Contains(view.Heading, "杜黄新村") {
		t.Errorf("the record says %q, its row %+v (%v)", view.Heading, row, err)
	}
}

// TestSimilarCases: while a case is written and on its page, ended ones that
// resemble it are listed with what they share and how they ended, examples of
// its type and guidance on it; to those alone who may read them.
func TestSimilarCases(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	about := func(facts string) map[string]any {
		return map[string]any{
			"title":          "采光",
			"type":           "0201",
			"source":         "application",
			"committee":      panel,
			"village":        villageA,
			"facts":          facts,
			"parties/0/name": "测试",
			"parties/0/role": "applicant",
		}
	}
	ended := func(title, facts string) string {
		fields := about(facts)
		fields["title"] = title
		r := w.report("mediator", "mediation", fields)
		w.step("mediator", r.ID, "reject", service.Input{Inputs: map[string]any{"reason": "refuse"}, Note: "对方拒绝"})
		return r.ID.String()
	}
	alike := ended("采光", "邻居翻建三层楼房，挡住东面窗户的采光")
	ended("占道", "路口堆放砂石")
	ended("广告", "桥头的广告牌翻建了")
	w.report("mediator", "mediation", about("邻居翻建三层楼房，还没有结果"))
	example := about("相邻的树枝伸过围墙")
	assigned := w.people["mediator"].User.String()
	example["outcome"], example["typical"], example["assigned"] = "written", true, []string{assigned}
	typical, err := w.node.Box.Create(t.Context(), w.people["duty"], "mediation", "import", service.Input{Fields: example})
	if err != nil {
		t.Fatal(err)
	}
	guide := w.report("duty", "notice", map[string]any{"title": "翻建楼房影响采光的统一处置意见", "class": "guidance", "content": "先看规划许可，再量日照时间。"})
	w.report("duty", "notice", map[string]any{"title": "翻建楼房影响采光的统一处置意见（草稿）", "class": "guidance", "content": "尚未发布"})
	w.step("duty", guide.ID, "issue", service.Input{})
	w.step("duty", guide.ID, "copy", service.Input{Inputs: map[string]any{"targets": []string{panel}}})
	mine := w.report("mediator", "mediation", about("隔壁翻建楼房后，窗户没有采光，树枝也伸过来"))
	w.search("mediator", service.SearchQuery{Text: "翻建"}) // the index has all
	for who, n := range map[string]int{"mediator": 2, "grid": 0, "station": 0} {
		like, err := assembly.Of(w.node.Box).System.Search.SimilarCases(t.Context(), w.people[who], mine.ID)
		if errors.Is(err, service.ErrNotFound) && n == 0 {
			continue
		}
		if err != nil || len(like.Items) != n {
			t.Fatalf("%s: %+v, %v", who, like.Items, err)
		}
		if n == 0 {
			continue
		}
		at := slices.IndexFunc(like.Items, func(c api.SimilarCase) bool { return c.Row.ID == alike })
		if at < 0 || like.Items[at].Outcome != "不予受理" || !slices.Contains(like.Items[at].Shared, "翻建") ||
			like.Items[1-at].Row.ID != typical.ID.String() || !like.Items[1-at].Typical {
			t.Errorf("%+v", like.Items)
		}
		if len(like.Guides) != 1 || like.Guides[0].ID != guide.ID.String() {
			t.Errorf("guided by %+v", like.Guides)
		}
	}
	draft := about("翻建楼房挡住采光")
	draft["assigned"] = []string{assigned}
	similar, err := w.node.Box.Similar(t.Context(), w.people["mediator"], "mediation", draft, "")
	if err != nil || len(similar.Cases) != 2 || len(similar.Guides) != 1 || !slices.Equal(similar.Conflicts, []string{"测试"}) {
		t.Errorf("%+v %v", similar, err)
	}
	if out := w.search("mediator", service.SearchQuery{Only: service.Facets{service.FacetMediator: assigned}}); out.Total != 1 ||
		out.Facets["mediator"][0].Text != "测试" {
		t.Errorf("%d cases of the mediator, %+v", out.Total, out.Facets["mediator"])
	}
	if out := w.search("mediator", service.SearchQuery{Only: service.Facets{service.FacetTypical: "yes"}}); out.Total != 1 {
		t.Errorf("%d typical cases", out.Total)
	}
}

// TestSearchOfImports: imported rows are found once their job is done, and
// not after it was undone.
func TestSearchOfImports(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	duty := w.people["duty"]
	job, err := w.node.Box.BeginImport(
		duty,
		"event",
		"old.csv",
		[]byte("编号,事件名称,事件大类,发生村（社区）,涉及人数,事件简述\n枫旧〔2019〕001号,老井塌陷,民生服务,枫源村,2,已处理\n枫旧〔2019〕002号,老井塌陷,矛盾劝解,枫源村,3,已处理\n"),
	)
	if err == nil {
		job, err = w.node.Box.MapImport(duty, job.ID, nil)
	}
	if err != nil || job.ErrorCount > 0 {
		t.Fatalf("%+v %v", job.Errors, err)
	}
	if out := w.search("duty", service.SearchQuery{Text: "老井"}); out.Total != 0 {
		t.Fatal("found before the commit")
	}
	if job, err = whole.Of(w.node.Box).CommitImport(t.Context(), duty, job.ID); err != nil || job.State != "done" {
		t.Fatalf("%+v %v", job, err)
	}
	if out := w.search("duty", service.SearchQuery{Text: "老井"}); out.Total != 2 {
		t.Errorf("%d found", out.Total)
	}
	if out := w.search("duty", service.SearchQuery{Text: "枫旧[2019]002号"}); out.Total != 1 {
		t.Errorf("%d found by the old number", out.Total)
	}
	if _, err := w.node.Box.UndoImport(t.Context(), duty, job.ID); err != nil {
		t.Fatal(err)
	}
	if out := w.search("duty", service.SearchQuery{Text: "老井"}); out.Total != 0 {
		t.Errorf("%d found after the undo", out.Total)
	}
}

// TestSearchCountsManyHits: beyond the hits that are judged one by one,
// totals and facets come from the index and are as exact.
func TestSearchCountsManyHits(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	const each = 230
	for i := range each {
		fields := map[string]any{"title": fmt.Sprintf("路灯不亮 %d", i), "type": "01", "village": villageA}
		if i%10 == 0 {
			fields["village"], fields["restricted"] = villageB, "minor"
		}
		w.report("grid", "event", fields)
	}
	for who, want := range map[string]int64{"leader": each, "grid": each - each/10, "station": 0, "other cadre": 0} {
		out := w.search(who, service.SearchQuery{Text: "路灯", Limit: 20})
		sum := int64(0)
		for _, f := range out.Facets["village"] {
			sum += f.Count
		}
		if out.Total != want || sum != want || !out.Exact || want > 0 && len(out.Items) != 20 {
			t.Errorf("%s: total %d, in facets %d, %d shown, exact %v; want %d", who, out.Total, sum, len(out.Items), out.Exact, want)
		}
	}
	if out := w.search("leader", service.SearchQuery{Text: "路灯不亮", Offset: 220, Limit: 50}); len(out.Items) != 10 || !out.Exact {
		t.Errorf("last page: %d shown, exact %v", len(out.Items), out.Exact)
	}
	if out := w.search("leader", service.SearchQuery{Text: "路灯", Only: service.Facets{service.FacetType: "event/01"}}); out.Total != each ||
		len(out.Facets["type"]) != 1 ||
		out.Facets["type"][0].Code != "event/01" {
		t.Errorf("%d of a type, %v", out.Total, out.Facets["type"])
	}
	if out := w.search("leader", service.SearchQuery{Text: "路灯", Only: service.Facets{service.FacetType: "mediation/01"}}); out.Total != 0 {
		t.Errorf("%d of another kind's type", out.Total)
	}
	if out := w.search("leader", service.SearchQuery{Only: service.Facets{service.FacetVillage: villageB}}); out.Total != each/10 {
		t.Errorf("%d in the other village", out.Total)
	}
}

// TestSearchLimits: every limit is told with a sentence.
func TestSearchLimits(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	for name, q := range map[string]service.SearchQuery{
		"long": {Text: strings.Repeat("长", 101)}, "words": {Text: "一 二 三 四 五 六 七 八 九"}, "deep": {Text: "一", Offset: 1001},
		"negative": {Offset: -1},
		"filter":   {Only: service.Facets{strings.Repeat("k", 65)}}, "sort": {Sort: "random"}, "not text": {Text: "\xff"},
	} {
		_, err := w.node.Box.Search(t.Context(), w.people["duty"], q)
		var wrong *service.InputError
		if !errors.As(err, &wrong) || wrong.Fields[0].Message.ZH == "" || wrong.Fields[0].Message.EN == "" {
			t.Errorf("%s: %v", name, err)
		}
	}
	w.report("duty", "event", map[string]any{"title": "路灯不亮", "type": "01", "village": villageA})
	for _, text := range []string{"***", "*", "路*", "?", "/.*/", "路灯~2", "kind:event", "\"", "(", "路灯^9 OR", strings.Repeat("路灯 ", 8),
		strings.Repeat("啊", 100)} {
		out := w.search("duty", service.SearchQuery{Text: text})
		if sane := strings.HasPrefix(text, "路"); out.Total > 1 || !sane && out.Total > 0 {
			t.Errorf("%q found %d", text, out.Total)
		}
	}
}

// TestSearchRebuilds: the index is thrown away and lost, and comes back by
// itself; meanwhile the answer says how far it is.
func TestSearchRebuilds(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	for i := range 30 {
		w.report("duty", "event", map[string]any{"title": fmt.Sprintf("路灯不亮%d", i), "type": "01", "village": villageA})
	}
	whole := func(what string) {
		t.Helper()
		var out api.SearchResult
		until(t, what+": not all are found", func() bool {
			var err error
			if out, err = w.node.Box.Search(t.Context(), w.people["duty"], service.SearchQuery{Text: "路灯"}); err != nil {
				t.Fatalf("%s: %v", what, err)
			}
			if out.Total > 30 || out.Rebuilding == (out.Percent == 100) {
				t.Fatalf("%s: %+v", what, out)
			}
			return out.Total == 30 && !out.Rebuilding
		}, &out)
	}
	whole("at first")
	// The old index answers until the new one takes its place. Only that removes a file from the old one's directory.
	mark := filepath.Join(w.dir, "index", "old")
	succeed(t, os.WriteFile(mark, nil, 0o600))
	if err := assembly.Of(w.node.Box).System.Search.RebuildIndex(w.people["duty"]); err != nil {
		t.Fatal(err)
	}
	until(t, "the old index stays", func() bool { return errors.Is(second(os.Stat(mark)), fs.ErrNotExist) })
	whole("rebuilt")
	w.close()
	if err := os.RemoveAll(filepath.Join(w.dir, "index")); err != nil {
		t.Fatal(err)
	}
	n, err := node.New(node.Options{Dir: w.dir})
	if err != nil {
		t.Fatal(err)
	}
	w.node = n
	whole("lost")
	if err := node.Reindex(t.Context(), w.dir, func(int) {}); !errors.Is(err, store.ErrInUse) {
		t.Fatalf("the index of a running box: %v", err)
	}
	w.close()
	last := 0
	if err := node.Reindex(t.Context(), w.dir, func(percent int) { last = percent }); err != nil || last != 100 {
		t.Fatalf("at the terminal: %d %% %v", last, err)
	}
	if n, err = node.New(node.Options{Dir: w.dir}); err != nil {
		t.Fatal(err)
	}
	w.node = n
	whole("at the terminal")
	h, err := n.Box.Health("zh")
	if err != nil || h.Rebuilding || h.RebuildPercent != 100 || h.IndexedTo != h.Head {
		t.Errorf("health: %+v %v", h, err)
	}
}

// TestSimilar: earlier matters of the same person and likely duplicates,
// to those alone who may know of them.
func TestSimilar(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	draft := map[string]any{"title": "村口路灯不亮了", "type": "01", "village": villageA, "people/0/name": "王小明", "people/0/phone": phone}
	first := w.report(
		"cadre",
		"event",
		map[string]any{"title": "村口路灯不亮", "type": "01", "village": villageA, "people/0/name": "王小明", "people/0/phone": phone},
	)
	w.report("duty", "event", map[string]any{"title": "村口路灯不亮", "type": "01", "village": villageB})
	w.report(
		"duty",
		"event",
		map[string]any{"title": "河道垃圾", "type": "01", "village": villageA, "people/0/name": "王小明", "people/0/phone": phone},
	)
	w.report(
		"cadre",
		"event",
		map[string]any{
			"title":          "村口路灯不亮",
			"type":           "01",
			"village":        villageA,
			"restricted":     "minor",
			"people/0/name":  "王小明",
			"people/0/phone": phone,
		},
	)
	w.report(
		"mediator",
		"mediation",
		map[string]any{
			"title":           "采光",
			"type":            "01",
			"source":          "application",
			"committee":       panel,
			"village":         villageA,
			"parties/0/name":  "王小明",
			"parties/0/role":  "applicant",
			"parties/0/phone": phone,
			"assigned":        []string{w.people["mediator"].User.String()}, // Until then the whole committee reads it.
		},
	)
	for who, want := range map[string][2]int{ // people, duplicates
		"leader": {1, 2}, "duty": {3, 2}, "cadre": {1, 1}, "other cadre": {0, 0}, "mediator": {1, 0}, "other mediator": {0, 0},
		"station": {0, 0},
	} {
		out, err := w.node.Box.Similar(t.Context(), w.people[who], "event", draft, "")
		if err != nil {
			t.Fatalf("%s: %v", who, err)
		}
		if len(out.People) != want[0] || len(out.Duplicates) != want[1] {
			t.Errorf("%s: %d matters of the person, %d duplicates, want %v", who, len(out.People), len(out.Duplicates), want)
		}
		for _, d := range out.Duplicates {
			if d.Score < 60 || (len(d.Reasons) == 3) == (who == "leader") { // A leader does not learn that the number is the same.
				t.Errorf("%s: %d, %v", who, d.Score, d.Reasons)
			}
		}
	}
	out, err := w.node.Box.Similar(t.Context(), w.people["cadre"], "event", draft, first.ID.String())
	if err != nil || len(out.People)+len(out.Duplicates) != 0 {
		t.Errorf("a matter resembles itself: %+v %v", out, err)
	}
	elsewhere := w.report(
		"duty",
		"event",
		map[string]any{"title": "村口路灯不亮", "type": "01", "village": villageB, "people/0/name": "王小明", "people/0/phone": phone},
	)
	for who, want := range map[string]int{"duty": 2, "cadre": 0} { // the same person's, also of another village
		list, err := assembly.Of(w.node.Box).System.Search.Duplicates(t.Context(), w.people[who], first.ID)
		if err != nil || len(list.Items) != want ||
			want > 0 && !slices.ContainsFunc(list.Items, func(d api.Duplicate) bool { return d.Row.ID == elsewhere.ID.String() }) {
			t.Errorf("%s compares with %+v %v", who, list.Items, err)
		}
	}
	for title, want := range map[string]string{"学校门口路灯不亮": "01", "学校门口摆摊": ""} {
		out, err := w.node.Box.Similar(t.Context(), w.people["duty"], "event", map[string]any{"title": title, "village": villageA}, "")
		if err != nil || (out.Usual != nil) != (want != "") || want != "" && (out.Usual.Path != "type" || out.Usual.Value != want) {
			t.Errorf("the type of %s: %+v %v", title, out.Usual, err)
		}
	}
}

// TestSameInOtherWords: a call about what another person has told rings while it
// is typed, and one about another bridge does not.
func TestSameInOtherWords(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	draft := func(title, village, urgency string) api.Similar {
		t.Helper()
		out, err := w.node.Box.Similar(
			t.Context(),
			w.people["duty"],
			"event",
			map[string]any{"title": title, "village": village, "urgency": urgency},
			"",
		)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	bridge := w.report("duty", "event", map[string]any{"title": "枫源大桥桥面开裂", "type": "01", "village": villageA})
	w.report("duty", "event", map[string]any{"title": "3幢电梯停了", "type": "01", "village": villageA})
	for _, c := range []struct {
		title, village, urgency string
		rings                   int
	}{
		{"大桥上裂了一道口子，车开过去咯噔响", villageA, "normal", 1},
		{"大桥上裂了一道口子，车开过去咯噔响", villageB, "normal", 0}, // perhaps theirs
		{"枫源大桥有裂缝", villageB, "normal", 1},
		{"下溪石桥桥面开裂", villageA, "normal", 0},
		{"7幢电梯停了", villageA, "normal", 0},
		{"大桥上有人被冲走", villageA, "normal", 0},
		{"大桥上有人被冲走", villageA, "emergency", 1},
		{"下溪石桥有人被冲走", villageA, "emergency", 0},
	} {
		got := draft(c.title, c.village, c.urgency)
		if len(got.Duplicates) != c.rings || c.rings > 0 && !slices.Equal(got.Addable, []string{bridge.ID.String()}) {
			t.Errorf("%+v: %+v", c, got)
		}
	}

	addCall := func(who service.Caller, fields map[string]any) error {
		_, err := assembly.Of(w.node.Box).Features.Duty.AddCall(t.Context(), who, bridge.ID, "", "", service.Input{Fields: fields})
		return err
	}
	who := w.people["duty"]
	who.Key = "call-one-0001"
	for range 2 { // asked again it is one call
		if err := addCall(who, map[string]any{"title": "大桥上有人被冲走", "urgency": "emergency", "reporter_phone": phone}); err != nil {
			t.Fatal(err)
		}
	}
	r, err := w.node.Box.View(w.people["duty"], bridge.ID)
	if err != nil || r.Urgency != "emergency" || len(r.Children) != 1 || r.Calls != 2 {
		t.Errorf("%+v %v", r, err)
	}
	if err := addCall(w.people["other cadre"], map[string]any{"title": "x"}); !errors.Is(err, service.ErrNotFound) {
		t.Errorf("who does not see the matter adds to it: %v", err)
	}
	if out, err := w.node.Box.Similar(t.Context(), w.people["duty"], "event",
		map[string]any{"title": "路灯", "village": villageA, "reporter_phone": phone}, ""); err != nil ||
		len(out.People) != 1 {
		t.Errorf("the caller is not known again: %+v %v", out.People, err)
	}
}

// TestMediatorBearsAPartysName: however the name is written, for a member of the
// committee too, and not for a part of a name.
func TestMediatorBearsAPartysName(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	hire := func(username, name, org string) string {
		t.Helper()
		r, _, err := w.node.Box.CreateAccount(
			t.Context(),
			w.node.Box.Technician(),
			service.NewAccount{Username: username, Name: name, Grants: []domain.Grant{{Role: domain.RoleMediator, Organisation: org}}},
		)
		if err != nil {
			t.Fatal(err)
		}
		return r.ID.String()
	}
	assigned := hire("wang01", "王建国", panel)
	hire("chen01", "陈志峰", panel)
	hire("wang02", "王芳", panel)
	hire("mai01", "阿依古丽·买买提", panel)
	said := func(path, name string) bool {
		t.Helper()
		out, err := w.node.Box.Similar(
			t.Context(),
			w.people["mediator"],
			"mediation",
			map[string]any{"committee": panel, "assigned": []any{assigned}, path: name},
			"",
		)
		if err != nil {
			t.Fatal(err)
		}
		return len(out.Conflicts) > 0
	}
	for _, name := range []string{"王建国", "王 建国", "王　建　国", "王建國", "王建国（户主）", "李秀英、王建国", "王建国等3人", "王建国 先生", "陈志峰", "陳志峯", "阿依古丽买买提",
		"王建国夫妇", "王建国 13857512345", "王建国和李秀英", "李秀英和王建国", "村民王建国", "申请人：王建国", "王建国师傅", "户主王芳", "王芳夫妻两人",
		"王芳和王建军"} {
		if !said("parties/0/name", name) {
			t.Errorf("%s: no word", name)
		}
	}
	if !said("parties/1/agent", "王建国") {
		t.Error("an agent: no word")
	}
	for _, name := range []string{"王", "王先生", "建国", "王建", "王建军", "李建国", "王国建", "王建果", "王建国际贸易公司", "陈志", "小陈", "枫桥镇人民调解委员会",
		"王建国华", "欧王建国", "王芳芳", "王芳华", "李王芳", "王芳芳夫妇", "建国村民小组", "王建国际旅行社", "张建国和王建华", "王建国超市"} {
		if said("parties/0/name", name) {
			t.Errorf("%s: a word too many", name)
		}
	}

	r := w.report(
		"mediator",
		"mediation",
		map[string]any{
			"title":          "采光",
			"type":           "01",
			"source":         "application",
			"committee":      panel,
			"village":        villageA,
			"parties/0/name": "陳志峯",
			"parties/0/role": "applicant",
		},
	)
	for who, want := range map[string]int{"mediator": 1, "leader": 1, "duty": 0} {
		if v, err := w.node.Box.View(w.people[who], r.ID); err != nil || len(v.Conflicts) != want {
			t.Errorf("%s is told %v %v", who, v.Conflicts, err)
		}
	}
}

// The matter is too old to be among the newest of its village, and its new words may not have reached the index.
func TestDuplicateThatWasJustAmended(t *testing.T) {
	t.Parallel()
	w := newTown(t)
	report := func(title string) *domain.Record {
		return w.report("duty", "event", map[string]any{"title": title, "type": "01", "village": villageA})
	}
	old := report("咨询医保")
	for range 120 {
		report("咨询社保")
	}
	again := report("村口路灯不亮")
	w.search("duty", service.SearchQuery{Text: "路灯"}) // It waits for the index.
	w.step("duty", old.ID, "amend", service.Input{Inputs: map[string]any{"reason": "typo"}, Fields: map[string]any{"title": "村口路灯不亮"}})
	list, err := assembly.Of(w.node.Box).System.Search.Duplicates(t.Context(), w.people["duty"], again.ID)
	if err != nil || len(list.Items) != 1 || list.Items[0].Row.ID != old.ID.String() {
		t.Errorf("%+v, %v", list.Items, err)
	}
}

func TestTheDirectorFindsADisputeByAPartysName(t *testing.T) {
	t.Parallel()
	b := newCountyBox(t, townA)
	clerk := b.person(t, "zhuren", domain.Grant{Role: domain.RoleDutyOfficer, Organisation: townA})
	_, err := b.Box.Create(t.Context(), b.Box.Technician(), "mediation", "import", service.Input{Fields: map[string]any{"title": "排水纠纷",
		"type": "0201", "source": "application", "committee": townA, "parties/0/name": "南宫小雨", "parties/0/role": "applicant"}})
	fixture.Must(t, err)
	hits := func() []api.SearchHit {
		return searchAt(t, b.Box, clerk, service.SearchQuery{Text: "南宫小雨"}).Items
	}
	if got := hits(); len(got) != 0 {
		t.Fatalf("a duty officer finds %+v", got)
	}
	fixture.Must(t, b.Box.System.People.NameDirector(t.Context(), b.Box.Technician(), townA, clerk.User))
	if got := hits(); len(got) != 1 || got[0].Row.Title != "排水纠纷" {
		t.Errorf("the director finds %+v", got)
	}
}
