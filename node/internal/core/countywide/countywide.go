// Package countywide lets a county set something once for its townships, each of which may keep its own instead.
//
// Facts say that the county offers a setting, in which revision, and what each township chose. The value may hold a
// secret, so it is in no fact: a township that follows fetches it from the county's box over the authenticated line,
// and keeps it sealed in box.json, where it outlasts a cut line, a restart and a restore.
package countywide

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const lookEvery = 10 * time.Second

// Definition is what a feature says of one of its settings.
type Definition struct {
	Name  string // is stored, and must never change
	Title domain.Text
	// The routes are GET and PUT of Path+"/county", and their IDs end in ID.
	Path, ID string
	Right    route.Right

	// Value is what the county's box hands out of its own setting; nil if it has none.
	Value func() ([]byte, error)
	// HasOwn reports whether a tenant has a setting of its own, which it then keeps until it chooses the county's.
	HasOwn func(tenant string) (bool, error)
	// Describe names a value for people, without any secret. It may be nil.
	Describe func(value []byte) string

	// Give and Take, if set, go on talking at the county's box and at the township after the value was sent.
	// The value comes into force once Take succeeds. People read the text of a Problem that Take returns.
	Give func(ctx context.Context, township string, value []byte, line Line) error
	Take func(ctx context.Context, value []byte, line Line) error
	// Changed, if set, runs after the county's value came into force or ended.
	Changed func() error
}

// Settings are all that a county can set for its townships.
type Settings struct {
	box   *ledger.Ledger
	facts *facts.Set
	all   []*Setting
	call  atomic.Pointer[Call]
}

// New adds the facts and the line of health. Call it before the box opens.
func New(box *ledger.Ledger) *Settings {
	s := &Settings{box: box, facts: facts.New(box, "county_wide", nil)}
	box.Added.Health = append(box.Added.Health, s.check)
	return s
}

// Setting is one of them.
type Setting struct {
	of   *Settings
	def  Definition
	wake chan struct{}

	changing sync.Mutex // orders a choice with the arrival of a value
	held     atomic.Pointer[held]
	failed   atomic.Pointer[failure]
}

// Add declares a setting before the box opens. The caller serves its Routes.
func (s *Settings) Add(def Definition) *Setting {
	one := &Setting{of: s, def: def, wake: make(chan struct{}, 1)}
	s.all = append(s.all, one)
	s.box.Added.Loads = append(s.box.Added.Loads, one.load)
	s.box.Added.Jobs.Add(jobs.Job{Name: "county_wide." + def.Name, Every: lookEvery, Wake: one.wake, Run: one.tend, Unchecked: true})
	return one
}

// offer is the county's fact "offer/NAME".
type offer struct {
	On       bool   `json:"on"`
	Revision string `json:"revision,omitempty"` // empty while the county has no value
}

// choice is a township's fact "choice/NAME". Without one, it follows unless it has a setting of its own.
type choice struct {
	Follows  bool   `json:"follows"`
	Revision string `json:"revision,omitempty"` // that it took last
}

// held is the county's value as a township keeps it.
type held struct {
	Revision string `json:"revision"`
	Value    []byte `json:"value"`
}

// county is the organisation of the county, "" on a box that works alone.
func (s *Settings) county() string {
	if members := s.box.Policy.Load().Members; members != nil {
		return members.County
	}
	return ""
}

func (s *Settings) atCounty() bool { return s.county() != "" && s.county() == s.box.Organisation() }

func (s *Setting) offer() (o offer, known bool, err error) {
	if county := s.of.county(); county != "" {
		known, err = s.of.facts.Get(county, "offer/"+s.def.Name, &o)
	}
	return o, known, err
}

func (s *Setting) choiceKey() string { return "choice/" + s.def.Name }

func (s *Setting) follows(tenant string) (bool, error) {
	var c choice
	if chosen, err := s.of.facts.Get(tenant, s.choiceKey(), &c); chosen || err != nil {
		return c.Follows, err
	}
	own, err := s.def.HasOwn(tenant)
	return !own, err
}

