package node_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/feature/assessment"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestATownshipObjectsWhileItIsCutOff: the county's scheme and figures reach a township,
// its objection waits for the line, and both read the same frozen result.
//
//test:long
func TestATownshipObjectsWhileItIsCutOff(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	people := map[*countyBox]service.Caller{
		county: county.person(t, "xianji", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode}),
		a:      a.person(t, "zhenzhang", domain.Grant{Role: domain.RoleLeader, Organisation: townA}),
	}
	system := county.person(t, "xitong", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: countyCode})
	federate(t, county, a)
	a.report(t, "路灯")
	converge(t, time.Minute, county, a)
	params := map[string]string{"figure": "mine"}
	try := func(b *countyBox, operation string, in, out any) error {
		return b.Box.Call(t.Context(), people[b], operation, params, in, out)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	own := figures.OwnFigures{Text: "figures: [{id: mine, title: {zh: 甲}, says: {zh: 甲}, at: open}]"}
	must(county.Box.Call(t.Context(), system, "adoptFigures", nil, own, nil))
	until(t, "the township does not count the county's figure", func() bool {
		var got figures.FigureParts
		return try(a, "getFigure", nil, &got) == nil && got.Total.N == 1
	})

	var list assessment.AssessmentList
	var head assessment.AssessmentHead
	must(try(county, "listAssessments", nil, &list))
	list.Model.Level = domain.LevelTownship
	must(try(county, "issueAssessment", assessment.SchemeInput{Scheme: list.Model}, &head))
	params["id"] = head.ID
	say := func(b *countyBox, what string, amount int64, answers string) error {
		in := assessment.AssessmentInput{What: what, Unit: townA, Rule: 8, Amount: amount, Words: "值班抽查", Answers: answers}
		return try(b, "enterInAssessment", in, nil)
	}
	var seen assessment.Assessment
	sees := func(b *countyBox, entries int, points int64, frozen bool) {
		t.Helper()
		until(t, fmt.Sprint("no ", entries, " entries and ", points, " points"), func() bool {
			return try(b, "getAssessment", nil, &seen) == nil && len(seen.Entries) == entries && seen.Result.Scores[0].Points == points &&
				seen.Frozen == frozen
		})
	}
	must(say(county, "points", -500, ""))
	sees(a, 1, 95_00, false)
	if err := say(a, "points", 500, ""); !errors.Is(err, service.ErrForbidden) || len(seen.Result.Scores) != 1 {
		t.Errorf("a township scores itself (%v), or sees %d", err, len(seen.Result.Scores))
	}
	a.line.set(true)
	must(say(a, "objection", 0, ""))
	sees(a, 2, 95_00, false)
	a.line.set(false)
	sees(county, 2, 95_00, false)
	if err := try(county, "freezeAssessment", nil, nil); !fixture.RefusedAs(err, "version: refused") {
		t.Errorf("frozen while an objection waits: %v", err)
	}
	must(say(county, "upheld", 300, seen.Entries[1].ID))
	if err := say(county, "upheld", 100, seen.Entries[1].ID); !errors.Is(err, errs.ErrState) {
		t.Errorf("decided twice: %v", err)
	}
	must(try(county, "freezeAssessment", nil, nil))
	sees(a, 3, 98_00, true)
	if err := say(county, "points", -100, ""); !fixture.RefusedAs(err, "what: frozen") {
		t.Errorf("points after the freeze: %v", err)
	}
}
