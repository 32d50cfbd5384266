package people

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// No other administrator checks a sole one, so leaders see every change to who can sign in and with which rights.
// The changes are read from the records' histories: no way of writing bypasses them, and nobody can remove one.

// bucketChangesRead holds, for each leader, how many changes they have read.
var bucketChangesRead = localdb.Kept("account_changes_read")

var overseers = route.Right{Permission: "account_changes", Who: []string{domain.RoleLeader}}

// AccountChanges are the changes that were made while a tenant had a sole administrator, the newest first.
type AccountChanges struct {
	Items []AccountChange `json:"items"`
	// Unread is how many of the first items the caller has not marked as read.
	Unread int `json:"unread"`
}

// AccountChange is one change to a login, or to the ways of signing in.
type AccountChange struct {
	At       int64  `json:"at"` // Unix ms
	Text     string `json:"text"`
	Name     string `json:"name,omitempty"`
	Username string `json:"username,omitempty"`
	Roles    string `json:"roles,omitempty"` // after the change
}

// AccountChangesRead says how many items the caller was shown, so that a change which came since stays unread.
type AccountChangesRead struct {
	Count int `json:"count" required:"true" minimum:"0"`
}

type accountChange struct {
	at      int64
	what    domain.Text
	account envelope.RecordID // zero if it concerns none
	grants  []domain.Grant
}

// period is a span of Unix milliseconds, with both ends.
type period struct{ from, to int64 }

// accountHistory is what the accounts of a tenant say under one policy, which is replaced whenever one of them changes.
type accountHistory struct {
	policy  *policy.Policy
	tenant  string
	changes []accountChange
	sole    []period
}

func (b *People) prepareOversight() {
	b.Views.Routes = append(b.Views.Routes,
		route.New(route.Route{Right: overseers, Method: route.Get, Path: "/account-changes", ID: "listAccountChanges",
			Summary: "The logins, roles and passwords that were given while one person administered the box"}, b.listChanges),
		route.New(route.Route{Right: overseers, Method: route.Put, Path: "/account-changes/read", ID: "readAccountChanges",
			Repeat: route.Harmless, Summary: "Mark them as read"}, b.markChangesRead))
	b.Views.ViewHooks.Inbox = append(b.Views.ViewHooks.Inbox, view.InboxSource{
		ID: "account_changes", Title: domain.Text{ZH: "账号变动", EN: "Changes to accounts"}, Who: overseers.Who, Read: b.changeRows})
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.checkDuties)
}

func (b *People) checkDuties() []health.Check {
	p := b.Ledger.Policy.Load()
	for _, id := range p.People(b.Ledger.Organisation()) {
		if acc := p.Accounts[id]; acc.Active() && domain.IsSoleAdmin(acc.Grants) {
			return []health.Check{{Name: "duties", OK: true, Notice: true, Text: health.Say(
				"没有分开：系统、安全、审计管理员由一人兼任，不符合等保三级的要求。账号变动都会告知领导",
				"not separated: one person is system, security and audit administrator, which 等保 level 3 does not allow. "+
					"Leaders are shown every change to an account")}}
		}
	}
	return nil
}

func (b *People) changeRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	changes, unread, err := b.changesFor(v.Caller)
	if err != nil || unread == 0 {
		return nil, err
	}
	return []view.InboxRow{{
		Key: "account_changes", Group: view.GroupRead, Stamp: strconv.Itoa(len(changes)), Page: "account-changes", PhonePage: "account-changes",
		Title:    v.Say(fmt.Sprintf("账号有 %d 项变动", unread), fmt.Sprintf("Changes to accounts: %d", unread)),
		Progress: v.Say("本机由一人管理，请过目", "One person administers this box"), Action: view.InboxAction{Title: v.Say("查看", "Open")},
	}}, nil
}

func (b *People) listChanges(c *route.Call, _ route.None) (AccountChanges, error) {
	changes, unread, err := b.changesFor(c.Caller)
	out, v := AccountChanges{Items: []AccountChange{}, Unread: unread}, b.viewer(c.Caller)
	for _, change := range slices.Backward(changes) {
		item := AccountChange{At: change.at, Text: change.what.In(v.Lang)}
		if acc := v.Policy.Accounts[change.account]; acc != nil {
			var roles []string
			for _, g := range v.Grants(change.grants) {
				roles = append(roles, g.RoleTitle+" · "+g.OrganisationName)
			}
			item.Name, item.Username, item.Roles = b.Lookup.StaffName(acc.ID), acc.Username, strings.Join(roles, v.Say("；", "; "))
		}
		out.Items = append(out.Items, item)
	}
	return out, err
}

