package lists

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// A township that moves in brings all its lists at once. They are tried together, in
// the order in which they need one another and without a byte written: the people of
// one list handle the cases of the next. People hold the totals against the system
// that they leave, and then have every list brought, each as an import of its own.
const (
	// MaxMoveIn is the most that all files of one move may hold, in bytes.
	MaxMoveIn    = 128 << 20
	maxMoveFiles = 60
)

// MoveIn is the move that is being prepared. It lives in memory: after a restart the
// files are chosen again, and what was brought by then is known by its content.
type MoveIn struct {
	mu      sync.Mutex // of everything below
	lists   []*moving
	strange []api.MoveInFile
	people  []policy.Caller // who brought files, the first before the others
	running bool
	ended   chan struct{} // when it ran last
	problem domain.Text
	work    sync.Mutex // one rehearsal or import after the other
}

// moving is a list of the move.
type moving struct {
	job     *ImportJob
	sure    bool // its headings are those of one list alone
	second  bool // its sheet is another list's, see secondList
	problem domain.Text
}

// MoveIn shows the move that is being prepared.
func (b *Lists) MoveIn(c policy.Caller) api.MoveIn {
	m := &b.moving
	m.mu.Lock()
	out := api.MoveIn{
		Running: m.running,
		Problem: m.problem.In(c.Lang),
		Lists:   []api.MoveInList{},
		Strange: append([]api.MoveInFile{}, m.strange...),
		Kinds:   []api.ImportKind{},
	}
	lists := slices.Clone(m.lists)
	m.mu.Unlock()
	for _, l := range b.everyList(b.Ledger.Policy.Load()) {
		out.Kinds = append(out.Kinds, api.ImportKind{ID: l.id, Title: l.title.In(c.Lang)})
	}
	for _, l := range lists {
		if !l.addsNothing() {
			out.Lists = append(out.Lists, l.view(b, c))
		}
	}
	return out
}

// addsNothing reports a sheet's second list that has turned out to be empty. Nobody asked for it, so it is not shown.
func (l *moving) addsNothing() bool {
	l.job.mu.Lock()
	defer l.job.mu.Unlock()
	return l.second && l.job.nothingNew
}

func (l *moving) view(b *Lists, c policy.Caller) api.MoveInList {
	j := l.job
	legible := j.opensTo(c)
	j.mu.Lock()
	defer j.mu.Unlock()
	out := api.MoveInList{
		Legible:   legible,
		ID:        j.view.ID,
		File:      j.view.File,
		Sheet:     j.sheet,
		Kind:      j.list.id,
		Title:     j.list.title.In(c.Lang),
		State:     j.view.State,
		Sure:      l.sure,
		Second:    l.second,
		Mine:      j.list.may(c),
		Rows:      j.view.Rows,
		Done:      j.view.Done,
		Errors:    j.view.ErrorCount,
		Questions: len(j.view.Questions),
		Notes:     j.view.Notes,
		Totals:    j.view.Totals,
		Problem:   l.problem.In(c.Lang),
	}
	if !out.Mine {
		for _, role := range j.list.step.Roles {
			if role != domain.RoleTechnician && role != domain.RoleBox {
				out.By = append(out.By, b.roleName(role).In(c.Lang))
			}
		}
	}
	return out
}

func (b *Lists) roleName(role string) domain.Text {
	if t, ok := b.Ledger.Kinds.Embedded.Table("role"); ok {
		for _, r := range t.Rows() {
			if r.Code.Code == role {
				return domain.Text{ZH: r.ZH, EN: r.EN}
			}
		}
	}
	return domain.Text{ZH: role, EN: role}
}

// everyList gives the lists of the box in the order in which they need one another.
func (b *Lists) everyList(p *policy.Policy) []*List {
	var out []*List
	for _, id := range slices.Concat(officeLists, p.TableKinds(), b.feedIDs()) {
		if l, err := b.ListOf(p, id, nil); err == nil {
			out = append(out, l)
		}
	}
	return out
}

// AddToMove takes a file into the move: a table, a workbook with several lists, or an
// archive of such files. One of the same name replaces the earlier.
func (b *Lists) AddToMove(c policy.Caller, name string, data []byte) (api.MoveIn, error) {
	if b.Ledger.SetupNeeded() {
		return api.MoveIn{}, errs.ErrNotSetUp
	}
	files, err := unpack(files.CleanName(name), data)
	if err != nil {
		return api.MoveIn{}, err
	}
	m := &b.moving
	end, err := m.begin()
	if err != nil {
		return api.MoveIn{}, err
	}
	defer end()
	if err := m.take(c, files); err != nil {
		return api.MoveIn{}, err
	}
	for _, f := range files {
		lists, err := b.recognise(c, f)
		var wrong *errs.InputError
		if err != nil && !errors.As(err, &wrong) {
			return api.MoveIn{}, err
		}
		m.mu.Lock()
		if wrong != nil {
			m.strange = append(m.strange, api.MoveInFile{File: f.name, Why: wrong.Fields[0].Message.In(c.Lang)})
		}
		m.lists = append(m.lists, lists...)
		m.mu.Unlock()
	}
	b.orderMove()
	return b.MoveIn(c), nil
}

