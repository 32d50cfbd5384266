package recovery

import (
	"strconv"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// Lost tells what was decided about the county at this box's word, was lost by
// a recovery, and does not hold any more.
func (r *Recoverer) Lost(lang string) ([]api.LostDecision, error) {
	out := []api.LostDecision{}
	m := r.county.Member()
	if m == nil {
		return out, nil
	}
	for _, u := range m.Unkept() {
		command, err := envelope.DecodeCommand(u.Command)
		if err != nil {
			return nil, err
		}
		what, actor, at, err := r.wish(m, command)
		if err != nil {
			return nil, err
		}
		out = append(
			out,
			api.LostDecision{
				ID:    u.ID(),
				Title: what.say.In(lang),
				By:    r.box.Lookup.NameOf(actor.Organisation) + " " + r.box.Lookup.RoleName(actor.Role, lang),
				At:    at,
				Why:   words.Describe(u.Reason, lang),
				Help:  what.help.In(lang),
			},
		)
	}
	return out, nil
}

// wanted says a wish, and what to do when it did not come true.
type wanted struct{ say, help domain.Text }

// Where people do it again.
var (
	onCountyPage = domain.Text{
		ZH: "先看“县级联网”页现在的情况。仍然需要时，请系统管理员在县席位所在的机器上重新办理。",
		EN: "Look at the county's page first. " +
			"If it is still wanted, the system administrator does it again at the box that has the county's seat.",
	}
	onMatter = domain.Text{ZH: "先看现在的情况。仍然需要时，请重新办理。", EN: "Look at how it stands now, and do it again if it is still wanted."}
)

func (r *Recoverer) wish(m *cluster.Member, command *envelope.Command) (w wanted, by envelope.Actor, at int64, err error) {
	if command.Decision != nil {
		op, _, err := envelope.DecodeDecision(command.Decision.Op, envelope.Index{})
		if err != nil {
			return w, by, at, err
		}
		return wanted{r.box.Lookup.StepName(op), onMatter}, op.Actor, op.At, nil
	}
	k, err := envelope.DecodeControl(command.Control.Control)
	if err != nil {
		return w, by, at, err
	}
	box := func(o envelope.Hash) string {
		if member, known := m.Order().Member(o); known {
			return r.box.Lookup.NameOf(member.Box.Organisation)
		}
		return words.Origin(o)[:8]
	}
	w.help = onCountyPage
	switch {
	case k.Remove != nil:
		w.say = words.Format("把“%s”的机器移出县级联网", "take the box of %s out of the county", box(k.Remove.Origin))
	case k.Seat != nil:
		w.say = words.Format("把“%s”的席位交给“%s”的机器", "give the seat of %s to the box of %s", r.box.Lookup.NameOf(k.Seat.Custodian),
			box(k.Seat.Origin))
	case k.Standby != nil && k.Standby.Origin.IsZero():
		w.say = words.Format("取消“%s”的候补机器", "take back who stands by for %s", r.box.Lookup.NameOf(k.Standby.Custodian))
	case k.Standby != nil:
		w.say = words.Format(
			"指定“%s”的候补：“%s”的机器",
			"name who stands by for %s: the box of %s",
			r.box.Lookup.NameOf(k.Standby.Custodian),
			box(k.Standby.Origin),
		)
	case k.Code != nil:
		w.say = words.Format("打印新的恢复码", "print a new recovery code")
		w.help = domain.Text{
			ZH: "那次打印的三张恢复码打不开本县，请销毁；更早的一套仍然有效。需要新的，请重新打印（fengqiao county code）。",
			EN: "The three sheets printed then do not open the county: destroy them. " +
				"The set before is valid. For a new one print again (fengqiao county code).",
		}
	default:
		w.say = words.Format("启用第 %s 级规则", "bring rules of level %s into force", strconv.Itoa(int(k.Level)))
	}
	return w, k.Actor, k.At, nil
}

// Settle takes a person's word for it that they looked at one of them.
func (r *Recoverer) Settle(id string) error {
	m, err := r.county.Joined()
	if err != nil {
		return err
	}
	return m.Settle(id)
}
