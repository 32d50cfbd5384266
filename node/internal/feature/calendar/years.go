package calendar

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/holidays"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

// CalendarYears lists the years that were imported.
func (b *Calendar) CalendarYears() api.CalendarList {
	p := b.app.Node.Policy()
	out := api.CalendarList{Items: []api.CalendarYear{}, Assumed: b.assumedYears()}
	for _, n := range slices.Sorted(maps.Keys(p.Years)) {
		y := p.Years[n]
		off, work := y.Counts()
		papers := y.Papers()
		if papers == nil {
			papers = []string{}
		}
		out.Items = append(out.Items, api.CalendarYear{Year: n, Off: off, Work: work, Days: y.Lines(), Papers: papers, KeptBy: b.keeperOf(n)})
	}
	shipped, err := b.shippedYears()
	if err != nil {
		b.app.Log.Error("the holidays of the release cannot be read", "err", err)
	}
	for _, y := range shipped {
		out.Shipped = append(out.Shipped, y.Number())
	}
	return out
}

// ImportCalendar brings a year's list of days off and make-up days, and
// derives every due time again.
func (b *Calendar) ImportCalendar(ctx context.Context, c policy.Caller, data []byte) error {
	if format, known := media.Detect(data).Format(); known {
		zh, en := format.Is()
		return &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: "other_format", Message: domain.Text{
			ZH: zh + "。放假安排要一年一个的 JSON 文件，含 year、papers 和 days",
			EN: en + ". The calendar takes one JSON file for each year, with year, papers and days.",
		}}}}
	}
	text, err := charset.Text(data)
	if err != nil {
		return &errs.InputError{
			Fields: []errs.FieldError{
				{
					Path: "file",
					Code: "bad_encoding",
					Message: domain.Text{
						ZH: "无法识别文件的文字编码，请另存为 UTF-8 后再导入",
						EN: "The text is in no known encoding. Save it as UTF-8 and import that.",
					},
				},
			},
		}
	}
	y, err := clock.ParseYear([]byte(text))
	if err == nil && len(y.Lines()) == 0 {
		return &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: "empty_year", Message: domain.Text{
			ZH: fmt.Sprintf(
				"%d 年的放假安排国务院还没有公布，文件里没有日期。公布后（一般在 11 月）再导入",
				y.Number(),
			), EN: fmt.Sprintf("The State Council has not published %d yet; the file has no days. "+
				"Import it when it has, usually in November.", y.Number())}}}}
	}
	if err != nil {
		return &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: "bad_calendar", Message: domain.Text{
			ZH: "不是可用的节假日文件：应为一年的 JSON，含 year、papers 和 days（日期、名称、是否放假）", EN: "Not a calendar file: " + err.Error()}}}}
	}
	c = c.One()
	if done, err := b.app.Commands.Repeats(c, calendarID(y.Number())); done || err != nil {
		return err
	}
	return b.storeYear(ctx, c, y)
}

// storeYear writes a year's calendar record, and derives every due time again.
func (b *Calendar) storeYear(ctx context.Context, c policy.Caller, y clock.Year) error {
	if err := b.checkYearIsOurs(y.Number()); err != nil {
		return err
	}
	err := b.app.Commands.ChangeDeadlines(func() (err error) {
		fields := map[string]any{"days": y.Lines(), "papers": y.Papers()}
		if _, known := b.app.Node.Policy().Years[y.Number()]; known {
			_, err = b.app.Commands.Step(ctx, c, calendarID(y.Number()), "amend", "", matter.Input{Fields: fields})
		} else {
			fields["year"] = int64(y.Number())
			_, err = b.app.Commands.CreateWith(ctx, c, calendarID(y.Number()), records.KindCalendar, "", matter.Input{Fields: fields}, nil)
		}
		return err
	})
	if err != nil {
		return err
	}
	return b.app.Audit.AuditCaller(
		c,
		audit.Entry{Action: "import_calendar", ObjectKind: records.KindCalendar, Object: strconv.Itoa(y.Number()), Result: "ok"},
	)
}

func calendarID(year int) envelope.RecordID {
	var id envelope.RecordID
	copy(id[:], fmt.Sprintf("calendar-%d", year))
	return id
}

// checkYearIsOurs refuses to change a year that another box of the county maintains.
func (b *Calendar) checkYearIsOurs(year int) error {
	r, err := b.app.Records.Record(calendarID(year))
	switch {
	case errors.Is(err, errs.ErrNotFound):
		return nil
	case err == nil && !b.app.Node.HoldsSeat(r.Custodian):
		return calendarElsewhere(b.app.Node.Policy().Name(r.Custodian))
	}
	return err
}

func calendarElsewhere(keeper string) error {
	return &policy.CountyError{Code: "calendar_elsewhere", Text: health.Say(
		"全县用同一份工作日历，由%s维护。请那里的系统管理员导入，本机随后自动更新",
		"The whole county uses one work calendar, which %s maintains. Ask the system administrator there; this box then follows", keeper)}
}

// keeperOf names the other office that maintains a year, or returns "".
func (b *Calendar) keeperOf(year int) string {
	p := b.app.Node.Policy()
	if keeper := p.KeeperOfYear(year); keeper != "" && !b.app.Node.HoldsSeat(keeper) {
		return p.Name(keeper)
	}
	return ""
}

// assumedYears returns this year and the next as deadlines count them, unless they were entered.
func (b *Calendar) assumedYears() (years []api.CalendarYear) {
	now, _ := b.app.Node.Now()
	this, _, _ := clock.DayOf(now).Date()
	for _, year := range []int{this, this + 1} {
		if _, known := b.app.Node.Policy().Years[year]; !known {
			days := holidays.Statutory(year)
			years = append(years, api.CalendarYear{Year: year, Off: len(days), Days: days, Papers: []string{}, KeptBy: b.keeperOf(year)})
		}
	}
	return years
}
