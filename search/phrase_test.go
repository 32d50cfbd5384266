package search

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

// archive is an index of texts whose ids are a, b, c and so on. Of equal hits the first text stands first.
type archive struct {
	*Index
	texts []string
}

func archiveOf(t *testing.T, all ...string) archive {
	t.Helper()
	var docs []Document
	for i, text := range all {
		title, _, _ := strings.Cut(text, "|")
		docs = append(docs, Document{ID: string(rune('a' + i)), Title: title, Texts: texts("", text, ""), At: int64(len(all) - i),
			Scope: []string{everybody}})
	}
	x, _, _ := filled(t, docs)
	t.Cleanup(func() { closing(t, x) })
	return archive{x, all}
}

// marked lists the full hits of a query in order, each with what is marked in it. As the box does, it drops those without a mark.
func (a archive) marked(t *testing.T, query string) string {
	t.Helper()
	var out []string
	hits := find(t, a.Index, Query{Words: words(query), Scopes: allScopes()})
	for _, id := range hits.IDs {
		var found []string
		text := a.texts[id[0]-'a']
		for _, span := range Mark(text, query, false) {
			found = append(found, string([]rune(text)[span[0]:span[1]]))
		}
		if len(found) > 0 && !hits.Alike {
			out = append(out, id+":"+strings.Join(found, "+"))
		}
	}
	return strings.Join(out, "; ")
}

func (a archive) expect(t *testing.T, want map[string]string) {
	t.Helper()
	for queries, want := range want {
		for query := range strings.SplitSeq(queries, "|") {
			if got := a.marked(t, query); got != want {
				t.Errorf("%s finds %q, want %q", query, got, want)
			}
		}
	}
}

func TestNumbersInAnySpelling(t *testing.T) {
	t.Parallel()
	archiveOf(t, "欠款（¥47,300.00），另有１，２３４，５６７元", "赔偿壹万贰仟元整", "退还 12.6 万元", "试政发〔2018〕77 号\n2018 年 9 月 17 日",
		"枫事〔2026〕00227号", "参见|民法典288条，民法典288条", "《中华人民共和国民法典》第二百八十八条|不动产的相邻权利人", "三万\t五千",
	).expect(t, map[string]string{
		"47300|47,300|4.73万|四万七千三":    "a:47,300.00",
		"1234567|1,234,567元":          "a:１，２３４，５６７元",
		"12000|1.2万|一万二|壹萬貳仟元|12000块": "b:壹万贰仟元整",
		"赔偿12,000元":                   "b:赔偿+壹万贰仟元整",
		"126000|十二万六千":                "c:12.6 万元",
		"2018-9-17|2018年09月17日|20180917|二〇一八年九月|9月17号": "d:2018 年 9 月 17 日",
		"试政发〔2018〕77号":         "d:试政发+2018+2018+77 号",
		"227号|第227号|0227号|227": "e:00227号",
		"民法典288条":              "g:民法典+二百八十八条; f:民法典288条+民法典288条",
		"5000":                 "h:五千",
		"234567|6万|2018-9-7|27号|民法典28条|幸福路227号": "",
	})
}

func TestWhiteSpaceHidesNoWord(t *testing.T) {
	t.Parallel()
	r, plain := scale.Rand(t), []rune("申请人斯佩兰与骆骁因排水沟争吵")
	var all []string
	for range 20 {
		var text strings.Builder
		for _, c := range plain {
			text.WriteString(string(c) + []string{"", "", " ", "　", "\r\n", "\t ", "\u00a0", "\u200b"}[r.IntN(8)])
		}
		all = append(all, text.String())
	}
	a := archiveOf(t, all...)
	for range 50 {
		from := r.IntN(len(plain) - 1)
		word := string(plain[from : from+2+r.IntN(len(plain)-from-1)])
		got := strings.Join(strings.FieldsFunc(a.marked(t, word), isBlank), "") + ";"
		if strings.Count(got, ":"+word+";") != len(all) {
			t.Fatalf("%s finds %s", word, got)
		}
	}
	archiveOf(t, "骆，骁", "ab cd").expect(t, map[string]string{"骆骁|abcd": ""})
}

