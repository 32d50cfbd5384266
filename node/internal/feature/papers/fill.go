package papers

import (
	"cmp"
	_ "embed"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// Paper prints a form of a record, or a dossier document, on A4. The case
// team gets full values, others who may read the text masked ones; every
// print is logged. paper is a form of the kind, a document type, one
// document such as agreement.0, or "all".
func (b *Papers) Paper(c policy.Caller, id envelope.RecordID, paper string) ([]byte, error) {
	out, err := b.printout(c, id, paper)
	if err != nil {
		return nil, err
	}
	return out.Page()
}

// printout gathers what is printed, and logs it.
func (b *Papers) printout(c policy.Caller, id envelope.RecordID, paper string) (out printing.Printout, err error) {
	v := b.viewer(c)
	v.view.Lang = "zh" // papers are Chinese whatever the screen speaks
	f, err := v.view.Read(id)
	if err != nil {
		return out, err
	}
	r, def := f.Record, f.Def
	if f.Sight < domain.SightText && (!letters.IsLetter(def, paper) || len(readableLetters(v.view, f)) == 0) {
		return out, errs.ErrForbidden
	}
	out = printing.Printout{ // without the state of the matter: people take papers home
		By:   b.app.Directory.StaffName(c.User),
		At:   time.UnixMilli(v.view.Now).In(records.Local).Format("2006-01-02 15:04"),
		Hash: fingerprint(r),
	}
	if out.Sheets, err = v.sheets(f, paper); err != nil {
		return out, err
	}
	out.Masked = slices.ContainsFunc(out.Sheets, func(s printing.Form) bool { return s.Masked })
	out.Title = out.Sheets[0].Title
	if paper == allPapers {
		out.Title, out.Loose = cmp.Or(r.Number, def.Title.ZH)+"全部文书", true
	}
	details := map[string]string{"paper": paper, "masked": strconv.FormatBool(out.Masked)}
	entry := audit.Entry{Action: "print", ObjectKind: def.ID, Object: id.String(), Result: "ok", Details: details}
	return out, b.app.Audit.AuditCaller(c, entry)
}

// fingerprint tells two prints of a record apart when it changed between.
func fingerprint(r *domain.Record) string {
	data, err := envelope.Marshal(r)
	if err != nil {
		return "" // a record that was read can be written
	}
	sum := envelope.Sum(data)
	return hex.EncodeToString(sum[1:7])
}

// sheets finds what to print.
func (v *viewer) sheets(f lookup.Found, paper string) ([]printing.Form, error) {
	if paper == allPapers {
		return v.all(f)
	}
	if forms, err := v.ofCase(f, paper); len(forms) > 0 || err != nil {
		return forms, err
	}
	if letters.IsLetter(f.Def, paper) {
		return v.letter(f, paper)
	}
	if title, ok := reportTitle(f, paper); ok {
		s, err := v.reportSheet(f, title)
		return []printing.Form{s}, cmp.Or(err, v.app.Records.RequireKeys(f.Record, f.Record.Sealed...))
	}
	if paper == records.PaperForwarded && forwarded(f.Def, f.Record) {
		s, err := v.form(f, paper, "", false)
		return []printing.Form{s}, err
	}
	if at := slices.IndexFunc(f.Def.Papers, func(p domain.Paper) bool { return p.ID == paper }); at >= 0 {
		s, err := v.asEnded(f).form(f, f.Def.Papers[at].Template, "", status.IsOpen(f.Def, f.Record))
		return []printing.Form{s}, err
	}
	name, number, one := strings.Cut(paper, ".")
	doc, ok := f.Def.Document(name)
	if !ok || doc.Paper == "" {
		return nil, errs.ErrNotFound
	}
	var out []printing.Form
	for _, d := range f.Record.Documents {
		if d.Type != name || d.Void || one && records.Itoa(d.N) != number {
			continue
		}
		s, err := v.form(f, doc.Paper, documentPath(name, d.N), false)
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	if len(out) > 0 || one {
		if len(out) == 0 {
			return nil, errs.ErrNotFound
		}
		return out, nil
	}
	s, err := v.form(f, doc.Paper, documentPath(name, -1), true) // to be filled in by hand
	return []printing.Form{s}, err
}

// documentPath is where the values of a document live; no document has the
// number -1.
func documentPath(name string, n int64) string {
	return "documents/" + name + "/" + records.Itoa(n) + "/"
}

func (v *viewer) form(f lookup.Found, template, document string, draft bool) (printing.Form, error) {
	t, ok := v.app.Node.Catalog().Paper(template)
	if !ok {
		return printing.Form{}, errs.ErrNotFound
	}
	if t.Cover && f.Def.ID == records.KindMediation && f.Record.Has(domain.FieldAssigned) {
		f.Record = f.Record.Clone()
		f.Record.Open[domain.FieldAssigned] = status.Mediators(f.Record)
	}
	p := filler{v: v, f: f, document: document, blank: document != "" && draft}
	p.readSigned()
	if t.ForUnit && protection.IsReport(f.Record) {
		p.readWording()
	}
	s := printing.Form{
		Title:        t.Title.ZH,
		Organisation: v.view.Policy.Name(f.Record.Custodian),
		Number:       f.Record.Number,
		Draft:        draft && !t.Letter && !p.blank,
		Cover:        t.Cover,
	}
	if at := lookup.LastCorrection(f.Record); at != 0 {
		s.Corrected = records.ChineseDate(at)
	}
	for i := range t.Blocks {
		s.Blocks = append(s.Blocks, p.fill(&t.Blocks[i])...)
	}
	if t.Informs {
		s.Blocks = append(s.Blocks, p.informs())
	}
	s.Masked = p.masked
	return s, p.err
}

// filler puts the values of a record, under the viewer's sight, into the
// blocks of a form. The first error stays.
type filler struct {
	v        *viewer
	f        lookup.Found
	document string // path of the document printed
	blank    bool
	masked   bool              // something is
	signed   roster.Handed     // of a shift
	worded   map[string]string // what stands in for the words of a report, by path; nil if the paper has them
	err      error
}

// readWording has the paper say only what may leave a report. A restricted one has no words, and its readers open it.
func (p *filler) readWording() {
	words, err := p.v.app.Records.Protection.Outgoing[released.Message](p.f.Def, p.f.Record)
	p.keep(err)
	p.worded = map[string]string{domain.FieldTitle: cmp.Or(words.Title.String(), p.f.Def.Title.ZH), "content": words.Story.String(),
		protection.FieldPlace: words.Place.String()}
}

func (p *filler) fill(b *catalog.PaperBlock) []printing.Block {
	switch {
	case b.Text != "":
		return []printing.Block{{Kind: "text", Text: p.words(b.Text)}}
	case b.Plain != "":
		return []printing.Block{{Kind: "plain", Text: p.words(b.Plain)}}
	case b.Right != "":
		return []printing.Block{{Kind: "right", Text: p.words(b.Right)}}
	case b.Value != "":
		text := p.value(b.Value)
		if text == "" && b.Or != "" {
			text = p.value(b.Or)
		}
		return p.long(cmp.Or(b.Heading, p.title(b.Value)), text)
	case b.Heading != "":
		return []printing.Block{{Kind: "heading", Text: p.words(b.Heading)}}
	case b.Each != "":
		return p.each(b.Each, b.Item)
	case b.Note != "":
		return p.long("", p.noteOf(b.Note))
	case len(b.Table) > 0:
		return p.table(b.Table)
	case b.Group != "":
		return p.group(b.Group, b.Columns)
	case len(b.Sign) > 0:
		return []printing.Block{{Kind: "sign", Lines: b.Sign}}
	case b.Parties != "":
		return p.parties(b)
	case b.SignGroup == "parties":
		return signBlock(p.partySigners(records.Parties(p.f.Record), b.Item), b.Also)
	case b.SignGroup != "":
		return []printing.Block{{Kind: "sign", Lines: append(p.signers(b.SignGroup, b.Item), b.Also...)}}
	case b.Seal != "":
		return p.seal(b)
	case b.Steps:
		return p.steps()
	case b.Clocks:
		return p.clocks()
	case b.Cards:
		return p.cards()
	case b.Contents:
		return p.contents()
	case b.Copies:
		return p.copies()
	case b.Handed:
		return p.handed()
	}
	return nil
}

// long is a text under its title. What is not there is left out, but on a
// form that people fill in by hand.
func (p *filler) long(title, text string) []printing.Block {
	if text == "" && !p.blank {
		return nil
	}
	lines := strings.Split(text, "\n")
	if text == "" {
		lines = []string{"", "", ""}
	}
	return []printing.Block{{Kind: "value", Text: title, Lines: lines}}
}

// words replaces what stands in braces; a missing word is a line to fill in.
func (p *filler) words(s string) string {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(s, "{")
		out.WriteString(before)
		if !found {
			return out.String()
		}
		name, after, _ := strings.Cut(rest, "}")
		value := p.named(name)
		if value == "" {
			value = printing.Unfilled
		}
		out.WriteString(value)
		s = after
	}
}

// informs tells people about their data: who has it, what for, for how long, and
// what they may ask for. A committee answers for its own cases.
func (p *filler) informs() printing.Block {
	r := p.f.Record
	org := cmp.Or(r.Text(domain.FieldCommittee), r.Custodian)
	phone := cmp.Or(p.v.view.Policy.Phone(org), p.v.view.Policy.Phone(r.Custodian), printing.Unfilled)
	return printing.Block{Kind: "small", Text: "个人信息告知：" + p.v.view.Policy.Name(org) + "（电话 " + phone + "）为依法办理本事项，收集您的姓名、联系方式、证件号码和所述情况，" +
		"只提供给承办单位，按档案保管期限保存。您可以凭编号向本单位申请查阅、复制、更正或者删除。"}
}

// each is a paragraph for every item; a part whose value is missing falls
// away.
func (p *filler) each(group, item string) []printing.Block {
	var out []printing.Block
	for _, n := range p.f.Record.Items(group) {
		var parts []string
		for _, part := range strings.Split(item, "，") {
			if filled, whole := p.part(part, group+"/"+records.Itoa(int64(n))+"/"); whole {
				parts = append(parts, filled)
			}
		}
		out = append(out, printing.Block{Kind: "text", Text: strings.Join(parts, "，") + "。"})
	}
	return out
}

// part fills one part of an item; whole is false when a value is missing.
func (p *filler) part(s, item string) (string, bool) {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(s, "{")
		out.WriteString(before)
		if !found {
			return out.String(), true
		}
		key, after, _ := strings.Cut(rest, "}")
		value := p.at(item + key)
		if value == "" {
			return "", false
		}
		out.WriteString(value)
		s = after
	}
}

