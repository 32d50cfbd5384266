package policy

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
)

func TestVillageNamesGuessNoneWhereATextNamesSeveral(t *testing.T) {
	t.Parallel()
	p := &Policy{ByCode: map[string]*Organisation{}}
	for _, o := range [][3]string{{"枫源村", "a", "home"}, {"新枫源村", "b", "home"}, {"钟瑛社区", "c", "home"}, {"乐山村", "d", "other"}} {
		p.ByCode[o[1]] = &Organisation{Name: o[0], Organisation: domain.Organisation{Code: o[1], Level: domain.LevelVillage, Parent: o[2]}}
	}
	names := p.VillageNames("home")
	for want, texts := range map[string][][]string{
		"a": {{"枫桥镇枫源村3组"}, {"", "枫源社区的路灯"}, {"枫源村", "钟瑛社区"}},
		"b": {{"新枫源村口"}},
		"c": {{"乐山村", "钟瑛村"}},
		"":  {{"枫源路"}, {"乐山村"}, {"枫源村和钟瑛社区之间", "枫源村"}},
	} {
		for _, some := range texts {
			if got := names.In(some...); got != want {
				t.Errorf("%q names %q, want %q", some, got, want)
			}
		}
	}
}
