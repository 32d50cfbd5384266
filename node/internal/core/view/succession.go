package view

import (
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// successionTitle says in the timeline who passed a record to whom.
func (v *Viewer) successionTitle(s marks.Succession) string {
	from, to := v.Box.Lookup.TargetName(v.Policy, s.From), v.Box.Lookup.TargetName(v.Policy, s.To)
	switch s.Mark {
	case marks.Covered:
		return v.Say("外出期间由"+to+"接替"+from, to+" stands in for "+from)
	case marks.HandedBack:
		return v.Say(from+"交还给"+to, "Handed back from "+from+" to "+to)
	}
	return v.Say(from+"移交给"+to, "Handed over from "+from+" to "+to)
}
