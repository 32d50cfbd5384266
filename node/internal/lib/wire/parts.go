package wire

import "slices"

// OwnLines returns the lines that do not repeat those of a part, as some stored answers do.
func (a *Answer) OwnLines() []Line {
	return slices.DeleteFunc(slices.Clone(a.Lines), func(l Line) bool { return l.OfPart && len(a.Parts) > 0 })
}

// Matters returns the answer itself and its parts.
func (a *Answer) Matters() []*Answer {
	all := []*Answer{a}
	for i := range a.Parts {
		all = append(all, &a.Parts[i])
	}
	return all
}
