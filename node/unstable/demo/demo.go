// Package demo fills a box with a township that never was: real names of
// places, invented people and matters.
//
// It serves the fengqiao command, and promises nothing to other programs.
package demo

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/service"
)

// Township is 枫桥镇.
const Township = "330681109"

//go:embed divisions.csv
var divisions []byte

// Login is somebody that a visitor can sign in as.
type Login struct {
	Title    string `json:"title"`
	Username string `json:"username"`
	Password string `json:"password"`
	Page     string `json:"page"`
}

// Password serves every demo account; a demo holds nothing worth guarding.
const Password = "fengqiao-2026"

// pastClock runs while the past of the demo is made.
type pastClock struct{ now atomic.Int64 }

// Now implements service.Clock.
func (c *pastClock) Now() (int64, envelope.TimeQuality) { return c.now.Load(), envelope.TimeSet }

// The small seed goes back far enough for the trend of a month beside the month before. The full one covers a year.
const (
	seedDays = 60
	yearDays = 366
)

// homeTown is the township that has most to show.
var homeTown = Place{Township, "枫桥镇"}

// size says which box is seeded and how much of its past is told.
type size struct {
	place Place
	days  int  // The box is founded so many days before the end.
	full  bool // It is the year that visitors see, and not the small seed of tests.
}

// Seed makes the box in dir and its last weeks. It returns the logins.
func Seed(ctx context.Context, dir string, progress func(string)) ([]Login, error) {
	return seedUntil(ctx, dir, size{place: homeTown, days: seedDays}, time.Now().UnixMilli(), progress)
}

// SeedYear makes the box of Township, County or one of Neighbours as it is after a year of work. It returns the logins.
func SeedYear(ctx context.Context, dir string, p Place, progress func(string)) ([]Login, error) {
	return seedUntil(ctx, dir, size{place: p, days: yearDays, full: true}, time.Now().UnixMilli(), progress)
}

func seedUntil(ctx context.Context, dir string, of size, end int64, progress func(string)) ([]Login, error) {
	if err := ledger.Init(dir); err != nil {
		return nil, err
	}
	clock := &pastClock{}
	clock.now.Store(end - int64(of.days)*day)
	box, err := node.OpenBox(service.Options{Dir: dir, Clock: clock})
	if err != nil {
		return nil, err
	}
	s := &seeder{size: of, box: box, ctx: ctx, clock: clock, people: map[string]service.Caller{}, end: end}
	s.urgent = map[envelope.RecordID]bool{}
	if of.place.Code == Township {
		s.dice = rand.New(rand.NewPCG(2017, 11))
		s.seed(progress)
	} else {
		s.dice = rand.New(rand.NewPCG(2017, uint64(slices.Index(Neighbours, of.place)+1)))
		s.seedPlace(of.place)
	}
	return s.logins, errors.Join(s.err, box.Close())
}

// seeder tells the demo's past. Its first error stays, and nothing happens
// after it.
type seeder struct {
	size
	box        *service.Box
	ctx        context.Context
	clock      *pastClock
	dice       *rand.Rand
	villages   []service.Division
	people     map[string]service.Caller
	logins     []Login
	end        int64 // Unix ms up to which the past is told
	plot       plot
	urgent     map[envelope.RecordID]bool // Work on these goes on through the night.
	turns      int
	colleagues int // so many have an account
	err        error
}

func (s *seeder) seed(progress func(string)) {
	progress("组织和账号 / organisation and people")
	if s.keep(s.organisations()); s.err != nil {
		return
	}
	s.keep(assembly.Of(s.box).Features.Calendar.AdoptHolidays(s.ctx, s.box.Technician()))
	progress(fmt.Sprintf("最近 %d 天的事项 / matters of the last %[1]d days", s.days))
	s.shifts(14)
	s.keep(s.phones())
	s.events()
	s.cases()
	s.petitions()
	s.hazards()
	s.notices()
	s.public()
	s.log()
	s.registers()
	s.fieldwork()
	s.services()
	s.floodWatch()
	s.library()
	s.supervision()
	s.closeMonths()
	s.play()
	s.assessments()
}

