package node_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

func (p plantedTown) merge(duplicate, lead string) {
	p.t.Helper()
	p.step(p.duty, duplicate, "merge_into", service.Input{Inputs: object{"record": p.planted[lead].ID.String(), "reason": "same_matter"}})
}

// agree has two leaders ask for an erasure.
func (p plantedTown) agree(label string) {
	p.t.Helper()
	p.step(p.leader, label, "erase", fixture.ByRequest)
	p.step(p.deputy, label, "erase", fixture.ByRequest)
}

func (p plantedTown) page(label string) api.Record {
	p.t.Helper()
	page, err := p.Box.View(p.leader, p.planted[label].ID)
	succeed(p.t, err)
	return page
}

// pass lets time go by, and returns the labels of the records that are erased then.
func (p plantedTown) pass(d time.Duration) (erased []string) {
	p.t.Helper()
	p.clock.ahead.Add(d.Milliseconds())
	succeed(p.t, p.Box.Matters.IssueDueCards(p.t.Context()))
	for label, r := range p.planted {
		if now, err := p.Box.Ledger.Record(r.ID); err != nil || now.Erased {
			succeed(p.t, err)
			erased = append(erased, label)
			until(p.t, "the keys stay: "+label, func() bool {
				succeed(p.t, p.Box.Matters.DestroyErased(p.t.Context()))
				return p.page(label).Erasure.State == "done"
			})
		}
	}
	slices.Sort(erased)
	return erased
}

func (p plantedTown) expectErasedAfter(d time.Duration, want ...string) {
	p.t.Helper()
	if got := p.pass(d); !slices.Equal(got, want) {
		p.t.Fatalf("erased are %q, want %q", got, want)
	}
}

// restoreLater restores an archive when the old box's clock says so, and starts the box.
func restoreLater(t *testing.T, old *countyBox, archive, key string, cutOff bool) *countyBox {
	t.Helper()
	b := &countyBox{dir: filepath.Join(t.TempDir(), "box"), duty: old.duty, grid: old.grid}
	succeed(t, second(node.Restore(t.Context(), archive, key, b.dir, nil)))
	b.clock.ahead.Store(old.clock.ahead.Load())
	now, _ := b.clock.Now()
	id, err := identity.Load(filepath.Join(b.dir, "identity"))
	succeed(t, err)
	succeed(t, ledger.MarkRestored(id, time.Now(), time.UnixMilli(now), false))
	b.line.set(cutOff)
	b.start(t)
	t.Cleanup(func() { b.stop(t) })
	return b
}

// auditText is all that an auditor reads.
func (p plantedTown) auditText() string {
	page, err := p.Box.AuditPage(p.Box.Technician(), "open_picture", "", 0, 0, "")
	succeed(p.t, err)
	return fmt.Sprintf("%+v", page)
}

// noteAsBefore writes a reason as c2a23a44 did, under the organisation's key alone.
func (p plantedTown) noteAsBefore(reason string, details map[string]string) {
	keys, _ := p.Box.Ledger.ID.Keys(p.Box.Organisation())
	plain, err := json.Marshal(object{"reason": reason})
	succeed(p.t, err)
	sealed := seal.Seal(seal.Derive(keys.Data, "audit/typed"), plain, []byte("open_picture"))
	details["sealed"] = fmt.Sprintf("%d:%s", keys.Version, base64.StdEncoding.EncodeToString(sealed))
	succeed(p.t, second(p.Box.Ledger.Storage.Audit.Append(audit.Entry{At: time.Now().UnixMilli(), Action: "open_picture", Details: details})))
}

