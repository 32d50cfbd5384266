//go:build linux

package main

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	random "math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// island takes the county's box away: the townships show each other what they
// do, and one goes on with a matter that the other hands over.
func island(w *world, p profile) error {
	here, there := &desk{box: w.towns()[0], ws: w.writers}, &desk{box: w.towns()[1], ws: w.writers}
	w.county().port.line(weather{cut: true})
	a, err := here.register("孤岛上移交的事")
	if err == nil {
		a, err = here.step(a, "offer", map[string]any{"to": there.box.organisation, "reason": "place"}, "")
	}
	if err != nil {
		return err
	}
	start := time.Now()
	err = w.until("the neighbour does not see what it is offered", func() (bool, error) { return there.sees(a.ID) })
	if err != nil {
		return err
	}
	w.figures["seen_by_neighbour_s"] = time.Since(start).Seconds()
	if _, err := there.step(a, "take_over", map[string]any{"offer": a.Version}, ""); err != nil {
		return fmt.Errorf("on the island: %w", err)
	}
	if err := w.sleep(p.length); err != nil {
		return err
	}
	w.county().port.line(weather{})
	return nil
}

// dark leaves a township alone while the county brings a kind's next version
// into force. The township merges matters, registers one under the old
// version, and ends an account; all of that counts.
func dark(w *world, p profile) error {
	if err := w.raise(envelope.Level); err != nil { // The kind of this source tree needs the newest rules.
		return err
	}
	town := w.towns()[0]
	here := &desk{box: town, ws: w.writers}
	parent, err := here.register("断线时归并的主件")
	child, err2 := here.register("断线时归并的件")
	if err := errors.Join(err, err2, w.sent(town)); err != nil {
		return err
	}
	town.port.line(weather{cut: true})
	if err := (&desk{box: w.county(), ws: w.writers, person: domain.RoleSystemAdmin}).nextVersion("event"); err != nil {
		return err
	}
	if _, err := here.step(child, "merge_into", map[string]any{"record": parent.ID, "reason": "same_matter"}, ""); err != nil {
		return err
	}
	if now, err := here.look(parent.ID); err != nil {
		return err
	} else {
		w.writers.learn(parent.ID, kept{now.State, now.Version})
	}
	if _, err := here.register("按旧版登记的事"); err != nil {
		return err
	}
	if err := (&desk{box: town, ws: w.writers, person: domain.RoleSecurityAdmin}).disable(leaver); err != nil {
		return err
	}
	if err := w.sleep(p.length); err != nil {
		return err
	}
	town.port.line(weather{})
	return nil
}

// files attaches scans over a line that comes and goes. One bit of a copy
// changes: that is found, and the copy comes again.
func files(w *world, p profile) error {
	town := w.towns()[0]
	d := &desk{box: town, ws: w.writers}
	a, err := d.register("带扫描件的事")
	if err != nil {
		return err
	}
	const scans = 4
	for i := range scans {
		town.port.line(weather{cut: i%2 == 0, rate: 8_000_000})
		scan := make([]byte, 4<<20)
		random.NewChaCha8([32]byte{byte(i)}).Read(scan)
		copy(scan, "\xff\xd8\xff\xe0")
		if err := errors.Join(d.attach(a.ID, scan), w.sleep(p.length/scans)); err != nil {
			return err
		}
	}
	town.port.line(weather{})
	if err := w.copied(d, a.ID, scans); err != nil {
		return err
	}
	if err := errors.Join(town.stop(), w.flipOne(filepath.Join(town.dir, "blobs", "*", "*"))); err != nil {
		return err
	}
	if _, err := town.tool("check"); err == nil {
		return errors.New("check does not find the attachment that changed")
	}
	if err := town.start(); err != nil {
		return err
	}
	if err := d.readAll(a.ID); err != nil { // whoever reads it finds it too
		return err
	}
	return w.copied(d, a.ID, scans)
}

