package released_test

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

// TestUpgradeBringsNewHolidays checks that a box that keeps the calendar stores 2027 by itself, in a form that its release reads.
func TestUpgradeBringsNewHolidays(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		dir := unpack(t, samplesOf(release.Commit))
		listen(t, filepath.Join(dir, "county"), "127.0.0.1:0")
		for _, name := range []string{"lone", "county"} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				b := sampleBox(t, today(t), dir, name)
				b.Start()
				duty := released.SignIn(t, b.URL, "duty01", password)
				wait(t, "the upgrade does not bring the holidays of 2027", func() bool { return hasHolidays(duty, 2027) })
				b.Stop()
				b.Tool("check")
				b.Change(release.Program(t))
				b.Start()
				if !hasHolidays(released.SignIn(t, b.URL, "system_admin", password), 2027) {
					t.Error("the release does not read the holidays of 2027")
				}
			})
		}
	})
}

func hasHolidays(p *released.Person, year int) bool {
	type stored struct{ Year, Off int }
	var calendar struct{ Items []stored }
	p.Do(http.MethodGet, "/calendar", nil, &calendar)
	return slices.ContainsFunc(calendar.Items, func(y stored) bool { return y.Year == year && y.Off > 0 })
}