// named gives the value of a word in braces.
func (p *filler) named(name string) string {
	if strings.HasPrefix(name, "$") {
		return p.fixed(name)
	}
	group, key, ok := strings.Cut(name, "/")
	if !ok {
		return p.value(name)
	}
	group, filter, _ := strings.Cut(strings.TrimSuffix(group, "]"), "[")
	field, code, _ := strings.Cut(filter, "=")
	var values []string
	for _, n := range p.f.Record.Items(group) {
		item := group + "/" + records.Itoa(int64(n)) + "/"
		if filter != "" && p.f.Record.Text(item+field) != code {
			continue
		}
		if value := p.at(item + key); value != "" {
			values = append(values, value)
		}
	}
	return strings.Join(values, "、")
}

// fixed are the words that every record has.
func (p *filler) fixed(name string) string {
	if value, ok := p.v.issued[name]; ok {
		return value
	}
	r := p.f.Record
	switch name {
	case "$number", "$petition":
		return r.Number
	case "$inquiry":
		return "凭本告知书编号"
	case "$organisation":
		return p.v.view.Policy.Name(r.Custodian)
	case "$holder":
		return p.v.view.Policy.Name(status.Turn(r))
	case "$unit":
		name, err := p.v.view.UnitName(p.f.Def, r)
		if err != nil {
			p.err = err
		}
		return name
	case "$reporter":
		return p.v.view.Policy.Name(r.Reporter)
	case "$state":
		return p.v.view.StateTitle(p.f.Def, status.State(r))
	case "$kind":
		return p.f.Def.Title.ZH
	case "$today":
		return records.ChineseDate(p.v.view.Now)
	case "$created":
		return p.opened()
	case "$closed":
		return p.closed()
	case "$reason":
		return p.lastReason()
	case "$discipline":
		return p.v.view.Policy.Discipline(r.Custodian, r.Text(domain.FieldForwarded))
	}
	return mediationValue(r, name)
}