func (b *People) markChangesRead(c *route.Call, in AccountChangesRead) (none route.None, err error) {
	changes, _, err := b.changesFor(c.Caller)
	if err != nil {
		return none, err
	}
	count := strconv.Itoa(min(in.Count, len(changes)))
	return none, diskspace.AsFull(b.Ledger.KV.Put(bucketChangesRead, slices.Clone(c.Caller.User[:]), []byte(count), time.Time{}))
}

// changesFor returns the changes of the caller's tenant, the oldest first.
func (b *People) changesFor(c policy.Caller) (changes []accountChange, unread int, err error) {
	p := b.Ledger.Policy.Load()
	history, err := b.historyOf(p, p.TenantOfCaller(c))
	if err != nil || len(history.sole) == 0 {
		return nil, 0, err
	}
	ways, waysErr := b.signInChanges(history.tenant)
	directors, err := b.directorChanges(history.tenant)
	if err = errors.Join(waysErr, err); err != nil {
		return nil, 0, err
	}
	changes = slices.DeleteFunc(slices.Concat(ways, history.changes, directors), func(change accountChange) bool {
		return !slices.ContainsFunc(history.sole, func(s period) bool { return s.from <= change.at && change.at <= s.to })
	})
	slices.SortStableFunc(changes, func(x, y accountChange) int { return cmp.Compare(x.at, y.at) })
	mark, marked, err := b.Ledger.KV.Get(bucketChangesRead, c.User[:])
	if err != nil || !marked {
		return changes, len(changes), err
	}
	read, err := strconv.Atoi(string(mark))
	return changes, max(0, len(changes)-read), err
}

// signInChanges counts too, since whoever names the directory server can sign in as anybody.
func (b *People) signInChanges(tenant string) (changes []accountChange, err error) {
	r, err := b.Ledger.Record(b.waysID())
	if errors.Is(err, errs.ErrNotFound) || tenant != b.Ledger.Organisation() {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for _, e := range r.Steps {
		if e.Effect != domain.Restate {
			changes = append(changes, accountChange{at: e.At, what: domain.Text{ZH: "更改统一登录的设置", EN: "Single sign-on was changed"}})
		}
	}
	return changes, nil
}

func (b *People) historyOf(p *policy.Policy, tenant string) (*accountHistory, error) {
	if kept := b.accountHistory.Load(); kept != nil && kept.policy == p && kept.tenant == tenant {
		return kept, nil
	}
	history := &accountHistory{policy: p, tenant: tenant}
	for _, id := range p.People(tenant) {
		if acc := p.Accounts[id]; !acc.HasLogin() || acc.Username == records.BreakGlassUser {
			continue
		}
		r, err := b.Ledger.Record(id)
		if err != nil {
			return nil, err
		}
		history.add(r)
	}
	b.accountHistory.Store(history)
	return history, nil
}

// add goes through the steps of an account from the last to the first, and undoes each to learn the values before it.
func (h *accountHistory) add(r *domain.Record) {
	var changes []accountChange
	values, state, until := maps.Clone(r.Open), r.State, int64(math.MaxInt64)
	for _, e := range slices.Backward(r.Steps) {
		grants, _ := domain.ParseGrants(values[domain.FieldGrants])
		if state == policy.AccountActive && domain.IsSoleAdmin(grants) {
			h.sole = append(h.sole, period{e.At, until})
		}
		if what := describeChange(e, values["must_change"] == true); what.ZH != "" {
			changes = append(changes, accountChange{at: e.At, what: what, account: r.ID, grants: grants})
		}
		maps.Copy(values, e.Was)
		state, until = cmp.Or(e.From, state), e.At
	}
	slices.Reverse(changes)
	h.changes = append(h.changes, changes...)
}

// describeChange returns nothing for what people do to their own password and second factor.
func describeChange(e domain.Entry, firstPassword bool) domain.Text {
	switch {
	case e.Effect == domain.Create:
		return domain.Text{ZH: "添加人员", EN: "Added"}
	case e.Step == "grant":
		return domain.Text{ZH: "更改角色", EN: "Roles changed"}
	case e.Step == "disable":
		return domain.Text{ZH: "停用", EN: "Disabled"}
	case e.Step == "enable":
		return domain.Text{ZH: "重新启用", EN: "Enabled again"}
	case e.Step == "amend":
		return domain.Text{ZH: "更改资料", EN: "Details changed"}
	case slices.Contains(e.Changed, records.FieldPassword) && firstPassword:
		return domain.Text{ZH: "发给新的初始密码", EN: "Given a new first password"}
	case slices.Contains(e.Changed, records.FieldSecondFactor) && e.Inputs["reason"] == reasonReset:
		return domain.Text{ZH: "重置两步验证", EN: "Two-step verification reset"}
	}
	return domain.Text{}
}
