package citizens

import (
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// warningLife is how long a warning that belongs to no event is in force, unless it is ended before.
const warningLife = 72 * time.Hour

var warningColours = []struct{ word, colour string }{{"红色", "red"}, {"橙色", "orange"}, {"黄色", "yellow"}, {"蓝色", "blue"}}

// markWarning marks news as a warning in force, in the colour that its approved words name.
// A warning about an event is in force while the event runs.
func (b *Citizens) markWarning(n *wire.News, notice, event *domain.Record) (err error) {
	if n.Stage != "warning" || notice.State != "issued" || strings.Contains(n.Title, "解除") {
		return nil
	}
	for err == nil && event != nil && event.Merged() {
		event, err = b.app.Records.Get(event.Parent)
	}
	if err != nil {
		return err
	}
	if event == nil {
		n.WarningEnds = n.At + warningLife.Milliseconds()
	} else if def, known := b.app.Node.Policy().Definition(event.Definition); !known || intake.Over(def, event.State) {
		return nil
	}
	n.Warning = "plain"
	for _, text := range []string{n.Title, n.Text} {
		for _, c := range warningColours {
			if strings.Contains(text, c.word+"预警") {
				n.Warning = c.colour
				return nil
			}
		}
	}
	return nil
}

// keepNewestWarning leaves only the newest warning about each event in force.
func keepNewestWarning(news []wire.News, events map[string]envelope.RecordID) {
	newest := map[envelope.RecordID]int64{}
	for _, n := range news {
		if event, has := events[n.ID]; has && n.Warning != "" {
			newest[event] = max(newest[event], n.At)
		}
	}
	for i, n := range news {
		if event, has := events[n.ID]; has && n.At < newest[event] {
			news[i].Warning = ""
		}
	}
}
