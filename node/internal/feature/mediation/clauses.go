package mediation

import (
	"cmp"
	_ "embed"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// ModelClauses are those of the case's own type, then those of related types, then those for every dispute.
type ModelClauses struct {
	Items []ModelClause `json:"items"`
}

// ModelClause is one clause for an agreement. Blanks stand in 【brackets】.
type ModelClause struct {
	// ID names the record of an office's own clause. A starter clause has none, and is a template to be checked locally.
	ID    string `json:"id,omitempty" yaml:"-"`
	Type  string `json:"type,omitempty" yaml:"type"`
	Title string `json:"title" yaml:"title"`
	Text  string `json:"text" yaml:"text"`
}

//go:embed clauses.yaml
var starterText []byte

var starters = sync.OnceValues(func() (all []ModelClause, err error) {
	err = catalog.Decode("clauses.yaml", starterText, &all)
	return all, err
})

func (s *service) clauses(c *route.Call, id envelope.RecordID, _ route.None) (ModelClauses, error) {
	v := s.app.Views.For(c.Caller)
	r, _, err := s.app.Records.Visible(v.Policy, c.Caller.Subject, id)
	if err != nil {
		return ModelClauses{}, err
	}
	shipped, err := starters()
	if err != nil {
		return ModelClauses{}, err
	}
	own, err := s.ownClauses(c, v)
	return ModelClauses{Items: fitting(shipped, own, r.Text("type"))}, err
}

// ownClauses returns those of the caller's township, the oldest first.
func (s *service) ownClauses(c *route.Call, v *view.Viewer) (own []ModelClause, err error) {
	tenant := v.Policy.TenantOfCaller(c.Caller)
	found, err := s.app.Records.QueryAll(c.Context, c.Caller, view.Query{Kinds: []string{"clause"}, Open: true},
		func(f lookup.Found) bool { return f.Record.Custodian == tenant && !f.Record.Erased })
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(found, func(x, y lookup.Found) int { return cmp.Compare(x.Record.CreatedAt, y.Record.CreatedAt) })
	for _, f := range found {
		plain, err := s.app.Records.Entry(f.Record).Values("title", "content")
		if err != nil {
			return nil, err
		}
		own = append(own, ModelClause{ID: f.Record.ID.String(), Type: f.Record.Text("type"),
			Title: records.Text(plain["title"]), Text: records.Text(plain["content"])})
	}
	return own, nil
}

// fitting chooses the clauses for a type of dispute. Those of related types, which share the first two digits,
// stand in where the release has none for the type itself.
func fitting(shipped, own []ModelClause, dispute string) []ModelClause {
	all := slices.Clone(shipped)
	for _, clause := range own {
		replaces := func(c ModelClause) bool { return c.ID == "" && c.Type == clause.Type && c.Title == clause.Title }
		if at := slices.IndexFunc(all, replaces); at >= 0 {
			all[at] = clause
		} else {
			all = append(all, clause)
		}
	}
	covered := slices.ContainsFunc(shipped, func(c ModelClause) bool { return c.Type == dispute })
	var exact, related, general []ModelClause
	for _, c := range all {
		switch {
		case c.Type == "":
			general = append(general, c)
		case c.Type == dispute:
			exact = append(exact, c)
		case !covered && len(c.Type) >= 2 && len(dispute) >= 2 && c.Type[:2] == dispute[:2]:
			related = append(related, c)
		}
	}
	return slices.Concat(exact, related, general)
}