// moved is a file of the move.
type moved struct {
	name string
	data []byte
}

// take makes room for files, in place of earlier ones of their names.
func (m *MoveIn) take(c policy.Caller, files []moved) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	named := func(name string) bool {
		return slices.ContainsFunc(files, func(f moved) bool { return f.name == name })
	}
	m.lists = slices.DeleteFunc(m.lists, func(l *moving) bool { return named(l.job.view.File) && l.job.view.State != records.ImportDone })
	m.strange = slices.DeleteFunc(m.strange, func(f api.MoveInFile) bool { return named(f.File) })
	size := 0
	for _, l := range m.lists {
		size += len(l.job.data)
	}
	for _, f := range files {
		size += len(f.data)
	}
	if size > MaxMoveIn || len(m.lists)+len(files) > maxMoveFiles {
		return badBundle(
			"too_large",
			fmt.Sprintf("一次最多 %d 个文件、共 %d MB，请分几次迁入", maxMoveFiles, MaxMoveIn>>20),
			fmt.Sprintf("At most %d files of %d MB in all. Move in parts.", maxMoveFiles, MaxMoveIn>>20),
		)
	}
	m.problem = domain.Text{}
	if !slices.ContainsFunc(m.people, func(p policy.Caller) bool { return p.User == c.User }) {
		m.people = append(m.people, c)
	}
	return nil
}

// unpack gives the tables of an archive, or the one file. A workbook is an archive
// too, but not one of files.
func unpack(name string, data []byte) ([]moved, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) ||
		slices.ContainsFunc(archive.File, func(f *zip.File) bool { return f.Name == "[Content_Types].xml" }) {
		return []moved{{name, data}}, nil
	}
	var out []moved
	left := int64(MaxMoveIn)
	for _, f := range archive.File {
		inner, ok := bundleName(f)
		if !ok {
			return nil, badBundle(
				"bad_path",
				"压缩包内的路径不正确："+records.Clip(inner),
				"A path in the archive is not allowed: "+records.Clip(inner),
			)
		}
		if f.FileInfo().IsDir() || files.IsLitter(inner) || !f.Mode().IsRegular() {
			continue
		}
		if f.Flags&1 != 0 {
			return nil, badBundle("encrypted", "压缩包设有密码，请去掉密码重新压缩", "The archive has a password. Pack it without.")
		}
		body, err := readEntry(f, left)
		if err != nil {
			return nil, err
		}
		left -= int64(len(body))
		out = append(out, moved{path.Base(inner), body})
	}
	if len(out) == 0 {
		return nil, badBundle("empty", "压缩包内没有文件", "There is no file in the archive.")
	}
	return out, nil
}

func readEntry(f *zip.File, left int64) ([]byte, error) {
	r, err := f.Open()
	if err != nil {
		return nil, badBundle("bad_zip", "不是完好的 ZIP 压缩包，请重新压缩", "Not a whole ZIP archive. Pack it again.")
	}
	defer r.Close()
	body, err := io.ReadAll(io.LimitReader(r, left+1))
	if err != nil {
		return nil, badBundle("bad_zip", "不是完好的 ZIP 压缩包，请重新压缩", "Not a whole ZIP archive. Pack it again.")
	}
	if int64(len(body)) > left {
		return nil, badBundle(
			"too_large",
			fmt.Sprintf("解压后超过 %d MB，请分几次迁入", MaxMoveIn>>20),
			fmt.Sprintf("It unpacks to more than %d MB. Move in parts.", MaxMoveIn>>20),
		)
	}
	return body, nil
}

// exportedName is how the box calls the files of its own export.
var exportedName = regexp.MustCompile(`^\d\d-(.+)\.(csv|xlsx)$`)

