package archive

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	kindRequest = "file_request"
	kindCopy    = "file_copy"

	stepLend   = "lend"
	stepRefuse = "refuse"
	stepLook   = "look"
	stepNoted  = "noted"

	// loanPeriod is how long a lent file can be read.
	loanPeriod = 30 * 24 * time.Hour
)

// Indexes of requests, each with the latest change first.
const (
	listAskedBy  = "file-asked-by"  // by the reader's account
	listAskedOf  = "file-asked-of"  // by the township that owns the file
	listToDecide = "file-to-decide" // by that township
	listAnswered = "file-answered"  // by the account that has not seen the answer
)

// The states of a request, as its steps and its case give them.
const (
	requestWaits   = "waiting"
	requestLent    = "lent"
	requestRefused = "refused"
	requestEnded   = "ended"
)

// FileRequest is a request for the full file of a case.
type FileRequest struct {
	ID       string `json:"id"`
	Case     string `json:"case,omitempty"` // its ID, for a caller who may open it
	Digest   string `json:"digest,omitempty"`
	Title    string `json:"title"`    // of the digest, or else the case's number
	Township string `json:"township"` // that owns the file, by name
	Reader   string `json:"reader"`
	Office   string `json:"office"`
	Purpose  string `json:"purpose"`
	At       int64  `json:"at"`
	State    string `json:"state" enum:"waiting,lent,refused,ended"`
	Decider  string `json:"decider,omitempty"`
	Answer   string `json:"answer,omitempty"` // the decider's words
	Until    int64  `json:"until,omitempty"`  // when the loan ends, Unix ms
	Mine     bool   `json:"mine"`             // the caller asked
	Decides  bool   `json:"decides"`          // it waits, and the caller may decide
}

func indexRequest(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if d.Def.ID != kindRequest {
		return
	}
	latest, account, owner := math.MaxInt64-d.R.ChangedAt, d.R.Text("account"), d.R.Text("owner")
	d.Key(records.KeyOf(listAskedBy, account), latest)
	d.Key(records.KeyOf(listAskedOf, owner), latest)
	switch {
	case decision(d.R) == nil:
		d.Key(records.KeyOf(listToDecide, owner), latest)
	case firstEntry(d.R, stepLook, stepNoted) == nil:
		d.Key(records.KeyOf(listAnswered, account), latest)
	}
}

func firstEntry(r *domain.Record, steps ...string) *domain.Entry {
	if at := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return slices.Contains(steps, e.Step) }); at >= 0 {
		return &r.Appended[at]
	}
	return nil
}

// decision returns the owner's answer to a request, or nil.
func decision(r *domain.Record) *domain.Entry { return firstEntry(r, stepLend, stepRefuse) }

// request is a request together with its case. The box may know the case by its codes alone, or not yet.
type request struct {
	*domain.Record
	file    *domain.Record
	fileDef *domain.Definition
}

func (b *Archive) request(id envelope.RecordID) (q request, err error) {
	if q.Record, err = b.app.Records.Record(id); err != nil {
		return q, err
	}
	if q.Definition.ID != kindRequest {
		return q, errs.ErrNotFound
	}
	q.file, q.fileDef, err = b.caseOf(q.Record)
	return q, err
}

// caseOf returns the case that a record was made from, or nil if it has not reached this box.
func (b *Archive) caseOf(made *domain.Record) (*domain.Record, *domain.Definition, error) {
	id, _ := records.Origin(made)
	r, err := b.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known {
		return nil, nil, nil
	}
	return r, def, nil
}

// lendable reports whether the case is still filed, unrestricted and with the township that was asked.
func (q request) lendable() bool {
	return q.file != nil && status.Filed(q.fileDef, q.file) && q.file.Custodian == q.Text("owner")
}

func (q request) state(now int64) string {
	switch answer := decision(q.Record); {
	case answer == nil:
		return requestWaits
	case answer.Step == stepRefuse:
		return requestRefused
	case !q.lendable() || now >= answer.At+loanPeriod.Milliseconds():
		return requestEnded
	}
	return requestLent
}

func (q request) isOf(c policy.Caller) bool { return q.Text("account") == c.User.String() }

// answersFor reports whether the viewer decides on the files of a township.
func answersFor(v *view.Viewer, tenant string) bool {
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return slices.Contains(decides.Who, g.Role) && v.Policy.TenantOf(g.Organisation) == tenant
	})
}

