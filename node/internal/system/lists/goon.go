package lists

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// A register that comes from another system also has matters that are still
// open. The import files them like the old ones, and in the same breath the box
// takes each to the stage where it stood: with the office that handles it, and
// with deadlines that count from the day that the list names.

// Columns that say how a matter stands. They are no fields of its kind.
const (
	columnState  = "state"
	columnSince  = "since"
	columnHolder = "holder"
	stageEnded   = "ended"
)

var standingKeys = []string{columnState, columnSince, columnHolder}

// standing is how a matter stood in the system that it comes from.
type standing struct {
	stage  *domain.Step // that takes it up; nil for what was over
	since  int64        // when it was taken down there, 0 unknown
	holder string       // the office that handles it, "" unknown
}

// stages are the steps by which the box takes up what was open elsewhere, in the
// order of their states: those out of the state in which an import leaves it.
func stages(def *domain.Definition, create *domain.Step) []*domain.Step {
	var out []*domain.Step
	for i := range def.Steps {
		s := &def.Steps[i]
		if create.ID == stepImport && s.To != "" && !status.PhaseOf(def, s.To).Final() && s.Effect == domain.Move &&
			slices.Equal(s.From, []string{create.To}) && slices.Equal(s.Roles, []string{domain.RoleBox}) {
			out = append(out, s)
		}
	}
	return out
}

// stageWords are what other systems call the stages, by state.
var stageWords = map[string][]string{
	"found":          {"待整改", "未整改"},
	"rectifying":     {"正在整改", "限期整改"},
	"rectified":      {"已整改待复查", "整改完成待复查"},
	"reported":       {"未受理", "待处理", "新上报", "已上报"},
	"registered":     {"待受理", "未受理", "待处理", "已收件"},
	"accepted":       {"受理", "待办理", "待交办", "待派发"},
	"dispatched":     {"待签收", "已交办", "已派发", "已转办", "已派单"},
	"transferred":    {"待签收", "已交办", "已转办", "已转送", "交办"},
	"in_progress":    workingWords,
	"handling":       workingWords,
	"mediating":      workingWords,
	"resolved":       {"办结待核实", "待审核", "待回访", "待评价"},
	"replied":        {"待送达", "已出具答复意见"},
	"agreed_written": {"达成协议待履行"},
	"performing":     {"待履行", "部分履行"},
}

var (
	workingWords = []string{"办理中", "在办", "处理中", "处置中", "正在办理", "正在处理", "未办结", "未结", "未结案", "未完成", "未完结", "未归档", "调解中", "正在调解", "整改中",
		"进行中", "跟进中", "协调中", "正在处置", "未解决", "未化解", "否"}
	endedWords = []string{"办结", "已办", "结案", "已结案", "已结", "完结", "已完结", "完成", "已完成", "已处理", "已处置", "已解决", "已化解", "已调解", "归档", "已归档",
		"关闭", "已关闭", "已销号", "销号", "已整改", "整改完成", "已完成整改", "已消除", "已撤销", "已撤回", "不予受理", "不受理", "历史", "处理完毕", "办理完毕", "是"}
)

// standingColumns let a register say how its matters stand, where the kind can
// take them up.
func (l *List) standingColumns() {
	l.Stages = stages(l.Def, l.step)
	if len(l.Stages) == 0 {
		return
	}
	state := sheet.Field{Key: columnState, Title: domain.Text{ZH: "办理状态", EN: "Standing"}, Type: sheet.TypeCode,
		Synonyms: []string{"状态", "当前状态", "事件状态", "案件状态", "信访状态", "事项状态", "处理状态", "办理环节", "当前环节", "办理进度", "是否办结", "是否结案"}}
	for _, s := range l.Stages {
		to, _ := l.Def.State(s.To)
		state.Codes = append(state.Codes, domain.Code{Code: s.To, ZH: to.Title.In("zh"), EN: to.Title.EN})
		for _, word := range stageWords[s.To] {
			if word != to.Title.In("zh") {
				state.Words = append(state.Words, sheet.Word{Text: word, Code: s.To})
			}
		}
	}
	state.Codes = append(state.Codes, domain.Code{Code: stageEnded, ZH: "已办结", EN: "Ended"})
	for _, word := range endedWords {
		state.Words = append(state.Words, sheet.Word{Text: word, Code: stageEnded})
	}
	since := sheet.Field{Key: columnSince, Title: domain.Text{ZH: "登记时间", EN: "Taken down at"}, Type: sheet.TypeDateTime,
		Synonyms: []string{"登记日期", "上报时间", "上报日期", "创建时间", "录入时间", "来信日期", "来访日期", "信访日期", "接收时间"}}
	if _, own := l.Def.FieldAt("accepted_on"); !own {
		since.Synonyms = append(since.Synonyms, "受理时间", "受理日期", "交办时间", "交办日期")
	}
	l.Fields = append(l.Fields, state, since)
	if slices.ContainsFunc(l.Stages, func(s *domain.Step) bool { return s.Holder == domain.HolderTo }) {
		l.Fields = append(l.Fields, sheet.Field{Key: columnHolder, Title: domain.Text{ZH: "承办单位", EN: "Handled by"}, Type: sheet.TypeOrg,
			Synonyms: []string{"办理单位", "责任单位", "主办单位", "承办部门", "处置单位", "办理部门", "责任部门"}})
	}
}

