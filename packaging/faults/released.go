//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// fromRelease upgrades a county of the last release through the routes of the county's page while people work. A township goes back
// and upgrades again, and the rules level is raised. The matters that were open before then take the steps that are new.
func fromRelease(w *world, _ profile) error {
	var matters []*openMatter
	for _, b := range w.towns() {
		opened, err := w.openEveryKind(b)
		if err != nil {
			return err
		}
		matters = append(matters, opened...)
	}
	start, admin := time.Now(), &desk{box: w.county(), ws: w.writers, person: domain.RoleSystemAdmin, patience: 2 * time.Minute}
	file, err := w.publish()
	if err == nil {
		err = w.rollOut(admin, file)
	}
	if err != nil {
		return err
	}
	w.figures["upgraded_s"] = time.Since(start).Seconds()
	err = w.until("the county's page does not offer the newest rules", func() (bool, error) {
		var page api.County
		err := admin.get("/county", &page)
		return page.Level == envelope.BaselineLevel && page.NextLevel == envelope.Level, err
	})
	if err == nil {
		err = w.goBackAndForth(w.towns()[0], file)
	}
	if err == nil {
		err = w.until("the county does not hear of the second upgrade", func() (bool, error) {
			var page api.County
			err := admin.get("/county", &page)
			return page.NextLevel == envelope.Level, err
		})
	}
	if err == nil {
		err = admin.put("/county/level", api.LevelRaise{Level: envelope.Level}, nil)
	}
	if err != nil {
		return err
	}
	start = time.Now()
	err = w.takeNewSteps(matters)
	w.figures["new_steps_taken_s"] = time.Since(start).Seconds()
	return err
}

// openReleased installs the last release on a box, and sets the box up through that program alone.
func (w *world) openReleased(b *box) error {
	program, err := released.Build(released.Baseline)
	if err == nil {
		err = b.install(program)
	}
	if err == nil {
		_, err = b.tool("init", "--key-place", "inside")
	}
	if err != nil {
		return err
	}
	list := "code,name,level,parent,abbr\n" + countyCode + ",诸暨市,county,,\n"
	for i := range w.scenario.boxes - 1 {
		d := division(i)
		list += fmt.Sprintf("%s,%s,township,%s,%s\n%[1]s%[5]s,%[2]s村,village,%[1]s,\n", d.Code, d.Name, d.Parent, d.Abbr, villageSuffix)
	}
	if err := errors.Join(b.start(), b.importList("divisions", list)); err != nil {
		return err
	}
	printed, err := b.tool("setup-code")
	code := regexp.MustCompile(`setup code: (\S+)`).FindSubmatch(printed)
	if code == nil {
		return errors.Join(err, fmt.Errorf("%s prints no setup code", b.organisation))
	}
	setup := setupOf(b.organisation, string(code[1]))
	setup.Joining, setup.OlderCounty = b != w.county(), w.level < envelope.BaselineLevel
	if err := (&desk{box: b, http: &http.Client{Timeout: time.Minute}}).send("/setup", rand.Text(), setup, nil); err != nil {
		return err
	}
	_, err = (&desk{box: b, person: domain.RoleSecurityAdmin}).hire(officer, officerRole(b.organisation), b.organisation)
	return err
}

func (b *box) importList(list, csv string) error {
	path := b.dir + "." + list + ".csv"
	if err := os.WriteFile(path, []byte(csv), 0o600); err != nil {
		return err
	}
	_, err := b.tool("import", list, path)
	return err
}

// hire makes an account, whose owner then chooses the usual password.
func (d *desk) hire(username, role, organisation string) (*desk, error) {
	var a api.Account
	in := api.AccountInput{Username: username, Name: "工作人员", Grants: []api.GrantInput{{Role: role, Organisation: organisation}}}
	if err := d.post("/accounts", in, &a); err != nil {
		return nil, err
	}
	first := &desk{box: d.box, person: username, password: a.Initial}
	err := first.post("/session/password", api.PasswordChange{Old: a.Initial, New: password}, nil)
	return &desk{box: d.box, ws: d.ws, person: username}, err
}

