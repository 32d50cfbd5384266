package wall

import (
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/screen"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
)

// The brief has a route of its own, so that no snapshot waits for it.
var briefRoute = route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/brief", ID: "getWallBrief",
	Query:   []route.Param{{Name: "room", Kind: route.Boolean}},
	Summary: "Last week's brief for the meeting layout; its words and names only for the command room, once the desk has released them"}

func (b *Wall) brief(c *route.Call, _ route.None) (out meeting.WallBrief, err error) {
	if d, ok := b.displayOf(c.Display()); ok && d.Layout == screen.Visitor {
		return out, errs.ErrForbidden
	}
	v, err := b.wallView(b.viewer(c.Caller), "")
	if err != nil {
		return out, err
	}
	v.room = c.Query("room") == "true" && b.inRoom(c, screen.Meeting)
	if out, err = meeting.ForWall.Of(b.app)(c.Context, c.Caller.Lang, v.room); err != nil {
		return out, err
	}
	for _, list := range []*meeting.BriefList{&out.Overdue, &out.Difficult, &out.Supervised} {
		list.Rows = ""
		for i := range list.Items {
			if err := v.forPassersBy(&list.Items[i]); err != nil {
				return out, err
			}
		}
	}
	return out, nil
}

// forPassersBy holds a row of the brief to the wall's rules for names and topics.
func (v *wallView) forPassersBy(m *meeting.BriefMatter) error {
	var leaders []string
	for name := range strings.FieldsFuncSeq(m.Leader, func(r rune) bool { return r == '、' }) {
		leaders = append(leaders, v.named(name))
	}
	m.Leader, m.MaySupervise = strings.Join(leaders, "、"), false
	id, err := envelope.ParseRecordID(m.ID)
	if err != nil {
		return err
	}
	code, err := v.topicOf(id)
	m.Topic = v.view.Label(topic.Table, code)
	return err
}
