package callout

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// Gateway is stored as JSON: a name here stays.
//
// A way has one of two forms, in requests and answers too: a provider, or the plain form, which is an address and a
// template with the account below.
type Gateway struct {
	SMS     GatewayWay       `json:"sms"`
	Voice   GatewayWay       `json:"voice"`
	Group   *GatewayProvider `json:"group,omitempty"`
	User    string           `json:"user,omitempty" maxLength:"100"`
	Secret  string           `json:"secret,omitempty" maxLength:"400"`  // never shown; empty keeps it while the servers stay
	From    string           `json:"from,omitempty" maxLength:"100"`    // of mails
	Success string           `json:"success,omitempty" maxLength:"100"` // stands in the answer of a gateway that always says 200
	Replies bool             `json:"replies,omitempty"`                 // it brings back what people reply
	Root    string           `json:"root,omitempty" maxLength:"5000"`   // PEM that vouches for it
	// HasSecret says in an answer that Secret is stored. It is ignored in a request.
	HasSecret bool `json:"has_secret,omitempty"`
}

// GatewayWay is where messages or calls go; without an address or a provider there are none.
type GatewayWay struct {
	Address  string           `json:"address,omitempty" maxLength:"400"`   // http, https, smtp or smtps
	Template string           `json:"template,omitempty" maxLength:"1000"` // the body that is posted, or the mailbox
	Provider *GatewayProvider `json:"provider,omitempty"`
}

func (g *Gateway) way(name string) *GatewayWay {
	if name == muster.Voice {
		return &g.Voice
	}
	return &g.SMS
}

// provider returns that of a way in either form, or nil.
func (g Gateway) provider(name string) *GatewayProvider {
	if name == wayGroup {
		return g.Group
	}
	w := g.way(name)
	if w.Provider != nil || w.Address == "" {
		return w.Provider
	}
	p := &GatewayProvider{Preset: presetPost, Address: w.Address, Template: w.Template, Account: g.User, Secret: g.Secret, From: g.From,
		Success: g.Success}
	if strings.HasPrefix(p.server(), "smtp") {
		p.Preset = presetMail
	}
	return p
}

// ways are those to one person's telephone.
func (g Gateway) ways() []string {
	return slices.DeleteFunc(slices.Clone(smsAndVoice), func(name string) bool { return g.provider(name) == nil })
}

// carriesText reports whether the first way to a telephone sends the whole text. Who answers that gets no other.
func (g Gateway) carriesText() bool {
	return len(g.ways()) > 0 && g.provider(g.ways()[0]).carriesText()
}

// allWays also has the group.
func (g Gateway) allWays() []string {
	if g.Group == nil {
		return g.ways()
	}
	return append(g.ways(), wayGroup)
}

func (g Gateway) servers() (servers []string) {
	for _, name := range g.ways() {
		servers = append(servers, g.provider(name).server())
	}
	return servers
}

// plainServers are those that get the shared secret.
func (g Gateway) plainServers() []string {
	g.SMS.Provider, g.Voice.Provider = nil, nil
	return g.servers()
}

// keepSecrets carries the stored secrets over. The shared one stays while it goes only to servers that had it. If the
// gateway moves to other servers altogether, it ends. A mix of both needs it typed again.
func (g *Gateway) keepSecrets(was Gateway) error {
	for _, name := range g.allWays() {
		if name != wayGroup && g.way(name).Provider == nil {
			continue
		}
		p, old := g.provider(name), was.provider(name)
		p.tidy()
		p.keepSecrets(old)
		if name != wayGroup && p.Account != "" && p.Secret == "" && old != nil && old.Preset == p.Preset && old.Secret != "" {
			return errs.Wrong(name+"/provider/secret", "required", retypeSecret.ZH, retypeSecret.EN)
		}
	}
	if g.HasSecret = false; g.Secret != "" || was.Secret == "" {
		return nil
	}
	known := 0
	for _, server := range g.plainServers() {
		if slices.Contains(was.plainServers(), server) {
			known++
		}
	}
	if known > 0 && known < len(g.plainServers()) {
		return errs.Wrong("secret", "required", "新地址是另一台服务器，请重新填写密钥；短信和语音共用这一个",
			"The new address is another server. Type the secret again; messages and calls share it.")
	}
	if known > 0 {
		g.Secret = was.Secret
	}
	return nil
}

// fitsPlainForm reports whether a provider needs nothing but an address and the four basic placeholders.
func (p GatewayProvider) fitsPlainForm() bool {
	newer := func(found string) bool { return !slices.Contains([]string{"{id}", "{way}", "{to}", "{text}"}, found) }
	return (p.Preset == presetPost || p.Preset == presetMail) && !placeholder.MatchString(p.Address) &&
		!slices.ContainsFunc(placeholder.FindAllString(p.Template, -1), newer)
}

// stored gives each way the plain form if that can hold it, which is where programs of the API read it.
func (g Gateway) stored() Gateway {
	out, shared := Gateway{Group: g.Group, Replies: g.Replies, Root: g.Root}, false
	for _, name := range g.ways() {
		p := g.provider(name)
		sameAccount := p.Account == out.User && p.Secret == out.Secret && p.From == out.From && p.Success == out.Success
		if !p.fitsPlainForm() || shared && !sameAccount {
			out.way(name).Provider = p
			continue
		}
		*out.way(name), shared = GatewayWay{Address: p.Address, Template: p.Template}, true
		out.User, out.Secret, out.From, out.Success = p.Account, p.Secret, p.From, p.Success
	}
	return out
}

// shown is the gateway without its secrets.
func (g Gateway) shown() Gateway {
	g.HasSecret, g.Secret = g.Secret != "", ""
	g.SMS.Provider, g.Voice.Provider, g.Group = g.SMS.Provider.shown(), g.Voice.Provider.shown(), g.Group.shown()
	return g
}
