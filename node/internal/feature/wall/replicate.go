package wall

import (
	"context"
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
)

// Displays and layouts are also facts in the journal, so they come back with a replaced box.
// A fact takes precedence over screens.json. Tokens and cookies are random and stored only as hashes.

// Keys of the facts. The prefixes are followed by the hash of a display's token.
const (
	factLayouts   = "layouts"
	prefixDisplay = "display/"
	prefixRevoked = "revoked/" // It is a key of its own, so that a restored box cannot overwrite it.
)

const reconcileEvery = 5 * time.Second

// storedLayouts is the value of factLayouts.
type storedLayouts struct {
	Layouts  *api.WallLayouts `json:"layouts,omitempty"`
	Arranged *api.WallLayouts `json:"arranged,omitempty"`
	Before   *api.WallLayouts `json:"before,omitempty"`
}

// facts returns the values to replicate by key. Muting and sound tests concern the moment, and stay at the box.
func (s *Screens) facts() map[string]any {
	all := map[string]any{}
	for hash, d := range s.Displays {
		d.Mute, d.Tried = mute{}, 0
		all[prefixDisplay+hash] = d
	}
	if layouts := (storedLayouts{s.Layouts, s.Arranged, s.Before}); layouts != (storedLayouts{}) {
		all[factLayouts] = layouts
	}
	return all
}

// apply overlays facts, which must be ordered by key so that revocations come last.
func (s *Screens) apply(rows []facts.Row) error {
	for _, row := range rows {
		if hash, ok := strings.CutPrefix(row.Key, prefixDisplay); ok {
			d := display{Mute: s.Displays[hash].Mute, Tried: s.Displays[hash].Tried}
			if err := json.Unmarshal(row.Value, &d); err != nil {
				return err
			}
			s.Displays[hash] = d
		} else if hash, ok := strings.CutPrefix(row.Key, prefixRevoked); ok {
			delete(s.Displays, hash)
		} else if row.Key == factLayouts {
			var l storedLayouts
			if err := json.Unmarshal(row.Value, &l); err != nil {
				return err
			}
			s.Layouts, s.Arranged, s.Before = l.Layouts, l.Arranged, l.Before
		}
	}
	return nil
}

// withFacts returns a copy of the screens with the stored facts applied.
func (b *Wall) withFacts(s *Screens) (*Screens, error) {
	rows, err := b.replicated.Scan(b.app.Node.Organisation(), "")
	if err != nil {
		return nil, err
	}
	next := s.clone()
	return next, next.apply(rows)
}

// replicate stores what a change touched, and whatever has no fact yet.
func (b *Wall) replicate(ctx context.Context, before, next *Screens) error {
	var entries []facts.Entry
	for hash := range before.Displays {
		if _, stays := next.Displays[hash]; !stays {
			entries = append(entries, facts.Entry{Key: prefixRevoked + hash, Value: true})
		}
	}
	old := before.facts()
	for key, value := range next.facts() {
		exists, err := b.replicated.Get(b.app.Node.Organisation(), key, nil)
		if err != nil {
			return err
		}
		if !exists || !reflect.DeepEqual(old[key], value) {
			entries = append(entries, facts.Entry{Key: key, Value: value})
		}
	}
	return b.replicated.PutAll(ctx, b.app.Node.Organisation(), entries)
}

// reconcile puts in force what the journal brought, and replicates what only the file has.
func (b *Wall) reconcile(ctx context.Context) error {
	if b.app.Node.Organisation() == "" {
		return nil
	}
	b.furnishing.Lock()
	defer b.furnishing.Unlock()
	now := b.screens.Load()
	next, err := b.withFacts(now)
	if err != nil {
		return err
	}
	if !reflect.DeepEqual(now.clone(), next) {
		if err := b.saveScreens(next); err != nil {
			return err
		}
		if err := b.tellWalls(); err != nil {
			return err
		}
	}
	return b.replicate(ctx, next, next)
}
