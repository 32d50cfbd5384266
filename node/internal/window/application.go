package window

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// Types returns what the form's application can be about, or nothing if the form is a plain report.
func (p *page) Types() []wire.Choice { return p.Town.Applications[p.Values["wish"]] }

// application reads what an application needs beyond a report. Without a type the message stays a report.
func (p *page) application(s *sent, m *wire.Message) (err error) {
	if m.Other, err = s.text("other", 60, fault{"对方的姓名", "The other party's name"}); err != nil {
		return err
	}
	if !slices.ContainsFunc(p.Types(), func(c wire.Choice) bool { return c.Code == s.fields["type"] }) {
		return nil
	}
	m.Type = s.fields["type"]
	if m.Name == "" || m.Phone == "" {
		return &fault{"提出申请要留姓名和电话，办理的人才能联系您", "An application needs your name and telephone, so that somebody can reach you."}
	}
	if m.Wish == wire.WishMediation && m.Other == "" {
		return &fault{"请写上对方的姓名或单位名称", "Give the name of the other party."}
	}
	return nil
}
