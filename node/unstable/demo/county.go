package demo

import (
	"context"
	_ "embed"
	"errors"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/service"
)

//go:embed towns.csv
var towns []byte

// Place is a tenant of the demo county with a box of its own.
type Place struct{ Code, Name string }

// County is the county's own tenant; Neighbours are townships beside 枫桥镇.
var (
	County     = Place{county, "诸暨市"}
	Neighbours = []Place{{"330681104", "店口镇"}, {"330681110", "赵家镇"}, {"330681115", "牌头镇"}}
)

// SeedPlace makes the box of a tenant with a few people and, in a township,
// some matters of the last days and its filed disputes.
func SeedPlace(ctx context.Context, dir string, p Place) ([]Login, error) {
	return seedUntil(ctx, dir, size{place: p, days: 3}, time.Now().UnixMilli(), func(string) {})
}

func (s *seeder) seedPlace(p Place) {
	if s.keep(s.foundPlace(p)); s.err != nil {
		return
	}
	s.keep(s.phones())
	s.shifts(1)
	if len(s.villages) > 0 {
		s.neighbourEvents()
		s.neighbourPetitions()
	}
	if len(s.villages) > 0 && s.err == nil {
		s.neighbourDisputes(p)
	}
	s.play()
	if p == County {
		s.assess(domain.LevelTownship, "乡镇（街道）")
	}
}

// foundPlace founds the box of a tenant.
func (s *seeder) foundPlace(p Place) error {
	rows, err := lists.ParseDivisions("towns.csv", towns)
	if err != nil {
		return err
	}
	var own []service.Division
	for _, r := range rows {
		if r.Level != domain.LevelVillage || r.Parent == p.Code {
			own = append(own, r)
		}
		if r.Level == domain.LevelVillage && r.Parent == p.Code {
			s.villages = append(s.villages, r)
		}
	}
	if len(s.villages) > 0 {
		own = append(own, mediationOffices(p)...)
	}
	if len(s.villages) > 0 && s.full {
		own = append(own, stationsOf(p)...)
	}
	return s.setUp(own)
}

const demoWall = "演示页上的大屏"

// Wall gives the address of a wall that a visitor opens without signing in. Its
// token is shown once, so each start makes another.
func Wall(box *service.Box) (string, error) {
	for _, d := range assembly.Of(box).Features.Wall.Displays().Items {
		if d.Name == demoWall {
			if err := assembly.Of(box).Features.Wall.DeleteDisplay(box.Technician(), d.ID); err != nil {
				return "", err
			}
		}
	}
	d, err := assembly.Of(box).Features.Wall.CreateDisplay(box.Technician(), api.DisplayInput{Name: demoWall, Room: true})
	return d.URL, err
}

// OpenArchive has the county keep an archive of mediation, as soon as it goes by the
// rules that know one. An archive that is there stays as it is.
func OpenArchive(ctx context.Context, county *service.Box) {
	admin, known := county.CallerByName("sysadmin")
	for known {
		if kept, err := county.Records(ctx, admin, service.Query{Kinds: []string{"case_archive"}, Limit: 1}); err == nil && len(kept.Items) > 0 {
			return
		}
		if _, err := county.Create(ctx, admin, "case_archive", "", service.Input{}); err == nil {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Second):
		}
	}
}

// ConfirmStories has a township's justice officer confirm the stories of its filed cases.
// Those about families are left for a visitor to read.
func ConfirmStories(ctx context.Context, township *service.Box) error {
	justice, known := township.CallerByName("justice")
	if !known {
		return ErrOld
	}
	views := assembly.Of(township).Views
	cases, err := views.QueryAll(ctx, justice, service.Query{Kinds: []string{records.KindMediation}}, func(f lookup.Found) bool {
		return status.Filed(f.Def, f.Record) && !strings.HasPrefix(f.Record.Text("type"), familyDisputes)
	})
	if err != nil {
		return err
	}
	for _, f := range cases {
		digest, err := views.For(justice).Digest(f.Def, f.Record)
		if err == nil && digest.Waits() {
			id := map[string]string{"id": f.Record.ID.String()}
			err = township.Call(ctx, justice, "releaseDigest", id, object{"seen": digest.Fingerprint()}, nil)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// familyDisputes begins the codes of the dispute types for marriage and family.
const familyDisputes = "01"

// ErrOld means that the data of a demo was made by an older release.
var ErrOld = errors.New("演示数据是旧版本的，请删除后重新启动 / the demonstration is of an older release, delete it and start again")

// ErrNothingShared means that the county knows no open matter of a township.
var ErrNothingShared = errors.New("县里还没有这个镇的在办事项，请先恢复线路 / the county knows no open matter of this township yet, heal its line first")

// Clash has the county take a matter back while the township, whose line is
// cut, goes on working on it. When the line is back the county must decide.
func Clash(ctx context.Context, county, township *service.Box) error {
	officer, ok := county.CallerByName("officer")
	duty, known := township.CallerByName("duty")
	if !ok || !known {
		return ErrOld
	}
	open, err := township.List(ctx, duty, service.Query{Kinds: []string{"event"}, Open: true, Limit: 100})
	if err != nil {
		return err
	}
	for _, row := range open.Items {
		id, err := envelope.ParseRecordID(row.ID)
		if err != nil {
			return err
		}
		seen, err := county.View(officer, id)
		if errors.Is(err, service.ErrNotFound) || err == nil && seen.Custodian != township.Organisation() {
			continue
		}
		if err == nil {
			_, err = county.Step(
				ctx,
				officer,
				id,
				"recall",
				"",
				service.Input{Inputs: map[string]any{"to": county.Organisation()}, Note: "县里直接办理"},
			)
		}
		if err == nil {
			_, err = township.Step(
				ctx,
				duty,
				id,
				"amend",
				"",
				service.Input{Fields: map[string]any{"urgency": "urgent"}, Inputs: map[string]any{"reason": "typo"}, Note: "断网期间改为紧急"},
			)
		}
		return err
	}
	return ErrNothingShared
}
