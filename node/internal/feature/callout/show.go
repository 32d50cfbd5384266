package callout

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/incident"
	"github.com/fengqiao/fengqiao/node/internal/muster"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// CalloutList has the newest first.
type CalloutList struct {
	Items []Callout `json:"items"`
	Waits bool      `json:"waits,omitempty"` // for the newer rules: until they are in force nobody is called
}

// CalloutHead is what everybody who is called reads.
type CalloutHead struct {
	ID      string `json:"id"`
	Title   string `json:"title"`
	Reason  string `json:"reason"` // in words
	Village string `json:"village,omitempty"`
	Record  string `json:"record,omitempty"` // where the reader may open it
	At      int64  `json:"at"`
	Drill   bool   `json:"drill,omitempty"`
}

// Callout is one as the desk sees it.
type Callout struct {
	CalloutHead
	Running bool        `json:"running"`
	Turnout api.Turnout `json:"turnout"`
	Lacking []string    `json:"lacking"` // units with too few coming and nobody left to call; "" for people chosen by hand
	People  []Called    `json:"people"`
}

// Callable is a colleague and the ways to them.
type Callable struct {
	ID     string   `json:"id"`
	Name   string   `json:"name"`
	Unit   string   `json:"unit"`
	Office string   `json:"office"`
	Phone  string   `json:"phone,omitempty"`
	Ways   []string `json:"ways"` // page while one is open, sms, voice, group; with none somebody has to telephone
}

// Called is one with what came of calling them.
type Called struct {
	Callable
	CalledAt   int64       `json:"called_at,omitempty"` // none: their turn has not come
	Tries      []CalledTry `json:"tries"`
	Answer     string      `json:"answer,omitempty" enum:"coming,there,cannot"`
	AnsweredAt int64       `json:"answered_at,omitempty"`
	ArrivedAt  int64       `json:"arrived_at,omitempty"`
}

// CalledTry is one by one way.
type CalledTry struct {
	Way    string `json:"way" enum:"page,sms,voice,group"`
	At     int64  `json:"at"`
	Failed bool   `json:"failed,omitempty"`
}

// CallableList is by office.
type CallableList struct {
	Items []Callable `json:"items"`
	// Entries are teams, volunteers and experts without an account.
	Entries []CallableEntry `json:"entries"`
}

// OwnCallouts are those to which somebody is called.
type OwnCallouts struct {
	Items []OwnCallout `json:"items"`
	Ways  []string     `json:"ways"` // by which they are reached while no page is open
}

// OwnCallout is one with their answer.
type OwnCallout struct {
	CalloutHead
	Answer string `json:"answer,omitempty" enum:"coming,there,cannot"`
	Phone  string `json:"phone,omitempty"` // of the desk
	Task   bool   `json:"task,omitempty"`  // of a response, on whose page the rest is said
}

const mostEnded = 20 // in a list, beside all that run

// staffOf are the accounts of a tenant that work on matters.
func staffOf(p *policy.Policy, tenant string) map[string]*policy.Account {
	out := map[string]*policy.Account{}
	for _, id := range p.People(tenant) {
		acc := p.Accounts[id]
		if acc.Active() && acc.Username != records.BreakGlassUser && slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
			return g.Role != domain.RoleCountyOfficer && slices.Contains(route.Matters.Who, g.Role)
		}) {
			out[id.String()] = acc
		}
	}
	return out
}

func (b *Callouts) describe(g Gateway, id string) Callable {
	p := b.app.Node.Policy()
	user, _ := envelope.ParseRecordID(id) // the field holds accounts
	out := Callable{ID: id, Name: b.app.Directory.StaffName(user), Phone: b.app.Directory.OfficePhone(user), Ways: []string{}}
	if acc := p.Accounts[user]; acc != nil {
		out.Unit, out.Office = acc.Home, p.Name(acc.Home)
	}
	if b.app.Sessions.Online(user) {
		out.Ways = append(out.Ways, muster.Page)
	}
	if out.Phone != "" {
		out.Ways = append(out.Ways, g.allWays()...)
	}
	return out
}

func (b *Callouts) callable(c *route.Call, _ route.None) (CallableList, error) {
	p, out := b.app.Node.Policy(), CallableList{Items: []Callable{}}
	tenant := p.TenantOfCaller(c.Caller)
	g, err := b.gateway(tenant)
	for id := range staffOf(p, tenant) {
		out.Items = append(out.Items, b.describe(g, id))
	}
	slices.SortFunc(out.Items, func(x, y Callable) int {
		return cmp.Or(strings.Compare(x.Unit, y.Unit), strings.Compare(x.Name, y.Name), strings.Compare(x.ID, y.ID))
	})
	if err != nil {
		return out, err
	}
	plan := ""
	if id, err := envelope.ParseRecordID(c.Query("record")); err == nil {
		about, _, err := b.app.Records.Visible(p, c.Caller.Subject, id)
		if err != nil {
			return out, err
		}
		plan = about.Text("plan")
	}
	out.Entries, err = b.callableEntries(b.app.Views.For(c.Caller), g, tenant, plan)
	return out, err
}

