//go:build linux

package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
)

// convergeLimit is how long a county may need after its last fault.
const convergeLimit = 3 * time.Minute

// converge waits until all boxes have the same base and nothing waits. A box
// that ends itself is started again, as the service manager does.
func (w *world) converge(limit time.Duration) (took time.Duration, err error) {
	start := time.Now()
	for {
		if err := w.revive(); err != nil {
			return time.Since(start), err
		}
		state, equal, err := w.compare()
		if err == nil && equal {
			return time.Since(start), nil
		}
		if time.Since(start) > limit {
			return time.Since(start), errors.Join(fmt.Errorf("the boxes differ after %s:%s", limit, state), err)
		}
		if err := w.sleep(200 * time.Millisecond); err != nil {
			return time.Since(start), err
		}
	}
}

// rest waits until nothing happens any more: a box that said something again
// looks for numbers that were given twice, and gives others. It does so every
// five seconds, and a busy machine may have it begin late.
func (w *world) rest() error {
	const pause = 12 * time.Second
	before := ""
	for {
		if _, err := w.converge(convergeLimit); err != nil {
			return err
		}
		s, err := w.county().status()
		if err != nil || s.Base == before {
			return err
		}
		before = s.Base
		if err := w.sleep(pause); err != nil {
			return err
		}
	}
}

func (w *world) revive() error {
	var all []error
	for _, b := range w.boxes {
		_, err := b.revive()
		all = append(all, err)
	}
	return errors.Join(all...)
}

// compare reports whether all boxes are equal. Two bases at one place that
// differ will never be.
func (w *world) compare() (state string, equal bool, err error) {
	equal = true
	bases, first := map[uint64]string{}, ""
	for _, b := range w.boxes {
		s, err := b.status()
		if err != nil {
			return state, false, err
		}
		if !s.Joined {
			continue // not yet
		}
		state += fmt.Sprintf(
			"\n  %s at %d, base %.8s, %d to send, %d to come, %d files alone, led by %q %s %s",
			b.organisation,
			s.Applied,
			s.Base,
			s.WaitsOut,
			s.WaitsIn,
			s.FilesAlone,
			s.Leads,
			s.Problem,
			s.Halted,
		)
		if known, ok := bases[s.BaseAt]; ok && known != s.Base {
			return state, false, fmt.Errorf("bases differ at %d", s.BaseAt)
		}
		bases[s.BaseAt] = s.Base
		if first == "" {
			first = s.Base
		}
		equal = equal && s.Base == first && s.Base != "" && s.WaitsOut+s.WaitsIn+s.FilesAlone == 0 && s.Halted == ""
	}
	return state, equal, nil
}

// kept is what must be the same of a record on every box.
type kept struct{ state, version string }

// check proves every stopped box and compares it with what was acknowledged.
func (w *world) check() error {
	want := w.writers.acknowledged()
	_, roaming := w.errands.said()
	if w.scenario.again { // what was said again has another name
		unnamed(want)
	}
	return w.eachBox(func(b *box) error {
		if err := w.sameHistory(b); err != nil {
			return err
		}
		if _, err := b.tool("check"); err != nil {
			return err
		}
		have, err := b.matters(want, w.scenario.renews)
		if err != nil {
			return fmt.Errorf("%s: %w", b.organisation, err)
		}
		if w.scenario.again {
			unnamed(have)
		}
		for id := range roaming { // several boxes said what became of it
			if _, there := have[id]; !there {
				return fmt.Errorf("%s does not have %s, which went from hand to hand", b.organisation, id)
			}
			delete(have, id)
		}
		if err := sameRecords(want, have); err != nil {
			return fmt.Errorf("%s: %w", b.organisation, err)
		}
		return nil
	})
}

// sameHistory compares byte for byte what a box and the county's own keep of
// the log.
func (w *world) sameHistory(b *box) error {
	read := func(b *box) (all []byte, err error) {
		names, err := filepath.Glob(filepath.Join(b.dir, "history", "county", "*.seg"))
		for _, name := range names {
			part, failed := os.ReadFile(name)
			all, err = append(all, part...), errors.Join(err, failed)
		}
		return all, err
	}
	ours, err := read(w.county())
	theirs, err2 := read(b)
	if err := errors.Join(err, err2); err != nil {
		return err
	}
	if len(ours) == 0 || !bytes.Equal(ours, theirs) {
		return fmt.Errorf(
			"%s keeps another log of the county than the county's box (%d and %d bytes)",
			b.organisation,
			len(theirs),
			len(ours),
		)
	}
	return nil
}

func unnamed(all map[string]kept) {
	for id, k := range all {
		all[id] = kept{state: k.state}
	}
}

// sameRecords compares acknowledgements with a box. Whatever the box has
// beyond them is a matter that came to stand twice.
func sameRecords(want, have map[string]kept) error {
	lost, changed, doubled := 0, 0, 0
	var example []string
	note := func(n *int, what, id string) {
		if *n++; *n <= 3 {
			example = append(example, fmt.Sprintf("%s %s: acknowledged %+v, here %+v", what, id, want[id], have[id]))
		}
	}
	for id, k := range want {
		if h, ok := have[id]; !ok {
			note(&lost, "lost", id)
		} else if h != k {
			note(&changed, "changed", id)
		}
	}
	for id := range have {
		if _, ok := want[id]; !ok {
			note(&doubled, "doubled", id)
		}
	}
	if lost+changed+doubled == 0 {
		return nil
	}
	return fmt.Errorf(
		"%d of %d acknowledged records are lost, %d changed, %d are there that nobody acknowledged: %v",
		lost,
		len(want),
		changed,
		doubled,
		example,
	)
}

// keptOf returns what is compared of a record. Where a kind got a new version, the box may have moved the record to it
// after the acknowledged step, with one restatement that changes nothing.
func keptOf(r *domain.Record, want kept, renews bool) kept {
	if n := len(r.Steps); renews && n > 1 && domain.OpText(r.Steps[n-2].Op) == want.version {
		last := r.Steps[n-1]
		if last.Op == r.LastA && last.Effect == domain.Restate && last.Actor.Role == domain.RoleBox &&
			len(last.Changed)+len(last.Inputs) == 0 {
			return kept{r.State, want.version}
		}
	}
	return kept{r.State, domain.OpText(r.LastA)}
}

// matters reads all events of a stopped box, and the acknowledged records of other kinds.
func (b *box) matters(want map[string]kept, renews bool) (map[string]kept, error) {
	out := map[string]kept{}
	return out, harness.EachRecord(b.dir, func(r *domain.Record) error {
		if k, acknowledged := want[r.ID.String()]; acknowledged || r.Definition.ID == "event" {
			out[r.ID.String()] = keptOf(r, k, renews)
		}
		return nil
	})
}
