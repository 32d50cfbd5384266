package catalog

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// An office sets its own deadlines by adopting a shipped kind with a higher version and other profiles. Such a version is
// recognised by its content, so that its deadlines can be carried over when a release ships a later one.

// DiffersOnlyInDeadlines reports whether two definitions are the same but for their version and their profiles.
func DiffersOnlyInDeadlines(a, b *domain.Definition) bool {
	like := *a
	like.Version, like.Profiles = b.Version, b.Profiles
	return reflect.DeepEqual(&like, b)
}

// BasisOf returns the shipped version that a definition is, or was made from by changing nothing but its deadlines.
func (c *Catalogue) BasisOf(def *domain.Definition) (*Kind, bool) {
	for _, v := range c.versions[def.ID] {
		if v.number <= def.Version && DiffersOnlyInDeadlines(def, v.kind().Definition) {
			return v.kind(), true
		}
	}
	return nil, false
}

// CarryDeadlines returns the profiles of a later shipped version, with those that an office changed in an earlier one in their place.
func CarryDeadlines(own, basis, later *domain.Definition) []domain.Profile {
	profiles := later.Profiles
	for _, p := range own.Profiles {
		if !slices.ContainsFunc(basis.Profiles, func(shipped domain.Profile) bool { return reflect.DeepEqual(p, shipped) }) {
			profiles = WithProfile(profiles, p)
		}
	}
	return profiles
}

// WithProfile returns a copy of a list in which a profile replaces that of its id, or stands last.
func WithProfile(profiles []domain.Profile, p domain.Profile) []domain.Profile {
	profiles = slices.Clone(profiles)
	if at := slices.IndexFunc(profiles, func(old domain.Profile) bool { return old.ID == p.ID }); at >= 0 {
		profiles[at] = p
		return profiles
	}
	return append(profiles, p)
}

// versionOrProfiles matches those two keys of a kind's text, with the lines below them.
var versionOrProfiles = regexp.MustCompile(`(?m)^(?:version|profiles):.*\n(?:[ \t#-].*\n|\n)*`)

// WithDeadlines returns the text of a kind with another version and other profiles.
func WithDeadlines(text []byte, version uint32, profiles []domain.Profile) ([]byte, error) {
	rest := versionOrProfiles.ReplaceAllString(strings.TrimRight(string(text), "\n")+"\n", "")
	out := fmt.Appendf(nil, "%sversion: %d\n", rest, version)
	if len(profiles) == 0 {
		return out, nil
	}
	out = append(out, "profiles:\n"...)
	for _, p := range profiles { // One line each, since a stored kind has at most 1,024.
		line, err := json.Marshal(p)
		if err != nil {
			return nil, err
		}
		out = fmt.Appendf(out, "  - %s\n", line)
	}
	return out, nil
}
