package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// usualLimits are the extensions that a form offers.
var usualLimits = []struct{ limit, zh, en string }{
	{"24h", "24 小时", "24 hours"}, {"1wd", "1 个工作日", "1 working day"}, {"3wd", "3 个工作日", "3 working days"},
	{"5wd", "5 个工作日", "5 working days"}, {"10wd", "10 个工作日", "10 working days"}, {"15d", "15 天", "15 days"}, {"30d", "30 天", "30 days"},
}

var cardTitles = map[string]domain.Text{
	"normal": {ZH: "普通督办", EN: "Supervised"}, "yellow": {ZH: "黄牌督办", EN: "Yellow card"}, "red": {ZH: "红牌督办", EN: "Red card"},
}

func (v *Viewer) cardTitle(def *domain.Definition, colour, clockID string) string {
	title := cardTitles[colour].In(v.Lang)
	if c, known := def.Clock(clockID); known {
		title += " · " + c.Title.In(v.Lang)
	}
	return title
}

// card returns the colour that a matter's row shows. Whoever has the matter is not shown the cards of those who had it before,
// nor is a unit shown the desk's, unless they supervise them.
func (v *Viewer) card(def *domain.Definition, r *domain.Record) string {
	return domain.HighestOf(slices.DeleteFunc(r.CardsInForce(), func(c domain.Card) bool {
		above := func(own string) bool { return domain.Within(v.Policy, c.Against, own) }
		passedOn := c.Against != status.Turn(r) && v.Mine(r)
		ofDesk := c.Against == r.Custodian && matter.IsMeasured(v.Policy, v.Caller, def)
		return (passedOn || ofDesk) && !v.Policy.Runs(v.Caller, v.Policy.TenantOf(c.Against)) &&
			!slices.ContainsFunc(OwnOrganisations(v.Caller), above)
	}))
}

func (v *Viewer) clockChoice(c *domain.Clock, d policy.Deadline) api.AskChoice {
	return api.AskChoice{Value: c.ID, Title: c.Title.In(v.Lang) + v.Say("（", " (") + v.Remaining(d) + v.Say("）", ")")}
}

// askExtension declares the clock and the limit of a request for more time, or of its approval.
func (v *Viewer) askExtension(def *domain.Definition, step *domain.Step, r *domain.Record, a *api.Action) error {
	deadlines, err := v.Box.Ledger.Deadlines(v.Policy, def, r)
	if err != nil {
		return err
	}
	var choices []api.AskChoice
	var clocks []*domain.Clock
	proposed, none := "", v.Say("没有可以延长的时限", "No deadline can be extended.")
	for _, d := range deadlines {
		c, _ := def.Clock(d.Clock)
		at := slices.IndexFunc(r.Asked, func(x domain.Asked) bool { return x.Kind == domain.AskExtension && x.Clock == c.ID })
		switch grants := step.Effect == domain.Extend; {
		case grants && (at < 0 || !policy.MayExtend(v.Caller, def, c.ID)):
		case !grants && (!r.ClockRunning(c.ID) || policy.WithKeptExtensions(r).Extended(c.ID) >= c.Extensions):
		case !grants && at >= 0:
			none = v.Say("已有延期申请，等待审批", "A request for more time awaits its decision.")
		case grants && v.asked(r, r.Asked[at]):
			none = ownRequest.In(v.Lang)
		case lookup.RedOn(r, c.ID):
			none = v.Say("已亮红牌，不能延期", "A red card stands, so no more time is given.")
		default:
			choices, clocks = append(choices, v.clockChoice(c, d)), append(clocks, c)
			if grants {
				proposed = cmp.Or(proposed, r.Asked[at].Limit)
			}
		}
	}
	if Choose(a, Ask("clock", "code"), choices, none); a.Allowed {
		a.Asks = append(a.Asks, v.askLimit(clocks, cmp.Or(proposed, clocks[0].Longest, "3wd")))
	}
	return nil
}

