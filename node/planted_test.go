package node_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	zap "github.com/blevesearch/zapx/v17"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/personal"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/service"
)

const plantedName, plantedID, plantedPhone = "闻人秋棠", "330681198001011232", "13705750001"

// hasPlanted looks for the given name alone, since the search index keeps pairs of characters.
func hasPlanted(text string) bool {
	return strings.Contains(text, "秋棠") || strings.Contains(text, plantedID) || strings.Contains(text, plantedPhone)
}

// plantedTown is a township that holds matters of the planted person.
type plantedTown struct {
	*countyBox
	t              *testing.T
	leader, deputy service.Caller
	// planted has every record as it was before anything was erased, by a label. Both townships share it.
	planted map[string]*domain.Record
}

func newPlantedTown(t *testing.T, b *countyBox, planted map[string]*domain.Record) plantedTown {
	leads := domain.Grant{Role: domain.RoleLeader, Organisation: b.Box.Organisation()}
	return plantedTown{b, t, b.person(t, "leader01", leads), b.person(t, "leader02", leads), planted}
}

func (p plantedTown) step(who service.Caller, label, step string, in service.Input) {
	p.t.Helper()
	r, err := p.Box.Step(p.t.Context(), who, p.planted[label].ID, step, "", in)
	if err != nil {
		p.t.Fatalf("%s of %s: %v %+v", step, label, err, err)
	}
	p.planted[label] = r
}

// plant registers an event of the person. more adds fields, or removes them with nil.
func (p plantedTown) plant(label string, more object, steps ...string) {
	p.t.Helper()
	fields := object{"title": plantedName + "反映的事", "type": "01", "village": p.Box.Organisation() + "001",
		"people/0/name": plantedName, "people/0/idcard": plantedID, "people/0/phone": plantedPhone}
	maps.Copy(fields, more)
	maps.DeleteFunc(fields, func(_ string, v any) bool { return v == nil })
	r, err := p.Box.Create(p.t.Context(), p.duty, "event", "register", service.Input{Fields: fields})
	if err != nil {
		p.t.Fatalf("%s: %v %+v", label, err, err)
	}
	p.planted[label] = r
	for _, step := range steps {
		p.step(p.duty, label, step, service.Input{})
	}
}

// serve takes a request and grants whatever can be granted. It returns the request's label and the records that were granted.
func (p plantedTown) serve(asks string) (label string, granted []envelope.RecordID) {
	p.t.Helper()
	r, err := p.Box.Create(p.t.Context(), p.duty, "data_request", "", service.Input{Fields: object{"type": asks,
		"reporter_name": plantedName, "idcard": plantedID, "reporter_phone": plantedPhone, "content": "我是" + plantedName}})
	succeed(p.t, err)
	label = asks + " at " + p.Box.Organisation()
	p.planted[label] = r
	p.step(p.duty, label, "verify", service.Input{Inputs: object{"proof": "in_person"}})
	var review personal.DataReview
	var in personal.DataDecisions
	p.invoke(p.t, p.leader, "getDataReview", r.ID.String(), nil, &review)
	for _, item := range review.Items {
		d := personal.DataDecision{ID: item.Record.ID, Choice: "keep", Seen: item.Seen}
		if item.Kept == "" {
			id, err := envelope.ParseRecordID(d.ID)
			succeed(p.t, err)
			d.Choice, granted = "grant", append(granted, id)
		}
		in.Items = append(in.Items, d)
	}
	p.invoke(p.t, p.leader, "reviewDataRequest", r.ID.String(), in, nil)
	return label, granted
}

func (p plantedTown) file(who service.Caller, operation, id string) []byte {
	p.t.Helper()
	var f route.File
	p.invoke(p.t, who, operation, id, nil, &f)
	return f.Body
}

func (p plantedTown) answer(request string) string {
	p.t.Helper()
	return string(p.file(p.leader, "getDataAnswer", p.planted[request].ID.String()))
}

// deliver checks the answer once it is no draft, and closes the request.
func (p plantedTown) deliver(request string, has ...string) {
	p.t.Helper()
	var answer string
	until(p.t, "the answer stays a draft: "+request, func() bool {
		answer = p.answer(request)
		return !strings.Contains(answer, `class="sheet draft`)
	})
	for _, words := range has {
		if r := p.planted[words]; r != nil {
			words = r.Number
		}
		if !strings.Contains(answer, words) {
			p.t.Errorf("%s lacks %s", request, words)
		}
	}
	for _, words := range []string{"端木长青", "宇文竹", "侵占", p.planted["accusation"].Number} {
		if strings.Contains(answer, words) {
			p.t.Errorf("%s has %s", request, words)
		}
	}
	p.step(p.duty, request, "deliver", service.Input{Inputs: object{"way": "by_hand"}})
}