// copied waits until each of n files is here and on another box.
func (w *world) copied(d *desk, id string, n int) error {
	return w.until("the attachments are not on two boxes", func() (bool, error) {
		r, err := d.look(id)
		if err != nil || len(r.Files) != n {
			return false, err
		}
		for _, f := range r.Files {
			if !f.Readable || f.Copies < 2 {
				return false, nil
			}
		}
		return true, nil
	})
}

// until repeats a question until the answer is yes.
func (w *world) until(otherwise string, ask func() (bool, error)) error {
	for start := time.Now(); ; {
		done, err := ask()
		if done || err != nil {
			return err
		}
		if time.Since(start) > convergeLimit {
			return errors.New(otherwise)
		}
		if err := w.sleep(100 * time.Millisecond); err != nil {
			return err
		}
	}
}

// flipOne changes one bit in one of the files that a pattern names.
func (w *world) flipOne(pattern string) error {
	names, err := filepath.Glob(pattern)
	if err != nil || len(names) == 0 {
		return errors.Join(err, fmt.Errorf("no file is like %s", pattern))
	}
	return w.flip(names[w.chance.IntN(len(names))])
}

// look gives a record as its page shows it.
func (d *desk) look(id string) (r api.Record, err error) {
	return r, d.get("/records/"+id, &r)
}

func (d *desk) attach(id string, body []byte) error {
	return d.attachNamed(id, "scan.jpg", body)
}

func (d *desk) attachNamed(id, name string, body []byte) error {
	if err := d.signIn(); err != nil {
		return err
	}
	req, err := http.NewRequest(http.MethodPut, d.box.url()+"/api/v1/records/"+id+"/files?name="+name, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", http.DetectContentType(body))
	req.Header.Set("Idempotency-Key", rand.Text())
	req.Header.Set("X-CSRF-Token", d.csrf)
	res, err := d.http.Do(req)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(res.Body)
	if err = errors.Join(err, res.Body.Close()); err == nil && res.StatusCode != http.StatusOK {
		err = fmt.Errorf("attach: %s: %.300s", res.Status, text)
	}
	return err
}

// readAll reads each attachment until it is whole: one that changed on the
// disk is refused, and comes again from another box.
func (d *desk) readAll(id string) error {
	r, err := d.look(id)
	for _, f := range r.Files {
		for start := time.Now(); err == nil; time.Sleep(100 * time.Millisecond) {
			failed := d.get("/records/"+id+"/files/"+f.Hash, nil)
			if failed == nil {
				break
			}
			if time.Since(start) > convergeLimit {
				err = fmt.Errorf("an attachment does not come again: %w", failed)
			}
		}
	}
	return err
}

// nextVersion brings a kind of this source tree into force once more, one
// version on.
func (d *desk) nextVersion(kind string) error {
	source, err := os.ReadFile(filepath.Join("node", "internal", "core", "catalog", "kinds", kind+".yaml"))
	if err != nil {
		return err
	}
	before, after, _ := strings.Cut(string(source), "\nversion: ")
	number, rest, _ := strings.Cut(after, "\n")
	version, err := strconv.Atoi(number)
	if err != nil {
		return err
	}
	var result api.DefinitionResult
	if err := d.post("/definitions", api.DefinitionInput{YAML: fmt.Sprintf("%s\nversion: %d\n%s", before, version+1, rest)},
		&result); err != nil ||
		!result.Adopted {
		return errors.Join(fmt.Errorf("the next version of %s is not adopted: %+v", kind, result), err)
	}
	return nil
}

func (d *desk) disable(username string) error {
	var all api.AccountList
	if err := d.get("/accounts", &all); err != nil {
		return err
	}
	for _, a := range all.Items {
		if a.Username == username {
			return d.post("/accounts/"+a.ID+"/disable", struct{}{}, &a)
		}
	}
	return fmt.Errorf("there is no account %s", username)
}
