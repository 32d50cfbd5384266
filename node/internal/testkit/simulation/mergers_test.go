package simulation

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
)

// addMergers adds renames and mergers. A unit is merged into a new one, which takes its name in the history.
func (w *world) addMergers(l *lottery) {
	unit := "A." + units[l.IntN(len(units))].Level
	l.add(l.taste("mergers")/8, "tree", "rename", unit)
	l.add(l.taste("mergers")/3, "tree", "merge", unit)
	l.add(l.taste("mergers")*l.taste("custody")/20, "tree", "merge", "B")
}

// changeTree plays "tree rename A.village", "tree merge A.station" and "tree merge B", which merges one township into the other.
func (f *form) changeTree() bool {
	w, at := f.w, f.w.box(f.matter)
	var unit *policy.Organisation
	for code, symbol := range w.symbols {
		if symbol == f.matter {
			unit = at.Ledger.Policy.Load().ByCode[code]
		}
	}
	if unit.Level == domain.LevelTownship {
		at = w.box("C")
		w.hearTownships()
	}
	admin, name := at.person(domain.RoleSystemAdmin), fmt.Sprint("新", unit.Name)
	defer w.pastFiguresStay(at, f.verb)()
	switch {
	case f.verb == "rename":
		return admin.call("POST", "/records/"+unit.Record.String()+"/steps/amend", object{"fields": object{"name": name}}, nil).ok()
	case unit.Level == domain.LevelTownship:
		in := object{"from": unit.Code, "to": w.box(map[string]string{"A": "B", "B": "A"}[f.matter]).code}
		return admin.call("POST", "/succession", in, nil).ok() && at.person("officer").must("POST", "/succession", in, nil).ok()
	}
	to := fmt.Sprintf("%s-M%03d", at.code, len(w.history))
	admin.must("POST", "/organisations",
		object{"code": to, "name": name, "level": unit.Level, "parent": unit.Parent, "abbr": fmt.Sprint("新", len(w.history))}, nil)
	w.symbols[to], w.symbols[unit.Code] = f.matter, fmt.Sprint(f.matter, ".closed", len(w.history))
	security := at.person(domain.RoleSecurityAdmin) // The old roles go once the restricted matters have moved.
	for _, p := range []*person{admin, security, at.person("leader"), security} {
		p.must("POST", "/succession", object{"from": unit.Code, "to": to}, nil)
	}
	for _, p := range filter(w.people, func(p *person) bool { return p.org == unit.Code }) {
		p.org, p.formerly = to, append(p.formerly, p.org)
	}
	return true
}

func (p *person) worksAt(unit string) bool {
	return unit == p.org || slices.Contains(p.formerly, unit) || unit == p.box.code && p.onShift()
}

// hasRoleAt is worksAt for today: a former unit counts only while the person has kept their role there.
func (p *person) hasRoleAt(unit string) bool {
	return unit == p.org || slices.Contains(p.formerly, unit) && p.box.Ledger.Policy.Load().WorksAt(p.id, unit)
}

// heardTownships tells the county's box that it has heard from every township just now.
type heardTownships struct {
	ledger.CountyReach
	w *world
}

func (h heardTownships) Houses() map[string]countylink.TenantLink {
	lines := map[string]countylink.TenantLink{}
	for _, b := range h.w.boxes[1:] {
		lines[b.code] = countylink.TenantLink{Live: !b.cut, Heard: h.w.now().UnixMilli()}
	}
	return lines
}

func (w *world) hearTownships() {
	w.box("C").Ledger.ConnectReach(heardTownships{w.box("C").Ledger.CountyReach(), w})
}

