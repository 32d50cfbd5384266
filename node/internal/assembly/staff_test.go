package assembly

import (
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// These are short names for what fixture.Staff does. The tests of features call it through apptest.

func (b *testBox) newCase(more map[string]any) *domain.Record {
	b.t.Helper()
	return b.staff().NewCase(more)
}

func (b *testBox) deputy() policy.Caller {
	b.t.Helper()
	return b.staff().Deputy()
}

func (b *testBox) eraseBoth(r *domain.Record) *domain.Record {
	b.t.Helper()
	return b.staff().RequestErasure(r)
}

func (b *testBox) eraseNow(r *domain.Record) *domain.Record {
	b.t.Helper()
	return b.staff().EraseNow(r)
}

func (b *testBox) afterWait(r *domain.Record) *domain.Record {
	b.t.Helper()
	return b.staff().Supervised(r)
}

func (b *testBox) emergency() *domain.Record {
	b.t.Helper()
	return b.staff().NewEmergency()
}

func (b *testBox) must(id envelope.RecordID) *domain.Record {
	b.t.Helper()
	return b.staff().MustRecord(id)
}

func (b *testBox) tries(who, operation, query string, in, out any) error {
	b.t.Helper()
	return b.staff().Try(who, operation, query, in, out)
}

func (b *testBox) made(who, kind, step string, fields map[string]any) *domain.Record {
	b.t.Helper()
	return b.staff().MustCreate(who, kind, step, fields)
}

func (b *testBox) report(who, title string) *domain.Record {
	b.t.Helper()
	return b.staff().NewEvent(who, title)
}

func (b *testBox) step(who string, r *domain.Record, step string, in matter.Input) *domain.Record {
	b.t.Helper()
	return b.staff().Take(who, r, step, in)
}

func (b *testBox) onDuty(who string) *domain.Record {
	b.t.Helper()
	return b.staff().StartShift(who)
}

func (b *testBox) importFile(kind, data string) string {
	b.t.Helper()
	return b.staff().ImportTwoRows(kind, data)
}

func (b *testBox) exported(kind string) []byte {
	b.t.Helper()
	return b.staff().ExportCSV(kind)
}

func (b *testBox) hire(name, role, org string) string {
	b.t.Helper()
	return b.staff().Hire(name, role, org)
}

func (b *testBox) whoSees(id envelope.RecordID) []string {
	b.t.Helper()
	return b.staff().Readers(id)
}

func (b *testBox) who(name string) string {
	b.t.Helper()
	return b.staff().UserID(name)
}

func (b *testBox) admin(role string) policy.Caller {
	b.t.Helper()
	return b.staff().Admin(role)
}

func (b *testBox) ringing(reason string) int {
	b.t.Helper()
	return b.staff().RaisedAlarms(reason)
}

func called[Out any](b *testBox, who, operation, query string, in any) (out Out) {
	b.t.Helper()
	if err := b.tries(who, operation, query, in, &out); err != nil {
		b.t.Fatalf("%s %s as %s: %v", operation, query, who, err)
	}
	return out
}

func (b *testBox) reportHere(title string) *domain.Record {
	b.t.Helper()
	return b.staff().ReportHere(title)
}

func (b *testBox) later(d time.Duration) {
	b.t.Helper()
	b.staff().SuperviseAfter(d)
}

func (b *testBox) withPetitionOfficer() {
	b.t.Helper()
	b.staff().HirePetitionOfficer()
}
