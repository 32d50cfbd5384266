package people

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A tenant's rules are a second record of the kind sign_in.

// extraFoundingRules, in box.json, holds what the wizard chose until that record is written.
const extraFoundingRules = "sign_in_rules"

const shortestAge, longestAge = 30, 730 // days

// SignInRules are stored as JSON: a name here stays.
type SignInRules struct {
	SecondFactor []string `json:"second_factor" required:"true" maxItems:"20"` // the roles that must have one
	PasswordDays int      `json:"password_days" required:"true"`               // after which a password must be changed; 0: never
}

// asksFactorOf holds for a sole administrator whatever the rules say, since they set the rules themselves.
func (r SignInRules) asksFactorOf(acc *policy.Account) bool {
	return domain.IsSoleAdmin(acc.Grants) ||
		slices.ContainsFunc(r.SecondFactor, func(role string) bool { return policy.HasRole(acc.Grants, role) })
}

func (b *People) ruleRoutes() []route.Route {
	rules := &route.State{Version: func(c *route.Call) (string, error) {
		return b.Lookup.VersionOf(rulesID(b.Ledger.Policy.Load().TenantOfCaller(c.Caller)))
	}}
	return []route.Route{
		route.New(route.Route{Right: managers, Method: route.Get, Path: "/sign-in/rules", ID: "getSignInRules",
			State: rules, Summary: "Which roles need a second factor, and how long a password lasts"},
			func(c *route.Call, _ route.None) (SignInRules, error) {
				return b.rulesOf(b.Ledger.Policy.Load().TenantOfCaller(c.Caller))
			}),
		route.New(route.Route{Right: managers, Method: route.Put, Path: "/sign-in/rules", ID: "putSignInRules", Repeat: route.Harmless,
			State: rules, Summary: "Set them; they hold from each person's next sign-in"}, b.putRules),
	}
}

func rulesID(tenant string) envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/sign-in-rules/1\x00" + tenant))
	return envelope.RecordID(sum[:16])
}

func (b *People) rulesOf(tenant string) (SignInRules, error) {
	rules := SignInRules{SecondFactor: []string{}}
	founding := b.Ledger.ID.Extra(extraFoundingRules) // Reading in the direction of the move cannot miss them.
	r, err := b.Ledger.Record(rulesID(tenant))
	switch {
	case err == nil:
		err = b.openJSON(r, "settings", &rules)
	case !errors.Is(err, errs.ErrNotFound):
	case founding != "" && tenant == b.Ledger.Organisation():
		err = json.Unmarshal([]byte(founding), &rules)
	default:
		err = nil
	}
	return rules, err
}

func (b *People) putRules(c *route.Call, in SignInRules) (SignInRules, error) {
	in.SecondFactor = append([]string{}, slices.Compact(slices.Sorted(slices.Values(in.SecondFactor)))...)
	p := b.Ledger.Policy.Load()
	if slices.ContainsFunc(in.SecondFactor, func(role string) bool { return !slices.Contains(domain.Roles(), role) }) {
		return in, errs.Wrong("second_factor", "unknown_role", "没有这个角色", "There is no such role.")
	}
	if in.PasswordDays != 0 && (in.PasswordDays < shortestAge || in.PasswordDays > longestAge) {
		return in, errs.Wrong("password_days", "invalid", "密码有效期为 30 到 730 天，不限期则不填",
			"A password lasts 30 to 730 days. Leave it empty for no limit.")
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	if err := b.keepRules(c.Context, p.TenantOfCaller(c.Caller), in); err != nil {
		return in, err
	}
	details := map[string]string{"factor_roles": "none", "password_days": strconv.Itoa(in.PasswordDays)}
	if len(in.SecondFactor) > 0 {
		details["factor_roles"] = strings.Join(in.SecondFactor, ",")
	}
	return in, b.Ledger.AuditCaller(c.Caller, audit.Entry{Action: "sign_in_rules", Result: "ok", Details: details})
}

func (b *People) keepRules(ctx context.Context, tenant string, rules SignInRules) error {
	text, err := json.Marshal(rules)
	if err != nil {
		return err
	}
	in := matter.Input{Fields: map[string]any{"settings": string(text)}}
	if _, err = b.Ledger.Record(rulesID(tenant)); errors.Is(err, errs.ErrNotFound) {
		_, err = b.Matters.CreateWith(ctx, b.Ledger.SystemCaller(tenant), rulesID(tenant), kindSignIn, "", in, nil)
	} else if err == nil {
		_, err = b.Matters.Step(ctx, b.Ledger.SystemCaller(tenant), rulesID(tenant), "change", "", in)
	}
	return err
}

// FoundRules notes, before the administrators exist, whether they need a second factor.
func (b *People) FoundRules(secondFactor bool) error {
	if !secondFactor && b.Ledger.ID.Extra(extraFoundingRules) == "" {
		return nil
	}
	var text []byte
	if secondFactor {
		var err error
		if text, err = json.Marshal(SignInRules{SecondFactor: domain.AdminRoles()}); err != nil {
			return err
		}
	}
	return b.Ledger.ID.SetExtra(map[string]string{extraFoundingRules: string(text)})
}

// storeFoundingRules moves the wizard's choice into the journal, from where a replacement box gets it too.
// Rules that the tenant has already are kept.
func (b *People) storeFoundingRules(ctx context.Context) error {
	if b.Ledger.ID.Extra(extraFoundingRules) == "" || b.Ledger.SetupNeeded() || !b.Ledger.HoldsSeat(b.Ledger.Organisation()) {
		return nil
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	rules, err := b.rulesOf(b.Ledger.Organisation())
	if err == nil {
		err = b.keepRules(ctx, b.Ledger.Organisation(), rules)
	}
	if err != nil {
		return err
	}
	return b.Ledger.ID.SetExtra(map[string]string{extraFoundingRules: ""})
}

// aged reports whether a password must be changed. A clock that is in doubt ends none.
func (b *People) aged(account *domain.Record, rules SignInRules) bool {
	now, quality := b.Ledger.Clock.Now()
	if rules.PasswordDays == 0 || quality == envelope.TimeUnknown || quality == envelope.TimeSuspect {
		return false
	}
	return now-records.PasswordSince(account) > int64(rules.PasswordDays)*(24*time.Hour).Milliseconds()
}

// PlaceWords are the words that names of places give to a guesser: each name without its rank, and that in pinyin.
func PlaceWords(names ...string) (words []string) {
	for _, name := range names {
		for _, rank := range []string{"街道", "镇", "乡", "县", "市", "区"} {
			name = strings.TrimSuffix(name, rank)
		}
		if spelled, _ := catalog.SpellName(name); len(spelled) >= 4 && !policy.Digits(name) {
			words = append(words, strings.ToLower(name), spelled)
		}
	}
	return words
}
