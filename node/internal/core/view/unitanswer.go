package view

import (
	"cmp"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// signAnswer shows an answer for a unit under the name that was given with it, and says how it came.
func (v *Viewer) signAnswer(f lookup.Found, e *domain.Entry, t *api.TimelineEntry) error {
	t.Via = v.ActorName(e.Actor)
	if t.Actor.RoleTitle = t.Via; e.Effect == domain.Note {
		t.Title = v.Say("回复（由值班室处理）", "Answer for the desk to act on")
	}
	if t.At-t.HappenedAt < time.Minute.Milliseconds() { // It was not entered late.
		t.HappenedAt = 0
	}
	e.Inputs = nil // They are the box's, and not what anybody chose.
	name, err := v.noteValue(f, *e, records.FullValue(e.Sealed, domain.InSigner))
	if name != nil && !name.Hidden {
		t.Actor.Name = cmp.Or(records.Text(name.V), t.Actor.Name)
	}
	return err
}
