package manual

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// retiredWords maps words that the product no longer uses to the one word that it uses for the same thing.
var retiredWords = map[string]string{
	"停电断网应急单": "应急通讯单", "县网": "县级联网", "县级集群": "县级联网", "坐席": "值班员", "站办所": "站所",
	"断线期间": "断网期间", "断线时": "断网时", "已断线": "已断网", "到期复核": "待核对", "仍然属实": "核对无误",
	"事实回应": "舆情回应", "轮到我办": "待办", "命令面板": "搜索",
	"指挥室": "值班室", "值班台": "值班室", "指挥中心": "综治中心", "核实通过": "核实结果", "当场办结": "当场处理",
	"办结待核实": "待核实", "待结案": "待办结", "核实结案": "核实并办结", "环节按期率": "按期率", "落实率": "答复兑现率",
	"整卷和移送": "下载全部材料", "整体迁入": "多表导入",
}

//test:lint
func TestPagesAndManualUseOneWordForEachThing(t *testing.T) {
	checked := 0
	for _, dir := range []string{"../src", "zh-CN"} {
		err := filepath.WalkDir(dir, func(file string, e fs.DirEntry, err error) error {
			if err != nil || !slices.Contains([]string{".ts", ".md"}, filepath.Ext(file)) || e.Name() == "reworded.ts" {
				return err
			}
			text, err := os.ReadFile(file)
			checked++
			for old, now := range retiredWords {
				if strings.Contains(string(text), old) {
					t.Errorf("%s says %s; the word is %s", file, old, now)
				}
			}
			return err
		})
		if err != nil || checked == 0 {
			t.Fatalf("checked %d files: %v", checked, err)
		}
	}
}

//test:lint
func TestBoxAndPagesRewordTheSameTitles(t *testing.T) {
	pairs := func(file string) (out []string) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`["'](\p{Han}+)["'][:,] +["'](\p{Han}+)["']`).FindAllStringSubmatch(string(text), -1) {
			out = append(out, m[1]+" "+m[2])
		}
		english := regexp.MustCompile(`["'](\p{Han}+)["'], ["']([\w ]+)["'](?:,|\}:) +["'](.+)["']`)
		for _, m := range english.FindAllStringSubmatch(string(text), -1) {
			out = append(out, strings.Join(m[1:], " / "))
		}
		return out
	}
	box, pages := pairs("../../node/domain/reworded.go"), pairs("../src/shared/locale/reworded.ts")
	if len(box) == 0 || !slices.Equal(box, pages) {
		t.Errorf("the box rewords %v, the pages reword %v", box, pages)
	}
}