var fixedTitles = map[string]string{"$dossier_number": "卷号", "$shelf_mark": "档号",
	"$unit": "承办单位", "$number": "编号", "$created": "立案日期", "$closed": "结案日期"}

// lastReason is what was chosen with the latest step that gives a reason.
func (p *filler) lastReason() string {
	for _, e := range slices.Backward(p.f.Record.Steps) {
		code, ok := e.Inputs["reason"].(string)
		step, known := p.f.Def.Step(e.Step)
		if !ok || !known {
			continue
		}
		if field := records.InputField(step, "reason"); field != nil {
			return p.v.view.ValueText(p.f.Def, field, code)
		}
	}
	return ""
}

// path is where the value of a name lives.
func (p *filler) path(name string) string {
	if key, ok := strings.CutPrefix(name, "doc."); ok {
		return p.document + key
	}
	return name
}

func (p *filler) field(name string) (*domain.Field, bool) {
	path := p.path(name)
	if p.blank {
		path = strings.Replace(path, "/-1/", "/0/", 1)
	}
	return p.f.Def.FieldAt(path)
}

func (p *filler) title(name string) string {
	if title, ok := fixedTitles[name]; ok {
		return title
	}
	if f, ok := p.field(name); ok {
		return f.Title.ZH
	}
	return ""
}

