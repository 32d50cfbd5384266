package callout

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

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

// CalloutProgress is how far a call-out has got.
type CalloutProgress struct {
	CalloutHead
	Running bool     `json:"running"`
	Lacking []string `json:"lacking"`        // units with too few coming and nobody left to call; "" for people chosen by hand
	Next    []string `json:"next,omitempty"` // the names of those whose turn has not come
	// Wordless says that somebody needs the title, and that a template or a restricted matter keeps it out of their message.
	Wordless bool `json:"wordless,omitempty"`
}

// Callout is one with the answers that hold for it.
type Callout struct {
	CalloutProgress
	Turnout api.Turnout `json:"turnout"`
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

	Contact bool `json:"contact,omitempty"` // They have no login, so their message holds the title.
}

// Called is one with what came of calling them.
type Called struct {
	Callable
	CalledAt   int64       `json:"called_at,omitempty"` // none: their turn has not come
	Tries      []CalledTry `json:"tries"`
	Answer     string      `json:"answer,omitempty" enum:"coming,there,cannot"`
	AnsweredAt int64       `json:"answered_at,omitempty"`
	ArrivedAt  int64       `json:"arrived_at,omitempty"`

	LeftAt    int64          `json:"left_at,omitempty"`   // when something first left, from which their time to answer runs
	Unreached bool           `json:"unreached,omitempty"` // They count as silent, but nothing is known to have left.
	Telephone bool           `json:"telephone,omitempty"` // The desk has to telephone them.
	Messages  []MessageState `json:"messages,omitempty"`
	Replies   []ReplyText    `json:"replies,omitempty"`
}

// MessageState is how the message by one way stands.
type MessageState struct {
	Way   string `json:"way" enum:"sms,voice,group"`
	State string `json:"state" enum:"waiting,handed_over,delivered,unknown,refused"`
	Words string `json:"words"`           // the state with its cause
	At    int64  `json:"at,omitempty"`    // of the last try
	Again bool   `json:"again,omitempty"` // Another try follows.
}

func (d delivery) shown(way, lang string) MessageState {
	return MessageState{Way: way, State: d.State, Words: d.words().In(lang), At: d.At}
}

// CalledTry is one by one way. That it did not fail says nothing about its delivery.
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
	// Wordless says that a template or a restricted matter keeps the desk's words out of their messages.
	Wordless bool `json:"wordless,omitempty"`
}

const mostEnded = 20 // in a list, beside all that run

// staffOf are the people of a tenant who work on matters, with or without a login.
func staffOf(p *policy.Policy, tenant string) map[string]*policy.Account {
	out := map[string]*policy.Account{}
	for _, id := range p.People(tenant) {
		acc := p.Accounts[id]
		if acc.InService() && acc.Username != records.BreakGlassUser && slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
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
		out.Unit, out.Office, out.Contact = acc.Home, p.Name(acc.Home), !acc.HasLogin()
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
		return cmp.Or(p.Compare(x.Unit, y.Unit), strings.Compare(x.Name, y.Name), strings.Compare(x.ID, y.ID))
	})
	if err != nil {
		return out, err
	}
	plan := ""
	out.Wordless = !g.carriesText()
	if id, err := envelope.ParseRecordID(c.Query("record")); err == nil {
		about, _, err := b.app.Records.Visible(p, c.Caller.Subject, id)
		if err != nil {
			return out, err
		}
		plan, out.Wordless = about.Text("plan"), out.Wordless || b.keepsWords(about)
	}
	out.Entries, err = b.callableEntries(b.app.Views.For(c.Caller), g, tenant, plan)
	return out, err
}

func (b *Callouts) head(c policy.Caller, r *domain.Record) (CalloutHead, error) {
	v := b.app.Views.For(c)
	def, _ := v.Policy.Definition(r.Definition)
	out := CalloutHead{ID: r.ID.String(), Reason: v.FieldText(def, "type", r.Text("type")), At: r.CreatedAt, Drill: muster.IsDrill(r),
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

// called returns what came of calling a person.
func (s *standing) called(p *muster.Person, now int64, lang string) Called {
	running := s.record.State == "active"
	out := Called{Callable: s.contacts[p.ID], CalledAt: p.Called, Tries: []CalledTry{}, Answer: p.Answer, AnsweredAt: p.Answered,
		ArrivedAt: p.Arrived, LeftAt: p.Left(), Unreached: p.Unreached(), Telephone: running && p.NeedsTelephone(now)}
	for _, t := range p.Tries {
		if t.State != muster.Waiting {
			out.Tries = append(out.Tries, CalledTry{t.Way, t.At, !t.Left()})
		}
	}
	owed := running && p.Awaited() && !isStale(p, now)
	for _, way := range []string{muster.SMS, muster.Voice, wayGroup} {
		d, goesOn := s.last[s.key(p.ID, way)], owed && slices.Contains(out.Ways, way)
		if d.State = cmp.Or(d.State, muster.Waiting); d.N > 0 || goesOn {
			state := d.shown(way, lang)
			state.Again = goesOn && d.retried()
			out.Messages = append(out.Messages, state)
		}
	}
	return out
}

func (b *Callouts) show(c policy.Caller, r *domain.Record) (Callout, error) {
	roll, err := incident.Of(b.app).RollOf(r)
	if err != nil {
		return Callout{}, err
	}
	return b.showIn(c, roll, r)
}

func (b *Callouts) showIn(c policy.Caller, roll *muster.Roll, r *domain.Record) (out Callout, err error) {
	s, err := b.standingIn(roll, r)
	if err != nil {
		return out, err
	}
	now, v := b.integrations.Now().UnixMilli(), b.app.Views.For(c)
	out = Callout{Turnout: api.Turnout(muster.Count(s.People)), People: []Called{}}
	out.Running, out.Lacking = r.State == "active", []string{}
	wordless := out.Running && (!s.gateway.carriesText() || b.keepsWords(s.about))
	for _, p := range s.People {
		one := s.called(p, now, c.Lang)
		if one.Replies, err = repliesOf(v, r, p); err != nil {
			return out, err
		}
		if out.People = append(out.People, one); out.Running && p.Called == 0 && p.Answer == "" {
			out.Next = append(out.Next, one.Name)
		}
		out.Wordless = out.Wordless || wordless && len(p.Ways) > 0 && s.needsWords(b.hasLogin(p.ID))
	}
	for _, team := range s.Spent(now) {
		out.Lacking = append(out.Lacking, b.app.Node.Policy().Name(team.Unit))
	}
	out.CalloutHead, err = b.head(c, r)
	return out, err
}

// latest are all that run and those that ended last: for one matter, or for any. A call-out's own ID finds that one.
func (b *Callouts) latest(ctx context.Context, tenant, about string) ([]*domain.Record, error) {
	beside := func(r *domain.Record) bool {
		return r.Erased || about != "" && about != muster.About(r).String() && about != r.ID.String()
	}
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
	err = b.integrations.Each(ctx, tenant, muster.Kind, func(r *domain.Record) (bool, error) {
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
