package recovery

import (
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// unseatedAfter is how long a box that came in under a new name may wait for its place.
const unseatedAfter = 10 * time.Second

var (
	unseated = domain.Text{
		ZH: "本机从备份恢复或丢失了县级联网日志，现在没有机器牵头。如果本机原是唯一有表决权的机器，县级联网不会自行恢复：请在本机终端执行 fengqiao county recover",
		EN: "This box was restored or lost the county's log, and no box leads. If it was the only voter, the county does not go on " +
			"by itself: run \"fengqiao county recover\" at its terminal.",
	}
	noCode = domain.Text{
		ZH: "县级联网还没有打印恢复码：乡镇的机器一旦损坏，无法代管，也无法换新。请县中心的系统管理员在“县级联网”页按“生成恢复码”，或在县中心执行 fengqiao county code",
		EN: "The county has printed no recovery code: if a township's box is lost, no other can stand in for it or replace it. " +
			"At the county's box press \"Make the recovery code\" on the page County, or run \"fengqiao county code\".",
	}
)

// Problems say what keeps the county from getting over a lost box. The county's box hears of every
// township, a township of itself.
func (r *Recoverer) Problems(m *cluster.Member) (out []domain.Text, err error) {
	b, err := m.Brief()
	if err != nil || b.Removed {
		return nil, err
	}
	if !b.CutOff.IsZero() && time.Since(b.CutOff) >= unseatedAfter && m.Unseated() {
		out = append(out, unseated)
	}
	if _, in := m.Order().Member(m.Self()); !in { // a newcomer has not read that far
		return out, nil
	}
	if !m.CodePrinted() {
		return append(out, noCode), nil
	}
	lacking, err := m.Undeposited()
	var names []string
	for _, organisation := range lacking {
		if (m.Order().Governs(m.Self()) || organisation == r.box.Ledger.Organisation()) && !r.aboutToDeposit(organisation) {
			names = append(names, r.box.Lookup.NameOf(organisation))
		}
	}
	if len(names) > 0 {
		out = append(out, words.Format(
			"县里还没有这些单位的钥匙，恢复码对它们无效：%s。请让它们的机器接通县中心，钥匙会自动上交；机器已损坏的，只能用它自己的备份恢复",
			"The recovery code does not cover %s: the keys are not deposited with the county. Bring the box onto the line, "+
				"and it deposits them by itself. If it is lost already, only its own backup restores it.",
			strings.Join(names, ", ")))
	}
	return out, err
}

// depositWithin is how long a box may take to deposit its keys after it has joined, or after the first code was printed.
const depositWithin = time.Minute

// aboutToDeposit reports whether an organisation's keys have only just been missed, and its box is not known to have gone.
func (r *Recoverer) aboutToDeposit(organisation string) bool {
	missed, _ := r.undeposited.LoadOrStore(organisation, time.Now())
	if time.Since(missed.(time.Time)) >= depositWithin {
		return false
	}
	line := r.county.Houses()[organisation]
	return line.Live || line.Heard == 0
}

// health is Problems for the box's health.
func (r *Recoverer) health() ([]domain.Text, error) {
	if m := r.county.Member(); m != nil {
		return r.Problems(m)
	}
	return nil, nil
}
