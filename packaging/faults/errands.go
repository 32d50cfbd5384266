//go:build linux

package main

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
)

// Matters go from hand to hand in every scenario, whatever else is done to the
// county: handed over, recalled, merged, with notes and files written all the
// while by people who cannot know yet. What was answered is asked for at the
// end by whoever has the matter then.

// word is a note or a file that was acknowledged.
type word struct {
	record string
	text   string // of the note, or name of the file
	file   bool
	by     *box
}

// errands remembers, outside of the boxes, what was written on matters that
// go about.
type errands struct {
	mu      sync.Mutex
	words   []word
	roaming map[string]bool // records whose last step is nobody's alone
	moving  chan move
	open    []unanswered
}

// unanswered is a request for a new matter that its sender gave up on. A box that
// was paused may still carry it out later.
type unanswered struct {
	desk  *desk
	key   string
	input api.CreateInput
}

// move is a matter that the county is to take: one that it is offered, or by
// force.
type move struct {
	answer
	recall bool
}

func newErrands() *errands {
	return &errands{roaming: map[string]bool{}, moving: make(chan move, 1024)}
}

func (e *errands) note(w word) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.words = append(e.words, w)
}

func (e *errands) said() ([]word, map[string]bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clone(e.words), maps.Clone(e.roaming)
}

const (
	errandPace = time.Second
	// errandsEach bounds what has to be looked at in the end.
	errandsEach = 60
)

// startErrands has one person at each township send matters about, and one at
// the county take them.
func (w *world) startErrands() {
	for _, b := range w.towns() {
		w.writers.work.Go(func() { w.sendAbout(b) })
	}
	w.writers.work.Go(w.takeOver)
}

// sendAbout ends with the writers. Refusals are part of an errand: whoever was
// too late is told so.
func (w *world) sendAbout(b *box) {
	d := &desk{box: b, ws: w.writers}
	for n := 0; n < errandsEach && w.writers.stop.Err() == nil; n++ {
		time.Sleep(errandPace)
		if !w.writers.during(b, func() { w.oneErrand(d, n) }) {
			return
		}
	}
}

// during does something unless the officers of the box went home; still waits
// for its end.
func (ws *writers) during(b *box, f func()) bool {
	ws.gate.RLock()
	defer ws.gate.RUnlock()
	if ws.home[b] {
		return false
	}
	f()
	return true
}

func (w *world) oneErrand(d *desk, n int) {
	a, err := w.begin(d, fmt.Sprint("移交测试", n))
	if err != nil {
		return
	}
	w.errands.roam(a.ID)
	w.say(d, a.ID)
	switch n % 3 {
	case 0:
		if a, err = d.errand("/records/"+a.ID+"/steps/offer",
			api.StepInput{Seen: a.Version, Inputs: map[string]any{"to": countyCode, "reason": "beyond"}}); err == nil {
			w.errands.moving <- move{answer: a}
		}
	case 1:
		w.errands.moving <- move{answer: a, recall: true}
	case 2:
		w.merge(d, a)
	}
	w.say(d, a.ID)
	time.Sleep(errandPace / 2)
	w.say(d, a.ID) // it may be the county's by now
}

// begin registers the matter of an errand, and remembers the request if it got no answer.
func (w *world) begin(d *desk, title string) (answer, error) {
	request := unanswered{d, rand.Text(), api.CreateInput{Kind: "event", Step: "register",
		Fields: map[string]any{"title": title, "type": "01"}}}
	a, err := d.errandWithKey("/records", request.key, request.input)
	if errors.Is(err, errNone) {
		w.errands.mu.Lock()
		defer w.errands.mu.Unlock()
		w.errands.open = append(w.errands.open, request)
	}
	return a, err
}

// repeatUnanswered sends each such request again under its idempotency key, after the
// writers have ended. The answer names the one matter that may exist for it. Without
// an answer, the checker reports any matter that the first attempt left behind.
func (w *world) repeatUnanswered() {
	for _, request := range w.errands.open {
		w.writers.during(request.desk.box, func() {
			a, err := request.desk.errandWithKey("/records", request.key, request.input)
			if errors.Is(err, errSignedOut) {
				a, err = request.desk.errandWithKey("/records", request.key, request.input)
			}
			if err == nil {
				w.errands.roam(a.ID)
			}
		})
	}
}

// merge puts a second report to the matter.
func (w *world) merge(d *desk, parent answer) {
	child, err := w.begin(d, "同一件事")
	if err != nil {
		return
	}
	w.errands.roam(child.ID)
	_, _ = d.errand(
		"/records/"+child.ID+"/steps/merge_into",
		api.StepInput{Seen: child.Version, Inputs: map[string]any{"record": parent.ID, "reason": "same_matter"}},
	)
}

