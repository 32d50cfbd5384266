package tickets

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/records"
)

// This file reads the words by which sources say urgency, confidentiality and time.

var (
	usualUrgency  = regexp.MustCompile(`^(一般|普通|常规|正常|平急|平件|低|否|normal|low)|[不非][是太很]?紧?急`)
	emergency     = regexp.MustCompile(`特急|特提|危急|(非常|特别|十分|极其|极度|异常|万分|最)紧?急|emergency|critical`)
	urgent        = regexp.MustCompile(`急|重要|重大|高|是|urgent|high`)
	noSecret      = regexp.MustCompile(`^(否|不|无|非|未|公开|可公开|0$|false$|no?$|[-/—]$)`)
	accusingTypes = regexp.MustCompile(`检举|控告|揭发|纪检`)
	// personalHeading names a column that may say who the caller is.
	personalHeading = regexp.MustCompile(`(?i)姓名|名字|电话|手机|号码|联系|身份证|证件|住址|邮箱|微信|(来电|反映|诉求|报警|信访|投诉|举报)人|phone|mobile|name|mail`)
)

// urgency is "" where the ticket does not say it, or says that it is usual.
func (t *ticket) urgency() string {
	switch word := strings.ToLower(t.text["urgency"]); {
	case usualUrgency.MatchString(word):
		return ""
	case emergency.MatchString(word):
		return records.UrgencyEmergency
	case urgent.MatchString(word):
		return "urgent"
	}
	return ""
}

// unknownUrgency reports whether the ticket has a word of urgency that the desk has to read itself.
func (t *ticket) unknownUrgency() bool {
	return t.text["urgency"] != "" && t.urgency() == "" && !usualUrgency.MatchString(strings.ToLower(t.text["urgency"]))
}

// confidential reports whether a ticket asks to be held. Hotlines file ordinary complaints
// under the type 举报 too, so that type counts unless the caller declined confidentiality.
func (t *ticket) confidential() bool {
	asked := strings.ToLower(t.text["confidential"])
	declined := noSecret.MatchString(asked)
	return asked != "" && !declined || accusingTypes.MatchString(t.text["type"]) || strings.Contains(t.text["type"], "举报") && !declined
}

// machineTime reads a time as programs write it: Unix seconds or milliseconds, 20261225200000, or ISO 8601.
func machineTime(text string) (ms int64, ok bool) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && text[0] == '1' && (len(text) == 10 || len(text) == 13) {
		return map[int]int64{10: n * 1000, 13: n}[len(text)], true
	}
	for _, layout := range []string{"20060102150405", "2006-01-02T15:04:05Z0700", time.RFC3339, time.DateTime} {
		if at, err := time.ParseInLocation(layout, text, records.Local); err == nil {
			return at.UnixMilli(), true
		}
	}
	return 0, false
}
