package ledger

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// AlarmsOf begins the list of a custodian's alarms of one rank in a state. See records.AlarmRanks.
func AlarmsOf(custodian, state string, rank int64) []byte {
	return records.KeyOf("al", custodian, state, strconv.FormatInt(rank, 10))
}

// What comes from other boxes asks something of this one: people must hear
// of it, and a record that the county took must be readable where it is now.
// Both are read from the records themselves, so a crash forgets nothing.

// Lists of what other boxes ask for.
const (
	AskedOffer = "offer" // records offered to this box's organisation
	AskedGrant = "grant" // records recalled from it, whose content is not granted yet
	AskedLate  = "late"  // own records with steps that came late
	AskedRead  = "read"  // own records with an instruction from above
)

// asks lists a record under what it asks of this box.
func (d *Deriver) asks(p *policy.Policy, own string) {
	if o := d.R.Offer; d.Open && o != nil && o.To == own {
		d.Key(records.KeyOf("q", AskedOffer), d.R.ChangedAt)
		d.Key(records.KeyOf("h", own), d.due)
	}
	if d.R.Custodian != own && d.R.OwesContent(p, own) {
		d.Key(records.KeyOf("q", AskedGrant), 0)
	}
	if d.Open && d.R.Custodian == own && len(policy.FromAbove(p, own, d.R)) > 0 {
		d.Key(records.KeyOf("q", AskedRead), d.R.ChangedAt)
	}
}

// OpRound tells alarms about one record apart by the operation that they
// are about.
func OpRound(id envelope.OpID) int64 {
	sum := envelope.Sum([]byte(domain.OpText(id)))
	return int64(binary.BigEndian.Uint64(sum[1:]) & math.MaxInt64)
}

// Deriver collects the keys and counts of one record.
type Deriver struct {
	R    *domain.Record
	Def  *domain.Definition
	home bool // of the box's own tenant
	Open bool
	due  int64
	made int64 // when the matter came up
	out  store.Derived
}

// CameUp is when a matter was reported. An imported one is as old as it
// says itself, 0 when it does not: it is no news of the day that brought it.
func CameUp(r *domain.Record) int64 {
	if r.Import == "" {
		return r.CreatedAt
	}
	if at := cmp.Or(r.Int("occurred_at"), r.Int("inspected_at")); at > 0 {
		return at
	}
	for _, field := range []string{"occurred_on", "accepted_on"} {
		if day, err := time.ParseInLocation(time.DateOnly, r.Text(field), records.Local); err == nil {
			return day.UnixMilli()
		}
	}
	return records.StartOf(r)
}

// OwnLists stands for what Derive gives without any ability: due times, queues and counters.
// Code that has a stored record feed them otherwise raises the version.
var OwnLists = Lists{Part: "ledger", Version: 7}

// An open matter feeds about so many index keys and counters.
const usualKeys, usualCounters = 14, 8

// Derive gives what lists and counters a record feeds. They are stored, so they depend on nothing that the record inherits.
func (b *Ledger) Derive(r *domain.Record) (store.Derived, error) {
	if r = r.Bare(); r.IsFact() {
		return deriveFact(r), nil
	}
	p := b.Policy.Load()
	def, ok := p.Definition(r.Definition)
	if !ok {
		return store.Derived{}, errors.New("service: record " + r.ID.String() + " follows an unknown definition")
	}
	d := &Deriver{R: r, Def: def, home: b.atHome(r), Open: status.IsOpen(def, r), due: records.NoDue, made: CameUp(r)}
	d.out = store.Derived{Index: make([][]byte, 0, usualKeys), Counters: make([]store.Count, 0, usualCounters)}
	if r.Import != "" {
		d.Key(records.KeyOf("i", r.Import), 0)
	}
	if r.Doubled() {
		d.Key(doubledRecords, 0)
	}
	if !r.Erased {
		for _, f := range r.StoredFiles() {
			d.Key(records.KeyOf("f", string(f.Hash[:])), 0)
		}
	}
	if len(r.OpenLate()) > 0 && r.Custodian == b.Organisation() {
		d.Key(records.KeyOf("q", AskedLate), r.ChangedAt)
	}
	counts, err := b.InEffect(r)
	if err != nil {
		return store.Derived{}, err
	}
	if !counts { // nobody meets it, and no card is due
		return d.result(), nil
	}
	deadlines, err := b.Deadlines(p, def, r)
	if err != nil {
		return store.Derived{}, err
	}
	for _, dl := range deadlines {
		if d.Open && dl.IsRunning() {
			d.due = min(d.due, dl.Due)
			d.nextCard(dl)
		}
	}
	d.lists()
	if b.InCounty() { // Also before the order has reached this box's joining: a replacement reads its township's past there.
		d.asks(p, b.Organisation())
	}
	for _, lists := range b.Added.Lists {
		lists.Of(d, p, b.Organisation())
	}
	d.figures()
	if err := b.persons(d); err != nil {
		return store.Derived{}, err
	}
	return d.result(), nil
}

