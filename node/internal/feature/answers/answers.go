// Package answers gives a step its one text for outsiders: it proposes the text, records it, and holds a unit's words for
// the desk's check. Package outward reads the texts.
package answers

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// stepSend sends a checked, late or corrected text. It is stored as a note, which every matter takes in every state.
const (
	stepSend = "send_answer"
	stepNote = "note"
)

var kinds = []string{records.KindEvent, records.KindPetition, records.KindMediation, "legal_aid", "errand", outward.KindHazard}

type service struct {
	app    *app.App
	reader outward.Reader
}

// New registers the feature. It comes after the features that add actions to a matter's page.
func New(a *app.App, reg *app.Registry) {
	s := &service{a, outward.NewReader(a, app.SameComplaint)}
	reg.Answers(s.record)
	reg.StepHook(app.StepHook{
		Choose: func(_ envelope.RecordID, step string, in matter.Input) string {
			if step == stepSend && in.Answer != nil {
				return stepNote
			}
			return step
		},
		Take: matter.Action(stepSend, func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
			return nil, errRequired()
		}),
	})
	reg.RecordSection(s.declare)
	reg.RecordSection(warnOfUnknownFirm)
	reg.RecordSection(s.addToHistory)
	reg.Consumer(jobs.Consumer{Name: "answers.owed", Kinds: kinds, Scope: a.Intake.SeatScope,
		Rescan: s.rescan, Handle: s.track, InTrial: true})
	reg.Inbox(view.InboxSource{ID: "owed_answers", Title: domain.Text{ZH: "待发出的答复", EN: "Answers to give"}, Who: route.Matters.Who,
		Read: s.inboxRows})
}

func errRequired() error {
	return errs.Wrong("answer", "required", "请写给对方的答复", "Write the answer that they will read.")
}
