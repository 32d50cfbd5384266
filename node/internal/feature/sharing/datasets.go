// Package sharing is what other systems read with a key: data sets, and calendars.
package sharing

import (
	"bytes"
	"cmp"
	_ "embed"
	"errors"
	"slices"
	"strconv"
	"sync"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Sharing of a box.
type Sharing struct {
	app          *app.App
	integrations *integration.Service
}

const (
	usualDays = 31
	mostRows  = 100_000
)

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service) *Sharing {
	b := &Sharing{app: a, integrations: integrations}
	reg.Routes(
		route.New(route.Route{Right: integration.Sees, Method: route.Get, Path: "/datasets", ID: "listDataSets",
			Summary: "What is shared, by whom, and who takes it"}, b.catalogue),
		integration.Route(b.integrations, integration.DataSets, route.Route{Method: route.Get, Path: "/door/datasets", ID: "listOwnDataSets",
			Summary: "The data sets that the system may fetch"}, b.own),
		integration.Route(b.integrations, integration.DataSets,
			route.Route{Method: route.Get, Path: "/door/datasets/:set", ID: "fetchDataSet", Answers: "text/csv",
				Query:   []route.Param{{Name: "days", Kind: route.Whole, Max: 366}},
				Summary: "A data set as it stands now: entries in use, or matters that changed in the last days, 31 as a rule"}, b.export),
		integration.Route(b.integrations, integration.Calendars,
			route.Route{Method: route.Get, Path: "/door/calendars/duty.ics", ID: "fetchDutyCalendar",
				Answers: "text/calendar", Summary: "Who is on duty, as iCalendar"}, b.duty),
		integration.Route(b.integrations, integration.Calendars,
			route.Route{Method: route.Get, Path: "/door/calendars/mediations.ics", ID: "fetchMediationCalendar",
				Answers: "text/calendar", Summary: "Sessions that were arranged, by number and committee alone"}, b.mediations),
	)
	return b
}

type dataSet struct {
	ID      string      `yaml:"id"`
	Title   domain.Text `yaml:"title"`
	Kind    string      `yaml:"kind"`
	Owner   domain.Text `yaml:"owner"`
	Cycle   domain.Text `yaml:"cycle"`
	Columns []string    `yaml:"columns"`
}

//go:embed datasets.yaml
var setsText []byte

var dataSets = sync.OnceValues(func() ([]dataSet, error) {
	var file struct {
		Sets []dataSet `yaml:"sets"`
	}
	err := catalog.Decode("datasets.yaml", setsText, &file)
	return file.Sets, err
})

// DataSets are the catalogue.
type DataSets struct {
	Items []DataSet `json:"items"`
}

// DataSet is one line of it.
type DataSet struct {
	ID     string   `json:"id"`
	Title  string   `json:"title"`
	Owner  string   `json:"owner"`
	Cycle  string   `json:"cycle"`
	Fields []string `json:"fields"`
	Takers []string `json:"takers,omitempty"`
}

func (d dataSet) header() (out []string) {
	for _, c := range integration.Columns(d.Columns) {
		out = append(out, c.Heading)
	}
	return out
}

func (d dataSet) in(lang string) DataSet {
	return DataSet{ID: d.ID, Title: d.Title.In(lang), Owner: d.Owner.In(lang), Cycle: d.Cycle.In(lang), Fields: d.header()}
}

func (b *Sharing) catalogue(c *route.Call, _ route.None) (out DataSets, err error) {
	home := b.app.Node.Policy().HomeOf(c.Caller, b.app.Node.Organisation())
	sets, err := dataSets()
	takers, failed := b.integrations.Working(func(s *integration.System) bool {
		return s.Tenant == home && s.Approved &&
			s.Can(integration.DataSets)
	})
	for _, d := range sets {
		line := d.in(c.Caller.Lang)
		for _, s := range takers {
			if slices.Contains(s.Sets, d.ID) {
				line.Takers = append(line.Takers, s.Name)
			}
		}
		out.Items = append(out.Items, line)
	}
	return out, errors.Join(err, failed)
}

func (b *Sharing) own(c integration.Call, _ route.None) (DataSets, error) {
	out := DataSets{[]DataSet{}}
	sets, err := dataSets()
	for _, d := range sets {
		if slices.Contains(c.System.Sets, d.ID) {
			out.Items = append(out.Items, d.in(c.Caller.Lang))
		}
	}
	return out, err
}

func (b *Sharing) export(c integration.Call, _ route.None) (route.File, error) {
	sets, err := dataSets()
	at := slices.IndexFunc(sets, func(d dataSet) bool { return d.ID == c.Param("set") && slices.Contains(c.System.Sets, d.ID) })
	if at < 0 {
		return route.File{}, cmp.Or(err, errs.ErrNotFound)
	}
	var file bytes.Buffer
	set, n, since := sets[at], 0, b.integrations.Now().AddDate(0, 0, -int(cmp.Or(c.Whole("days"), usualDays))).UnixMilli()
	err = sheet.WriteCSV(&file, set.header(), func(yield func([]sheet.Cell, error) bool) {
		err := b.integrations.Each(c.Context, c.System.Tenant, set.Kind, func(r *domain.Record) (bool, error) {
			def, _ := b.app.Node.Policy().Definition(r.Definition)
			if !policy.IsRegister(def) && r.ChangedAt < since {
				return false, nil
			}
			cells, err := b.cells(set, def, r)
			if n++; n > mostRows {
				err = errs.Wrong("days", "too_many", "超过 10 万行，请少取几天", "There are more than 100,000 rows. Ask for fewer days.")
			}
			return err == nil && (cells == nil || yield(cells, nil)), err
		})
		if err != nil {
			yield(nil, err)
		}
	})
	if err != nil {
		return route.File{}, err
	}
	return route.File{Name: set.ID + b.integrations.Now().Format("-20060102.csv"), Body: file.Bytes()},
		b.app.Audit.AuditSystem(audit.Entry{Action: "dataset_fetch", ObjectKind: integration.KindSystem, Object: c.System.ID.String(),
			Result:  "ok",
			Address: c.Address(), Details: map[string]string{"set": set.ID, "bytes": strconv.Itoa(file.Len())}})
}

// cells is nil for a record that is not shared.
func (b *Sharing) cells(set dataSet, def *domain.Definition, r *domain.Record) (out []sheet.Cell, err error) {
	if counts, err := b.app.Records.InEffect(r); err != nil || !counts || released.Withheld(def, r) || policy.IsRegister(def) &&
		!status.IsOpen(def, r) {
		return nil, err
	}
	values, err := b.integrations.Values(def, r)
	for _, c := range integration.Columns(set.Columns) {
		if policy.IsRegister(def) && err == nil {
			var own map[string]any
			own, err = b.app.Records.Entry(r).Values(c.Key)
			text := b.app.Views.For(b.app.Commands.OwnCaller()).FieldText(def, c.Key, own[c.Key])
			values[c.Key] = released.Confirmed[released.System](domain.MaskText(text))
		}
		out = append(out, sheet.Cell{Text: values[c.Key].String()})
	}
	return out, err
}
