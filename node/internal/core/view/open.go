package view

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Open decrypts a value for the viewer. Pages, papers and search all read through it, so that
// a withheld reporter and the copies of a restricted matter are hidden in each of them.
func (v *Viewer) Open(r *domain.Record, f envelope.SealedField) (string, error) {
	text, err := v.Box.Ledger.Open(r, f)
	if err != nil {
		return "", err
	}
	if r.Custodian == "" { // It holds former or late values only. The record itself says who reads them.
		if r, err = v.Box.Ledger.Record(r.ID); errors.Is(err, errs.ErrNotFound) {
			return text, nil
		} else if err != nil {
			return "", err
		}
	}
	def, known := v.Policy.Definition(r.Definition)
	if !known {
		return "", errs.ErrUnknownKind
	}
	if _, isCustom := domain.CustomKey(f.Path); isCustom && !v.readsCustom(def, r, f) {
		return "", nil
	}
	if text, err = v.Box.Protection.Text(v.Caller, def, r, f, text); err != nil || text == "" {
		return "", err
	}
	return v.withoutExcerpts(def, r, f, text)
}

// Access returns what the viewer may learn of a report.
func (v *Viewer) Access(r *domain.Record) protection.Access {
	return v.Box.Protection.AccessOf(v.Caller, r)
}

// FilesFor returns a record's attachments as they were attached, without those that may show the viewer its reporter.
func (v *Viewer) FilesFor(r *domain.Record) (out []domain.File, err error) {
	for _, file := range records.FilesAsAttached(r) {
		withheld, err := v.Box.Protection.WithholdsFile(v.Caller, r, file)
		if err != nil {
			return nil, err
		}
		if !withheld {
			out = append(out, file)
		}
	}
	return out, nil
}

// NoteRead enters in the audit log that the viewer reads a matter's text outside its page. It refuses who may not read that.
func (v *Viewer) NoteRead(r *domain.Record) error {
	def, known := v.Policy.Definition(r.Definition)
	if !known {
		return errs.ErrUnknownKind
	}
	f := v.See(def, r)
	if f.Sight < domain.FullSight(def) {
		return errs.ErrForbidden
	}
	_, err := v.enterOpening(f, 0)
	return err
}

// withoutExcerpts takes out of a record's text what came from matters that the viewer may not read.
// The box itself reads whole copies, which it must deliver and withdraw. It reads excerpts as a stranger does.
func (v *Viewer) withoutExcerpts(def *domain.Definition, r *domain.Record, f envelope.SealedField, text string) (string, error) {
	path := f.Path
	if field, known := def.FieldAt(path); known && field.Sensitivity == domain.SenseSecret {
		return text, nil // No page shows it, and it may be the link to the matter.
	}
	declared, excerpts, err := v.Box.Matters.ExcerptsOf(r)
	if err != nil || len(excerpts) == 0 || declared.Excerpts == nil && policy.IsMachine(v.Caller.Subject) {
		return text, err
	}
	for _, excerpt := range excerpts {
		origin, err := v.Found(excerpt.From)
		if errors.Is(err, errs.ErrNotFound) {
			continue // The matter has not reached this box.
		}
		if err != nil {
			return "", err
		}
		carried := excerpt.Paths == nil || slices.Contains(excerpt.Paths, path)
		if carried && origin.Record.Erased && !declared.Outlasts {
			return "", errs.ErrErased
		}
		if carried && domain.IsResponse(def) && records.IsStory(path) {
			if text, err = v.Box.Protection.StoryInResponse(v.Caller, def, r, origin.Record, f, text); err != nil {
				return "", err
			}
		}
		if !domain.Restricted(origin.Def, origin.Record) || origin.Sight >= domain.SightText {
			continue
		}
		instead := v.Say("（限制知悉）", "(restricted)")
		switch accused, err := v.isAccused(origin.Record); {
		case err != nil:
			return "", err
		case !accused && declared.Reads != nil && declared.Reads(v.Caller, r, path):
		case carried:
			return instead, nil
		default: // People repeat the matter's words in titles and reports.
			if text, err = v.Box.Protection.ReplaceQuotes(origin.Def, origin.Record, text, instead); err != nil {
				return "", err
			}
		}
	}
	return text, nil
}

func (v *Viewer) isAccused(r *domain.Record) (bool, error) {
	accused, err := v.Box.Lookup.AccusedOf(r)
	return accused.Involves(v.Policy, r, v.Caller.User.String()), err
}

// sawBefore reports whether the viewer could see a record until its last step, or its complaint, restricted it.
// Their open pages then have to learn that it is gone.
func (v *Viewer) sawBefore(def *domain.Definition, r *domain.Record) bool {
	if !domain.Restricted(def, r) {
		return false
	}
	before := r.Bare().Clone()
	if len(r.Steps) > 1 {
		for _, path := range r.Steps[len(r.Steps)-1].Changed {
			before.Open[path] = r.Steps[len(r.Steps)-1].Was[path]
		}
	}
	return v.See(def, before).Sight > domain.SightNone
}