func (p *filler) value(name string) string {
	if strings.HasPrefix(name, "$") {
		return p.fixed(name)
	}
	if key, ok := strings.CutPrefix(name, "doc."); ok && p.blank {
		return p.known(key)
	}
	return p.at(p.path(name))
}

// at gives the value at a path in words, masked for those outside the team.
func (p *filler) at(path string) string {
	f, ok := p.f.Def.FieldAt(path)
	if !ok {
		return ""
	}
	if f.Sealed() && p.worded != nil {
		return p.worded[path]
	}
	if f.Sealed() {
		return p.sealed(f, path)
	}
	switch value := p.f.Record.Open[path].(type) {
	case nil:
		if n := records.Listed(p.f.Def, p.f.Record); n > 0 && path == records.FieldPeople {
			return strconv.FormatInt(n, 10)
		}
		return ""
	case int64:
		if f.Type == domain.TypeTime {
			return time.UnixMilli(value).In(records.Local).Format("2006年1月2日15时04分")
		}
		if f.Type == domain.TypeMoney {
			return p.v.view.ValueText(p.f.Def, f, value) + " 元"
		}
		return p.v.view.ValueText(p.f.Def, f, value)
	case string:
		if day, err := time.ParseInLocation(time.DateOnly, value, records.Local); err == nil && f.Type == domain.TypeDate {
			return records.ChineseDate(day.UnixMilli())
		}
		return p.v.view.ValueText(p.f.Def, f, value)
	default:
		return p.v.view.ValueText(p.f.Def, f, value)
	}
}

func (p *filler) sealed(f *domain.Field, path string) string {
	s, ok := p.f.Record.SealedAt(path, seal.Full)
	if !ok || f.Sensitivity == domain.SenseSecret {
		return ""
	}
	p.keep(p.v.app.Records.RequireKeys(p.f.Record, s))
	if p.f.Sight >= domain.SightTeam {
		return p.text(p.v.view.OpenOrErased(p.f.Record, s))
	}
	value, err := p.v.view.Sealed(p.f, f, s, p.f.Record)
	p.keep(err)
	if err != nil || value == nil {
		return ""
	}
	text, _ := value.V.(string)
	p.masked = p.masked || value.Masked
	return text
}

