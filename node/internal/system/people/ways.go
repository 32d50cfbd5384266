package people

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"embed"
	"encoding/json"
	"errors"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Another server may say who somebody is. What they may do is said by the account of the
// same name here, whose own password goes on working.

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const kindSignIn = "sign_in"

// Ways in.
const (
	wayOwn       = "own"
	wayDirectory = "ldap"
	wayProvider  = "oidc"
)

// SignInWays are stored as JSON: a name here stays.
type SignInWays struct {
	Provider     string `json:"provider,omitempty" maxLength:"20"` // on the button
	Issuer       string `json:"issuer,omitempty" maxLength:"400"`
	Client       string `json:"client,omitempty" maxLength:"200"`
	ClientSecret string `json:"client_secret,omitempty" maxLength:"400"` // never shown; empty keeps it
	Claim        string `json:"claim,omitempty" maxLength:"60"`          // that has the user name; preferred_username
	Directory    string `json:"directory,omitempty" maxLength:"200"`
	Entry        string `json:"entry,omitempty" maxLength:"400"` // a person's, with {name}
	Root         string `json:"root,omitempty" maxLength:"7000"` // PEM that vouches for both

	Domain string `json:"domain,omitempty" maxLength:"100"` // that is dropped from a claim such as name@domain

	// With a base, the directory is searched for the person, and Entry is empty.
	Base           string `json:"base,omitempty" maxLength:"200"`
	Filter         string `json:"filter,omitempty" maxLength:"300"`          // with {name}
	Reader         string `json:"reader,omitempty" maxLength:"200"`          // the account that searches; none: anonymous
	ReaderPassword string `json:"reader_password,omitempty" maxLength:"120"` // never shown; empty keeps it
}

func (b *People) wayRoutes() []route.Route {
	security := route.Right{Permission: "accounts", Who: []string{domain.RoleSecurityAdmin}}
	ways := &route.State{Version: func(*route.Call) (string, error) { return b.Lookup.VersionOf(b.waysID()) }}
	return []route.Route{
		route.New(route.Route{Right: security, Method: route.Get, Path: "/sign-in", ID: "getSignInWays",
			State: ways, Summary: "The OpenID provider and the directory by which people may sign in"}, b.showWays),
		route.New(route.Route{Right: security, Method: route.Put, Path: "/sign-in", ID: "putSignInWays", Repeat: route.Harmless,
			State: ways, Summary: "Set them; both are tried first"}, b.putWays),
		route.New(route.Route{Right: security, Method: route.Post, Path: "/sign-in/trial", ID: "trySignIn", Repeat: route.Harmless,
			Summary: "Try a person against a directory, without saving or signing in"}, b.tryDirectory),
	}
}

func (b *People) waysID() envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/sign-in/1\x00" + b.Ledger.Organisation()))
	return envelope.RecordID(sum[:16])
}

func (b *People) ownWays() (w SignInWays, err error) {
	if b.Ledger.IsTrial() {
		return w, nil
	}
	r, err := b.Ledger.Record(b.waysID())
	if errors.Is(err, errs.ErrNotFound) {
		return w, nil
	}
	if err != nil {
		return w, err
	}
	values, err := b.Lookup.PlainValues(r, "settings")
	return w, errors.Join(err, json.Unmarshal([]byte(cmp.Or(records.Text(values["settings"]), "{}")), &w))
}

func (b *People) showWays(*route.Call, route.None) (SignInWays, error) {
	w, err := b.ownWays()
	w.ClientSecret, w.ReaderPassword = "", ""
	return w, err
}

// prepareWays tidies and checks what an administrator sent. A secret that was left empty is kept, but only for the
// server that it was given for.
func (b *People) prepareWays(c *route.Call, in *SignInWays) error {
	p := b.Ledger.Policy.Load()
	if p.HomeOf(c.Caller, b.Ledger.Organisation()) != b.Ledger.Organisation() {
		return errs.ErrForbidden // a guest's
	}
	in.tidy()
	// A box of level 2 that stands in would bind with the empty Entry, which some servers accept with any password.
	if in.Base != "" && !p.HasLevel(domain.LevelFacts) {
		return policy.ErrNewerRules()
	}
	if err := b.Ledger.Dialer().Refusal(); err != nil {
		return err
	}
	was, err := b.ownWays()
	if in.ClientSecret == "" && in.Issuer == was.Issuer {
		in.ClientSecret = was.ClientSecret
	}
	if in.ReaderPassword == "" && in.Directory == was.Directory && in.Reader == was.Reader {
		in.ReaderPassword = was.ReaderPassword
	}
	return cmp.Or(err, in.check())
}

