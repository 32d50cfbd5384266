package archive

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

var errOtherText = conflict("digest_changed", "摘要已有变动，请刷新后重新审阅", "The digest has changed. Reload and read it again.")

// DigestRelease releases the digest of a case to the county.
type DigestRelease struct {
	// Seen comes with the digest on the case's page.
	Seen string `json:"seen" required:"true" maxLength:"40"`
}

// mayRelease reports whether the viewer reads a filed case, and decides for its township what the archive gets.
func mayRelease(v *view.Viewer, def *domain.Definition, r *domain.Record) bool {
	return def.ID == records.KindMediation && records.Filed(def, r) && answersFor(v, r.Custodian) &&
		domain.SightOf(v.Policy, v.Caller.Subject, def, r) >= domain.SightText
}

// heldDigest returns the digest of a case if it waits for a release, and otherwise nil.
func (b *Archive) heldDigest(v *view.Viewer, def *domain.Definition, r *domain.Record) (*api.HeldDigest, error) {
	digest, err := v.Digest(def, r)
	if err != nil || digest.Title == "" {
		return nil, err
	}
	if waits, err := v.AwaitsRelease(r, digest); err != nil || !waits {
		return nil, err
	}
	return &api.HeldDigest{Title: digest.Title, Facts: digest.Facts, Terms: digest.Terms, Seen: digest.Fingerprint()}, nil
}

// showHeldDigest puts a digest that waits on the page of its case. One that a person withheld is shared again on its own page.
func (b *Archive) showHeldDigest(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !mayRelease(v, f.Def, f.Record) {
		return nil
	}
	if open, err := b.ArchiveOpen(v.Policy); err != nil || !open {
		return err
	}
	made, err := b.digestsOf(f.Record)
	if err != nil || slices.ContainsFunc(made, func(d *domain.Record) bool { return d.State == stateWithheld || d.State == stateShared }) {
		return err
	}
	out.HeldDigest, err = b.heldDigest(v, f.Def, f.Record)
	return err
}

func (b *Archive) release(c *route.Call, id envelope.RecordID, in DigestRelease) (none route.None, err error) {
	b.answering.Lock()
	defer b.answering.Unlock()
	v := b.app.Views.For(c.Caller)
	r, def, err := b.app.Records.Visible(v.Policy, c.Caller.Subject, id)
	if err != nil || !mayRelease(v, def, r) {
		return none, cmp.Or(err, errs.ErrNotFound)
	}
	held, err := b.heldDigest(v, def, r)
	if err != nil || held == nil {
		return none, err
	}
	if held.Seen != in.Seen {
		return none, errOtherText
	}
	note := matter.Input{Note: "已审阅案件摘要，同意全县查阅（摘要校验码 " + held.Seen + "）。"}
	_, err = b.app.Commands.StepWith(c.Context, c.Caller, id, "note", "", note, map[string]any{domain.InRelation: records.MarkDigestRead})
	return none, err
}

// guardRelease refuses the mark of a release among the inputs that a caller gives, since anybody may write a note.
func guardRelease(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	if d.Values.Open[domain.InRelation] == records.MarkDigestRead {
		wrong.Add("relation", "own_route", "请在案件页面按“审阅摘要”", "Use Read the digest on the case's page.")
	}
}
