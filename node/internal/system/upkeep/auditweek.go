package upkeep

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The weekly list has one line for each kind of unusual act. It names who did it in the order of their names, and compares
// a person with their own earlier weeks only. It is derived from the log whenever somebody reads it.

const (
	week = 7 * records.Day
	// Something is far more than usual if it is over usualFactor times the most of the usualWeeks before.
	usualWeeks  = 4
	usualFactor = 2
	mostNamed   = 8 // on a line
	longExport  = 1000
)

// AuditWeek is what was unusual from a Monday to a Sunday.
type AuditWeek struct {
	First    string        `json:"first"` // day
	Last     string        `json:"last"`
	Over     bool          `json:"over"`
	Lines    []UnusualLine `json:"lines"`
	Reviewed string        `json:"reviewed,omitempty"` // by whom and when
}

// UnusualLine is one kind of act.
type UnusualLine struct {
	Text   string        `json:"text"`
	Action string        `json:"action,omitempty"` // by which the audit shows these entries, if one action has them all
	By     []UnusualDoer `json:"by"`
	Others int           `json:"others,omitempty"` // how many more did it
}

// UnusualDoer is a person, or else an address, a user name that was tried, or a box.
type UnusualDoer struct {
	Actor string `json:"actor,omitempty"`
	Name  string `json:"name"`
	Count int    `json:"count"`
}

// WeekReview names a week by any of its days.
type WeekReview struct {
	Box string `json:"box,omitempty" maxLength:"100"`
	Day string `json:"day" required:"true" maxLength:"10"`
}

// unusualRule counts one kind of act for each who did it.
type unusualRule struct {
	text   domain.Text
	action string
	least  int
	// compared asks that the count is also far more than usual.
	compared bool
	// thing returns what an entry adds, and "" for an entry of another kind. Equal things count once.
	thing func(audit.Entry) string
}

func eachEntry(counts func(audit.Entry) bool) func(audit.Entry) string {
	return func(e audit.Entry) string { return onlyIf(counts(e), strconv.FormatUint(e.Seq, 10)) }
}

func onlyIf(condition bool, thing string) string {
	if condition {
		return thing
	}
	return ""
}

func isAction(actions ...string) func(audit.Entry) bool {
	return func(e audit.Entry) bool { return slices.Contains(actions, e.Action) }
}

// isOrdinaryReveal leaves out what an emergency's page shows unasked, which has no address. Anybody can give that reason.
func isOrdinaryReveal(e audit.Entry) bool {
	return e.Action == "reveal" && (e.Reason != records.UrgencyEmergency || e.Address != "")
}

var (
	isSearch = isAction("search_words", "search_phone", "search_idcard", "search_form")
	isTaking = isAction("export", "print", "handoff_package", "outbox_file")
)

// atNight leaves out the desk, whose work the night is, and programs, which have no role.
func atNight(e audit.Entry) bool {
	hour := time.UnixMilli(e.At).In(records.Local).Hour()
	usual := e.Role == domain.RoleDutyOfficer || e.Role == "" && e.Actor != ""
	return (hour >= 23 || hour < 5) && !usual && (isOrdinaryReveal(e) || isSearch(e) || isTaking(e))
}

func isBulkExport(e audit.Entry) bool {
	rows, _ := strconv.Atoi(e.Details["rows"]) // A report has none.
	return e.Action == "export" && e.Details["paper"] == "" && (e.Details["masked"] != "true" || rows >= longExport)
}

