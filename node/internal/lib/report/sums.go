package report

import (
	"maps"
	"slices"
)

// Sums are what one row counts of a month.
type Sums struct {
	Of                map[string]int64 // by the key of a column that counts cases
	Earlier, LastYear int64            // accepted in the month before, and a year before
	Unknown           map[string]int64 // imported agreements that do not say what they add to a column, by its key
}

// Rows are the sums of a table, by code.
type Rows map[string]*Sums

// At gives the sums of a code, to add to.
func (r Rows) At(code string) *Sums {
	if r[code] == nil {
		r[code] = &Sums{Of: map[string]int64{}, Unknown: map[string]int64{}}
	}
	return r[code]
}

// Table adds the ratios and the total. codes stand there also with nothing to say.
func (r Rows) Table(codes []string) Table {
	for _, code := range codes {
		r.At(code)
	}
	all := &Sums{Of: map[string]int64{}, Unknown: map[string]int64{}}
	for _, row := range r {
		all.Earlier, all.LastYear = all.Earlier+row.Earlier, all.LastYear+row.LastYear
		for key, n := range row.Unknown {
			all.Unknown[key] += n
		}
		for key, n := range row.Of {
			all.Of[key] += n
		}
	}
	t := Table{Total: Row{Figures: all.figures(all)}, Rows: make([]Row, 0, len(r))}
	for _, code := range slices.Sorted(maps.Keys(r)) {
		t.Rows = append(t.Rows, Row{Code: code, Figures: r[code].figures(all)})
	}
	return t
}

func (s *Sums) figures(all *Sums) []Figure {
	out := make([]Figure, len(Columns))
	for i, column := range Columns {
		if out[i] = Figure(s.Of[column.Key]); column.ratio != nil {
			out[i] = column.ratio(s, all)
		} else if out[i] == 0 && s.Unknown[column.Key] > 0 {
			out[i] = None
		}
	}
	return out
}

// Stock reports whether the column says how things stand, not what happened in the month.
func (c *Column) Stock() bool { return c.Key == "carried" || c.Key == "open" || c.Key == "overdue" }

// Moments tells what a case adds to the column and when. A month is the sum of its
// moments; for a stock, which a case enters and leaves, of all up to its end.
func (c *Column) Moments(of *Case, add func(at, n int64)) {
	if !c.Stock() {
		if at := c.moment(of); at > 0 {
			add(at, c.counts(of, MonthOf(at)))
		}
		return
	}
	times := []int64{of.Accepted, of.Due, of.Ended}
	for _, former := range of.FormerDues {
		times = append(times, former.Due, former.Until)
	}
	var turns []int64
	for _, at := range times {
		if at > 0 {
			turns = append(turns, MonthOf(at).From(), MonthOf(at).To())
		}
	}
	slices.Sort(turns)
	var stands int64
	for _, at := range turns {
		n := c.counts(of, MonthOf(at))
		add(at, n-stands)
		stands = n
	}
}

func (c *Column) moment(of *Case) int64 {
	switch c.Key {
	case "new", "initiative", "application", "referred", "parties", "group", "screened":
		return of.Accepted
	case "performed":
		return of.Performed
	case "confirmed":
		return of.Confirmed
	case "prevented", "crime", "crime_people", "petition", "petition_people":
		return of.preventedAt()
	}
	return of.Ended
}
