package simulation

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

var reportFile = flag.String("report", "", "write the county's annual report to this HTML file")

// officeChanges are what happens in the middle of each month, from March 2026 to April 2027.
var officeChanges = [14]string{
	"line pilot D",
	"staff away a.mediator",
	"staff leave a.mediator",
	"tree rename A.committee; tree rename A.village",
	"line cut A; staff leave a.station by=nobody; time pass 192h; line heal all",
	"line join D",
	"tree merge A.village",
	"staff leave a.duty by=self; staff away d.mediator days=14",
	"tree merge A.station; tree merge A.committee",
	"staff leave b.mediator by=nobody; line cut B", // The line stays cut over New Year.
	"tree rename A",
	"time pass 192h; calendar off 8",
	"tree merge B",
	"staff leave a.leader by=self",
}

// longRun is a county that works for many months and signs its reports.
type longRun struct {
	*world
	seed     uint64 // of the random work; zero for none
	entered  int
	disputes int
	signed   map[[2]string]string // the printed text, by box and period
}

// TestFourteenMonths plays the office's changes with one dispute a month. With -simulate or -seed it adds more, and random work.
//
//test:long
func TestFourteenMonths(t *testing.T) {
	t.Parallel()
	seed, routes := *firstSeed, append(routeSet{"getFigure"}, everydayRoutes...)
	if *duration > 0 {
		seed, routes = cmp.Or(seed, 1+rand.Uint64N(1e9)), allRoutes
	}
	o := run(t, fmt.Sprint("seed ", seed), routes, func(w *world) {
		y := &longRun{world: w, seed: seed, signed: map[[2]string]string{}}
		w.hearTownships()
		for n := range officeChanges {
			y.month(n)
		}
		y.signedReportsStay()
		if *reportFile != "" {
			w.check(os.WriteFile(*reportFile, w.person("c.leader").must("GET", "/reports/2026/paper", nil, nil).Body.Bytes(), 0o600))
		}
		fmt.Printf("fourteen months with %d matters, %d moves and %d signed reports, from seed %d\n",
			len(w.matters), len(w.history), len(y.signed), seed)
	})
	for _, f := range o.failures {
		t.Errorf("rule %s, after move %d\n%s", f.name, len(f.history), f.detail)
	}
	if t.Failed() {
		t.Logf("\n%s", o.history)
	}
}

// script plays moves that must be possible.
func (y *longRun) script(format string, args ...any) {
	for _, m := range parse(y.t, fmt.Sprintf(format, args...)) {
		if !y.play(m) {
			y.fail("4 "+m.verb+" is not possible", "%s: %s", m, y.refusal)
		}
	}
}

// month brings new work, changes the office while that is open, ends most of it, and signs the reports that are then due.
func (y *longRun) month(n int) {
	month, earlier := report.MonthOf(y.now().UnixMilli()), slices.Clone(y.matters)
	cases := y.acceptDisputes(n)
	if y.seed != 0 {
		y.workAtRandom(n)
	}
	y.script("time pass 96h; %s", officeChanges[n])
	for _, m := range cases {
		justice := y.box(m.record().Custodian).person("justice").name
		if y.disputes++; y.disputes%4 == 0 {
			y.play(move{who: justice, verb: "terminate", matter: m.name})
		} else if y.play(move{justice, "draft_agreement", m.name, map[string]string{"agreed_amount": "any"}}) {
			y.play(move{who: justice, verb: "agree_written", matter: m.name}) // Random work may have ended the case.
		}
	}
	y.script("time pass %s", time.UnixMilli(month.To()).Add(33*time.Hour).Sub(y.now()).Round(time.Hour))
	y.play(move{who: "line", verb: "heal", matter: "all"})
	for _, m := range filter(earlier, func(m *matter) bool { return m.isOpen() && isCasework(m.kind) }) {
		y.script("office finish %s", m.name)
	}
	y.shelve()
	for _, period := range filter(report.PeriodsOf(month.From()), func(p report.Period) bool { return p.To() == month.To() }) {
		y.reportsAddUp(period)
		y.sign("A", period)
		y.sign("C", period)
	}
}

// shelve judges all matters, and then sets aside those that have ended.
func (y *longRun) shelve() {
	for _, m := range y.matters {
		m.shelved = false
	}
	y.script("time pass 1m")
	for _, m := range y.matters {
		m.shelved = !m.isOpen()
	}
	y.t.Logf("%s: %d matters, %d moves, %d failures", y.now().Format(time.DateOnly), len(y.matters), len(y.history), len(y.failures))
}

