package archive

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var (
	errOtherText   = conflict("digest_changed", "摘要已有变动，请重新打开审阅", "The digest has changed. Open it and read it again.")
	errNeedsOffice = conflict("digest_needs_office", "这份摘要须由司法所或领导同意共享", "Only the justice office or a leader can release this digest.")
)

// DigestRelease is a decision about the digest of a case. With Seen alone it confirms the story.
type DigestRelease struct {
	// Seen comes with the digest on the case's page.
	Seen string `json:"seen" required:"true" maxLength:"40"`
	// Share confirms the story if true, and withholds the whole digest if false. A correction without it waits to be confirmed.
	Share      *bool             `json:"share,omitempty"`
	Correction *DigestCorrection `json:"correction,omitempty"`
}

// DigestCorrection replaces the whole wording of a digest.
type DigestCorrection struct {
	Title string `json:"title" required:"true" maxLength:"120"`
	Facts string `json:"facts" maxLength:"4000"`
	Terms string `json:"terms" maxLength:"4000"`
}

// reviewer returns the viewer with only the role in which they decide on the digest of a case, and false if they have none.
// A case has a digest to review while it is open too, because one form can end it and file it.
func reviewer(v *view.Viewer, def *domain.Definition, r *domain.Record) (policy.Caller, bool) {
	c := v.Caller
	if def.ID != records.KindMediation || r.Merged() || released.Withheld(def, r) || def.Level >= 4 && status.Void(r) {
		return c, false
	}
	files, known := def.Step(records.StepArchive)
	for _, role := range []string{domain.RoleJusticeOfficer, domain.RoleLeader, domain.RoleMediator} {
		for _, g := range v.Caller.Grants {
			c.Grants = []domain.Grant{g}
			if g.Role == role && v.Policy.TenantOf(g.Organisation) == r.Custodian &&
				lookup.See(v.Policy, c.Subject, def, r).Sight >= domain.SightText &&
				(role != domain.RoleMediator || known && policy.MayTake(v.Policy, c, def, files, r)) {
				return c, true
			}
		}
	}
	return c, false
}

func isMediator(reviewer policy.Caller) bool { return reviewer.Grants[0].Role == domain.RoleMediator }

// mayShare lets a mediator take back only a mediator's withholding.
func mayShare(reviewer policy.Caller, d view.Digest) bool {
	return !isMediator(reviewer) || d.WithheldBy == "" || d.WithheldBy == domain.RoleMediator
}

// showDigest puts the digest on the page of its case, from where the closing form takes it too.
func (b *Archive) showDigest(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindMediation {
		return nil
	}
	rule, err := b.ArchiveRule(v.Policy)
	if err == nil && rule != nil {
		out.HeldDigest, err = b.heldDigest(v, f)
	}
	return err
}

// heldDigest returns the digest of a case for a viewer who decides on it, and nil for anybody else.
func (b *Archive) heldDigest(v *view.Viewer, f lookup.Found) (*api.HeldDigest, error) {
	by, reviews := reviewer(v, f.Def, f.Record)
	if !reviews {
		return nil, nil
	}
	d, err := v.Digest(f.Def, f.Record)
	if err != nil || d.Title == "" {
		return nil, err
	}
	words := d.Title + "\n" + d.Facts + "\n" + d.Terms
	if accuses, err := b.app.Records.Protection.Accuses(f.Record, words, v.Caller.User); accuses || err != nil {
		return nil, err
	}
	held := &api.HeldDigest{Title: d.Title, Facts: d.Facts, Terms: d.Terms, Seen: d.Fingerprint(),
		State: stateShared, Corrected: d.Corrected, MayShare: mayShare(by, d)}
	if f.Sight >= domain.SightTeam { // A guessed word may be a party's given name.
		held.Guessed = d.Guessed
	}
	if d.WithheldBy != "" {
		held.State = stateWithheld
	} else if d.Waits() {
		held.State = stateWaits
	}
	return held, nil
}

// markedNote is a part of a decision.
type markedNote struct {
	mark marks.Mark
	text string
}

