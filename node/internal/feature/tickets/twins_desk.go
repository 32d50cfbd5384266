package tickets

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file lets a desk decide which of two twins answers their source.

const noteTwin = "same_ticket"

func (b *Tickets) registerTwins(reg *app.Registry) {
	reg.Consumer(jobs.Consumer{Name: "tickets.twins", InTrial: true, Kinds: ticketKinds, Scope: b.twinScope, Handle: b.followTwins})
	reg.RecordSection(b.annotateTwins)
	reg.StepHook(app.StepHook{Take: matter.Action(string(marks.TwinKeeps),
		b.decideTwins(marks.TwinKeeps, "已核对同一单号的另一件，本件照常办理和答复。"))})
	reg.StepHook(app.StepHook{Take: matter.Action(string(marks.TwinYields),
		b.decideTwins(marks.TwinYields, "与同一单号的另一件是同一件事，由那一件答复来源系统。"))})
	reg.Inbox(view.InboxSource{ID: "twins", Title: domain.Text{ZH: "重复的工单", EN: "Tickets received twice"}, Who: route.Matters.Who,
		Read: b.twinRows})
}

// decidesTwins is true for the desk that has a ticket, and for a petition's officers. Of a restricted ticket, which the
// desk may be unable to open, it is true for its readers there.
func (b *Tickets) decidesTwins(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	p := b.app.Node.Policy()
	handles := b.integrations.Restricted(r) || def.ID == records.KindPetition && policy.HasRole(c.Grants, domain.RolePetitionOfficer)
	return !r.Erased && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam &&
		(p.Runs(c, r.Custodian) || handles && p.HomeOf(c, b.app.Node.Organisation()) == r.Custodian)
}

// twinsToMark returns the twins that a decision is about. It is empty if that decision is not on offer.
func twinsToMark(r *domain.Record, t integration.Twins, mark marks.Mark) []envelope.RecordID {
	if mark == marks.TwinKeeps && (len(t.Undecided) > 0 || t.Answering != nil) {
		return records.Tied(r, marks.Twin)
	}
	for _, twin := range t.Undecided {
		if !integration.Yields(twin) && !twin.Erased {
			return []envelope.RecordID{twin.ID}
		}
	}
	return nil
}

func (b *Tickets) decideTwins(
	mark marks.Mark, note string,
) func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
	return func(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
		r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Subject, id)
		if err != nil {
			return nil, err
		}
		if !b.decidesTwins(c, def, r) {
			return nil, errs.ErrForbidden
		}
		twins, err := b.integrations.TwinsOf(r)
		if err != nil {
			return nil, err
		}
		about := twinsToMark(r, twins, mark)
		if len(about) == 0 && (mark == marks.TwinYields) != (twins.Answering != nil) {
			return nil, errs.ErrState // The other desk was quicker.
		}
		for _, twin := range about {
			if r, err = b.app.Commands.StepWith(ctx, c, id, records.StepNote, "", matter.Input{Note: note}, marks.Tie(mark, twin)); err != nil {
				return nil, err
			}
			c.Key = "" // A request's key names one operation.
		}
		return r, nil
	}
}

func (b *Tickets) twinRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	listed, err := b.app.KV.Scan(bucketTwins, nil, math.MaxInt)
	for _, entry := range listed {
		r, failed := b.integrations.Find(envelope.RecordID(entry.Key))
		if err = errors.Join(err, failed); r == nil {
			continue
		}
		def, known := v.Policy.Definition(r.Definition)
		twins, failed := b.integrations.TwinsOf(r)
		if err = errors.Join(err, failed); !known || len(twins.Undecided) == 0 || !b.decidesTwins(v.Caller, def, r) {
			continue
		}
		rows = append(rows, view.InboxRow{Key: "twin/" + r.ID.String(), Group: view.GroupConflict,
			Matter:   new(v.See(def, r)),
			Progress: v.Say("同一单号收到两次", "Received twice"), Action: view.InboxAction{Title: v.Say("去核对", "Check")}})
	}
	return rows, err
}

