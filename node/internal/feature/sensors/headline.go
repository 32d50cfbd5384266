package sensors

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// This file reads the hazard and the colour from the words of an official warning.

var (
	hazardWords = regexp.MustCompile(`台风|暴雨|强降[雨水]|山洪|洪水|内涝|地质灾害|滑坡|泥石流|风暴潮|海啸|海浪|地震|龙卷|强对流|雷[雨暴]大风|大风|雷电|冰雹|` +
		`暴雪|寒潮|低温|结冰|沙尘|火险|火灾|高温|[大浓]雾|霾|干旱|霜冻|重污染|\b(?:typhoon|rain(?:storm)?|flood|landslide|wildfire|heat|fog)\b`)
	sameHazard = map[string]string{"强降雨": "暴雨", "强降水": "暴雨", "rain": "暴雨", "rainstorm": "暴雨", "typhoon": "台风", "flood": "洪水",
		"滑坡": "地质灾害", "泥石流": "地质灾害", "landslide": "地质灾害", "雷暴大风": "雷雨大风", "wildfire": "火险",
		"heat": "高温", "浓雾": "大雾", "fog": "大雾"}
	// quietHazards are those about which nobody can do anything at night.
	quietHazards = []string{"高温", "大雾", "霾", "干旱", "霜冻", "重污染"}
	colourWord   = regexp.MustCompile(`[红橙黄蓝]色`)
)

// hazardsOf returns at least one hazard, with those that wake people first, and whether none of them does.
// A hazard that the box does not know goes by its code or its headline, and wakes people.
func hazardsOf(headline, event, code string) (hazards []string, quiet bool) {
	var mild []string
	for _, word := range hazardWords.FindAllString(strings.ToLower(headline+" "+event), 20) {
		switch word = cmp.Or(sameHazard[word], word); {
		case slices.Contains(hazards, word) || slices.Contains(mild, word):
		case slices.Contains(quietHazards, word):
			mild = append(mild, word)
		default:
			hazards = append(hazards, word)
		}
	}
	if len(hazards)+len(mild) == 0 {
		return []string{digest(cmp.Or(strings.TrimSpace(code), colourWord.ReplaceAllString(event+headline, "")))}, false
	}
	return append(hazards, mild...), len(hazards) == 0
}

var (
	// formerColour finds the colour that a headline leaves behind, as in 红色预警降为黄色 and 解除红色预警.
	formerColour = regexp.MustCompile(`[红橙黄蓝]色[^色]*?(?:[升降]级?|调整?|变更?|更新|改|转)[为至到]|解除[^色，,；;并发]*[红橙黄蓝]色`)
	notLifted    = regexp.MustCompile(`[未不勿]予?解除|部分|继续|维持|仍|解除前|解除.*发布|即将|预计`)
)

// levelInHeadline returns the gravest level that a headline announces, or 0.
func levelInHeadline(headline string) int {
	for _, text := range []string{formerColour.ReplaceAllString(headline, ""), headline} {
		if n := slices.IndexFunc(colourWords[1:], func(word string) bool { return strings.Contains(text, word) }); n >= 0 {
			return n + 1
		}
	}
	return 0
}

// lifts reports whether a headline only ends a warning. Some issuers send that as an update.
func lifts(headline string) bool {
	return strings.Contains(headline, "解除") && !notLifted.MatchString(headline) && len(colourWord.FindAllString(headline, 2)) < 2
}

var severities = map[string]int{"extreme": 1, "severe": 2, "moderate": 3, "minor": 4, "red": 1, "orange": 2, "yellow": 3, "blue": 4}

func severityLevel(severity string) int {
	return cmp.Or(severities[strings.ToLower(strings.TrimSpace(severity))], levelInHeadline(severity))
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