// readable names the records in which a box can decrypt the person, whoever may read them. It also tries the ciphertexts
// that an erased record once had, as somebody with the disk could.
func readable(t *testing.T, b *countyBox, planted map[string]*domain.Record) (labels []string) {
	all, names := slices.Collect(maps.Values(planted)), map[envelope.RecordID]string{}
	for label, r := range planted {
		names[r.ID] = label
	}
	_, more, err := b.Box.Ledger.Store.EachRecord(envelope.RecordID{}, 100_000, func(r *domain.Record) error {
		all = append(all, r)
		return nil
	})
	if err != nil || more {
		t.Fatal(err, more)
	}
	for _, r := range all {
		sealed := slices.Clone(r.Sealed)
		for _, e := range slices.Concat(r.Steps, r.Appended) {
			sealed = slices.Concat(sealed, e.Sealed, e.WasSealed)
		}
		for _, f := range sealed {
			text, err := b.Box.Ledger.Open(r, f)
			if err != nil && !ledger.Unreadable(err) {
				t.Fatal(err)
			}
			if label, known := names[r.ID]; hasPlanted(text) && known {
				labels = append(labels, label)
			} else if hasPlanted(text) {
				labels = append(labels, "a copy in a "+r.Definition.ID)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(labels)))
}

// inSegment looks into the dictionaries of one file of the search index, which keep the terms of deleted records too.
// A file that is still being written counts as a find, so that the caller looks again.
func inSegment(t *testing.T, content []byte) (found bool) {
	if end := len(content) - 4; end <= 0 || crc32.ChecksumIEEE(content[:end]) != binary.BigEndian.Uint32(content[end:]) {
		return true
	}
	path := filepath.Join(t.TempDir(), "copy.zap")
	succeed(t, os.WriteFile(path, content, 0o600))
	segment, err := new(zap.ZapPlugin).Open(path)
	succeed(t, err)
	for _, field := range segment.Fields() {
		terms, err := segment.Dictionary(field)
		succeed(t, err)
		for _, term := range []string{"秋棠", plantedID, plantedPhone} {
			has, err := terms.Contains([]byte(term))
			succeed(t, err)
			found = found || has
		}
	}
	succeed(t, segment.Close())
	return found
}

// inClear names the files and folders of a directory in which the person can be read without a key.
func inClear(t *testing.T, dir string) (places []string) {
	succeed(t, fs.WalkDir(os.DirFS(dir), ".", func(path string, d fs.DirEntry, err error) error {
		var content []byte
		if err == nil && d.Type().IsRegular() {
			content, err = os.ReadFile(filepath.Join(dir, path))
		}
		if top, _, _ := strings.Cut(path, "/"); hasPlanted(string(content)) || strings.HasSuffix(path, ".zap") && inSegment(t, content) {
			places = append(places, top)
		}
		if errors.Is(err, fs.ErrNotExist) { // The box is running, and has just replaced the file.
			return nil
		}
		return err
	}))
	return slices.Compact(places)
}

// expectLeft waits until a search finds exactly the wanted places.
func expectLeft(t *testing.T, search func() map[string][]string, want map[string][]string) {
	t.Helper()
	var got map[string][]string
	until(t, fmt.Sprintf("the person is not left in just %q", want), func() bool {
		got = search()
		maps.DeleteFunc(got, func(_ string, found []string) bool { return len(found) == 0 })
		return maps.EqualFunc(got, want, slices.Equal)
	}, &got)
}

// A person is in ten matters of two townships at rules level 2, and asks both to see and then to erase their data.
// The manual's section "What is left" states the result of this test.
//
//test:long
func TestPlantedPerson(t *testing.T) {
	t.Parallel()
	portal, county, first := countyWithPortal(t)
	second := newCountyBox(t, townB)
	comeIn(t, county, second)
	converge(t, time.Minute, county, first, second)
	planted := map[string]*domain.Record{}
	a, b := newPlantedTown(t, first, planted), newPlantedTown(t, second, planted)
	platform := newReceiver(t)
	a.connectPlatform(t, "posted", platform.URL)
	workbook := a.connectPlatform(t, "carried", "")

	receipt := portal.report(t, townA, "我是"+plantedName+"，电话"+plantedPhone+"，想申请救助")
	planted["portal"] = a.onlyEvent(t)
	a.step(a.duty, "portal", "file_only", service.Input{})
	a.plant("attached", nil)
	attachScan(t, a.Box, a.duty, planted["attached"].ID, plantedName+"的申请.txt", []byte("申请人"+plantedName+"，身份证"+plantedID))
	a.step(a.duty, "attached", "file_only", service.Input{Note: "已电话告知" + plantedName})
	a.plant("shared", nil)
	a.step(a.duty, "shared", "reword", service.Input{Wording: plantedName + "家门口积水"})
	a.step(a.duty, "shared", "copy", service.Input{Inputs: object{"targets": []string{townB}}})
	a.step(a.duty, "shared", "file_only", service.Input{})
	a.plant("corrected", object{"people/0/name": "闻仁秋棠"}, "file_only")
	a.step(a.duty, "corrected", "correct", service.Input{Fields: object{"people/0/name": plantedName}, Inputs: object{"reason": "typo"}})
	a.plant("mentioned", object{"title": "路灯不亮", "content": "路过的" + plantedName + "也看到了",
		"people/0/name": nil, "people/0/idcard": nil, "people/0/phone": nil}, "file_only")
	b.plant("closed", nil, "file_only")
	b.plant("open", nil)
	b.plant("two parties", object{"content": "与端木长青争水", "people/1/name": "端木长青"}, "file_only")
	b.plant("archived", nil, "file_only")
	b.step(b.duty, "archived", "archive", service.Input{Fields: object{"retention": "y30"}})
	b.plant("accusation", object{"title": plantedName + "侵占集体资金", "reporter_name": "宇文竹", "restricted": "informer",
		"accused": domain.NobodyAccused, "assigned": []string{b.duty.User.String(), b.leader.User.String()}}, "file_only")
	converge(t, time.Minute, county, first, second)

	search := func() map[string][]string {
		found := map[string][]string{"portal's disk": inClear(t, portal.dir)}
		for name, box := range map[string]*countyBox{"county": county, "a": first, "b": second} {
			found[name+" decrypts"], found[name+"'s disk"] = readable(t, box, planted), inClear(t, box.dir)
		}
		if page, _ := answered(t, "http://"+portal.people+"/receipt", receipt); hasPlanted(page) {
			found["portal"] = []string{"receipt"}
		}
		file := a.file(a.duty, "getOutboxFile", workbook)
		table, err := sheet.Read(bytes.NewReader(file), int64(len(file)), sheet.Options{})
		succeed(t, err)
		for row, err := range table.Rows() {
			if succeed(t, err); hasPlanted(fmt.Sprint(row)) {
				found["outbox"] = []string{"workbook"}
			}
		}
		if platform.count("秋棠") > 0 {
			found["platform"] = []string{"received"}
		}
		return found
	}
	expectLeft(t, search, map[string][]string{
		"a decrypts": {"attached", "corrected", "mentioned", "portal", "shared"},
		"b decrypts": {"accusation", "archived", "closed", "open", "shared", "two parties"},
		"a's disk":   {"index"}, "b's disk": {"index"},
		"portal": {"receipt"}, "outbox": {"workbook"}, "platform": {"received"},
	})

	seeA, _ := a.serve("see")
	a.deliver(seeA, "portal", "attached", "shared", "corrected", "mentioned", "想申请救助", "更改前", "已电话告知", "的申请.txt", "店口镇")
	seeB, _ := b.serve("see")
	b.deliver(seeB, "closed", "open", "two parties", "archived", "与■■■争水", "由枫桥镇保管")

	// The first township erases with its line cut.
	first.line.set(true)
	eraseA, inA := a.serve("erase")
	eraseB, inB := b.serve("erase")
	for town, granted := range map[*plantedTown][]envelope.RecordID{&a: inA, &b: inB} {
		for _, id := range granted {
			_, err := town.Box.Step(t.Context(), town.deputy, id, "erase", "", service.Input{Inputs: object{"reason": "request"}, Note: "同意"})
			succeed(t, err)
		}
	}
	for _, box := range []*countyBox{county, first, second} {
		box.clock.ahead.Add((matter.ErasingWait + time.Minute).Milliseconds())
	}
	succeed(t, errors.Join(first.Box.Matters.IssueDueCards(t.Context()), second.Box.Matters.IssueDueCards(t.Context())))
	a.deliver(eraseA, "portal", "attached", "shared", "corrected", "mentioned", "县内其他设备尚未确认", "posted", "备份")
	b.deliver(eraseB, "closed", "已于", "仍在办理", "还有其他当事人", "保管期限到")
	first.line.set(false)
	converge(t, time.Minute, county, first, second)
	until(t, "the answer still waits for the county", func() bool { return !strings.Contains(a.answer(eraseA), "尚未确认") })

	expectLeft(t, search, map[string][]string{
		"a decrypts": {eraseA},
		"b decrypts": {"accusation", "archived", eraseB, "open", "two parties"},
		"b's disk":   {"index"},
		"platform":   {"received"},
	})
}
