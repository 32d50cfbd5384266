package view

import (
	"regexp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// digestDecisions is what people have decided about the digest of a case. The decisions are marked notes on the case,
// so they need no rules level, and the county's box reads them too.
type digestDecisions struct {
	correction *Digest
	confirmed  string // the fingerprint that the last confirmation names
	withheldBy string // a role
	lifted     int64  // how many digests had been withheld on their own pages at the office's last confirmation
}

var fingerprintLike = regexp.MustCompile(`[A-Z2-7]{16}`)

func answersForArchive(role string) bool {
	return role == domain.RoleJusticeOfficer || role == domain.RoleLeader
}

// digestDecisions reads the marks of a case. An earlier release lets anybody mark a note, so the author's role is checked.
func (v *Viewer) digestDecisions(r *domain.Record) (d digestDecisions, err error) {
	for _, e := range records.AppendedInOrder(r) {
		mark, role := marks.Of(e), e.Actor.Role
		if !mark.DecidesDigest() || len(e.Sealed) == 0 || role != domain.RoleMediator && !answersForArchive(role) {
			continue
		}
		text, err := v.readable(r)(e.Sealed[0])
		switch {
		case err != nil:
			return d, err
		case mark == marks.DigestWithheld && !answersForArchive(d.withheldBy):
			d.withheldBy = role
		case mark == marks.DigestRead && answersForArchive(role):
			d.withheldBy, d.confirmed = "", fingerprintLike.FindString(text)
			d.lifted, _ = e.Inputs["item"].(int64)
		case mark == marks.DigestRead && !answersForArchive(d.withheldBy):
			d.withheldBy, d.confirmed = "", fingerprintLike.FindString(text)
		case mark == marks.DigestTitle:
			d.correction = &Digest{Title: text}
		case mark == marks.DigestFacts && d.correction != nil:
			d.correction.Facts = text
		case mark == marks.DigestTerms && d.correction != nil:
			d.correction.Terms = text
		}
	}
	withheld, err := v.Box.ViewHooks.Archive.Withheld(r)
	if withheld > d.lifted {
		d.withheldBy = domain.RoleJusticeOfficer
	}
	return d, err
}
