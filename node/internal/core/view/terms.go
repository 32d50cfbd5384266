package view

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// MaskParties masks the present and former names of a case's parties in the terms of its agreement, whose clauses say who pays whom.
func (v *Viewer) MaskParties(r *domain.Record, path, text string) (string, error) {
	if !strings.HasSuffix(path, "/terms") {
		return text, nil
	}
	sealed := slices.Clone(r.Sealed)
	for _, e := range r.Steps {
		sealed = append(sealed, e.WasSealed...)
	}
	var names, pairs []string
	for _, s := range sealed {
		if s.Part == seal.Full && strings.HasPrefix(s.Path, "parties/") && strings.HasSuffix(s.Path, "/name") {
			name, err := v.OpenOrErased(r, s)
			if err != nil {
				return "", err
			}
			if name != "" {
				names = append(names, name)
			}
		}
	}
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) }) // One name may begin with another.
	for _, name := range names {
		pairs = append(pairs, name, domain.MaskValue(domain.MaskName, name))
	}
	return strings.NewReplacer(pairs...).Replace(text), nil
}
