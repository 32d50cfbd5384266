package wall_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestOutlinesByShortNames: map offices leave 村 out, and write their headings in capitals.
func TestOutlinesByShortNames(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	file := strings.NewReplacer("枫源村", "枫源", `"name"`, `"NAME"`).Replace(outlines)
	if got, err := b.Features.Wall.ImportOutlines(t.Context(), b.Admin(domain.RoleSystemAdmin), []byte(file)); err != nil || got.Areas != 1 {
		t.Errorf("%+v %v", got, err)
	}
}

func (w testWall) place(code string) api.WallPlace {
	return w.Places[slices.IndexFunc(w.Places, func(p api.WallPlace) bool { return p.Code == code })]
}

// TestCountyWall: the county counts its townships up to the time at which it
// heard of them; one that has no box is a gap, and none below a township
// looks at another.
func TestCountyWall(t *testing.T) {
	t.Parallel()
	c, top, a, _ := apptest.NewCounty(t)
	for range 3 {
		a.ReportHere("水渠盖板缺失")
	}
	c.Heal()
	heard := top.Time.Millis() - int64(time.Hour/time.Millisecond)
	reach := &fixture.Reach{Links: map[string]countylink.TenantLink{fixture.Fengqiao: {Heard: heard, Waits: 7}}}
	top.Ledger.ConnectReach(reach)
	w := snapshot(top)
	if w.Sections[0].Today.Open != 3 || w.section("event").Open[fixture.Fengqiao] != 3 {
		t.Errorf("the county counts %+v", w.Sections[0])
	}
	cut := w.place(fixture.Fengqiao)
	if cut.Reach != "silent" || cut.AsOf != heard || cut.Waits != 7 || *cut.Open != 3 {
		t.Errorf("a township that is cut off: %+v", cut)
	}
	if cut.Reported == nil || w.Sections[0].Today.Unknown {
		t.Errorf("heard an hour ago, and nothing of today is known: %+v", cut)
	}
	if none := w.place(fixture.Diankou); none.Reach != "none" || none.Open != nil || none.AsOf != 0 {
		t.Errorf("a township that was never heard of: %+v", none)
	}
	reach.Hear(fixture.Fengqiao, countylink.TenantLink{Heard: heard - 2*records.Day.Milliseconds()})
	if cut = snapshot(top).place(fixture.Fengqiao); *cut.Open != 3 || cut.Reported != nil || cut.Closed != nil {
		t.Errorf("days without a line count as days without matters: %+v", cut)
	}
	cutOff := wallOf(top, fixture.Fengqiao).Sections[0]
	if last := len(cutOff.Trend) - 1; !cutOff.Today.Unknown || !cutOff.Trend[last].Unknown || !cutOff.Trend[last-1].Unknown ||
		cutOff.Trend[last-2].Unknown {
		t.Errorf("the trend of a township that is cut off: %+v", cutOff.Trend[last-2:])
	}
	reach.Hear(fixture.Fengqiao, countylink.TenantLink{})
	if p := snapshot(top).place(fixture.Fengqiao); p.AsOf == 0 || p.AsOf > w.ServerTime {
		t.Errorf("not heard since the start: %+v", p)
	}
	reach.Hear(fixture.Fengqiao, countylink.TenantLink{Live: true})
	below := wallOf(top, fixture.Fengqiao)
	if below.AsOf != w.ServerTime || len(below.Places) == 0 || below.place(fixture.Fengqiao+"001").Open == nil ||
		*below.place(fixture.Fengqiao + "001").Open != 3 ||
		len(below.Live) != 3 {
		t.Errorf("the township seen from the county: %+v", below)
	}
	if _, err := a.Features.Wall.Wall("zh", fixture.Diankou); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a township looks at its neighbour: %v", err)
	}
}