// publish signs the program under test into an upgrade file. Every box gets what an upgrade needs: the key and a nightly backup.
func (w *world) publish() (file []byte, err error) {
	program, key, signed := w.county().binary, filepath.Join(w.dir, "publisher"), filepath.Join(w.dir, "fengqiao.upgrade")
	lines := [][]string{{program, "upgrade", "keygen", key}, {program, "upgrade", "sign", "--key", key + ".key", "--to", signed, program}}
	for _, b := range w.boxes {
		lines = append(lines, b.program("upgrade", "trust", key+".pub"))
		admin, nightly := &desk{box: b, person: domain.RoleSystemAdmin}, api.NightlyInput{Dir: b.dir + ".backup", Keep: 7, OwnDisk: true}
		if err := errors.Join(os.Mkdir(nightly.Dir, 0o700), admin.put("/backup", nightly, nil)); err != nil {
			return nil, err
		}
	}
	for _, line := range lines {
		if _, err := execute("", line); err != nil {
			return nil, err
		}
	}
	return os.ReadFile(signed)
}

// rollOut uploads the file, and has one township install it before the other boxes. People work from then on.
func (w *world) rollOut(admin *desk, file []byte) error {
	var page api.Upgrade
	baseline, err := released.Version(released.Baseline)
	if err == nil {
		err = admin.put("/upgrade/file", file, &page)
	}
	if err != nil {
		return err
	}
	if page.Running != baseline || len(page.Boxes) != len(w.boxes) {
		return fmt.Errorf("before the upgrade the county's page says %+v", page)
	}
	w.writers.setPace(10 * pace) // The installers watch their boxes for minutes.
	w.startWriters(1)
	w.startErrands()
	first := page.Boxes[slices.IndexFunc(page.Boxes, func(b api.UpgradeBox) bool { return !b.Self })]
	if err := admin.put("/upgrade/plan", api.UpgradePlan{First: first.Origin}, nil); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(w.ctx, 10*time.Minute)
	defer cancel()
	failed := make([]error, len(w.boxes))
	var installers sync.WaitGroup
	for i, b := range w.boxes {
		installers.Go(func() { failed[i] = b.runInstaller(ctx) })
	}
	if err = w.awaitUpgrade(ctx, admin, page.Staged); err != nil {
		cancel()
	}
	installers.Wait()
	return errors.Join(err, errors.Join(failed...))
}

// goBackAndForth has the last release's installer take a box's upgrade back, and after a while install it again.
func (w *world) goBackAndForth(b *box, file []byte) error {
	ctx, cancel := context.WithTimeout(w.ctx, 10*time.Minute)
	defer cancel()
	admin := &desk{box: b, ws: w.writers, person: domain.RoleSystemAdmin, patience: 2 * time.Minute}
	err := w.until("the township does not come to the last release's level", func() (bool, error) {
		s, err := b.status()
		return s.Level == envelope.BaselineLevel, err
	})
	if err = errors.Join(err, w.sleep(3*time.Second)); err != nil { // The box has told its installer by then.
		return err
	}
	var page api.Upgrade
	if err := errors.Join(b.serveInstaller(ctx, "back"), w.sleep(10*time.Second), admin.put("/upgrade/file", file, &page)); err != nil {
		return err
	}
	if !strings.HasSuffix(page.Running, released.Baseline) {
		return fmt.Errorf("after going back the township's page says %+v", page)
	}
	version := page.Staged
	if err := admin.post("/upgrade", nil, nil); err != nil {
		return err
	}
	if err = errors.Join(b.runInstaller(ctx), admin.get("/upgrade", &page)); err == nil && page.Running != version {
		err = fmt.Errorf("after the second upgrade the township's page says %+v", page)
	}
	return err
}

// awaitUpgrade watches the county's page until every box runs the version. The page is away while its own box starts.
func (w *world) awaitUpgrade(ctx context.Context, admin *desk, version string) error {
	for {
		var page api.Upgrade
		err := admin.get("/upgrade", &page)
		done, stopped := 0, page.Halted || page.Trouble
		for _, b := range page.Boxes {
			if stopped = stopped || b.Stage == "stopped"; b.Stage == "done" && b.Running == version {
				done++
			}
		}
		if done == len(w.boxes) && !stopped {
			return nil
		}
		if stopped || ctx.Err() != nil {
			return errors.Join(fmt.Errorf("the upgrade does not end well: %+v", page), err)
		}
		time.Sleep(time.Second)
	}
}
