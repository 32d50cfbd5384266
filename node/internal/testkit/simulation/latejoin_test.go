package simulation

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// latecomer is the township D. It has the units and people of B, and exists only in histories that say "line pilot D".
var latecomer = lists.Division{Code: "330681111", Name: "赵家镇", Level: domain.LevelTownship, Parent: fixture.County, Abbr: "赵"}

// typedCodes are those that D's people made up for two of their units.
var typedCodes = map[string]string{"-C01": "01", "-S01": "02"}

func typedCode(unit string) string {
	if typed, ok := typedCodes[unit]; ok {
		return typed
	}
	return latecomer.Code + unit
}

// unit returns the present code of one of the box's units.
func (b *box) unit(suffix string) string {
	if b.code != latecomer.Code {
		return b.code + suffix
	}
	return policy.Resolve(b.Ledger.Policy.Load(), b.code, typedCode(suffix))
}

// pilot sets D up to work alone. B gives a station the code of D's committee.
func (w *world) pilot() bool {
	if w.box("D") != nil {
		return false
	}
	spec := fixture.Spec{Organisation: latecomer.Code, Divisions: fixture.Divisions(latecomer)}
	w.symbols[latecomer.Code] = "D"
	for _, u := range units {
		u.Code, u.Parent, u.Abbr = typedCode(u.Code), typedCode(u.Parent), "D"
		spec.Divisions = append(spec.Divisions, u)
		w.symbols[u.Code] = "D." + u.Level
	}
	b := w.connect(apptest.Found(w.t, w.t.TempDir(), w.now(), spec), "D")
	b.serve()
	for _, post := range posts {
		if strings.Contains(post.at, "B") {
			account := fixture.Account(post.name, "D"+post.name, post.role, typedCode(post.unit))
			w.check(b.System.People.SetPassword(w.t.Context(), fixture.Hire(w.t, b.Box.Box, account).User, fixture.Password, false))
			b.signIn(post.name)
		}
	}
	for _, role := range domain.AdminRoles() {
		b.signIn(role)
	}
	if w.portal != nil {
		w.pair(w.portal, b)
	}
	var rival api.Organisation
	w.box("B").person(domain.RoleSystemAdmin).must("POST", "/organisations",
		api.OrganisationInput{Code: typedCode("-C01"), Name: "农技站", Level: domain.LevelStation, Parent: fixture.Diankou}, &rival)
	w.symbols[rival.Code] = "B.rival"
	return true
}

// joinLate brings D into the county with all its work.
func (w *world) joinLate() bool {
	b := w.box("D")
	if b == nil || b.Ledger.InCounty() || !w.whole() {
		return false
	}
	_, err := w.box("C").ImportDivisions(w.t.Context(), []lists.Division{latecomer})
	w.check(err)
	w.settle()
	w.log.Join(w.connected(), b.Custody)
	w.log.Exchange(w.connected())
	for suffix, typed := range typedCodes {
		symbol := w.symbols[typed]
		delete(w.symbols, typed)
		w.symbols[b.unit(suffix)] = symbol
	}
	for _, p := range w.staff(b) {
		p.org = policy.Resolve(b.Ledger.Policy.Load(), b.code, p.org)
	}
	return true
}

func TestLateJoiner(t *testing.T) {
	t.Parallel()
	expectNoFailure(t, `line pilot D; d.mediator mediation.register m1; d.mediator accept m1
		d.mediator mediation.register m2; d.mediator accept m2; office finish m2
		d.duty event.register m3; d.duty dispatch m3 to=D.station; d.station sign m3
		d.petition petition.receive m4 accused=D.station; a.duty event.register m5; time pass 26h; line join D
		d.mediator note m1; d.station resolve m3; d.mediator mediation.register m6; d.mediator accept m6
		office finish m1; time pass 1h`, everydayRoutes)
}
