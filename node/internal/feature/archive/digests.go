package archive

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

const (
	stateShared   = "shared"
	stateWithheld = "withheld"

	// digestRules is raised when the rules for sharing change, so that a box looks again at the digests that exist.
	digestRules = "3"

	stepShareAgain = "share_again"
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

// keepDigest handles a changed case, or a digest that somebody shared again and whose wording may be old.
func (b *Archive) keepDigest(ctx context.Context, r *domain.Record) error {
	id := r.ID
	if r.Definition.ID == records.KindDigest {
		if !sharedAgain(r) {
			return nil
		}
		id, _ = records.Origin(r)
	}
	if r.Custodian != b.app.Node.Organisation() {
		return b.setWaiting(r.ID, false)
	}
	if made, err := b.renewDigest(ctx, id); err != nil || !made {
		return err
	}
	return b.yieldToLink(ctx)
}

func sharedAgain(digest *domain.Record) bool {
	return slices.ContainsFunc(digest.Steps, func(e domain.Entry) bool { return e.Step == stepShareAgain })
}

// renewDigest makes the digest of a filed case, and takes it back when the case is reopened, restricted or corrected.
// A digest is never amended, since its history would keep the earlier wording.
func (b *Archive) renewDigest(ctx context.Context, id envelope.RecordID) (made bool, err error) {
	b.sharing.Lock()
	defer b.sharing.Unlock()
	r, err := b.app.Records.Record(id)
	if err != nil || r.Custodian != b.app.Node.Organisation() {
		return false, err
	}
	digests, err := b.digestsOf(r) // They are read first, so that one which is withheld meanwhile is not taken for missing.
	if err != nil {
		return false, err
	}
	wanted, fields, err := b.digestOf(r)
	if err != nil {
		return false, err
	}
	box, missing := b.app.Commands.OwnCaller(), wanted.Shared()
	waits := wanted.Waits && wanted.WithheldBy == ""
	for _, digest := range digests {
		if digest.State != stateShared {
			continue
		}
		current, err := b.says(digest, fields, wanted.Sum)
		// Whoever shares a withheld digest again does so on the page that shows its text.
		if current && wanted.WithheldBy == "" && (!wanted.Waits || sharedAgain(digest)) {
			missing, waits = false, false
		} else if err == nil {
			_, err = b.app.Commands.Step(ctx, box, digest.ID, "outdate", "", matter.Input{})
		}
		if err != nil {
			return false, err
		}
	}
	if err := b.setWaiting(id, waits); err != nil {
		return false, err
	}
	if open, err := b.ArchiveOpen(b.app.Node.Policy()); err != nil || !open || !missing {
		return false, err
	}
	inputs := madeFrom(r.ID)
	if wanted.Sum > 0 {
		inputs[records.InDigestSum] = wanted.Sum
	}
	_, err = b.app.Commands.CreateWith(ctx, box, matter.NewRecordID(), records.KindDigest, "", matter.Input{Fields: fields}, inputs)
	return true, err
}

// takeBack drafts the steps that end the sharing of a case's present digests.
func (b *Archive) takeBack(r *domain.Record) (drafts []*matter.Draft, err error) {
	digests, err := b.digestsOf(r)
	if err != nil {
		return nil, err
	}
	for _, digest := range digests {
		if digest.State == stateShared {
			d, err := b.app.Commands.DraftStep(b.app.Commands.SystemCaller(r.Custodian), digest.ID, "outdate", "", matter.Input{})
			if err != nil {
				return nil, err
			}
			drafts = append(drafts, d)
		}
	}
	return drafts, nil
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

// digestOf returns a case's digest and the fields of its record. Both are empty if the case must have none.
func (b *Archive) digestOf(r *domain.Record) (digest view.Digest, fields map[string]any, err error) {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known || !records.Filed(def, r) {
		return digest, nil, nil
	}
	if counts, err := b.app.Records.InEffect(r); err != nil || !counts {
		return digest, nil, err
	}
	digest, err = b.app.Views.For(b.app.Commands.OwnCaller()).Digest(def, r)
	if err != nil || digest.Title == "" {
		return digest, nil, err
	}
	fields = map[string]any{"title": digest.Title, "facts": digest.Facts, "result": digest.Terms,
		"type": r.Text(def.Search.Type), "outcome": r.Text(def.Search.Outcome),
		"year": int64(time.UnixMilli(cmp.Or(ledger.CameUp(r), r.CreatedAt)).In(records.Local).Year())}
	maps.DeleteFunc(fields, func(_ string, value any) bool { return value == "" })
	return digest, fields, nil
}

// says reports whether a digest has the wanted fields and sum.
func (b *Archive) says(digest *domain.Record, wanted map[string]any, sum int64) (bool, error) {
	has, err := b.app.Records.Entry(digest).Values("title", "facts", "result", "type", "outcome", "year")
	carried, _ := records.DigestSum(digest)
	return wanted != nil && maps.Equal(has, wanted) && carried == sum, err
}

// countWithheld counts the digests of a case that were withheld on their own pages.
// A stored digest without a year is an empty one that only marked a decision on the case, and does not count.
func (b *Archive) countWithheld(r *domain.Record) (n int64, err error) {
	err = b.app.Records.EachCopy(r.ID, func(made *domain.Record) error {
		if made.Definition.ID == records.KindDigest && made.State == stateWithheld && made.Has("year") {
			n++
		}
		return nil
	})
	return n, err
}
