package archive

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

const (
	stateShared   = "shared"
	stateWithheld = "withheld"
	stateWaits    = "waits" // of a story; its digest is shared with the coded values

	// digestRules is raised when the rules for sharing change, so that a box looks again at the digests that exist.
	digestRules = "4"

	stepShareAgain = "share_again"
)

// madeFrom links a new record to the case that it is about.
func madeFrom(id envelope.RecordID) map[string]any {
	return map[string]any{domain.InRecord: id.String(), domain.InRelation: "source"}
}

// digestScope keeps the consumer running while the archive is stopped, because a case may still become restricted then.
func (b *Archive) digestScope() (scope string, active bool, err error) {
	p, own := b.app.Node.Policy(), b.app.Node.Organisation()
	if !b.app.Node.HoldsSeat(own) {
		return "", false, nil
	}
	rule, err := b.ArchiveRule(p)
	if rule == nil || err != nil {
		return "", false, err
	}
	return fmt.Sprint(seatScope(p, own), "/", rule.State, "/", digestRules), true, nil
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

// renewDigest makes the digest of a filed case, and takes back every other: a case may be reopened, restricted or confirmed.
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
	wanted, waits, err := b.digestOf(r)
	if err != nil {
		return false, err
	}
	box, missing := b.app.Commands.OwnCaller(), wanted != nil
	for _, digest := range digests {
		if digest.State != stateShared {
			continue
		}
		current, err := b.says(digest, wanted)
		if current {
			missing = false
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
	p := b.app.Node.Policy()
	if open, err := b.ArchiveOpen(p); err != nil || !open || !missing {
		return false, err
	}
	return true, b.publish(ctx, id, wanted)
}

// publish is the only writer of digests.
func (b *Archive) publish(ctx context.Context, of envelope.RecordID, d *outgoing) error {
	inputs := madeFrom(of)
	marks.SetMonth(inputs, d.cameUp)
	if d.sum > 0 {
		inputs[records.InDigestSum] = d.sum
	}
	box, in := b.app.Commands.OwnCaller(), matter.Input{Fields: d.fields(), From: of}
	_, err := b.app.Commands.CreateWith(ctx, box, matter.NewRecordID(), records.KindDigest, "", in, inputs)
	return err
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

// outgoing is a digest as it leaves the township. It can hold no text that was not released.
type outgoing struct {
	view.DigestText
	disputeType, outcome released.Text[released.Archive]
	cameUp               time.Time // Only its month leaves.
	sum                  int64     // in fen, rounded
}

func (d *outgoing) fields() map[string]any {
	fields := map[string]any{"title": d.Title.String(), "facts": d.Facts.String(), "result": d.Terms.String(),
		"type": d.disputeType.String(), "outcome": d.outcome.String(), "year": int64(d.cameUp.Year())}
	maps.DeleteFunc(fields, func(_ string, value any) bool { return value == "" })
	return fields
}

// digestOf returns the digest that a case should have, or nil, and whether its story waits to be read.
func (b *Archive) digestOf(r *domain.Record) (wanted *outgoing, waits bool, err error) {
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	def, known := v.Policy.Definition(r.Definition)
	if !known || !status.Filed(def, r) {
		return nil, false, nil
	}
	if counts, err := b.app.Records.InEffect(r); err != nil || !counts {
		return nil, false, err
	}
	d, err := v.Digest(def, r)
	if err != nil || d.Title == "" || d.WithheldBy != "" {
		return nil, false, err
	}
	return &outgoing{
		DigestText:  view.ReleasedDigest(v, def, r, d),
		disputeType: released.Code[released.Archive](r, def.Search.Type),
		outcome:     released.Code[released.Archive](r, def.Search.Outcome),
		cameUp:      time.UnixMilli(cmp.Or(ledger.CameUp(r), r.CreatedAt)).In(records.Local),
		sum:         d.Sum,
	}, d.Waits(), nil
}

// says reports whether a stored digest is the wanted one.
func (b *Archive) says(digest *domain.Record, wanted *outgoing) (bool, error) {
	month, dated := records.DigestMonth(digest)
	sum, _ := records.DigestSum(digest)
	if wanted == nil || !dated || month.Month() != wanted.cameUp.Month() || sum != wanted.sum {
		return false, nil
	}
	has, err := b.app.Records.Entry(digest).Values("title", "facts", "result", "type", "outcome", "year")
	return maps.Equal(has, wanted.fields()), err
}

// showMonth puts the month of a digest beside its year, since the kind has no field for it.
func showMonth(v *view.Viewer, f lookup.Found, out *api.Record) error {
	year, shown := out.Fields["year"]
	if month, dated := records.DigestMonth(f.Record); dated && shown {
		year.Text = month.Format(v.Say("2006年1月", "January 2006"))
		out.Fields["year"] = year
	}
	return nil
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
