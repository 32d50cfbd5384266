// Package warning keeps the current state of a warning, whether a weather bureau issues it or a gauge measures it. It
// is pure; feature/sensors applies it.
//
// A state holds each issuer's latest bulletin for one hazard, and shows the gravest in force. A bulletin without an end
// lasts 72 hours. States are stored as unencrypted facts, so they hold only words that were broadcast. The alarm is
// stored before the state, so a crash can ring twice but cannot lose a rise. Areas count by their bounding box plus
// about 30 km. The national format was built from public samples, and has not been tried with a bureau's system.
package warning

import (
	"cmp"
	"slices"
	"time"
)

// Durations are in milliseconds, and times in Unix milliseconds.
const (
	hour = int64(time.Hour / time.Millisecond)
	// Life is how long a bulletin without an end stays in force after its issuer was last heard.
	Life = 72 * hour
	// lull is how long nothing may be in force before the next bulletin begins another storm.
	lull = 12 * hour
	// together is how soon after one issuer another may announce the same colour without ringing again.
	together = hour

	mostBulletins = 10
	mostCauses    = 50
)

// Ways in which a bulletin ends.
const (
	Cancelled = "cancelled"
	Expired   = "expired"
	Receded   = "receded" // a gauge reads below all of its thresholds
)

// Bulletin is the latest word of one issuer about one area. It is stored as JSON, so a name here stays.
type Bulletin struct {
	Issuer string `json:"issuer"`
	Scope  string `json:"scope,omitempty"` // tells apart what one issuer has in force at the same time
	Chain  string `json:"chain"`           // the first of the messages that refer to one another
	Level  int    `json:"level"`           // 1 for red to 4 for blue, or 0 if the issuer names none
	Quiet  bool   `json:"quiet,omitempty"` // it wakes nobody
	Title  string `json:"title"`
	Text   string `json:"text"`
	Plan   string `json:"plan,omitempty"`

	Sent  int64  `json:"sent,omitempty"` // by the issuer's clock
	At    int64  `json:"at"`             // when these words arrived, or when it ended
	Heard int64  `json:"heard"`          // when the issuer last confirmed it
	Ends  int64  `json:"ends,omitempty"`
	Ended string `json:"ended,omitempty"`

	Rang   int64    `json:"rang,omitempty"`
	Causes []string `json:"causes,omitempty"` // the messages whose alarms stop when it ends
}

// Until returns the time at which the bulletin expires.
func (b Bulletin) Until() int64 { return cmp.Or(b.Ends, b.Heard+Life) }

// InForce reports whether the bulletin has neither ended nor expired.
func (b Bulletin) InForce(now int64) bool { return b.Ended == "" && now < b.Until() }

// Rank orders levels, the gravest first. A warning without a colour counts as yellow.
func Rank(level int) int { return cmp.Or(level, 3) }

// State is all that is known of one storm, or of one high water at a gauge. It is stored as JSON too.
type State struct {
	Bulletins []Bulletin `json:"bulletins"`        // the one that changed last comes first
	Events    []string   `json:"events,omitempty"` // the oldest first
	// Reached has the levels that rang. One that rings again stands until HeldUntil, so that a wavering gauge rings once.
	Reached   []int `json:"reached,omitempty"`
	HeldUntil int64 `json:"held_until,omitempty"`
}

// Current returns the gravest bulletin in force, and of equals the newest. If none is in force, it returns the one that ended last.
func (s State) Current(now int64) (current Bulletin, inForce bool) {
	for _, b := range s.Bulletins {
		if b.InForce(now) {
			if !inForce || Rank(b.Level) < Rank(current.Level) {
				current, inForce = b, true
			}
			continue
		}
		if b.Ended == "" {
			b.Ended, b.At = Expired, b.Until()
		}
		if !inForce && (current.Ended == "" || b.At > current.At) {
			current = b
		}
	}
	return current, inForce
}

// Find returns the index of the bulletin that a message replaces, or -1.
func (s State) Find(next Bulletin) int {
	if i := slices.IndexFunc(s.Bulletins, func(b Bulletin) bool { return b.Chain == next.Chain }); i >= 0 {
		return i
	}
	return slices.IndexFunc(s.Bulletins, func(b Bulletin) bool { return b.Issuer == next.Issuer && b.Scope == next.Scope })
}

