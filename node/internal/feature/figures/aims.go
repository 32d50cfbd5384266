package figures

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"regexp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/figure"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/tally"
)

// aim is what several petitions have in common: the organisation that they are about, or
// else their type and village. It is never a person.
type aim struct {
	title, village string
	rows           []tally.Row
	people         int64
}

// So many petitions, or so many people, are many.
const manyPetitions, manyPeople = 3, 5

// Endings of the names of organisations; none of them ends a person's name or office.
var organisation = regexp.MustCompile(`^[\p{Han}\w（）()]{2,}(公司|集团|厂|合作社|委员会|村委会|居委会|政府|办事处|局|中心|学校|小学|中学|幼儿园|医院|银行|物业|项目部)$`)

// aims reads the petitions of some days. Whom they are about is sealed, so no sum has it.
func (r *reading) aims(q tally.Query) (map[string]*aim, error) {
	out := map[string]*aim{}
	for row := range r.Reader.Rows(q) {
		record, def, err := r.app.Records.Visible(r.view.Policy, r.view.Caller.Subject, row.ID)
		if errors.Is(err, errs.ErrNotFound) || err == nil && (domain.Restricted(def, record) || record.Int("repeat_no") > 1) {
			continue // somebody who comes again is not many
		}
		if err != nil {
			return nil, err
		}
		target, err := r.target(def, record)
		if err != nil {
			return nil, err
		}
		one, key := &aim{title: target}, target
		if target == "" {
			if row.Village == "" || row.Type == "" {
				continue
			}
			one.title = r.view.Policy.Name(row.Village) + " · " + r.title(figure.ByType, part{row.Kind, row.Type})
			one.village, key = row.Village, row.Village+"/"+row.Type
		}
		code := fmt.Sprintf("%.8x", r.app.Node.Pseudonym(key)) // it stands in addresses
		one = cmp.Or(out[code], one)
		one.rows, out[code] = append(one.rows, row), one
		one.people += max(1, record.Int("people_count"), int64(len(record.Items("petitioners"))))
	}
	return out, nil
}

func (r *reading) target(def *domain.Definition, record *domain.Record) (string, error) {
	if domain.SightOf(r.view.Policy, r.view.Caller.Subject, def, record) < domain.SightTeam {
		return "", nil
	}
	values, err := r.app.Records.Decrypt(record, "respondent")
	return organisation.FindString(records.Text(values["respondent"])), err
}

func (r *reading) withAim(q tally.Query, code string) (iter.Seq[tally.Row], error) {
	if !slices.Contains(r.view.Policy.Petitions(), q.Kind) || q.To-q.From >= quarter {
		return nil, errs.ErrNotFound
	}
	all, err := r.aims(q)
	return slices.Values(cmp.Or(all[code], &aim{}).rows), err
}

func (a *analyst) sharedAims() error {
	all, err := a.aims(a.q)
	var bars []FigureValue
	for code, one := range all {
		if len(one.rows) >= manyPetitions || one.people >= manyPeople {
			text := a.sayf("%d 件 %d 人", "%d by %d people", len(one.rows), one.people)
			bars = append(bars, FigureValue{Code: code, Title: one.title, Text: text, N: one.people, Rows: a.q.Link(a.of) + "&aim=" + code})
		}
	}
	slices.SortFunc(bars, func(x, y FigureValue) int { return cmp.Or(cmp.Compare(y.N, x.N), cmp.Compare(x.Title, y.Title)) })
	bars = bars[:min(len(bars), 2*mostBars)]
	for _, v := range bars {
		a.find("aim", v, all[v.Code].village, a.sayf("多人反映同一问题：%s，%s", "Many with one aim: %s, %s", v.Title, v.Text))
	}
	a.out.add(a.view.Say("多人同一诉求（人数）", "Many with one aim (people)"), bars)
	return err
}