// askLimit offers the proposed limit, and the usual ones that every clock admits.
func (v *Viewer) askLimit(clocks []*domain.Clock, proposed string) api.Ask {
	ask, listed := Ask("limit", "code"), false
	ask.Value = proposed
	for _, usual := range usualLimits {
		if !slices.ContainsFunc(clocks, func(c *domain.Clock) bool { return !c.Admits(usual.limit) }) {
			ask.Choices = append(ask.Choices, api.AskChoice{Value: usual.limit, Title: v.Say(usual.zh, usual.en)})
			listed = listed || usual.limit == proposed
		}
	}
	if limit, err := clock.ParseLimit(proposed); err == nil && !listed {
		ask.Choices = append(ask.Choices, api.AskChoice{Value: proposed, Title: v.limitText(limit)})
	}
	return ask
}

// askCard declares the clock and the colour of a new card, and the time for its answer.
// Where no clock runs, the card is for the matter as a whole.
func (v *Viewer) askCard(def *domain.Definition, r *domain.Record, a *api.Action) error {
	deadlines, err := v.Box.Ledger.Deadlines(v.Policy, def, r)
	if err != nil {
		return err
	}
	var choices []api.AskChoice
	runs := false
	for _, d := range deadlines {
		if runs = runs || d.Stopped == 0; d.Stopped == 0 && !lookup.RedOn(r, d.Clock) {
			c, _ := def.Clock(d.Clock)
			choice := v.clockChoice(c, d)
			choice.With = map[string]any{"round": d.Round}
			choices = append(choices, choice)
		}
	}
	if len(choices) > 0 {
		Choose(a, Ask("clock", "code"), choices, "")
	} else {
		a.Asks = append(a.Asks, hidden("round", int64(1)))
	}
	colour := Ask("colour", "code", domain.Text{ZH: "督办级别", EN: "Level"})
	colour.Value = "yellow"
	for _, code := range []string{"normal", "yellow", "red"} {
		colour.Choices = append(colour.Choices, api.AskChoice{Value: code, Title: cardTitles[code].In(v.Lang)})
	}
	if len(choices) == 0 && (runs || lookup.RedOn(r, "")) { // After a red card there is no graver one, but an answer can be demanded.
		colour.Value, colour.Choices = "normal", colour.Choices[:1]
	}
	limit := v.askLimit(nil, "1wd")
	limit.Title = api.AskTitle{ZH: "答复期限", EN: "Answer within"}
	a.Asks = append(a.Asks, colour, limit)
	return nil
}

// askStandingCard offers the cards that the viewer may lift.
func (v *Viewer) askStandingCard(def *domain.Definition, r *domain.Record, a *api.Action) {
	var choices []api.AskChoice
	for _, card := range slices.Backward(r.CardsInForce()) {
		if card.Lifted || lookup.CardFromAbove(v.Policy, v.Caller, r, card) {
			continue
		}
		title := v.cardTitle(def, card.Colour, card.Clock)
		choices = append(choices, api.AskChoice{Value: card.Colour, Title: title, With: map[string]any{"clock": card.Clock, "round": card.Round}})
	}
	Choose(a, Ask("colour", "code", domain.Text{ZH: "督办牌", EN: "Card"}), choices,
		v.Say("这块牌是上级亮的，由上级取消", "The county issued this card, and the county lifts it."))
}

// hintAtPause names the deadlines that a pause would not stop.
func (v *Viewer) hintAtPause(def *domain.Definition, step string, r *domain.Record, a *api.Action) {
	var titles []string
	for _, c := range records.RunThrough(def, r, step) {
		titles = append(titles, c.Title.In(v.Lang))
	}
	if len(titles) > 0 {
		a.Hint = v.Say("这些期限不暂停，照常计时："+strings.Join(titles, "、")+"。", "These deadlines are not paused: "+strings.Join(titles, ", ")+".")
	}
}
