package view

import (
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/seal"
)

// ReadsArchive reports whether the county keeps an archive and the caller may search it, at least by its digests.
func (v *Viewer) ReadsArchive() (bool, error) { return v.Box.ViewHooks.ReadsArchive(v) }

// IsArchivist reports whether the caller works at the county, whose box holds the filed cases themselves.
func (v *Viewer) IsArchivist() bool {
	m := v.Policy.Members
	return m != nil && slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return (g.Role == domain.RoleCountyOfficer || g.Role == domain.RoleLeader) && g.Organisation == m.County
	})
}

// Lends reports whether the caller may borrow a case: it is in the archive, and its township is still in the county.
func (v *Viewer) Lends(def *domain.Definition, r *domain.Record) bool {
	return v.IsArchivist() && records.InArchive(def, r, v.Policy.Members.County) && slices.Contains(v.Policy.MemberTenants(), r.Custodian)
}

// Digest is what the archive shows of a case that the reader has not borrowed. Known people, places and numbers are
// replaced for certain, and other names as far as they are recognised.
type Digest struct {
	Title, Facts, Terms string
	// Private is set if the case concerns a family or somebody's health. Such a digest is shown only once it is released.
	Private bool
}

// Fingerprint identifies the text. A release names it, and so covers no other wording.
func (d Digest) Fingerprint() string {
	sum := sha256.Sum256([]byte(d.Title + "\x00" + d.Facts + "\x00" + d.Terms))
	return base32.StdEncoding.EncodeToString(sum[:10])
}

// AwaitsRelease reports whether the digest of a case is private, and nobody who answers for the case has released this text.
// A release is a marked note on the case, so it needs no rules level.
func (v *Viewer) AwaitsRelease(r *domain.Record, d Digest) (bool, error) {
	if !d.Private {
		return false, nil
	}
	for _, e := range r.Appended {
		if records.MarkOf(e) != records.MarkDigestRead {
			continue
		}
		for _, note := range e.Sealed {
			text, err := v.Box.Open(r, note)
			if err != nil && !ledger.Unreadable(err) {
				return true, err
			}
			if strings.Contains(text, d.Fingerprint()) {
				return false, nil
			}
		}
	}
	return true, nil
}

// Digest de-identifies a mediation case. It checks no rights.
func (v *Viewer) Digest(def *domain.Definition, r *domain.Record) (out Digest, err error) {
	read := func(f envelope.SealedField) (string, error) {
		text, err := v.Box.Open(r, f)
		if ledger.Unreadable(err) {
			return "", nil
		}
		return text, err
	}
	parts := map[*string][]string{
		&out.Title: {"title"},
		&out.Facts: {"facts", "claims"},
		&out.Terms: {"documents/agreement/*/terms", "documents/oral_agreement_form/*/terms"},
	}
	for into, patterns := range parts {
		if *into, err = joinedText(r, patterns, read); err != nil {
			return Digest{}, err
		}
	}
	secrets, err := deidentify.OfRecord(def, r, read)
	if err != nil {
		return Digest{}, err
	}
	whole := out.Title + "\n" + out.Facts + "\n" + out.Terms
	out.Private = deidentify.IsPrivate(r.Text(def.Search.Type), whole)
	secrets = append(secrets, v.placesAndStaffIn(whole)...)
	for into := range parts {
		*into = deidentify.Plain(deidentify.Rewrite(*into, secrets))
	}
	return out, nil
}

func joinedText(r *domain.Record, patterns []string, read func(envelope.SealedField) (string, error)) (string, error) {
	var all []string
	for _, path := range records.PathsOf(r, patterns) {
		field, sealed := r.SealedAt(path, seal.Full)
		if !sealed {
			continue
		}
		text, err := read(field)
		if err != nil {
			return "", err
		}
		all = append(all, text)
	}
	return strings.TrimSpace(strings.Join(all, "\n")), nil
}

// placesAndStaffIn returns the names of places and colleagues that occur in a text.
func (v *Viewer) placesAndStaffIn(text string) (found []deidentify.Secret) {
	for _, o := range v.Policy.ByCode {
		found = append(found, deidentify.OfPlace(o.Level, o.Name)...)
	}
	for id, account := range v.Policy.Accounts {
		if account.Tenant != v.Box.Organisation() {
			continue // Their names are sealed for their own box.
		}
		if name, ok := v.Box.PersonalName(id); ok {
			found = append(found, deidentify.Secret{Word: name, Instead: deidentify.Staff})
		}
	}
	found = slices.DeleteFunc(found, func(s deidentify.Secret) bool { return !strings.Contains(text, s.Word) })
	// The order of the maps must not decide between equal words, or a digest would change by itself.
	slices.SortFunc(found, func(x, y deidentify.Secret) int { return strings.Compare(x.Word+x.Instead, y.Word+y.Instead) })
	return found
}
