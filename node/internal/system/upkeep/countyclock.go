package upkeep

import (
	"context"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// countyTimeServer lets townships hold their clocks against the county's time server. A clock that people
// compare by hand is no setting of the township's own, since the first set-up has to choose something.
func (b *Upkeep) countyTimeServer() countywide.Definition {
	hasServer := func() bool { return b.Ledger.ID.Extra(timesource.ExtraSource) == timesource.SourceServer }
	return countywide.Definition{
		Name: "time_server", Title: domain.Text{ZH: "时间源", EN: "Time source"}, Path: "/clock", ID: "Clock", Right: route.System,
		Value: func() ([]byte, error) {
			if !hasServer() {
				return nil, nil
			}
			return []byte(b.Ledger.ID.Extra(timesource.ExtraServer)), nil
		},
		HasOwn:   func(string) (bool, error) { return hasServer(), nil },
		Describe: func(server []byte) string { return string(server) },
		Changed:  b.useTimeSource,
	}
}

// useTimeSource has the clock measured against the source in force: the county's or the box's own.
func (b *Upkeep) useTimeSource() error {
	if server := b.countyClock.Value(); server != nil {
		b.Ledger.Clock.Use(timesource.SourceServer, string(server))
	} else {
		b.Ledger.Clock.Use(b.Ledger.ID.Extra(timesource.ExtraSource), b.Ledger.ID.Extra(timesource.ExtraServer))
	}
	return nil
}

// clockRows tells the desk that the clock disagrees with the county's, since administrators seldom sign in.
func (b *Upkeep) clockRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	text, found := b.Ledger.Clock.Disagreement()
	if !found {
		return nil, nil
	}
	return []view.InboxRow{{Key: "clock", Group: view.GroupOther, Title: text.In(v.Lang), Page: "admin/county",
		Progress: v.Say("请告知系统管理员", "Tell the administrator"), Action: view.InboxAction{Title: v.Say("查看", "Open")}}}, nil
}
