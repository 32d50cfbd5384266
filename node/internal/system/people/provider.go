package people

import (
	"cmp"
	"context"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/tlstrust"
)

var (
	errProviderAway = &route.TurnedAway{Status: http.StatusBadGateway, Code: "away", ZH: "连不上统一登录", EN: "The provider does not answer."}
	errNotVouched   = &route.TurnedAway{Status: http.StatusUnauthorized, Code: "refused", ZH: "统一登录没有通过", EN: "The provider did not vouch."}
	errNoAccount    = &route.TurnedAway{Status: http.StatusForbidden, Code: "no_account", ZH: "本机没有这个账号", EN: "There is no such account."}
)

// ProviderName is "" where people cannot sign in by OpenID Connect.
func (b *People) ProviderName() (string, error) {
	w, err := b.ways()
	if w.Issuer == "" {
		return "", err
	}
	return w.Provider, err
}

// provider asks it anew each time: people sign in once a day.
func (w *SignInWays) provider(ctx context.Context, d dial.Dialer) (context.Context, *oidc.Provider, error) {
	ctx = oidc.ClientContext(ctx, d.Client(dial.SignIn, tlstrust.Pasted{PEM: w.Root}, serverAnswers))
	p, err := oidc.NewProvider(ctx, w.Issuer)
	return ctx, p, err
}

// flow is one browser's way there and back.
type flow struct {
	oauth2.Config
	ctx                    context.Context
	provider               *oidc.Provider
	ways                   SignInWays
	state, nonce, verifier string
}

// flowOf derives all from the secret that the browser keeps, so that the box keeps nothing.
func (b *People) flowOf(ctx context.Context, back, secret string) (*flow, error) {
	w, err := b.ways()
	if err != nil || w.Issuer == "" {
		return nil, cmp.Or[error](err, errProviderAway)
	}
	ctx, p, err := w.provider(ctx, b.Ledger.Dialer())
	if err != nil {
		b.Ledger.Log.Warn("the OpenID provider does not answer", "err", err)
		return nil, errProviderAway
	}
	derive := func(purpose string) string {
		return base64.RawURLEncoding.EncodeToString(seal.MAC(seal.Derive(b.Ledger.ID.BoxKey(), "oidc"), []byte(purpose), []byte(secret)))
	}
	config := oauth2.Config{ClientID: w.Client, ClientSecret: w.ClientSecret, Endpoint: p.Endpoint(), RedirectURL: back,
		Scopes: w.scopes()}
	return &flow{config, ctx, p, w, derive("state"), derive("nonce"), derive("verifier")}, nil
}

// askedWithin is how long before its token a provider may have asked who somebody is: time for a page
// of consent. Both times are the provider's, so the box's clock does not matter.
const askedWithin = 2 * time.Minute

// ProviderAddress is where a browser signs in, to come back to back. The provider is to ask every time:
// its own session outlives a lock or a sign-out here, and desks are shared.
func (b *People) ProviderAddress(ctx context.Context, back, secret string) (string, error) {
	f, err := b.flowOf(ctx, back, secret)
	if err != nil {
		return "", err
	}
	return f.AuthCodeURL(f.state, oidc.Nonce(f.nonce), oauth2.S256ChallengeOption(f.verifier),
		oauth2.SetAuthURLParam("prompt", "login"), oauth2.SetAuthURLParam("max_age", "0")), nil
}

// SignInByProvider opens a session for whom the provider vouches.
func (b *People) SignInByProvider(ctx context.Context, back, secret, state, code string, from Origin) (*Session, error) {
	if secret == "" || code == "" {
		return nil, errNotVouched
	}
	f, err := b.flowOf(ctx, back, secret)
	if err != nil {
		return nil, err
	}
	if subtle.ConstantTimeCompare([]byte(state), []byte(f.state)) != 1 {
		return nil, errNotVouched
	}
	name, err := f.name(code)
	if err != nil {
		b.Ledger.Log.Warn("the OpenID provider did not vouch", "err", err)
		return nil, errNotVouched
	}
	p := b.Ledger.Policy.Load()
	acc := p.SignsIn(name)
	if !b.vouchable(acc) {
		failed := audit.Entry{Action: "sign_in", Result: "failed", Address: from.Address, Details: map[string]string{"by": wayProvider}}
		return nil, errors.Join(errNoAccount, b.Ledger.AuditSystem(failed))
	}
	if err := b.mayEnter(p, acc); err != nil {
		return nil, err
	}
	return b.vouchedFor(ctx, acc, name, from)
}

// name is the user name that the provider gives for a code.
func (f *flow) name(code string) (string, error) {
	token, err := f.Exchange(f.ctx, code, oauth2.VerifierOption(f.verifier))
	if err != nil {
		return "", err
	}
	raw, _ := token.Extra("id_token").(string)
	id, err := f.provider.VerifierContext(f.ctx, &oidc.Config{ClientID: f.ClientID}).Verify(f.ctx, raw)
	if err != nil {
		return "", err
	}
	if id.Nonce != f.nonce {
		return "", errors.New("the token is of another sign-in")
	}
	if err := askedAnew(id); err != nil {
		return "", err
	}
	var given claims
	if err := id.Claims(&given); err != nil {
		return "", err
	}
	if given.text(f.ways.claim()) == "" { // providers may keep a profile out of the token
		info, err := f.provider.UserInfo(f.ctx, oauth2.StaticTokenSource(token))
		if err != nil {
			return "", fmt.Errorf("the token lacks the claim %q, and the provider's user info failed: %w", f.ways.claim(), err)
		}
		if info.Subject != id.Subject {
			return "", errors.New("the user info is of another person than the token")
		}
		if err := info.Claims(&given); err != nil {
			return "", err
		}
	}
	return f.ways.usernameIn(given)
}

// askedAnew refuses a token that rests on an earlier sign-in at the provider. Who is sent max_age must
// answer with auth_time (OpenID Connect Core 3.1.2.1).
func askedAnew(id *oidc.IDToken) error {
	var claims struct {
		AuthTime float64 `json:"auth_time"`
	}
	if err := id.Claims(&claims); err != nil {
		return err
	}
	if claims.AuthTime == 0 || id.IssuedAt.IsZero() {
		return errors.New("the token lacks auth_time or iat, so nobody knows when the provider asked")
	}
	if age := id.IssuedAt.Sub(time.Unix(int64(claims.AuthTime), 0)); age > askedWithin {
		return fmt.Errorf("the provider did not ask again: its sign-in is %s old", age)
	}
	return nil
}
