package papers

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

const (
	outageMatters = 600 // of lesser need on the sheet, nearest deadline first
	outageForms   = 4   // on a page, to fill in by hand
	byHand        = "＿＿＿＿＿＿＿＿"
)

// OutageSheet is what a shift works with when the screens are dark: who is on
// duty, what runs and who is out, all else that is open, whom to call, and forms
// for what comes in meanwhile. It is printed when a shift or a response begins
// and each hour while one runs; printing is logged.
func (b *Papers) OutageSheet(ctx context.Context, c policy.Caller) ([]byte, error) {
	out, err := b.outage(ctx, c)
	if err != nil {
		return nil, err
	}
	return out.Page()
}

// OutageFile is the same as a word-processing document.
func (b *Papers) OutageFile(ctx context.Context, c policy.Caller) ([]byte, error) {
	out, err := b.outage(ctx, c)
	if err != nil {
		return nil, err
	}
	return out.Word()
}

func (b *Papers) outage(ctx context.Context, c policy.Caller) (printing.Printout, error) {
	c.Lang = "zh"
	v := b.viewer(c)
	out := printing.Printout{Title: "应急通讯单", By: b.app.Directory.StaffName(c.User), At: records.ClockTime(v.view.Now), State: "现状以此时为准"}
	sheet := printing.Form{Title: out.Title, Organisation: v.view.Policy.Name(b.app.Node.Organisation())}
	for _, part := range []func(context.Context) ([]printing.Block, error){v.outageDuty, v.outageNow, v.outageRest,
		v.outageLog, v.outagePhones} {
		blocks, err := part(ctx)
		if err != nil {
			return out, err
		}
		sheet.Blocks = append(sheet.Blocks, blocks...)
	}
	out.Sheets = []printing.Form{sheet, v.blankForms(), v.blankForms()}
	err := b.app.Audit.AuditCaller(
		c,
		audit.Entry{Action: "print", ObjectKind: records.KindShift, Result: "ok", Details: map[string]string{"paper": "outage"}},
	)
	if err == nil {
		err = b.app.KV.Put(records.BucketBox, []byte(records.KeyOutage), binary.BigEndian.AppendUint64(nil, uint64(v.view.Now)), time.Time{})
	}
	if err = diskspace.AsFull(err); errors.Is(err, errs.ErrFull) {
		err = nil // the sheet is needed all the more
	}
	return out, err
}

func (v *viewer) outageDuty(context.Context) ([]printing.Block, error) {
	above := ""
	if o, ok := v.view.Policy.ByCode[v.app.Node.Organisation()]; ok {
		above = o.Parent
	}
	county := printing.Pair{
		Title: cmp.Or(v.view.Policy.Name(above), "上级") + "电话",
		Value: cmp.Or(v.app.Directory.UnitPhone(v.view.Policy, above), byHand+"（没有登记，请手写）"),
	}
	duty, err := roster.For(v.app, v.view).Now()
	if err != nil || duty.Shift == nil {
		return []printing.Block{{Kind: "text", Text: "现在没有排班。"}, {Kind: "pairs", Pairs: [][]printing.Pair{{county}}}}, err
	}
	call := func(u *api.User) string { return strings.TrimSpace(u.Name + " " + u.Phone) }
	names := make([]string, len(duty.Shift.Staff))
	for i := range duty.Shift.Staff {
		names[i] = call(&duty.Shift.Staff[i])
	}
	leader := ""
	if duty.Shift.Leader != nil {
		leader = call(duty.Shift.Leader)
	}
	return []printing.Block{{Kind: "pairs", Pairs: [][]printing.Pair{
		{{Title: "班次", Value: duty.Shift.Date + " " + duty.Shift.Slot}, {Title: "值班电话", Value: duty.Shift.Phone}},
		{{Title: "带班领导", Value: leader}, {Title: "值班人员", Value: strings.Join(names, "、")}},
		{county},
	}}}, nil
}