// stood takes the columns out of a row that say how the matter stands.
func (in *intake) stood(l *List, v map[string]any, wrong *errs.InputError) (out standing) {
	state := records.Text(v[columnState])
	out.since, _ = v[columnSince].(int64)
	out.holder = records.Text(v[columnHolder])
	if len(l.Stages) == 0 {
		return standing{}
	}
	for _, key := range standingKeys {
		delete(v, key)
	}
	if state == "" && slices.Contains(in.mapped, columnState) {
		wrong.Add(columnState, "required", "没有写明办理状态：是已办结，还是仍在办理？", "Does it go on, or is it over? Say how it stands.")
	}
	if at := slices.IndexFunc(l.Stages, func(s *domain.Step) bool { return s.To == state }); at >= 0 {
		out.stage = l.Stages[at]
	}
	return out
}

// leaveFormer leaves out who handled what is over and has no account: they need
// none for it. Registers of mediators keep such names.
func (in *intake) leaveFormer(l *List, v map[string]any, people []string) {
	if len(l.Stages) == 0 || l.field(FieldFormer) != nil {
		return
	}
	for _, key := range people {
		unknown := func(name string) bool {
			name = withoutNumber(name)
			return name != "" && len(in.called(cmp.Or(in.answers[key][name], name))) != 1
		}
		switch names := v[key].(type) {
		case string:
			if unknown(names) {
				v[key] = nil
				in.former++
			}
		case []string:
			known := slices.DeleteFunc(slices.Clone(names), unknown)
			in.former += len(names) - len(known)
			if v[key] = known; len(known) == 0 {
				delete(v, key)
			}
		}
	}
}

// began is when a matter came up, as far as its list says.
func (s standing) began(r *domain.Record) int64 { return cmp.Or(s.since, ledger.CameUp(r)) }

// inputs are what the step is given that takes a filed matter up.
func (s standing) inputs(r *domain.Record) map[string]any {
	open := map[string]any{domain.InImport: r.Import}
	if s.stage.Holder == domain.HolderTo {
		open[domain.InTo] = cmp.Or(s.holder, r.Custodian)
	}
	if at := s.began(r); at > 0 {
		open[domain.InStart] = at
	}
	return open
}

// draftGoingOn is the step that follows the one by which a matter was filed.
func (b *Lists) draftGoingOn(filed *matter.Draft, s standing) *matter.Draft {
	p := b.Ledger.Policy.Load()
	r := &domain.Record{
		Import:    records.Text(filed.Open[domain.InImport]),
		Open:      filed.Values.Open,
		Custodian: domain.CustodianOf(p, p.Creator(filed.Caller, filed.Step).Organisation),
	}
	return &matter.Draft{
		Caller: b.Ledger.SystemCaller(r.Custodian),
		Def:    filed.Def,
		Ref:    filed.Ref,
		Step:   s.stage,
		Record: filed.Record,
		Open:   s.inputs(r),
	}
}

// rehearseGoingOn folds the step that takes a filed matter up.
func (b *Lists) rehearseGoingOn(p *policy.Policy, r *domain.Record, s standing, now int64) (*domain.Record, envelope.Verdict) {
	op := &envelope.Operation{
		Origin:      b.Ledger.ID.Origin(),
		Incarnation: b.Ledger.ID.Incarnation(),
		Record:      r.ID,
		Class:       envelope.ClassA,
		Step:        s.stage.ID,
		Definition:  r.Definition,
		Open:        s.inputs(r),
		Epoch:       r.Epoch,
		LastA:       &r.LastA,
		At:          now,
		Actor:       envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox},
	}
	return domain.Fold(r, op, p)
}

// tellStanding gives an exported record the columns that stood reads.
func (l *List) tellStanding(r *domain.Record, v map[string]any) {
	if len(l.Stages) == 0 {
		return
	}
	v[columnState] = l.stageOf(r)
	if at := cmp.Or(records.StartOf(r), ledger.CameUp(r)); at > 0 {
		v[columnSince] = at
	}
	if l.field(columnHolder) == nil {
		return
	}
	// An import hands the matter to this organisation if its stage takes one. Otherwise it only notes who did the work.
	if slices.ContainsFunc(l.Stages, func(s *domain.Step) bool { return s.To == v[columnState] && s.Holder == domain.HolderTo }) {
		v[columnHolder] = r.Holder
	} else if unit := status.Unit(l.Def, r); unit != "" && unit != r.Custodian {
		v[columnHolder] = unit
	} else if v[columnState] != stageEnded {
		v[columnHolder] = r.Holder
	}
}

// stageOf is how an exported record stands, in the words of the list: the last
// stage that it has reached.
func (l *List) stageOf(r *domain.Record) string {
	if !status.IsOpen(l.Def, r) {
		return stageEnded
	}
	at := func(state string) int {
		return slices.IndexFunc(l.Def.States, func(s domain.State) bool { return s.ID == state })
	}
	state := r.State
	if r.Suspended {
		state = r.Resumes
	}
	best := l.Stages[0].To
	for _, s := range l.Stages {
		if at(s.To) <= at(state) && at(s.To) >= at(best) {
			best = s.To
		}
	}
	return best
}

// lateOnArrival reports whether the time of a matter has run out when it comes in.
func (b *Lists) lateOnArrival(p *policy.Policy, def *domain.Definition, r *domain.Record) bool {
	deadlines, err := b.Ledger.Deadlines(p, def, r)
	return err == nil && slices.ContainsFunc(deadlines, func(d policy.Deadline) bool { return d.IsRunning() && d.Due <= r.CreatedAt })
}
