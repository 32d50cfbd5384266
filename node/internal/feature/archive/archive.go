// Package archive keeps the county's archive of mediation cases. County officers borrow cases, all mediators search
// de-identified digests, and an owner can lend a copy of a file for 30 days. No township gets the keys of another's
// cases, and restricted cases and accusations are never shared.
//
// A digest has only coded values until a person confirms its story, and a confirmation covers exactly the text that was
// shown. A digest is replaced instead of amended, because its history would keep the old wording. Raising digestRules
// renews them all. One without a month dates from release 0.4 or earlier, may be unchecked, and has its text hidden. A
// lent copy keeps names and unmasked scans, and the borrower's box keeps its keys until the case is erased.
package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const listLent = "lent" // cases that were read, by tenant, the newest first

// Archive is what the box does for it.
type Archive struct {
	app *app.App
	// answering is held from the check of a request to its write, so that a double press writes once.
	answering sync.Mutex
	// sharing is held from reading a case to writing its digest or a decision on it, so that no rejected wording slips out.
	sharing sync.Mutex
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Archive {
	b := &Archive{app: a}
	reg.Index(ledger.Lists{Part: "archive", Version: 1, Of: lists,
		Feeds: func(r *domain.Record) bool { return r.Definition.ID == records.KindMediation }})
	reg.StepHook(app.StepHook{Compute: b.lend, Validate: b.signed})
	reg.RecordSection(b.declareReader)
	reg.Consumer(jobs.Consumer{Name: "archive.give", InTrial: true, Kinds: []string{records.KindMediation},
		Scope: b.scope, Rescan: b.eachCase, Handle: b.give})
	reg.Consumer(jobs.Consumer{Name: "archive.digests", InTrial: true, Kinds: []string{records.KindMediation, records.KindDigest},
		Scope: b.digestScope, Rescan: b.eachCase, Handle: b.keepDigest})
	reg.Index(ledger.Lists{Part: "archive.requests", Version: 1, Of: indexRequest,
		Feeds: func(r *domain.Record) bool { return r.Definition.ID == kindRequest }})
	reg.StepHook(app.StepHook{Companions: sendRequest, Validate: guardDecisions})
	reg.Copies(matter.Copy{Kinds: []string{records.KindDigest, kindCopy}})
	reg.Inbox(view.InboxSource{ID: "archive", Title: domain.Text{ZH: "调阅申请", EN: "Requests for files"}, Who: searchers, Read: b.inboxRows})
	reg.Inbox(view.InboxSource{ID: "digests", Title: domain.Text{ZH: "案件摘要", EN: "Digests"},
		Who: []string{domain.RoleJusticeOfficer}, Read: b.waitingRow})
	reg.Routes(b.routes()...)
	reg.RecordSection(b.showDigest)
	reg.RecordSection(showMonth)
	reg.Archive(view.ArchiveHooks{Readers: searchers, Open: b.ArchiveOpen, Withheld: b.countWithheld})
	reg.Kind(records.KindDigest, view.KindRules{HiddenInputs: []string{records.InDigestSum}}) // showDigest shows the sum.
	reg.Receivers(b.receivers)
	return b
}

// lists lists the cases that somebody has read.
func lists(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if d.Def.Family != domain.FamilyMediation {
		return
	}
	if last := loans(d.R); len(last) > 0 {
		d.Key(records.KeyOf(listLent, d.R.Custodian), math.MaxInt64-last[len(last)-1].At)
	}
}

// loans are the times that somebody read a case, in order.
func loans(r *domain.Record) (out []domain.Entry) {
	for _, e := range r.Appended {
		if e.Step == records.StepBorrow {
			out = append(out, e)
		}
	}
	return out
}

// scope pauses the consumer unless the county keeps an archive and this box holds its township's seat.
// All cases are looked at again when the seat has come back.
func (b *Archive) scope() (scope string, active bool, err error) {
	p, own := b.app.Node.Policy(), b.app.Node.Organisation()
	open, err := b.ArchiveOpen(p)
	if !open || err != nil || own == p.Members.County || !b.app.Node.HoldsSeat(own) {
		return "", false, err
	}
	if link, _ := b.app.Node.LinkStatus(); link.Outdated { // Its search would show what a mediator has corrected or withheld.
		return "", false, nil
	}
	return seatScope(p, own), true, nil
}

func seatScope(p *policy.Policy, own string) string {
	return fmt.Sprint(p.Members.County, "/", p.Seat(own).Term)
}

func (b *Archive) eachCase(_ context.Context, visit func(envelope.RecordID) error) error {
	rows := b.app.Records.MergeIndexes(false, records.KeyOf("c", b.app.Node.Organisation(), records.KindMediation))
	for {
		hit, more, err := rows.Next()
		if err != nil || !more {
			return err
		}
		if err := visit(hit.ID); err != nil {
			return err
		}
	}
}

// The cases of many years must not fill a slow link to the county ahead of today's work.
const (
	maxBacklog   = 50 // operations that wait for the link
	backlogPause = 400 * time.Millisecond
)

// give grants the county a case that the township filed.
func (b *Archive) give(ctx context.Context, r *domain.Record) error {
	p := b.app.Node.Policy()
	def, known := p.Definition(r.Definition)
	if !known || r.Custodian != b.app.Node.Organisation() || !status.Filed(def, r) || status.InArchive(def, r, p.Members.County) {
		return nil
	}
	if err := b.yieldToLink(ctx); err != nil {
		return err
	}
	return b.app.Commands.Transact(ctx, func(t *matter.Turn) error { return t.GrantContent(r, p.Members.County) })
}

// yieldToLink pauses while much waits for the link to the county.
func (b *Archive) yieldToLink(ctx context.Context) error {
	if link, _ := b.app.Node.LinkStatus(); link.Out > maxBacklog {
		select {
		case <-time.After(backlogPause):
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}

// lend lets whoever says why read a case.
func (b *Archive) lend(_ context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	if d.Step.ID != records.StepBorrow {
		return nil, nil
	}
	v := b.app.Views.For(d.Caller)
	if reads, err := v.ReadsArchive(); err != nil || !reads || !v.Lends(d.Def, r) {
		return nil, errors.Join(err, errs.ErrForbidden)
	}
	return map[string]any{domain.InTargets: []string{d.Caller.User.String()}}, nil
}

const inReader = "_reader"

// signed has people read in their own name: the township knows them by it.
func (b *Archive) signed(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	if d.Step.ID != records.StepBorrow {
		return
	}
	for _, text := range d.Values.Text {
		if text.Path == inReader && text.Value != b.app.Directory.AccountName(d.Caller.User.String()) {
			wrong.Add("reader", "own_name", "请写本人姓名", "Give your own name.")
		}
	}
}

var (
	sees    = route.Right{Permission: "archive", Who: append([]string{domain.RoleSystemAdmin}, searchers...)}
	asks    = route.Right{Permission: "archive_request", Who: []string{domain.RoleMediator, domain.RoleJusticeOfficer, domain.RoleLeader}}
	decides = route.Right{Permission: "archive_decision", Who: []string{domain.RoleJusticeOfficer, domain.RoleLeader}}
	opens   = route.Right{Permission: "archive_rule", Who: []string{domain.RoleSystemAdmin}}
)

func (b *Archive) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: sees, Method: route.Get, Path: "/archive", ID: "getArchive",
			Summary: "Whether the county keeps an archive of mediation, and who read what in it"}, b.state),
		route.New(route.Route{Right: opens, Method: route.Post, Path: "/archive", ID: "openArchive", Repeat: route.Harmless,
			Summary: "Open or stop the county's archive of mediation"}, b.open),
		route.New(route.Route{Right: asks, Method: route.Post, Path: "/records/:id/digest", ID: "releaseDigest", Repeat: route.Harmless,
			Status: http.StatusNoContent, Summary: "Release, correct or withhold the digest of a case, also before it is filed"},
			route.About(b.review)),
		route.New(route.Route{Right: decides, Method: route.Get, Path: "/archive/stories", ID: "listWaitingStories",
			Query:   []route.Param{{Name: "after", Kind: route.Text, Max: 64}},
			Summary: "The next twenty filed cases whose stories nobody has confirmed or declined; releaseDigest decides each"}, b.stories),
		route.New(route.Route{Right: asks, Method: route.Post, Path: "/archive/requests", ID: "requestFile", Repeat: route.Answer,
			Summary: "Ask a township for the full file behind a digest"}, b.ask),
		route.New(route.Route{Right: decides, Method: route.Post, Path: "/archive/requests/:id/decision", ID: "decideFileRequest",
			Repeat: route.Answer, Summary: "Lend a file for 30 days, or refuse with a reason"}, route.About(b.decide)),
		route.New(route.Route{Right: asks, Method: route.Post, Path: "/archive/requests/:id/reading", ID: "readLentFile",
			Repeat: route.Harmless, Summary: "The answer to one's request, with the file if it is lent; its owner sees each look"},
			route.About(b.read)),
		route.New(route.Route{Right: asks, Method: route.Post, Path: "/archive/requests/:id/scan", ID: "readLentScan",
			Repeat: route.Harmless, Answers: "application/octet-stream", Summary: "An attachment of a lent file; its owner sees each look"},
			route.About(b.readScan)),
	}
}

