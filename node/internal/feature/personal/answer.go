package personal

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Every answer has these sentences, so none of them tells anything about this person.
const (
	onScope = "本答复只涉及%s在本系统中保管的记录。县级单位和其他乡镇（街道）各自保管自己的记录，请分别向其申请。" +
		"检举控告材料依法保密，一律不在答复范围内；本句每份答复都有，不表示有或没有此类材料。"
	onRequest = "这件申请本身记有您的姓名和证件号码，办结 %d 日后自动删除。"
	onRemedy  = "如对本答复有异议，可以向履行个人信息保护职责的部门投诉，也可以依法向人民法院提起诉讼。"
)

// reading lists the actions of the audit log by which somebody reads a record.
var reading = []string{"open_matter", "reveal", "open_file", "open_original", "print", "take_along", "handoff_package", actionReview}

// answerPage prints the answer. Only a reviewer may, since it has the content of records that the desk may not read.
func (s *service) answerPage(c *route.Call, id envelope.RecordID, _ route.None) (f route.File, err error) {
	q, err := s.open(c.Caller, id)
	if err != nil {
		return f, err
	}
	form := printing.Form{Title: "个人信息申请答复书", Number: q.record.Number}
	asked := fmt.Sprintf("您于%s提出的%s的申请", records.ChineseDate(q.record.CreatedAt), q.view.FieldText(q.def, "type", q.asks()))
	var body []printing.Block
	switch {
	case q.record.State == stateRefused:
		body, err = q.refused(asked)
	case q.record.State != stateReviewed && q.record.State != stateAnswered:
		return f, errs.ErrNotFound
	case !q.isReviewer():
		return f, errs.ErrForbidden
	default:
		body, form.Draft, err = q.answered(c.Context, asked)
	}
	if err != nil {
		return f, err
	}
	tenant := q.view.Policy.Name(q.record.Custodian)
	form.Blocks = slices.Concat([]printing.Block{{Kind: "plain", Text: q.person.name + "："}}, body, []printing.Block{
		paragraph(fmt.Sprintf(onScope, tenant)), paragraph(fmt.Sprintf(onRequest, keptDays)), paragraph(onRemedy),
		{Kind: "seal", Text: tenant, Date: records.ChineseDate(q.view.Now)}})
	out := printing.Printout{Title: form.Title, By: s.app.Directory.StaffName(c.Caller.User), At: records.ClockTime(q.view.Now),
		Sheets: []printing.Form{form}}
	if f.Body, err = out.Page(); err != nil {
		return f, err
	}
	entry := audit.Entry{Action: "data_answer", ObjectKind: kindRequest, Object: id.String(), Result: "ok", Address: c.Address()}
	return f, s.app.Audit.AuditCaller(c.Caller, entry)
}

func paragraph(text string) printing.Block { return printing.Block{Kind: "text", Text: text} }

func (q *request) refused(asked string) ([]printing.Block, error) {
	entry := records.LastStep(q.record, stepDecline)
	step, _ := q.def.Step(stepDecline)
	reason := q.view.ValueText(q.def, records.InputField(step, "reason"), entry.Inputs["reason"])
	out := []printing.Block{paragraph(asked + "，本单位决定不予办理。原因：" + reason + "。")}
	for _, s := range entry.Sealed {
		if s.Path == domain.InNote && s.Part == seal.Full {
			note, err := q.view.Open(q.record, s)
			return append(out, printing.Block{Kind: "value", Lines: strings.Split(note, "\n")}), err
		}
	}
	return out, nil
}

// answered composes the answer from the records as they are now. It is a draft while a record is not as it was decided.
func (q *request) answered(ctx context.Context, asked string) (out []printing.Block, draft bool, err error) {
	review, step, err := q.decisions(q.record)
	if err != nil {
		return nil, false, err
	}
	readers, err := q.readers(ctx, review)
	if err != nil {
		return nil, false, err
	}
	table := printing.Block{Kind: "grid", Head: []string{"序号", "记录", "办理结果"}}
	var details []printing.Block
	err = q.each(review, func(d DataDecision, def *domain.Definition, r *domain.Record) error {
		n := records.Itoa(int64(len(table.Rows) + 1))
		result, passages, done, err := q.result(d, def, r)
		draft, table.Rows = draft || !done, append(table.Rows, []string{n, nameOf(def, r), result})
		if len(passages) > 0 {
			heading := printing.Block{Kind: "heading", Text: n + ". " + nameOf(def, r)}
			details = append(details, heading, pairs(passages, d, review.Words, q.offices(r, readers[d.ID])))
		}
		return err
	})
	asked += "已经办理。本单位于" + records.ChineseDate(step.At) + "按您的姓名、证件号码和电话查找，"
	switch {
	case len(table.Rows) == 0 && q.asks() == typeCorrect:
		return []printing.Block{paragraph(asked + "没有找到需要更正的记录。")}, false, err
	case len(table.Rows) == 0:
		return []printing.Block{paragraph(asked + "没有找到有关记录。")}, false, err
	}
	out = slices.Concat([]printing.Block{paragraph(asked + "结果如下。"), table}, details, []printing.Block{paragraph(q.explanation())})
	if review.More {
		out = append(out, paragraph(fmt.Sprintf("含有您姓名的记录较多，本次只审核了最可能有关的 %d 件。", mostFound)))
	}
	return out, draft, err
}

