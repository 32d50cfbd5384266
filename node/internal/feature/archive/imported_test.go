package archive_test

import (
	"context"
	"math"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/archive"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// agreeing is a county whose majority is always in reach.
type agreeing struct {
	ledger.CountyLog
	county *apptest.County
}

func (a agreeing) Agree(_ context.Context, command []byte) error {
	a.county.Agree(command)
	a.county.Heal()
	return nil
}

func TestImportedCasesReachTheCountyAndCanBeTakenBack(t *testing.T) {
	t.Parallel()
	c, county, town, _ := apptest.NewCounty(t)
	settle := func() {
		for range 2 {
			county.Advance(time.Minute)
			town.Advance(time.Minute)
			c.RunUntilIdle()
		}
	}
	c.RaiseLevel()
	settle()
	_, err := town.ImportDivisions(t.Context(),
		[]service.Division{{Code: fixture.Committee, Name: "枫桥镇人民调解委员会", Level: domain.LevelCommittee, Parent: fixture.Fengqiao, Abbr: "枫"}})
	fixture.Must(t, err)
	county.Ledger.ConnectLog(agreeing{county: c})
	county.People["admin"] = county.Admin(domain.RoleSystemAdmin)
	apptest.Call[archive.ArchiveState](county, "admin", "openArchive", "", archive.ArchiveRule{Open: true})
	job := town.ImportTwoRows("mediation", "案件名称,纠纷类别,调解委员会,申请人,被申请人\n"+
		"采光纠纷,0201,枫桥镇人民调解委员会,楼建平,俞秀英\n排水纠纷,0201,枫桥镇人民调解委员会,骆建国,陈水根\n")
	expect := func(want int) {
		t.Helper()
		settle()
		for kind, state := range map[string]string{records.KindMediation: "archived", records.KindDigest: "shared"} {
			read := 0
			err := county.Ledger.EachBetween(records.KeyOf("k", kind), 0, math.MaxInt64, func(r *domain.Record) error {
				if counts, err := county.Ledger.InEffect(r); !counts || r.State != state {
					return err
				}
				read++
				_, err := county.Ledger.Open(r, r.Sealed[0])
				return err
			})
			if err != nil || read != want {
				t.Fatalf("the county reads %d of kind %s, want %d (%v)", read, kind, want, err)
			}
		}
	}
	expect(2)
	_, err = town.UndoImport(t.Context(), town.People["duty"], job)
	fixture.Must(t, err)
	expect(0)
	c.Verify()
}
