package sensors

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/integration"
)

// alert is a message of the Common Alerting Protocol 1.2, as far as the box reads it.
type alert struct {
	XMLName    xml.Name    `xml:"alert"`
	Identifier string      `xml:"identifier"`
	Sender     string      `xml:"sender"`
	Status     string      `xml:"status"`
	Type       string      `xml:"msgType"`
	References string      `xml:"references"` // sender,identifier,sent of earlier messages, apart by blanks
	Note       string      `xml:"note"`
	Infos      []alertInfo `xml:"info"`
}

type alertInfo struct {
	Language    string `xml:"language"`
	Event       string `xml:"event"`
	Severity    string `xml:"severity"`
	Expires     string `xml:"expires"`
	SenderName  string `xml:"senderName"`
	Headline    string `xml:"headline"`
	Description string `xml:"description"`
	Instruction string `xml:"instruction"`
	Areas       []struct {
		Name  string   `xml:"areaDesc"`
		Codes []string `xml:"geocode>value"`
	} `xml:"area"`
}

func badAlert(zh, en string) error { return errs.Wrong("", "bad_alert", zh, en) }

// parseAlert reads a message in UTF-8, with or without a byte order mark, or in the encoding that it declares.
func parseAlert(file []byte) (a alert, err error) {
	reader := xml.NewDecoder(bytes.NewReader(bytes.TrimPrefix(file, []byte("\ufeff"))))
	reader.CharsetReader = func(label string, in io.Reader) (io.Reader, error) {
		encoding, err := htmlindex.Get(label)
		if err != nil {
			return nil, err
		}
		return encoding.NewDecoder().Reader(in), nil
	}
	if err := reader.Decode(&a); err != nil {
		why := integration.Plain(err.Error(), 120)
		return a, badAlert("不是 UTF-8 或所声明编码的 CAP 预警："+why, "This is no CAP alert in UTF-8 or its declared encoding: "+why)
	}
	for _, word := range []*string{&a.Identifier, &a.Sender, &a.Status, &a.Type} {
		*word = strings.TrimSpace(*word)
	}
	a.Status, a.Type = strings.ToLower(a.Status), strings.ToLower(a.Type)
	switch {
	case a.Identifier == "" || a.Sender == "":
		return a, badAlert("缺少 identifier 或 sender", "The identifier or the sender is missing.")
	case !slices.Contains([]string{"actual", "exercise", "system", "test", "draft"}, a.Status):
		return a, badAlert("status 应为 Actual、Exercise、System、Test 或 Draft", "The status is Actual, Exercise, System, Test or Draft.")
	case !slices.Contains([]string{"alert", "update", "cancel"}, a.Type):
		return a, badAlert("msgType 应为 Alert、Update 或 Cancel", "The msgType is Alert, Update or Cancel.")
	case a.Type != "cancel" && !slices.ContainsFunc(a.Infos, func(i alertInfo) bool { return i.title() != "" }):
		return a, badAlert("缺少带 event 或 headline 的 info", "No info has an event or a headline.")
	}
	return a, nil
}

// infoFor returns the gravest part of a message that concerns a tenant and has not expired, in Chinese if there is one.
func (a alert) infoFor(tenant string, now time.Time) (best alertInfo, outcome string) {
	outcome = "elsewhere"
	rank := func(i alertInfo) int {
		language := 1
		if strings.HasPrefix(strings.ToLower(strings.TrimSpace(i.Language)), "zh") {
			language = 0
		}
		return 2*cmp.Or(i.level(), len(colours)) + language
	}
	for _, info := range a.Infos {
		expires, err := time.Parse(time.RFC3339, strings.TrimSpace(info.Expires))
		switch {
		case info.title() == "" || !info.covers(tenant):
		case err == nil && expires.Before(now):
			if outcome != "" {
				outcome = "expired"
			}
		case outcome != "" || rank(info) < rank(best):
			best, outcome = info, ""
		}
	}
	return best, outcome
}

var divisionCode = regexp.MustCompile(`^(\d{6}|\d{9}|\d{12})$`)

// covers is false only where every area is given by division codes, and none of them holds the tenant or lies in it.
func (i alertInfo) covers(tenant string) bool {
	for _, area := range i.Areas {
		coded := false
		for _, code := range area.Codes {
			if code = strings.TrimSpace(code); !divisionCode.MatchString(code) {
				continue
			}
			coded = true
			for _, length := range []int{2, 4, 6, 9} { // Trailing zeros name the province, city, county or township.
				if length < len(code) && strings.Trim(code[length:], "0") == "" {
					code = code[:length]
				}
			}
			if strings.HasPrefix(tenant, code) || strings.HasPrefix(code, tenant) {
				return true
			}
		}
		if !coded {
			return true
		}
	}
	return len(i.Areas) == 0
}

func (i alertInfo) title() string {
	return integration.Plain(strings.Join(strings.Fields(cmp.Or(strings.TrimSpace(i.Headline), i.Event)), " "), 60)
}

var severities = map[string]int{"extreme": 1, "severe": 2, "moderate": 3, "minor": 4, "red": 1, "orange": 2, "yellow": 3, "blue": 4}

// level returns 1 for red to 4 for blue, or 0 if the message does not say. The last colour in its title counts before its
// severity, since that is what people read, and an update names the old colour first.
func (i alertInfo) level() int {
	level, last := severities[strings.ToLower(strings.TrimSpace(i.Severity))], -1
	for n, word := range colourWords[1:] {
		if at := strings.LastIndex(i.title(), word); at > last {
			level, last = n+1, at
		}
	}
	return level
}

// text is the warning as the desk reads it.
func (i alertInfo) text() string {
	var places []string
	for _, area := range i.Areas {
		places = append(places, strings.TrimSpace(area.Name))
	}
	lines := []string{strings.TrimSpace(cmp.Or(i.Description, i.title()))}
	for _, part := range [][2]string{{"防御指南：", i.Instruction}, {"范围：", strings.Join(places, "、")}, {"发布单位：", i.SenderName}} {
		if said := strings.TrimSpace(part[1]); said != "" {
			lines = append(lines, part[0]+said)
		}
	}
	return integration.Plain(strings.Join(lines, "\n"), 2000)
}

// planWords has the plans by the words of a warning. The first that fits counts, and any other warning gets the general plan.
var planWords = []struct {
	plan  string
	words *regexp.Regexp
}{
	{"geology", regexp.MustCompile(`(?i)地质|滑坡|泥石流|landslide`)},
	{"wildfire", regexp.MustCompile(`(?i)森林|草原|火险|wildfire`)},
	{"flood", regexp.MustCompile(`(?i)暴雨|台风|洪|汛|内涝|rain|flood|typhoon`)},
}

func planFor(text string) string {
	for _, p := range planWords {
		if p.words.MatchString(text) {
			return p.plan
		}
	}
	return "general"
}
