package assessment

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// frozenRows are the matters behind the scores, by unit and figure. Each is its id and two
// varints, what it adds above and below the line: a county's year has half a million.
type frozenRows map[string]map[string][]byte

// shares are what each matter adds to a figure.
type shares = map[envelope.RecordID]figure.Value

func (f frozenRows) add(unit, id string, matter envelope.RecordID, v figure.Value) {
	if f[unit] == nil {
		f[unit] = map[string][]byte{}
	}
	f[unit][id] = binary.AppendVarint(binary.AppendVarint(append(f[unit][id], matter[:]...), v.N), v.Of)
}

func (f frozenRows) of(unit, id string) (shares, error) {
	out := shares{}
	for in := bytes.NewReader(f[unit][id]); in.Len() > 0; {
		var matter envelope.RecordID
		_, noID := io.ReadFull(in, matter[:])
		n, noN := binary.ReadVarint(in)
		of, noOf := binary.ReadVarint(in)
		if err := errors.Join(noID, noN, noOf); err != nil {
			return nil, err
		}
		out[matter] = figure.Value{N: n, Of: of}
	}
	return out, nil
}

func (a *assessment) rows(r *tally.Reader, days figure.Period) frozenRows {
	out := frozenRows{}
	q, owner := a.spread(days)
	for _, q.Figure = range a.scheme.figures(scorable(a.view, r.Catalogue)) {
		for row := range r.Rows(q) {
			units := map[string]figure.Value{}
			for _, m := range row.Marks {
				unit := owner(m.Tenant, m.Unit, clock.DayOf(m.At))
				units[unit] = units[unit].Plus(r.Figure(q.Figure).Adds(m))
			}
			for unit, v := range units {
				out.add(unit, q.Figure, row.ID, v)
			}
		}
	}
	return out
}

// AssessmentFreeze fixes a result, or with a reason opens it again.
type AssessmentFreeze struct {
	Version string `json:"version"`
	Reopen  string `json:"reopen,omitempty"`
}

func (a *assessment) freeze(in AssessmentFreeze) (out route.None, err error) {
	step, input := "reopen", matter.Input{Note: in.Reopen}
	switch {
	case !judges(a.view, a.record.Custodian):
		return out, errs.ErrForbidden
	case in.Reopen != "":
	case a.record.State == stateFrozen:
		return out, errs.ErrState
	case a.undecided() > 0:
		return out, refusal("version", health.Say("还有 %d 条申诉未决定", "Objections wait for a decision: %d.", a.undecided()))
	default:
		step = "freeze"
		if input.Fields, err = a.keep(); err != nil {
			return out, err
		}
	}
	_, err = a.app.Commands.StepWith(a.call.Context, a.view.Caller.One(), a.record.ID, step, in.Version, input, matter.Vouched())
	return out, err
}

// keep attaches scores and rows, and gives the fields that name them.
func (a *assessment) keep() (map[string]any, error) {
	fields := map[string]any{}
	err := a.view.ReadFigures(a.call.Context, a.home, func(r *tally.Reader, tenants []view.Tenant) error {
		result := a.count(r, tenants, a.days(r.AsOf))
		switch silent := strings.Join(result.Cover.Silent, " "); {
		case !r.Current:
			return errs.ErrBehind
		case silent != "":
			return refusal("version", health.Say("%s 断网，其工作和申诉可能还没送到。请等线路恢复后再冻结",
				"%s is cut off, and its work and objections may be on the way. Freeze once the line is up.", silent))
		}
		fields["scores"], fields["rows"] = result, a.rows(r, a.days(r.AsOf))
		return nil
	})
	for _, name := range []string{"scores", "rows"} {
		if err == nil {
			fields[name], err = a.app.Files.AttachJSON(a.call.Context, a.view.Caller, a.record.ID, name+".json", fields[name])
		}
	}
	return fields, err
}

// AssessmentChanges are the matters that count otherwise today.
type AssessmentChanges struct {
	Items  []AssessmentChange `json:"items"`  // at most 200
	Others int                `json:"others"` // beyond these, or not for the caller to know
}

// AssessmentChange is what one matter added to a figure, and adds now.
type AssessmentChange struct {
	Row    api.RecordRow `json:"row"`
	Figure string        `json:"figure"`
	Was    string        `json:"was"`
	Is     string        `json:"is"`
}

func (a *assessment) changes(route.None) (AssessmentChanges, error) {
	out, unit := AssessmentChanges{Items: []AssessmentChange{}}, a.call.Query("unit")
	if !slices.Contains(a.units, unit) || a.record.State != stateFrozen {
		return out, errs.ErrNotFound
	}
	var result AssessmentResult
	var frozen frozenRows
	if err := cmp.Or(a.app.Files.ReadJSON(a.record, "scores", &result), a.app.Files.ReadJSON(a.record, "rows", &frozen)); err != nil {
		return out, err
	}
	err := a.view.ReadFigures(a.call.Context, a.home, func(r *tally.Reader, _ []view.Tenant) error {
		for _, id := range a.scheme.figures(scorable(a.view, r.Catalogue)) {
			was, err := frozen.of(unit, id)
			if err == nil {
				err = a.compare(&out, r.Figure(id), was, r.Rows(a.query(id, unit, a.days(result.AsOf))))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return out, err
}

func (a *assessment) compare(out *AssessmentChanges, f *figure.Figure, was shares, now iter.Seq[tally.Row]) error {
	is, all := shares{}, maps.Clone(was)
	for row := range now {
		is[row.ID], all[row.ID] = row.Value, row.Value
	}
	maps.DeleteFunc(all, func(id envelope.RecordID, _ figure.Value) bool { return was[id] == is[id] })
	for _, id := range slices.SortedFunc(maps.Keys(all), func(x, y envelope.RecordID) int { return bytes.Compare(x[:], y[:]) }) {
		switch row, err := a.view.Behind(id); {
		case err != nil && !errors.Is(err, errs.ErrNotFound):
			return err
		case row == nil || row.Withheld || len(out.Items) == ledger.MaxPage:
			out.Others++
		default:
			out.Items = append(out.Items, AssessmentChange{*row, f.Title.In(a.view.Lang), f.Text(was[id]), f.Text(is[id])})
		}
	}
	return nil
}