func (s *seeder) keep(err error) {
	if s.err == nil {
		s.err = err
	}
}

// Organisations of the demo beside the real villages.
const (
	enforcement = Township + "-S01"
	emergency   = Township + "-S02"
	justice     = Township + "-S03"
	police      = Township + "-S04"
	market      = Township + "-S05"
	farming     = Township + "-S06"
	court       = Township + "-S07"
	committee   = Township + "-C01"
	county      = "330681"
)

func (s *seeder) organisations() error {
	rows, err := lists.ParseDivisions("divisions.csv", divisions)
	if err != nil {
		return err
	}
	for i := range rows {
		if rows[i].Code == Township {
			rows[i].Abbr = "枫"
		}
		if rows[i].Level == domain.LevelVillage {
			s.villages = append(s.villages, rows[i])
		}
	}
	rows = append(rows, stationsOf(s.place)...)
	rows = append(rows, service.Division{Code: justice, Name: "枫桥司法所", Level: domain.LevelStation, Parent: Township},
		service.Division{Code: court, Name: "枫桥人民法庭", Level: domain.LevelStation, Parent: Township})
	rows = append(rows, service.Division{Code: committee, Name: "枫桥镇人民调解委员会", Level: domain.LevelCommittee, Parent: Township, Abbr: "枫"})
	for _, v := range s.villages[:3] {
		rows = append(rows, service.Division{Code: v.Code + "001", Name: v.Name + "第一网格", Level: domain.LevelGrid, Parent: v.Code})
	}
	return s.setUp(rows)
}

// stationsOf lists the stations to which a township dispatches events, apart from its justice office.
func stationsOf(p Place) (rows []service.Division) {
	for _, station := range [][2]string{{"-S01", "综合执法队"}, {"-S02", "应急管理站"}, {"-S04", strings.TrimSuffix(p.Name, "镇") + "派出所"},
		{"-S05", "市场监管所"}, {"-S06", "农业农村办"}, {"-S08", "便民服务中心"}, {"-S09", "村镇建设办"}} {
		rows = append(rows, service.Division{Code: p.Code + station[0], Name: station[1], Level: domain.LevelStation, Parent: p.Code})
	}
	return rows
}

// setUp gives an empty box its organisations and accounts.
func (s *seeder) setUp(rows []service.Division) error {
	if _, err := s.box.ImportDivisions(s.ctx, rows); err != nil {
		return err
	}
	if err := s.telephones(); err != nil {
		return err
	}
	return s.found()
}

// telephones gives the centres the numbers under which others reach them, and the villages an invented population.
func (s *seeder) telephones() error {
	for i, o := range assembly.Of(s.box).Features.MasterData.Organisations().Items {
		number := numberOf(o.Code, o.Level, i)
		if number == "" {
			continue
		}
		fields := map[string]any{"phone": number}
		if o.Level == domain.LevelVillage {
			fields["population"] = int64(1200 + i*731%2600)
		}
		id, err := envelope.ParseRecordID(o.Record)
		if err == nil {
			_, err = s.box.Step(s.ctx, s.box.Technician(), id, "amend", "", values(fields))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// phones gives the tenants that boxes write for a telephone, as invented as all.
func (s *seeder) phones() error {
	for i, o := range assembly.Of(s.box).Features.MasterData.Organisations().Items {
		if s.err != nil || o.Level != domain.LevelCounty && o.Level != domain.LevelTownship {
			continue
		}
		id, err := envelope.ParseRecordID(o.Record)
		if err != nil {
			return err
		}
		if _, err := s.box.Step(s.ctx, s.box.Technician(), id, "amend", "",
			values(map[string]any{"phone": fmt.Sprintf("0575-8701%04d", i+1)})); err != nil {
			return err
		}
	}
	return nil
}