func (b *Callouts) head(c policy.Caller, r *domain.Record) (CalloutHead, error) {
	v := b.app.Views.For(c)
	def, _ := v.Policy.Definition(r.Definition)
	out := CalloutHead{ID: r.ID.String(), Reason: v.FieldLabel(def, "type", r.Text("type")), At: r.CreatedAt, Drill: r.Open["drill"] == true,
		Village: v.Policy.Name(r.Text(domain.FieldVillage))}
	if about, _, err := b.app.Records.Visible(v.Policy, c.Subject, muster.About(r)); err == nil {
		out.Record = about.ID.String()
	}
	if c.Away {
		return out, nil
	}
	title, err := v.Plain(def, r, domain.FieldTitle)
	out.Title = title
	return out, err
}

func (b *Callouts) show(c policy.Caller, r *domain.Record) (out Callout, err error) {
	g, err := b.gateway(r.Custodian)
	if err != nil {
		return out, err
	}
	m := muster.Of(r)
	out = Callout{Running: r.State == "active", Turnout: api.Turnout(muster.Count(m.People)), Lacking: []string{}, People: []Called{}}
	for _, p := range m.People {
		who, err := b.contact(g, p.ID)
		if err != nil {
			return out, err
		}
		one := Called{who, p.Called, []CalledTry{}, p.Answer, p.Answered, p.Arrived}
		for _, t := range p.Tries {
			one.Tries = append(one.Tries, CalledTry(t))
		}
		out.People = append(out.People, one)
	}
	if err := b.addGroupTries(r, out.People); err != nil {
		return out, err
	}
	for _, team := range m.Spent(b.integrations.Now().UnixMilli()) {
		out.Lacking = append(out.Lacking, b.app.Node.Policy().Name(team.Unit))
	}
	out.CalloutHead, err = b.head(c, r)
	return out, err
}

func (b *Callouts) list(c *route.Call, _ route.None) (CalloutList, error) {
	p := b.app.Node.Policy()
	_, _, known := p.Kind(muster.Kind)
	out := CalloutList{Items: []Callout{}, Waits: !known}
	all, err := b.latest(p.TenantOfCaller(c.Caller), c.Query("record"))
	for _, r := range all {
		one, failed := b.show(c.Caller, r)
		out.Items, err = append(out.Items, one), cmp.Or(err, failed)
	}
	slices.SortFunc(out.Items, func(x, y Callout) int { return cmp.Compare(y.At, x.At) })
	return out, err
}

// latest are all that run and those that ended last: for one matter, or for any.
func (b *Callouts) latest(tenant, about string) ([]*domain.Record, error) {
	beside := func(r *domain.Record) bool { return r.Erased || about != "" && about != muster.About(r).String() }
	running, err := incident.Of(b.app).CallOuts(tenant)
	if err != nil {
		return nil, err
	}
	out := slices.DeleteFunc(running, beside)
	since, err := b.began(about)
	if err != nil {
		return nil, err
	}
	most := len(out) + mostEnded
	err = b.integrations.Each(tenant, muster.Kind, func(r *domain.Record) (bool, error) {
		if !beside(r) && !slices.ContainsFunc(out, func(have *domain.Record) bool { return have.ID == r.ID }) {
			out = append(out, r)
		}
		return len(out) < most && r.ChangedAt >= since, nil
	})
	return out, err
}

// began is when a matter was made, before which nobody was called to it; 0 of none.
func (b *Callouts) began(about string) (int64, error) {
	id, _ := envelope.ParseRecordID(about) // what is none finds none
	r, err := b.integrations.Find(id)
	if r == nil {
		return 0, err
	}
	return r.CreatedAt, err
}

func (b *Callouts) mine(c *route.Call, _ route.None) (OwnCallouts, error) {
	p, me := b.app.Node.Policy(), c.Caller.User.String()
	tenant := p.TenantOfCaller(c.Caller)
	g, err := b.gateway(tenant)
	out := OwnCallouts{Items: []OwnCallout{}, Ways: slices.DeleteFunc(b.describe(g, me).Ways, func(w string) bool { return w == muster.Page })}
	if err = cmp.Or(err, b.app.Records.Refresh()); err != nil {
		return out, err
	}
	running, err := incident.Of(b.app).CallOuts(tenant)
	for _, r := range slices.Backward(running) {
		if own := muster.Of(r).Person(me); own != nil && (own.Called > 0 || own.Answer != "") {
			head, failed := b.head(c.Caller, r)
			out.Items, err = append(out.Items, OwnCallout{head, own.Answer, p.Phone(tenant), forTasks(r)}), cmp.Or(err, failed)
		}
	}
	return out, err
}
