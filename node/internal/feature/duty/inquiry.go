package duty

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

// Hours are looked into: all that happened, or only what is grave, or only one
// matter.
type Hours struct {
	From, To int64
	Grave    bool
	Record   string
}

// mostMoments bounds the timeline on the screen and on paper. The workbook has all of it.
var mostMoments = 5000

// Inquire gives the timeline for those who ask why: it also tells who opened an
// emergency, and what those who decided had before them.
func (b *Duty) Inquire(ctx context.Context, c policy.Caller, asked Hours) (api.Timeline, error) {
	t, err := b.inquire(ctx, c, asked)
	return shortened(t, mostMoments), err
}

// shortened leaves out the oldest ordinary moments, and grave ones only when no others are left.
func shortened(t api.Timeline, most int) api.Timeline {
	over := len(t.Items) - most
	t.More = over > 0
	t.Items = slices.DeleteFunc(t.Items, func(m api.Moment) bool {
		if m.Grave || over <= 0 {
			return false
		}
		over--
		return true
	})
	t.Items = t.Items[max(over, 0):]
	return t
}

func (b *Duty) inquire(ctx context.Context, c policy.Caller, asked Hours) (api.Timeline, error) {
	v := b.viewer(c)
	from, to := v.period(asked.From, asked.To)
	var err error
	if v.opened, err = b.app.Audit.Openings(ctx, from, to); err != nil {
		return api.Timeline{}, err
	}
	every := func(lookup.Found) bool { return true }
	if v.responses, err = b.app.Records.QueryAll(ctx, c, view.Query{Kinds: []string{records.KindIncident}}, every); err != nil {
		return api.Timeline{}, err
	}
	kinds, others := append(v.view.Policy.MatterKinds(), besideMatters...), slices.Sorted(maps.Keys(v.opened))
	if asked.Record != "" { // Its alarms are records of their own.
		kinds, others = []string{records.KindAlarm}, []string{asked.Record}
	}
	t, err := v.timeline(ctx, activeIndex, kinds, from, to, others...)
	t.Items = slices.DeleteFunc(t.Items, func(m api.Moment) bool {
		return asked.Grave && !m.Grave || asked.Record != "" && m.Record != asked.Record
	})
	return t, err
}

// openings tells when each person first had a matter open.
func (v *viewer) openings(f lookup.Found) (out []api.Moment, err error) {
	seen := map[envelope.RecordID]bool{}
	for _, o := range v.opened[f.Record.ID.String()] {
		if seen[o.User] {
			continue
		}
		seen[o.User] = true
		m := api.Moment{At: o.At, Record: f.Record.ID.String(), Kind: f.Def.ID, Number: f.Record.Number, Grave: true, Opened: true,
			Title: v.view.Say("打开查看", "Opened"), By: v.view.AccountName(o.User.String()), Office: v.view.Policy.Name(v.homeOf(o.User))}
		if m.Matter, err = v.view.CalledMatter(f); err != nil {
			return nil, err
		}
		out = append(out, m)
	}
	return out, nil
}

