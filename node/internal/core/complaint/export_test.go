package complaint_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestAnExportLeavesOutTheWholeComplaintAndItsCopies(t *testing.T) {
	o := newOffice(t)
	o.NewEvent("duty", "路灯不亮")
	source, duplicate := o.ticket(report()), o.call()
	addition := intake.Addition{Key: "1", Step: intake.StepToldMore, Texts: []string{"他家还有家暴，孩子被打"}}
	if _, err := intake.Of(o.Matters).Add(t.Context(), o.Ledger.SystemCaller(fixture.Fengqiao), source, addition); err != nil {
		t.Fatal(err)
	}
	response := o.MustCreate("duty", "incident", "activate", values{"title": "寻找" + name, "plan": "general", "level": "3",
		"tasks/0/task": "沿岸搜寻", "tasks/0/units": []string{fixture.Village}})
	o.step("duty", response, "link", nil, values{"record": source.ID.String(), "relation": "follows"})
	o.merge(duplicate, source)
	o.step("officer", o.convert(source, "to_petition"), "register", values{"class": "accusation", "accused": []string{o.UserID("mayor")},
		"assigned": []string{o.UserID("officer"), o.UserID("leader")}}, nil)

	var plain, whole string
	for _, list := range o.System.Lists.Exports() {
		part, errPart := o.System.Lists.Export(t.Context(), list)
		all, errAll := o.System.Lists.ExportWithAccusations(t.Context(), list, "迁移")
		counted, err := o.System.Lists.CountAccusations(t.Context(), list)
		if err := errors.Join(errPart, errAll, err); err != nil {
			t.Fatal(err)
		}
		want := map[string]int{"event": 3, "petition": 1, "incident": 1}[list]
		if missing := len(all.Rows) - len(part.Rows); missing != want || part.LeftOut != want || counted != want {
			t.Errorf("%s lacks %d rows, and says %d and %d; want %d", list, missing, part.LeftOut, counted, want)
		}
		plain, whole = plain+fmt.Sprint(part.Rows), whole+fmt.Sprint(all.Rows)
	}
	for _, word := range []string{name, phone, "修路款", source.Number} {
		if strings.Contains(plain, word) || !strings.Contains(whole, word) {
			t.Errorf("%s is exported unasked, or missing when it is asked for", word)
		}
	}
	if !strings.Contains(plain, "路灯不亮") {
		t.Error("an ordinary matter is missing")
	}
}
