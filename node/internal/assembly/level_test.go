package assembly

import (
	"context"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// releaseWithLevel gives the catalogue of a release in which a kind was raised
// to the newest level.
func releaseWithLevel(t *testing.T, id string) *catalog.Catalogue {
	t.Helper()
	embedded, err := catalog.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	tree := fstest.MapFS{}
	for _, k := range embedded.Kinds() {
		text := string(k.Source)
		if k.Definition.ID == id {
			text = strings.Replace(raised(firstLevelSource(embedded, id)), "\nlevel: 1\n", "\nlevel: 2\n", 1)
		}
		tree["kinds/"+k.Definition.ID+".yaml"] = &fstest.MapFile{Data: []byte(text)}
	}
	c, err := catalog.Load(tree)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// firstLevelSource returns the newest version of a kind that rules level 1 can read.
func firstLevelSource(c *catalog.Catalogue, id string) (source string) {
	var newest uint32
	for _, k := range c.Versions() {
		if k.Definition.ID == id && k.Definition.Level == 1 && k.Definition.Version > newest {
			newest, source = k.Definition.Version, string(k.Source)
		}
	}
	return source
}

// raised gives the text of a kind with a version far above.
func raised(text string) string {
	return regexp.MustCompile(`(?m)^version: \d+$`).ReplaceAllString(text, "version: 99")
}

// TestUpgradeCanBeTakenBack: what a new release brings beyond the level in
// force waits until a person raises that, and so does what people add.
func TestUpgradeCanBeTakenBack(t *testing.T) {
	t.Parallel()
	b := newTestBoxAt(t, 1)
	ctx := context.Background()
	if err := b.Ledger.ID.SetExtra(map[string]string{ledger.ExtraLevel: ""}); err != nil { // founded by the first release
		t.Fatal(err)
	}
	b.close()
	b.openAs(ledger.Options{Kinds: releaseWithLevel(t, "event")})
	before := b.Ledger.Policy.Load().Current["event"]
	if before.Version >= 99 || b.Ledger.Level() != 1 || b.Custody.NeededLevel() != 1 {
		t.Fatalf("version %d, level %d, needed %d", before.Version, b.Ledger.Level(), b.Custody.NeededLevel())
	}
	newer := strings.Replace(fixture.ManualKind(t), "\nlevel: 1\n", "\nlevel: 2\n", 1)
	var wrong *errs.InputError
	if _, err := b.Matters.AdoptDefinition(ctx, b.admin(domain.RoleSystemAdmin), []byte(newer)); !errors.As(err, &wrong) ||
		wrong.Fields[0].Code != "newer_rules" {
		t.Fatalf("a kind that needs the next level: %v", err)
	}
	if r := b.report("duty", "升级之后登记"); r.Definition != before {
		t.Fatalf("a matter follows %v", r.Definition)
	}
	if err := b.Matters.RaiseLevel(ctx, envelope.Level+1); !errors.Is(err, custody.ErrLevel) {
		t.Errorf("a level that nobody knows: %v", err)
	}
	if err := b.Matters.RaiseLevel(ctx, 2); err != nil {
		t.Fatal(err)
	}
	if r := b.report("duty", "启用之后登记"); r.Definition.Version != 99 || b.Custody.NeededLevel() != 2 {
		t.Errorf("a matter follows version %d, needed %d", r.Definition.Version, b.Custody.NeededLevel())
	}
	if _, err := b.Matters.AdoptDefinition(ctx, b.admin(domain.RoleSystemAdmin), []byte(newer)); err != nil {
		t.Error(err)
	}
	b.check()
}

// TestKindsComeWithTheirLevel: the county's box brings them when the level comes
// into force, and nobody starts it anew for that.
func TestKindsComeWithTheirLevel(t *testing.T) {
	t.Parallel()
	_, top, _, _ := federation(t)
	top.close()
	top.openAs(ledger.Options{Kinds: releaseWithLevel(t, "event")})
	var level atomic.Uint32
	top.Ledger.ConnectLevel(func() uint16 { return uint16(level.Load()) })
	for i, want := range []bool{false, true} {
		in := uint32(i + 1)
		level.Store(in)
		if err := top.tend(context.Background()); err != nil {
			t.Fatal(err)
		}
		if came := top.Ledger.Policy.Load().Current["event"].Version == 99; came != want {
			t.Errorf("at level %d the kind came: %v", in, came)
		}
	}
}

// TestNewBoxForAnOlderCounty goes by the rules that this county has.
func TestNewBoxForAnOlderCounty(t *testing.T) {
	t.Parallel()
	b := &testBox{t: t, dir: t.TempDir(), clock: newTestClock(), people: map[string]policy.Caller{}}
	if err := ledger.Init(b.dir); err != nil {
		t.Fatal(err)
	}
	b.open()
	t.Cleanup(b.close)
	f := policy.Founding{Code: b.SetupCode(), Organisation: township, Name: "枫桥镇", CountyName: "诸暨市", Recipient: "age1test", OlderCounty: true}
	for _, role := range []string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin} {
		f.Admins = append(
			f.Admins,
			policy.NewAccount{
				Username: role,
				Name:     "管理员",
				Password: "correct-horse-9",
				Grants:   []domain.Grant{{Role: role, Organisation: township}},
			},
		)
	}
	if _, err := b.Found(context.Background(), f); err != nil {
		t.Fatal(err)
	}
	if b.Ledger.Level() != envelope.BaselineLevel || b.Custody.NeededLevel() != envelope.BaselineLevel {
		t.Errorf("level %d, needed %d", b.Ledger.Level(), b.Custody.NeededLevel())
	}
}

// TestUnreadableKindStopsApplyingAlone: a kind of a later release stands in the
// county's order. The box applies nothing from there on and says why; its
// people work on.
func TestUnreadableKindStopsApplyingAlone(t *testing.T) {
	t.Parallel()
	c, top, town, _ := federation(t)
	ctx := context.Background()
	if _, err := top.Matters.AdoptDefinition(ctx, top.Ledger.OwnCaller(),
		[]byte(strings.ReplaceAll(fixture.ManualKind(t), township, top.Ledger.Organisation()))); err != nil {
		t.Fatal(err)
	}
	c.live(top)
	c.laterKind()
	place := town.Ledger.County.Place.Load().Index.N
	if _, err := town.Ledger.Apply(ctx, c.Batches[place:]); !errors.Is(err, envelope.ErrNewer) {
		t.Fatalf("a kind that cannot be read: %v", err)
	}
	for range 2 {
		r := town.reportHere("照常登记")
		if v, err := town.Views.Page(town.people["duty"], r.ID); err != nil || v.Title != "照常登记" {
			t.Fatalf("%q %v", v.Title, err)
		}
		town.close()
		town.open()
	}
}

// laterKind gives the newest kind in the log a key that no release here knows.
func (c *county) laterKind() {
	c.t.Helper()
	for i := len(c.Batches) - 1; i >= 0; i-- {
		for n := range c.Batches[i].Entries {
			e := &c.Batches[i].Entries[n]
			if e.Op == nil || e.Op.Definition.ID != records.KindDefinition {
				continue
			}
			op := *e.Op
			op.Open = maps.Clone(op.Open)
			op.Open["lines"] = append(slices.Clone(op.Open["lines"].([]string)), "what_comes_later: true")
			raw, _, err := envelope.Encode(&op)
			if err != nil {
				c.t.Fatal(err)
			}
			e.Op, e.Bytes = &op, raw
			return
		}
	}
	c.t.Fatal("no kind was adopted")
}