var unusualRules = []unusualRule{
	{text: domain.Text{ZH: "连续查看个人信息，被限速（次）", EN: "Times slowed for reading personal data in bulk"},
		action: "reveal_slowed", least: 1, thing: eachEntry(isAction("reveal_slowed"))},
	{text: domain.Text{ZH: "查看个人信息的事项远多于本人平时（件）", EN: "Personal data read of far more matters than they usually do"},
		action: "reveal", least: 20, compared: true, thing: func(e audit.Entry) string { return onlyIf(isOrdinaryReveal(e), e.Object) }},
	{text: domain.Text{ZH: "打开的事项远多于本人平时（件）", EN: "Far more matters opened than they usually do"},
		action: "open_matter", least: 150, compared: true,
		thing: func(e audit.Entry) string { return onlyIf(e.Action == "open_matter", e.Object) }},
	{text: domain.Text{ZH: "检索的姓名、号码等远多于本人平时（个）", EN: "Far more names, numbers or words searched for than they usually do"},
		least: 50, compared: true, thing: func(e audit.Entry) string { return onlyIf(isSearch(e), e.Details[audit.DetailTerms]) }},
	{text: domain.Text{ZH: "打印、导出远多于本人平时（次）", EN: "Far more prints and exports than they usually make"},
		least: 20, compared: true, thing: eachEntry(isTaking)},
	{text: domain.Text{ZH: "导出未遮盖的数据，或一次导出 1,000 行以上（次）", EN: "Exports with full values, or of 1,000 rows or more"},
		action: "export", least: 1, thing: eachEntry(isBulkExport)},
	{text: domain.Text{ZH: "值班员以外的人在 23 点至 5 点检索、查看个人信息或导出（次）",
		EN: "Searches, reveals and exports between 23:00 and 05:00, other than by duty officers"}, least: 3, thing: eachEntry(atNight)},
	{text: domain.Text{ZH: "多次登录失败或请求被拒绝（次）", EN: "Many failed sign-ins or refused requests"}, least: 10,
		thing: eachEntry(func(e audit.Entry) bool {
			return e.Action == "refused" || e.Result == "failed" && e.Action == "sign_in"
		})},
	{text: domain.Text{ZH: "应急登录，或在终端上以他人身份操作（次）", EN: "Emergency sign-ins, or commands in somebody's name"},
		least: 1, thing: eachEntry(isAction("break_glass", "act_as"))},
	{text: domain.Text{ZH: "日志服务器的设置有改动，或某台机器的审计日志回退（次）", EN: "The syslog server was changed, or a box's audit log went back"},
		least: 1, thing: eachEntry(isAction("audit_syslog", "audit_syslog_off", "audit_went_back"))},
}

// doer has an actor, or what else the entry says of who acted.
type doer struct{ actor, other string }

func doerOf(e audit.Entry) doer {
	if e.Actor != "" {
		return doer{actor: e.Actor}
	}
	return doer{other: cmp.Or(e.Details["username"], e.Address, e.Organisation)}
}

// weeklyThings has a doer's things in the week of the list, and in each week before it.
type weeklyThings [1 + usualWeeks]map[string]bool

func (w *weeklyThings) unusual(rule unusualRule) bool {
	n := len(w[0])
	asUsual := func(earlier map[string]bool) bool { return n <= usualFactor*len(earlier) }
	return n >= rule.least && !(rule.compared && slices.ContainsFunc(w[1:], asUsual))
}

func unusualLines(ctx context.Context, v *view.Viewer, log *audit.Log, monday time.Time) ([]UnusualLine, error) {
	counted := make([]map[doer]*weeklyThings, len(unusualRules))
	for i := range counted {
		counted[i] = map[doer]*weeklyThings{}
	}
	end := monday.Add(week).UnixMilli()
	err := log.Each(ctx, audit.Filter{From: monday.Add(-usualWeeks * week).UnixMilli(), To: end}, func(e audit.Entry) error {
		ago, who := (end-1-e.At)/week.Milliseconds(), doerOf(e)
		for i, rule := range unusualRules {
			thing := rule.thing(e)
			if thing == "" || ago > 0 && !rule.compared {
				continue
			}
			things := cmp.Or(counted[i][who], &weeklyThings{})
			if counted[i][who] = things; things[ago] == nil {
				things[ago] = map[string]bool{}
			}
			things[ago][thing] = true
		}
		return nil
	})
	lines := []UnusualLine{}
	for i, rule := range unusualRules {
		var by []UnusualDoer
		for who, things := range counted[i] {
			if things.unusual(rule) {
				by = append(by, UnusualDoer{Actor: who.actor, Name: who.name(v), Count: len(things[0])})
			}
		}
		slices.SortFunc(by, func(x, y UnusualDoer) int {
			return cmp.Or(strings.Compare(x.Name, y.Name), strings.Compare(x.Actor, y.Actor))
		})
		if named := min(len(by), mostNamed); named > 0 {
			lines = append(lines, UnusualLine{Text: rule.text.In(v.Lang), Action: rule.action, By: by[:named], Others: len(by) - named})
		}
	}
	return lines, err
}