// recognise finds the lists that a file holds, one for each sheet that has another
// header than those before.
func (b *Lists) recognise(c policy.Caller, f moved) ([]*moving, error) {
	p := b.Ledger.Policy.Load()
	known := b.everyList(p)
	if m := exportedName.FindStringSubmatch(f.name); m != nil && slices.Contains(b.Exports(), m[1]) &&
		!slices.ContainsFunc(known, func(l *List) bool { return l.id == m[1] }) {
		return nil, badBundle(
			"only_read",
			"这是供查阅的清单，不在这里导入；区划请先单独导入",
			"This list is to be read alone. Divisions are imported by themselves, before all else.",
		)
	}
	var names []sheet.Field // of every list: they tell the header from what stands above it
	for _, l := range known {
		names = append(names, l.Fields...)
	}
	read := func(part string) (*sheet.Table, error) {
		t, err := sheet.ReadFor(
			names,
			bytes.NewReader(f.data),
			int64(len(f.data)),
			sheet.Options{Name: f.name, Sheet: part, Limits: sheet.Limits{Rows: maxImportRows}},
		)
		if err != nil {
			return nil, fileError(err)
		}
		return t, nil
	}
	whole, err := read("")
	if err != nil {
		return nil, err
	}
	parts := []string{""}
	if len(whole.Sheets) > 1 {
		parts = whole.Sheets
	}
	var out []*moving
	empty := domain.Text{}
	for _, part := range parts {
		t := whole
		if part != "" {
			if t, err = read(part); err != nil {
				continue // a cover, or an empty sheet
			}
		}
		kind, sure := b.kindOf(p, known, f.name+" "+part, t.Header)
		at := slices.IndexFunc(known, func(l *List) bool { return l.id == kind })
		switch {
		case at < 0:
			continue
		case t.RowCount == 0:
			empty = known[at].title
			continue
		}
		l, err := b.move(c, kind, part, f)
		if err != nil {
			return out, err
		}
		lists, err := b.withSecond(c, &moving{job: l, sure: sure}, f)
		if out = append(out, lists...); err != nil {
			return out, err
		}
	}
	if len(out) == 0 && empty != (domain.Text{}) {
		return nil, badBundle("no_rows", "“"+empty.In("zh")+"”表中没有数据，不用导入",
			"This list of "+empty.EN+" has no rows. There is nothing to import.")
	}
	if len(out) == 0 {
		return nil, badBundle("no_list", "没有认出这是哪种清单，请单独导入", "No list is known by these headings. Import it by itself.")
	}
	return out, nil
}

// withSecond returns a list, and behind it the other list that its sheet holds, if it has one.
func (b *Lists) withSecond(c policy.Caller, first *moving, f moved) ([]*moving, error) {
	j, lists := first.job, []*moving{first}
	if secondList[j.list.id] == "" || j.isSecond() {
		return lists, nil
	}
	kind := secondList[j.list.id]
	trial, err := b.newJob(c, kind, app.FeedFile{Name: f.name, Sheet: j.sheet, Data: f.data}, nil) // It leaves no line in the audit.
	if err != nil || !trial.isSecond() {
		return lists, err
	}
	second, err := b.move(c, kind, j.sheet, f)
	if err != nil {
		return lists, err
	}
	return append(lists, &moving{job: second, sure: true, second: true}), nil
}

// listNames are what offices call their lists.
var listNames = map[string][]string{
	ListPeople:            {"人员", "花名册", "通讯录", "干部", "职工"},
	ListVillages:          {"各村", "村社", "村情", "行政村"},
	ListStations:          {"网格", "站所", "站办所", "科室", "部门"},
	ListCommittees:        {"调委会"},
	ListRosters:           {"值班", "排班"},
	records.KindMediation: {"调解"},
}

// kindOf weighs which list a header belongs to: by the columns that it knows, those
// that it would miss, and the name of file and sheet.
func (b *Lists) kindOf(p *policy.Policy, known []*List, name string, header []string) (best string, sure bool) {
	most, next := 0, 0
	for _, l := range known {
		sized, err := b.ListOf(p, l.id, header)
		called := append([]string{l.title.ZH, l.id}, listNames[l.id]...)
		if l.offered != nil {
			called = l.offered.Cues
		}
		isCued := func(cue string) bool { return strings.Contains(name+strings.Join(header, " "), cue) }
		if err != nil || l.offered != nil && !slices.ContainsFunc(called, isCued) {
			continue
		}
		weight, whole := sized.weigh(header)
		if weight > 0 && slices.ContainsFunc(called, func(s string) bool { return strings.Contains(name, s) }) {
			weight += 3
		}
		if weight > most {
			best, sure, most, next = l.id, whole, weight, most
		} else {
			next = max(next, weight)
		}
	}
	return best, sure && most > next
}

// weigh counts what a list has to do with a header; whole: nothing that it needs is
// missing.
func (l *List) weigh(header []string) (weight int, whole bool) {
	m := sheet.Guess(header, l.Fields)
	mapped, shifts := 0, false // a column for each shift, with the people in it
	telling := len(header)     // columns that say which list it is
	for i, key := range m {
		shift := l.id == ListRosters && l.means(l.field("slot"), header[i])
		if shifts = shifts || shift; key != "" && key != columnClosed || shift { // Ledgers of every kind have a closing date.
			mapped++
		} else if l.namesContact(header, i) && slices.Contains(m, "name") {
			mapped++
		} else if slices.Contains(officeLists, l.id) && (isCounter(header[i]) || sideHeading.MatchString(plainHeading(header[i]))) {
			telling--
		}
	}
	weight, whole = 2*mapped, 5*mapped >= 3*telling // lists of other things have a title and a type too
	for _, f := range l.Fields {
		if l.needs(&f, m) && !slices.Contains(m, f.Key) && !(shifts && slices.Contains([]string{"slot", domain.FieldAssigned}, f.Key)) {
			weight, whole = weight-3, false
		}
	}
	return weight, whole
}

