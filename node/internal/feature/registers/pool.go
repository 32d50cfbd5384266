package registers

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/statute"
	"github.com/fengqiao/fengqiao/search/fold"
)

// pool holds the entries of one register in memory, so that they are found
// while somebody types. It is brought up to date before it is read.
type pool struct {
	home    string // tenant whose people read it
	mu      sync.Mutex
	entries map[envelope.RecordID]*entry
	same    map[string][]*entry          // those in use, by what no two may share
	moved   []string                     // keys of same that changed since twins were paired
	claims  map[string]envelope.RecordID // of entries that were just written and stand in no list yet
}

// entry is one line of a register as the pool knows it.
type entry struct {
	id       envelope.RecordID
	changed  int64
	outdated func() bool // its text depends on a matter whose readers have changed
	state    string
	open     bool
	implied  bool   // It is no record, see listed.
	due      int64  // when somebody must look at it again
	clock    string // by which
	term     int64  // when its term of office ends; 0 without one
	hand     string // unit of whoever entered or changed it last
	writers  []envelope.RecordID
	from     string // another tenant, whose entry the whole county reads
	township string // from, in a directory: its entries stand by township
	title    string
	lng      int64 // in 1e-6 degree, 0 where nobody knows
	lat      int64
	picture  bool           // it has the address of one
	values   map[string]any // of its fields, codes as they are
	words    string         // by which it is found, one a line, in the form of fold.Compact
	key      string         // what no other entry may share
	created  int64
	twin     *entry // the one that answers, where two boxes entered the same apart
}

func (b *Registers) pool(custodian, kind string) *pool {
	b.mu.Lock()
	defer b.mu.Unlock()
	key := custodian + "\x00" + kind
	if b.pools[key] == nil {
		b.pools[key] = &pool{
			home:    custodian,
			entries: map[envelope.RecordID]*entry{},
			same:    map[string][]*entry{},
			claims:  map[string]envelope.RecordID{},
		}
	}
	return b.pools[key]
}

// refresh reads what changed since. The list stands by the time of the last
// change, newest first; recent stops where nothing is new, which is enough
// after a change of this box's own.
func (b *Registers) refresh(p *pool, def *domain.Definition, custodian string, recent bool) error {
	there := map[envelope.RecordID]bool{}
	defer p.pairTwins()
	rows := b.app.Records.MergeIndexes(false, b.listsOf(def, custodian)...)
	for {
		hit, more, err := rows.Next()
		if err != nil {
			return err
		}
		if !more {
			break
		}
		there[hit.ID] = true
		changed := math.MaxInt64 - ledger.DueOfKey(hit.Key)
		if old := p.entries[hit.ID]; old != nil && old.changed == changed && !old.outdated() {
			if recent {
				return nil
			}
			continue
		}
		if err := b.reread(p, hit.ID, changed); err != nil {
			return err
		}
	}
	for id := range p.entries {
		if !there[id] {
			p.drop(id)
		}
	}
	maps.DeleteFunc(p.claims, func(_ string, id envelope.RecordID) bool { return there[id] })
	return nil
}

// listsOf are those in which the entries stand: of a register that the county
// shares also the other tenants'.
func (b *Registers) listsOf(def *domain.Definition, custodian string) [][]byte {
	lists := [][]byte{records.KeyOf("c", custodian, def.ID)}
	if len(def.Shared) == 0 {
		return lists
	}
	for _, tenant := range b.app.Node.Policy().MemberTenants() {
		if tenant != custodian {
			lists = append(lists, records.KeyOf("c", tenant, def.ID))
		}
	}
	return lists
}

func (p *pool) drop(id envelope.RecordID) {
	if old := p.entries[id]; old != nil && old.open && old.key != "" {
		p.moved = append(p.moved, old.key)
		if p.same[old.key] = slices.DeleteFunc(p.same[old.key], func(e *entry) bool { return e == old }); len(p.same[old.key]) == 0 {
			delete(p.same, old.key)
		}
	}
	delete(p.entries, id)
}

