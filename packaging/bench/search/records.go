package main

import (
	"bufio"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search"
)

// The records are made up: parts that townships write over and over, between
// words drawn by Zipf's law from a lexicon of made-up ones, so that terms are
// as common and as rare as in real text.
var (
	characters = []rune(
		"的一是在不了有和人这中大为上个国我以要他时来用们生到作地于出就分对成会可主发年动同工也能下过子说产种面而方后多定行学法所民得经十三之进着等部度家电力里如水化高自二理起小物现实加量都两体制机当使点从业本" +
			"去把性好应开它合还因由其些然前外天政四日那社义事平形相全表间样与关各重新线内数正心反你明看原又么利比或但质气第向道命此变条只没结解问意建月公无系军很情者最立代想已通并提直题党程展五果料象员革位入常文总" +
			"次品式活设及管特件长求老头基资边流路级少图山统接知较将组见计别她手角期根论运农指几九区强放决西被干做必战先回则任取据处府研质信四究切打交白历更六保造百规热领七海口东导器压志世金增争济阶油思术极",
	)
	disputes  = strings.Fields("邻里纠纷 宅基地边界 采光通风 噪音扰民 拖欠工资 借款不还 土地流转 租金拖欠 交通事故赔偿 赡养老人 离婚财产 婚约彩礼 劳动争议 工伤赔偿 物业收费 消费退款 承包合同 树木砍伐 水渠堵塞 养殖污染")
	sentences = strings.Fields(
		"双方因此发生争执 调解员到现场查看 经多次调解双方达成一致 当事人要求赔偿损失 一次性支付人民币%d元 于%d日内履行完毕 村委会出具了证明 双方各自承担一半费用 今后互不追究 " +
			"派出所民警到场处置 涉及%d户村民 当事人情绪激动 约定于%d日前拆除 已制作调解协议书 双方签字确认 经回访已经履行",
	)
	surnames = []rune("王李张陈楼何赵周骆宣杨吴徐孙马朱胡郭林俞郑金蒋沈韩冯袁许曹斯石蔡方傅钱阮边章寿")
)

const (
	lexicon  = 60_000
	villages = 30
	// The length of a text is lognormal, with this median and spread, within
	// these bounds; 600 characters on average.
	medianLength, lengthSpread = 500, 0.6
	shortest, longest          = 200, 5000
)

// record is one matter as both sides index it.
type record struct {
	id, number, name, kind, typ, village, year, state, text string
	at                                                      int64
}

// generator makes the same records whenever it is asked for them.
type generator struct {
	r     *rand.Rand
	words []string
	zipf  *rand.Zipf
	n     int
}

func newGenerator() *generator {
	r := rand.New(rand.NewPCG(2026, 5))
	g := &generator{r: r, words: make([]string, lexicon), zipf: rand.NewZipf(r, 1.07, 20, lexicon-1)}
	common := rand.NewZipf(r, 1.2, 40, uint64(len(characters)-1))
	for i := range g.words {
		word := make([]rune, 2+r.IntN(8)/6)
		for j := range word {
			word[j] = characters[common.Uint64()]
		}
		g.words[i] = string(word)
	}
	return g
}

func pick[T any](r *rand.Rand, list []T) T { return list[r.IntN(len(list))] }

func (g *generator) person() string {
	name := string(pick(g.r, surnames)) + string(pick(g.r, characters))
	if g.r.IntN(4) > 0 {
		name += string(pick(g.r, characters))
	}
	return name
}

func (g *generator) next() record {
	g.n++
	year := 2016 + g.r.IntN(11)
	dispute := g.r.IntN(len(disputes))
	out := record{id: fmt.Sprintf("%022d", g.n), number: fmt.Sprintf("〔%d〕枫人调%07d号", year, g.n), name: g.person(), year: fmt.Sprint(year),
		kind: []string{"event", "event", "event", "mediation", "petition"}[g.r.IntN(5)], typ: fmt.Sprintf("%02d", dispute),
		village: fmt.Sprintf("v%02d", g.r.IntN(villages)), state: []string{"closed", "closed", "archived", "in_progress"}[g.r.IntN(4)],
		at: time.Date(year, 1, 1, 0, 0, g.r.IntN(365*24*3600), 0, time.UTC).UnixMilli()}
	length := int(min(max(medianLength*math.Exp(lengthSpread*g.r.NormFloat64()), shortest), longest))
	var text strings.Builder
	other := g.person()
	fmt.Fprintf(&text, "%s与%s因%s，", out.name, other, disputes[dispute])
	for text.Len() < 3*length { // bytes of a character
		switch g.r.IntN(8) {
		case 0:
			s := pick(g.r, sentences)
			if strings.Contains(s, "%d") {
				s = fmt.Sprintf(s, 1+int(math.Exp(g.r.Float64()*11)))
			}
			text.WriteString(s)
		case 1:
			text.WriteString(pick(g.r, []string{out.name, other}))
		default:
			for range 3 + g.r.IntN(5) {
				text.WriteString(g.words[g.zipf.Uint64()])
			}
		}
		text.WriteString(pick(g.r, []string{"，", "，", "。"}))
	}
	out.text = text.String()
	return out
}