func (d doer) name(v *view.Viewer) string {
	switch {
	case d.actor != "":
		return actorName(v, d.actor)
	case d.other == records.Terminal:
		return v.Say("现场终端", "the box's terminal")
	}
	return v.Policy.Name(d.other)
}

// mondayOf returns the start of the week of a day, or of today.
func mondayOf(v *view.Viewer, day string) (time.Time, error) {
	today := time.UnixMilli(v.Now).In(records.Local).Format(time.DateOnly)
	t, err := time.ParseInLocation(time.DateOnly, cmp.Or(day, today), records.Local)
	if err != nil || t.Year() < 2000 {
		return t, errs.Wrong("day", "bad_date", "日期请写成 2026-03-02 的样子", "Write the day as 2026-03-02.")
	}
	return t.AddDate(0, 0, -(int(t.Weekday())+6)%7), nil
}

func (b *Upkeep) showWeek(c *route.Call, _ route.None) (AuditWeek, error) {
	return b.auditWeek(c.Context, b.Views.For(c.Caller), c.Query("box"), c.Query("day"))
}

func (b *Upkeep) auditWeek(ctx context.Context, v *view.Viewer, box, day string) (out AuditWeek, err error) {
	monday, err := mondayOf(v, day)
	if err != nil {
		return out, err
	}
	log, err := b.auditOf(box)
	if err != nil {
		return out, err
	}
	end := monday.Add(week).UnixMilli()
	out = AuditWeek{First: monday.Format(time.DateOnly), Last: monday.AddDate(0, 0, 6).Format(time.DateOnly), Over: v.Now >= end}
	if out.Lines, err = unusualLines(ctx, v, log, monday); err != nil {
		return out, err
	}
	reviews := audit.Filter{Action: "audit_reviewed", Object: b.reviewedAs(box), From: end}
	err = b.Ledger.Storage.Audit.Each(ctx, reviews, func(e audit.Entry) error {
		if who, when := actorName(v, e.Actor), records.ClockTime(e.At); e.Details["week"] == out.First {
			out.Reviewed = v.Say(fmt.Sprintf("%s 于 %s 已阅", who, when), fmt.Sprintf("Reviewed by %s on %s", who, when))
		}
		return nil
	})
	return out, err
}

// reviewedAs is the object of a review: this organisation, or the box that a copy is of.
func (b *Upkeep) reviewedAs(box string) string {
	_, origin, _ := strings.Cut(box, "-")
	return cmp.Or(origin, b.Ledger.Organisation())
}

func (b *Upkeep) reviewWeek(c *route.Call, in WeekReview) (AuditWeek, error) {
	v := b.Views.For(c.Caller)
	shown, err := b.auditWeek(c.Context, v, in.Box, in.Day)
	if err != nil {
		return shown, err
	}
	if !shown.Over {
		return shown, errs.Wrong("day", "week_runs", "这一周还没有结束", "This week is not over yet.")
	}
	err = b.Ledger.AuditCaller(c.Caller, audit.Entry{Action: "audit_reviewed", Object: b.reviewedAs(in.Box), Result: "ok",
		Address: c.Address(),
		Details: map[string]string{"week": shown.First}})
	if err != nil {
		return shown, err
	}
	return b.auditWeek(c.Context, v, in.Box, in.Day)
}