// ArchiveState is how the archive stands.
type ArchiveState struct {
	Open   bool   `json:"open"`
	County bool   `json:"county"` // the box is the county's, which decides
	Loans  []Loan `json:"loans"`  // of the reader's tenant, at the county of all; the newest first
	// Digests reports whether townships share digests.
	Digests bool `json:"digests"`
	// Requests are the reader's own, and those for the files for which the reader answers.
	Requests []FileRequest `json:"requests"`
}

// Loan is one reading of a case.
type Loan struct {
	ID           string `json:"id"`
	Number       string `json:"number"`
	Heading      string `json:"heading"`
	Organisation string `json:"organisation"` // whose case it is, by name
	By           string `json:"by"`
	Office       string `json:"office"`
	At           int64  `json:"at"`
	Reason       string `json:"reason"`
}

func (b *Archive) state(c *route.Call, _ route.None) (out ArchiveState, err error) {
	p := b.app.Node.Policy()
	out = ArchiveState{County: b.app.Directory.IsCounty(b.app.Node.Organisation()), Loans: []Loan{}, Requests: []FileRequest{}}
	_, _, out.Digests = p.Kind(records.KindDigest)
	if out.Open, err = b.ArchiveOpen(p); err != nil || onlyAdministers(c.Caller) {
		return out, err
	}
	if err := b.app.Records.Sync(c.Context); err != nil {
		return out, err
	}
	v := b.app.Views.For(c.Caller)
	if home := p.HomeOf(c.Caller, b.app.Node.Organisation()); v.IsArchivist() || answersFor(v, home) {
		if err := b.addBorrowed(v, home, &out); err != nil {
			return out, err
		}
	}
	err = b.addRequests(v, &out)
	slices.SortStableFunc(out.Loans, func(x, y Loan) int { return cmp.Compare(y.At, x.At) })
	return out, err
}