// line is how a record reaches the peers, in UTF-8 between tabs.
func (r record) line() string {
	return strings.Join([]string{r.id, r.number, r.name, r.kind, r.typ, r.village, r.year, r.state, fmt.Sprint(r.at), r.text}, "\t") + "\n"
}

func recordOf(line string) record {
	v := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
	at, _ := strconv.ParseInt(v[8], 10, 64) // written by line
	return record{v[0], v[1], v[2], v[3], v[4], v[5], v[6], v[7], v[9], at}
}

// writeRecords makes the file of records, unless it is there.
func writeRecords(path string, count int, next func() record) error {
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	f, err := os.Create(path + ".new")
	if err != nil {
		return err
	}
	w := bufio.NewWriterSize(f, 1<<20)
	for range count {
		if _, err := w.WriteString(next().line()); err != nil {
			return errors.Join(err, f.Close())
		}
	}
	return errors.Join(w.Flush(), f.Close(), os.Rename(path+".new", path))
}

const samples = 500

// readSample gives every so manieth record, of which questions are made.
func readSample(path string, count int) (sample []record, err error) {
	i := 0
	return sample, lines(path, func(line string) error {
		if i%max(count/samples, 1) == 0 && len(sample) < samples {
			sample = append(sample, recordOf(line))
		}
		i++
		return nil
	})
}

// document puts the record under the terms of rights that records have: a
// tenth is restricted to its desk.
func (r record) document() search.Document {
	limit := "x0"
	if r.id[len(r.id)-1] == '0' {
		limit = "x1"
	}
	title := ""
	if r.kind == library {
		title, _, _ = strings.Cut(r.text, " ")
	}
	return search.Document{
		ID:      r.id,
		Title:   title,
		Texts:   [3]string{r.number, r.text, r.name},
		Names:   []string{r.name},
		Numbers: []string{search.FoldNumber(r.number)},
		Values: search.Values{
			search.Kind:    {r.kind},
			search.Type:    {r.typ},
			search.Village: {r.village},
			search.Year:    {r.year},
			search.State:   {r.state},
		},
		At:    r.at,
		Scope: []string{"f" + r.kind, limit, "ctown", "h" + r.village, "p" + r.village, "r" + r.village},
	}
}

// officer is the filter that most people have: all of the township, what is
// restricted on their own desk alone.
func officer() (out search.Scope) {
	for _, kind := range []string{"fduty", "fevent", "fmediation", "fnotice", "fpetition"} {
		out = append(out, [][]string{{kind}, {"ctown", "otown"}, {"x0"}}, [][]string{{kind}, {"ctown", "otown"}, {"x1"}, {"htown", "ame"}})
	}
	return out
}

// question is one query, of a class that has a target.
type question struct{ class, text string }

const (
	perClass   = 60
	similar    = "similar"
	reworded   = "reworded" // an everyday phrase, for which a peer is also given the words that this index adds
	maxLikened = 300        // characters of a matter that others are likened to
)

// questions are cut from records, so that each has an answer.
func questions(records []record) (out []question) {
	r := rand.New(rand.NewPCG(7, 7))
	piece := func(text string, n int) string {
		for {
			runes := []rune(text)
			from := r.IntN(len(runes) - n)
			if part := string(runes[from : from+n]); !strings.ContainsAny(part, "，。0123456789") {
				return part
			}
		}
	}
	for range perClass {
		rec := pick(r, records)
		out = append(
			out,
			question{
				"1char",
				piece(rec.text, 1),
			},
			question{"2chars", piece(rec.text, 2)},
			question{"4chars", piece(rec.text, 4)},
			question{"8chars", piece(rec.text, 8)},
			question{"3words", piece(rec.text, 2) + " " + piece(rec.text, 2) + " " + piece(rec.text, 4)},
			question{"name", rec.name},
			question{"number", rec.number},
			question{"question", piece(rec.text, 6) + piece(rec.text, 5) + piece(rec.text, 5) + "怎么处理"},
			question{similar, string([]rune(rec.text)[:min(utf8.RuneCountInString(rec.text), maxLikened)])},
		)
	}
	for _, phrase := range everydayPhrases {
		out = append(out, question{"everyday", phrase}, question{reworded, phrase})
	}
	return out
}

// everydayPhrases say the disputes of the records in other words.
var everydayPhrases = strings.Fields(`邻居吵架 跟隔壁不和 争地基 地界不清 房子挡太阳 屋里不透风 楼上太吵 吵得睡不着 老板不发工资 干活不给钱
	借了钱不给 欠钱赖账 地租给别人 把田包出去 不交房租 租客赖着 被车撞了 撞人不赔钱 没人养老娘 儿子不管老人
	离婚分房子 两口子分钱 退彩礼 退婚要礼钱 被厂里开除 上班受伤 机器轧了手 物业乱收费 不交物业费 买东西不给退
	包鱼塘 树被砍了 偷砍树 水沟堵了 浇不上地 猪圈臭 养鸡味大`)