// pastFiguresStay reads a box's figures up to yesterday. The function that it returns checks that no number or name has changed.
func (w *world) pastFiguresStay(b *box, verb string) (judge func()) {
	from, to := start.Format(time.DateOnly), w.now().AddDate(0, 0, -1).Format(time.DateOnly)
	shipped, err := figure.Shipped()
	w.check(err)
	read := func() map[string]string {
		w.settle()
		all := map[string]string{}
		for _, f := range filter(shipped.All, func(f *figure.Figure) bool { return from <= to && !f.IsRate() }) {
			for _, by := range []figure.By{"township", figure.ByUnit, figure.ByVillage, figure.ByGrid} {
				if oneOf(f.At, figure.AtOpen, figure.AtDue) || by != "township" && !f.Has(by) {
					continue
				}
				var got figures.FigureParts
				b.person("leader").must("GET", fmt.Sprintf("/figures/parts?figure=%s&by=%s&from=%s&to=%s", f.ID, by, from, to), nil, &got)
				text, err := json.Marshal(got.Parts)
				w.check(err)
				all[f.ID+" by "+string(by)] = string(text)
			}
		}
		return all
	}
	before := read()
	return func() {
		for name, now := range read() {
			if now != before[name] {
				w.fail("7 past figures change by "+verb, "%s was %s and is %s", name, before[name], now)
			}
		}
	}
}

const beforeMerger = `a.duty event.register m1; a.duty dispatch m1 to=A.station; a.mediator mediation.register m2
	a.mediator accept m2 violence_check=none; a.cadre event.register m3; time pass 800h
	`

func TestMergedUnits(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, beforeMerger+`tree rename A.village; tree merge A.station; tree merge A.committee; tree merge A.village
		time pass 26h; tree merge A.village; tree merge A.grid; tree rename A; a.station sign m1
		office finish m1; office finish m2; office finish m3`, append(routeSet{"getFigure"}, everydayRoutes...))
}

func TestACopyFollowsItsMergedUnit(t *testing.T) {
	t.Parallel()
	run(t, "history", everydayRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1; a.duty copy m1 targets=A.village; tree merge A.village; time pass 1h")
		w.settle()
		if m := w.matter("m1"); !w.person("a.cadre").open(m).Unread {
			t.Error("the cadre has lost the copy")
		}
		if copies := w.matter("m1").at(w.box("C")).Copies; len(copies) != 2 {
			t.Errorf("the county knows of the copies %+v", copies)
		}
	})
}

// The county has moved the matters from A to B, and their deadlines still count for A when B is merged.
func TestDeadlinesOfAnotherTownshipStayThroughAMerger(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, beforeMerger+`c.officer recall m1 to=B; c.officer recall m2 to=B; time pass 96h; tree merge B`, everydayRoutes)
}

func TestForwardedAccusationKeepsItsAddresseeAfterARename(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `a.cadre petition.receive m1; a.petition register m1 mandate_on=any restricted=any; a.petition transfer m1
		a.petition amend m1 _reason=supplement restricted=any; office finish m1; time pass 26h; tree rename A`, everydayRoutes)
}

func TestTownshipMergedBehindACut(t *testing.T) {
	t.Parallel()
	o := run(t, "history", everydayRoutes, func(w *world) {
		play := func(text string) {
			for _, m := range parse(t, text) {
				w.play(m)
			}
		}
		play(beforeMerger + `a.duty event.register m5 restricted=minor; line cut A; tree merge A; a.duty event.register m4; line heal all`)
		for who, text := range map[string]string{"c.officer": "1 项待移交", "b.security_admin": "新建账号", "a.duty": "本乡镇已撤并"} {
			if !strings.Contains(w.person(who).must("GET", "/inbox", nil, nil).Body.String(), text) {
				t.Errorf("the inbox of %s lacks %q", who, text)
			}
		}
		play("tree merge A; a.duty offer m5 to=B; b.duty take_over m5")
		b := w.box("B")
		for _, m := range w.matters {
			if page := b.person("leader").open(m); page.Custodian != b.code || len(w.markersIn(page.Title)) == 0 {
				t.Errorf("%s is at %q with the title %q", m.name, m.record().Custodian, page.Title)
			}
		}
		p := b.Ledger.Policy.Load()
		if accused := (policy.Accused{w.person("a.mayor").id}); !accused.Reaches(p, b.code) || accused.Reaches(p, w.box("C").code) {
			t.Error("an accusation against the closed township's mayor must go to the county, and not to the successor")
		}
		village := policy.Continuation(p, b.code, w.person("a.cadre").org)
		if grid := p.ByCode[policy.Continuation(p, b.code, w.person("a.grid").org)]; grid == nil || grid.Parent != village {
			t.Errorf("the successor has the village %q and the grid %v", village, grid)
		}
		if line, well := w.box("A").Views.Status(); well || line.ZH != "枫桥镇已于 2026-04-04 并入店口镇" {
			t.Errorf("the status line of the closed township is %q", line.ZH)
		}
		var health api.Health
		w.check(json.Unmarshal(w.person("a.system_admin").call("GET", "/health", nil, nil).Body.Bytes(), &health))
		if !slices.ContainsFunc(health.Checks, func(c api.Check) bool { return c.Name == "closed" && !c.OK }) {
			t.Errorf("the closed township's box says %+v", health)
		}
		play("office finish m1; office finish m2; office finish m3")
	})
	if len(o.failures)+len(o.skipped) > 0 {
		t.Errorf("failures: %v\nskipped: %v %s", o.failures, o.skipped, o.refusal)
	}
}