func (w *SignInWays) tidy() {
	for _, text := range []*string{&w.Issuer, &w.Client, &w.Claim, &w.Directory, &w.Entry, &w.Base, &w.Filter, &w.Reader} {
		*text = strings.TrimSpace(*text)
	}
	w.Domain = strings.TrimPrefix(plainName(w.Domain), "@")
	if w.Directory == "" || w.Base == "" {
		w.Base, w.Filter, w.Reader = "", "", ""
	} else {
		w.Entry = ""
	}
	if w.Reader == "" {
		w.ReaderPassword = ""
	}
	if w.Filter != "" && !strings.HasPrefix(w.Filter, "(") {
		w.Filter = "(" + w.Filter + ")"
	}
}

func (b *People) putWays(c *route.Call, in SignInWays) (SignInWays, error) {
	err := b.prepareWays(c, &in)
	if err == nil {
		err = in.try(c.Context, b.Ledger.Dialer())
	}
	if err == nil {
		err = b.keepWays(c.Context, in)
	}
	if err == nil {
		err = b.countySignIn.Saved(c.Context, b.Ledger.Organisation())
	}
	if err != nil {
		return SignInWays{}, err
	}
	in.ClientSecret, in.ReaderPassword = "", ""
	return in, b.Ledger.AuditCaller(c.Caller, audit.Entry{Action: "sign_in_ways", Result: "ok", Address: c.Address(),
		Details: map[string]string{"issuer": in.Issuer, "directory": in.Directory}})
}

func (b *People) keepWays(ctx context.Context, w SignInWays) error {
	text, err := json.Marshal(w)
	if err != nil {
		return err
	}
	b.directoryTrouble.Store(nil)
	in, step := matter.Input{Fields: map[string]any{"settings": string(text)}}, "change"
	if w.Issuer == "" && w.Directory == "" {
		step = "end"
	}
	if _, err = b.Ledger.Record(b.waysID()); errors.Is(err, errs.ErrNotFound) {
		_, err = b.Matters.CreateWith(ctx, b.Ledger.OwnCaller(), b.waysID(), kindSignIn, "", in, nil)
	} else if err == nil {
		_, err = b.Matters.Step(ctx, b.Ledger.OwnCaller(), b.waysID(), step, "", in)
	}
	return err
}

func (w *SignInWays) check() error {
	var wrong errs.InputError
	unless := func(well bool, path, zh, en string) {
		if !well {
			wrong.Add(path, "invalid", zh, en)
		}
	}
	unless(w.Root == "" || x509.NewCertPool().AppendCertsFromPEM([]byte(w.Root)), "root", "这不是 PEM 格式的证书", "This is no certificate in PEM.")
	if w.Issuer != "" {
		at, err := url.Parse(w.Issuer)
		unless(err == nil && (at.Scheme == "https" || at.Scheme == "http" && onThisMachine(at)), "issuer",
			"地址应以 https:// 开头", "The address begins with https://.")
		unless(w.Client != "", "client", "请填写", "This is required.")
		unless(w.Provider != "", "provider", "请填写", "This is required.")
		unless(w.Claim != "email" || w.Domain != "", "domain", "用邮箱登录时，请填写本单位邮箱 @ 后面的域名",
			"To sign in by e-mail address, give the domain that follows the @.")
	}
	if w.Directory != "" {
		w.checkDirectory(unless)
	}
	return wrong.OrNil()
}

func onThisMachine(at *url.URL) bool {
	ip, err := netip.ParseAddr(at.Hostname())
	return err == nil && ip.IsLoopback()
}

// try finds a slip while whoever made it is still there.
func (w *SignInWays) try(ctx context.Context, d dial.Dialer) error {
	if w.Issuer != "" {
		if _, _, err := w.provider(ctx, d); err != nil {
			return errs.Wrong("issuer", "unreachable", "连不上："+err.Error(), "It does not answer: "+err.Error())
		}
	}
	if w.Directory != "" {
		if fault := w.withDirectory(ctx, d, directory.probe); fault != nil {
			return fault.asInput()
		}
	}
	return nil
}

// vouchable: administrators and the emergency account have their own passwords alone, so that
// whoever runs another server does not run the box.
func (b *People) vouchable(acc *policy.Account) bool {
	return acc != nil && acc.HasLogin() && acc.Tenant == b.Ledger.Organisation() && acc.Username != records.BreakGlassUser &&
		!slices.ContainsFunc(domain.AdminRoles(), func(role string) bool { return policy.HasRole(acc.Grants, role) })
}