// review stores a decision and takes back the wording that it rejects, all or nothing.
func (b *Archive) review(c *route.Call, id envelope.RecordID, in DigestRelease) (none route.None, err error) {
	b.sharing.Lock()
	defer b.sharing.Unlock()
	v := b.app.Views.For(c.Caller)
	r, def, err := b.app.Records.Visible(v.Policy, c.Caller.Subject, id)
	if err != nil {
		return none, err
	}
	by, reviews := reviewer(v, def, r)
	if !reviews {
		return none, errs.ErrNotFound
	}
	notes, err := notesFor(v, by, def, r, in)
	if err != nil || len(notes) == 0 {
		return none, err
	}
	var drafts []*matter.Draft
	for _, note := range notes {
		d, err := b.app.Commands.DraftStep(by, id, records.StepNote, "", matter.Input{Note: note.text})
		if err != nil {
			return none, err
		}
		d.Open = note.mark.Values()
		if note.mark == marks.DigestRead {
			if d.Open[domain.InItem], err = b.countWithheld(r); err != nil {
				return none, err
			}
		}
		drafts = append(drafts, d)
	}
	if notes[0].mark != marks.DigestRead {
		back, err := b.takeBack(r)
		if err != nil {
			return none, err
		}
		drafts = append(drafts, back...)
	}
	if _, err = b.app.Commands.Submit(c.Context, drafts...); err != nil {
		return none, err
	}
	return none, b.setWaiting(id, false) // The inbox moves on at once. The consumer lists the case again if it still waits.
}

// notesFor checks a decision and returns the notes that record it, without what holds already. A withholding comes first and
// a release last, so a box that has received only some of them shows nothing that was rejected.
func notesFor(v *view.Viewer, by policy.Caller, def *domain.Definition, r *domain.Record, in DigestRelease) ([]markedNote, error) {
	before, err := v.Digest(def, r)
	after := before
	if err == nil && in.Correction != nil {
		after, err = corrected(v, def, r, *in.Correction)
	}
	if err != nil {
		return nil, err
	}
	var notes []markedNote
	withholds := in.Share != nil && !*in.Share
	if withholds && (before.WithheldBy == "" || before.WithheldBy == domain.RoleMediator && !isMediator(by)) {
		notes = append(notes, markedNote{marks.DigestWithheld, "本案摘要不供全县查阅。"})
	}
	changes := after.Fingerprint() != before.Fingerprint()
	if in.Seen != before.Fingerprint() && (changes || in.Correction == nil && !withholds) {
		return nil, errOtherText
	}
	confirms := !withholds && (in.Share != nil || in.Correction == nil) && !after.Shared()
	// The county's box cannot mask this township's staff, so it would not arrive at the confirmed words by itself.
	if changes || confirms && !after.Corrected && strings.Contains(after.Title+after.Facts+after.Terms, deidentify.Staff) {
		notes = append(notes, markedNote{marks.DigestTitle, after.Title}, markedNote{marks.DigestFacts, after.Facts},
			markedNote{marks.DigestTerms, after.Terms})
	}
	if confirms {
		if !mayShare(by, after) {
			return nil, errNeedsOffice
		}
		notes = append(notes, markedNote{marks.DigestRead, "已审阅案件摘要，同意全县查阅（摘要校验码 " + after.Fingerprint() + "）。"})
	}
	return slices.DeleteFunc(notes, func(n markedNote) bool { return n.text == "" }), nil
}

// corrected returns the digest as a correction would make it. It refuses one with a known name, a number or an exact sum.
func corrected(v *view.Viewer, def *domain.Definition, r *domain.Record, in DigestCorrection) (view.Digest, error) {
	tidy := func(text string) string { return strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n")) }
	d, replaced, err := view.CorrectedDigest(v, def, r, view.Digest{Title: tidy(in.Title), Facts: tidy(in.Facts), Terms: tidy(in.Terms)})
	var wrong errs.InputError
	if d.Title == "" {
		wrong.Add("correction", "required", "请填写摘要的案件名称", "Give the digest a title.")
	}
	if at := slices.IndexFunc(replaced, func(p deidentify.Piece) bool { return p.Was != "" && p.Was != p.Text }); at >= 0 {
		p := replaced[at]
		wrong.Add("correction", "identifies", "摘要里不能有“"+p.Was+"”，请删去或写作“"+p.Text+"”",
			"A digest must not contain “"+p.Was+"”. Remove it or write “"+p.Text+"”.")
	}
	return d, cmp.Or(err, wrong.OrNil())
}

// guardDecisions refuses the marks among the inputs that a caller gives, since anybody may write a note.
// Once a case has a decision, an earlier wording cannot be shared again from its own page.
func guardDecisions(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	const zh, en = "请在案件页面按“审阅摘要”", "Use Read the digest on the case's page."
	if marks.In(d.Values.Open).DecidesDigest() {
		wrong.Add("relation", "own_route", zh, en)
	}
	if d.Def.ID == records.KindDigest && d.Step.ID == stepShareAgain {
		id, _ := records.Origin(r)
		if file, err := t.Record(id); err != nil || isReviewed(file) {
			wrong.Add("step", "own_route", zh, en)
		}
	}
}

func isReviewed(r *domain.Record) bool {
	return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return marks.Of(e).DecidesDigest() })
}
