package callout

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"net/mail"
	"net/url"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/muster"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

const kindGateway = "gateway"

// Gateway is stored as JSON: a name here stays.
type Gateway struct {
	SMS     GatewayWay `json:"sms"`
	Voice   GatewayWay `json:"voice"`
	User    string     `json:"user,omitempty" maxLength:"100"`
	Secret  string     `json:"secret,omitempty" maxLength:"400"`  // never shown; empty keeps it while the servers stay
	From    string     `json:"from,omitempty" maxLength:"100"`    // of mails
	Success string     `json:"success,omitempty" maxLength:"100"` // stands in the answer of a gateway that always says 200
	Replies bool       `json:"replies,omitempty"`                 // it brings back what people reply
	Root    string     `json:"root,omitempty" maxLength:"5000"`   // PEM that vouches for it
}

// GatewayWay is where messages or calls go; without an address there are none.
type GatewayWay struct {
	Address  string `json:"address,omitempty" maxLength:"400"`   // http, https, smtp or smtps
	Template string `json:"template,omitempty" maxLength:"1000"` // the body that is posted, or the mailbox
}

// GatewayTrial is a message to try it with.
type GatewayTrial struct {
	Way   string `json:"way" required:"true" enum:"sms,voice"`
	Phone string `json:"phone" required:"true" maxLength:"30"`
}

func (g Gateway) way(name string) GatewayWay {
	if name == muster.Voice {
		return g.Voice
	}
	return g.SMS
}

func (g Gateway) ways() []string {
	return slices.DeleteFunc([]string{muster.SMS, muster.Voice}, func(name string) bool { return g.way(name).Address == "" })
}

func (g Gateway) carrier(name string) Carrier {
	w := g.way(name)
	if at, err := url.Parse(w.Address); err == nil && strings.HasPrefix(at.Scheme, "smtp") {
		return mailer{at, w.Template, g}
	}
	return poster{w.Address, strings.ReplaceAll(w.Template, "\r", ""), g}
}

func (g Gateway) trust(server string) *tls.Config {
	config := &tls.Config{ServerName: server, MinVersion: tls.VersionTLS12}
	if g.Root != "" {
		config.RootCAs = x509.NewCertPool()
		config.RootCAs.AppendCertsFromPEM([]byte(g.Root))
	}
	return config
}

func (g Gateway) check() error {
	var wrong errs.InputError
	unless := func(well bool, path, zh, en string) {
		if !well {
			wrong.Add(path, "invalid", zh, en)
		}
	}
	unless(g.Root == "" || x509.NewCertPool().AppendCertsFromPEM([]byte(g.Root)), "root", "这不是 PEM 格式的证书", "This is no certificate in PEM.")
	for _, name := range g.ways() {
		w := g.way(name)
		at, err := url.Parse(w.Address)
		unless(err == nil && at.Host != "" && at.User == nil && slices.Contains([]string{"http", "https", "smtp", "smtps"}, at.Scheme),
			name+"/address", "地址应以 https://、http://、smtp:// 或 smtps:// 开头，不含密码",
			"The address begins with https://, http://, smtp:// or smtps://, and holds no password.")
		if _, byMail := g.carrier(name).(mailer); byMail {
			unless(strings.Contains(w.Template, "{to}") && isMailbox(strings.ReplaceAll(w.Template, "{to}", "1")), name+"/template",
				"请写收件地址，如 {to}@sms.example", "Write the mailbox, such as {to}@sms.example.")
			unless(isMailbox(g.From), "from", "请写发件地址", "Write the sender's address.")
			continue
		}
		unless(w.Template == "" || strings.Contains(w.Template, "{to}") && strings.Contains(w.Template, "{text}"), name+"/template",
			"请用 {to} 和 {text} 标出号码和内容的位置", "Mark the places of number and words with {to} and {text}.")
	}
	return wrong.OrNil()
}

// keepSecret carries the stored secret over while it goes only to servers that had it. If the
// gateway moves to other servers altogether, the secret ends. A mix of both needs it typed again.
func (g *Gateway) keepSecret(was Gateway) error {
	if g.Secret != "" || was.Secret == "" {
		return nil
	}
	known := 0
	for _, server := range g.servers() {
		if slices.Contains(was.servers(), server) {
			known++
		}
	}
	if known > 0 && known < len(g.servers()) {
		return errs.Wrong("secret", "required", "新地址是另一台服务器，请重新填写密钥；短信和语音共用这一个",
			"The new address is another server. Type the secret again; messages and calls share it.")
	}
	if known > 0 {
		g.Secret = was.Secret
	}
	return nil
}

