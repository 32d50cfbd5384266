package tickets

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file gives the tickets of one source to the importer, for its trial.

const kindTickets = "tickets"

type feed struct {
	tickets  *Tickets
	system   *integration.System
	lang     string
	isSample bool     // Its commit only saves what was said.
	waiting  *waiting // nil unless its rows came from a folder
}

func (b *Tickets) hotlineFeed(c policy.Caller) (app.Feed, error) {
	s, err := b.hotlineOf(b.app.Node.Policy().HomeOf(c, b.app.Node.Organisation()))
	return &feed{tickets: b, system: s, lang: c.Lang}, err
}

func (b *Tickets) tryFile(c integration.Call, data []byte) (api.Import, error) {
	if !c.System.Can(integration.Tickets) || c.System.Revoked {
		return api.Import{}, errs.ErrForbidden
	}
	f := &feed{tickets: b, system: c.System, lang: c.Caller.Lang}
	return b.app.Imports.Try(c.Caller, kindTickets, f, app.FeedFile{Name: c.Query("name"), Data: data})
}

func (f *feed) Columns() ([]sheet.Field, map[string]string) {
	return sheetFields(f.system), namedColumns(f.system)
}

func (f *feed) Reader(table *sheet.Table, m sheet.Mapping, said app.Said) (func(sheet.Row) (app.FeedRow, error), error) {
	r := f.tickets.readerFor(withSaid(f.system, said))
	l, err := r.layoutOf(part{table: table}, m)
	return func(row sheet.Row) (app.FeedRow, error) {
		t := r.ticketOf(l, row)
		out := app.FeedRow{Value: t, Doubts: slices.Clone(t.warnings), Cells: make([]string, len(m)), Times: make([]int64, len(m))}
		if t.wrong != nil && !f.isSample {
			out.Errors = append(out.Errors, t.wrong)
		} else if !f.isSample {
			id, _, err := f.tickets.matterOf(f.system, t)
			known, failed := f.tickets.integrations.Find(id)
			if err := errors.Join(err, failed); err != nil {
				return out, err
			}
			out.Known = known != nil
		}
		if !out.Known { // The times that are shown are those that are stored, however late the commit comes.
			t.begin(r.now.UnixMilli(), r.calendar)
			t.period, t.at = period{}, min(t.at, r.now.UnixMilli())
		}
		f.showCells(l, row, t, &out)
		f.showDoubts(r, l, t, &out)
		return out, nil
	}, err
}

// showCells says what a ticket makes of each column. What no field takes goes into its note as it is written.
func (f *feed) showCells(l layout, row sheet.Row, t *ticket, out *app.FeedRow) {
	p, times := f.tickets.app.Node.Policy(), map[string]int64{keyAt: t.at, keyDue: t.due}
	stored := maps.Clone(t.text)
	stored[keyUrgency], stored[keyState], stored[keyVillage] = f.titleOf(keyUrgency, t.level), f.titleOf(keyState, t.state), p.Name(t.village)
	stored["confidential"] = map[bool]domain.Text{true: text("保密", "Confidential"), false: text("不保密", "Open")}[t.confidential()].In(f.lang)
	if phone := domain.NormalPhone(t.text["phone"]); domain.ValidPhone(phone) {
		stored["phone"] = phone
	}
	if t.text[keyContent] != "" {
		_, values := t.fields(f.system)
		stored["title"], _ = values["title"].(string)
	}
	for i, key := range l.keys {
		switch at := times[key]; {
		case at != 0:
			out.Cells[i], out.Times[i] = strings.TrimSuffix(time.UnixMilli(at).In(records.Local).Format(time.DateTime), ":00"), at
		case isTime(key):
		case key == "" || key == keyNote || key == keyIgnore || t.heading[key] != l.names[i] && t.heading[key] != "":
			out.Cells[i] = sheet.Unwrapped(row.Cells[i].Display())
		default:
			out.Cells[i] = stored[key]
		}
	}
	for _, key := range []string{"title", keyVillage} {
		if stored[key] != "" && !slices.Contains(l.keys, key) {
			out.Added = append(out.Added, titleOf(key).In(f.lang)+"："+stored[key])
		}
	}
	if t.tenant != f.system.Tenant {
		out.Added = append(out.Added, health.Say("转给%s", "Goes to %s", p.Name(t.tenant)).In(f.lang))
	}
}

