package upkeep

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/countywide"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/internal/timesource"
)

// countyTimeServer lets townships hold their clocks against the county's time server. A clock that people
// compare by hand is no setting of the township's own, since the first set-up has to choose something.
func (b *Upkeep) countyTimeServer() countywide.Definition {
	hasServer := func() bool { return b.ID.Extra(timesource.ExtraSource) == timesource.SourceServer }
	return countywide.Definition{
		Name: "time_server", Title: domain.Text{ZH: "时间源", EN: "Time source"}, Path: "/clock", ID: "Clock", Right: route.System,
		Value: func() ([]byte, error) {
			if !hasServer() {
				return nil, nil
			}
			return []byte(b.ID.Extra(timesource.ExtraServer)), nil
		},
		HasOwn:   func(string) (bool, error) { return hasServer(), nil },
		Describe: func(server []byte) string { return string(server) },
		Changed:  b.useTimeSource,
	}
}

// useTimeSource has the clock measured against the source in force: the county's or the box's own.
func (b *Upkeep) useTimeSource() error {
	if server := b.countyClock.Value(); server != nil {
		b.Clock.Use(timesource.SourceServer, string(server))
	} else {
		b.Clock.Use(b.ID.Extra(timesource.ExtraSource), b.ID.Extra(timesource.ExtraServer))
	}
	return nil
}
