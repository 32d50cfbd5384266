package papers

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// firstAccounted is the first version of a shift whose count is its list plus the rest.
const firstAccounted = 3

// readSigned reads what a shift handed on, and has the paper count only what its reader may know of.
func (p *filler) readSigned() {
	if p.f.Def.ID != records.KindShift || !p.f.Record.Has(roster.FieldHanded) {
		return
	}
	var err error
	p.signed, err = roster.Signed(p.v.view, p.f.Record)
	p.keep(err)
	p.f.Record = p.f.Record.Clone()
	p.f.Record.Open[roster.FieldHanded] = p.signed.Count()
}

// handed lists what a shift handed on, and what the incoming officer took over beyond that. Each matter stands
// as it did at the signature that names it first.
func (p *filler) handed() []printing.Block {
	shift, v := p.f.Record, p.v.view
	signed, taken := records.LastStep(shift, records.StepHandOver), records.LastStep(shift, records.StepTakeOver)
	var blocks []printing.Block
	if p.signed.Rest > 0 && shift.Definition.Version >= firstAccounted {
		blocks = p.long("交班签字时的在办事项", strings.Join(p.signed.Account(v), "\n"))
	}
	items := roster.Items(shift, records.StepHandOver)
	added, err := roster.Read(v, slices.DeleteFunc(slices.Clone(roster.Items(shift, records.StepTakeOver)),
		func(id string) bool { return slices.Contains(items, id) }))
	p.keep(err)
	return slices.Concat(blocks, p.listed("移交事项", p.signed, signed.At), p.listed("交班签字后增加的事项", added, taken.At))
}

func (p *filler) listed(title string, h roster.Handed, at int64) []printing.Block {
	if len(h.Listed) == 0 {
		return nil
	}
	b := printing.Block{Kind: "grid", Text: title, Head: []string{"编号", "事项", "当时状态", "当时在办"}}
	cried := p.criedAbout(at)
	for _, f := range h.Listed {
		b.Rows = append(b.Rows, p.stood(f, at, cried))
	}
	if h.Unread > 0 {
		b.Rows = append(b.Rows, []string{"", "另有 " + strconv.Itoa(h.Unread) + " 件", "", ""})
	}
	return []printing.Block{b}
}

// criedAbout returns the IDs of the matters whose alarm of danger stood at the shift's desk at a time.
func (p *filler) criedAbout(at int64) map[string]bool {
	desk, cried := p.f.Record.Custodian, map[string]bool{}
	note := func(alarm *domain.Record) error {
		if alarm.Custodian == desk && marks.AlarmReason(alarm) == records.ReasonDanger &&
			alarm.CreatedAt <= at && records.AsOf(alarm, at).State != "cleared" {
			cried[alarm.Text("source")] = true
		}
		return nil
	}
	// Such an alarm is still open, or has changed since.
	p.keep(p.v.app.Records.Each(records.KeyOf("ko", records.KindAlarm), 0, math.MaxInt64, note))
	p.keep(p.v.app.Records.Each(records.KeyOf("c", desk, records.KindAlarm), 0, math.MaxInt64-at, note))
	return cried
}

// stood says how a matter stood at a time.
func (p *filler) stood(f lookup.Found, at int64, cried map[string]bool) []string {
	v, then := p.v.view, f
	then.Record = records.AsOf(f.Record, at)
	name, err := v.CalledMatter(f)
	p.keep(err)
	name = strings.TrimPrefix(name, f.Record.Number+" ") // The number has its own column.
	cries := cried[f.Record.ID.String()]
	for _, child := range f.Record.Children {
		takesIn := func(e domain.Entry) bool { return e.Effect == domain.MergeFrom && e.Inputs["record"] == child.String() }
		cries = cries || cried[child.String()] && slices.ContainsFunc(then.Record.Steps, takesIn)
	}
	if cries {
		name = "【求救告警未解除】" + name
	}
	if records.IsEmergency(then.Record) {
		name = "【特急】" + name
	}
	there, err := incident.Of(p.v.app).StillThere(f.Record, at)
	p.keep(err)
	tasks := p.unsignedTasks(then, domain.Restricted(f.Def, f.Record))
	known := slices.DeleteFunc([]string{p.v.peopleCounted(then), there.ZH, tasks}, func(s string) bool { return s == "" })
	if len(known) > 0 {
		name += "（" + strings.Join(known, "；") + "）"
	}
	holder := cmp.Or(then.Record.Holder, p.f.Record.Custodian)
	return []string{f.Record.Number, name, v.StateTitle(f.Def, then.Record.State), v.Policy.Name(holder)}
}

// unsignedTasks counts the tasks of a response that wait for a signature, and names them with their silent units.
// Paper lies about, so those of a restricted response are only counted.
func (p *filler) unsignedTasks(f lookup.Found, restricted bool) string {
	if !domain.IsResponse(f.Def) || !status.IsOpen(f.Def, f.Record) {
		return ""
	}
	responses := incident.For(p.v.app, p.v.view)
	silent := func(t domain.ResponseTask) []string { return responses.Progress(f.Record, t).Unsigned }
	tasks := slices.DeleteFunc(domain.ResponseTasks(f.Record), func(t domain.ResponseTask) bool { return len(silent(t)) == 0 })
	if len(tasks) == 0 {
		return ""
	}
	count := "任务未签收 " + strconv.Itoa(len(tasks)) + " 项"
	if restricted || f.Sight < domain.SightText {
		return count
	}
	texts, err := responses.TaskTexts(f, tasks)
	p.keep(err)
	for i, t := range tasks {
		units := silent(t)
		for j, code := range units {
			units[j] = p.v.view.Policy.Name(code)
		}
		texts[i] = strings.Join(units, "、") + "“" + texts[i] + "”"
	}
	return count + "：" + strings.Join(texts, "，")
}
