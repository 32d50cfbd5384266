// Package cases makes examples for all of what was settled once: a typical case
// tells how, and names nobody.
package cases

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// kindExample is the register of typical cases, fieldFrom the case that an entry
// was made from: the box alone reads it.
const (
	kindExample = "typical_case"
	// kindGuidance is a notice; one that was made from a case names nobody either.
	kindGuidance = "notice"
	fieldFrom    = "made_from"
)

// Cases makes typical cases.
type Cases struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &Cases{app: a}
	reg.Index(ledger.Lists{Part: "practice", Version: 2, Of: indexPractice, Feeds: isMediation})
	reg.Routes(route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/records/:id/example",
		ID: "draftExample", Query: []route.Param{{Name: "advice", Kind: route.Text, Max: 120}},
		Summary: "An ended case, or advice given on a case, in words that name nobody: for a typical case or guidance"},
		route.About(b.draft)))
	reg.Routes(route.New(route.Route{Right: compares, Method: route.Get, Path: "/practice", ID: "comparePractice",
		Summary: "How townships settled disputes of one type: figures alone",
		Query: []route.Param{
			{Name: "type", Kind: route.Text, Max: 8, Required: true},
			{Name: "since", Kind: route.Instant},
		}}, b.practice))
	reg.Routes(route.New(route.Route{Right: compares, Method: route.Get, Path: "/examples/orphans", ID: "listOrphans",
		Summary: "Typical cases of the caller whose original was erased or restricted, to keep or withdraw"}, b.orphans))
	reg.Routes(route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/templates", ID: "listTemplates",
		Summary: "The starter content of a register, to be checked locally",
		Query:   []route.Param{{Name: "register", Kind: route.Text, Max: 64}, {Name: "type", Kind: route.Text, Max: 8}}}, b.templates))
	reg.Copies(matter.Copy{Kinds: []string{kindExample, kindGuidance}, Excerpts: b.excerptsOf, Holders: b.retellings, Outlasts: true})
	b.joinInbox(reg)
	reg.StepHook(app.StepHook{Validate: b.guard})
	reg.StepHook(app.StepHook{Validate: guardQuestion, Compute: b.answers})
}

// Example is a case told without names.
type Example struct {
	Type  string        `json:"type"`
	Parts []ExamplePart `json:"parts"`
}

// ExamplePart is the text for one field of a typical case.
type ExamplePart struct {
	Field  string             `json:"field"`
	Pieces []deidentify.Piece `json:"pieces"`
}

// parts are the fields of an example and where a case has their text.
var parts = []struct {
	field string
	from  []string
}{
	{"title", []string{"title"}},
	{"facts", []string{"facts", "claims"}},
	{"process", []string{"sessions/*/content"}},
	{"result", []string{"documents/agreement/*/terms", "documents/oral_agreement_form/*/terms"}},
}

func (b *Cases) draft(c *route.Call, id envelope.RecordID, _ route.None) (out Example, err error) {
	v := b.app.Views.For(c.Caller)
	f, err := v.Read(id)
	if err != nil {
		return out, err
	}
	r, def := f.Record, f.Def
	advice := c.Query("advice")
	if def.Family != domain.FamilyMediation || advice == "" && r.Text(def.Search.Outcome) == "" {
		return out, errs.ErrNotFound
	}
	if domain.Restricted(def, r) || f.Sight < domain.FullSight(def) {
		return out, errs.ErrForbidden
	}
	shown := b.app.Records.Show(v, r)
	secrets, err := b.secretsOf(shown, def, r)
	if err != nil {
		return out, err
	}
	out.Type = r.Text(def.Search.Type)
	if advice != "" {
		out.Parts, err = b.guidance(c.Caller, f, advice, secrets)
		return out, err
	}
	for _, part := range parts {
		text, err := textOf(shown, r, part.from)
		if err != nil {
			return out, err
		}
		out.Parts = append(out.Parts, ExamplePart{part.field, deidentify.Rewrite(text, secrets)})
	}
	return out, nil
}

