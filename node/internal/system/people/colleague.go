package people

import (
	"net/url"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

// ColleagueName is the name of a person who is to get an account.
type ColleagueName struct {
	Name string `json:"name" required:"true" maxLength:"60"`
}

// ProposedUsername is free when it is proposed, but not reserved. It is empty for a name without letters.
type ProposedUsername struct {
	Username string `json:"username"`
}

// ColleagueDetails changes what it names and leaves the rest. An empty phone removes the number.
type ColleagueDetails struct {
	Name     *string `json:"name,omitempty" maxLength:"60"`
	Phone    *string `json:"phone,omitempty" maxLength:"32"`
	Post     *string `json:"post,omitempty" maxLength:"40"`
	Username *string `json:"username,omitempty" maxLength:"32"` // of a contact, before they get a login
}

// SlipAddress says where a colleague signs in. The QR code holds the phone's address and nothing else.
type SlipAddress struct {
	Console string   `json:"console"`
	Phone   string   `json:"phone"`
	QR      []string `json:"qr"`
}

func (b *People) colleagueRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/username", ID: "proposeUsername",
			Repeat: route.Harmless, Summary: "Propose a free user name from the pinyin of a name"}, b.proposeUsername),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/details", ID: "amendAccount",
			Repeat:  route.Answer,
			State:   &route.State{Version: b.accountVersion},
			Summary: "Change a colleague's name, mobile number or post"}, route.About(b.amend)),
		route.New(route.Route{Right: managers, Method: route.Get, Path: "/accounts/address", ID: "getSlipAddress",
			Query:   []route.Param{{Name: "origin", Kind: route.Text, Max: 200}},
			Summary: "The addresses and the QR code for a sign-in slip, given the origin under which people reach the box"}, slipAddress),
	}
}

func (b *People) proposeUsername(c *route.Call, in ColleagueName) (ProposedUsername, error) {
	return ProposedUsername{b.freeUsername(c.Caller, in.Name)}, nil
}

func (b *People) freeUsername(c policy.Caller, person string) string {
	p := b.Ledger.Policy.Load()
	return policy.ProposeUsername(person, func(name string) bool {
		_, taken := p.Holder(p.TenantOfCaller(c), name)
		return !taken && name != records.BreakGlassUser
	})
}

// amend uses a step that accounts have had since the first release, so it needs neither a rules level nor the county.
func (b *People) amend(c *route.Call, id envelope.RecordID, in ColleagueDetails) (api.Account, error) {
	old, err := b.Account(c.Caller, id)
	if err != nil {
		return old, err
	}
	fields := map[string]any{}
	if in.Name != nil && strings.TrimSpace(*in.Name) == "" {
		return api.Account{}, errs.Wrong("name", "required", "请填写姓名", "Give the person's name.")
	}
	if in.Name != nil && *in.Name != old.Name {
		fields["name"] = *in.Name
	}
	if in.Phone != nil && domain.NormalPhone(*in.Phone) != old.Phone {
		fields["phone"] = strings.TrimSpace(*in.Phone)
	}
	if in.Post != nil && strings.TrimSpace(*in.Post) != old.Post {
		fields["post"] = strings.TrimSpace(*in.Post)
	}
	if in.Username != nil && plainName(*in.Username) != old.Username {
		if !old.Contact {
			return api.Account{}, errs.Wrong("username", "has_login", "已开通的账号不能改用户名", "The user name of a login stays.")
		}
		fields["username"] = plainName(*in.Username)
	}
	if len(fields) == 0 {
		return old, nil
	}
	if _, err := b.Matters.Step(c.Context, c.Caller.One(), id, "amend", c.Seen, matter.Input{Fields: fields}); err != nil {
		return api.Account{}, err
	}
	b.Lookup.Names.Delete(id) // The answer must not wait for the store's commit.
	if err := b.Ledger.AuditCaller(c.Caller, audit.Entry{Action: "amend_account", ObjectKind: records.KindAccount, Object: id.String(),
		Result: "ok", Details: map[string]string{"field": strings.Join(matter.SortedKeys(fields), ", ")}}); err != nil {
		return api.Account{}, err
	}
	return b.Account(c.Caller, id)
}

func slipAddress(c *route.Call, _ route.None) (SlipAddress, error) {
	u, err := url.Parse(strings.TrimSpace(c.Query("origin")))
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return SlipAddress{}, errs.Wrong("origin", "bad_address", "请写完整的地址，如 https://192.168.1.10:8443",
			"Write the whole address, such as https://192.168.1.10:8443.")
	}
	origin := u.Scheme + "://" + u.Host
	out := SlipAddress{Console: origin + "/app", Phone: origin + "/m"}
	out.QR, err = printing.QR(out.Phone)
	return out, err
}
