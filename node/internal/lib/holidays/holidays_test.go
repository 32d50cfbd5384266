package holidays

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// short writes days as 10-01 for a day off and +10-10 for one that is worked.
func short(lines []string) string {
	var days []string
	for _, line := range lines {
		days = append(days, map[string]string{work: "+"}[strings.Fields(line)[1]]+line[5:10])
	}
	return strings.Join(days, " ")
}

func TestStatutory(t *testing.T) {
	for year, want := range map[int]string{
		2024: "",
		2027: "01-01 02-05 02-06 02-07 02-08 02-09 02-10 04-05 05-01 05-02 05-03 05-04 06-09 09-15 10-01 10-02 10-03 10-04 10-05",
		// Mid-Autumn falls on 3 October.
		2028: "01-01 01-02 01-03 01-25 01-26 01-27 01-28 04-04 05-01 05-02 05-28 05-29 10-01 10-02 10-03 10-04 10-05",
	} {
		if got := short(Statutory(year)); got != want {
			t.Errorf("%d: %s, want %s", year, got, want)
		}
	}
	for year := firstYear; year <= lastYear; year++ {
		n := 0
		for d := dayOf(year, 1, 1); d < dayOf(year+1, 1, 1); d++ {
			if IsStatutory(d) && !isWeekend(d) {
				n++
			}
		}
		if n != 13 {
			t.Errorf("%d has %d weekdays off, want 13", year, n)
		}
	}
}

const notice2026 = `首页 > 政策 发布日期：2025年11月04日
国务院办公厅关于2026年
部分节假日安排的通知
国办发明电〔2025〕7号
现将2026年元旦、春节、清明节、劳动节、端午节、中秋节和国庆节的安排通知如下。
　　一、元旦：1月1日（周四）至3日（周六）放假调休，共3天。1月4日（周日）上班。
　　二、春节：2月15日（农历腊月二十八、周日）至23日（农历正月初七、周一）放假调休，共9天。2月14日（周六）、2月28日（周六）上班。
　　三、清明节：4月4日（周六）至6日（周一）放假，共3天。
　　四、劳动节：5月1日（周五）至5日（周二）放假调休，共5天。5月9日（周六）上班。
　　五、端午节：6月19日（周五）至21日（周日）放假，共3天。
　　六、中秋节：9月25日（周五）至27日（周日）放假，共3天。
　　七、国庆节：10月1日（周四）至7日（周三）放假调休，共7天。9月20日（周日）、10月10日（周六）上班。
节假日期间，请安排好值班。
国务院办公厅
2025年11月4日`

func TestANoticeIsReadHoweverItWasCopied(t *testing.T) {
	published, err := clock.Published()
	if err != nil {
		t.Fatal(err)
	}
	for how, text := range map[string]string{
		"as it is":      notice2026,
		"full width":    width.Widen.String(notice2026),
		"half width":    width.Narrow.String(notice2026),
		"one line":      strings.ReplaceAll(notice2026, "\n", ""),
		"broken lines":  "\ufeff" + strings.Join(strings.Split(notice2026, ""), " \u200b\r\n"),
		"no colons":     strings.ReplaceAll(notice2026, "：", " "),
		"no full stops": strings.ReplaceAll(notice2026, "。", "\n"),
		"arabic items":  strings.NewReplacer("　一、", "1.", "　二、", "2、", "　三、", "（3）", "至", "～").Replace(notice2026),
	} {
		n := ReadNotice(text, 2030)
		if n.Year != 2026 || n.Paper != "国办发明电〔2025〕7号" || !slices.Equal(n.Days, published[1].Lines()) || len(n.Skipped)+len(n.Missing) > 0 {
			t.Errorf("%s: %+v", how, n)
		}
	}
}

func TestThePhrasingOfManyYears(t *testing.T) {
	for _, c := range []struct {
		year       int
		text, want string
	}{
		{2012, "元旦：2012年1月1日至3日放假调休，共3天。2011年12月31日（星期六）上班。", "+12-31 01-01 01-02 01-03"},
		{2014, "清明节：4月5日放假，4月7日（星期一）补休。", "04-05 04-07"},
		{2016, "元旦：1月1日放假，与周末连休。", "01-01 01-02 01-03"},
		{2018, "元旦：1月1日放假，与周末连休。", "12-30 12-31 01-01"},
		{2019, "元旦：2018年12月30日至2019年1月1日放假调休，共3天。2018年12月29日（星期六）上班。", "+12-29 12-30 12-31 01-01"},
		{2020, "一、元旦：2020年1月1日放假，共1天。", "01-01"},
		{2022, "劳动节：4月30日至5月4日放假调休，共5天。4月24日（星期日）、5月7日（星期六）上班。", "+04-24 04-30 05-01 05-02 05-03 05-04 +05-07"},
		{2023, "元旦：12月31日至1月2日放假调休，共3天。", "12-31 01-01 01-02"},
		{2023, "六、中秋节、国庆节：9月29日至10月6日放假调休，共8天。10月7、8日上班。",
			"09-29 09-30 10-01 10-02 10-03 10-04 10-05 10-06 +10-07 +10-08"},
		{2025, "元旦：1月1日（周三）放假1天，不调休。", "01-01"},
		{2030, "元旦：2022年12月31日至2023年1月2日放假调休，共3天。", "date"},
		{2024, "春节：2月10-11日放假。鼓励安排职工在除夕（2月9日）休息。", "02-10 02-11 unclear"},
		{2027, "元旦：1月1日（周四）至3日（周六）放假。", "weekday"},
		{2026, "劳动节：5月1日至3日放假，共5天。", "count"},
		{2026, "春节：2月27日至30日放假。", "date"},
		{2026, "春节：2月23日至15日放假。", "date"},
		{2026, "元旦：1月1日放假。1月1日上班。", "01-01 contradicts"},
		{2026, "元旦：1月4日不上班。一月二日放假。1月1日至", "unclear unclear unclear"},
		{2026, "9月3日放假。", "unclear"},
	} {
		n := ReadNotice(c.text, c.year)
		got := short(n.Days)
		for _, s := range n.Skipped {
			got += fmt.Sprint(" ", s.Why)
		}
		if _, err := clock.ParseLines(c.year, n.Days, nil); err != nil || strings.TrimSpace(got) != c.want {
			t.Errorf("%s: %s, want %s; %v", c.text, got, c.want, err)
		}
	}
}
