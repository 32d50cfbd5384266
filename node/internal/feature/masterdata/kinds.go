package masterdata

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Catalogue gives kinds, tables and roles for drawing forms.
func (b *MasterData) Catalogue() (api.Catalogue, error) {
	p := b.app.Node.Policy()
	out := api.Catalogue{Version: fmt.Sprint(p.Version), Tables: map[string][]api.Option{}}
	for _, def := range p.Kinds() {
		out.Kinds = append(out.Kinds, status.WithPhases(def))
		full, initials := catalog.Spell(def.Title.In("zh"))
		out.Tables["kind"] = append(
			out.Tables["kind"],
			api.Option{Code: def.ID, ZH: def.Title.In("zh"), EN: def.Title.EN, Pinyin: full, Initials: initials},
		)
	}
	for _, t := range b.app.Node.Catalog().Tables() {
		out.Tables[t.ID] = options(t)
	}
	for _, code := range domain.Roles() {
		label := b.app.Node.Catalog().Label("role", code)
		out.Roles = append(out.Roles, api.Option{Code: code, ZH: label.ZH, EN: label.EN})
	}
	for _, fill := range b.app.Views.CatalogueSources() {
		if err := fill(&out); err != nil {
			return out, err
		}
	}
	return out, nil
}

func options(t *catalog.Table) []api.Option {
	var out []api.Option
	for _, r := range t.Rows() {
		if r.Hidden {
			continue
		}
		out = append(out, api.Option{
			Code: r.Code.Code, ZH: r.ZH, EN: r.EN, Parent: r.Parent, Pinyin: r.Pinyin, Initials: r.Initials, Also: r.Also,
		})
	}
	return out
}

// PutDefinition checks a kind and, unless dry, adopts it.
func (b *MasterData) PutDefinition(ctx context.Context, c policy.Caller, in api.DefinitionInput) (api.DefinitionResult, error) {
	in.YAML = strings.TrimPrefix(in.YAML, "\ufeff") // as Notepad saves it
	def, err := b.app.Commands.CheckDefinition([]byte(in.YAML))
	if problems := definitionProblems(err, c.Lang); problems != nil {
		return api.DefinitionResult{Problems: problems}, nil
	}
	if err != nil {
		return api.DefinitionResult{}, err
	}
	out := api.DefinitionResult{ID: def.ID, Version: def.Version, Title: def.Title.In(c.Lang)}
	if in.Dry {
		return out, nil
	}
	if _, err := b.app.Commands.AdoptDefinition(ctx, c, []byte(in.YAML)); err != nil {
		return out, err
	}
	out.Adopted = true
	return out, b.app.Audit.AuditCaller(
		c,
		audit.Entry{
			Action:     "adopt_definition",
			ObjectKind: records.KindDefinition,
			Object:     def.ID,
			Result:     "ok",
			Details:    map[string]string{"version": fmt.Sprint(def.Version)},
		},
	)
}

func definitionProblems(err error, lang string) []api.DefinitionProblem {
	var list catalog.Errors
	if !errors.As(err, &list) {
		var one *catalog.Error
		if !errors.As(err, &one) {
			return nil
		}
		list = catalog.Errors{one}
	}
	out := make([]api.DefinitionProblem, len(list))
	for i, e := range list {
		out[i] = api.DefinitionProblem{Line: e.Line, Column: e.Column, Message: e.Reason.In(lang)}
	}
	return out
}
