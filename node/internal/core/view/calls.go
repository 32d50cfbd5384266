package view

import (
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// MayAddCall: somebody still works on the matter, and the viewer adds to it.
func (v *Viewer) MayAddCall(def *domain.Definition, r *domain.Record) bool {
	for _, id := range []string{records.StepNote, records.StepAttach} {
		if step, ok := def.Step(id); !ok || !v.Offers(def, step, r) {
			return false
		}
	}
	return status.IsOpen(def, r)
}

// Addable names the matters with which a call can be entered.
func (v *Viewer) Addable(s api.Similar) (ids []string, err error) {
	rows := slices.Clone(s.People)
	for _, d := range s.Duplicates {
		if !d.Row.Withheld {
			rows = append(rows, d.Row)
		}
	}
	for _, row := range rows {
		id, err := envelope.ParseRecordID(row.ID)
		if err != nil {
			return nil, err
		}
		r, def, err := v.Box.Lookup.Visible(v.Policy, v.Caller.Subject, id)
		if err != nil {
			return nil, err
		}
		if v.MayAddCall(def, r) && !slices.Contains(ids, row.ID) {
			ids = append(ids, row.ID)
		}
	}
	return ids, nil
}

// matters names what a step lists, as far as the reader may see it.
func (v *Viewer) matters(ids []string) string {
	const most = 30 // names in one line of a history
	var names []string
	for _, id := range ids {
		rid, err := envelope.ParseRecordID(id)
		if err != nil || len(names) == most {
			continue
		}
		f, err := v.Found(rid)
		if err != nil || f.Sight == domain.SightNone {
			continue
		}
		if name, err := v.CalledMatter(f); err == nil {
			names = append(names, name)
		}
	}
	n := strconv.Itoa(len(ids))
	text := v.Say(n+" 件", n+" in all")
	if len(names) == 0 {
		return text
	}
	text += v.Say("：", ": ") + strings.Join(names, v.Say("、", ", "))
	if len(names) < len(ids) {
		text += v.Say("等", " and others")
	}
	return text
}
