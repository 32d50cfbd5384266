package deidentify

import (
	_ "embed"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// What may be a person or a place is told by surnames and by how places are
// called. Everyday words with the same characters are no names; of the rest
// rather too much is marked than too little.

// surnames that begin few other words, and those that do.
const (
	surnames = "王李张刘陈杨黄赵吴周徐孙朱胡郭何林罗郑梁谢宋唐许韩冯邓曹彭曾肖董袁潘蒋蔡余杜叶苏魏吕丁沈姚卢姜崔钟谭陆汪范廖贾韦邹孟秦邱尹薛闫" +
		"侯陶黎贺顾郝龚邵钱覃戴莫孔汤俞楼斯阮章寿宣屠祝骆倪郦傅葛柴裘竺鲍虞詹裴翁邢樊霍柯聂焦岑蒙奚娄乔赖庞兰缪殷霍房"
	ambiguous = "高马田于程任夏方白熊江段雷龙史毛万严武向石金付应边包项施华康易文安常成伍单平齐温池车水连甘计古关凌欧陈路盛冷匡耿"
)

var compound = []string{"欧阳", "诸葛", "上官", "司马", "夏侯", "皇甫", "东方", "司徒", "尉迟", "公孙", "慕容"}

// everyday words that have the character of a surname.
//
//go:embed everyday.txt
var everydayText string

var everyday = wordsOf(everydayText)

func wordsOf(text string) map[string]bool {
	all := map[string]bool{}
	for _, w := range strings.Fields(text) {
		all[w] = true
	}
	return all
}

const (
	longestWord = 4
	// afterNames follow a name and stand in few.
	afterNames = "说称与因将把被对向从到在的等及于已未不也又就则并要是认提先驾骑赔付借欠打拒系该处一二两三，。、；：？！了过着给让请叫和或及其之至由所此这那各都很还再才只均"
	// noNames cannot begin a given name.
	noNames = "的了在和与说称因将把被对向从到不是也都又就很等及于已未则并要某先女姓氏两一二三四五六七八九十这那你我他她它们个些上下里外前后中内间时候还再才只均人"
	// before a place's own name.
	beforePlaces = "在于到从向与和及的至由将把被经位住去往是为系称后时因该本其一某个们对两各每同原即叫走进出过沿靠近离给了着又也就还都当并或者被人方"
)

// inWord reports whether everyday words cover the character.
func inWord(text []rune, at int) bool {
	for size := 2; size <= longestWord; size++ {
		for from := max(0, at-size+1); from <= at && from+size <= len(text); from++ {
			if everyday[string(text[from:from+size])] {
				return true
			}
		}
	}
	return false
}

// people finds what may be a name: a surname with one or two characters, 阿毛, 老王.
func (w wording) people() (out []found) {
	for i := 0; i < len(w.runes); i++ {
		n := nameAt(w.runes, i)
		if n == 0 {
			continue
		}
		out = append(out, found{w.offsets[i], w.offsets[i+n], "某某", false})
		i += n - 1
	}
	return out
}

func nameAt(text []rune, i int) int {
	if i+1 >= len(text) {
		return 0
	}
	if text[i] == '张' && i > 0 && (unicode.IsNumber(text[i-1]) || strings.ContainsRune("一二两三四五六七八九十几每这那该", text[i-1])) {
		return 0 // 三张表
	}
	rest := string(text[i:min(len(text), i+2)])
	switch {
	case slices.Contains(compound, rest) && given(text, i+2) > 0 && !inWord(text, i):
		return 2 + given(text, i+2)
	case text[i] == '阿' && unicode.Is(unicode.Han, text[i+1]) && !strings.ContainsRune("姨公婆訇拉富", text[i+1]):
		return 2
	case strings.ContainsRune("老小", text[i]) && strings.ContainsRune(surnames, text[i+1]) && !inWord(text, i+1):
		return 2
	case strings.ContainsRune(surnames, text[i]) && standsAlone(text, i):
		return 1 + 2
	case strings.ContainsRune(surnames, text[i]) && !inWord(text, i):
		return withSurname(given(text, i+1))
	case strings.ContainsRune(ambiguous, text[i]) && standsAlone(text, i):
		return 1 + 2
	case strings.ContainsRune(ambiguous, text[i]) && !inWord(text, i) && begins(text, i) && !whole(text, i+1):
		return withSurname(given(text, i+1))
	}
	return 0
}

func withSurname(given int) int {
	if given == 0 {
		return 0
	}
	return 1 + given
}

// given counts the characters of a given name.
func given(text []rune, at int) int {
	if at >= len(text) || !unicode.Is(unicode.Han, text[at]) || strings.ContainsRune(noNames, text[at]) ||
		inWord(text, at) && !whole(text, at) {
		return 0
	}
	if at+1 >= len(text) || !unicode.Is(unicode.Han, text[at+1]) || strings.ContainsRune(afterNames, text[at+1]) {
		return 1
	}
	return 2
}

// whole: a given name may be an everyday word, as in 王成立.
func whole(text []rune, at int) bool {
	return at+2 <= len(text) && everyday[string(text[at:at+2])]
}

// standsAlone: 孙子轩 between a mark and 在 is a name, though 孙子 is a word.
func standsAlone(text []rune, at int) bool {
	const name = 3
	end := at + name
	if end > len(text) || !begins(text, at) {
		return false
	}
	for _, c := range text[at+1 : end] {
		if !unicode.Is(unicode.Han, c) || strings.ContainsRune(noNames, c) {
			return false
		}
	}
	return !strings.ContainsRune(afterNames, text[end-1]) &&
		(end == len(text) || !unicode.Is(unicode.Han, text[end]) || strings.ContainsRune(afterNames, text[end]))
}

// begins reports whether something new begins here: after a mark, or a word by
// which people are named.
func begins(text []rune, at int) bool {
	return at == 0 || !unicode.Is(unicode.Han, text[at-1]) || strings.ContainsRune("与和由经对向被找给叫让请人员任长伯叔哥姐嫂师傅民户", text[at-1])
}

// endings by which places and firms are called, the longest first.
var endings = strings.Fields(`自然村 合作社 幼儿园 卫生院 加油站 养殖场 养鸭场 养鸡场 养猪场 工业区 开发区 农家乐 菜市场 水电站 加工厂 有限公司
	街道 社区 水库 小区 大厦 广场 市场 公司 超市 饭店 酒店 宾馆 学校 小学 中学 医院 工地 公寓 花园 山庄 茶场 林场 祠堂 台门 药店 饭馆 商店 商行 网吧 新村
	村 镇 乡 路 街 巷 弄 桥 山 江 河 溪 塘 湾 岭 坞 坑 畈 湖 寺 庙 庄 厂 店 岙 埠 墩 畈 坂 园 港 洲 浦`)

// common beginnings of such words name no place.
//
//go:embed everydayplaces.txt
var commonPlacesText string

var commonPlaces = wordsOf(commonPlacesText)

// places finds what may be called by its own name.
func (w wording) places() (out []found) {
	runes, offsets := w.runes, w.offsets
	for i := 1; i < len(runes); i++ {
		ending := endingAt(runes, i)
		if ending == 0 {
			continue
		}
		from := ownName(runes, i)
		if from < i && !commonPlaces[string(runes[from:i+ending])] && !everyday[string(runes[i-1:i+1])] {
			out = append(out, found{offsets[from], offsets[i+ending], "某" + string(runes[i:i+ending]), false})
		}
		i += ending - 1
	}
	return out
}

func endingAt(text []rune, at int) int {
	for _, e := range endings {
		if n := utf8.RuneCountInString(e); at+n <= len(text) && string(text[at:at+n]) == e {
			return n
		}
	}
	return 0
}

const longestPlace = 4

// ownName is where the name before an ending begins.
func ownName(text []rune, ending int) int {
	from := ending
	for from > 0 && ending-from < longestPlace && unicode.Is(unicode.Han, text[from-1]) && !strings.ContainsRune(beforePlaces, text[from-1]) {
		from--
	}
	return from
}

// wording is a text by its characters, with the bytes where each begins and the
// last ends.
type wording struct {
	runes   []rune
	offsets []int
}

// without blots out what is found already.
func without(text string, known []found) (w wording) {
	for i, c := range text {
		if slices.ContainsFunc(known, func(f found) bool { return f.from <= i && i < f.to }) {
			c = '#'
		}
		w.runes, w.offsets = append(w.runes, c), append(w.offsets, i)
	}
	w.offsets = append(w.offsets, len(text))
	return w
}