// own is the value of the county's box. Its revision is a keyed hash, from which no secret can be guessed.
func (s *Setting) own() (held, error) {
	value, err := s.def.Value()
	if value == nil || err != nil {
		return held{}, err
	}
	return held{hex.EncodeToString(seal.MAC(seal.Derive(s.of.box.ID.BoxKey(), "county-wide/revision"), value)[:8]), value}, nil
}

// Value is the county's value if that is in force for the box's own organisation, and nil otherwise.
func (s *Setting) Value() []byte {
	if h := s.held.Load(); h != nil {
		return h.Value
	}
	return nil
}

// ValueFor is Value for any tenant of the box, including one that it stands in for.
func (s *Setting) ValueFor(tenant string) ([]byte, error) {
	if tenant == s.of.box.Organisation() {
		return s.Value(), nil
	}
	o, _, err := s.offer()
	if err != nil || !o.On || tenant == s.of.county() {
		return nil, err
	}
	if follows, err := s.follows(tenant); err != nil || !follows {
		return nil, err
	}
	if s.of.atCounty() {
		return s.def.Value()
	}
	return s.Value(), nil
}

// Saved must be called after a person changed the tenant's own setting. At the county the townships then get it.
// A township that was offered the county's now keeps its own.
func (s *Setting) Saved(ctx context.Context, tenant string) error {
	if county := s.of.county(); county == "" || county == tenant {
		ledger.Signal(s.wake)
		return nil
	}
	o, _, err := s.offer()
	if err != nil {
		return err
	}
	if o.On {
		return s.choose(ctx, tenant, &choice{})
	}
	return s.choose(ctx, tenant, nil)
}

// choose stores a township's choice, or with nil forgets it.
func (s *Setting) choose(ctx context.Context, tenant string, c *choice) (err error) {
	s.changing.Lock()
	defer s.changing.Unlock()
	if c == nil {
		err = s.of.facts.Delete(ctx, tenant, s.choiceKey())
	} else {
		err = s.of.facts.Put(ctx, tenant, s.choiceKey(), c)
	}
	if err != nil || tenant != s.of.box.Organisation() {
		return err
	}
	s.failed.Store(nil)
	defer ledger.Signal(s.wake)
	if c != nil && c.Follows {
		return nil
	}
	return s.hold(nil)
}

func (s *Setting) storedAs() string { return "county_wide." + s.def.Name }

func (s *Setting) key() seal.Key { return seal.Derive(s.of.box.ID.BoxKey(), "county-wide/held") }

// hold puts the county's value in force, or with nil ends it. The caller holds changing.
func (s *Setting) hold(h *held) error {
	if h == nil && s.held.Load() == nil {
		return nil
	}
	stored := ""
	if h != nil {
		plain, err := json.Marshal(h)
		if err != nil {
			return err
		}
		stored = base64.StdEncoding.EncodeToString(seal.Seal(s.key(), plain, []byte(s.def.Name)))
	}
	if err := s.of.box.ID.SetExtra(map[string]string{s.storedAs(): stored}); err != nil {
		return err
	}
	s.held.Store(h)
	if s.def.Changed == nil {
		return nil
	}
	return s.def.Changed()
}

func (s *Setting) load() error {
	stored := s.of.box.ID.Extra(s.storedAs())
	if stored == "" {
		return nil
	}
	var h held
	sealed, undecoded := base64.StdEncoding.DecodeString(stored)
	plain, err := seal.Open(s.key(), sealed, []byte(s.def.Name))
	if err = errors.Join(undecoded, err, json.Unmarshal(plain, &h)); err != nil {
		s.of.box.Log.Error("a setting of the county cannot be read, and is fetched again", "job", s.storedAs(), "err", err)
		return nil
	}
	s.held.Store(&h)
	return nil
}

// failuresShown is how many tries in a row may fail before the box's health says so.
const failuresShown = 2

func (s *Settings) check() (lines []health.Check) {
	for _, one := range s.all {
		if f := one.failed.Load(); f != nil && f.count >= failuresShown {
			lines = append(lines, health.Check{Name: "county_wide", Text: domain.Text{
				ZH: one.def.Title.ZH + "：" + f.why.ZH, EN: one.def.Title.EN + ": " + f.why.EN}})
		}
	}
	return lines
}
