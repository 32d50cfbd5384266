package view

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
)

// Topic returns the code of an event's topic as the viewer may know it, or "". Rows, filters and orders share it,
// so none of them tells more than the others.
func (v *Viewer) Topic(f lookup.Found) (string, error) {
	if f.Withheld {
		return "", nil
	}
	topics, err := v.Box.Lookup.TopicsOf(f.Def, f.Record)
	if topics.Own != topics.Public && (f.Sight < domain.SightText || v.Caller.Away || !v.Access(f.Record).ReadsWords()) {
		return topics.Public, err
	}
	return topics.Own, err
}
