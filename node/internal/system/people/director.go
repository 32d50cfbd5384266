package people

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The centre's director knows who reported, so naming one is guarded as giving a role is.

// directorAt, followed by Unix milliseconds, is the key of each answer that was given. Leaders are shown them.
const directorAt = "named/"

// Director says who directs the caller's centre.
type Director struct {
	Answered   bool       `json:"answered"`
	User       string     `json:"user"` // "" if nobody does
	Candidates []api.User `json:"candidates"`
}

// DirectorInput names the director, or with "" says that there is none.
type DirectorInput struct {
	User string `json:"user" maxLength:"64"`
	// Countersign is needed to name oneself. It is that of a leader or of another security administrator.
	Countersign *api.Credentials `json:"countersign,omitempty"`
}

func (b *People) prepareDirector() {
	b.directors = facts.New(b.Ledger, policy.DirectorSet, nil)
	b.Views.Routes = append(b.Views.Routes,
		route.New(route.Route{Right: managers, Method: route.Get, Path: "/director", ID: "getDirector", Summary: "Who directs the centre"},
			func(c *route.Call, _ route.None) (Director, error) { return b.director(c.Caller) }),
		route.New(route.Route{Right: managers, Method: route.Put, Path: "/director", ID: "putDirector", Repeat: route.Harmless,
			Summary: "Name the centre's director, who knows reporters and reads disputes, or say that there is none"}, b.putDirector))
	b.Views.ViewHooks.Inbox = append(b.Views.ViewHooks.Inbox, view.InboxSource{
		ID: "director", Title: domain.Text{ZH: "综治中心主任", EN: "The centre's director"}, Who: managers.Who, Read: b.directorRows})
}

func (b *People) director(c policy.Caller) (out Director, err error) {
	p := b.Ledger.Policy.Load()
	out.Candidates = []api.User{}
	for _, id := range p.People(p.TenantOfCaller(c)) {
		if acc := p.Accounts[id]; p.MayDirect(acc) {
			out.Candidates = append(out.Candidates, api.User{ID: id.String(), Username: acc.Username, Name: b.Lookup.StaffName(id)})
		}
		if p.Directs(id) != "" {
			out.User = id.String()
		}
	}
	out.Answered, err = b.directors.Get(p.TenantOfCaller(c), policy.DirectorKey, nil)
	return out, err
}

// directorRows asks until there is an answer, from the time when there is a colleague to name.
func (b *People) directorRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	tenant := v.Policy.TenantOfCaller(v.Caller)
	colleague := func(id envelope.RecordID) bool {
		return id != v.Caller.User && v.Policy.MayDirect(v.Policy.Accounts[id])
	}
	answered, err := b.directors.Get(tenant, policy.DirectorKey, nil)
	if answered || err != nil || !slices.ContainsFunc(v.Policy.People(tenant), colleague) {
		return nil, err
	}
	return []view.InboxRow{{Key: "director", Group: view.GroupOther, Page: "admin/accounts",
		Title:    v.Say("谁是综治中心主任？", "Who directs the centre?"),
		Progress: v.Say("反映人是谁，只有值班员和主任知道", "Only the duty officers and the director know who reported"),
		Action:   view.InboxAction{Title: v.Say("去指定", "Answer")}}}, nil
}

func (b *People) putDirector(c *route.Call, in DirectorInput) (Director, error) {
	p := b.Ledger.Policy.Load()
	tenant := p.TenantOfCaller(c.Caller)
	user, _ := envelope.ParseRecordID(in.User) // What is no ID finds no account.
	if acc := p.Accounts[user]; in.User != "" && (acc == nil || acc.Tenant != tenant || !p.MayDirect(acc)) {
		return Director{}, errs.Wrong("user", "not_of_the_centre", "主任须是本单位在职的值班员、领导或信访、司法人员",
			"The director must be in service here, as a duty officer, a leader, or a petition or justice officer.")
	}
	if user == c.Caller.User {
		if in.Countersign == nil {
			return Director{}, errs.ErrCountersign
		}
		if err := b.Countersign(c.Context, c.Caller, *in.Countersign, Origin{Address: c.Address()}, actionDirector, in.User); err != nil {
			return Director{}, err
		}
	}
	if err := b.NameDirector(c.Context, c.Caller, tenant, user); err != nil {
		return Director{}, err
	}
	return b.director(c.Caller)
}

const actionDirector = "name_director"

// NameDirector stores and audits the answer, which is nobody if user is zero. It checks no right.
func (b *People) NameDirector(ctx context.Context, c policy.Caller, tenant string, user envelope.RecordID) error {
	entry := audit.Entry{Action: "no_director", Result: "ok"}
	if !user.IsZero() {
		entry.Action, entry.ObjectKind, entry.Object = actionDirector, records.KindAccount, user.String()
	}
	now, _ := b.Ledger.Clock.Now()
	when := directorAt + strconv.FormatInt(now, 10)
	answer := []facts.Entry{{Key: when, Value: entry.Object}, {Key: policy.DirectorKey, Value: entry.Object}}
	if err := b.directors.PutAll(ctx, tenant, answer); err != nil {
		return err
	}
	return b.Ledger.AuditCaller(c, entry)
}

// directorChanges lists who was ever named.
func (b *People) directorChanges(tenant string) (changes []accountChange, err error) {
	rows, err := b.directors.Scan(tenant, directorAt)
	for _, row := range rows {
		var user string
		at, unparsed := strconv.ParseInt(strings.TrimPrefix(row.Key, directorAt), 10, 64)
		err = errors.Join(err, unparsed, json.Unmarshal(row.Value, &user))
		change := accountChange{at: at, what: domain.Text{ZH: "指定为综治中心主任", EN: "Named the centre's director"}}
		if change.account, _ = envelope.ParseRecordID(user); change.account.IsZero() {
			change.what = domain.Text{ZH: "不设综治中心主任", EN: "The centre has no director"}
		}
		changes = append(changes, change)
	}
	return changes, err
}