func (f *feed) showDoubts(r *reader, l layout, t *ticket, out *app.FeedRow) {
	mark := func(key string, why domain.Text) {
		out.Doubts = append(out.Doubts, &sheet.CellError{Column: slices.Index(l.names, cmp.Or(t.heading[key], key)) + 1, Message: why})
	}
	for _, d := range t.doubts {
		isVeiled := f.isSample && strings.Contains(d.Word, "...") // NFKC has made dots of the mark.
		if d.Kind != doubtColumn && !isVeiled {
			mark(d.Name, d.says())
		}
		if (d.Kind == doubtWord || d.Kind == doubtTime) && !isVeiled {
			out.Words = append(out.Words, app.FeedWord{Field: d.Field, Word: d.Word, Example: d.Example})
		}
	}
	for _, key := range []string{keyUrgency, keyState, keyVillage} {
		if word := shortWord(t.text[key]); r.meaning(key, word) != "" {
			out.Words = append(out.Words, app.FeedWord{Field: key, Word: word, Meaning: r.meaning(key, word)})
		}
	}
	if phone := t.text["phone"]; !f.isSample && !nothing.MatchString(phone) && !domain.ValidPhone(domain.NormalPhone(phone)) {
		mark("phone", text("不是有效的电话号码，原文记入备注", "It is no valid telephone number, and goes into the note."))
	}
	if !f.isSample && t.village == "" && t.text[keyVillage] == "" && strings.Contains(t.text["place"], "村") {
		mark("place", policy.NoVillage)
	}
	if out.Urgent = !f.isSample && !out.Known && f.tickets.cries(t); out.Urgent {
		mark(keyContent, text("可能有人遇险，导入后立即报警", "Somebody may be in danger. The import rings the alarm."))
	}
}

func (f *feed) titleOf(key, meaning string) string {
	for _, c := range choicesFor(key, "") {
		if c.meaning == meaning {
			return c.title.In(f.lang)
		}
	}
	return ""
}

// Choices has the villages of the system's own township first. Without a word it returns what may be typed into a cell.
func (f *feed) Choices(key, word string) (out []api.ImportChoice) {
	if word != "" || key == keyUrgency {
		for _, c := range choicesFor(key, word) {
			out = append(out, api.ImportChoice{Value: c.meaning, Title: c.title.In(f.lang), ZH: c.title.In("zh")})
		}
	}
	p := f.tickets.app.Node.Policy()
	var others []api.ImportChoice
	for _, code := range p.Ordered() {
		switch o := p.ByCode[code]; {
		case key != keyVillage || o.Level != domain.LevelVillage || o.Closed:
		case p.TenantOf(code) == f.system.Tenant:
			out = append(out, api.ImportChoice{Value: code, Title: o.Name})
		default:
			others = append(others, api.ImportChoice{Value: code, Title: p.Name(o.Parent) + o.Name})
		}
	}
	return append(out, others...)
}

// Earlier returns the ways to write times that were explained. A sample also gets every other answer and every open doubt.
func (f *feed) Earlier(said app.Said) (words []app.FeedWord, err error) {
	s := withSaid(f.system, said)
	for _, answered := range integration.ColumnsIn(s.WordsIn) {
		if key, word, _ := strings.Cut(answered.Heading, ":"); f.isSample || isTime(key) {
			words = append(words, app.FeedWord{Field: key, Word: word, Meaning: answered.Key})
		}
	}
	open, err := f.tickets.openDoubts(s)
	for _, d := range open {
		if key, word := d.question(); f.isSample && d.Kind != doubtColumn {
			words = append(words, app.FeedWord{Field: key, Word: word, Example: d.Example})
		}
	}
	return words, err
}

func (f *feed) Enter(ctx context.Context, c policy.Caller, file string, said app.Said, rows, left []any) ([]domain.Text, error) {
	b := f.tickets
	s, err := b.remember(ctx, c, f.system, said)
	if err != nil || f.isSample {
		return []domain.Text{text("已保存，没有导入样例里的工单", "Saved. The sample's tickets were not imported.")}, err
	}
	r := b.readerFor(s)
	out := TicketBatch{At: r.now.UnixMilli(), File: integration.Plain(file, 80)}
	err = b.enterAll(ctx, s, &out, func(enter func(*ticket) error) (err error) {
		for _, row := range rows {
			r.note(row.(*ticket))
			if err := enter(row.(*ticket)); err != nil {
				return err
			}
		}
		for _, row := range left {
			switch t := row.(*ticket); t.aside { // What a person skipped, they have read.
			case "": // It is wrong.
				err = errors.Join(err, enter(t))
			case sheet.AsideHidden, sheet.AsideStruck, sheet.AsideNote:
				err = errors.Join(err, b.ringRefused(ctx, s, t))
			}
		}
		return err
	})
	if err == nil {
		out, err = b.keepBatch(r, out, nil)
	}
	if err == nil && f.waiting != nil {
		err = b.settle(ctx, s, f.waiting, out)
	}
	result := []domain.Text{health.Say("新工单 %d，补充 %d，已有 %d，失败 %d", "New %d, added to %d, known %d, failed %d",
		out.New, out.Added, out.Same, out.Refused)}
	for _, row := range out.Rows {
		if row.Outcome == "refused" && len(result) <= mostRefusals {
			result = append(result, health.Say("第 %[1]d 行：%[2]s", "Row %[1]d: %[3]s", row.Row, row.Why.ZH, row.Why.EN))
		}
	}
	return result, err
}
