package catalog

import (
	"slices"
	"testing"

	"github.com/mozillazg/go-pinyin"
)

func TestSpellingFollowsTheWord(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][2]string{
		"人民调解委员会": {"renmintiaojieweiyuanhui", "rmtjwyh"}, "调查": {"diaocha", "dc"}, "调阅卷宗": {"diaoyuejuanzong", "dyjz"},
		"镇长": {"zhenzhang", "zz"}, "延长期限": {"yanchangqixian", "ycqx"}, "网格长": {"wanggezhang", "wgz"},
		"行业性": {"hangyexing", "hyx"}, "履行": {"lvxing", "lx"}, "重复信访": {"chongfuxinfang", "cfxf"}, "重点": {"zhongdian", "zd"},
		"返还": {"fanhuan", "fh"}, "单位": {"danwei", "dw"}, "A区 3号": {"aqu3hao", "aq3h"}, "": {"", ""},
	} {
		if full, initials := Spell(text); [2]string{full, initials} != want {
			t.Errorf("%s is spelt %s, %s", text, full, initials)
		}
	}
	for name, want := range map[string][2]string{
		"曾小试": {"zengxiaoshi", "zxs"}, " 单小试": {"shanxiaoshi", "sxs"}, "尉迟试": {"yuchishi", "ycs"}, "王单试": {"wangdanshi", "wds"},
		"张长试": {"zhangchangshi", "zcs"}, "曾": {"zeng", "z"}, "解放村": {"jiefangcun", "jfc"},
	} {
		if full, initials := SpellName(name); [2]string{full, initials} != want {
			t.Errorf("the name %s is spelt %s, %s", name, full, initials)
		}
	}
}

// TestReadingsAreInTheDictionary finds typing mistakes: each listed syllable is a known reading of its character.
func TestReadingsAreInTheDictionary(t *testing.T) {
	t.Parallel()
	every := pinyin.Args{Style: pinyin.Normal, Heteronym: true}
	for _, words := range []map[string][]string{wordReadings, surnameReadings} {
		for word, reading := range words {
			known := func(r rune, syllable string) bool { return slices.Contains(pinyin.SinglePinyin(r, every), syllable) }
			if !slices.EqualFunc([]rune(word), reading, known) {
				t.Errorf("%s is not read %v", word, reading)
			}
		}
	}
}
