package tally

import (
	"cmp"
	"crypto/sha256"
	"embed"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

// KindSet is the kind that holds a county's own figures.
const KindSet = "figure_set"

// version is raised with every change of code that counts a record otherwise.
const version = 9

// edition is all that the sums depend on beside the records.
type edition struct {
	*figure.Catalogue
	name   string
	flawed error // what of the county's own figures cannot be counted here

	policy *policy.Policy // of which it was made, with
	set    envelope.RecordID
}

// Author is whose own figures count: the county's, or those of a box alone.
func (t *Tally) Author() string {
	if p := t.box.Ledger.Policy.Load(); p.Members != nil {
		return cmp.Or(p.Members.County, t.box.Ledger.Organisation())
	}
	return t.box.Ledger.Organisation()
}

// Own is the text of the figures that were added, and its record.
func (t *Tally) Own() (text string, set envelope.RecordID, err error) {
	if err := t.box.Ledger.Refresh(); err != nil {
		return "", set, err
	}
	hits, err := t.box.Ledger.Store.Scan(records.KeyOf("c", t.Author(), KindSet), nil, false, 1)
	if err != nil || len(hits) == 0 {
		return "", set, err
	}
	r, err := t.box.Ledger.Record(hits[0].ID)
	if err != nil {
		return "", set, err
	}
	return strings.Join(r.List("lines"), "\n"), r.ID, nil
}

// With is the catalogue with a text of own figures, as figure.Catalogue.With gives it.
func (t *Tally) With(text string) (*figure.Catalogue, error) {
	shipped, err := figure.Shipped()
	if err != nil {
		return nil, err
	}
	p := t.box.Ledger.Policy.Load()
	var casework figure.Kinds
	for _, id := range p.Casework() {
		def, _, _ := p.Kind(id)
		casework = append(casework, def)
	}
	return shipped.With([]byte(text), casework, t.box.Ledger.Kinds.Embedded.HasCode)
}

// Catalogue is the figures in force.
func (t *Tally) Catalogue() (*figure.Catalogue, error) {
	e, err := t.edition()
	if err != nil {
		return nil, err
	}
	return e.Catalogue, nil
}

func (t *Tally) edition() (*edition, error) {
	p := t.box.Ledger.Policy.Load()
	text, set, err := t.Own()
	if last := t.last.Load(); err != nil || last != nil && last.policy == p && last.set == set {
		return last, err
	}
	e := &edition{policy: p, set: set}
	if e.Catalogue, e.flawed = t.With(text); e.Catalogue == nil {
		return nil, e.flawed
	}
	generation, err := t.box.Ledger.Store.Generation()
	if err != nil {
		return nil, err
	}
	sum := sha256.New()
	fmt.Fprint(sum, version, generation, p.Years, t.box.Ledger.Kinds.Profiles)
	if err := json.NewEncoder(sum).Encode(e.All); err != nil {
		return nil, err
	}
	e.name = fmt.Sprintf("%x", sum.Sum(nil))
	t.last.Store(e)
	return e, nil
}
