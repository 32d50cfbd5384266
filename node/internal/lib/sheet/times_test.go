package sheet

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestReadTime(t *testing.T) {
	const evening = "2026-12-25 20:00:00.000"
	for text, want := range map[string]string{
		"1798200000": evening, "1798200000000": evening, "1798200000000000": evening, "1798200000.25": "2026-12-25 20:00:00.250",
		"/Date(1798200000000+0800)/": evening,
		"20261225200000":             evening, "202612252000": evening, "20261225 200000": evening, "20261225T120000Z": evening,
		"20261225200000123": "2026-12-25 20:00:00.123", "19981225200000": "1998-12-25 20:00:00.000",
		"46381.8333333333": evening, "46381": "2026-12-25", "20261225": "2026-12-25", "２０２６／１２／２５": "2026-12-25",
		"2026-12-25 20:00:00.0": evening, "2026-12-25 20:00:00.000000": evening, "2026-12-25 20:00:00,5": "2026-12-25 20:00:00.500",
		"2026-12-25T12:00:00.000+0000": evening, "2026-12-25T12:00:00Z": evening, "2026-12-25 20:00:00+08": evening,
		"2026-12-25T20:00+08:00": evening, "2026-12-25T07:00:00-05:00": evening, "2026-12-25 07:00:00 -0500": evening,
		"2026-12-25 12:00:00 UTC": evening, "2026-12-25 20:00:00 GMT+8": evening, "2026-12-25 20:00:00 +0800 CST": evening,
		"2026-12-25T17:30:00+05:30": evening, "2026-12-25T20:00:00Z": "2026-12-26 04:00:00.000",
		"Fri Dec 25 20:00:00 CST 2026": evening, "Fri, 25 Dec 2026 12:00:00 GMT": evening, "Dec 25, 2026 8:00:00 PM": evening,
		"Fri Dec 25 2026 20:00:00 GMT+0800 (中国标准时间)": evening,
		"2026年12月25日 晚上8点":                           evening, "2026-12-25 00:00": "2026-12-25 00:00:00.000",

		"": "", "48小时": "", "01/02/2026": "", "12月25日": "", "13800001701": "", "20261325200000": "", "20261225250000": "",
		"2026-12-25 9:00-11:00": "", "2026-12-25 09:00:00-11:00": "", "2026-12-25 9:00-11": "", "2026-12-25 20:00+25:00": "",
		"Fri Dec 25 20:00:00 PST 2026": "",
	} {
		got := ""
		if read, ok := ReadTime(text); ok && read.Clock {
			got = read.At.Format(momentForm + ".000")
		} else if ok {
			got = read.At.Format(dayForm)
		}
		if got != want {
			t.Errorf("%q is read as %q, want %q", text, got, want)
		}
	}
}

func TestTimeOfKnowsItsTable(t *testing.T) {
	table := &Table{Above: []string{"2026年工单"}, date1904: true}
	for _, c := range []Cell{{Text: "12月25日"}, {Text: "44919", Kind: Number}} {
		if got, ok := table.TimeOf(c); !ok || got.At.Format(dayForm) != "2026-12-25" {
			t.Errorf("%s is read as %v", c.Text, got.At)
		}
	}
}

func TestReadClock(t *testing.T) {
	for _, text := range []string{"9:30", "09:30:00.0", "上午9点半", "093000", "0.395833333", "９：３０"} {
		if got, ok := ReadClock(text); !ok || got != 9*time.Hour+30*time.Minute {
			t.Errorf("%q is read as %v", text, got)
		}
	}
	for _, text := range []string{"", "9", "0.30", "253000", "9:00-11:00"} {
		if got, ok := ReadClock(text); ok {
			t.Errorf("%q is read as %v", text, got)
		}
	}
}

func TestATextOfSeveralLinesIsNoClock(t *testing.T) {
	if _, is := ReadClock("9:30\n到 10:30"); is {
		t.Error("it is read as a time of day")
	}
}

func TestUnixTimesAreReadAfter2033(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		later := time.Date(2043, time.September, 16, 2, 0, 0, 0, time.UTC)
		for _, now := range []time.Time{later.AddDate(-17, 0, 0), later} {
			time.Sleep(time.Until(now))
			for _, text := range []string{"2325981600", "2325981600000"} {
				if got, ok := ReadTime(text); ok != now.Equal(later) || ok && !got.At.Equal(later) {
					t.Errorf("in %d, %s is read as %v, %v", now.Year(), text, got.At, ok)
				}
			}
			for _, text := range []string{"2612250001", "2034061512"} {
				if got, ok := ReadTime(text); ok {
					t.Errorf("in %d, %s is read as %v", now.Year(), text, got.At)
				}
			}
		}
	})
}
