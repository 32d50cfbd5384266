package inbox_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// lastSignIn restarts the box as if somebody had last used it some days ago.
func lastSignIn(b *apptest.Box, user envelope.RecordID, days time.Duration) {
	b.T.Helper()
	at := strconv.FormatInt(time.Now().Add(-days*24*time.Hour).UnixMilli(), 10)
	fixture.Must(b.T, b.Ledger.KV.Put(ledger.BucketAttendance, []byte(user.String()), []byte(at), time.Time{}))
	b.Stop()
	b.Start()
}

// expectTelephone checks that the desk's inbox and the matter's page agree on whether its unit is telephoned.
func expectTelephone(b *apptest.Box, r *domain.Record, want bool) {
	b.T.Helper()
	group := ""
	if want {
		group = view.GroupHandle
	}
	row := expect(b, "duty", r, group)
	page, err := b.View(b.People["duty"], r.ID)
	fixture.Must(b.T, err)
	warned := len(page.Unreached) == 1 && strings.Contains(page.Unreached[0].Text, "近 30 天没有人登录")
	if warned != want || want && row.Progress != "需电话联系" {
		b.T.Fatalf("by telephone should be %v; the row says %q and the page %+v", want, row.Progress, page.Unreached)
	}
}

func TestAUnitIsTelephonedUnlessSomebodySignedInWithinThirtyDays(t *testing.T) {
	t.Parallel()
	b := apptest.NewFrom(t, time.Now(), fixture.Township()) // Sessions go by the system clock.
	r, station := dispatch(b, b.NewEvent("grid", "路灯不亮")), b.People["station"].User
	lastSignIn(b, station, 29)
	expectTelephone(b, r, false)
	lastSignIn(b, station, 31)
	expectTelephone(b, r, true)

	unused := fixture.Account("unused01", "从未登录", domain.RoleStationOfficer, fixture.Station)
	account, password, err := b.CreateAccount(t.Context(), b.Technician(), unused)
	fixture.Must(t, err)
	expectTelephone(b, r, true)
	if _, err := b.System.People.SignIn(t.Context(), unused.Username, "wrong", sessions.Origin{Address: "127.0.0.1"}); err == nil {
		t.Fatal("a wrong password signed in")
	}
	expectTelephone(b, r, true)
	session, err := b.System.People.SignIn(t.Context(), unused.Username, password, sessions.Origin{Address: "127.0.0.1"})
	fixture.Must(t, err)
	expectTelephone(b, r, false)

	lastSignIn(b, account.ID, 31) // A session that is in use counts as well.
	expectTelephone(b, r, true)
	_, _, err = b.System.People.Session(session.Token)
	fixture.Must(t, err)
	expectTelephone(b, r, false)

	// An earlier release kept no such list, but its audit log has the sign-in.
	rows, err := b.Ledger.KV.Scan(ledger.BucketAttendance, nil, 100)
	fixture.Must(t, err)
	for _, row := range rows {
		fixture.Must(t, b.Ledger.KV.Delete(ledger.BucketAttendance, row.Key))
	}
	b.Stop()
	b.Start()
	if p := b.Ledger.Policy.Load(); !p.Attends(account.ID) || p.Attends(station) {
		t.Fatalf("after an upgrade: who signed in attends %v, who never did %v", p.Attends(account.ID), p.Attends(station))
	}
}

func TestAnotherBoxDoesNotTakeItsIgnoranceForAbsence(t *testing.T) {
	t.Parallel()
	_, county, fengqiao, _ := apptest.NewCounty(t)
	if !county.Ledger.Policy.Load().Attends(fengqiao.People["grid"].User) {
		t.Fatal("the county takes somebody who signs in at a township's box for absent")
	}
}
