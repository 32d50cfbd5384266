package clock

import "testing"

func TestPublishedYears(t *testing.T) {
	years, err := Published()
	if err != nil {
		t.Fatal(err)
	}
	counts := map[int][2]int{2025: {28, 5}, 2026: {33, 6}, 2027: {29, 5}}
	for _, year := range years {
		if off, work := year.Counts(); counts[year.Number()] != [2]int{off, work} {
			t.Errorf("%d has %d days off and %d make-up days", year.Number(), off, work)
		}
		for day, special := range year.days {
			if !special.off && NewCalendar(nil, OfficeHours).Works(day) {
				t.Errorf("the make-up day %s is no weekend day", day)
			}
		}
	}
	calendar := NewCalendar(years, OfficeHours)
	for date, works := range map[string]bool{
		"2025-10-08": false, "2026-02-14": true, "2026-02-23": false, "2026-02-24": true,
		"2027-01-01": false, "2027-02-12": false, "2027-02-14": true,
	} {
		if day, err := ParseDay(date); err != nil || calendar.Works(day) != works {
			t.Errorf("%s: worked is not %v: %v", date, works, err)
		}
	}
}
