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

	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// alert is a message in the Common Alerting Protocol 1.2, or in China's national format that derives from it.
type alert struct {
	XMLName    xml.Name    `xml:"alert"`
	Identifier string      `xml:"identifier"`
	Sender     string      `xml:"sender"`
	Sent       string      `xml:"sent"`
	Status     string      `xml:"status"`
	Type       string      `xml:"msgType"`
	Scope      string      `xml:"scope"`
	References string      `xml:"references"`
	Note       string      `xml:"note"`
	Infos      []alertInfo `xml:"info"`

	// Only the national format has these.
	SenderCode string `xml:"senderCode"`
	SendTime   string `xml:"sendTime"`
	Secrecy    string `xml:"secClassification"`
}

type alertInfo struct {
	Language    string      `xml:"language"`
	Event       string      `xml:"event"`
	EventType   string      `xml:"eventType"`
	Responses   []string    `xml:"responseType"`
	Severity    string      `xml:"severity"`
	Expires     string      `xml:"expires"`
	SenderName  string      `xml:"senderName"`
	Headline    string      `xml:"headline"`
	Description string      `xml:"description"`
	Instruction string      `xml:"instruction"`
	Areas       []alertArea `xml:"area"`
}

func badAlert(zh, en string) error { return errs.Wrong("", "bad_alert", zh, en) }

// alertDecoder reads a file in the encoding that its bytes have. Files are often saved again without a change to their declaration,
// so a declaration counts only for the encodings that cannot be detected.
func alertDecoder(file []byte) *xml.Decoder {
	text, unknown := charset.Text(file)
	declared := declaredEncoding.FindSubmatch(file[:min(len(file), 200)])
	if declared != nil && (unknown != nil || !detectedEncodings.Match(declared[1])) {
		if encoding, err := htmlindex.Get(string(declared[1])); err == nil && !bytes.EqualFold(declared[1], []byte("UTF-8")) {
			text, unknown = encoding.NewDecoder().String(string(file))
		}
	}
	if unknown != nil {
		text = string(file) // The decoder names the line.
	}
	decoder := xml.NewDecoder(strings.NewReader(text))
	decoder.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil }
	decoder.Entity = xml.HTMLEntity
	return decoder
}

var (
	declaredEncoding  = regexp.MustCompile(`<\?xml[^>]*encoding=["']([\w-]+)`)
	detectedEncodings = regexp.MustCompile(`(?i)^(utf|gb)`)
)

func parseAlert(file []byte) (a alert, err error) {
	decoder := alertDecoder(file)
	if err := decoder.Decode(&a); err != nil {
		why := integration.Plain(err.Error(), 120)
		return a, badAlert("不是完整的 CAP 或国家预警格式："+why, "This is no complete alert in CAP or the national format: "+why)
	}
	if decoder.Decode(new(alert)) == nil {
		return a, badAlert("一次只能发一条预警", "Send one alert in each request.")
	}
	for _, word := range []*string{&a.Identifier, &a.Sender, &a.Status, &a.Type, &a.Scope, &a.Secrecy} {
		*word = strings.TrimSpace(*word)
	}
	a.Status, a.Type = strings.ToLower(a.Status), strings.ToLower(a.Type)
	switch {
	case a.Identifier == "" || a.Sender == "":
		return a, badAlert("缺少 identifier 或 sender", "The identifier or the sender is missing.")
	case a.Status != "actual" && !a.isTest():
		return a, badAlert("status 应为 Actual、Exercise、System、Test 或 Draft", "The status is Actual, Exercise, System, Test or Draft.")
	case !slices.Contains([]string{"alert", "update", "cancel"}, a.Type):
		return a, badAlert("msgType 应为 Alert、Update 或 Cancel", "The msgType is Alert, Update or Cancel.")
	case a.Type != "cancel" && !slices.ContainsFunc(a.Infos, func(i alertInfo) bool { return i.title() != "" }):
		return a, badAlert("缺少带 event 或 headline 的 info", "No info has an event or a headline.")
	}
	return a, nil
}

func (a alert) isTest() bool {
	return slices.Contains([]string{"exercise", "system", "test", "draft"}, strings.ToLower(strings.TrimSpace(a.Status)))
}

// isPublic reports whether the issuer lets anybody read the message.
func (a alert) isPublic() bool {
	return strings.EqualFold(cmp.Or(a.Scope, "public"), "public") && strings.EqualFold(cmp.Or(a.Secrecy, "none"), "none")
}

// reference names an earlier message.
type reference struct{ sender, identifier string }

const mostReferences = 100

var datePrefix = regexp.MustCompile(`^\d{4}-\d\d-\d\d`)

// references returns the newest messages that this one refers to, the last first.
// CAP gives sender,identifier,sent for each, and the national format gives identifiers alone.
func (a alert) references() (all []reference) {
	for _, field := range strings.Fields(a.References) {
		parts := strings.Split(field, ",")
		if len(parts) > 1 && parts[0] == a.Sender || len(parts) == 3 && datePrefix.MatchString(parts[2]) {
			all = append(all, reference{parts[0], parts[1]})
			continue
		}
		for _, identifier := range parts {
			all = append(all, reference{a.Sender, identifier})
		}
	}
	all = slices.DeleteFunc(all, func(r reference) bool { return r.identifier == "" })
	slices.Reverse(all)
	return all[:min(len(all), mostReferences)]
}

