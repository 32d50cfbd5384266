package papers

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// allPapers is the name under which all papers of a matter are printed at once.
const allPapers = "all"

// all fills every paper of a matter's file, in the order of the file. While a case with a dossier is open,
// these are the filed documents, which the parties sign. Its cover and contents are added once it is closed.
func (v *viewer) all(f lookup.Found) (out []printing.Form, err error) {
	var names []string
	switch {
	case len(f.Def.Documents) == 0:
		names = v.filePapers(f)
	case !status.IsOpen(f.Def, f.Record):
		names = v.frontPapers(f.Def)
	}
	for _, name := range names {
		forms, err := v.sheets(f, name)
		if err != nil {
			return nil, err
		}
		out = append(out, forms...)
	}
	for _, doc := range inDossierOrder(f.Def) {
		forms, _, err := v.inDossier(f, doc)
		if err != nil {
			return nil, err
		}
		out = append(out, forms...)
	}
	if len(out) == 0 {
		return nil, errs.ErrNotFound
	}
	return out, nil
}

// filePapers names the forms of the kind that belong in a matter's file: the first one and, for a kind
// without documents, those that fit its state. A petition has every letter that was issued.
func (v *viewer) filePapers(f lookup.Found) (names []string) {
	for i, p := range f.Def.Papers {
		if letters.IsLetter(f.Def, p.ID) {
			continue
		}
		if i == 0 || len(f.Def.Documents) == 0 && slices.Contains(p.States, f.Record.State) {
			names = append(names, p.ID)
		}
	}
	if len(f.Def.Documents) > 0 {
		return names
	}
	for _, l := range letters.Of(v.view.Policy, f.Def, f.Record) {
		names = append(names, l.ID)
	}
	return names
}

// frontPapers names the cover and the table of contents of a dossier.
func (v *viewer) frontPapers(def *domain.Definition) (names []string) {
	for _, p := range def.Papers {
		if t, ok := v.app.Node.Catalog().Paper(p.Template); ok && (t.Cover || t.Blocks[0].Contents) {
			names = append(names, p.ID)
		}
	}
	return names
}

func inDossierOrder(def *domain.Definition) []domain.DocumentType {
	documents := slices.Clone(def.Documents)
	slices.SortStableFunc(documents, func(x, y domain.DocumentType) int { return cmp.Compare(x.No, y.No) })
	return documents
}

// hasPaper reports whether a valid document of this type was filed and can be printed.
func hasPaper(r *domain.Record, doc domain.DocumentType) bool {
	return doc.Paper != "" && slices.ContainsFunc(r.Documents, func(d domain.Document) bool { return d.Type == doc.ID && !d.Void })
}
