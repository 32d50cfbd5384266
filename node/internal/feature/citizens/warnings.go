package citizens

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/warning"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

var warningColours = []struct{ word, colour string }{{"红色", "red"}, {"橙色", "orange"}, {"黄色", "yellow"}, {"蓝色", "blue"}}

// evacuationTitles are those of the evacuation notices of release c2a23a44, which do not name their response.
var evacuationTitles = []string{"危险区人员转移通知", "Evacuation of danger zones"}

const ended = "（已结束）"

// warningSubject says which warning or event a notice is about, and what it said when it was approved.
type warningSubject struct {
	id       string
	approved wire.News
}

// markWarning marks news as a warning in force. A notice about an official warning or a gauge follows that warning's state.
// One that people wrote by themselves has the colour that it names, while its event or response runs, or else for three days.
func (b *Citizens) markWarning(n *wire.News, notice, event *domain.Record, subjects map[string]warningSubject) (err error) {
	if n.Stage != "warning" || notice.State != "issued" {
		return nil
	}
	state, err := b.warningOf(notice, event)
	if state != nil {
		subjects[n.ID] = warningSubject{state.ID, *n}
		followWarning(n, notice, *state)
		return err
	}
	if event == nil && slices.Contains(evacuationTitles, n.Title) {
		event, err = incident.Of(b.app).EvacuatingAt(notice.Custodian, notice.CreatedAt)
	}
	if err == nil && event != nil {
		event, err = status.Lead(event, b.app.Records.Record)
	}
	if err != nil || strings.Contains(n.Title, "解除") {
		return err
	}
	if event != nil {
		if def, known := b.app.Node.Policy().Definition(event.Definition); !known || status.IsOver(def, event) {
			if event.Definition.ID == records.KindIncident {
				n.Title += ended
			}
			return nil
		}
		subjects[n.ID] = warningSubject{event.ID.String(), *n}
	}
	if _, relation := records.Origin(notice); event == nil || relation == records.RelationWarning {
		n.WarningEnds = n.At + warning.Life
	}
	n.Warning = colourNamed(*n)
	return nil
}

// warningOf returns the state of the warning that a notice was drafted from, or nil.
func (b *Citizens) warningOf(notice, event *domain.Record) (*api.Warning, error) {
	if _, relation := records.Origin(notice); event == nil || relation != records.RelationWarning || notice.State != "issued" {
		return nil, nil
	}
	return incident.WarningOf.Of(b.app)(event)
}

// addIssuersWords keeps a warning on the portal when its event is restricted. Nothing of the event or the notice is shown then.
func (b *Citizens) addIssuersWords(
	news []wire.News, notice, event *domain.Record, subjects map[string]warningSubject,
) ([]wire.News, error) {
	state, err := b.warningOf(notice, event)
	if state == nil || state.Colour == "" {
		return news, err
	}
	n := wire.News{ID: notice.ID.String(), Stage: "warning", Title: state.Title, Text: state.Text, At: publishedAt(notice)}
	subjects[n.ID] = warningSubject{state.ID, n}
	n.Warning, n.WarningEnds, n.At = state.Colour, state.Until, state.At
	return append(news, n), err
}

func colourNamed(n wire.News) string {
	for _, text := range []string{n.Title, n.Text} {
		for _, c := range warningColours {
			if strings.Contains(text, c.word+"预警") {
				return c.colour
			}
		}
	}
	return "plain"
}

// followWarning gives news the colour, words and end of a warning. Words that the office changed stand until the issuer says
// something new. After that they follow below the issuer's, as long as they name the same colour.
func followWarning(n *wire.News, notice *domain.Record, state api.Warning) {
	if state.Title == "" {
		n.Title += ended
		return
	}
	approved := *n
	own := state.Colour != "" && slices.ContainsFunc(notice.Steps, func(e domain.Entry) bool { return e.Effect == domain.Amend })
	if n.Warning, n.WarningEnds = state.Colour, state.Until; own && notice.CreatedAt > state.At {
		return
	}
	if n.Title, n.Text, n.At = state.Title, state.Text, state.At; own && colourNamed(approved) == state.Colour {
		n.Text += "\n\n" + approved.By + "此前（" + records.ClockTime(approved.At) + "）的通知：\n" + approved.Text
	}
}

// keepNewestWarning leaves one notice about each warning in force: the one that was approved last.
func keepNewestWarning(news []wire.News, subjects map[string]warningSubject) {
	newest := map[string]wire.News{}
	for _, n := range news {
		if subject, has := subjects[n.ID]; has && subject.approved.At > newest[subject.id].At {
			newest[subject.id] = subject.approved
		}
	}
	for i, n := range news {
		if subject, has := subjects[n.ID]; has && newest[subject.id].ID != n.ID {
			news[i] = subject.approved
			news[i].Title += "（已有更新）"
		}
	}
}