func (p *filler) text(s string, err error) string {
	p.keep(err)
	return s
}

func (p *filler) keep(err error) {
	if p.err == nil {
		p.err = err
	}
}

// table shows labelled values; a row of one spans the page. A form serves
// several kinds, so a field that this kind has not is left out.
func (p *filler) table(rows [][]string) []printing.Block {
	b := printing.Block{Kind: "pairs"}
	for _, names := range rows {
		var row []printing.Pair
		for _, name := range names {
			if title := p.title(name); title != "" {
				row = append(row, printing.Pair{Title: title, Value: p.value(name)})
			}
		}
		if len(row) > 0 {
			b.Pairs = append(b.Pairs, row)
		}
	}
	return []printing.Block{b}
}

func (p *filler) group(group string, columns []string) []printing.Block {
	items := p.f.Record.Items(group)
	if len(items) == 0 {
		return nil
	}
	b := printing.Block{Kind: "grid"}
	for _, key := range columns {
		if f, ok := p.f.Def.FieldAt(group + "/0/" + key); ok {
			b.Head = append(b.Head, f.Title.ZH)
		}
	}
	for _, n := range items {
		var row []string
		for _, key := range columns {
			row = append(row, p.at(group+"/"+records.Itoa(int64(n))+"/"+key))
		}
		b.Rows = append(b.Rows, row)
	}
	return []printing.Block{b}
}

// signers names a place for every item: its role, or the label if there is one, and its name.
func (p *filler) signers(group, label string) []string {
	var out []string
	for _, n := range p.f.Record.Items(group) {
		item := group + "/" + records.Itoa(int64(n)) + "/"
		out = append(out, strings.TrimSpace(cmp.Or(label, p.at(item+"role"))+" "+p.at(item+"name"))+"（签名、盖章或按指印）")
	}
	return out
}

func (p *filler) seal(b *catalog.PaperBlock) []printing.Block {
	date := "{$today}"
	if b.On != "" {
		date = b.On
	}
	return []printing.Block{{Kind: "seal", Text: p.words(b.Seal), Date: p.words(date)}}
}

func (p *filler) timeline() []api.TimelineEntry {
	entries, err := p.v.view.Timeline(p.f, slices.DeleteFunc(records.AllEntries(p.f.Record), p.v.view.IsUnknownEntry))
	p.keep(err)
	for _, e := range entries {
		if e.Note != nil && !e.Note.Hidden && e.Note.V == "" { // One remark without its key does not hold up the whole history.
			e.Note.V = "（内容还没有送到本机）"
		}
	}
	return entries
}

func (p *filler) steps() []printing.Block {
	b := printing.Block{Kind: "grid", Text: "办理经过", Head: []string{"时间", "办理人", "环节", "意见"}}
	for _, e := range p.timeline() {
		b.Rows = append(
			b.Rows,
			[]string{timesOf(e), authorOf(e), e.Title, records.NoteText(e)},
		)
	}
	return []printing.Block{b}
}

// timesOf is when something happened, and when it was written where that was
// later.
func timesOf(e api.TimelineEntry) string {
	if e.HappenedAt == 0 {
		return records.ClockTime(e.At)
	}
	return records.ClockTime(e.HappenedAt) + "（" + records.ClockTime(e.At) + " 补记）"
}

// noteOf gives the words last written with a step.
func (p *filler) noteOf(step string) string {
	for _, e := range slices.Backward(p.timeline()) {
		if e.Step == step {
			return records.NoteText(e)
		}
	}
	return ""
}

func (p *filler) clocks() []printing.Block {
	clocks, err := p.v.view.Clocks(p.f.Def, p.f.Record)
	p.keep(err)
	b := printing.Block{Kind: "grid", Head: []string{"时限", "规定", "到期", "情况"}}
	for _, c := range clocks {
		due := "—"
		if c.DueAt != 0 {
			due = records.ClockTime(c.DueAt)
		}
		b.Rows = append(b.Rows, []string{c.Title, c.Rule, due, c.Text})
	}
	if len(b.Rows) == 0 {
		return nil
	}
	return []printing.Block{b}
}

