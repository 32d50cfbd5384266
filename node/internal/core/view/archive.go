package view

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// ReadsArchive reports whether the county keeps an archive and the caller may search it, at least by its digests.
func (v *Viewer) ReadsArchive() (bool, error) {
	archive := v.Box.ViewHooks.Archive
	if !slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return slices.Contains(archive.Readers, g.Role) }) {
		return false, nil
	}
	return archive.Open(v.Policy)
}

// IsArchivist reports whether the caller works at the county, whose box holds the filed cases themselves.
func (v *Viewer) IsArchivist() bool {
	m := v.Policy.Members
	return m != nil && slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return (g.Role == domain.RoleCountyOfficer || g.Role == domain.RoleLeader) && g.Organisation == m.County
	})
}

// Lends reports whether the caller may borrow a case: it is in the archive, and its township is still in the county.
func (v *Viewer) Lends(def *domain.Definition, r *domain.Record) bool {
	return v.IsArchivist() && status.InArchive(def, r, v.Policy.Members.County) && slices.Contains(v.Policy.MemberTenants(), r.Custodian)
}

// Digest is the story of a case as it is proposed for the archive. Known people, places and numbers are replaced for certain,
// and other names as far as they are recognised. It is for the people who confirm it; the county reads ReleasedDigest.
type Digest struct {
	Title, Facts, Terms string
	// Guessed are the words that were replaced because they look like names. Some are ordinary words.
	Guessed []string
	// Sum is the agreed sum in fen, rounded. It is 0 if there is none, or if a correction has left it out.
	Sum       int64
	Corrected bool
	// WithheldBy is the role of whoever keeps the digest back, or "".
	WithheldBy string
	// confirmed is the fingerprint of the wording that somebody confirmed last.
	confirmed string
}

// DigestText is what the county reads of a case.
type DigestText struct {
	Title, Facts, Terms released.Text[released.Archive]
}

// ReleasedDigest returns the story of a case if somebody has confirmed exactly these words, and otherwise its type and sum.
func ReleasedDigest(v *Viewer, def *domain.Definition, r *domain.Record, d Digest) DigestText {
	type archive = released.Archive
	if d.Shared() {
		return DigestText{released.Confirmed[archive](d.Title), released.Confirmed[archive](d.Facts), released.Confirmed[archive](d.Terms)}
	}
	text := DigestText{Title: released.Format("%s（案情待审阅）", released.Field[archive](v, def, r, def.Search.Type))}
	if yuan := d.Sum / 100; yuan > 0 {
		text.Terms = released.Format("协议金额：约%s元。", released.Number[archive](yuan))
	}
	return text
}

// The kind case_digest limits its texts to so many characters.
const (
	mostDigestTitle = 120
	mostDigestText  = 4000
)

// Shared reports whether the county may read the story of a filed case.
func (d Digest) Shared() bool {
	return d.Title != "" && d.WithheldBy == "" && d.confirmed == d.Fingerprint()
}

// Waits reports whether somebody has yet to confirm or decline this wording.
func (d Digest) Waits() bool { return d.Title != "" && d.WithheldBy == "" && !d.Shared() }

func (d Digest) text() string { return d.Title + "\n" + d.Facts + "\n" + d.Terms }

// Fingerprint identifies the text. A confirmation names it, and so covers no other wording.
func (d Digest) Fingerprint() string {
	sum := sha256.Sum256([]byte(d.Title + "\x00" + d.Facts + "\x00" + d.Terms))
	return base32.StdEncoding.EncodeToString(sum[:10])
}

// Digest de-identifies a mediation case, and applies what people have decided about it. It checks no rights.
func (v *Viewer) Digest(def *domain.Definition, r *domain.Record) (Digest, error) {
	decided, err := v.digestDecisions(r)
	if err != nil {
		return Digest{}, err
	}
	d, _, err := v.digestAfter(decided, def, r)
	return d, err
}

