package figures

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// aim is what several petitions have in common: the organisation that they are about, or
// else their type and village. It is never a person.
type aim struct {
	title, village string
	rows           []tally.Row
	people         int64
	channels       channelCounts
	organisation   bool // The title names who is complained of.
}

// channelCounts counts petitions by the name of their channel.
type channelCounts map[string]int

// text lists the channels, the most used first.
func (t channelCounts) text(v *view.Viewer) string {
	names := slices.SortedFunc(maps.Keys(t), func(x, y string) int { return cmp.Or(cmp.Compare(t[y], t[x]), cmp.Compare(x, y)) })
	for i, name := range names {
		names[i] = fmt.Sprintf(v.Say("%s %d 件", "%s %d"), name, t[name])
	}
	return strings.Join(names, v.Say("、", ", "))
}

// So many petitions, or so many people, are many.
const manyPetitions, manyPeople = 3, 5

// Endings of the names of organisations; none of them ends a person's name or office.
var organisation = regexp.MustCompile(`^[\p{Han}\w（）()]{2,}(公司|集团|厂|合作社|委员会|村委会|居委会|政府|办事处|局|中心|学校|小学|中学|幼儿园|医院|银行|物业|项目部|` +
	`派出所|司法所|供电所|管理所|管理站|服务站|卫生院|敬老院|养老院|执法队|养殖场|采石场|市场|超市|酒店)$`)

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
		one, key := &aim{title: target, organisation: target != "", channels: channelCounts{}}, target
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
		if channel := r.view.FieldText(def, view.SourceField(def), record.Text(view.SourceField(def))); channel != "" {
			one.channels[channel]++
		}
		one.people += max(1, record.Int("people_count"), int64(len(record.Items("petitioners"))))
	}
	return out, nil
}

func (r *reading) target(def *domain.Definition, record *domain.Record) (string, error) {
	if r.view.See(def, record).Sight < domain.SightTeam {
		return "", nil
	}
	values, err := r.app.Records.Inspect(record).Values("respondent")
	return organisation.FindString(records.Text(values["respondent"])), err
}

func (r *reading) withAim(q tally.Query, code string) (iter.Seq[tally.Row], error) {
	if !slices.Contains(r.view.Policy.Petitions(), q.Kind) || q.To-q.From >= quarter {
		return nil, errs.ErrNotFound
	}
	all, err := r.aims(q)
	return slices.Values(cmp.Or(all[code], &aim{}).rows), err
}

// sharedAims adds the organisations that are complained of, and the aims that many people share.
func (a *analyst) sharedAims() error {
	all, err := a.aims(a.q)
	var bars, named, shared []FigureValue
	for code, one := range all {
		text := a.sayf("%d 件 %d 人", "matters: %d, people: %d", len(one.rows), one.people)
		bars = append(bars, FigureValue{Code: code, Title: one.title, Text: text, N: one.people, Rows: a.q.Link(a.of) + "&aim=" + code})
	}
	slices.SortFunc(bars, func(x, y FigureValue) int { return cmp.Or(cmp.Compare(y.N, x.N), cmp.Compare(x.Title, y.Title)) })
	for _, v := range bars {
		one := all[v.Code]
		if (len(one.rows) >= manyPetitions || one.people >= manyPeople) && len(shared) < 2*mostBars {
			shared = append(shared, v)
			a.find("aim", v, one.village, a.sayf("多人反映同一问题：%s，%s", "Many with one aim: %s, %s", v.Title, v.Text))
		}
		if one.organisation && len(named) < 2*mostBars {
			v.Title = a.sayf("%s（%s）", "%s (%s)", v.Title, one.channels.text(a.view))
			named = append(named, v)
		}
	}
	a.out.add(a.view.Say("被反映单位和信访渠道", "Organisations complained of, with channels"), named)
	a.out.add(a.view.Say("多人同一诉求（人数）", "Many with one aim (people)"), shared)
	return err
}

// covers reports whether the reader's sight covers all matters of a kind in the place. A petition officer's covers the petitions,
// and a justice officer's mediation and legal aid.
func (r *reading) covers(kind string) bool {
	officer := slices.ContainsFunc(r.view.Caller.Actors(), func(a envelope.Actor) bool {
		return a.Role == domain.RolePetitionOfficer && domain.IsOffice(r.view.Policy, a, r.of)
	})
	justice := (kind == records.KindMediation || kind == records.KindLegalAid) && r.view.Policy.IsJusticeOfficer(r.view.Caller, r.of)
	return r.whole || justice || officer && slices.Contains(r.view.Policy.Petitions(), kind)
}
