package assembly

import (
	"encoding/hex"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

var bucketOld = localdb.Kept("old")

// factsOf lists a tenant's facts as key=value.
func factsOf(t *testing.T, set *facts.Set, tenant, prefix string) string {
	t.Helper()
	rows, err := set.Scan(tenant, prefix)
	fixture.Must(t, err)
	var out []string
	for _, row := range rows {
		out = append(out, fmt.Sprintf("%s=%s", row.Key, row.Value))
	}
	return strings.Join(out, " ")
}

// keepLocally stores a fact as earlier releases did below rules level 3.
func keepLocally(t *testing.T, b *testBox, set, key, value string) {
	t.Helper()
	fixture.Must(t, b.Ledger.Local.Put("facts", []byte(set+"\x00"+township+"\x00"+key), []byte(value), time.Time{}))
}

func TestFactsOfEarlierReleasesMoveIntoTheJournal(t *testing.T) {
	t.Parallel()
	b, ctx := newTestBoxAt(t, 2), t.Context()
	set := facts.New(b.Ledger, "test", nil)
	unknown := errors.New("the tenant cannot be told")
	old := facts.New(b.Ledger, "old", &facts.Legacy{Bucket: bucketOld, Prefix: "p/", Tenant: func(key string) (string, error) {
		return map[string]string{"sent": township}[key], unknown
	}})
	for _, key := range []string{"1", "2", "3"} {
		keepLocally(t, b, "test", "a"+key, key)
	}
	for key, value := range map[string]string{"p/sent": "7", "p/queue": "8"} {
		fixture.Must(t, b.Ledger.Local.Put("old", []byte(key), []byte(value), time.Time{}))
	}
	fixture.Must(t, set.Put(ctx, township, "a1", 10))

	if err := b.moveFacts(ctx); !errors.Is(err, unknown) {
		t.Errorf("the move ends with %v", err)
	}
	if found, err := old.Get(township, "sent", nil); !errors.Is(err, unknown) {
		t.Errorf("a fact that could not be moved reads as %t, %v", found, err)
	}
	unknown = nil
	fixture.Must(t, errors.Join(b.moveFacts(ctx), set.Delete(ctx, township, "a2")))
	if rows, err := b.Ledger.Local.Scan("old", nil, 9); len(rows) != 1 || string(rows[0].Key) != "p/queue" || err != nil {
		t.Errorf("local.db still has %q, %v", rows, err)
	}
	var sent int
	if found, err := old.Get(township, "sent", &sent); !found || sent != 7 || err != nil {
		t.Errorf("the legacy row: %t, %d, %v", found, sent, err)
	}

	keepLocally(t, b, "modules", "k", "1") // A start moves it before anything reads it.
	b.close()
	fixture.Must(t, ledger.DropStore(b.dir))
	b.open()
	if got := factsOf(t, facts.New(b.Ledger, "test", nil), township, "a"); got != "a1=10 a3=3" {
		t.Errorf("from the journal: %s", got)
	}
	if got := factsOf(t, facts.New(b.Ledger, "modules", nil), township, "k"); got != "k=1" {
		t.Errorf("after a start: %s", got)
	}
	b.check()
}

func TestFactsAreHiddenFromPeople(t *testing.T) {
	t.Parallel()
	b, ctx := newTestBox(t), t.Context()
	set := facts.New(b.Ledger, "test", nil)
	fixture.Must(t, set.Put(ctx, township, "k", 1))
	_, before := b.Ledger.LastWrite()
	fixture.Must(t, set.Put(ctx, township, "k", 1))
	if _, after := b.Ledger.LastWrite(); after != before {
		t.Error("an unchanged value was written again")
	}
	id := domain.FactID(township, "test", "k")
	for who, c := range b.people {
		if _, _, err := b.Lookup.Visible(b.Ledger.Policy.Load(), c.Subject, id); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("%s: %v", who, err)
		}
	}
	r, err := b.Ledger.Record(id)
	fixture.Must(t, err)
	if feeds, err := b.Ledger.Derive(r); len(feeds.Index) != 1 || len(feeds.Counters) > 0 || err != nil {
		t.Errorf("it feeds %v, %v", feeds, err)
	}
	if text, err := b.System.Search.SearchText(b.people["leader"], r); !text.Gone || err != nil {
		t.Errorf("search has %v, %v", text, err)
	}
	writes, err := b.System.Upkeep.Writes(ctx, b.Matters.Technician(), "")
	if err != nil || writes.Items[0].Object != id.String() || writes.Items[0].KindTitle != "系统记录" {
		t.Errorf("the audit, which numbers every write, has %+v, %v", writes.Items, err)
	}
}

