// Package household reads the households of a danger zone, and derives how each stands from what people observed there.
// It is pure. The phone has a copy of the rule, and both are tested with testdata/cases.json.
//
// No observation is removed. A correction names the ids that it replaces, so it works offline and cannot remove what
// its author never saw. A disputed household counts as still there. Observations name a line by its position, so a list
// never changes, and additions get a further list. A changed row that cannot be matched is a new household, since a
// second visit costs less than a missed one. Only the list holds names, because alarms and reports may outlive it.
package household

import (
	"cmp"
	"slices"
)

// What somebody can observe.
const (
	Moved    = "moved"
	Away     = "away"
	Refused  = "refused"
	Returned = "returned" // They have gone back home.
	Open     = "open"     // It says nothing of the household, and only takes other observations back.
)

// A household stands as one of the observations says, or in one of these ways.
const (
	Partly    = "partly"
	Unvisited = "unvisited"
)

// Observation is what one person said of one household. Times are Unix ms.
type Observation struct {
	ID, Who, Saw string
	People       int64 // who have left the household in all; on the line of the unlisted, those whom this person adds
	Empty        bool  // nobody else is at home, although fewer have left than are listed
	At, Arrived  int64
	Replaces     []string
	Implicit     bool // its sender does not name what it replaces
	Withdrawn    bool // set by Derive
}

// Status is how a household stands.
type Status struct {
	Standing string
	People   int64 // who are evacuated
	Disputed bool
	Cause    string        // the observation with which a refusal or a return began
	History  []Observation // in the order in which they were made
}

// Remains reports whether somebody may still be in the house.
func (s Status) Remains() bool { return s.Disputed || s.Standing != Moved && s.Standing != Away }

// Derive returns how a household of so many listed people stands. The order of the observations does not matter.
func Derive(listed int64, observations []Observation) Status {
	s := Status{Standing: Unvisited, History: history(observations, false)}
	for _, o := range s.History {
		if !o.Withdrawn {
			s.take(listed, o)
		}
	}
	return s
}

func (s *Status) take(listed int64, o Observation) {
	switch o.Saw {
	case Moved:
		s.Disputed, s.People = o.People < s.People, max(s.People, o.People)
		if o.People >= listed || o.Empty {
			s.Standing, s.Cause = Moved, ""
		} else if s.Standing != Refused {
			s.Standing, s.Cause = Partly, ""
		}
	case Away:
		if s.Standing == Unvisited {
			s.Standing = Away
		}
		s.Disputed = s.Remains() // Somebody who was seen there may just not open the door.
	case Refused:
		s.Disputed = s.Standing == Moved || s.People > 0 && s.People >= listed
		s.Standing, s.Cause = Refused, cmp.Or(s.Cause, o.ID)
	case Returned:
		if s.Standing != Refused {
			s.Standing = Returned
		}
		s.People, s.Disputed, s.Cause = 0, false, cmp.Or(s.Cause, o.ID)
	}
}

// DeriveUnlisted adds up the counts of people who are on no list.
func DeriveUnlisted(observations []Observation) Status {
	s := Status{Standing: Moved, History: history(observations, true)}
	for _, o := range s.History {
		if !o.Withdrawn && o.Saw == Moved {
			s.People += o.People
		}
	}
	return s
}

// history orders observations by when they were made, and marks those that another one replaces.
func history(observations []Observation, unlisted bool) []Observation {
	all := slices.SortedFunc(slices.Values(observations), func(a, b Observation) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Who, b.Who), cmp.Compare(a.ID, b.ID))
	})
	replaced := map[string]bool{}
	for i, o := range all {
		if o.Implicit {
			o.Replaces = implied(o, all[:i], replaced, unlisted)
		}
		for _, id := range o.Replaces {
			replaced[id] = true
		}
	}
	for i := range all {
		all[i].Withdrawn = replaced[all[i].ID]
	}
	return all
}

// implied returns what a tick replaces if it does not say so. A count corrects its author's earlier count. Taking back
// concerns the author's last word, or the last word of anybody if the author has said nothing of a listed household.
func implied(o Observation, earlier []Observation, replaced map[string]bool, unlisted bool) (ids []string) {
	standing := slices.DeleteFunc(slices.Clone(earlier), func(e Observation) bool { return replaced[e.ID] || e.Saw == Open })
	if o.Saw != Open || unlisted || slices.ContainsFunc(earlier, func(e Observation) bool { return e.Who == o.Who }) {
		standing = slices.DeleteFunc(standing, func(e Observation) bool { return e.Who != o.Who })
	}
	for _, e := range standing {
		if o.Saw == Moved && e.Saw == Moved && e.Implicit || o.Saw == Open && e.Saw == standing[len(standing)-1].Saw {
			ids = append(ids, e.ID)
		}
	}
	return ids
}
