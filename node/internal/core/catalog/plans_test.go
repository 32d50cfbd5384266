package catalog

import "testing"

// TestPlans: every plan that can be chosen has actions at every level, each
// with a time.
func TestPlans(t *testing.T) {
	list, err := Plans()
	if err != nil {
		t.Fatal(err)
	}
	table, _ := load(t).Table("incident_plan")
	if len(list) != len(table.Rows()) {
		t.Errorf("%d plans for %d codes", len(list), len(table.Rows()))
	}
	for _, p := range list {
		if _, ok := table.Code(p.ID); !ok {
			t.Errorf("%s cannot be chosen", p.ID)
		}
		lowest := 0
		for _, a := range p.Actions {
			if a.Task == "" || a.Who == "" || a.Within <= 0 || a.From < 1 || a.From > 4 {
				t.Errorf("%s: %+v", p.ID, a)
			}
			if a.From == 4 {
				lowest++
			}
		}
		if lowest == 0 {
			t.Errorf("%s has nothing to do at the lowest level", p.ID)
		}
	}
}
