package callout

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/tlstrust"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const patience = 10 * time.Second // with a gateway, for one message

// Message goes to one telephone, or to the group.
type Message struct {
	ID   string // the same when it is sent again
	Way  string
	To   string
	Text messageText

	Mentions   []string // the telephones that a post to the group calls on
	ForCitizen bool     // it takes the citizens' template
	IsReminder bool     // it takes the template for red cards
	Share      string   // under which a routine text is counted instead of its way
	At         time.Time
	// These fill the variables of a template.
	Organisation, Village, Reason, DutyPhone messageText
}

// carrier sends one message through one provider.
type carrier struct {
	GatewayProvider
	dialer dial.Dialer
	root   string // PEM that vouches for the provider
	slot   string // of the SIM card, in a gateway that has several
}

// notSent says why a message did not leave, or why nobody knows whether it did.
type notSent struct {
	advice domain.Text // what it means; empty if the box does not know
	detail string      // the provider's words, or the network's
}

func (e *notSent) Error() string { return e.text().EN }

func (e *notSent) text() domain.Text {
	if e.advice.ZH == "" {
		return domain.Text{ZH: e.detail, EN: e.detail}
	}
	return domain.Text{ZH: e.advice.ZH + "（" + e.detail + "）", EN: e.advice.EN + " (" + e.detail + ")"}
}

// taken is the answer of a provider that took a message.
type taken struct{ answer, reference string }

// send returns the provider's answer. Neither that nor the error holds a telephone number or a secret.
func (c carrier) send(ctx context.Context, m Message) (taken, *notSent) {
	kind, known := presets[c.Preset]
	if !known { // The county's box may run a later release.
		return taken{}, &notSent{domain.Text{ZH: "本机还不支持这种发送方式，请升级", EN: "this box needs an upgrade to send that way"}, c.Preset}
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var written atomic.Bool
	answer, err := kind.send(c, httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{WroteHeaders: func() { written.Store(true) }}), m)
	switch {
	case err == nil && kind.reference != nil:
		return taken{c.masked(answer), kind.reference(answer)}, nil
	case err == nil:
		return taken{answer: c.masked(answer)}, nil
	case written.Load() && !errors.As(err, new(*notSent)):
		err = &notSent{noAnswer, err.Error()}
	}
	return taken{}, c.failure(err)
}

// receipt asks a provider that gives receipts what became of a message.
func (c carrier) receipt(ctx context.Context, a awaitedReceipt, now time.Time) (receipt, *notSent) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	said, err := presets[c.Preset].receipt(c, ctx, a, now)
	if err != nil {
		return receipt{}, c.failure(err)
	}
	said.code = integration.Plain(c.masked(said.code), 40)
	return said, nil
}

func (c carrier) failure(err error) *notSent {
	var failed *notSent
	if !errors.As(err, &failed) {
		failed = &notSent{adviceOn(err), err.Error()}
	}
	return &notSent{failed.advice, c.masked(failed.detail)}
}

func adviceOn(err error) domain.Text {
	var certificate *tls.CertificateVerificationError
	var network net.Error
	switch {
	case errors.As(err, &certificate):
		return domain.Text{ZH: "对方的证书不可信，请填写它的根证书", EN: "its certificate is not trusted; enter its root certificate"}
	case errors.As(err, &network):
		return noLine
	}
	return domain.Text{}
}

var longNumber = regexp.MustCompile(`\d{7,}`)

const longestAnswer = 300 // characters that are shown

// masked returns a provider's words on one line, without telephone numbers and secrets.
func (c carrier) masked(said string) string {
	for _, secret := range []string{c.Secret, c.Token} {
		if secret == "" {
			continue
		}
		for _, form := range []string{secret, url.QueryEscape(secret), inAddress(secret), inJSON(secret), inXML(secret)} {
			said = strings.ReplaceAll(said, form, "***")
		}
	}
	return integration.Plain(longNumber.ReplaceAllString(strings.Join(strings.Fields(said), " "), "***"), longestAnswer)
}

// trust keeps the root of a gateway in the house from shutting out a cloud.
func (c carrier) trust() tlstrust.Pasted {
	return tlstrust.Pasted{PEM: c.root, AlsoPublic: c.Preset == presetAliyun || c.Token != ""}
}

// httpAnswer is what a provider said to a request.
type httpAnswer struct {
	status int
	body   string
}

func (a httpAnswer) String() string {
	return strings.TrimSpace(fmt.Sprintf("HTTP %d %s", a.status, a.body))
}

// verdict ends a send. The status must be 2xx, and taken says whether the body reports success.
func (a httpAnswer) verdict(taken bool, advice domain.Text) (string, error) {
	if taken && a.status/100 == 2 {
		return a.String(), nil
	}
	if advice.ZH == "" {
		advice = statusAdvice[a.status]
	}
	return "", &notSent{advice, a.String()}
}

var statusAdvice = map[int]domain.Text{
	http.StatusUnauthorized: wrongAccount, http.StatusForbidden: wrongAccount, http.StatusTooManyRequests: tooOften,
	http.StatusGatewayTimeout: noAnswer,
}

// Advice that several providers share.
var (
	wrongAccount = domain.Text{ZH: "账号或密码不对，或没有权限", EN: "the account or its password is wrong, or it lacks the right"}
	wrongSign    = domain.Text{ZH: "短信签名不对，或还没有通过审核", EN: "the sender's signature is wrong or not approved"}
	tooOften     = domain.Text{ZH: "发得太频繁，对方暂时不收", EN: "it takes no more for now, because too much was sent"}
)

// exchange makes one request. It uses no proxy and follows no redirect, which would carry the secret elsewhere.
func (c carrier) exchange(ctx context.Context, method, address string, header http.Header, body string) (httpAnswer, error) {
	request, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(body))
	if err != nil {
		return httpAnswer{}, err
	}
	request.Header = header
	answer, err := c.dialer.Transport(dial.Gateway, c.trust()).RoundTrip(request)
	if err != nil {
		return httpAnswer{}, err
	}
	defer answer.Body.Close()
	said, err := io.ReadAll(io.LimitReader(answer.Body, 1<<16))
	if err != nil {
		return httpAnswer{}, err
	}
	// Older gateways answer in GBK. The message has gone whatever the answer's encoding is, so a damaged one is still read.
	text, _ := charset.Text(said)
	return httpAnswer{answer.StatusCode, cmp.Or(text, string(said))}, nil
}

func jsonHeader() http.Header {
	return http.Header{"Content-Type": {"application/json; charset=utf-8"}}
}

func digit(r rune) rune {
	if r < '0' || r > '9' {
		return -1
	}
	return r
}
