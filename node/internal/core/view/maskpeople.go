package view

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// WithoutPeople masks in a text all personal numbers, what some matters know of their people, and the names by which people
// introduce themselves. It may speak of any caller, so the people of merged duplicates and of a matter's origin are masked too.
func WithoutPeople(v *Viewer, text string, matters ...*domain.Record) (string, error) {
	if start, cut := strings.CutSuffix(text, "…"); cut { // A number that was cut off would not be recognised.
		text = strings.TrimRight(start, "0123456789０１２３４５６７８９ -") + "…"
	}
	all := slices.Clone(slices.Compact(matters))
	for _, r := range all {
		origin, _ := records.Origin(r)
		for _, id := range slices.DeleteFunc(append([]envelope.RecordID{origin}, r.Children...), envelope.RecordID.IsZero) {
			if other, err := v.Box.Ledger.Record(id); err == nil {
				all = append(all, other)
			} else if !errors.Is(err, errs.ErrNotFound) {
				return "", err
			}
		}
	}
	masks := map[string]domain.Mask{}
	for _, r := range all {
		var err error
		if !v.Access(r).Reporter { // Even a masked form would tell who it is.
			text, err = v.Box.Protection.WithoutReporter(r, text)
		}
		if err = errors.Join(err, v.addPeople(masks, r)); err != nil {
			return "", err
		}
	}
	for _, name := range deidentify.Speakers(text) {
		masks[name] = domain.MaskName
	}
	// The longest value goes first, so that a shorter one within it leaves no rest.
	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) }
	for _, value := range slices.SortedFunc(maps.Keys(masks), longestFirst) {
		text = strings.ReplaceAll(text, value, domain.MaskValue(masks[value], value))
	}
	return domain.MaskText(text), nil
}

// addPeople notes the names, numbers and home addresses of a matter with their masks.
func (v *Viewer) addPeople(masks map[string]domain.Mask, r *domain.Record) error {
	def, known := v.Policy.Definition(r.Definition)
	if !known {
		return errs.ErrUnknownKind
	}
	for _, s := range r.Sealed {
		field, ok := def.FieldAt(s.Path)
		if !ok || s.Part != seal.Full || field.Mask == "" || field.Sensitivity == domain.SenseSecret {
			continue
		}
		value, err := v.Box.Ledger.Open(r, s)
		if err != nil && !ledger.Unreadable(err) {
			return err
		}
		publicPlace := s.Path == "place" && !strings.ContainsAny(value, "号幢栋室")
		if utf8.RuneCountInString(value) > 1 && !publicPlace {
			masks[value] = field.Mask
		}
	}
	return nil
}