func (b *Registers) reread(p *pool, id envelope.RecordID, changed int64) error {
	r, err := b.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	def, ok := b.app.Node.Policy().Definition(r.Definition)
	if !ok || r.Erased || r.Merged() || r.Custodian != p.home && !domain.IsShared(def, r) {
		p.drop(id)
		return nil
	}
	outdated, err := b.app.Records.Watch(r)
	if err != nil {
		return err
	}
	e, err := b.entryOf(def, r)
	if err != nil {
		return err
	}
	if r.Custodian != p.home { // others look after it
		e.from, e.due = r.Custodian, records.NoDue
	}
	p.drop(id)
	if e.from != "" && isDirectory(def) {
		if e.title == "" {
			return nil // Its keys have not arrived yet.
		}
		e.key, e.township = "", e.from
	}
	e.changed, e.outdated = changed, outdated
	p.entries[id] = e
	if e.open && e.key != "" {
		p.same[e.key], p.moved = append(p.same[e.key], e), append(p.moved, e.key)
	}
	return nil
}

func (b *Registers) entryOf(def *domain.Definition, r *domain.Record) (*entry, error) {
	e := &entry{id: r.ID, state: r.State, open: status.IsOpen(def, r), due: records.NoDue, hand: r.Reporter, created: r.CreatedAt}
	for _, step := range r.Steps {
		if !step.Actor.User.IsZero() {
			e.hand = step.Actor.Organisation
		}
		if step.Effect == domain.Create || step.Effect == domain.Amend {
			e.writers = append(e.writers, step.Actor.User)
		}
	}
	e.lng, e.lat, _ = b.app.Node.Policy().PlaceOf(r)
	_, e.picture = r.SealedAt(fieldLink, seal.Full)
	keys := make([]string, 0, len(def.Fields))
	for _, f := range def.Fields {
		if f.Sensitivity != domain.SenseSecret {
			keys = append(keys, f.Key)
		}
	}
	values, err := b.app.Records.Entry(r).Values(keys...)
	if err != nil {
		return nil, err
	}
	deadlines, err := b.app.Records.Deadlines(b.app.Node.Policy(), def, r)
	if err != nil {
		return nil, err
	}
	for _, d := range deadlines {
		if e.open && d.IsRunning() && d.Clock == clockTerm {
			e.term = d.Due
		}
		if e.open && d.IsRunning() && d.Due < e.due {
			e.due, e.clock = d.Due, d.Clock
		}
	}
	e.values, e.title, e.key = values, records.Text(values[domain.FieldTitle]), records.UniqueKey(def, values)
	e.words = b.wordsOf(def, r.Custodian, e)
	return e, nil
}

func (b *Registers) wordsOf(def *domain.Definition, custodian string, e *entry) string {
	full, initials := catalog.Spell(e.title)
	asName, nameInitials := catalog.SpellName(e.title)
	words := []string{e.title, full, initials, asName, nameInitials, statute.InFigures(e.title)}
	for _, key := range append(slices.Clone(def.Columns), def.Search.Text...) {
		words = append(words, b.inWords(def, key, e.values[key]))
	}
	if isDirectory(def) {
		words = append(words, b.app.Node.Policy().Name(custodian))
		words = append(words, b.specialityWords(def, e.values)...)
	}
	for i, word := range words {
		words[i] = fold.Compact(word)
	}
	return strings.Join(words, "\n")
}

// inWords says a value in Chinese, the language in which people look for it.
func (b *Registers) inWords(def *domain.Definition, key string, value any) string {
	v := b.app.Views.For(callerOf("zh"))
	return v.FieldText(def, key, value)
}

// find gives the entries that hold every word, those first whose name begins
// with what was typed, and the tenant's own before others'. Another tenant's twin is left out.
func (p *pool) find(typed string, wanted func(*entry) bool) []*entry {
	words := strings.Fields(typed)
	for i, word := range words {
		words[i] = fold.Compact(word)
	}
	var out []*entry
	for _, e := range p.entries {
		if (e.twin == nil || e.from == "") && wanted(e) && !slices.ContainsFunc(words,
			func(w string) bool { return !strings.Contains(e.words, w) }) {
			out = append(out, e)
		}
	}
	rank := func(e *entry) int {
		if len(words) > 0 && strings.HasPrefix(e.words, words[0]) {
			return 0
		}
		return 1
	}
	slices.SortFunc(out, func(x, y *entry) int {
		if order := cmp.Or(cmp.Compare(rank(x), rank(y)), cmp.Compare(x.township, y.township), cmp.Compare(x.title, y.title)); order != 0 {
			return order
		}
		return strings.Compare(x.id.String(), y.id.String())
	})
	return out
}
