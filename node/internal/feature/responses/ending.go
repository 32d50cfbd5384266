package responses

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const (
	eventTypeEmergency = "07" // 突发事件报告
	defaultScale       = "01"
	longestTitle       = 60 // of an event, in characters
)

// ending refuses to end a response while something is open that nobody was named for.
// If people are not safe yet, it returns the drafts that keep them at the desk.
func (b *Responses) ending(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	lines, err := incident.For(b.app, b.app.Views.For(c)).Unsettled(d.Def, r)
	if err != nil {
		return nil, err
	}
	after, wrong := matter.WithValues(r, d), errs.InputError{}
	var people string
	for _, l := range lines {
		settled := typed(d, l.Path) != ""
		var n int
		if _, err := fmt.Sscanf(l.Path, "tasks/%d/left_to", &n); err == nil {
			settled = settled || after.Int(fmt.Sprintf("tasks/%d/done_at", n)) > 0
		}
		if !settled {
			wrong.Add(l.Path, "unsettled", l.Zh+"：请写明由谁接着办", l.En+": name who goes on with it.")
		}
		if l.Path == incident.FieldPeopleTo {
			people = l.Zh
		}
	}
	if err := wrong.OrNil(); err != nil || people == "" {
		return nil, err
	}
	return b.keepAtDesk(c, d, r, people)
}

// typed returns the text that a draft gives a field.
func typed(d *matter.Draft, path string) string {
	if i := slices.IndexFunc(d.Values.Text, func(t matter.TextValue) bool { return t.Path == path }); i >= 0 {
		return d.Values.Text[i].Value
	}
	return ""
}

// keepAtDesk drafts the emergency that stays open until the people whom a response leaves behind are safe.
// An end that was undone has left one already. That gets the new counts, unless it was dealt with or handed over.
func (b *Responses) keepAtDesk(c policy.Caller, end *matter.Draft, response *domain.Record, people string) ([]*matter.Draft, error) {
	box, p := b.app.Commands.SystemCaller(response.Custodian), b.app.Node.Policy()
	in := matter.Input{Fields: map[string]any{
		"title": titleFor(people),
		"content": fmt.Sprintf("%s终止时，%s。由%s接着负责。请逐一核实，确认全部安全后再报结果。",
			cmp.Or(response.Number, "应急响应"), people, typed(end, incident.FieldPeopleTo)),
		records.FieldUrgency: records.UrgencyEmergency,
	}}
	for n := 0; ; n++ {
		id := integration.ID("people left", response.ID.String(), strconv.Itoa(n))
		event, err := b.app.Records.Record(id)
		if errors.Is(err, errs.ErrNotFound) {
			in.Fields["type"], in.Fields["scale"], in.Fields["source"] = eventTypeEmergency, defaultScale, "other"
			if village := p.ByCode[response.Text(domain.FieldVillage)]; village != nil && !village.Closed {
				in.Fields[domain.FieldVillage] = response.Text(domain.FieldVillage)
			}
			d, err := b.app.Commands.DraftCreate(box, id, records.KindEvent, "report", in)
			if err != nil {
				return nil, err
			}
			d.Open = map[string]any{domain.InRecord: response.ID.String(), domain.InRelation: "follows"}
			link := b.beside(c, end, "link", map[string]any{domain.InRecord: id.String(), domain.InRelation: records.RelationCauses})
			return []*matter.Draft{d, link}, nil
		}
		if err != nil {
			return nil, err
		}
		def, known := p.Definition(event.Definition)
		if !known || event.Custodian != response.Custodian || !status.IsOpen(def, event) {
			continue
		}
		if _, done := status.ResultOf(def, event); !done {
			d, err := b.app.Commands.DraftStep(box, id, records.StepRestate, "", in)
			return []*matter.Draft{d}, err
		}
	}
}

// titleFor puts as many of the counts into an event's title as fit, and cuts none in half.
func titleFor(counts string) string {
	title, more := "待确认人员安全："+counts, ""
	for utf8.RuneCountInString(title+more) > longestTitle {
		title, more = title[:strings.LastIndexAny(title, "：；，、")], "等"
	}
	return title + more
}
