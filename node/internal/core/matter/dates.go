package matter

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// guardDates refuses a date that precedes one of those that its field names under not_before. It judges the dates that the step
// enters, so a wrong one that is stored blocks nothing. A correction must also leave possible the later dates that were so.
func (t *Turn) guardDates(d *Draft, r *domain.Record) error {
	imports := d.Step.Effect == domain.Create && d.Step.ID == "import"
	relayed := d.Caller.User.IsZero() && !imports && d.corrector() == ""             // Nobody is there to put it right.
	derived := marks.In(d.Values.Open) != "" && d.Step.Effect != domain.FileDocument // It repeats dates that stand elsewhere.
	if relayed || derived {
		return nil
	}
	order := dateOrder{def: d.Def, newest: d.Def}
	if shipped, ok := t.Matters.Ledger.Kinds.Embedded.Kind(d.Def.ID); ok {
		order.newest = shipped.Definition
	}
	now, quality := t.Matters.Ledger.Clock.Now()
	if r == nil {
		r = &domain.Record{CreatedAt: now}
	}
	if !imports && r.Import == "" && !records.Unsure(quality) {
		order.created = min(records.Dated(r, r.CreatedAt), now)
	}
	after, judged := WithValues(r, d).Open, d.Values.Open
	if d.Step.Effect == domain.Amend || d.corrector() != "" {
		judged = after
	}
	var wrong errs.InputError
	for _, path := range SortedKeys(judged) {
		earlier, why := order.fault(d.Step, after, path)
		if earlier == "" {
			continue
		}
		_, given := d.Values.Open[path]
		asked := slices.Contains(d.Step.Fields, domain.StepField{Key: path, Required: true})
		if given && (asked || d.changes(r, path) || d.changes(r, earlier)) {
			wrong.Add(strings.TrimPrefix(path, "_"), "too_early", why.ZH, why.EN)
		} else if before, _ := order.fault(d.Step, r.Open, path); before == "" && !isVoided(r, path) {
			wrong.Add(earlier, "too_late", why.ZH, why.EN)
		}
	}
	return wrong.OrNil()
}

func isVoided(r *domain.Record, path string) bool {
	return slices.ContainsFunc(r.Documents, func(d domain.Document) bool {
		return d.Void && strings.HasPrefix(path, fmt.Sprintf("documents/%s/%d/", d.Type, d.N))
	})
}

// dateOrder holds the dates of one matter to what its kind declares.
type dateOrder struct {
	def     *domain.Definition
	newest  *domain.Definition // The release's newest version of the kind speaks for all versions.
	created int64              // is 0 where the day of entry says nothing about the matter's dates
}

// fault returns what the value at a path precedes although it must not, and says so. It returns "" for a possible value.
func (o dateOrder) fault(step *domain.Step, values map[string]any, path string) (earlier string, why domain.Text) {
	from, to := domain.Instant(values[path])
	field, known := o.def.FieldOrInput(step.ID, path)
	if !known || from == 0 {
		return "", why
	}
	names := field.NotBefore
	if newest, ok := o.newest.FieldOrInput(step.ID, path); ok {
		names = slices.Concat(names, newest.NotBefore)
	}
	last, own := max(from, to-1), dateText(values[path])
	for _, name := range names {
		if days, ok := domain.DaysBeforeCreation(name); ok {
			entered := time.UnixMilli(o.created).In(records.Local)
			if day := entered.Format(time.DateOnly); o.created != 0 && own < entered.AddDate(0, 0, -days).Format(time.DateOnly) {
				return name, domain.Text{ZH: fmt.Sprintf("%s %s 比登记日期 %s 早得太多（最多早 %d 天），请核对年份", field.Title.ZH, own, day, days),
					EN: fmt.Sprintf("%s (%s) is more than %d days before the matter was entered (%s). Check the year.", field.Title.EN, own, days, day)}
			}
			continue
		}
		at, other := o.def.EarlierDate(step.ID, path, name)
		if start, _ := domain.Instant(values[at]); other != nil && start != 0 && last < start {
			return at, domain.Text{ZH: fmt.Sprintf("%s %s 早于%s %s，请核对", field.Title.ZH, own, other.Title.ZH, dateText(values[at])),
				EN: fmt.Sprintf("%s (%s) is before %s (%s). Check both.", field.Title.EN, own, other.Title.EN, dateText(values[at]))}
		}
	}
	return "", why
}

// dateText writes a date or a time so that it sorts as the days do.
func dateText(v any) string {
	if at, isTime := v.(int64); isTime {
		return time.UnixMilli(at).In(records.Local).Format("2006-01-02 15:04")
	}
	return records.Text(v)
}