func TestAnAccusationAtTheSuccessorIsKeptFromItsNewAccounts(t *testing.T) {
	t.Parallel()
	run(t, "new accounts", everydayRoutes, func(w *world) {
		w.playAll(t, "b.duty event.register m1; time pass 1h")
		ahead := w.person("a.duty").hireLike("a.ahead")
		w.playAll(t, "line cut B; b.duty amend m1 restricted=informer; c.officer recall m1 to=A; tree merge B; line heal all; time pass 1h")
		after, m := w.person("a.duty").hireLike("a.after"), w.matter("m1")
		if w.settle(); ahead.open(m).ID != "" || after.open(m).ID != "" {
			t.Error("an account that may be the accused's reads the accusation")
		}
		w.playAll(t, "a.duty adopt m1")
		desk, unit := w.person("a.duty"), w.person("a.station")
		desk.must("POST", m.path("/steps/name"), object{"fields": object{"assigned": []string{desk.id, unit.id}}}, nil)
		desk.must("POST", m.path("/steps/dispatch"), object{"inputs": object{"to": unit.org}}, nil)
		w.settle()
		if w.playAll(t, "office finish m1"); len(w.failures) > 0 || m.isOpen() {
			t.Errorf("the successor cannot finish it: %v", w.failures)
		}
	})
}

func TestACaseMadeAfterTheMergerIsAsOldAsItsCall(t *testing.T) {
	t.Parallel()
	run(t, "converted", everydayRoutes, func(w *world) {
		w.playAll(t, "b.duty event.register m1; b.duty split m1; c.officer recall m1.event to=A; time pass 1h")
		ahead := w.person("a.mediator").hireLike("a.ahead")
		w.playAll(t, `line cut B; b.duty amend m1 restricted=informer; tree merge B; time pass 1h; a.duty to_mediation m1.event
			line heal all; time pass 1h; a.duty adopt m1`)
		m := w.matter("m1.event.mediation")
		if ahead.open(m).ID != "" {
			t.Error("an account that may be the accused's reads the case")
		}
		if w.playAll(t, "office finish m1.event.mediation"); len(w.failures) > 0 || m.isOpen() {
			t.Errorf("the successor cannot finish the case: %v", w.failures)
		}
	})
}

// A cadre keeps the role at a merged village while a task of a response is open, and so works on what still lies there.
func TestAMergedUnitKeepsItsPartOfAnAccusation(t *testing.T) {
	t.Parallel()
	o := run(t, "kept", everydayRoutes, func(w *world) {
		w.playAll(t, `a.duty event.register m1; a.duty to_petition m1; a.petition register m1.petition class=accusation accused=a.mayor
			a.duty come_back m1; a.duty respond m1; a.duty dispatch m1 to=A.village; tree merge A.village`)
		cadre := w.person("a.cadre")
		if holder := w.matter("m1").record().Holder; !slices.Contains(cadre.formerly, holder) {
			t.Errorf("it is with %s, and the cadre worked at %v", holder, cadre.formerly)
		}
		w.playAll(t, "a.cadre sign m1; a.cadre resolve m1")
		w.settle()
	})
	if len(o.failures) > 0 {
		t.Error(o.failures)
	}
}