// result returns what was collected, in the form in which it is stored.
func (d *Deriver) result() store.Derived {
	sortDerived(&d.out)
	return d.out
}

// FactIndex is the prefix of the index entries for those facts of a set whose keys begin with prefix.
func FactIndex(tenant, set, prefix string) []byte {
	return hex.AppendEncode(records.KeyOf("fact", tenant, set), []byte(prefix))
}

// deriveFact puts a fact into its own index, and into no other list or counter.
func deriveFact(r *domain.Record) (out store.Derived) {
	if f := r.Fact(); len(f.Value) > 0 && !r.Refused {
		out.Index = [][]byte{records.At(append(FactIndex(r.Custodian, f.Set, f.Key), 0), 0, r.ID)}
	}
	return out
}

// nextCard lists the record under the time of the next card that a clock
// will bring. It follows from the cards that stand, never from the time now,
// so that the list can be recomputed.
func (d *Deriver) nextCard(dl policy.Deadline) {
	c, ok := d.Def.Clock(dl.Clock)
	if ok && c.Then != "" {
		d.Key(records.KeyOf("z", d.R.Custodian, d.Def.ID), dl.Due)
	}
	if !ok || !c.Cards || records.HasCard(d.R, dl.Clock, dl.Round, records.Red) {
		return
	}
	when := dl.Yellow
	if records.HasCard(d.R, dl.Clock, dl.Round, records.Yellow) || when <= dl.Unseen {
		when = dl.Red
	}
	if when > dl.Unseen {
		d.Key(records.KeyOf("z", d.R.Custodian, d.Def.ID), when)
	}
}

// atHome reports whether a record belongs to the tenant whose box this is.
func (b *Ledger) atHome(r *domain.Record) bool {
	return !b.InCounty() || r.Custodian == b.ID.Organisation()
}

func (d *Deriver) Key(prefix []byte, when int64) {
	d.out.Index = append(d.out.Index, records.At(prefix, when, d.R.ID))
}

// AtHome reports whether the record belongs to the tenant that owns the box.
func (d *Deriver) AtHome() bool { return d.home }

// Due is the time under which lists of open matters have the record.
func (d *Deriver) Due() int64 { return d.due }

func (d *Deriver) count(parts ...string) {
	d.out.Counters = append(d.out.Counters, store.Count{Key: records.KeyOf(parts...), N: 1})
}

func (d *Deriver) lists() {
	r, kind := d.R, d.R.Definition.ID
	d.Key(records.KeyOf("k", kind), d.made)
	d.Key(records.KeyOf("c", r.Custodian, kind), math.MaxInt64-r.ChangedAt)
	d.Key(records.KeyOf("s", r.Custodian, kind, status.State(r)), math.MaxInt64-r.ChangedAt)
	if closed := status.ClosedAt(d.Def, r); closed > 0 {
		d.Key(records.KeyOf("ce", r.Custodian, kind), math.MaxInt64-closed)
	}
	if said := status.Wishes(d.Def, r); len(said) > 0 {
		d.Key(records.KeyOf("e", r.Custodian), said[0].At)
	}
	if d.Def.Family == domain.FamilyRegister { // nobody's work: it stands in no list of that
		if d.Open {
			d.Key(records.KeyOf("o", r.Custodian, kind), d.due)
		}
		return
	}
	d.Key(records.KeyOf("u", r.CreatedBy.String()), d.made)
	for _, n := range append([]string{r.Number}, r.Aliases...) {
		if n != "" {
			d.Key(records.KeyOf("n", records.FoldNumber(n)), 0)
		}
	}
	if v := r.Text(domain.FieldVillage); v != "" {
		d.Key(records.KeyOf("v", v, kind), d.made)
	}
	if kind == records.KindImport && d.home && !records.Settled(r) {
		d.Key(records.KeyOf("w", kind), r.CreatedAt)
	}
	d.copies()
	if d.Apart() {
		d.Key(records.KeyOf("g", r.Custodian), r.CreatedAt)
	}
	if !d.Open {
		return
	}
	if kind == records.KindAlarm {
		d.Key(AlarmsOf(r.Custodian, r.State, records.AlarmRank(r)), math.MaxInt64-records.LastRaised(r))
	}
	d.Key(records.KeyOf("ko", kind), d.made)
	d.Key(records.KeyOf("uo", r.CreatedBy.String()), d.made)
	d.Key(records.KeyOf("o", r.Custodian, kind), d.due)
	d.Key(records.KeyOf("h", r.Holder), d.due)
	for _, a := range r.List(domain.FieldAssigned) {
		d.Key(records.KeyOf("a", a), d.due)
	}
	for _, a := range r.Assists {
		if !a.Done {
			d.Key(records.KeyOf("h", a.Organisation), d.due)
		}
	}
}