// inputOf decrypts one input of a step, and returns "" where it has none.
func inputOf(v *view.Viewer, r *domain.Record, e *domain.Entry, path string) (string, error) {
	for _, s := range e.Sealed {
		if s.Path == path && s.Part == seal.Full {
			return v.OpenOrErased(r, s)
		}
	}
	return "", nil
}

// describe shows a request to its reader or to those who answer for the file.
func (b *Archive) describe(v *view.Viewer, q request) (FileRequest, error) {
	said, err := b.app.Records.Entry(q.Record).Values("title", "reader")
	if err != nil {
		return FileRequest{}, err
	}
	out := FileRequest{ID: q.ID.String(), Township: v.Policy.Name(q.Text("owner")), Reader: records.Text(said["reader"]),
		Office: v.Policy.Name(q.Text("office")), Purpose: records.Text(said["title"]), At: q.CreatedAt, State: q.state(v.Now),
		Mine: q.isOf(v.Caller)}
	out.Decides = out.State == requestWaits && !out.Mine && answersFor(v, q.Text("owner"))
	if err := b.nameCase(v, q, &out); err != nil {
		return out, err
	}
	answer := decision(q.Record)
	if answer == nil {
		return out, nil
	}
	if out.State == requestLent {
		out.Until = answer.At + loanPeriod.Milliseconds()
	}
	if out.Decider, err = inputOf(v, q.Record, answer, "_decider"); err != nil {
		return out, err
	}
	out.Answer, err = inputOf(v, q.Record, answer, domain.InNote)
	return out, err
}

// nameCase calls the case by the title of its digest, which names nobody.
func (b *Archive) nameCase(v *view.Viewer, q request, out *FileRequest) error {
	out.Title = v.Say("（已不再共享的案件）", "(a case that is no longer shared)")
	if q.file == nil {
		return nil
	}
	if v.See(q.fileDef, q.file).Sight >= domain.SightText {
		out.Case, out.Title = q.file.ID.String(), cmp.Or(q.file.Number, v.Heading(q.fileDef, q.file))
	}
	return b.app.Records.EachCopy(q.file.ID, func(made *domain.Record) error {
		if made.Definition.ID != records.KindDigest || made.State != stateShared || made.Erased || !q.lendable() {
			return nil
		}
		out.Digest = made.ID.String()
		if records.IsUnconfirmedDigest(made) {
			out.Title = cmp.Or(v.FieldText(q.fileDef, q.fileDef.Search.Type, made.Text("type")), out.Title)
			return nil
		}
		said, err := b.app.Records.Entry(made).Values("title")
		out.Title = cmp.Or(records.Text(said["title"]), out.Title)
		return err
	})
}

// requestsIn returns the requests of an index, the newest first.
func (b *Archive) requestsIn(list, key string) (all []request, err error) {
	hits, err := b.app.Records.Index(records.KeyOf(list, key))
	if err != nil {
		return nil, err
	}
	for _, hit := range hits {
		q, err := b.request(hit.ID)
		if err != nil {
			return nil, err
		}
		all = append(all, q)
	}
	return all, nil
}

// addRequests adds the caller's own requests to the archive's page. Those who answer for a township's
// files also get the requests made to it, and every look at a lent file.
func (b *Archive) addRequests(v *view.Viewer, out *ArchiveState) error {
	all, err := b.requestsIn(listAskedBy, v.Caller.User.String())
	if home := v.Policy.HomeOf(v.Caller, b.app.Node.Organisation()); err == nil && answersFor(v, home) {
		for _, list := range []string{listToDecide, listAskedOf} {
			some, failed := b.requestsIn(list, home)
			all, err = append(all, some...), errors.Join(err, failed)
		}
	}
	if err != nil {
		return err
	}
	listed := map[envelope.RecordID]bool{}
	for _, q := range all {
		if listed[q.ID] {
			continue
		}
		listed[q.ID] = true
		shown, err := b.describe(v, q)
		if err != nil {
			return err
		}
		out.Requests = append(out.Requests, shown)
		if answersFor(v, q.Text("owner")) {
			out.Loans = append(out.Loans, looksAt(q, shown)...)
		}
	}
	return nil
}

func looksAt(q request, shown FileRequest) (looks []Loan) {
	for _, e := range q.Appended {
		if e.Step == stepLook && q.file != nil {
			looks = append(looks, Loan{ID: q.file.ID.String(), Number: q.file.Number, Heading: shown.Title, Organisation: shown.Township,
				By: shown.Reader, Office: shown.Office, At: e.At, Reason: shown.Purpose})
		}
	}
	return looks
}
