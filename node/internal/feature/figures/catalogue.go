package figures

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// FigureCatalogue says what each figure counts.
type FigureCatalogue struct {
	Items  []FigureEntry `json:"items"`
	Own    string        `json:"own"`    // the YAML of those that were added
	Author string        `json:"author"` // by whom, by name
	Writes bool          `json:"writes"` // at this box
}

// FigureEntry is one of them.
type FigureEntry struct {
	ID    string   `json:"id"`
	Title string   `json:"title"`
	Says  string   `json:"says"`
	Kinds []string `json:"kinds"` // by name; none for all
	By    []string `json:"by"`
	Least int64    `json:"least"` // base of a rate, below which it is said in numbers
	Stock bool     `json:"stock"`
	Own   bool     `json:"own"`
}

func (b *Figures) catalogue(c *route.Call, _ route.None) (out FigureCatalogue, err error) {
	v := b.app.Views.For(c.Caller)
	all, err := b.app.Views.Metrics().Catalogue()
	if err != nil {
		return out, err
	}
	for _, f := range all.All {
		e := FigureEntry{f.ID, f.Title.In(v.Lang), f.Says.In(v.Lang), []string{}, []string{}, f.Least, f.Stock(), f.Own}
		for _, kind := range f.Kinds {
			e.Kinds = append(e.Kinds, v.KindTitle(kind))
		}
		if len(v.Policy.Tenants(b.app.Node.Organisation())) > 1 {
			e.By = append(e.By, string(byTownship))
		}
		for _, by := range f.By {
			e.By = append(e.By, string(by))
		}
		out.Items = append(out.Items, e)
	}
	out.Author, out.Writes = v.Policy.Name(b.app.Views.Metrics().Author()), b.app.Views.Metrics().Author() == b.app.Node.Organisation()
	out.Own, _, err = b.app.Views.Metrics().Own()
	return out, err
}

// OwnFigures is what an administrator writes.
type OwnFigures struct {
	Text string `json:"text" required:"true"`
}

func (b *Figures) adopt(c *route.Call, in OwnFigures) (out FigureCatalogue, err error) {
	if b.app.Views.Metrics().Author() != b.app.Node.Organisation() {
		return out, errs.ErrForbidden
	}
	text := strings.NewReplacer("\ufeff", "", "\u00a0", " ", "\t", "  ", "\r\n", "\n", "\r", "\n").Replace(in.Text)
	lines := strings.Split(strings.TrimRight(text, "\n "), "\n")
	if i := slices.IndexFunc(lines, func(l string) bool { return len(l) > domain.MaxLabelLine }); i >= 0 {
		return out, errs.Wrong("text", "long_line", fmt.Sprintf("第 %d 行太长，请分行", i+1), fmt.Sprintf("Line %d is too long. Break it.", i+1))
	}
	if _, err := b.app.Views.Metrics().With(text); err != nil {
		return out, byLine(err)
	}
	if _, err := b.app.Commands.CreateWith(c.Context, c.Caller.One(), matter.NewRecordID(), tally.KindSet, "",
		matter.Input{Fields: map[string]any{"lines": lines}}, nil); err != nil {
		return out, err
	}
	return b.catalogue(c, route.None{})
}

func byLine(err error) error {
	var mistakes catalog.Errors
	if !errors.As(err, &mistakes) {
		return err
	}
	var wrong errs.InputError
	for _, m := range mistakes {
		at := health.Say("第 %d 行：", "Line %d: ", max(m.Line, 1))
		wrong.Add("text", "bad_figure", at.ZH+m.Reason.ZH, at.EN+m.Reason.EN)
	}
	return &wrong
}

// FigureParts is one figure in some days.
type FigureParts struct {
	Scope FigureScope   `json:"scope"`
	Total FigureValue   `json:"total"`
	Parts []FigureValue `json:"parts"` // the largest 200
}

func (b *Figures) parts(c *route.Call, _ route.None) (out FigureParts, err error) {
	err = b.readWhole(c, c.Query("of"), func(r *reading) error {
		q, err := r.Asked(r.view.Now, c.Query)
		if err != nil {
			return err
		}
		q.Period = r.Over(q.Figure, q.Period).Period
		by := cmp.Or(figure.By(c.Query("by")), byTownship)
		out = FigureParts{r.scope(q.To), r.total(q), r.split(q, by, ledger.MaxPage, nil)}
		return nil
	})
	return out, err
}