// CorrectedDigest returns the digest that a case would have after a correction, and the pieces of the checked wording.
func CorrectedDigest(v *Viewer, def *domain.Definition, r *domain.Record, wording Digest) (Digest, []deidentify.Piece, error) {
	decided, err := v.digestDecisions(r)
	if err != nil {
		return Digest{}, nil, err
	}
	decided.correction = &wording
	return v.digestAfter(decided, def, r)
}

func (v *Viewer) digestAfter(
	decided digestDecisions, def *domain.Definition, r *domain.Record,
) (d Digest, pieces []deidentify.Piece, err error) {
	r = agreements.InForce(def, r)
	var claims string
	for into, patterns := range map[*string][]string{
		&d.Title: {"title"},
		&d.Facts: {"facts"},
		&claims:  {"claims"},
		&d.Terms: {"documents/agreement/*/terms", "documents/oral_agreement_form/*/terms"},
	} {
		if *into, err = joinedText(r, patterns, v.readable(r)); err != nil {
			return Digest{}, nil, err
		}
	}
	facts, terms := SplitSettlement(r, d.Facts)
	d.Facts, d.Terms = strings.TrimSpace(facts+"\n"+claims), cmp.Or(d.Terms, terms)
	secrets, err := deidentify.OfRecord(def, r, v.readable(r))
	if err != nil {
		return Digest{}, nil, err
	}
	rewrite := deidentify.Rewrite
	if decided.correction != nil { // It is checked at each reading, since the case may have gained a party.
		d, rewrite = *decided.correction, deidentify.Recheck
		d.Corrected = true
	}
	secrets = append(secrets, v.placesAndStaffIn(d.text())...)
	for _, part := range []*string{&d.Title, &d.Facts, &d.Terms} {
		rewritten := rewrite(*part, secrets)
		*part, pieces = deidentify.Plain(rewritten), append(pieces, rewritten...)
	}
	for _, p := range pieces {
		if p.Was != "" && !p.Sure && p.Text == deidentify.Someone && !slices.Contains(d.Guessed, p.Was) {
			d.Guessed = append(d.Guessed, p.Was)
		}
	}
	d.addSum(r.Int("agreed_amount"))
	d.Title, d.Facts, d.Terms = cutTo(d.Title, mostDigestTitle), cutTo(d.Facts, mostDigestText), cutTo(d.Terms, mostDigestText)
	d.confirmed, d.WithheldBy = decided.confirmed, decided.withheldBy
	return d, pieces, nil
}

// addSum puts the agreed sum before the terms. A corrected digest has it only while its terms name it.
func (d *Digest) addSum(fen int64) {
	if fen <= 0 {
		return
	}
	if !d.Corrected {
		d.Terms = strings.TrimSpace("协议金额：" + deidentify.About(fen) + "。\n" + d.Terms)
	}
	if strings.Contains(d.Terms, deidentify.About(fen)) {
		d.Sum = deidentify.Rounded(fen)
	}
}

func cutTo(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return text
}

// readable returns a function that decrypts a field of a record, and gives "" for one whose key this box lacks.
func (v *Viewer) readable(r *domain.Record) func(envelope.SealedField) (string, error) {
	return func(f envelope.SealedField) (string, error) {
		text, err := v.Box.Ledger.Open(r, f)
		if ledger.Unreadable(err) {
			return "", nil
		}
		return text, err
	}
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
		if account.Tenant != v.Box.Ledger.Organisation() {
			continue // Their names are sealed for their own box.
		}
		if name, ok := v.Box.Lookup.PersonalName(id); ok {
			found = append(found, deidentify.Secret{Word: name, Instead: deidentify.Staff})
		}
	}
	found = slices.DeleteFunc(found, func(s deidentify.Secret) bool { return !strings.Contains(text, s.Word) })
	// The order of the maps must not decide between equal words, or a digest would change by itself.
	slices.SortFunc(found, func(x, y deidentify.Secret) int { return strings.Compare(x.Word+x.Instead, y.Word+y.Instead) })
	return found
}
