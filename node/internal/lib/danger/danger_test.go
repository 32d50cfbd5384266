package danger

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestLabelledTexts scores each file of testdata. A line is a label, a tab and a text. With -v it lists the mistakes.
func TestLabelledTexts(t *testing.T) {
	files, err := filepath.Glob("testdata/*.tsv")
	if err != nil || len(files) == 0 {
		t.Fatalf("no texts: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			if strings.HasPrefix(filepath.Base(file), "notes") {
				score(t, labelled(t, file), 2, func(e example) bool { return InNote(e.text) })
			} else {
				score(t, labelled(t, file), 3, func(e example) bool { return In(e.text) })
			}
		})
	}
}

type example struct {
	text     string
	cry      bool
	passages []passage
}

func labelled(t *testing.T, file string) (all []example) {
	t.Helper()
	lines, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(lines)) {
		label, text, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if label != "danger" && label != "ordinary" {
			t.Fatalf("unknown label in %q", line)
		}
		all = append(all, example{text, label == "danger", passagesOf(text)})
	}
	return all
}

func score(t *testing.T, examples []example, falsePercent int, rings func(example) bool) {
	t.Helper()
	all, rang := map[bool]int{}, map[bool]int{}
	for _, e := range examples {
		got := rings(e)
		if all[e.cry]++; got {
			rang[e.cry]++
		}
		if got != e.cry {
			t.Logf("rings %v: %s", got, e.text)
		}
	}
	t.Logf("%d of %d cries ring, and %d of %d ordinary texts", rang[true], all[true], rang[false], all[false])
	if 100*rang[true] < 95*all[true] || 100*rang[false] > falsePercent*all[false] {
		t.Errorf("at least 95%% of cries must ring, and at most %d%% of ordinary texts", falsePercent)
	}
}

func TestContextDecides(t *testing.T) {
	letter := strings.Repeat("村口的路灯经常不亮，建议维修。", 60)
	for text, want := range map[string]bool{
		"李家坞村张桂花说民政办徐芳办低保要她送两条烟，不送就拖着，求别让徐芳知道": false,

		"你好！厂房着火了，里面还有两个工人": true,
		"廠房著火了":                                true,
		"车间突发大火":                               true,
		"燃气管道起火爆炸":                             true,
		"老人呼吸困难":                               true,
		"我爸钓鱼掉进河里":                             true,
		"隔壁在打孩子，孩子哭得很惨":                        true,
		"学生被几个高年级的堵在厕所里打":                      true,
		"小女孩被她妈妈用衣架打，一直哭":                      true,
		"车被堵在小区门口打不通车主电话":                      false,
		"我一直在打孩子班主任的电话":                        false,
		"回电13900001111，或打她女儿13800002222":       false,
		"回电139…，或打她女儿138…":                     false,
		"打不通就打他儿子13800002222":                  false,
		"他正在打她女儿，回电13800002222":                true,
		"老人掉进河里了，请打她女儿13800002222":             true,
		"我不想活了":                                true,
		"救 命":                                  true,
		"山上在掉石头，屋里还有人":                         true,
		"Help, the water is in the house":      true,
		"rocks are falling, people are inside": true,
		"去年就反映过，现在房子塌了":                        true,
		"一个已经救出，还有两人被困":                        true,
		Declared + "路灯不亮":                      true,
		letter + "刚才有人掉进河里了。" + letter:         true,
		letter:        false,
		"":            false,
		"没有人被困":       false,
		"去年厂房着火了":     false,
		"万一着火了消防车进不来": false,
		"这是我的救命钱":     false,
		"什么时候搞火灾演练":   false,
		"厨房起火，已经扑灭":   false,
	} {
		if In(text) != want {
			t.Errorf("%.60q rings: %v", text, !want)
		}
	}
}

func TestProgressNotesAreQuiet(t *testing.T) {
	for _, text := range []string{"树已锯掉，没有砸到人", "内部进展：孙大头有前科，两人同去"} {
		if InNote(text) {
			t.Errorf("%q rings", text)
		}
	}
}

func BenchmarkOrdinaryText(b *testing.B) {
	for b.Loop() {
		In("市民来电反映，枫源村村口的路灯已经坏了半个月，晚上老人和孩子出门很不方便，多次向村里反映没有人来修，希望有关部门尽快处理。")
	}
}