// textOf joins what stands at some places of a record.
func textOf(sealed app.Text, r *domain.Record, patterns []string) (string, error) {
	var all []string
	for _, pattern := range patterns {
		for _, f := range r.Sealed {
			if f.Part != seal.Full || !matches(pattern, f.Path) {
				continue
			}
			text, err := sealed.Field(f)
			if err != nil && !ledger.Unreadable(err) {
				return "", err
			}
			if text = strings.TrimSpace(text); text != "" {
				all = append(all, text)
			}
		}
	}
	return strings.Join(all, "\n"), nil
}

// matches compares a path with a pattern in which * stands for a number.
func matches(pattern, path string) bool {
	same, at := strings.Split(pattern, "/"), strings.Split(path, "/")
	return slices.EqualFunc(same, at, func(p, s string) bool { return p == "*" || p == s })
}

// guard keeps names out of what is shared, and has a second person issue it.
func (b *Cases) guard(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Def.ID != kindExample && d.Def.ID != kindGuidance {
		return
	}
	texts := map[string]string{}
	if r != nil {
		for _, f := range d.Def.Fields {
			if text, err := textOf(b.app.Records.Entry(r), r, []string{f.Key}); err == nil {
				texts[f.Key] = text
			}
		}
	}
	for _, text := range d.Values.Text {
		texts[text.Path] = text.Value
	}
	b.refuseNames(texts, wrong)
	if r == nil || !domain.IsShared(d.Def, &domain.Record{State: d.Step.To}) {
		return
	}
	for _, step := range r.Steps {
		if (step.Effect == domain.Create || step.Effect == domain.Amend) && step.Actor.User == d.Caller.User {
			wrong.Add("step", "second_person", "起草或修改过的人不能自己发布，请由另一人审核",
				"Whoever wrote it does not issue it. Another person reads and issues it.")
			return
		}
	}
}

// refuseNames finds words of the case from which a text was made.
func (b *Cases) refuseNames(texts map[string]string, wrong *errs.InputError) {
	id, err := envelope.ParseRecordID(texts[fieldFrom])
	if err != nil {
		return // written from memory
	}
	r, err := b.app.Records.Record(id)
	if err != nil {
		return // nothing of it is known here any more
	}
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known {
		return
	}
	secrets, err := b.secretsOf(b.app.Records.Inspect(r), def, r)
	if err != nil {
		b.app.Log.Warn("cases: a typical case is not compared with its source", "record", id, "err", err)
	}
	for field, text := range texts {
		if word, left := deidentify.Left(text, secrets); left && field != fieldFrom {
			wrong.Add(field, "names", "文中还有“"+word+"”，请改成不能辨认的说法", "The text still has “"+word+"”. Say it so that nobody is known by it.")
		}
	}
}

// secretsOf are the words by which a case can be known: who and where.
func (b *Cases) secretsOf(sealed app.Text, def *domain.Definition, r *domain.Record) ([]deidentify.Secret, error) {
	all, err := deidentify.OfRecord(def, r, func(f envelope.SealedField) (string, error) {
		value, err := sealed.Field(f)
		if ledger.Unreadable(err) {
			return "", nil
		}
		return value, err
	})
	for _, o := range b.app.Node.Policy().ByCode {
		all = append(all, deidentify.OfPlace(o.Level, o.Name)...)
	}
	return append(all, b.staffOf(r.Custodian)...), err
}

// staffOf are the people who work for a tenant: a text names them by their office.
func (b *Cases) staffOf(tenant string) (all []deidentify.Secret) {
	for id, a := range b.app.Node.Policy().Accounts {
		if name, ok := b.app.Directory.PersonalName(id); ok && a.Tenant == tenant {
			all = append(all, deidentify.Secret{Word: name, Instead: deidentify.Staff})
		}
	}
	return all
}
