package archive

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

const (
	stateShared   = "shared"
	stateWithheld = "withheld"

	// digestRules is raised when the rules for sharing change, so that a box looks again at the digests that exist.
	digestRules = "2"

	mostTitle = 120  // characters of a digest's title
	mostText  = 4000 // characters of its other texts
)

// madeFrom links a new record to the case that it is about.
func madeFrom(id envelope.RecordID) map[string]any {
	return map[string]any{domain.InRecord: id.String(), domain.InRelation: "source"}
}

// digestScope keeps the consumer running while the archive is stopped, because a case may still become restricted then.
func (b *Archive) digestScope() (scope string, active bool, err error) {
	p, own := b.app.Node.Policy(), b.app.Node.Organisation()
	if _, _, known := p.Kind(records.KindDigest); !known || !b.app.Node.HoldsSeat(own) {
		return "", false, nil
	}
	rule, err := b.ArchiveRule(p)
	if rule == nil || err != nil {
		return "", false, err
	}
	return seatScope(p, own) + "/" + rule.State + "/" + digestRules, true, nil
}

// keepDigest makes the digest of a filed case, and takes it back when the case is reopened, restricted or corrected.
// A digest is never amended, since its history would keep the earlier wording. One that a person withheld stays withheld.
func (b *Archive) keepDigest(ctx context.Context, r *domain.Record) error {
	if r.Custodian != b.app.Node.Organisation() {
		return nil
	}
	wanted, waits, err := b.digestOf(r)
	if err != nil {
		return err
	}
	digests, err := b.digestsOf(r)
	if err != nil {
		return err
	}
	box, missing := b.app.Commands.OwnCaller(), wanted != nil && !waits
	for _, digest := range digests {
		current, err := b.says(digest, wanted)
		// Whoever shares a withheld digest again does so on the page that shows its text.
		current = current && (!waits || slices.ContainsFunc(digest.Steps, func(e domain.Entry) bool { return e.Step == "share_again" }))
		if err == nil && digest.State == stateShared && !current {
			_, err = b.app.Commands.Step(ctx, box, digest.ID, "outdate", "", matter.Input{})
		}
		if err != nil {
			return err
		}
		missing = missing && digest.State != stateWithheld && (digest.State != stateShared || !current)
	}
	if open, err := b.ArchiveOpen(b.app.Node.Policy()); err != nil || !open || !missing {
		return err
	}
	if err := b.yieldToLink(ctx); err != nil {
		return err
	}
	_, err = b.app.Commands.CreateWith(ctx, box, matter.NewRecordID(), records.KindDigest, "", matter.Input{Fields: wanted}, madeFrom(r.ID))
	return err
}

// digestsOf returns the digests that a case's custodian has made of it.
func (b *Archive) digestsOf(r *domain.Record) (digests []*domain.Record, err error) {
	err = b.app.Records.EachCopy(r.ID, func(made *domain.Record) error {
		if made.Definition.ID == records.KindDigest && !made.Erased && made.Custodian == r.Custodian {
			digests = append(digests, made)
		}
		return nil
	})
	return digests, err
}

// digestOf returns the fields of a case's digest, or nil if the case must have none, and whether they wait for a release.
func (b *Archive) digestOf(r *domain.Record) (fields map[string]any, waits bool, err error) {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known || !records.Filed(def, r) {
		return nil, false, nil
	}
	if counts, err := b.app.Records.InEffect(r); err != nil || !counts {
		return nil, false, err
	}
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	digest, err := v.Digest(def, r)
	if err != nil || digest.Title == "" {
		return nil, false, err
	}
	fields = map[string]any{"year": int64(time.UnixMilli(cmp.Or(ledger.CameUp(r), r.CreatedAt)).In(records.Local).Year())}
	for key, text := range map[string]string{
		"title": shortened(digest.Title, mostTitle), "facts": shortened(digest.Facts, mostText), "result": shortened(digest.Terms, mostText),
		"type": r.Text(def.Search.Type), "outcome": r.Text(def.Search.Outcome),
	} {
		if text != "" {
			fields[key] = text
		}
	}
	waits, err = v.AwaitsRelease(r, digest)
	return fields, waits, err
}

func shortened(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return text
}

// says reports whether a digest has the wanted fields.
func (b *Archive) says(digest *domain.Record, wanted map[string]any) (bool, error) {
	has, err := b.app.Records.Entry(digest).Values("title", "facts", "result", "type", "outcome", "year")
	return wanted != nil && maps.Equal(has, wanted), err
}
