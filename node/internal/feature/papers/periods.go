package papers

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// clockOfLetter names the clock that measures the period of which a letter speaks.
var clockOfLetter = map[string]string{
	"transfer": "inform", "acceptance": records.ClockHandle, "opinion": "ask_review", "review": "ask_rereview",
}

// addPeriods adds the words in which a letter gives or promises time. They come from the petition's clocks.
func (v *viewer) addPeriods(f lookup.Found, l letters.Letter, words map[string]string) error {
	period, err := v.period(f, clockOfLetter[l.Paper])
	if err != nil {
		return err
	}
	words["$period"] = cmp.Or(period, printing.Unfilled)
	switch {
	case l.Paper == "acceptance" && l.N <= 1 && l.Round() == 0:
		words["$promise"] = "自受理之日起" + words["$period"] + "内办结"
		if c, known := f.Def.Clock(records.ClockHandle); known && c.Longest != "" {
			var longest clock.Limit
			longest, err = clock.ParseLimit(c.Longest)
			words["$promise"] += "；情况复杂需要延长的，延长期限不超过" + chineseNumber(longest.N) + limitUnits[longest.Unit] + "，并告知延期理由"
		}
	case l.Paper == "acceptance", l.Paper == "extension": // The period has begun before.
		words["$until"], err = v.lastDay(f, l.Entry.At)
		words["$promise"] = "将于" + cmp.Or(words["$until"], printing.Unfilled) + "前办结并书面答复"
	case l.Paper == "review":
		words["$remedy"] = "如不服本复查意见，可以自收到本意见书之日起" + words["$period"] + "内，向" + words["$above"] + "请求复核。"
	case l.Paper == "rereview":
		words["$remedy"] = "本意见为信访终结意见。以同一事实和理由提出投诉请求的，各级机关、单位不再受理。"
	}
	return err
}

var limitUnits = map[clock.Unit]string{"m": "分钟", "h": "小时", "wh": "个工作小时", "d": "日", "wd": "个工作日", "mo": "个月"}

// period words the limit of a clock. It is empty if the county's kind has no such clock.
func (v *viewer) period(f lookup.Found, id string) (string, error) {
	c, known := f.Def.Clock(id)
	if !known {
		return "", nil
	}
	profiles, err := v.app.Node.Catalog().ProfilesOf(f.Def)
	rule, limited := profiles[c.Profile].Rule(f.Record.Text(c.Urgency))
	if !limited {
		return "", err
	}
	return chineseNumber(rule.Limit.N) + limitUnits[rule.Limit.Unit], err
}

// chineseNumber writes a number below a hundred in characters.
func chineseNumber(n int64) string {
	if n < 1 || n > 99 {
		return records.Itoa(n)
	}
	digits := strings.Split(",一,二,三,四,五,六,七,八,九", ",")
	if n < 10 {
		return digits[n]
	}
	return strings.TrimPrefix(digits[n/10], "一") + "十" + digits[n%10]
}

// lastDay returns the last day for the answer as it stood when a letter was issued, by the calendar of that day.
func (v *viewer) lastDay(f lookup.Found, issued int64) (string, error) {
	then := *f.Record
	then.Clocks = slices.DeleteFunc(slices.Clone(then.Clocks), func(e domain.ClockEvent) bool {
		brought := func(step domain.Entry) bool {
			return step.Effect == domain.MergeFrom && step.Inputs["record"] == e.Child.String()
		}
		// A step that issues a letter pauses nothing and changes no deadline, so such an event of the same instant is a later step's.
		later := e.At > issued || e.At == issued && (e.Kind == domain.ClockPause || e.Kind == domain.ClockChange)
		return later || !e.Child.IsZero() && !slices.ContainsFunc(then.Steps, brought)
	})
	inForce := records.ClockHandle
	if then.ClockRunning(records.ClockRehandle) {
		inForce = records.ClockRehandle
	}
	deadlines, err := v.app.Records.Deadlines(policy.WithCalendarOf(v.view.Policy, issued), f.Def, &then)
	for _, d := range deadlines {
		if d.Clock == inForce && d.Due != 0 {
			return records.ChineseDate(d.Due - 1), err
		}
	}
	return "", err
}