func TestErasureCoversTheComplaint(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	until(t, "the township does not go by the new rules", func() bool { return atNewestLevel(town) })
	p := newPlantedTown(t, town, map[string]*domain.Record{})
	nobody := object{"title": "路灯不亮", "people/0/name": nil, "people/0/idcard": nil, "people/0/phone": nil}
	neighbour := object{"title": "路灯不亮", "people/0/name": "端木长青", "people/0/idcard": nil, "people/0/phone": nil}
	for label, fields := range map[string]object{"first": nil, "second": nil, "unsigned": nobody, "neighbour's duplicate": neighbour,
		"neighbour's lead": neighbour, "joined": nil, "source": nil} {
		p.plant(label, fields)
	}
	for _, duplicate := range []string{"second", "unsigned", "neighbour's duplicate"} {
		p.merge(duplicate, "first")
	}
	p.merge("joined", "neighbour's lead")
	succeed(t, second(intake.Of(town.Box.Matters).Add(t.Context(), town.Box.Ledger.SystemCaller(townA), p.planted["joined"],
		intake.Addition{Key: "more", Step: intake.StepSignal, Texts: []string{"我" + plantedName + "又摔了一跤"}})))
	p.step(p.duty, "first", "file_only", service.Input{})
	p.step(p.duty, "neighbour's lead", "file_only", service.Input{})
	officer := town.person(t, "petition01", domain.Grant{Role: domain.RolePetitionOfficer, Organisation: townA})
	p.step(p.duty, "source", "to_petition", service.Input{})
	petition, _ := records.Successor(p.planted["source"])
	p.planted["petition"] = &domain.Record{ID: petition}
	p.step(officer, "petition", "withdraw", service.Input{Inputs: object{"consent": "written"}, Note: "撤回"})
	until(t, "the source has no outcome", func() bool { return p.page("source").State != domain.StateConverted })

	link := func() map[string]string { return map[string]string{"record": p.planted["second"].ID.String()} }
	for reason, details := range map[string]map[string]string{"回访" + plantedName: nil, "看她家门口": link(),
		"核对" + p.planted["joined"].Number: nil, "查看水位": nil} {
		succeed(t, town.Box.Ledger.AuditUser(p.duty.User, audit.Entry{Action: "open_picture", Reason: reason, Details: details}))
	}
	p.noteAsBefore("找"+plantedPhone+"的机主", map[string]string{})
	p.noteAsBefore("看她的院子", link())
	reasons := []string{plantedName, "她家门口", "核对", plantedPhone, "她的院子"}
	if text := p.auditText(); slices.ContainsFunc(reasons, func(reason string) bool { return !strings.Contains(text, reason) }) {
		t.Fatalf("before the erasure the auditor reads %s", text)
	}
	secrets, err := town.Box.Ledger.Local.Scan("audit_reasons", nil, 100)
	succeed(t, err)

	request, granted := p.serve("erase")
	for _, id := range granted {
		succeed(t, second(town.Box.Step(t.Context(), p.deputy, id, "erase", "", fixture.ByRequest)))
	}
	county.clock.ahead.Add(matter.ErasingWait.Milliseconds())
	p.expectErasedAfter(matter.ErasingWait, "first", "joined", "petition", "second", "source", "unsigned")
	converge(t, time.Minute, county, town)
	expectLeft(t, func() map[string][]string {
		return map[string][]string{"town decrypts": readable(t, town, p.planted), "town's disk": inClear(t, town.dir),
			"county decrypts": readable(t, county, p.planted), "county's disk": inClear(t, county.dir)}
	}, map[string][]string{"town decrypts": {request}})
	if r, err := county.Box.Ledger.Record(p.planted["second"].ID); err != nil || !r.Erased || r.Parent != p.planted["first"].ID {
		t.Errorf("at the county the duplicate is %+v, %v", r, err)
	}
	lead, err := json.Marshal(p.page("neighbour's lead"))
	if err != nil || strings.Contains(string(lead), "摔了一跤") || !strings.Contains(string(lead), "已随该件清除") {
		t.Errorf("the neighbour's matter shows %s, %v", lead, err)
	}
	until(t, "the keys that came back in the county's order stay", func() bool { return !strings.Contains(p.answer(request), "正在删除") })
	if answer := p.answer(request); !strings.Contains(answer, "补充文字已不再显示") || !strings.Contains(answer, "还有其他当事人") {
		t.Errorf("the answer does not say what stays: %s", answer)
	}

	left := slices.DeleteFunc(secrets, func(row store.LocalRow) bool {
		file, err := os.ReadFile(filepath.Join(town.dir, "local.db"))
		succeed(t, err)
		return !bytes.Contains(file, row.Value)
	})
	if len(left) != 1 {
		t.Errorf("the disk has the secrets of %d reasons, want that of the unrelated one", len(left))
	}
	succeed(t, second(audit.Verify(filepath.Join(town.dir, "audit"), town.Box.Ledger.Storage.Audit.Head())))
	archive, key := archiveOf(t, town)
	restored := p
	restored.countyBox = restoreLater(t, town, archive, key, true)
	for _, text := range []string{p.auditText(), restored.auditText()} {
		if !strings.Contains(text, "查看水位") || slices.ContainsFunc(reasons, func(reason string) bool { return strings.Contains(text, reason) }) {
			t.Errorf("the auditor reads %s", text)
		}
	}
}

