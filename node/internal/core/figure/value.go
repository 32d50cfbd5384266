package figure

import (
	"cmp"
	"fmt"
	"math"
	"strconv"

	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Value is a count, or the two sides of a rate.
type Value struct{ N, Of int64 }

// Plus adds another.
func (v Value) Plus(w Value) Value { return Value{v.N + w.N, v.Of + w.Of} }

// Adds is what a mark adds to the figure.
func (f *Figure) Adds(m Mark) (v Value) {
	if m.Figure == cmp.Or(f.Part, f.ID) {
		v.N = m.N
	}
	if m.Figure == f.Whole {
		v.Of = m.N
	}
	return v
}

// Rate is in tenths of a per cent; there is none from a base that is too small.
func (f *Figure) Rate(v Value) (permil int64, ok bool) {
	if !f.IsRate() || v.Of < f.Least {
		return 0, false
	}
	return permilOf(v.N, v.Of), true
}

func permilOf(part, whole int64) int64 {
	return int64(math.Round(1000 * float64(part) / float64(whole)))
}

// Text writes a value: a dash with nothing to divide by, and a small base as it is.
func (f *Figure) Text(v Value) string {
	switch rate, ok := f.Rate(v); {
	case ok:
		return report.Percent(report.Figure(rate))
	case f.Unit == report.Fen:
		return fmt.Sprintf("¥%.2f", float64(v.N)/100)
	case !f.IsRate():
		return strconv.FormatInt(v.N, 10)
	case v.Of == 0:
		return "—"
	}
	return fmt.Sprintf("%d/%d", v.N, v.Of)
}

// leastChange is the smallest base of a change in per cent.
const leastChange = 10

// Change writes how a count has moved.
func Change(now, before int64) string {
	switch {
	case now == before:
		return "±0"
	case before < leastChange:
		return fmt.Sprintf("%+d", now-before)
	}
	return fmt.Sprintf("%+.1f%%", float64(permilOf(now-before, before))/10)
}

// Rises reports whether a count is clearly more than before: by half, and by twice what
// chance makes of such a difference.
func Rises(now, before int64) bool {
	return report.Spot{Now: now, Before: before}.Rises() && (now-before)*(now-before) >= 4*(now+before)
}

// Forecast is a guess at a month, with how far off such guesses were.
type Forecast struct {
	N        int64
	Off      int64 // on average, in the months tried
	LastYear int64 // the same for guessing last year's own month
	Better   bool  // than that; else it is not to be shown
}

// A forecast is tried on half a year; it needs a year and a quarter before that.
const (
	year, recent = 12, 3
	MonthsTried  = 6
	MonthsNeeded = year + recent + MonthsTried
)

// Predict guesses the month after some whole ones: last year's own, scaled by how the
// last quarter compares with last year's. ok is false where too few are known.
func Predict(months []int64) (f Forecast, ok bool) {
	if len(months) < MonthsNeeded {
		return f, false
	}
	guess := func(i int) float64 {
		var now, then float64
		for k := i - recent; k < i; k++ {
			now, then = now+float64(months[k]), then+float64(months[k-year])
		}
		return float64(months[i-year]) * (now + 1) / (then + 1)
	}
	var off, naive float64
	for i := len(months) - MonthsTried; i < len(months); i++ {
		off += math.Abs(guess(i) - float64(months[i]))
		naive += math.Abs(float64(months[i-year] - months[i]))
	}
	round := func(x float64) int64 { return int64(math.Round(x)) }
	return Forecast{round(guess(len(months))), round(off / MonthsTried), round(naive / MonthsTried), off < naive}, true
}