func TestADirectorFromTheTimeAloneReachesTheCounty(t *testing.T) {
	t.Parallel()
	c, top, a, _ := newTestCounty(t)
	duty := a.people["duty"].User
	fixture.Must(t, a.System.People.NameDirector(t.Context(), a.Matters.Technician(), township, duty))
	c.join(top)
	c.join(a)
	c.raise()
	c.heal()
	for _, b := range []*testBox{top, a} {
		if got := b.Ledger.Policy.Load().Directs(duty); got != township {
			t.Errorf("the box of %s says %q", b.Ledger.Organisation(), got)
		}
	}
}

// TestFactsConverge: a township and its stand-in write the same facts without seeing each other,
// and the township brings one from its time alone.
func TestFactsConverge(t *testing.T) {
	t.Parallel()
	c, top, a, b := newTestCounty(t)
	ctx := t.Context()
	here := facts.New(a.Ledger, "test", nil)
	standIn, neighbour := facts.New(top.Ledger, "test", nil), facts.New(b.Ledger, "test", nil)
	fixture.Must(t, here.PutAll(ctx, township, []facts.Entry{{Key: "alone", Value: 1}, {Key: "kept", Value: 1}, {Key: "kept", Value: 2}}))
	for _, box := range []*testBox{top, a, b} {
		c.join(box)
	}
	c.raise()
	fixture.Must(t, here.Put(ctx, township, "alone", 2))
	c.heal()
	if err := neighbour.Put(ctx, township, "alone", 9); !fixture.RefusedAs(err, "no_such_authority") {
		t.Errorf("a neighbour wrote a fact of the township: %v", err)
	}

	c.seat(township, top, 2)
	c.apply(top, len(c.Batches))
	fixture.Must(t, here.PutAll(ctx, township, []facts.Entry{{Key: "both", Value: "town"}, {Key: "same", Value: 1}}))
	top.clock.advance(time.Hour)
	fixture.Must(t, standIn.PutAll(ctx, township, []facts.Entry{{Key: "both", Value: "county"}, {Key: "same", Value: 1}}))
	c.seat(township, a, 3) // The stand-in's writes reach the order after its seat has gone.
	c.heal()
	c.converged()
	for i, set := range []*facts.Set{standIn, here, neighbour} {
		if got := factsOf(t, set, township, ""); got != `alone=2 both="county" kept=2 same=1` {
			t.Errorf("box %d has %s", i, got)
		}
		if cards := c.boxes[i].Ledger.County.Undecided.List(); len(cards) > 0 {
			t.Errorf("box %d asks people about %v", i, cards)
		}
	}
}

func TestStoredSampleOfFacts(t *testing.T) {
	t.Parallel()
	b := newTestBoxAt(t, 2)
	fixture.Must(t, b.Ledger.Local.Put("facts", []byte("sample\x00"+township+"\x00k"), []byte(`{"at":1}`), time.Time{}))
	set := facts.New(b.Ledger, "sample", nil)
	fixture.Must(t, b.moveFacts(t.Context()))
	if got := factsOf(t, set, township, ""); got != `k={"at":1}` {
		t.Errorf("local.db: %s", got)
	}
	raw, err := hex.DecodeString(storedFact)
	fixture.Must(t, err)
	op, err := envelope.Decode(raw)
	fixture.Must(t, err)
	r, verdict := domain.Fold(nil, op, b.Ledger.Policy.Load())
	want := domain.Fact{Set: "sample", Key: "k", Value: []byte(`{"at":1}`), Version: 5}
	if verdict.Code != envelope.Applied || r.Custodian != township || !reflect.DeepEqual(r.Fact(), want) {
		t.Errorf("journal: %v, %v", verdict, r)
	}
}

// storedFact is an operation as it is stored in the journal.
const storedFact = "b20101020303582101e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855040105010640085051d328aaad27" +
	"0fbb53f25deac5fc69d609020a000b010d83500000000000000000000000000000000000000f63707574108368626f782f666163740140" +
	"118350000000000000000000000000000000006933333036383131303963626f7812001400150016a4636b657962366263736574667361" +
	"6d706c656576616c7565816c65794a68644349364d58303d6776657273696f6e05"
