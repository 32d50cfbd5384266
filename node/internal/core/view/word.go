package view

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Word returns what somebody asked the viewer on a matter until they answer, or answered them until they have read it, or nil.
func (v *Viewer) Word(f lookup.Found) (*api.Word, error) {
	if len(f.Record.Copies) == 0 || f.Sight < domain.SightText {
		return nil, nil
	}
	said, asks := v.Policy.AskedOf(v.Caller, f.Def, f.Record)
	if !asks {
		said = v.answerFor(f)
	}
	if said == nil {
		return nil, nil
	}
	out := &api.Word{By: v.ActorName(said.Actor), At: said.At, Asks: asks}
	if v.Caller.Away {
		return out, nil
	}
	told, err := v.Entry(f, *said)
	out.Text = records.NoteText(told)
	return out, err
}

// answerFor finds the newest answer to the viewer that they have not read.
func (v *Viewer) answerFor(f lookup.Found) *domain.Entry {
	r, me := f.Record, v.Caller.User.String()
	at := slices.IndexFunc(r.Copies, func(c domain.Copy) bool { return c.Target == me })
	if at < 0 || !records.Unread(r, r.Copies[at], v.Caller.User) {
		return nil
	}
	entries := records.AppendedInOrder(r)
	for i := range slices.Backward(entries) {
		if e := &entries[i]; e.Step == records.StepAdvise && slices.Contains(records.SentTo(e), me) {
			return e
		}
	}
	return nil
}