func (e *errands) roam(id string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.roaming[id] = true
}

// say adds a note and a small file. What is answered counts.
func (w *world) say(d *desk, id string) {
	text := "话" + rand.Text()
	if r, err := d.look(id); err == nil {
		if _, err := d.errand("/records/"+id+"/steps/note", api.StepInput{Seen: r.Version, Note: text}); err == nil {
			w.errands.note(word{record: id, text: text, by: d.box})
		}
	}
	name := rand.Text() + ".txt"
	if d.attachNamed(id, name, []byte("附件"+name)) == nil {
		w.errands.note(word{record: id, text: name, file: true, by: d.box})
	}
}

// takeOver accepts what is offered to the county, recalls other matters, and
// adds a word of its own.
func (w *world) takeOver() {
	d := &desk{box: w.county(), ws: w.writers}
	for {
		select {
		case a := <-w.errands.moving:
			for end := time.Now().Add(time.Minute); w.writers.stop.Err() == nil && time.Now().Before(end); time.Sleep(errandPace / 4) {
				taken := false
				if !w.writers.during(d.box, func() { taken = w.take(d, a) }) {
					return
				}
				if taken {
					break
				}
			}
		case <-w.writers.stop.Done():
			return
		}
	}
}

func (w *world) take(d *desk, a move) bool {
	r, err := d.look(a.ID)
	if err != nil || !a.recall && r.OfferedTo == "" {
		return false
	}
	step, in := "take_over", api.StepInput{Seen: a.Version, Inputs: map[string]any{"offer": a.Version}}
	if a.recall {
		step, in = "recall", api.StepInput{Seen: r.Version, Inputs: map[string]any{"to": countyCode}, Note: "县里直接办"}
	}
	_, err = d.errand("/records/"+a.ID+"/steps/"+step, in)
	if err == nil {
		w.say(d, a.ID)
	}
	return err == nil
}

// errandLimit is how long one waits for an answer: what has none is forgotten,
// and whoever wants the boxes still does not wait for it.
const errandLimit = 15 * time.Second

// errand writes until there is an answer, which may be a refusal.
func (d *desk) errand(path string, in any) (answer, error) {
	return d.errandWithKey(path, rand.Text(), in)
}

func (d *desk) errandWithKey(path, key string, in any) (a answer, err error) {
	for end := time.Now().Add(errandLimit); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		if err = d.signIn(); err == nil {
			err = d.send(path, key, in, &a)
		}
		if !errors.Is(err, errNone) && !errors.Is(err, errSignedOut) {
			return a, err
		}
		if d.ws.stop.Err() != nil {
			return a, err
		}
	}
	return a, err
}

// checkWords asks, as people would: is every word that was answered where the
// matter is, or before somebody who may decide on it. Boxes still run.
func (w *world) checkWords() error {
	words, _ := w.errands.said()
	w.figures["words"] = float64(len(words))
	byBox := map[string]*desk{}
	for _, b := range w.boxes {
		byBox[b.organisation] = &desk{box: b, ws: w.writers}
	}
	var lost []string
	for record, said := range byRecord(words) {
		missing, err := w.missing(byBox, record, said)
		if err != nil {
			return err
		}
		lost = append(lost, missing...)
	}
	if len(lost) > 0 {
		return fmt.Errorf("%d of %d words that were answered reach nobody: %v", len(lost), len(words), lost[:min(3, len(lost))])
	}
	return nil
}

func byRecord(words []word) map[string][]word {
	out := map[string][]word{}
	for _, said := range words {
		out[said.record] = append(out[said.record], said)
	}
	return out
}

// missing gives the words on a record that nobody who has it can read.
func (w *world) missing(desks map[string]*desk, record string, said []word) (lost []string, err error) {
	r, home, err := whoHas(desks, record)
	if err != nil {
		return nil, err
	}
	shown, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	var asked []byte
	for _, s := range said {
		if strings.Contains(string(shown), s.text) {
			if err := home.opens(r, s); err != nil {
				lost = append(lost, err.Error())
			}
			continue
		}
		if asked == nil {
			if asked, err = home.asked(record); err != nil {
				return nil, err
			}
		}
		if !strings.Contains(string(asked), s.text) {
			lost = append(lost, fmt.Sprintf("%s, written at %s on %s, which is with %s", s.text, s.by.organisation, record, r.Custodian))
		}
	}
	return lost, nil
}

// whoHas finds the record at the box of its custodian, which may have a parent
// in its place.
func whoHas(desks map[string]*desk, record string) (r api.Record, home *desk, err error) {
	for _, d := range desks {
		r, err = d.look(record)
		if err != nil {
			continue
		}
		home = desks[r.Custodian]
		r, err = home.look(record)
		return r, home, err
	}
	return r, nil, fmt.Errorf("nobody has record %s: %w", record, err)
}

