package papers

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// addRemand adds the words of a decision that sets an opinion aside, and of the opinion that is made in its place.
func (v *viewer) addRemand(f lookup.Found, l letters.Letter, earlier []letters.Letter) error {
	organ, opinion := "原办理机关", "处理意见书"
	for _, e := range earlier {
		if e.Paper == "opinion" && (l.IsDecision() || e.Round() < l.Round()) {
			organ, opinion = e.Organ, "处理意见书（"+cmp.Or(e.OwnNumber(), e.Record.Number)+"）"
		}
	}
	switch {
	case l.IsDecision() && l.Entry.Inputs["decision"] == records.DecisionRemand:
		limit, err := v.timeToRedo(f, l.Entry.At)
		v.issued["$remedy"] = "撤销" + organ + "作出的" + opinion + "。" + organ + "应当" + limit + "重新办理，并重新出具处理意见书。" +
			"如不服重新作出的处理意见，可以自收到之日起三十日内请求复查。"
		return err
	case l.Paper == "opinion" && l.Round() > 0:
		by, err := v.remandedBy(f)
		v.issued["$anew"] = "原" + opinion + "已被" + cmp.Or(by, "上一级机关") + "撤销。本意见书按其责令重新办理的意见重新作出。"
		return err
	}
	return nil
}

// remandedBy returns the organ that last sent a petition back.
func (v *viewer) remandedBy(f lookup.Found) (string, error) {
	for i, e := range slices.Backward(records.StandingSteps(f.Record)) {
		if e.Step == records.StepRemanded {
			f.Record = letters.RecordAt(f.Record, i-1)
			answer, _ := letters.NewestAnswer(f.Record)
			p := filler{v: v, f: f}
			organ := p.at(answer.Paper + "_organ")
			return organ, p.err
		}
	}
	return "", nil
}

var limitUnits = map[clock.Unit]string{"m": "分钟", "h": "小时", "wh": "个工作小时", "d": "日", "wd": "个工作日", "mo": "个月"}

// timeToRedo words the limit of the clock that a remand starts. It is empty if the county's kind has no such clock.
func (v *viewer) timeToRedo(f lookup.Found, from int64) (string, error) {
	c, known := f.Def.Clock("rehandle")
	profiles, err := v.app.Node.Catalog().ProfilesOf(f.Def)
	if !known || err != nil {
		return "", err
	}
	d, limited := clock.Due([]clock.Event{{Kind: clock.Start, At: from, Profile: c.Profile}}, v.view.Policy.Calendar, profiles)
	if !limited {
		return "", nil
	}
	return "自收到本意见书之日起" + records.Itoa(d.Limit.N) + limitUnits[d.Limit.Unit] + "内", nil
}