// outageNow has what runs, and who is out where since when.
func (v *viewer) outageNow(context.Context) ([]printing.Block, error) {
	situation, err := incident.For(v.app, v.view).Situation()
	if err != nil {
		return nil, err
	}
	summary, err := incident.For(v.app, v.view).Summary(situation)
	if err != nil {
		return nil, err
	}
	running, away := situation.Running, situation.Away
	now := printing.Block{Kind: "grid", Text: "一、正在处置", Head: []string{"事项", "地点和现场电话", "现由", "开始"}}
	var plans []printing.Block
	if len(summary.Lines) > 0 {
		plans = []printing.Block{{Kind: "text", Text: strings.Join(summary.Lines, "；") + "。"}}
	}
	for _, f := range running {
		name, err := v.view.CalledMatter(f)
		if err != nil {
			return nil, err
		}
		where, phone, err := v.onPaper(f)
		if err != nil {
			return nil, err
		}
		now.Rows = append(
			now.Rows,
			[]string{
				records.Numbered(name, f.Record.Number),
				strings.TrimSpace(where + " " + phone),
				v.view.HolderName(f.Def, f.Record),
				records.ShortClock(f.Record.CreatedAt),
			},
		)
		if f.Def.ID == records.KindIncident && situation.Own(f.Record) { // A township prints the tasks of its own.
			blocks, err := v.responseOnPaper(f)
			if err != nil {
				return nil, err
			}
			plans = append(plans, blocks...)
		}
	}
	errands, err := incident.For(v.app, v.view).Errands(away)
	if err != nil {
		return nil, err
	}
	out := printing.Block{Kind: "grid", Text: "二、外出人员", Head: []string{"单位和电话", "事项", "地点", "进展"}}
	for i, e := range errands {
		name, err := v.view.CalledMatter(away[i].Found)
		if err != nil {
			return nil, err
		}
		if e.Task != "" {
			name += "：" + e.Task
		}
		where, _, err := v.onPaper(away[i].Found)
		if err != nil {
			return nil, err
		}
		unit := []string{e.Unit}
		for _, c := range e.Contacts {
			unit = append(unit, strings.TrimPrefix(c.Name+" "+c.Phone, e.Unit+" "))
		}
		out.Rows = append(out.Rows, []string{strings.Join(unit, " "), name, where, progress(e)})
	}
	return slices.Concat(view.OrNone(now), plans, view.OrNone(out)), nil
}

// responseOnPaper has people, tasks and resources of a response.
func (v *viewer) responseOnPaper(f lookup.Found) ([]printing.Block, error) {
	p := filler{v: v, f: f}
	var known []string
	if commander := p.value("commander"); commander != "" {
		known = append(known, p.title("commander")+" "+commander)
	}
	if people := v.peopleCounted(f); people != "" {
		known = append(known, people)
	}
	there, err := incident.Of(v.app).StillThere(f.Record, incident.Latest)
	if p.keep(err); there.ZH != "" {
		known = append(known, there.ZH)
	}
	var out []printing.Block
	if len(known) > 0 {
		out = []printing.Block{{Kind: "text", Text: f.Record.Number + "：" + strings.Join(known, "，") + "。"}}
	}
	for _, group := range []struct {
		key, title string
		columns    []string
	}{{"tasks", "任务", []string{"task", "who", "units", "due_at", "done_at"}},
		{"resources", "资源", []string{"name", "place", "phone", "holds", "housed"}}} {
		columns := slices.DeleteFunc(group.columns, func(key string) bool { // one that began under an earlier version has fewer
			_, ok := f.Def.FieldAt(group.key + "/0/" + key)
			return !ok
		})
		for _, b := range p.group(group.key, columns) {
			b.Text = f.Record.Number + " " + group.title
			out = append(out, b)
		}
	}
	return out, p.err
}

// peopleCounted has the numbers of people that a response knows, and their time, as the screens have them.
func (v *viewer) peopleCounted(f lookup.Found) string {
	if !domain.IsResponse(f.Def) {
		return ""
	}
	counts := incident.For(v.app, v.view).CountsByOffice(f.Def, f.Record)
	var known []string
	for _, people := range counts.People {
		if people.N != nil {
			known = append(known, people.Title+" "+records.Itoa(*people.N)+" 人")
		}
	}
	if len(known) > 0 && counts.At > 0 {
		known = append(known, "截至 "+records.ClockTime(counts.At))
	}
	return strings.Join(known, "，")
}

// onPaper is where a matter is and whom to call there. Paper lies about, so of a
// restricted one it has the village alone.
func (v *viewer) onPaper(f lookup.Found) (where, phone string, err error) {
	where = v.view.Policy.Name(f.Record.Text(domain.FieldVillage))
	if domain.Restricted(f.Def, f.Record) {
		return where, "", nil
	}
	s, err := v.view.Scene(f)
	if err == nil && s == nil && f.Def.ID == records.KindIncident {
		place, err := v.view.Plain(f.Def, f.Record, "place")
		return strings.TrimSpace(where + " " + place), "", err
	}
	if err != nil || s == nil {
		return where, "", err
	}
	return s.Place, strings.TrimSpace(s.Name + " " + s.Phone), nil
}

// progress says how far a unit has got.
func progress(e api.Errand) string {
	out := records.ShortClock(e.SentAt) + " 派出"
	type word struct {
		at         int64
		done, open string
	}
	said := []word{{e.SignedAt, " 签收", "未签收"}, {e.ArrivedAt, " 到场", "未到场"}}
	if e.DepartedAt > 0 {
		said[0] = word{e.DepartedAt, " 出发", ""}
	}
	for _, step := range said {
		if step.at == 0 {
			return out + "，" + step.open
		}
		out += "，" + time.UnixMilli(step.at).In(records.Local).Format("15:04") + step.done
	}
	return out
}