// addBorrowed adds who of the county borrowed the cases of a tenant and of those below it.
func (b *Archive) addBorrowed(v *view.Viewer, home string, out *ArchiveState) error {
	var all [][]byte
	for _, tenant := range v.Policy.Tenants(home) {
		all = append(all, records.KeyOf(listLent, tenant))
	}
	rows := b.app.Records.MergeIndexes(false, all...)
	for {
		hit, more, err := rows.Next()
		if err != nil || !more {
			return err
		}
		f, err := v.Read(hit.ID)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		some, err := b.loansOf(v, f)
		if err != nil {
			return err
		}
		out.Loans = append(out.Loans, some...)
	}
}

func onlyAdministers(c policy.Caller) bool {
	for _, g := range c.Grants {
		if g.Role != domain.RoleSystemAdmin {
			return false
		}
	}
	return true
}

// loansOf tells who read a case, the newest first.
func (b *Archive) loansOf(v *view.Viewer, f lookup.Found) (out []Loan, err error) {
	all := loans(f.Record)
	for i := range all {
		e := all[len(all)-1-i]
		told, err := v.Entry(f, e)
		if err != nil {
			return nil, err
		}
		by := told.Actor.Name
		for _, s := range e.Sealed {
			if s.Path == inReader && s.Part == seal.Full && f.Sight >= domain.SightText {
				if by, err = v.OpenOrErased(f.Record, s); err != nil {
					return nil, err
				}
			}
		}
		out = append(out, Loan{
			ID: f.Record.ID.String(), Number: f.Record.Number, Heading: v.Heading(f.Def, f.Record),
			Organisation: v.Policy.Name(f.Record.Custodian), By: by, Office: told.Actor.OrganisationName,
			At: e.At, Reason: records.NoteText(told),
		})
	}
	return out, nil
}

// ArchiveRule is what the county's administrator decides.
type ArchiveRule struct {
	Open bool `json:"open"`
}

func (b *Archive) open(c *route.Call, in ArchiveRule) (ArchiveState, error) {
	if !b.app.Directory.IsCounty(b.app.Node.Organisation()) {
		return ArchiveState{}, errs.ErrForbidden
	}
	rule, err := b.ArchiveRule(b.app.Node.Policy())
	if err != nil {
		return ArchiveState{}, err
	}
	switch {
	case rule == nil && in.Open:
		_, err = b.app.Commands.CreateWith(c.Context, c.Caller, matter.NewRecordID(), records.KindArchive, "", matter.Input{}, nil)
	case rule != nil && in.Open != (rule.State == records.ArchiveInUse):
		_, err = b.app.Commands.Step(c.Context, c.Caller, rule.ID, map[bool]string{true: "reopen", false: "stop"}[in.Open], "", matter.Input{})
	}
	if err != nil {
		return ArchiveState{}, err
	}
	return b.state(c, route.None{})
}