func (g Gateway) servers() (servers []string) {
	for _, name := range g.ways() {
		if at, err := url.Parse(g.way(name).Address); err == nil {
			servers = append(servers, at.Scheme+"://"+at.Host)
		}
	}
	return servers
}

func isMailbox(s string) bool {
	a, err := mail.ParseAddress(s)
	return err == nil && a.Address == s
}

func (b *Callouts) gatewayRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/gateway", ID: "getGateway",
			Summary: "The gateway by which closed pages are reached"}, b.showGateway),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/gateway", ID: "putGateway", Repeat: route.Harmless,
			Summary: "Set it"}, b.putGateway),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/gateway/trial", ID: "tryGateway", Repeat: route.Answer,
			Summary: "Send a message or a call through it"}, b.tryGateway),
	}
}

func (b *Callouts) ownGateway(tenant string) (g Gateway, err error) {
	r, err := b.integrations.Find(integration.ID(kindGateway, tenant))
	if r == nil {
		return g, err
	}
	values, err := b.app.Records.Decrypt(r, "settings")
	return g, errors.Join(err, json.Unmarshal([]byte(cmp.Or(records.Text(values["settings"]), "{}")), &g))
}

func (b *Callouts) showGateway(c *route.Call, _ route.None) (Gateway, error) {
	g, err := b.ownGateway(b.app.Node.Policy().TenantOfCaller(c.Caller))
	g.Secret = ""
	return g, err
}

func (b *Callouts) putGateway(c *route.Call, in Gateway) (Gateway, error) {
	p := b.app.Node.Policy()
	if _, _, known := p.Kind(kindGateway); !known {
		return Gateway{}, errNewerRules
	}
	tenant := p.TenantOfCaller(c.Caller)
	was, err := b.ownGateway(tenant)
	if err = cmp.Or(err, in.check(), in.keepSecret(was)); err == nil {
		err = b.keepGateway(c.Context, tenant, in)
	}
	if err == nil {
		err = b.county.Saved(c.Context, tenant)
	}
	if err != nil {
		return Gateway{}, err
	}
	b.trouble.Store(nil)
	in.Secret = ""
	return in, b.app.Audit.Log(c.Caller.User, audit.Entry{Action: "set_gateway", Result: "ok", Address: c.Address()})
}

var errNewerRules = errs.Wrong("", "newer_rules", "请先在“县级联网”页启用新规则", "Bring the newer rules into force first, on the page County.")

func (b *Callouts) keepGateway(ctx context.Context, tenant string, g Gateway) error {
	text, err := json.Marshal(g)
	if err != nil {
		return err
	}
	id, in := integration.ID(kindGateway, tenant), matter.Input{Fields: map[string]any{"settings": string(text)}}
	step := "change"
	if len(g.ways()) == 0 {
		step = "end"
	}
	r, err := b.integrations.Find(id)
	if r != nil {
		_, err = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(tenant), id, step, "", in)
	} else if err == nil {
		_, err = b.app.Commands.CreateWith(ctx, b.app.Commands.SystemCaller(tenant), id, kindGateway, "", in, nil)
	}
	return err
}

func (b *Callouts) tryGateway(c *route.Call, in GatewayTrial) (route.None, error) {
	p := b.app.Node.Policy()
	tenant, phone := p.TenantOfCaller(c.Caller), domain.NormalPhone(in.Phone)
	g, err := b.gateway(tenant)
	switch {
	case err != nil:
		return route.None{}, err
	case b.app.Node.IsTrial():
		return route.None{}, errs.ErrTrial
	case !domain.ValidPhone(phone):
		fault := domain.PhoneFault(phone)
		return route.None{}, errs.Wrong("phone", "bad_phone", fault.ZH, fault.EN)
	case !slices.Contains(g.ways(), in.Way):
		return route.None{}, errs.Wrong("way", "no_address", "请先填写地址并保存", "Give its address and save it first.")
	}
	m := Message{ID: matter.NewRecordID().String(), Way: in.Way, To: phone, Text: "【" + p.Name(tenant) + "】这是一条测试，无需应答。"}
	if err := b.send(c.Context, g, m); err != nil {
		return route.None{}, errs.Wrong("", "not_sent", "没有发出："+err.Error(), "It did not leave: "+err.Error())
	}
	return route.None{}, nil
}
