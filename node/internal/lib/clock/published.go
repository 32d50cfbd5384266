package clock

// holiday is one item of the State Council's yearly notice: the days off, and the weekend days that are worked for them.
type holiday struct {
	name, first, last string
	worked            []string
}

// notices are the arrangements that the State Council had published when this release was made.
var notices = []struct {
	year     int
	source   string
	holidays []holiday
}{
	{2025, "https://www.gov.cn/zhengce/zhengceku/202411/content_6986383.htm", []holiday{
		{"元旦", "2025-01-01", "2025-01-01", nil},
		{"春节", "2025-01-28", "2025-02-04", []string{"2025-01-26", "2025-02-08"}},
		{"清明节", "2025-04-04", "2025-04-06", nil},
		{"劳动节", "2025-05-01", "2025-05-05", []string{"2025-04-27"}},
		{"端午节", "2025-05-31", "2025-06-02", nil},
		{"国庆节、中秋节", "2025-10-01", "2025-10-08", []string{"2025-09-28", "2025-10-11"}},
	}},
	{2026, "https://www.gov.cn/zhengce/zhengceku/202511/content_7047091.htm", []holiday{
		{"元旦", "2026-01-01", "2026-01-03", []string{"2026-01-04"}},
		{"春节", "2026-02-15", "2026-02-23", []string{"2026-02-14", "2026-02-28"}},
		{"清明节", "2026-04-04", "2026-04-06", nil},
		{"劳动节", "2026-05-01", "2026-05-05", []string{"2026-05-09"}},
		{"端午节", "2026-06-19", "2026-06-21", nil},
		{"中秋节", "2026-09-25", "2026-09-27", nil},
		{"国庆节", "2026-10-01", "2026-10-07", []string{"2026-09-20", "2026-10-10"}},
	}},
	{2027, "国办发明电〔2026〕10号", []holiday{
		{"元旦", "2027-01-01", "2027-01-03", nil},
		{"春节", "2027-02-05", "2027-02-13", []string{"2027-01-31", "2027-02-14"}},
		{"清明节", "2027-04-03", "2027-04-05", nil},
		{"劳动节", "2027-05-01", "2027-05-05", []string{"2027-05-08"}},
		{"端午节", "2027-06-09", "2027-06-09", nil},
		{"中秋节", "2027-09-15", "2027-09-15", nil},
		{"国庆节", "2027-10-01", "2027-10-07", []string{"2027-09-26", "2027-10-09"}},
	}},
}

// Published returns the years that ship with the release, oldest first. They count only once a box has
// stored them as calendar records, so that boxes of different releases compute the same deadlines.
func Published() ([]Year, error) {
	var years []Year
	for _, notice := range notices {
		var lines []string
		for _, h := range notice.holidays {
			first, err := ParseDay(h.first)
			if err != nil {
				return nil, err
			}
			for d := first; d.String() <= h.last; d++ {
				lines = append(lines, d.String()+" off "+h.name)
			}
			for _, date := range h.worked {
				lines = append(lines, date+" work "+h.name)
			}
		}
		year, err := ParseLines(notice.year, lines, []string{notice.source})
		if err != nil {
			return nil, err
		}
		years = append(years, year)
	}
	return years, nil
}