// arriveLimit is how long a small file may still be on its way.
const arriveLimit = 20 * time.Second

// opens reads a file until it has come.
func (d *desk) opens(r api.Record, s word) (err error) {
	for end := time.Now().Add(arriveLimit); ; time.Sleep(200 * time.Millisecond) {
		if err = d.readable(r, s); err == nil || time.Now().After(end) {
			return err
		}
	}
}

// readable opens a file that the page names.
func (d *desk) readable(r api.Record, s word) error {
	if !s.file {
		return nil
	}
	for _, f := range r.Files {
		if f.Name == s.text {
			return d.get("/records/"+r.ID+"/files/"+f.Hash, nil)
		}
	}
	return fmt.Errorf("the file %s stands in the timeline alone", s.text)
}

// asked is what people at the box are asked to decide on the record.
func (d *desk) asked(record string) ([]byte, error) {
	var list api.DecisionList
	if err := d.get("/decisions", &list); err != nil {
		return nil, err
	}
	list.Items = slices.DeleteFunc(list.Items, func(i api.Decision) bool { return i.Record.ID != record })
	return json.Marshal(list.Items)
}

// checkCounts compares what a box says in figures with what it lists: each
// township at home and at the county, and the county as their sum. A box may
// still be giving new numbers to what a copy of it numbered too.
func (w *world) checkCounts() error {
	return w.eachBox(func(b *box) error {
		var differs error
		d := &desk{box: b, ws: w.writers}
		err := w.until(b.organisation+" does not come to the same figures", func() (bool, error) {
			differs = w.checkFigures(d)
			return differs == nil, nil
		})
		return errors.Join(err, differs)
	})
}

func (w *world) checkFigures(d *desk) error {
	b := d.box
	var o api.Overview
	if err := d.get("/overview", &o); err != nil {
		return err
	}
	said, sum := map[string]int64{b.organisation: o.Sum.Open}, int64(0)
	for _, place := range o.Places {
		if b == w.county() && place.Open != nil {
			said[place.Code] = *place.Open
			sum += *place.Open
		}
	}
	if b == w.county() && sum != o.Sum.Open {
		return fmt.Errorf("%s: the places add up to %d open matters, their sum is %d", b.organisation, sum, o.Sum.Open)
	}
	if b != w.county() {
		if err := w.checkSearch(d); err != nil {
			return err
		}
	}
	for town, open := range said {
		listed, err := d.countOpen(town)
		if err != nil {
			return err
		}
		if listed != open {
			return fmt.Errorf("%s: the overview has %d open matters of %s, the list %d", b.organisation, open, town, listed)
		}
	}
	return nil
}

// countOpen counts a township's open casework in the lists.
func (d *desk) countOpen(town string) (n int64, err error) {
	kinds, err := harness.Kinds()
	if err != nil {
		return 0, err
	}
	rows, err := d.list("/records?queue=all&open=true&town=" + town)
	for _, r := range rows {
		if kind, _, known := kinds.Current(r.Kind); known && isCasework(kind) {
			n++
		}
	}
	return n, err
}

func (d *desk) list(path string) (rows []api.RecordRow, err error) {
	cursor := ""
	for {
		var page api.RecordPage
		if err := d.get(path+"&limit=200&cursor="+cursor, &page); err != nil {
			return rows, err
		}
		rows = append(rows, page.Items...)
		if cursor = page.Next; cursor == "" {
			return rows, nil
		}
	}
}

// checkSearch compares what a township finds, and its facets, with its list.
func (w *world) checkSearch(d *desk) error {
	town := d.box.organisation
	var found api.SearchResult
	if err := d.get("/search?kind=event&q="+url.QueryEscape("测试")+"&town="+town, &found); err != nil {
		return err
	}
	if found.Rebuilding || found.Partial || found.IndexedTo < found.Head {
		return fmt.Errorf("%s does not index what it has", town)
	}
	rows, err := d.list("/records?queue=all&kind=event&town=" + town)
	if err != nil {
		return err
	}
	states, all := map[string]int64{}, int64(0)
	for _, r := range rows {
		if strings.Contains(r.Title, "测试") {
			states[r.State]++
			all++
		}
	}
	if found.Total != all {
		return fmt.Errorf("%s finds %d matters, and lists %d", town, found.Total, all)
	}
	for _, f := range found.Facets["state"] {
		if states[f.Code] != f.Count {
			return fmt.Errorf("%s counts %d matters as %s, and lists %d", town, f.Count, f.Code, states[f.Code])
		}
	}
	return nil
}
