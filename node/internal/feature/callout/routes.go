package callout

import (
	"cmp"
	"context"
	"net/http"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// CalloutInput begins one.
type CalloutInput struct {
	Title   string   `json:"title" required:"true" minLength:"1" maxLength:"200"`
	Reason  string   `json:"reason" required:"true" enum:"task,missing,flood,fire,other"`
	Village string   `json:"village,omitempty" maxLength:"32"`
	Record  string   `json:"record,omitempty" maxLength:"40"` // the matter; the call-out ends with it
	People  []string `json:"people" required:"true" minItems:"1" maxItems:"200"`
	Needed  int      `json:"needed,omitempty" minimum:"0" maximum:"200"` // none: all
	Minutes int      `json:"minutes,omitempty" minimum:"0" maximum:"60"` // none: three
	Drill   bool     `json:"drill,omitempty"`
}

// CalloutAnswer is one's own, or for the desk that of somebody who telephoned.
type CalloutAnswer struct {
	Answer string `json:"answer" required:"true" enum:"coming,there,cannot"`
	Who    string `json:"who,omitempty" maxLength:"40"`
	At     int64  `json:"at,omitempty" minimum:"0"` // Unix ms; none is now
}

func (b *Callouts) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/callouts", ID: "listCallouts",
			Query:   []route.Param{{Name: "record", Kind: route.Text, Max: 40}},
			Summary: "The newest call-outs, or those of a matter, with everybody's answer"}, b.list),
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/callouts/people", ID: "listCallable",
			Query:   []route.Param{{Name: "record", Kind: route.Text, Max: 40}},
			Summary: "Who can be called, and by which ways"}, b.callable),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/callouts/mine", ID: "listOwnCallouts", Locked: true,
			Summary: "To what one is called, and by which ways one is reached"}, b.mine),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/callouts", ID: "callOut", Status: http.StatusCreated,
			Repeat: route.Operation, Summary: "Call people out"}, b.begin),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/callouts/:id/answer", ID: "answerCallout",
			Repeat: route.Operation, Summary: "Answer, and sign for the tasks that the call shows"}, route.About(b.answer)),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/callouts/:id/end", ID: "endCallout", Repeat: route.Operation,
			Summary: "Call nobody further"}, route.About(b.end)),
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/callouts/:id/paper", ID: "printCallout", Answers: "text/html",
			Summary: "Its report"}, route.About(b.paper)),
	}
}

func (b *Callouts) begin(c *route.Call, in CalloutInput) (Callout, error) {
	p, open := b.app.Node.Policy(), matter.Vouched()
	if in.Record != "" {
		id, _ := envelope.ParseRecordID(in.Record) // what is none is not found
		about, _, err := b.app.Records.Visible(p, c.Caller.Subject, id)
		if err != nil {
			return Callout{}, err
		}
		if b.integrations.Done(about) {
			return Callout{}, errs.Wrong("record", "closed", "这件事已经办完", "This matter has ended.")
		}
		open = follows(id)
	}
	if may, err := b.mayCall(p.TenantOfCaller(c.Caller), in.People); err != nil {
		return Callout{}, err
	} else if !may {
		return Callout{}, errs.Wrong("people", "unknown", "只能召集本单位在用的账号和台账里的队伍、志愿者、专家",
			"Only colleagues here, and the teams, volunteers and experts of our registers, can be called.")
	}
	fields := map[string]any{"title": in.Title, "type": in.Reason, "village": in.Village, "drill": in.Drill, "minutes": cmp.Or(in.Minutes, 3),
		"teams/0/people": in.People, "teams/0/needed": min(cmp.Or(in.Needed, len(in.People)), len(in.People))}
	r, err := b.app.Commands.CreateWith(c.Context, c.Caller, matter.NewRecordID(), muster.Kind, "", matter.Input{Fields: fields}, open)
	if err != nil {
		return Callout{}, err
	}
	return b.goOn(c, r.ID)
}

// goOn calls whoever is next at once, and shows how it stands then.
func (b *Callouts) goOn(c *route.Call, id envelope.RecordID) (Callout, error) {
	b.deciding.Lock()
	defer b.deciding.Unlock()
	r, err := b.app.Records.Record(id)
	if err == nil && r.State == "active" {
		if err = b.advanceOne(c.Context, r); err == nil {
			r, err = b.app.Records.Record(id)
		}
	}
	if err != nil {
		return Callout{}, err
	}
	return b.show(c.Caller, r)
}

func (b *Callouts) visible(c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Subject, id)
	if err == nil && def.ID != muster.Kind {
		return nil, errs.ErrNotFound
	}
	return r, err
}

func (b *Callouts) answer(c *route.Call, id envelope.RecordID, in CalloutAnswer) (route.None, error) {
	r, err := b.visible(c.Caller, id)
	if err != nil {
		return route.None{}, err
	}
	who := cmp.Or(in.Who, c.Caller.User.String())
	own := who == c.Caller.User.String()
	if muster.Of(r).Person(who) == nil || !own && !b.app.Node.Policy().Runs(c.Caller, r.Custodian) {
		return route.None{}, errs.ErrForbidden
	}
	if err := b.noteAnswer(c.Context, c.Caller, id, who, in); err != nil || !own {
		return route.None{}, err
	}
	return route.None{}, b.sign(c.Context, c.Caller, r, in.Answer, in.At)
}

func (b *Callouts) noteAnswer(ctx context.Context, by policy.Caller, id envelope.RecordID, who string, in CalloutAnswer) error {
	said := map[string]any{"who": who, "answer": in.Answer}
	if in.At != 0 {
		said["start"] = in.At
	}
	_, err := b.app.Commands.StepWith(ctx, by, id, muster.StepAnswer, "", matter.Input{Inputs: said}, matter.Vouched())
	return err
}

func (b *Callouts) end(c *route.Call, id envelope.RecordID, _ route.None) (Callout, error) {
	if _, err := b.visible(c.Caller, id); err != nil {
		return Callout{}, err
	}
	r, err := b.app.Commands.StepWith(c.Context, c.Caller, id, "end", "", matter.Input{}, matter.Vouched())
	if err != nil {
		return Callout{}, err
	}
	return b.show(c.Caller, r)
}