func (q *request) explanation() string {
	switch q.asks() {
	case typeCorrect:
		return "更正前的内容作为办理经过留在记录中。此前已打印或已提供给其他单位的材料不会自动改变。"
	case typeErase:
		text := "删除后，记录的文字和附件不能再读出；编号、类别、日期、所在村、大致位置和办理经过留作统计，其中没有姓名和号码。"
		if q.app.Node.InCounty() {
			text += "县内断网的设备在恢复联网后删除其副本。"
		}
		return text
	}
	return "标有 " + deidentify.Black + " 之处涉及他人或依法不便提供，已隐去。别人的事项只列出提到您的部分。附件只列名称，可到本单位申请查阅。" +
		"查阅单位按本单位设备现存的审计记录列出，不含在其他单位设备上的查阅。"
}

// result says what was done with one record. For a request to see, it also returns the passages that were reviewed.
func (q *request) result(d DataDecision, def *domain.Definition, r *domain.Record) (string, []DataPassage, bool, error) {
	switch {
	case q.asks() == typeErase && (d.Choice == chooseGrant || r.Erased):
		lines, done, err := q.erased(def, r)
		return strings.Join(lines, ""), nil, done, err
	case d.Choice == chooseKeep:
		not := map[string]string{typeSee: "不提供：", typeCorrect: "不更正：", typeErase: "不删除："}[q.asks()]
		return not + strings.TrimSuffix(d.Reason, "。") + "。", nil, true, nil
	case q.asks() == typeCorrect:
		return "已更正：" + q.corrected(def, r, "zh") + "。", nil, true, nil
	}
	h, err := q.examine(r.ID)
	if err != nil {
		return "", nil, false, err
	}
	if h != nil && q.kept(h).ZH == "" {
		if passages := q.passages(h); fingerprint(passages) == d.Seen {
			return "内容见下。", passages, true, nil
		}
	}
	return "审核之后有变化，须重新审核。", nil, false, nil
}

// corrected names the fields of a record that were corrected since the request was made.
func (q *request) corrected(def *domain.Definition, r *domain.Record, lang string) string {
	var titles []string
	for _, e := range records.StandingSteps(r) {
		if e.At < q.record.CreatedAt || e.Effect != domain.Amend && !lookup.Corrects(&e) && len(e.WasSealed) == 0 {
			continue
		}
		for _, path := range e.Changed {
			if field, known := def.FieldAt(path); known && !slices.Contains(titles, field.Title.In(lang)) {
				titles = append(titles, field.Title.In(lang))
			}
		}
	}
	return strings.Join(titles, domain.Text{ZH: "、", EN: ", "}.In(lang))
}

func pairs(passages []DataPassage, d DataDecision, words []string, offices []DataPassage) printing.Block {
	out := printing.Block{Kind: "pairs"}
	for n, p := range passages {
		if slices.Contains(d.Restored, n) {
			p.Text = cmp.Or(p.Certain, p.Text)
		}
		for _, word := range words {
			p.Text = strings.ReplaceAll(p.Text, word, deidentify.Black)
		}
		if slices.Contains(d.Struck, n) {
			p.Text = deidentify.Black
		}
		out.Pairs = append(out.Pairs, []printing.Pair{{Title: p.Label, Value: p.Text}})
	}
	for _, p := range offices {
		out.Pairs = append(out.Pairs, []printing.Pair{{Title: p.Label, Value: p.Text}})
	}
	return out
}

// readers returns, by record and organisation, when somebody last read the records that the person is given.
func (q *request) readers(ctx context.Context, review decided) (map[string]map[string]int64, error) {
	out := map[string]map[string]int64{}
	for _, d := range review.Items {
		if d.Choice == chooseGrant && q.asks() == typeSee {
			out[d.ID] = map[string]int64{}
		}
	}
	if len(out) == 0 {
		return out, nil
	}
	return out, q.app.Audit.Each(ctx, func(e audit.Entry) {
		if offices, wanted := out[e.Object]; wanted && e.Result == "ok" && slices.Contains(reading, e.Action) {
			office := cmp.Or(e.Organisation, q.record.Custodian)
			offices[office] = max(offices[office], e.At)
		}
	})
}

// offices says which offices read a record, and to which it was sent.
func (q *request) offices(r *domain.Record, read map[string]int64) []DataPassage {
	var readers, receivers []string
	for _, office := range slices.SortedFunc(maps.Keys(read), q.view.Policy.Compare) {
		readers = append(readers, q.view.Policy.Name(office)+"（最近一次 "+day(read[office])+"）")
	}
	for _, e := range r.Steps {
		receivers = append(receivers, e.Target)
	}
	for _, c := range r.Copies {
		receivers = append(receivers, c.Target)
	}
	for _, a := range r.Assists {
		receivers = append(receivers, a.Organisation)
	}
	var names []string
	for _, office := range slices.Compact(slices.SortedFunc(slices.Values(receivers), q.view.Policy.Compare)) {
		if _, isOffice := q.view.Policy.ByCode[office]; isOffice && office != r.Custodian {
			names = append(names, q.view.Policy.Name(office))
		}
	}
	out := []DataPassage{{Label: "查阅过的单位", Text: cmp.Or(strings.Join(readers, "；"), "没有记录")}}
	if len(names) > 0 {
		out = append(out, DataPassage{Label: "交办、抄送过的单位", Text: strings.Join(names, "、")})
	}
	return out
}