// eachUntold visits those of some records that the reader may see and that have not been told of yet.
func (v *viewer) eachUntold(ids []string, told map[string]bool, visit func(lookup.Found) error) error {
	for _, record := range ids {
		id, err := envelope.ParseRecordID(record)
		if err != nil || told[record] {
			continue
		}
		f, err := v.view.Read(id)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err == nil {
			err = visit(f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// toldBy names the units that a step sent a matter to, or told of it.
func (v *viewer) toldBy(e domain.Entry) string {
	names := []string{}
	targets, _ := e.Inputs["targets"].([]string)
	for _, code := range append([]string{e.Target}, targets...) {
		if _, unit := v.view.Policy.ByCode[code]; unit && !slices.Contains(names, v.view.Policy.Name(code)) {
			names = append(names, v.view.Policy.Name(code))
		}
	}
	return strings.Join(names, "、")
}

// decisions change what is done; other steps tell of it.
var decisions = []domain.Effect{
	domain.Move,
	domain.Instruct,
	domain.AskAssist,
	domain.CopyTo,
	domain.OfferTo,
	domain.MergeInto,
	domain.Urge,
}

// picture is what somebody had before them who decided: the newest change that
// they had seen, and the five numbers as they stood.
func (v *viewer) picture(m *api.Moment, f lookup.Found, e domain.Entry) {
	if v.opened == nil || !m.Grave || f.Def.ID == records.KindAlarm ||
		!slices.Contains(decisions, e.Effect) || e.Actor.Role == domain.RoleBox {
		return
	}
	m.Decided = true
	for _, own := range records.AllEntries(f.Record) { // who worked on it knew it so far
		if own.Actor.User == e.Actor.User && own.Op != e.Op && own.At <= e.At {
			m.SawAt = own.At
		}
	}
	for _, o := range v.opened[f.Record.ID.String()] {
		if o.User == e.Actor.User && o.At <= e.At {
			m.SawAt = max(m.SawAt, o.Newest)
		}
	}
	if at := slices.IndexFunc(v.responses, func(r lookup.Found) bool {
		return r.Record.ID == f.Record.ID || r.Record.Custodian == f.Record.Custodian && f.Def.ID != records.KindIncident && ranAt(r, e.At)
	}); at >= 0 {
		people := incident.For(v.app, v.view).People(v.responses[at].Def, records.AsOf(v.responses[at].Record, e.At-1))
		m.People = slices.DeleteFunc(people, func(p api.PeopleCount) bool { return p.N == nil })
	}
}

var nightHead = []string{"时间", "补记于", "事项", "地点", "经过", "谁", "单位", "内容", "当时所见"}

// nightRow writes a moment for paper and workbook.
func nightRow(m api.Moment) []string {
	happened, written := m.At, ""
	if m.HappenedAt != 0 {
		happened, written = m.HappenedAt, records.ClockTime(m.At)
	}
	return []string{
		records.ClockTime(happened),
		written,
		records.Numbered(m.Matter, m.Number),
		m.PlaceName,
		m.Title,
		m.By,
		m.Office,
		m.Text,
		sawText(m),
	}
}

// sawText says in words which picture a decision was taken on.
func sawText(m api.Moment) string {
	if !m.Decided {
		return ""
	}
	parts := []string{"没有先打开这件事"}
	if m.SawAt != 0 {
		parts[0] = records.ShortClock(m.SawAt) + " 的情况"
	}
	for _, p := range m.People {
		parts = append(parts, p.Title+" "+records.Itoa(*p.N))
	}
	return strings.Join(parts, "，")
}

// NightPaper prints the hours that were asked for; printing is logged.
func (b *Duty) NightPaper(ctx context.Context, c policy.Caller, asked Hours) ([]byte, error) {
	c.Lang = "zh"
	t, err := b.Inquire(ctx, c, asked)
	if err != nil {
		return nil, err
	}
	grid := printing.Block{
		Kind: "grid",
		Text: records.ClockTime(t.From) + " 至 " + records.ClockTime(t.To),
		Head: []string{"时间", "事项", "经过", "当时所见"},
	}
	for _, m := range t.Items {
		at := records.ShortClock(m.At)
		if m.HappenedAt != 0 {
			at = records.ShortClock(m.HappenedAt) + "（" + at + " 补记）"
		}
		said := m.Title + "（" + strings.TrimSpace(m.Office+" "+m.By) + "）"
		if m.Text != "" {
			said += "：" + m.Text
		}
		grid.Rows = append(grid.Rows, []string{at, records.Numbered(m.Matter, m.Number), said, sawText(m)})
	}
	blocks := view.OrNone(grid)
	if t.More {
		blocks = slices.Insert(blocks, 0, printing.Block{Kind: "text", Text: "本纪事不全：记录太多，只印出 " + records.Itoa(int64(len(t.Items))) +
			" 条，先略去的是一般事项较早的记录。请缩短时间，或导出完整的表格。"})
	}
	now, _ := b.app.Node.Now()
	out := printing.Printout{Title: "值班纪事", By: b.app.Directory.StaffName(c.User), At: records.ClockTime(now), State: "现状以此时为准"}
	out.Sheets = []printing.Form{{Title: out.Title, Organisation: b.app.Node.Policy().Name(b.app.Node.Organisation()), Blocks: blocks}}
	if err := b.noteNight(c, "print"); err != nil {
		return nil, err
	}
	return out.Page()
}

// NightSheet writes all moments of the hours as a workbook.
func (b *Duty) NightSheet(ctx context.Context, w io.Writer, c policy.Caller, asked Hours) error {
	c.Lang = "zh"
	t, err := b.inquire(ctx, c, asked)
	if err != nil {
		return err
	}
	if err := b.noteNight(c, "export"); err != nil {
		return err
	}
	return sheet.WriteXLSX(w, "值班纪事", nightHead, func(yield func([]sheet.Cell, error) bool) {
		for _, m := range t.Items {
			var cells []sheet.Cell
			for _, text := range nightRow(m) {
				cells = append(cells, sheet.Cell{Text: text})
			}
			if !yield(cells, nil) {
				return
			}
		}
	})
}

func (b *Duty) noteNight(c policy.Caller, action string) error {
	return b.app.Audit.AuditCaller(c, audit.Entry{Action: action, ObjectKind: records.KindShift, Result: "ok",
		Details: map[string]string{"paper": "timeline"}})
}
