// Package personal serves a person's request to see, correct or erase their data. The request is a matter. A leader
// reviews what the box finds, and the answer is composed from those records whenever it is printed, so the request
// holds no copy of them. Each tenant answers for its own records and asks no other box.
package personal

import (
	"context"
	"embed"
	"errors"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wordset"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const (
	kindRequest = "data_request"

	typeSee     = "see"
	typeCorrect = "correct"
	typeErase   = "erase"

	stepReview  = "review"
	stepDeliver = "deliver"
	stepDecline = "decline"

	stateVerified = "verified"
	stateReviewed = "reviewed"
	stateRefused  = "refused"
	stateAnswered = "answered"

	// keptDays is how long a closed request keeps the person's name: as long as a backup may keep what it erased.
	keptDays = 180
)

type service struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	s := &service{app: a}
	reg.Routes(
		route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/data-requests/:id/review", ID: "getDataReview",
			Summary: "Search all records of the tenant for the person of a request, for a leader to review"}, route.About(s.showReview)),
		route.New(route.Route{Right: route.Reports, Method: route.Post, Path: "/data-requests/:id/review", ID: "reviewDataRequest",
			Repeat: route.Answer, Status: http.StatusNoContent,
			Summary: "Decide on each record that was found, and ask for the erasures"}, route.About(s.review)),
		route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/data-requests/:id/answer", ID: "getDataAnswer",
			Answers: "text/html", Summary: "The answer to the person, to print on A4"}, route.About(s.answerPage)),
	)
	reg.StepHook(app.StepHook{Compute: s.guardDelivery, Validate: guardRequest})
	reg.RecordSection(s.annotate)
	reg.OnErasePeople(s.erasedPeople)
	reg.Inbox(view.InboxSource{ID: "data_requests", Title: domain.Text{ZH: "个人信息申请", EN: "Personal data requests"},
		Who: []string{domain.RoleLeader}, Read: s.inboxRows})
	reg.Job(jobs.Job{Name: "personal.purge", Every: time.Hour, Run: s.purge})
}

// request is one request before one member of staff.
type request struct {
	*service
	view   *view.Viewer // in Chinese, as the answer is
	lang   string       // of the screen
	record *domain.Record
	def    *domain.Definition
	person person
	// accusations are the numbers of the tenant's accusations. A text that has one is left out.
	accusations *wordset.Set
}

func (s *service) open(c policy.Caller, id envelope.RecordID) (*request, error) {
	c.AnswersDataRequest = true
	q := &request{service: s, view: s.app.Views.For(c), lang: c.Lang}
	q.view.Lang = "zh"
	var err error
	if q.record, q.def, err = s.app.Records.Visible(q.view.Policy, c.Subject, id); err != nil {
		return nil, err
	}
	if q.def.ID != kindRequest || q.record.Erased {
		return nil, errs.ErrNotFound
	}
	if q.view.See(q.def, q.record).Sight < domain.SightTeam {
		return nil, errs.ErrForbidden
	}
	if q.person, err = personOf(s.app.Records.Show(q.view, q.record)); err != nil {
		return nil, err
	}
	var numbers []string
	err = s.app.Records.Each(records.KeyOf("g", q.record.Custodian), 0, math.MaxInt64, func(r *domain.Record) error {
		if r.Number != "" {
			numbers = append(append(numbers, r.Aliases...), r.Number)
		}
		return nil
	})
	q.accusations = wordset.Of(numbers)
	return q, err
}

func (q *request) asks() string { return q.record.Text("type") }

func refusal(code, zh, en string) error {
	var wrong errs.InputError
	wrong.Add("step", code, zh, en)
	return &wrong
}

// guardRequest lets a review come only from its route. It also keeps the core's correction of closed matters from turning
// an answered request into one about somebody else.
func guardRequest(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	switch {
	case d.Def.ID != kindRequest:
	case d.Step.ID == stepReview && d.Open == nil:
		wrong.Add("step", "own_page", "请在电脑上打开这件申请，逐件审核", "Open the request on a PC and review each record there.")
	case d.Step.Effect == domain.Restate && (len(d.Values.Text) > 0 || d.Values.Open["type"] != nil):
		wrong.Add("step", "closed_request", "已办结的申请不能更正，请另行登记", "A closed request cannot be corrected. Take a new one.")
	}
}

// guardDelivery keeps a request for erasure open until what was promised has been erased.
func (s *service) guardDelivery(_ context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	if d.Def.ID != kindRequest || d.Step.ID != stepDeliver {
		return nil, nil
	}
	why, _, err := s.awaited(r)
	if err == nil && why.ZH != "" {
		err = refusal("not_erased", why.ZH, why.EN)
	}
	return nil, err
}

// annotate says on the request's page why it cannot be answered yet.
func (s *service) annotate(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != kindRequest {
		return nil
	}
	out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return a.Step == matter.StepCorrect })
	if f.Record.State != stateReviewed || f.Record.Text("type") != typeErase || f.Sight < domain.SightTeam {
		return nil
	}
	out.Undo = nil // Undoing the review would not stop the erasures. Another review does.
	why, _, err := s.awaited(f.Record)
	if why.ZH == "" {
		return err
	}
	out.Notes, out.Next = append(out.Notes, api.RecordNote{ID: "erasures_awaited", Text: why.In(v.Lang)}), nil
	if at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == stepDeliver }); at >= 0 {
		out.Actions[at].Allowed, out.Actions[at].Why = false, why.In(v.Lang)
	}
	return err
}

// purge erases the requests that have been closed for keptDays.
func (s *service) purge(ctx context.Context) (failed error) {
	now, quality := s.app.Node.Now()
	if quality != envelope.TimeSet && quality != envelope.TimeSynced {
		return nil // A wrong clock must not erase anything.
	}
	p := s.app.Node.Policy()
	for _, tenant := range s.app.Intake.Seats() {
		err := s.app.Records.Each(records.KeyOf("c", tenant, kindRequest), 0, math.MaxInt64, func(r *domain.Record) error {
			def, known := p.Definition(r.Definition)
			if !known || r.Erased || status.IsOpen(def, r) || now < purgedAt(status.ClosedAt(def, r)) {
				return nil
			}
			draft, err := s.app.Commands.DraftStep(s.app.Commands.SystemCaller(tenant), r.ID, "purge", "", matter.Input{})
			if err == nil {
				_, err = s.app.Commands.Submit(ctx, draft)
			}
			failed = errors.Join(failed, err) // One that fails keeps no other.
			return ctx.Err()
		})
		failed = errors.Join(failed, err)
	}
	return failed
}

func purgedAt(closed int64) int64 { return closed + keptDays*records.Day.Milliseconds() }