// hidden reports whether a viewer may not know of another ticket.
func (b *Tickets) hidden(v *view.Viewer, other *domain.Record) bool {
	def, known := v.Policy.Definition(other.Definition)
	return !known || b.integrations.Restricted(other) && v.See(def, other).Sight == domain.SightNone
}

// describeTwin says where the other ticket is, so that the desk can ask there.
func (b *Tickets) describeTwin(v *view.Viewer, twin *domain.Record) string {
	received, has := v.Policy.Name(twin.Reporter), v.Policy.Name(twin.Custodian)
	text := v.Say(received+"也收到了同一单号的工单", received+" also received a ticket with this number")
	switch {
	case b.hidden(v, twin):
		return ""
	case b.integrations.Done(twin):
		return text + v.Say("，"+has+"已办结，可能已经答复。", ", which "+has+" has finished and may have answered. ")
	}
	return text + v.Say("，现在由"+has+"办理。", ", which "+has+" has now. ")
}

func (b *Tickets) annotateTwins(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if f.Sight < domain.SightTeam || r.Erased {
		return nil
	}
	twins, err := b.integrations.TwinsOf(r)
	if err != nil {
		return err
	}
	button := func(mark marks.Mark) *api.NextStep {
		if !b.decidesTwins(v.Caller, f.Def, r) || len(twinsToMark(r, twins, mark)) == 0 {
			return nil
		}
		return &api.NextStep{Step: string(mark), Title: v.MarkTitle(mark)}
	}
	switch {
	case twins.Answering != nil:
		text := b.describeTwin(v, twins.Answering) + v.Say("由那一件答复，本件不再向来源系统答复。", "That one answers the source, and this one does not.")
		if b.hidden(v, twins.Answering) && !b.decidesTwins(v.Caller, f.Def, r) { // Only the desk that yielded knows of it.
			return nil
		}
		if !b.integrations.Done(r) {
			text += v.Say("本件仍在计时，请备案或报结果。", " Its deadlines still run, so file or resolve it.")
		}
		out.Notes = append(out.Notes, api.RecordNote{ID: noteTwin, Text: text, Button: button(marks.TwinKeeps)})
	case len(twins.Undecided) > 0:
		text := b.describeTwin(v, twins.Undecided[0]) +
			v.Say("请与对方商定由谁答复；定下之前，本件的答复暂停送出。", "Agree with them who answers. Until then no answer to this one leaves.")
		out.Notes = append(out.Notes, api.RecordNote{ID: noteTwin, Text: text, Urgent: true, Button: button(marks.TwinYields)})
		if keep := button(marks.TwinKeeps); keep != nil {
			out.Notes = append(out.Notes, api.RecordNote{ID: string(marks.TwinKeeps), Button: keep,
				Text: v.Say("不是同一件事，或者以本件的答复为准的，照常答复。", "If it is another matter, or this answer is the one that counts, answer as usual.")})
		}
	case !r.Merged() && !b.integrations.Done(r):
		return b.hintNamesakes(v, r, out)
	}
	return nil
}

// hintNamesakes mentions the tickets with the same number that hold no answer back.
func (b *Tickets) hintNamesakes(v *view.Viewer, r *domain.Record, out *api.Record) error {
	_, others, err := b.namesakes(r)
	for _, other := range others {
		if !other.Merged() && !b.hidden(v, other) &&
			(b.integrations.Restricted(other) || !slices.Contains(records.Tied(r, marks.Twin), other.ID)) {
			out.Notes = append(out.Notes, api.RecordNote{ID: noteTwin,
				Text: b.describeTwin(v, other) + v.Say("请核对是不是同一件，免得重复办理。", "Check whether it is the same one.")})
		}
	}
	return err
}
