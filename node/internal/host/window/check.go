package window

import (
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// checks puts what an enterprise answered into a message.
func (h *held) checks(s *sent, m *wire.Message) (*wire.Message, error) {
	at := slices.IndexFunc(h.Checks, func(c wire.Check) bool { return c.Plan == s.fields["plan"] && !c.Done })
	if at < 0 {
		return nil, errOutdated
	}
	var lines []string
	for i, q := range h.Checks[at].Questions {
		switch s.fields["q"+strconv.Itoa(i)] {
		case "yes":
		case "no":
			lines = append(lines, wire.Unmet+q.ZH)
		default:
			return nil, wrongField("q"+strconv.Itoa(i), "每一项都请选“是”或“否”", "Answer every question with yes or no.")
		}
	}
	h.Checks[at].Done = true
	m.Notice, m.Text = h.Checks[at].Plan, strings.TrimSpace(strings.Join(append(lines, m.Text), "\n"))
	return m, nil
}

// fixes puts a firm's answer to an order into a message.
func (h *held) fixes(s *sent, m *wire.Message) (*wire.Message, error) {
	at := slices.IndexFunc(h.Orders, func(o wire.Order) bool { return o.Matter == s.fields["notice"] && o.Answers })
	if at < 0 {
		return nil, errOutdated
	}
	if m.Text == "" {
		return nil, wrongField("text", "请写一句话说明怎么改的", "Say in a sentence what was done.")
	}
	order := &h.Orders[at]
	m.Notice, order.State, order.Answers, order.Why = order.Matter, wire.OrderReported, false, ""
	return m, nil
}
