package node_test

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/service"
)

// lifecycle is a township's box through its life, beside its county's, with everything that the two have acknowledged.
type lifecycle struct {
	t           *testing.T
	random      *rand.Rand
	county, box *countyBox
	officer     service.Caller // of the county
	code        string         // the county's recovery code
	joined, cut bool
	archives    []archived // of the box
	ofCounty    []archived
	matters     []envelope.RecordID
	written     map[string]acknowledgement // by the marker in its text
	unsent      map[string]bool            // markers that the county may lack
}

// acknowledgement is a step that a box has acknowledged.
type acknowledgement struct {
	matter   envelope.RecordID
	conflict bool // It changes the matter's state, so it may lose against a step that the box had forgotten.
	gone     bool // It may have been on a destroyed disk only.
}

type archived struct {
	path   string
	secret string // of the emergency sheet
	unsent map[string]bool
}

// newLifecycle begins one rules level below the newest, so that an upgrade is still to come.
func newLifecycle(t *testing.T, random *rand.Rand) *lifecycle {
	w := &lifecycle{t: t, random: random, written: map[string]acknowledgement{}, unsent: map[string]bool{},
		county: newCountyBoxAt(t, countyCode, envelope.Level-1), box: newCountyBoxAt(t, townA, envelope.Level-1)}
	w.officer = w.county.person(t, "officer01", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	federate(t, w.county)
	w.code = printed(t, w.county)
	w.box.failed = make(chan error, 1)
	return w
}

func (w *lifecycle) makeMoves(moves []string) {
	w.t.Log(strings.Join(moves, " "))
	known := map[string]func(){
		"report": w.report, "photo": w.photo, "step": w.step, "instruct": w.instruct,
		"note": func() { w.append("note") }, "urge": func() { w.append("urge") },
		"backup": w.backup, "restore": w.restore, "rebuild": w.rebuild, "replace": w.replace, "upgrade": w.upgrade,
		"backup-county": w.backupCounty, "restore-county": w.restoreCounty,
		"join": w.join, "settle": w.settle, "restart": func() { w.box.stop(w.t); w.box.start(w.t) },
		"cut": func() { w.setLine(true) }, "heal": func() { w.setLine(false) },
		"cut-join": func() { w.join(); w.setLine(true) },
	}
	for _, move := range moves {
		known[move]()
	}
}

// play makes the moves, and checks what both boxes show in the end.
func (w *lifecycle) play(moves []string) {
	w.makeMoves(moves)
	w.join()
	w.settle()
	w.verify()
	w.rebuild() // The journal must give the same again.
	w.settle()
	w.verify()
}

func (w *lifecycle) marker() string { return fmt.Sprintf("记号%03d。", len(w.written)) }

func (w *lifecycle) acknowledged(marker string, step acknowledgement) {
	w.written[marker], w.unsent[marker] = step, true
}

// matter returns one that the box has, or nil.
func (w *lifecycle) matter() *domain.Record {
	r, err := w.box.Box.Ledger.Record(w.matters[w.random.IntN(len(w.matters))])
	if !errors.Is(err, errs.ErrNotFound) {
		succeed(w.t, err)
	}
	return r
}

// staffed reports whether the box has its accounts. A replacement gets them from the county again after every restore.
func (w *lifecycle) staffed() bool {
	return w.box.Box.Ledger.Policy.Load().Accounts[w.box.grid.User] != nil
}

func (w *lifecycle) report() {
	marker := w.marker()
	r := w.box.report(w.t, marker)
	w.matters = append(w.matters, r.ID)
	w.acknowledged(marker, acknowledgement{matter: r.ID})
}

func (w *lifecycle) append(step string) {
	if r, marker := w.matter(), w.marker(); r != nil {
		_, err := w.box.Box.Step(w.t.Context(), w.box.duty, r.ID, step, "", service.Input{Note: marker})
		succeed(w.t, err)
		w.acknowledged(marker, acknowledgement{matter: r.ID})
	}
}

func (w *lifecycle) photo() {
	if r, marker := w.matter(), w.marker(); r != nil {
		upload := service.Upload{Name: marker + ".jpg", Media: "image/jpeg", Body: strings.NewReader("\xff\xd8\xff\xe0" + marker)}
		_, err := w.box.Box.Attach(w.t.Context(), w.box.duty, r.ID, upload)
		succeed(w.t, err)
		w.acknowledged(marker, acknowledgement{matter: r.ID})
	}
}

// step takes a matter through accepting, resolving and reopening, again and again.
func (w *lifecycle) step() {
	r, marker := w.matter(), w.marker()
	if r == nil {
		return
	}
	step, in := "resolve", service.Input{Note: marker, Fields: map[string]any{"result": "已办"}}
	switch r.State {
	case "reported":
		step, in.Fields = "accept", nil
	case "resolved":
		step, in.Fields, in.Inputs = "reopen", nil, map[string]any{"reason": "relapse"}
	}
	_, err := w.box.Box.Step(w.t.Context(), w.box.duty, r.ID, step, domain.OpText(r.LastA), in)
	if now, _ := w.box.Box.Ledger.Record(r.ID); errors.As(err, new(*errs.Changed)) || err != nil && now.LastA != r.LastA {
		return // The county has just brought a step back.
	}
	succeed(w.t, err)
	w.acknowledged(marker, acknowledgement{matter: r.ID, conflict: true})
}

func (w *lifecycle) instruct() {
	id, marker := w.matters[w.random.IntN(len(w.matters))], w.marker()
	if _, err := w.county.Box.Ledger.Record(id); err == nil {
		_, err = w.county.Box.Step(w.t.Context(), w.officer, id, "instruct", "", service.Input{Note: marker})
		succeed(w.t, err)
		w.written[marker] = acknowledgement{matter: id}
	}
}

func (w *lifecycle) setLine(cut bool) {
	w.cut = cut
	w.box.line.set(cut)
}

// join also gives up the older archives: see TestBackupFromBeforeJoiningDoesNotJoinAgain.
func (w *lifecycle) join() {
	if !w.joined {
		w.setLine(false)
		comeIn(w.t, w.county, w.box)
		w.joined, w.archives, w.ofCounty = true, nil, nil
	}
}

func (w *lifecycle) settle() {
	if w.joined {
		w.setLine(false)
		w.until("the boxes differ", func() error {
			if !sameBase(w.t, w.county, w.box) {
				return errors.New(w.county.state() + "\n" + w.box.state())
			}
			return w.photosOnBothBoxes()
		})
		clear(w.unsent)
	}
}

func (w *lifecycle) backup()       { w.archives = append(w.archives, w.archive(w.box, w.archives)) }
func (w *lifecycle) backupCounty() { w.ofCounty = append(w.ofCounty, w.archive(w.county, w.ofCounty)) }

// archive makes a backup. The first of a list gets a new emergency sheet.
func (w *lifecycle) archive(b *countyBox, earlier []archived) archived {
	a := archived{path: filepath.Join(w.t.TempDir(), "backup.fqb"), unsent: maps.Clone(w.unsent)}
	if len(earlier) > 0 {
		a.secret = earlier[0].secret
	} else {
		sheet, err := b.Box.NewSheet(w.t.Context())
		succeed(w.t, err)
		a.secret = strings.Join(sheet.Secret, "")
	}
	succeed(w.t, backup.Save(a.path, func(to io.Writer) error { return node.Archive(w.t.Context(), b.Box.Box, "1", to) }))
	return a
}

// restore destroys the box, and brings it back from any of its archives.
func (w *lifecycle) restore() {
	if len(w.archives) == 0 {
		return
	}
	from := w.archives[w.random.IntN(len(w.archives))]
	for marker := range w.unsent {
		if step := w.written[marker]; !from.unsent[marker] {
			step.gone = true
			w.written[marker] = step
		}
	}
	w.box = w.successor(w.box, w.unpacking(from))
	w.awaitStaff()
}

// restoreCounty brings the only voter back from any of its archives. The township has the rest of the order.
func (w *lifecycle) restoreCounty() {
	if !w.joined || len(w.ofCounty) == 0 {
		return
	}
	w.settle()
	w.county = w.successor(w.county, w.unpacking(w.ofCounty[w.random.IntN(len(w.ofCounty))]))
	w.until("the county is not recovered", func() error {
		if plan, err := w.county.County().Recover(w.t.Context(), "", false); err != nil || len(plan.Reached) < 2 {
			return fmt.Errorf("%+v, %w", plan, err)
		}
		return second(w.county.County().Recover(w.t.Context(), w.code, false))
	})
	w.until("the county does not get its vote back, as the manual says", func() error {
		if leader := status(w.t, w.county).Leads; leader == "" {
			return errors.New("nobody leads")
		} else if leader == townA {
			promoted := w.box.County().Vote(w.t.Context(), countyCode, true)
			return errors.Join(errors.New("the township leads"), promoted, w.box.County().Transfer(w.t.Context(), countyCode))
		} else if status(w.t, w.county).Voters > 1 {
			return errors.Join(errors.New("the township votes"), w.county.County().Vote(w.t.Context(), townA, false))
		}
		return nil
	})
	w.settle()
}

// until repeats an attempt until it works. Meanwhile it restarts a box that asks for that, as the service manager does.
func (w *lifecycle) until(otherwise string, attempt func() error) {
	w.t.Helper()
	var last struct{ Err error }
	until(w.t, otherwise, func() bool {
		for _, b := range []*countyBox{w.county, w.box} {
			if len(b.failed) == 0 {
				continue
			}
			if why := <-b.failed; !strings.Contains(why.Error(), "the service starts anew") {
				w.t.Fatal(why)
			}
			b.stop(w.t)
			b.start(w.t)
		}
		last.Err = attempt()
		return last.Err == nil
	}, &last)
}

func (w *lifecycle) unpacking(a archived) func(dir string) error {
	return func(dir string) error { return second(node.Restore(w.t.Context(), a.path, a.secret, dir, nil)) }
}

// successor stops a box for good, and starts the one that prepare makes.
func (w *lifecycle) successor(b *countyBox, prepare func(dir string) error) *countyBox {
	b.stop(w.t)
	next := &countyBox{dir: filepath.Join(w.t.TempDir(), "box"), duty: b.duty, grid: b.grid, failed: make(chan error, 1)}
	succeed(w.t, prepare(next.dir))
	next.line.set(w.cut)
	next.start(w.t)
	w.t.Cleanup(func() { next.stop(w.t) })
	return next
}

func (w *lifecycle) awaitStaff() { until(w.t, "the box has no accounts", w.staffed) }

func (w *lifecycle) rebuild() {
	w.box.stop(w.t)
	succeed(w.t, os.Remove(filepath.Join(w.box.dir, "store.db")))
	w.box.start(w.t)
	w.awaitStaff()
}

func (w *lifecycle) replace() {
	if !w.joined {
		return
	}
	w.settle()
	until(w.t, "the box does not give its keys", w.box.Box.Custody.Escrowed)
	w.settle()
	w.box = w.successor(w.box, node.Init)
	until(w.t, "the dead box stays", func() bool { return w.county.County().Retire(w.t.Context(), townA) == nil })
	token, err := w.county.County().Token(townA, time.Hour)
	succeed(w.t, err)
	succeed(w.t, w.box.County().Replace(w.t.Context(), token.Token, w.code, "", nil))
	w.settle()
	w.archives, w.ofCounty = nil, nil
}

// upgrade restarts the county's box and raises the rules level, which the township may hear of much later.
func (w *lifecycle) upgrade() {
	if atNewestLevel(w.county) {
		return
	}
	w.county.stop(w.t)
	w.county.start(w.t)
	until(w.t, "the level is not raised", func() bool {
		return atNewestLevel(w.county) || w.county.County().RaiseLevel(w.t.Context(), envelope.Level, true) == nil
	})
}
