package wall

import (
	"cmp"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

const kindExample = "typical_case"

// profile counts the units of the area. A county counts those below its townships only if each township has villages.
func (v *wallView) profile() api.WallProfile {
	p := v.view.Policy
	out := api.WallProfile{Units: map[string]int64{}, Population: v.population(v.of)}
	whole := !slices.ContainsFunc(p.UnitsAt(v.of, domain.LevelTownship), func(code string) bool {
		return len(p.UnitsAt(code, domain.LevelVillage)) == 0
	})
	for _, code := range p.Within(v.of)[1:] {
		if o := p.ByCode[code]; o != nil && !o.Closed && (whole || o.Level == domain.LevelTownship) {
			out.Units[o.Level]++
		}
	}
	return out
}

// population is what was entered for a place, or else the sum of its parts. It is 0 if one of them is unknown.
func (v *wallView) population(code string) (sum int64) {
	p := v.view.Policy
	if o := p.ByCode[code]; o != nil && (o.Population > 0 || o.Level == domain.LevelVillage) {
		return o.Population
	}
	for _, part := range append(p.UnitsAt(code, domain.LevelTownship), p.UnitsAt(code, domain.LevelVillage)...) {
		n := v.population(part)
		if n == 0 {
			return 0
		}
		sum += n
	}
	return sum
}

// addExample shows the model case of the area that was issued last, without the facts that tell whose case it was.
func (v *wallView) addExample(out *api.WallOutlook) error {
	var issued []*domain.Record
	for _, tenant := range v.tenants {
		err := v.app.Records.Each(records.KeyOf("s", tenant.Code, kindExample, "issued"), 0, math.MaxInt64, func(r *domain.Record) error {
			issued = append(issued, r)
			return nil
		})
		if err != nil {
			return err
		}
	}
	slices.SortStableFunc(issued, func(a, b *domain.Record) int {
		return cmp.Compare(records.LastStep(b, "issue").At, records.LastStep(a, "issue").At)
	})
	for _, r := range issued {
		example, err := v.example(r)
		if out.Example = example; example != nil || err != nil {
			return err
		}
	}
	return nil
}

// example is nil for a case that a wall may not show, or that this box cannot read.
func (v *wallView) example(r *domain.Record) (*api.WallExample, error) {
	def, shown, err := v.shownOnWall(r)
	if !shown || err != nil {
		return nil, err
	}
	if withheld, err := v.app.Records.RetellsWithheld(r); withheld || err != nil {
		return nil, err
	}
	values, err := v.app.Records.Carry(r, app.Display).Values(domain.FieldTitle, "result", "points")
	if values[domain.FieldTitle] == nil {
		return nil, err
	}
	text := func(path string) string {
		return released.Confirmed[released.Wall](domain.MaskText(records.Text(values[path]))).Cut(200).String()
	}
	return &api.WallExample{Title: text(domain.FieldTitle), Type: v.view.FieldText(def, "type", r.Text("type")), Result: text("result"),
		Points: text("points")}, nil
}