func (y *longRun) acceptDisputes(n int) (cases []*matter) {
	towns := filter(y.boxes[1:], func(b *box) bool { return !b.Ledger.Policy.Load().ByCode[b.code].Closed })
	count := 1
	if y.seed != 0 {
		count = 3 + n%3
	}
	for i := range count {
		mediator, name := towns[(n+i+1)%len(towns)].person("mediator").name, matterName(y.entered)
		y.entered++
		y.script("%[1]s mediation.register %[2]s assigned=%[1]s type=0%[3]d; %[1]s accept %[2]s violence_check=none", mediator, name, 2+i%3)
		if m := y.matter(name); m != nil {
			cases = append(cases, m)
		}
	}
	return cases
}

// workAtRandom plays one ordinary history. Long waits and the merger of a township are left to the script.
func (y *longRun) workAtRandom(n int) {
	seed := y.seed*100 + uint64(n)
	y.mix = &mix{Rand: rand.New(rand.NewPCG(seed, 0)), seed: seed, taken: map[string]int{}, entered: y.entered}
	for i := range movesPerHistory {
		m := y.nextMove()
		if i%15 == 0 {
			l := &lottery{mix: y.mix}
			y.addArrivals(l)
			m = l.winner
			y.mix.entered++
		}
		if y.mix.taken[m.verb+m.matter]++; m.matter != "192h" && m.String() != "tree merge B" {
			y.play(m)
		}
	}
	y.entered, y.mix = y.mix.entered, nil
	y.play(move{who: "line", verb: "heal", matter: "all"})
}

func (y *longRun) sign(at string, period report.Period) {
	var r api.Report
	leader, path := y.box(at).person("leader"), "/reports/"+period.String()
	leader.must("POST", path, nil, &r)
	leader.must("POST", "/records/"+r.Record+"/steps/write", object{"fields": object{"measures": "逐村排查，限期化解积案。"}}, nil)
	leader.must("GET", path, nil, &r)
	leader.must("POST", path+"/sign", api.ReportSign{Version: r.Version}, nil)
	y.signed[[2]string{at, period.String()}] = y.printed(at, period.String())
}

func (y *longRun) printed(at, period string) string {
	html := y.box(at).person("leader").must("GET", "/reports/"+period+"/paper", nil, nil).Body.String()
	return strings.Join(strings.Fields(tags.ReplaceAllString(html, " ")), " ")
}

// signedReportsStay is rule 5 for reports.
func (y *longRun) signedReportsStay() {
	for key, was := range y.signed {
		if now := y.printed(key[0], key[1]); now != was {
			y.fail("5 a signed report changes", "%v\n%s\n%s", key, was, now)
		}
	}
}

// total returns a figure of a box's report as it is counted today.
func (b *box) total(period report.Period, column string) int64 {
	var r api.Report
	b.person("leader").must("GET", "/reports/"+period.String(), nil, &r)
	figures := r.Places.Total.Figures
	if r.Places.Total.Now != nil {
		figures = r.Places.Total.Now
	}
	return *figures[slices.IndexFunc(r.Columns, func(c api.ReportColumn) bool { return c.Key == column })]
}

// reportsAddUp is rule 7 for the county's reports: each balances, is the sum of its months, and has at least what its townships have.
func (y *longRun) reportsAddUp(period report.Period) {
	county := y.box("C")
	in, out := county.total(period, "carried")+county.total(period, "new"), county.total(period, "mediated")+county.total(period, "open")
	if in != out {
		y.fail("7 a report does not balance", "in %s, %d cases came and %d ended or stayed", period, in, out)
	}
	for _, column := range []string{"new", "success"} {
		var months, towns int64
		for n := range period.Months() {
			months += county.total(report.MonthOf(period.From()).Add(n), column)
		}
		for _, b := range filter(y.boxes[1:], func(b *box) bool { return b.Ledger.InCounty() }) {
			towns += b.total(period, column)
		}
		if all := county.total(period, column); all != months || all < towns || period.IsYear() && all == 0 {
			y.fail("7 a report does not add up", "%s of %s is %d; its months have %d, its townships %d", column, period, all, months, towns)
		}
	}
}