// Change says what a message did to a state.
type Change struct {
	Late  bool // its issuer has said something newer, so nothing changed
	Rings bool
	Leads bool // it is graver than all that the other bulletins say
}

// Take replaces an issuer's bulletin. A bulletin without a chain continues the one that it replaces.
// A new warning rings, and so does one that rises or keeps its colour for another area.
func (s *State) Take(next Bulletin, message string, now int64) Change {
	if i := s.Find(next); i >= 0 && next.Sent != 0 && next.Sent < s.Bulletins[i].Sent {
		return Change{Late: true}
	}
	if ended, inForce := s.Current(now); !inForce && now-ended.At > lull {
		*s = State{} // This is another storm.
	}
	var last Bulletin
	if i := s.Find(next); i >= 0 {
		last = s.Bulletins[i]
		s.Bulletins = slices.Delete(slices.Clone(s.Bulletins), i, i+1)
	}
	next.Chain, next.At, next.Heard = cmp.Or(next.Chain, last.Chain, message), now, now
	change := Change{Rings: true}
	if last.InForce(now) && last.Chain != "" {
		next.Level, next.Rang, next.Causes = cmp.Or(next.Level, last.Level), last.Rang, last.Causes
		moved := next.Level == last.Level && next.Scope != last.Scope && last.Issuer != ""
		change.Rings = next.Chain != last.Chain || Rank(next.Level) < Rank(last.Level) || moved || last.Quiet && !next.Quiet
	} else if i := slices.IndexFunc(s.Bulletins, func(b Bulletin) bool {
		return b.InForce(now) && b.Level == next.Level && b.Scope == next.Scope && b.Quiet == next.Quiet && now-b.Rang < together
	}); i >= 0 && last.Chain == "" {
		change.Rings, next.Causes = false, s.Bulletins[i].Causes
	}
	if change.Rings {
		next.Rang = now
	}
	next.Causes = append(slices.Clone(next.Causes), message)
	next.Causes = next.Causes[max(0, len(next.Causes)-mostCauses):]
	other, inForce := s.Current(now)
	change.Leads = !inForce || Rank(next.Level) < Rank(other.Level)
	s.makeRoom(now)
	s.Bulletins = slices.Concat([]Bulletin{next}, s.Bulletins)
	return change
}

// makeRoom forgets the oldest bulletin that has ended, or else the oldest of the mildest.
func (s *State) makeRoom(now int64) {
	if len(s.Bulletins) < mostBulletins {
		return
	}
	drop := 0
	for i, b := range s.Bulletins {
		if worst := s.Bulletins[drop]; !b.InForce(now) || worst.InForce(now) && Rank(b.Level) >= Rank(worst.Level) {
			drop = i
		}
	}
	s.Bulletins = slices.Delete(slices.Clone(s.Bulletins), drop, drop+1)
}

// End ends a chain's bulletin, unless its issuer has said something newer. It reports whether the bulletin ended now.
func (s *State) End(chain, how string, sent, now int64) bool {
	i := slices.IndexFunc(s.Bulletins, func(b Bulletin) bool { return b.Chain == chain })
	if i < 0 || sent != 0 && sent < s.Bulletins[i].Sent {
		return false
	}
	s.Bulletins = slices.Clone(s.Bulletins)
	b := &s.Bulletins[i]
	if b.Sent = max(b.Sent, sent); b.Ended != "" {
		return false
	}
	b.Ended, b.At = how, min(now, b.Until())
	return true
}

// Expire ends the bulletins whose time is up, and reports whether there were any.
func (s *State) Expire(now int64) (some bool) {
	for _, b := range s.Bulletins {
		some = !b.InForce(now) && s.End(b.Chain, Expired, 0, now) || some
	}
	return some
}

// Silenced returns the messages whose alarms have lost their cause: no bulletin that shares them is still in force.
func (s State) Silenced(now int64) (causes []string) {
	for _, b := range s.Bulletins {
		causes = append(causes, b.Causes...)
	}
	slices.Sort(causes)
	return slices.DeleteFunc(slices.Compact(causes), func(cause string) bool {
		return slices.ContainsFunc(s.Bulletins, func(b Bulletin) bool { return b.InForce(now) && slices.Contains(b.Causes, cause) })
	})
}