// Apart: a matter that accuses somebody is in no figure and no report, since the
// accused reads them too.
func (d *Deriver) Apart() bool { return domain.Accuses(d.Def, d.R) && domain.AsksAccused(d.Def) }

func (d *Deriver) copies() {
	for _, c := range d.R.Copies {
		d.Key(records.KeyOf("t", c.Target), d.R.CreatedAt)
		if d.Open && records.Waits(d.R, c) {
			d.Key(records.KeyOf("tu", c.Target), d.R.CreatedAt)
		}
	}
}

// figures: sums by state, day, type, village and due hour.
func (d *Deriver) figures() {
	r, kind := d.R, d.R.Definition.ID
	if d.Apart() {
		return
	}
	village := r.Text(domain.FieldVillage)
	d.count("s", r.Custodian, kind, status.State(r))
	counts := !status.Mistaken(r)
	if d.made > 0 && counts {
		d.reported(village)
	}
	if counts && !r.Merged() { // what it was merged into counts
		closings := status.Closings(d.Def, r)
		for i, closed := range closings {
			d.count("x", r.Custodian, kind, records.DayOf(closed))
			if o := r.Text(d.Def.Search.Outcome); o != "" && !d.Open && i == len(closings)-1 {
				d.count("xo", r.Custodian, kind, records.DayOf(closed), o)
			}
		}
	}
	if !d.Open {
		return
	}
	d.count("ho", r.Holder, kind)
	if village != "" {
		d.count("vo", kind, village)
	}
	if d.due != records.NoDue {
		hour := binary.BigEndian.AppendUint64(records.KeyOf("due", r.Custodian, kind), uint64(d.due/records.HourMilli))
		d.out.Counters = append(d.out.Counters, store.Count{Key: hour, N: 1})
	}
}

// reported: what came up on a day.
func (d *Deriver) reported(village string) {
	kind, day := d.R.Definition.ID, records.DayOf(d.made)
	d.count("d", d.R.Custodian, kind, day)
	if t := d.R.Text(d.Def.Search.Type); t != "" {
		d.count("y", d.R.Custodian, kind, day, t)
	}
	if village != "" {
		d.count("vd", kind, day, village)
	}
}

// persons indexes ID cards and phones by keyed hash.
func (b *Ledger) persons(d *Deriver) error {
	if d.R.Erased || len(d.Def.Search.Hashes) == 0 {
		return nil
	}
	org, ok := b.ID.Keys(b.ID.Organisation())
	if !ok {
		return nil
	}
	for _, path := range records.PathsOf(d.R, d.Def.Search.Hashes) {
		f, ok := d.R.SealedAt(path, seal.Full)
		if !ok {
			continue
		}
		value, err := b.Open(d.R, f)
		if Unreadable(err) {
			continue
		}
		if err != nil {
			return err
		}
		d.Key(records.KeyOf("p", MatchOf(org.Match, value)), d.made)
	}
	return nil
}

// MatchOf hashes a number; ID cards and phones cannot be confused by form.
func MatchOf(key seal.Key, value string) string {
	return seal.Match(key, "number", domain.NormalNumber(value))
}

// InEffect reports whether a record counts: rows of an import stay out of
// figures until their job is done, and what the county refused as a whole
// waits for a person, not among the matters.
func (b *Ledger) InEffect(r *domain.Record) (bool, error) {
	if r.Refused || r.Import == "" {
		return !r.Refused, nil
	}
	id, err := envelope.ParseRecordID(r.Import)
	if err != nil {
		return false, err
	}
	job, err := b.bareRecord(id)
	if errors.Is(err, errs.ErrNotFound) {
		return false, nil
	}
	return err == nil && records.Counted(r, job.State), err
}

// sortDerived puts keys and counts into the order that the store compares,
// adding up equal counts.
func sortDerived(d *store.Derived) {
	slices.SortFunc(d.Index, bytes.Compare)
	d.Index = slices.CompactFunc(d.Index, bytes.Equal)
	slices.SortFunc(d.Counters, func(a, b store.Count) int { return bytes.Compare(a.Key, b.Key) })
	sums := d.Counters[:0]
	for _, c := range d.Counters {
		if n := len(sums); n > 0 && bytes.Equal(sums[n-1].Key, c.Key) {
			sums[n-1].N += c.N
			continue
		}
		sums = append(sums, c)
	}
	d.Counters = sums
}

const (
	MaxPage = 200
)

// DueOfKey reads the time of an index key: eight bytes before the record.
func DueOfKey(key []byte) int64 {
	if len(key) < 24 {
		return math.MaxInt64
	}
	return int64(binary.BigEndian.Uint64(key[len(key)-24 : len(key)-16]))
}