func TestDuplicateIsErasedOnceTheLevelHasRisen(t *testing.T) {
	t.Parallel()
	p := newPlantedTown(t, newCountyBoxAt(t, townA, 4), map[string]*domain.Record{})
	p.plant("first", nil)
	p.plant("second", nil)
	p.merge("second", "first")
	p.step(p.duty, "first", "file_only", service.Input{})
	p.agree("first")
	p.agree("second")
	p.expectErasedAfter(matter.ErasingWait, "first")
	if why := p.page("second").Erasing.Why; !strings.Contains(why, "新一级规则") {
		t.Errorf("the page says %q", why)
	}
	succeed(t, p.Box.Matters.RaiseLevel(t.Context(), envelope.BaselineLevel))
	p.expectErasedAfter(0, "first", "second")
	if p.Box.Ledger.WrittenLevel() != envelope.BaselineLevel {
		t.Errorf("the box has written at level %d, so it could join a county that refuses the step", p.Box.Ledger.WrittenLevel())
	}
}

func TestRestoreLeavesAnErasuresDatesAlone(t *testing.T) {
	t.Parallel()
	p := newPlantedTown(t, newCountyBox(t, townA), map[string]*domain.Record{})
	p.plant("done", nil, "file_only")
	p.plant("waiting", nil, "file_only")
	p.agree("done")
	p.expectErasedAfter(matter.ErasingWait, "done")
	p.agree("waiting")
	end, backupsDue := p.page("waiting").Erasing.Until, p.page("done").Erasure.Until
	archive, key := archiveOf(t, p.countyBox)
	restoredAfter := func(d time.Duration) plantedTown {
		p.clock.ahead.Add(d.Milliseconds())
		restored := p
		restored.countyBox = restoreLater(t, p.countyBox, archive, key, false)
		restored.expectErasedAfter(0, "done")
		if got, due := restored.page("waiting").Erasing.Until, restored.page("done").Erasure.Until; got != end || due != backupsDue {
			t.Errorf("the end has moved by %d ms, and the date for old backups by %d ms", got-end, due-backupsDue)
		}
		return restored
	}

	early := restoredAfter(2 * oneDay)
	early.expectErasedAfter(5*oneDay-time.Hour, "done")
	early.expectErasedAfter(time.Hour, "done", "waiting")

	// On day six people need time to repeat a stop that the backup lacks.
	checked, unchecked := restoredAfter(4*oneDay), restoredAfter(0)
	checked.expectErasedAfter(oneDay, "done")
	if why := checked.page("waiting").Erasing.Why; !strings.Contains(why, "再停止一次") {
		t.Errorf("the page says %q", why)
	}
	succeed(t, checked.Box.Ledger.MarkReviewed())
	checked.expectErasedAfter(0, "done", "waiting")
	unchecked.expectErasedAfter(3*oneDay-time.Hour, "done")
	unchecked.expectErasedAfter(time.Hour, "done", "waiting")
}

func TestRestoredTownshipErasesNothingBeforeItHasCaughtUp(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	p := newPlantedTown(t, town, map[string]*domain.Record{})
	for _, label := range []string{"stopped", "wanted"} {
		p.plant(label, nil, "file_only")
		p.agree(label)
	}
	converge(t, time.Minute, county, town)
	archive, key := archiveOf(t, town)
	p.step(p.leader, "stopped", records.StepStopErasing, service.Input{})
	converge(t, time.Minute, county, town)
	town.stop(t)

	p.countyBox = restoreLater(t, town, archive, key, true)
	county.clock.ahead.Add(matter.ErasingWait.Milliseconds())
	p.expectErasedAfter(matter.ErasingWait)
	p.line.set(false)
	until(t, "the erasure stays held", func() bool {
		succeed(t, p.Box.Ledger.Added.Jobs.RunNow(t.Context(), "erasing.catch_up"))
		return len(p.pass(0)) > 0
	})
	p.expectErasedAfter(0, "wanted")
}
