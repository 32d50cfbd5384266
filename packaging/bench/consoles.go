package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
)

const (
	walls         = 3
	consoleWrites = 126 // one a second: 18 matters of seven steps
)

// staff are the 50 people of a large township. Those with several units are spread over them.
var staff = []struct {
	people int
	role   string
	units  []string // what follows the township's code
}{
	{4, domain.RoleDutyOfficer, []string{""}},
	{8, domain.RoleLeader, []string{""}},
	{2, domain.RolePetitionOfficer, []string{""}},
	{2, domain.RoleJusticeOfficer, []string{"-S03"}},
	{4, domain.RoleMediator, []string{"-C01"}},
	{18, domain.RoleStationOfficer, []string{"-S01", "-S02", "-S04"}},
	{12, domain.RoleVillageCadre, nil}, // in four villages
}

// measureConsoles has 50 people keep their inboxes open beside three walls, while matters move on once a second.
func measureConsoles(ctx context.Context, o options) (err error) {
	if err := seedLarge(ctx, o); err != nil {
		return err
	}
	dir := filepath.Join(o.dir, "consoles")
	if err := copyBox(ctx, largeDir(o), dir); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	roles, err := hireStaff(ctx, dir)
	if err != nil {
		return err
	}
	p, err := startFengqiao(ctx, o, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	duty, err := signIn(p, walls)
	if err != nil {
		return err
	}
	station, err := signInAs(p, "station", 1)
	if err = errors.Join(err, duty.awaitBackground(ctx)); err != nil {
		return err
	}
	var screens []*screen
	for i, role := range roles {
		person, err := signInAs(p, staffName(i), 1)
		if err != nil {
			return err
		}
		screens = append(screens, newConsole(p, person.desks[0], role))
	}
	for _, d := range duty.desks {
		screens = append(screens, newWall(p, d))
	}
	return watchScreens(ctx, duty, station, screens)
}

func staffName(i int) string { return fmt.Sprintf("staff%02d", i) }

// hireStaff makes the accounts, and returns the role of each.
func hireStaff(ctx context.Context, dir string) (roles []string, err error) {
	box, err := node.OpenBox(service.Options{Dir: filepath.Join(dir, "box")})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, box.Close()) }()
	s := &seeding{box: box}
	if err := s.people(); err != nil {
		return nil, err
	}
	for _, group := range staff {
		for i := range group.people {
			unit := s.villages[i%4]
			if group.units != nil {
				unit = demo.Township + group.units[i%len(group.units)]
			}
			account, _, err := box.CreateAccount(ctx, box.Technician(), service.NewAccount{Username: staffName(len(roles)), Name: "测量用账号",
				Password: demo.Password, Grants: []domain.Grant{{Role: group.role, Organisation: unit}}})
			if err == nil {
				err = harness.KeepPassword(ctx, box, account.ID)
			}
			if err != nil {
				return nil, err
			}
			roles = append(roles, group.role)
		}
	}
	return roles, nil
}

func watchScreens(ctx context.Context, duty, station *fengqiao, screens []*screen) error {
	ctx, cancel := context.WithCancelCause(ctx)
	var work sync.WaitGroup
	defer work.Wait()
	defer cancel(nil)
	for _, s := range screens {
		work.Go(func() { cancel(s.follow(ctx)) })
	}
	time.Sleep(5 * time.Second) // Every screen loads for the first time.
	before, err := duty.busy()
	if err != nil {
		return err
	}
	began := time.Now()
	sent, err := moveMatters(ctx, duty, station)
	after, unread := duty.busy()
	processors := (after - before).Seconds() / time.Since(began).Seconds()
	time.Sleep(3 * time.Second) // The last change arrives.
	if err = errors.Join(err, unread, context.Cause(ctx)); err != nil {
		return err
	}
	cancel(nil)
	work.Wait()
	fmt.Printf("%d consoles and %d walls, one write a second: the box uses %.2f processors\n\n", len(screens)-walls, walls, processors)
	return printDelays(screens, sent)
}

// moveMatters takes six matters at a time from the call to their closing, by turns. It returns when each was written.
func moveMatters(ctx context.Context, duty, station *fengqiao) (map[string][]time.Time, error) {
	steps := []struct {
		by         *fengqiao
		name, body string
	}{
		{duty, "register", `{"kind":"event","step":"register","fields":{"title":"村口路灯不亮","type":"01","village":"` + duty.village + `"}}`},
		{duty, "dispatch", `{"inputs":{"to":"` + demo.Township + `-S01"}}`},
		{station, "sign", `{}`},
		{station, "feedback", `{"note":"已联系当事人（虚构）。"}`},
		{station, "resolve", `{"fields":{"result":"已到现场处理。","solved":true,"method":"09"}}`},
		{duty, "verify", `{}`},
		{duty, "close", `{}`},
	}
	var matters [6]struct{ ID, Version string }
	sent, tick := map[string][]time.Time{}, time.Tick(time.Second)
	for n := 0; n < consoleWrites && ctx.Err() == nil; n++ {
		m, step := &matters[n%len(matters)], steps[n/len(matters)%len(steps)]
		var in map[string]any
		if err := json.Unmarshal([]byte(step.body), &in); err != nil {
			return nil, err
		}
		path, status := "/records", http.StatusCreated
		if step.name != "register" {
			path, status, in["seen"] = "/records/"+m.ID+"/steps/"+step.name, http.StatusOK, m.Version
		}
		at := time.Now()
		answer, err := step.by.send(step.by.desks[0], path, in, status)
		if err == nil {
			err = json.Unmarshal(answer, m)
		}
		if err != nil {
			return nil, err
		}
		sent[m.ID] = append(sent[m.ID], at)
		<-tick
	}
	return sent, nil
}

// printDelays prints how long it took from sending a write until a screen had loaded it. A wall learns only the number
// of a change, so the first console, which is a duty officer's, says which write that was.
func printDelays(screens []*screen, sent map[string][]time.Time) error {
	written := map[uint64]time.Time{}
	for _, c := range screens[0].shown {
		if times := sent[c.ID]; c.N > 0 && len(times) > 0 && c.heard.After(times[0]) {
			written[c.N], sent[c.ID] = times[0], times[1:]
		}
	}
	if len(written) != consoleWrites {
		return fmt.Errorf("the desk was shown %d of %d writes", len(written), consoleWrites)
	}
	fmt.Println("| | changes shown | p50 ms | p99 ms | longest ms |\n|---|---|---|---|---|")
	for i, group := range [][]*screen{screens[:len(screens)-walls], screens[len(screens)-walls:]} {
		var delays samples
		for _, s := range group {
			awaited := maps.Clone(written)
			for _, c := range s.shown {
				if at, ours := awaited[c.N]; ours {
					delete(awaited, c.N)
					delays = append(delays, c.loaded.Sub(at))
				}
			}
		}
		fmt.Printf("| %s | %d | %.0f | %.0f | %.0f |\n", []string{"consoles", "walls"}[i], len(delays),
			ms(delays.percentile(.5)), ms(delays.percentile(.99)), ms(delays.percentile(1)))
	}
	return nil
}