// alertTime returns a time in Unix milliseconds, or 0 if it cannot be read. One without a zone is Beijing time.
func alertTime(text string) int64 {
	text = strings.NewReplacer("T", " ", "/", "-").Replace(strings.TrimSpace(text))
	for _, clock := range []string{"2006-1-2 15:04:05", "2006-1-2 15:04", "20060102150405"} {
		for _, zone := range []string{"Z07:00", "Z0700", " Z07:00", ""} {
			if at, err := time.ParseInLocation(clock+zone, text, records.Local); err == nil && at.Year() >= 2000 {
				return at.UnixMilli()
			}
		}
	}
	return 0
}

// notice is what a message says to one township.
type notice struct {
	warning.Bulletin
	hazard    string
	lifts     bool
	elsewhere bool
	expired   bool
	doubts    []string // what was not understood
}

// noticeFor returns the part of a message that matters most to a township, in Chinese if there is one.
func (a alert) noticeFor(here place, now int64) notice {
	type ranked struct {
		notice
		foreign bool
	}
	var parts []ranked
	for _, info := range a.Infos {
		if info.title() != "" {
			language := strings.ToLower(strings.TrimSpace(info.Language))
			parts = append(parts, ranked{a.read(info, here, now), !strings.HasPrefix(language, "zh")})
		}
	}
	if len(parts) == 0 { // A cancellation needs no info.
		return a.read(alertInfo{}, here, now)
	}
	order := func(p ranked) []int {
		last := map[bool]int{true: 1}
		return []int{last[p.elsewhere], last[p.expired], last[p.lifts], last[p.Quiet], warning.Rank(p.Level), last[p.foreign]}
	}
	slices.SortStableFunc(parts, func(x, y ranked) int { return slices.Compare(order(x), order(y)) })
	best := parts[0]
	for _, p := range parts[1:min(len(parts), 10)] {
		if !p.elsewhere && !p.expired && p.foreign == best.foreign {
			best.Text = shortened(best.Text+"\n同时发布："+p.Title+"\n"+p.Text, longestText)
		}
	}
	return best.notice
}

func (a alert) read(i alertInfo, here place, now int64) notice {
	hazards, quiet := hazardsOf(i.headline(), i.Event, i.EventType)
	area := here.locate(i.Areas)
	n := notice{hazard: hazards[0], elsewhere: area.elsewhere, doubts: area.doubts,
		lifts: a.Type == "cancel" || slices.Contains(i.Responses, "AllClear") || lifts(i.headline())}
	n.Bulletin = warning.Bulletin{Issuer: digest(shortened(a.Sender, 200)), Scope: digest(append(hazards, area.parts...)...), Quiet: quiet,
		Title: i.title(), Text: a.text(i), Plan: planFor(i.Event + " " + i.headline()), Ends: alertTime(i.Expires)}
	if sent := alertTime(cmp.Or(a.Sent, a.SendTime)); sent <= now+clockSkew.Milliseconds() {
		n.Sent = sent
	}
	if expires := strings.TrimSpace(i.Expires); expires != "" && (n.Ends == 0 || n.Ends == n.Sent) {
		n.Ends, n.doubts = 0, append(n.doubts, "有效期“"+integration.Plain(expires, 40)+"”，按仍然有效处理")
	}
	n.expired = n.Ends != 0 && n.Ends <= now
	named, coded := levelInHeadline(i.headline()), severityLevel(i.Severity)
	switch n.Level = graverLevel(named, coded); {
	case n.Level == 0:
		n.doubts = append(n.doubts, "预警的颜色")
	case named != 0 && named != n.Level:
		n.doubts = append(n.doubts, "标题是"+colourWords[named]+"，等级却是"+colourWords[coded]+"，按较重的处理")
	}
	return n
}

// digest is a short name for some texts.
func digest(texts ...string) string { return integration.ID(texts...).String() }

// The lengths of an event's title and text, in characters.
const (
	longestTitle = 60
	longestText  = 2000
)

// shortened returns a text that fits a length, and shows where it was cut.
func shortened(text string, most int) string {
	if whole := integration.Plain(text, most+1); len([]rune(whole)) <= most {
		return whole
	}
	return integration.Plain(text, most-1) + "…"
}

func (i alertInfo) headline() string {
	return integration.Plain(strings.Join(strings.Fields(cmp.Or(strings.TrimSpace(i.Headline), i.Event)), " "), 300)
}

func (i alertInfo) title() string { return shortened(i.headline(), longestTitle) }

// text is the warning as people read it. A long description gives way to the advice.
func (a alert) text(i alertInfo) string {
	var places []string
	for _, area := range i.Areas {
		places = append(places, strings.FieldsFunc(strings.TrimSpace(area.Name), func(r rune) bool { return r == ',' })...)
	}
	issuer := i.SenderName
	if a.SenderCode != "" || a.SendTime != "" { // In the national format, senderName may be the person who signed.
		issuer = a.Sender
	}
	rest := ""
	for _, part := range [][2]string{{"防御指南：", shortened(i.Instruction, 1000)},
		{"范围：", shortened(strings.Join(slices.Compact(places), "、"), 300)}, {"发布单位：", shortened(issuer, 60)}} {
		if part[1] != "" {
			rest += "\n" + part[0] + part[1]
		}
	}
	return shortened(cmp.Or(strings.TrimSpace(i.Description), i.headline(), a.Note), longestText-len([]rune(rest))) + rest
}
