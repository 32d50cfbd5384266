package sensors

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

func nationalAlert(info string) string {
	return `<?xml version="1.0" encoding="UTF-8"?><alert><identifier>1</identifier><sender>示例气象局</sender><senderCode>1</senderCode>` +
		`<status>Actual</status><msgType>Alert</msgType><info><senderName>签发人</senderName>` + info + `</info></alert>`
}

func noticeOf(t *testing.T, file string) notice {
	t.Helper()
	a, err := parseAlert([]byte(file))
	if err != nil {
		t.Fatal(err)
	}
	return a.noticeFor(place{"330681101", []point{{120.4, 29.8}}}, alertTime("2026-07-01 08:00"))
}

func TestHeadlines(t *testing.T) {
	for _, c := range []struct {
		headline, severity, hazard string
		level                      int
		quiet, lifts               bool
	}{
		{"暴雨红色预警和雷电黄色预警", "", "暴雨", 1, false, false},
		{"暴雨黄色预警", "Extreme", "暴雨", 1, false, false},
		{"将台风红色预警信号降级为黄色", "Yellow", "台风", 3, false, false},
		{"暴雨黄色预警升级为红色", "", "暴雨", 1, false, false},
		{"解除暴雨红色预警，发布暴雨蓝色预警", "", "暴雨", 4, false, false},
		{"解除暴雨红色预警", "Red", "暴雨", 1, false, true},
		{"暴雨红色预警尚未解除", "", "暴雨", 1, false, false},
		{"洪山区发布高温橙色预警", "", "高温", 2, true, false},
		{"大雾和道路结冰橙色预警", "", "结冰", 2, false, false},
	} {
		n := noticeOf(t, nationalAlert("<headline>"+c.headline+"</headline><severity>"+c.severity+"</severity>"))
		if n.hazard != c.hazard || n.Level != c.level || n.Quiet != c.quiet || n.lifts != c.lifts {
			t.Errorf("%s is read as %+v", c.headline, n)
		}
	}
}

func TestAreasAndTimes(t *testing.T) {
	for part, want := range map[string]string{
		"<area><polygon/><circle/><geocode>330000000000,330000000000</geocode></area><expires/>": "here",
		"<area><geocode>410122000000，330681101200</geocode></area>":                              "here",
		"<area><geocode>410122000000,330681102000</geocode></area>":                              "elsewhere",
		"<area><geocode><valueName>city</valueName><value>101210502</value></geocode></area>":    "doubt",
		"<area><geocode>410122000000,3.30681E+11</geocode></area>":                               "doubt",
		"<area><polygon>29,120 30,120 30,121 29,120</polygon></area>":                            "here",
		"<area><polygon>120,29 120,30 121,30 120,29</polygon></area>":                            "here",
		"<area><polygon>36,107 37,107 37,108 36,107</polygon></area>":                            "elsewhere",
		"<area><circle>27,123 400</circle></area>":                                               "here",
		"<area><circle>27,123 20</circle></area>":                                                "elsewhere",
		"<area><polygon>见附图</polygon></area>":                                                    "doubt",
		"<expires>2026-07-01 07:59:00+08:00</expires>":                                           "expired",
		"<expires>2026-07-01T00:01:00-00:00</expires>":                                           "here",
		"<expires>明天中午</expires>":                                                                "doubt",
	} {
		n := noticeOf(t, nationalAlert("<headline>暴雨红色预警</headline>"+part))
		if n.elsewhere != (want == "elsewhere") || n.expired != (want == "expired") || (len(n.doubts) > 0) != (want == "doubt") {
			t.Errorf("%s is not %s: %+v", part, want, n)
		}
	}
}

func TestSavedAgainInAnotherEncoding(t *testing.T) {
	clean := nationalAlert("<headline>暴雨红色预警</headline><description>" + strings.Repeat("雨", 3000) +
		"</description><instruction>立即转移。</instruction>")
	gbk, _ := simplifiedchinese.GBK.NewEncoder().String(clean)
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(clean)
	for i, file := range []string{clean, gbk, wide, strings.Replace(clean, "UTF-8", "GBK", 1)} {
		if n := noticeOf(t, file); n.Title != "暴雨红色预警" || !strings.HasSuffix(n.Text, "雨…\n防御指南：立即转移。\n发布单位：示例气象局") {
			t.Errorf("file %d is read as %q: %q", i, n.Title, n.Text)
		}
	}
}
