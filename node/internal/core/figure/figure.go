// Package figure says what each figure counts, and what one record adds to them. It is
// pure: package tally keeps the sums.
package figure

import (
	_ "embed"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Figure is a count of matters, or a rate of two counts.
type Figure struct {
	ID     string      `yaml:"id"`
	Title  domain.Text `yaml:"title"`
	Says   domain.Text `yaml:"says"`
	Better string      `yaml:"better"` // More, Less, or neither
	Count  `yaml:",inline"`

	Part  string `yaml:"part"`
	Whole string `yaml:"whole"`
	Least int64  `yaml:"least"` // of Whole; below it the rate is said in numbers

	Unit   string `yaml:"-"` // report.Count, Fen or Permil
	Own    bool   `yaml:"-"` // added by the county
	of     *Figure
	column *report.Column
}

// Count says which matters count, when, and for whom.
type Count struct {
	Of     string            `yaml:"of"`    // narrows another count, and has its moment unless it names steps
	Kinds  []string          `yaml:"kinds"` // none: all casework
	At     Moment            `yaml:"at"`
	Steps  []string          `yaml:"steps"`  // or states; the first of them is the moment AtStep
	Second bool              `yaml:"second"` // taken by another than who reported it
	Date   string            `yaml:"date"`   // the field of AtDate
	Clocks []string          `yaml:"clocks"` // none: all that bring cards
	Where  *domain.Condition `yaml:"where"`
	Passed []string          `yaml:"passed"` // any of these steps or states
	Unless []string          `yaml:"unless"` // none of these
	Filed  bool              `yaml:"filed"`  // only what was imported as closed
	Sum    string            `yaml:"sum"`    // a field that is added up in place of one for each
	Who    string            `yaml:"who"`    // the unit: handler, or reporter
	By     []By              `yaml:"by"`

	Supervised bool `yaml:"supervised"` // only matters with a card that demanded an answer
	Told       bool `yaml:"told"`       // only matters whose citizen has had an answer
}

// Which way a figure is better.
const (
	More = "more"
	Less = "less"
)

// Moment is when a matter counts.
type Moment string

// Moments.
const (
	AtReported Moment = "reported"
	AtOccurred Moment = "occurred"
	AtClosed   Moment = "closed"
	AtRated    Moment = "rated"   // each rating; Where reads it as the field
	AtUndated  Moment = "undated" // at its import, if that gave it no date at all
	AtStep     Moment = "step"
	AtSettled  Moment = "settled" // at a step, or without it when a deadline was missed
	AtDate     Moment = "date"
	AtOpen     Moment = "open" // as long as it is
	AtDue      Moment = "due"  // from its nearest deadline on, as long as it is open
	AtDeadline Moment = "deadline"
	AtKept     Moment = "kept"
	AtMissed   Moment = "missed"
	AtExcused  Moment = "excused"
)

var (
	ofClocks = []Moment{AtDeadline, AtKept, AtMissed, AtExcused}
	moments  = append([]Moment{AtReported, AtOccurred, AtClosed, AtRated, AtUndated, AtStep, AtSettled, AtDate, AtOpen, AtDue}, ofClocks...)
)

// By names the parts into which a figure falls. Township, kind and day are parts of all.
type By string

// Parts.
const (
	Total        By = ""
	ByUnit       By = "unit"
	ByVillage    By = "village"
	ByGrid       By = "grid"
	ByType       By = "type"
	ByTopic      By = "topic" // of an event; for other kinds, the first level of the types of disputes
	BySpot       By = "spot"
	ByHour       By = "hour"
	ByPerson     By = "person" // of the staff
	BySource     By = "source"
	ByStatistics By = "statistics"
	// ByVillageTopic has codes such as 330681117201/lamp. It is empty for other kinds than events, and where either half is not known.
	ByVillageTopic By = "village_topic"
)

// Parts are all of them.
var Parts = []By{ByUnit, ByVillage, ByGrid, ByType, ByTopic, BySpot, ByHour, ByPerson, BySource, ByStatistics, ByVillageTopic}

// IsRate tells a rate from a count.
func (f *Figure) IsRate() bool { return f.Whole != "" }

// Stock reports whether the figure says how things stand, not what happened in a period.
func (f *Figure) Stock() bool {
	return f.At == AtOpen || f.At == AtDue || f.column != nil && f.column.Stock()
}

// OfClocks reports whether it counts deadlines.
func (f *Figure) OfClocks() bool { return slices.Contains(ofClocks, f.At) }

// Timed figures count what time alone brings about, so they hold only up to when a
// township was last heard.
func (f *Figure) Timed() bool { return f.At == AtDue || f.At == AtSettled || f.OfClocks() }

// Has reports whether the figure falls into such parts.
func (f *Figure) Has(by By) bool { return by == Total || slices.Contains(f.By, by) }

// Catalogue is all figures of a box.
type Catalogue struct {
	All  []*Figure
	byID map[string]*Figure
}

// Figure finds one; nil where there is none.
func (c *Catalogue) Figure(id string) *Figure { return c.byID[id] }

// OfColumn names the figure of a column in the monthly table of disputes.
func OfColumn(key string) string { return "dispute_" + key }

//go:embed figures.yaml
var shipped []byte

// Shipped is the catalogue of the release.
var Shipped = sync.OnceValues(func() (*Catalogue, error) {
	c := &Catalogue{byID: map[string]*Figure{}}
	var columns []*Figure
	for i := range report.Columns {
		if column := &report.Columns[i]; column.Counts() {
			f := ofColumn(column)
			columns, c.byID[f.ID] = append(columns, f), f
		}
	}
	figures, err := read(shipped)
	for _, f := range figures {
		if why := c.add(f); why != nil {
			return nil, catalog.Errors{mistake(shipped, f, *why)}
		}
	}
	c.All = append(c.All, columns...)
	return c, err
})

func ofColumn(column *report.Column) *Figure {
	f := &Figure{
		ID:    OfColumn(column.Key),
		Title: column.Title,
		Says:  domain.Text{ZH: "矛盾纠纷月报表的同名栏目", EN: "That column of the monthly table of disputes"},
		Count: Count{Kinds: []string{records.KindMediation}, By: []By{ByVillage, ByType, ByStatistics, BySource}},
		Unit:  column.Unit, column: column,
	}
	if column.Key == "success" || column.Key == "mediated" {
		f.By = append(f.By, ByUnit, ByPerson)
	}
	return f
}

func read(text []byte) ([]*Figure, error) {
	var file struct {
		Figures []Figure `yaml:"figures"`
	}
	if err := catalog.Decode("figures.yaml", text, &file); err != nil {
		return nil, err
	}
	out := make([]*Figure, len(file.Figures))
	for i := range out {
		out[i] = &file.Figures[i]
	}
	return out, nil
}

// Only is the catalogue of some of its figures.
func (c *Catalogue) Only(keep func(*Figure) bool) *Catalogue {
	out := &Catalogue{byID: map[string]*Figure{}}
	for _, f := range c.All {
		if keep(f) {
			out.All, out.byID[f.ID] = append(out.All, f), f
		}
	}
	return out
}