// move begins a list of the move. What was brought before, by a move that did not come
// to its end, is not brought twice.
func (b *Lists) move(c policy.Caller, kind, part string, f moved) (*ImportJob, error) {
	j, err := b.newJob(c, kind, app.FeedFile{Name: f.name, Sheet: part, Data: f.data}, nil)
	if err != nil {
		return nil, err
	}
	j.moves = true
	past, err := b.broughtBefore(c, kind, j.hash)
	if err != nil || past == nil {
		return j, errors.Join(err, b.auditUpload(c, j))
	}
	j.view.ID, j.view.State = past.ID.String(), records.ImportDone
	j.view.Rows, j.view.Done = int(past.Int("rows")), int(past.Int("rows"))
	j.dropFile()
	return j, nil
}

// orderMove puts the lists into the order in which they need one another.
func (b *Lists) orderMove() {
	place := map[string]int{}
	for i, l := range b.everyList(b.Ledger.Policy.Load()) {
		place[l.id] = i
	}
	m := &b.moving
	m.mu.Lock()
	defer m.mu.Unlock()
	slices.SortStableFunc(m.lists, func(x, y *moving) int {
		return cmp.Or(cmp.Compare(place[x.job.list.id], place[y.job.list.id]), one(x.second)-one(y.second))
	})
}

// ChooseList says which list a table of the move is; "" leaves the table out.
func (b *Lists) ChooseList(c policy.Caller, id, kind string) (api.MoveIn, error) {
	m := &b.moving
	end, err := m.begin()
	if err != nil {
		return api.MoveIn{}, err
	}
	defer end()
	all := m.all()
	at := slices.IndexFunc(all, func(l *moving) bool { return l.job.view.ID == id })
	if at < 0 {
		return api.MoveIn{}, errs.ErrNotFound
	}
	was := all[at].job
	if !was.opensTo(c) {
		return api.MoveIn{}, errs.ErrForbidden
	}
	if was.data == nil {
		return api.MoveIn{}, errs.ErrState
	}
	var lists []*moving
	if kind != "" {
		j, err := b.move(c, kind, was.sheet, moved{was.view.File, was.data})
		if err != nil {
			return api.MoveIn{}, err
		}
		if lists, err = b.withSecond(c, &moving{job: j, sure: true}, moved{was.view.File, was.data}); err != nil {
			return api.MoveIn{}, err
		}
	}
	was.forgetNames(b)
	m.mu.Lock()
	m.lists = slices.DeleteFunc(slices.Replace(m.lists, at, at+1, lists...), func(l *moving) bool {
		stale := l.second && slices.Contains(all, l) && l.job.view.File == was.view.File && l.job.sheet == was.sheet
		if stale {
			l.job.forgetNames(b)
		}
		return stale
	})
	m.mu.Unlock()
	b.orderMove()
	return b.MoveIn(c), nil
}

// ForgetMove drops what was not brought.
func (b *Lists) ForgetMove() error {
	m := &b.moving
	end, err := m.begin()
	if err != nil {
		return err
	}
	defer end()
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, l := range m.lists {
		l.job.forgetNames(b)
		l.job.drop()
	}
	m.lists, m.strange, m.people, m.problem = nil, nil, nil, domain.Text{}
	return nil
}

func (m *MoveIn) has(j *ImportJob) bool {
	return slices.ContainsFunc(m.all(), func(l *moving) bool { return l.job == j })
}

// job finds a list of the move. Until it is brought, whoever may bring it looks into
// it too; then it is theirs who did, with the first passwords.
func (m *MoveIn) job(c policy.Caller, id string) *ImportJob {
	for _, l := range m.all() {
		if l.job.view.ID == id && l.job.opensTo(c) {
			return l.job
		}
	}
	return nil
}

func (j *ImportJob) opensTo(c policy.Caller) bool {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.owner == c.User || j.table != nil && j.list.may(c)
}

// all gives the lists as they are now; whoever holds a list may ask for the others.
func (m *MoveIn) all() []*moving {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.lists)
}

// begin takes the move for a change; it must be ended.
func (m *MoveIn) begin() (end func(), err error) {
	m.mu.Lock()
	running := m.running
	m.mu.Unlock()
	if running {
		return nil, errs.ErrState
	}
	m.work.Lock()
	return m.work.Unlock, nil
}