// authorOf names who wrote an entry, and the unit for which they recorded it.
func authorOf(e api.TimelineEntry) string {
	if e.For != "" {
		return e.For + "（" + e.Actor.Name + "代记）"
	}
	return strings.TrimSpace(e.Actor.OrganisationName + " " + e.Actor.Name)
}

// cards lists the cards that stand, and by when those that demand an answer must get it.
func (p *filler) cards() []printing.Block {
	b := printing.Block{Kind: "grid", Head: []string{"督办", "时限", "责任单位"}}
	for _, c := range p.f.Record.CardsInForce() {
		if c.Lifted {
			continue
		}
		clock, _ := p.f.Def.Clock(c.Clock)
		title := c.Clock
		if clock != nil {
			title = clock.Title.In("zh")
		}
		b.Rows = append(
			b.Rows,
			[]string{
				map[string]string{"normal": "普通督办", records.Yellow: "黄牌", records.Red: "红牌"}[c.Colour],
				title,
				p.v.view.Policy.Name(c.Against),
			},
		)
	}
	rules := p.v.view.Policy
	for _, e := range status.UnansweredCards(p.f.Def, p.f.Record) {
		if due := records.AnswerDue(rules.Calendar, e); due > 0 {
			b.Rows = append(b.Rows, []string{"须答复", records.ClockTime(due) + " 前", rules.Name(status.Turn(p.f.Record))})
		}
	}
	if len(b.Rows) == 0 {
		return nil
	}
	return []printing.Block{b}
}

// contents lists the documents of the dossier in their order, scans too.
func (p *filler) contents() []printing.Block {
	b := printing.Block{Kind: "grid", Head: []string{"序号", "文书名称", "份数", "制作日期", "备注"}}
	r := p.f.Record
	documents := slices.Clone(p.f.Def.Documents)
	slices.SortStableFunc(documents, func(a, b domain.DocumentType) int { return a.No - b.No })
	for i := range documents {
		doc := &documents[i]
		for _, l := range p.v.noticesBefore(p.f, *doc) {
			b.Rows = append(b.Rows, []string{records.Itoa(int64(len(b.Rows) + 1)), l.Title.ZH, "1", records.ChineseDate(l.Entry.At), ""})
		}
		made, scans := "", 0
		for _, file := range r.Files {
			if file.Document == doc.ID && !r.FileLost(file.Hash) {
				scans++
			}
		}
		for _, e := range r.Steps {
			if slices.ContainsFunc(r.Documents, func(d domain.Document) bool { return d.Op == e.Op && d.Type == doc.ID && !d.Void }) {
				made = records.ChineseDate(e.At)
			}
		}
		editions := p.v.editionsOf(p.f, doc.ID)
		n, remark := max(r.Filed(doc.ID), len(editions)+scans), remarkOn(editions, scans)
		if n == 0 {
			continue
		}
		b.Rows = append(b.Rows, []string{records.Itoa(int64(len(b.Rows) + 1)), doc.Title.ZH, records.Itoa(int64(n)), made, remark})
	}
	return []printing.Block{b}
}

func (p *filler) copies() []printing.Block {
	b := printing.Block{Kind: "grid", Text: "送达和阅知", Head: []string{"送达", "阅知人"}}
	for _, c := range p.f.Record.Copies {
		names := make([]string, len(c.ReadBy))
		for i, u := range c.ReadBy {
			names[i] = p.v.view.ReaderName(p.f.Record, u)
		}
		b.Rows = append(b.Rows, []string{p.v.view.TargetName(c.Target), strings.Join(names, "、")})
	}
	if len(b.Rows) == 0 {
		return nil
	}
	return []printing.Block{b}
}

// PaperFile gives the same paper as Paper as a word-processing document, with
// its title for a name.
func (b *Papers) PaperFile(c policy.Caller, id envelope.RecordID, paper string) (title string, file []byte, err error) {
	out, err := b.printout(c, id, paper)
	if err != nil {
		return "", nil, err
	}
	file, err = out.Word()
	return out.Title, file, err
}
