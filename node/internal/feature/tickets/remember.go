package tickets

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// What people say of a source's columns and words goes into its settings, and so holds for its files, folder and requests alike.

// bucketByHand has the settings of a hotline that nobody has connected.
var bucketByHand = localdb.Kept("ticket_answers")

const (
	sourceHotline = "hotline"
	answersKept   = 400 * 24 * time.Hour
	mostColumns   = 60 // These two are the limits of the settings.
	mostWords     = 200
)

// hotlineOf returns a tenant's connected hotline. Without one, its files come by hand from a system that has no record and no key.
func (b *Tickets) hotlineOf(tenant string) (*integration.System, error) {
	connected, err := b.integrations.Working(func(s *integration.System) bool {
		return s.Tenant == tenant && s.Source == sourceHotline && s.Can(integration.Tickets)
	})
	if err != nil {
		return nil, err
	}
	if len(connected) > 0 {
		return connected[0], nil
	}
	s := byHand(tenant)
	_, err = b.integrations.Kept(bucketByHand, s.ID[:], &s.SystemSettings)
	return s, err
}

func byHand(tenant string) *integration.System {
	return &integration.System{ID: integration.ID("tickets by hand", tenant), Tenant: tenant,
		SystemSettings: integration.SystemSettings{Name: "12345 热线", Source: sourceHotline, May: []string{integration.Tickets}}}
}

// withSaid returns a system's settings with a trial's answers. Past the limits the oldest lines go.
func withSaid(s *integration.System, said app.Said) *integration.System {
	out := *s
	for _, name := range slices.Sorted(maps.Keys(said.Columns)) {
		key, isNoted := said.Columns[name], slices.Contains(out.NotedIn, name)
		if out.ColumnsIn = withLine(out.ColumnsIn, name, key, mostColumns); key != "" {
			out.NotedIn = slices.DeleteFunc(slices.Clone(out.NotedIn), func(noted string) bool { return noted == name })
		} else if !isNoted {
			out.NotedIn = append(slices.Clone(out.NotedIn[max(0, len(out.NotedIn)+1-mostWords):]), name)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(said.Answers)) {
		for _, word := range slices.Sorted(maps.Keys(said.Answers[key])) {
			out.WordsIn = withLine(out.WordsIn, wordKey(key, word), said.Answers[key][word], mostWords)
		}
	}
	return &out
}

// withLine sets name=value, or removes the name if the value is empty.
func withLine(lines []string, name, value string, most int) []string {
	lines = slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		return slices.ContainsFunc(integration.ColumnsIn([]string{line}), func(c integration.Column) bool { return c.Heading == name })
	})
	if value != "" {
		lines = append(lines, name+"="+value)
	}
	return lines[max(0, len(lines)-most):]
}

// remember saves what a person has said, and returns the system as it stands then.
func (b *Tickets) remember(ctx context.Context, c policy.Caller, s *integration.System, said app.Said) (*integration.System, error) {
	if s.ID == byHand(s.Tenant).ID {
		s = withSaid(s, said)
		return s, b.integrations.Keep(bucketByHand, s.ID[:], s.SystemSettings, time.Now().Add(answersKept))
	}
	r, err := b.app.Records.Record(s.ID)
	if err != nil {
		return nil, err
	}
	stored, err := b.integrations.SystemOf(r)
	if err != nil || stored == nil || stored.Revoked {
		return nil, cmp.Or(err, errs.ErrForbidden)
	}
	s = withSaid(stored, said)
	if slices.Equal(s.In(), stored.In()) && slices.Equal(s.WordsIn, stored.WordsIn) {
		return s, nil
	}
	settings, err := json.Marshal(s.SystemSettings)
	if err == nil {
		change := matter.Input{Fields: map[string]any{"settings": string(settings)}}
		_, err = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(s.Tenant), s.ID, "change", lookup.Version(r), change)
	}
	if err != nil {
		return nil, err
	}
	b.integrations.Changed()
	return s, b.app.Audit.AuditCaller(c, audit.Entry{Action: "system_change", ObjectKind: integration.KindSystem, Object: s.ID.String(),
		Result: "ok"})
}
