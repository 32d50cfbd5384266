package conversation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A message is the step "note", and those whom it mentions are its input "targets". Every release folds that input and gives
// it no meaning on a note, so mentions need no new rules level and change nobody's rights (but see village.go).

const mostMentions = 20

// NewMessage is what somebody writes on a matter.
type NewMessage struct {
	Note     string   `json:"note" required:"true" maxLength:"8000"`
	Mentions []string `json:"mentions,omitempty"` // codes of units and ids of accounts
	Start    int64    `json:"start,omitempty"`    // when it was written, if it has waited on a phone
	// Feedback says that the message tells how the work is going. The first such message stops the clock for feedback.
	Feedback bool `json:"feedback,omitempty"`
}

// PostedMessage names those of the mentioned whom a message reached, and those whom it did not.
type PostedMessage struct {
	Reached   []string `json:"reached"`
	Unreached []string `json:"unreached"`
}

// post keeps a message even if somebody whom it mentions may not read the matter, because a phone may send it hours after it
// was written. Such a mention is dropped, and a line under the message says so.
func (b *conversations) post(c *route.Call, id envelope.RecordID, in NewMessage) (PostedMessage, error) {
	out, v := PostedMessage{Reached: []string{}, Unreached: []string{}}, b.app.Views.For(c.Caller)
	r, def, err := b.app.Records.Visible(v.Policy, c.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	if len(in.Mentions) > mostMentions {
		return out, errs.Wrong("mentions", "too_many", fmt.Sprintf("一条最多提醒 %d 个单位或同事", mostMentions),
			fmt.Sprintf("A message can mention at most %d units or colleagues.", mostMentions))
	}
	for _, target := range in.Mentions {
		account, _ := envelope.ParseRecordID(target) // The code of a unit is no account.
		if v.Policy.ByCode[target] == nil && v.Policy.Accounts[account] == nil {
			return out, errs.Wrong("mentions", "unknown_code", "没有这个单位或同事", "There is no such unit or colleague.")
		}
	}
	if r, err = b.invite(c, def, r, in); err != nil {
		return out, err
	}
	readers := audienceOf(v.Policy, def, r, c.Caller.User)
	var targets []string
	for i, target := range in.Mentions {
		switch {
		case slices.Index(in.Mentions, target) < i:
		case readers.reaches(target):
			targets, out.Reached = append(targets, target), append(out.Reached, nameOf(v, target))
		default:
			out.Unreached = append(out.Unreached, nameOf(v, target))
		}
	}
	input := matter.Input{Note: in.Note}
	if in.Start > 0 {
		input.Inputs = map[string]any{"start": in.Start}
	}
	if len(out.Unreached) > 0 {
		input.Said = v.Say("\n（没有提醒到"+strings.Join(out.Unreached, "、")+"：对方看不到这一件）",
			"\n(Not alerted, because they cannot read this matter: "+strings.Join(out.Unreached, ", ")+")")
	}
	if in.Feedback {
		if err := b.recordFeedback(c, def, r, input); err != nil {
			return out, err
		}
	}
	var system map[string]any
	if len(targets) > 0 {
		system = map[string]any{domain.InTargets: targets}
	}
	if _, err = b.app.Commands.StepWith(c.Context, c.Caller, id, records.StepNote, "", input, system); err != nil || len(targets) == 0 {
		return out, err
	}
	// The consumer would list it too, but only after the writer has been told that it arrived. The message is stored, so
	// a failure here must not make the writer send it again.
	if r, err = b.app.Records.Record(id); err == nil {
		err = b.listMentions(c.Context, r)
	}
	if err != nil {
		b.app.Log.Warn("a mention is left to the background job", "record", id, "error", err)
	}
	return out, nil
}

// guardMentions checks the readers again in the writer's turn, and also for a note that comes through the route of all steps.
func guardMentions(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || d.Step.ID != records.StepNote || marks.In(d.Open) != "" {
		return
	}
	given, _ := d.Values.Open[domain.InTargets].([]string)
	chosen, _ := d.Open[domain.InTargets].([]string)
	if len(given)+len(chosen) == 0 {
		return
	}
	readers := audienceOf(t.Policy(), d.Def, r, d.Caller.User)
	if slices.ContainsFunc(slices.Concat(given, chosen), func(target string) bool { return !readers.reaches(target) }) {
		wrong.Add("targets", "nobody_reads", "要提醒的单位或同事看不到这一件", "Somebody whom you mention cannot read this matter.")
	}
}