func TestTrueNameFindsItsPlaceholder(t *testing.T) {
	t.Parallel()
	archiveOf(t, "申请人阮〓华，倪〓〓，何〓", "证人阮燊华").expect(t, map[string]string{
		"阮燊华": "b:阮燊华; a:阮〓华", "倪旻赟": "a:倪〓〓", "何赟": "a:何〓", "何时|阮燊明|阮华|倪小明": "",
	})
}

func TestTypedWordsStandBeforeSynonyms(t *testing.T) {
	t.Parallel()
	a := archiveOf(t, "交通事故", "去年在村口的大樟树下出过一次车祸", "婚约财产", "下水道长期堵塞", "夜间有人翻围墙", "建筑夜间施工", "王某的犬只")
	a.expect(t, map[string]string{
		"车祸": "b:车祸; a:交通事故", "交通事故": "a:交通事故; b:车祸", "彩礼": "c:婚约财产", "阴沟堵了": "d:下水道+堵塞", "围墙 半夜": "e:围墙+夜间", "王狗": "",
	})
	if others := OtherWords(words("车祸"), false); !slices.Contains(others, "交通事故") || slices.Contains(others, "车祸") {
		t.Errorf("车祸 also looks for %v", others)
	}
	for query, want := range map[string]string{"大樟树 车祸": "[b a]", "王某明": "[]", "枫事〔2026〕1号": "[]"} {
		if got := fmt.Sprint(find(t, a.Index, Query{Words: words(query), Scopes: allScopes(), Near: true}).IDs); got != want {
			t.Errorf("%s is near %s, want %s", query, got, want)
		}
	}
}

func TestOneWrongCharacterIsCorrected(t *testing.T) {
	t.Parallel()
	a := archiveOf(t, "赡养纠纷", "抚养和饲养", "宅基地界址", "珍珠市场的摊位")
	for query, want := range map[string]string{
		"瞻养": "赡养", "瞻养纠纷": "赡养纠纷", "宅墓地 界址": "宅基地 界址", "珍株市场": "珍珠市场", "赡养": "", "营养": "", "瞻养 界址": "", "彩理": "",
	} {
		got, err := a.Corrections(t.Context(), Query{Words: words(query), Scopes: allScopes()})
		if err != nil || append(got, "")[0] != want {
			t.Errorf("%s is corrected to %q (%v), want %q", query, got, err, want)
		}
		if got, err = a.Corrections(t.Context(), Query{Words: words(query), Scopes: [classes]Scope{all}}); err != nil || len(got) > 0 {
			t.Errorf("%s is corrected to %q (%v) for somebody who may read no text", query, got, err)
		}
	}
}

func TestEveryListedWordFindsItsSynonyms(t *testing.T) {
	t.Parallel()
	var docs []Document
	for word := range synonyms.Words() {
		docs = append(docs, Document{ID: word, Texts: texts("", word, ""), Scope: []string{everybody}})
	}
	x, _, _ := filled(t, docs)
	defer closing(t, x)
	for word := range synonyms.Words() {
		hits := find(t, x, Query{Words: words(word), Scopes: allScopes(), Limit: 1000})
		for _, other := range synonyms.Split(word)[0].Others {
			if !slices.Contains(hits.IDs, other) || len(Mark(other, word, false)) == 0 {
				t.Errorf("%s does not find %s", word, other)
			}
		}
	}
}

func TestSubjectFindsWhatSharesNoWord(t *testing.T) {
	t.Parallel()
	a := archiveOf(t, "摊主的电子秤经过改装，复称少了八两", "加压泵烧毁，水厂安排送水", "高明反映村口的石碑被挪动", "缺斤少两")
	for query, want := range map[string]string{"缺斤少两": "[a]", "停水": "[b]", "水停了三天": "[b]", "高水": "[]"} {
		ids := find(t, a.Index, Query{Words: words(query), Scopes: allScopes(), Near: true, Except: []string{"d"}}).IDs
		if fmt.Sprint(ids[:min(len(ids), 1)]) != want || len(ids) > 0 && len(Mark(a.texts[ids[0][0]-'a'], query, true)) == 0 {
			t.Errorf("%s is near %v, want first %s, with a mark", query, ids, want)
		}
	}
	a.expect(t, map[string]string{"缺斤少两": "d:缺斤少两", "停水": ""})
}
