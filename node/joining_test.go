package node_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

//test:long
func TestBoxFinishesJoiningByItself(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), &countyBox{dir: t.TempDir()}
	federate(t, county)
	token, err := county.County().Token(townA, time.Hour)
	if err := errors.Join(err, node.Init(town.dir)); err != nil {
		t.Fatal(err)
	}
	town.line.set(true)
	town.start(t)
	t.Cleanup(func() { town.stop(t) })
	in := api.SetupInput{Code: town.Box.SetupCode(), Organisation: townA, Name: townA, Token: token.Token}
	for _, role := range domain.AdminRoles() {
		in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "管理员", Password: fixture.Password})
	}
	wizard := town.County().(interface {
		SetUp(context.Context, api.SetupInput) (api.Sheet, error)
	})
	if _, err := wizard.SetUp(t.Context(), in); err != nil {
		t.Fatal(err)
	}
	town.stop(t)
	town.start(t)
	until(t, "the box does not say that it goes on", func() bool { return strings.Contains(status(t, town).Problem, "自动重试") })
	if town.Box.Views.CountyCheck().OK || town.Box.Views.Notice().ZH == "" || town.Box.SetupState("en").Join.Done {
		t.Error("the box calls itself well, or joined")
	}
	town.line.set(false)
	until(t, "the box does not join", func() bool { return town.Box.SetupState("en").Join.Done && town.Box.Views.CountyCheck().OK })
	awaitName(t, town, townA, "枫桥镇")
	if err := town.County().Join(t.Context(), token.Token, "", nil); err != nil {
		t.Errorf("somebody who repeats the request is told: %v", err)
	}
	if _, err := os.Stat(filepath.Join(town.dir, "joining.json")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the token is still kept: %v", err)
	}
}

func TestRefusedTokenIsNotKept(t *testing.T) {
	t.Parallel()
	county, town := newCountyBoxAt(t, countyCode, 3), newCountyBoxAt(t, townA, 1)
	federate(t, county)
	neighbours, err := county.County().Token(townB, time.Hour)
	own, failed := county.County().Token(townA, time.Hour)
	if err := errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	err = town.County().Join(t.Context(), neighbours.Token, "", nil)
	refused(t, "token_organisation", err)
	if said := new(policy.CountyError); !errors.As(err, &said) || !strings.Contains(said.Text.ZH, townB+"，本机是 "+townA) {
		t.Errorf("the refusal does not name both codes: %s", said.Text.ZH)
	}
	if check := town.Box.Views.CountyCheck(); !check.OK {
		t.Errorf("the box says %q", check.Text.EN)
	}
	if err := town.County().Join(t.Context(), own.Token, "", nil); err != nil || town.Box.Level() != 3 {
		t.Errorf("right after joining the box writes at level %d: %v", town.Box.Level(), err)
	}
}

// An export lists villages with the codes that the box made, so a list of divisions must take them.
func TestMadeVillageCodesAreImported(t *testing.T) {
	t.Parallel()
	got := importRows(t, newCountyBox(t, townA), false, villageRow(townA+"-K3QF7ZAB", "先进村"), villageRow(townA+"_01", "枫源村"))
	if got.New != 2 {
		t.Errorf("%+v", got)
	}
}

func TestJoiningKeepsDetailsThatTheCountyLacks(t *testing.T) {
	t.Parallel()
	const code = "330681116"
	county, town := newCountyBox(t, countyCode), &countyBox{dir: t.TempDir()}
	succeed(t, node.Init(town.dir))
	town.start(t)
	t.Cleanup(func() { town.stop(t) })
	fixture.Found(t, town.Box, fixture.Spec{Organisation: code, Name: "同山"})
	amend := func(b *countyBox, fields map[string]any) {
		t.Helper()
		id := b.Box.Ledger.Policy.Load().ByCode[code].Record
		succeed(t, second(b.Box.Matters.StepWith(t.Context(), b.Box.Ledger.SystemCaller(countyCode), id, "amend", "",
			service.Input{Fields: fields}, nil)))
	}
	amend(town, map[string]any{"abbr": "同山", "phone": "0575-87000003", "point": map[string]any{"lng": 120_100_000, "lat": 29_600_000}})
	importRows(t, county, false, code+",同山镇,township,330681")
	federate(t, county, town)
	for _, b := range []*countyBox{county, town} {
		until(t, "the details are lost", func() bool {
			o := b.Box.Ledger.Policy.Load().ByCode[code]
			return o != nil && o.Name == "同山镇" && o.Abbr == "同山" && o.Phone == "0575-87000003" && o.Lng == 120_100_000 && o.Lat == 29_600_000
		})
	}
	amend(county, map[string]any{"abbr": "同", "phone": nil})
	succeed(t, county.Box.Ledger.Added.Jobs.RunNow(t.Context(), "divisions.take"))
	if o := county.Box.Ledger.Policy.Load().ByCode[code]; o.Abbr != "同" || o.Phone != "" {
		t.Errorf("the county's correction became %q and %q", o.Abbr, o.Phone)
	}
}