// outageRest has all else that is open.
func (v *viewer) outageRest(ctx context.Context) ([]printing.Block, error) {
	open, err := v.app.Records.QueryAll(ctx, v.view.Caller, view.Query{Open: true},
		func(f lookup.Found) bool { return !status.Runs(f.Def, f.Record) })
	if err != nil {
		return nil, err
	}
	rows, err := v.view.Rows(open[:min(len(open), outageMatters)])
	grid := printing.Block{Kind: "grid", Text: "三、其他未办结事项（按时限）", Head: []string{"事项", "村社", "现由", "环节", "到期"}}
	for _, r := range rows {
		due := int64(0)
		if r.Clock != nil {
			due = r.Clock.DueAt
		}
		title, where := cmp.Or(r.Title, r.Heading), v.view.Policy.Name(r.Village)
		if r.Restricted { // paper lies about
			title, where = cmp.Or(r.TypeText, r.KindTitle), "—"
		}
		grid.Rows = append(
			grid.Rows,
			[]string{records.Numbered(title, r.Number), where, r.HolderName, r.StateTitle, records.ShortClock(due)},
		)
	}
	out := view.OrNone(grid)
	if left := len(open) - outageMatters; left > 0 {
		out = append(out, printing.Block{Kind: "text", Text: "另有 " + records.Itoa(int64(left)) + " 件时限较远，未列出。"})
	}
	return out, err
}

// outageLog has the lines of the log that somebody still has to act on.
func (v *viewer) outageLog(ctx context.Context) ([]printing.Block, error) {
	open, err := v.app.Records.QueryAll(
		ctx,
		v.view.Caller,
		view.Query{Kinds: []string{records.KindDutyLog}, Open: true},
		func(lookup.Found) bool { return true },
	)
	if err != nil || len(open) == 0 {
		return nil, err
	}
	rows, err := v.view.Rows(open)
	grid := printing.Block{Kind: "grid", Text: "四、未完的值班日志", Head: []string{"时间", "内容"}}
	for _, r := range rows {
		grid.Rows = append(grid.Rows, []string{records.ShortClock(r.CreatedAt), cmp.Or(r.Title, r.Heading)})
	}
	return []printing.Block{grid}, err
}

// outagePhones lists everybody who works on matters and has a number here,
// in the order of their names' sound.
func (v *viewer) outagePhones(context.Context) ([]printing.Block, error) {
	grid := printing.Block{Kind: "grid", Text: "五、联系电话", Head: []string{"姓名", "单位", "角色", "电话"}}
	type line struct {
		sound string
		cells []string
	}
	var lines []line
	for id, acc := range v.view.Policy.Accounts {
		business := domain.DoesCasework(acc.Grants)
		phone := ""
		if business && acc.InService() {
			phone = v.app.Directory.OfficePhone(id)
		}
		if phone == "" {
			continue
		}
		name := v.app.Directory.StaffName(id)
		sound, _ := catalog.SpellName(name)
		lines = append(lines, line{sound + name, []string{name, v.view.Policy.Name(acc.Home), v.view.Label("role", acc.Grants[0].Role), phone}})
	}
	slices.SortFunc(lines, func(a, b line) int { return strings.Compare(a.sound, b.sound) })
	for _, l := range lines {
		grid.Rows = append(grid.Rows, l.cells)
	}
	if len(grid.Rows) == 0 {
		return []printing.Block{{Kind: "heading", Text: grid.Text}, {Kind: "text", Text: "系统中没有登记电话，请附上纸质通讯录。"}}, nil
	}
	return []printing.Block{grid}, nil
}

// blankForms are for what comes in while the box is away; it is entered
// afterwards, and the number noted beside it.
func (v *viewer) blankForms() printing.Form {
	sheet := printing.Form{Title: "手工登记单（恢复后补录）", Organisation: v.view.Policy.Name(v.app.Node.Organisation())}
	for range outageForms {
		sheet.Blocks = append(sheet.Blocks, printing.Block{Kind: "pairs", Pairs: [][]printing.Pair{
			{
				{Title: "时间", Value: ""},
				{Title: "补录编号", Value: ""},
			}, {{Title: "反映人", Value: ""}, {Title: "电话", Value: ""}}, {{Title: "村（社区）", Value: ""}, {Title: "紧急程度", Value: "□一般 □紧急 □特急"}},
			{{Title: "内容", Value: "\n"}}, {{Title: "处理", Value: ""}},
		}})
	}
	return sheet
}
