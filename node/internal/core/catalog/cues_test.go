package catalog

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// TestCues: what proposes 限制知悉, and what uses the same words for something
// else.
func TestCues(t *testing.T) {
	cues, err := Cues()
	if err != nil {
		t.Fatal(err)
	}
	base, err := shared()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cues {
		if _, ok := base.tables["restricted_reason"].Row(c.Reason); !ok {
			t.Errorf("%s is no reason", c.Reason)
		}
	}
	for text, want := range map[string]string{
		"来电人不愿留名":        "informer",
		"别说是他讲的":         "informer",
		"不要提我的名字":        "informer",
		"一位不愿留名的好心人捐了米":  "",
		"干部办低保要求她送两瓶酒":   "informer",
		"干部办证时收了我家的礼":    "informer",
		"求别让村干部知道":       "informer",
		"民警没收了两箱烟花":      "",
		"干部让他送烟感报警器到老人家": "",

		"邻居听到家暴，女方呼救":         "domestic_violence",
		"某某被丈夫殴打，手臂有伤":        "domestic_violence",
		"九岁女孩被继父打伤":           "domestic_violence",
		"儿子虐待八十岁老人":           "domestic_violence",
		"反映工厂主管性骚扰女工":         "sexual",
		"学生称在补习班被猥亵":          "sexual",
		"村民举报村干部侵占集体资金":       "informer",
		"检举某站所吃拿卡要":           "informer",
		"桥洞下发现弃婴":             "minor",
		"三户被困屋顶，有孩子被打":        "minor",
		"学生放学后被打":             "minor",
		"孩子走失，请协助寻找":          "",
		"举报电话打不通":             "",
		"村口举报箱损坏，请更换":         "",
		"开展反家暴宣传活动":           "",
		"经核查未发现家庭暴力":          "",
		"组织防性侵讲座":             "",
		"两名司机因停车互相殴打":         "",
		"丈夫反映路灯不亮。施工队被打伤一人":   "",
		"关爱留守儿童活动需要场地":        "",
		"占道经营影响通行":            "",
		"夫妻因彩礼发生争执":           "",
		"有奖举报活动的横幅掉落，妻子受惊吓送医": "",

		"邻居听到男的又在打老婆":                    "domestic_violence",
		"老公喝了酒就打人，女的躲在邻居家":               "domestic_violence",
		"老公打我，脸都肿了":                      "domestic_violence",
		"儿子打了自己的老娘":                      "domestic_violence",
		"把老婆打得鼻青脸肿":                      "domestic_violence",
		"被老公踢了一脚，不敢回家":                   "domestic_violence",
		"男朋友掐她":                          "domestic_violence",
		"老公打电话来问医保怎么交":                   "",
		"打老婆电话没人接，急着找人":                  "",
		"儿子在外打工，老人没人照顾":                  "",
		"老婆打麻将输了八千块":                     "",
		"父亲打扫院子摔了一跤":                     "",
		"儿子打球把邻居的窗户打碎":                   "",
		"老妈打人家菜地里过，被狗咬了":                 "",
		"隔壁一早就在打孩子，哭得很惨":                 "minor",
		"小孩在学校被同学打了":                     "minor",
		"回电13900001111，或打她女儿13800002222": "",
		"回电139…，或打她女儿138…":               "",
		"打不通就打他儿子 0575-87001234":         "",
		"请打她孩子13800002222":               "",
		"他喝了酒就打老婆13800002222":            "domestic_violence",
		"他打她女儿，回电13900001111":            "domestic_violence",
		"孩子打针后发烧":                        "",
		"家长打老师电话，说学生发烧":                  "",
		"村支书把后山低价包给他小舅子":                 "informer",
		"办低保要给村主任送红包":                    "informer",
		"村干部冒领老人的补贴":                     "informer",
		"网格员收了人家的烟才肯办":                   "informer",
		"村委把店面租给书记的亲戚":                   "informer",
		"村委会反映有人侵占集体土地":                  "",
		"老板克扣工钱，找了村里也没用":                 "",
		"工地包工头拿了回扣不结账":                   "",
		"书记来慰问，给老人送了米和油":                 "",
		"女的说男人天天打她":                      "domestic_violence",
		"老公又动手了，头上都是血":                   "domestic_violence",
		"媳妇被婆婆赶出门还挨了打":                   "domestic_violence",
		"丈夫拿凳子砸老婆":                       "domestic_violence",
		"听见楼上两夫妻打得厉害，女的喊救命":              "domestic_violence",
		"前夫堵在门口要打我":                      "domestic_violence",
		"儿子把八十岁的娘推倒在地":                   "domestic_violence",
		"爸爸拿皮带抽孩子":                       "minor",
		"反映书记把低保名额给自己亲戚":                 "informer",
		"网格员要钱才给办":                       "informer",
		"有人说所长收了砂石老板的钱":                  "informer",
		"村干部分征地款不公开，自己多拿":                "informer",
		"告村委会把集体的地偷偷卖掉":                  "informer",
		"老公打车去医院路上堵住了":                   "",
		"打我老公电话关机，人找不到":                  "",
		"妻子打不开门，锁坏了":                     "",
		"女儿打疫苗在哪里":                       "",
		"夫妻俩来打听低保":                       "",
		"他爸爸打鱼掉进河里":                      "",
		"书记来看望困难户":                       "",
		"请村委会给开个证明":                      "",
		"村主任家的狗咬人":                       "",
		"孩子打碎了玻璃":                        "",
		"学生打架":                           "",
		"请村主任给自家门口的路灯报修":                 "",

		"村支书多次性骚扰她":     "informer",
		"去年被网格员猥亵":      "informer",
		"社区主任对她动手动脚":    "informer",
		"房东对她动手动脚":      "sexual",
		"镇干部长期对妻子实施家暴":  "informer",
		"网格员反映有女孩被猥亵":   "sexual",
		"民警到场处置一起家暴":    "domestic_violence",
		"村干部上门调解家暴纠纷":   "domestic_violence",
		"民警对李某家暴行为发告诫书": "domestic_violence",
		"她告诉书记丈夫家暴":     "domestic_violence",
		"村干部开展反家暴宣传":    "",
		"网格员小宣的老公家暴她":   "domestic_violence",
		"网格员小宣被老公家暴":    "domestic_violence",
		"女干部老公长期家暴":     "domestic_violence",
		"网格员入户时遭到猥亵":    "sexual",

		"前夫天天跟踪她，半夜砸门":     "domestic_violence",
		"被前男友发短信威胁":        "domestic_violence",
		"老公收到威胁短信":         "",
		"丈夫总接到骚扰电话":        "",
		"投诉网格员上班时间打牌":      "informer",
		"投诉派出所民警出警时骂人":     "informer",
		"执法队队长包庇亲戚的违建":     "informer",
		"反映镇长公车私用":         "informer",
		"社区书记把集体的钱挪去自己用了":  "informer",
		"投诉物业不修电梯，请社区书记协调": "",
		"投诉噪音扰民网格员已上门":     "",
		"投诉城管不管占道经营":       "",
	} {
		got := ""
		for i := range cues {
			if got == "" && cues[i].Told(text) != "" {
				got = cues[i].Reason
			}
		}
		if got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

// TestAccusationsAreCaught counts the texts that are held as accusations, among those that are and those that are not.
func TestAccusationsAreCaught(t *testing.T) {
	cues, err := Cues()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		file                string
		caught, wronglyHeld int // at least; at most
	}{
		{"developed.tsv", 54, 2},
		{"measured.tsv", 12, 1},
	} {
		raw, err := os.ReadFile("testdata/accusations/" + c.file)
		if err != nil {
			t.Fatal(err)
		}
		all, held := map[string]int{}, map[string]int{}
		for line := range strings.Lines(string(raw)) {
			label, text, isText := strings.Cut(strings.TrimSpace(line), "\t")
			if !isText {
				continue
			}
			all[label]++
			accuses := slices.ContainsFunc(cues, func(c Cue) bool { return c.Reason == "informer" && !c.Request && c.Told(text) != "" })
			if accuses {
				held[label]++
			}
			if accuses != (label == "accusation") {
				t.Logf("misjudged %s: %s", label, text)
			}
		}
		t.Logf("%s: held %v of %v", c.file, held, all)
		if held["accusation"] < c.caught || held["ordinary"] > c.wronglyHeld {
			t.Errorf("%s: want at least %d accusations and at most %d ordinary texts held", c.file, c.caught, c.wronglyHeld)
		}
	}
}
