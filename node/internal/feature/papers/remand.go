package papers

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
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
		redo, err := v.period(f, records.ClockRehandle)
		if redo != "" {
			redo = "自收到本意见书之日起" + redo + "内"
		}
		ask, askErr := v.period(f, "ask_review")
		v.issued["$remedy"] = "撤销" + organ + "作出的" + opinion + "。" + organ + "应当" + redo + "重新办理，并重新出具处理意见书。" +
			"如不服重新作出的处理意见，可以自收到之日起" + cmp.Or(ask, printing.Unfilled) + "内请求复查。"
		return cmp.Or(err, askErr)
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
