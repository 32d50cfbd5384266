package lists

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// The totals of a list, as it will stand here, are held against what the system
// that it comes from says of itself, before anything counts.
type totals struct {
	rows, open, overdue int
	unsince             int // open matters that do not say since when
	recent              int // recent rows of which nobody has said how they stand
	known               int // rows of a feed that the box has
	first, last         int64
	types, years        map[string]int
	sums                map[string]int64 // money, by field
}

// figures are what one record adds to them.
type figures struct {
	open, overdue, unsince, recent bool
	at                             int64
	types                          []string
	sums                           map[string]int64
}

func figuresOf(def *domain.Definition, r *domain.Record) figures {
	out := figures{open: status.IsOpen(def, r) && len(r.Steps) > 1, at: ledger.CameUp(r), types: typesOf(def, r)}
	out.unsince = out.open && out.at == 0
	for i := range def.Fields {
		if f := &def.Fields[i]; f.Type == domain.TypeMoney && r.Int(f.Key) != 0 {
			if out.sums == nil {
				out.sums = map[string]int64{}
			}
			out.sums[f.Key] = r.Int(f.Key)
		}
	}
	if day, err := time.ParseInLocation(time.DateOnly, r.Text("date"), records.Local); err == nil {
		out.at = day.UnixMilli() // of a shift
	}
	return out
}

func (t *totals) add(f figures) {
	if t.types == nil {
		t.types, t.years, t.sums = map[string]int{}, map[string]int{}, map[string]int64{}
	}
	t.rows++
	t.open += one(f.open)
	t.overdue += one(f.overdue)
	t.unsince += one(f.unsince)
	t.recent += one(f.recent)
	for _, code := range f.types {
		t.types[code]++
	}
	for key, fen := range f.sums {
		t.sums[key] += fen
	}
	if f.at != 0 {
		t.years[time.UnixMilli(f.at).In(records.Local).Format("2006")]++
		t.first, t.last = min(cmp.Or(t.first, f.at), f.at), max(t.last, f.at)
	}
}

func one(counts bool) int {
	if counts {
		return 1
	}
	return 0
}

// typesOf is by what records of a list are counted: matters by their type, people by
// their roles.
func typesOf(def *domain.Definition, r *domain.Record) []string {
	switch def.ID {
	case records.KindAccount:
		var roles []string
		grants, _ := domain.ParseGrants(r.Open["grants"])
		for _, g := range grants {
			if !slices.Contains(roles, g.Role) {
				roles = append(roles, g.Role)
			}
		}
		return roles
	case records.KindOrganisation:
		return []string{r.Text("level")}
	case records.KindShift:
		return []string{r.Text("slot")}
	}
	if def.Search.Type == "" || r.Text(def.Search.Type) == "" {
		return nil
	}
	return []string{r.Text(def.Search.Type)}
}

// typeField is the column of typesOf.
func (l *List) typeField() string {
	switch l.Def.ID {
	case records.KindAccount:
		return "role"
	case records.KindOrganisation:
		return "level"
	case records.KindShift:
		return "slot"
	}
	return l.Def.Search.Type
}

// view gives the totals in words, and what of the table stays out.
func (t *totals) view(c policy.Caller, j *ImportJob, asides []sheet.AsideRow) *api.ImportTotals {
	out := &api.ImportTotals{
		Rows:    t.rows,
		Open:    t.open,
		Ended:   t.rows - t.open,
		Overdue: t.overdue,
		First:   DateText(t.first),
		Last:    DateText(t.last),
		Types:   []api.ImportCount{},
		Years:   []api.ImportCount{},
		Sums:    []api.ImportSum{},
		Out:     []api.ImportCount{},
	}
	if len(j.list.Stages) == 0 {
		out.Ended = 0 // such rows do not end
	}
	if j.list.field(j.list.typeField()) == nil {
		t.types = nil // all are of one, such as committees
	}
	for code, n := range t.types {
		out.Types = append(out.Types, api.ImportCount{Title: j.list.codeName(j.list.typeField(), code).In(c.Lang), Count: n})
	}
	slices.SortFunc(out.Types, func(a, b api.ImportCount) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Title, b.Title))
	})
	for _, year := range slices.Sorted(maps.Keys(t.years)) {
		out.Years = append(out.Years, api.ImportCount{Title: year, Count: t.years[year]})
	}
	for i := range j.list.Def.Fields {
		if f := &j.list.Def.Fields[i]; t.sums[f.Key] != 0 {
			out.Sums = append(out.Sums, api.ImportSum{Title: f.Title.In(c.Lang), Sum: t.sums[f.Key]})
		}
	}
	why := map[sheet.Aside]int{}
	for _, a := range asides {
		why[a.Why]++
	}
	for _, w := range slices.Sorted(maps.Keys(why)) {
		out.Out = append(out.Out, api.ImportCount{Title: asideNames[w].In(c.Lang), Count: why[w]})
	}
	if wrong := j.wrongRows(); wrong > 0 {
		out.Out = append(out.Out, api.ImportCount{Title: domain.Text{ZH: "有错误的行", EN: "Rows with mistakes"}.In(c.Lang), Count: wrong})
	}
	return out
}

// wrongRows counts the records that have mistakes, not the mistakes.
func (j *ImportJob) wrongRows() int { return j.tried - j.totals.rows }

func DateText(ms int64) string {
	if ms == 0 {
		return ""
	}
	return time.UnixMilli(ms).In(records.Local).Format(time.DateOnly)
}
