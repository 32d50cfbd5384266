package callout

import (
	"cmp"
	"context"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// GatewayProvider is who takes the messages of one way, and on which account. It is stored as JSON: a name here stays.
type GatewayProvider struct {
	Preset  string `json:"preset" required:"true" maxLength:"20"` // a key of presets; no enum, so that more can come
	Address string `json:"address,omitempty" maxLength:"400"`
	Account string `json:"account,omitempty" maxLength:"100"`
	Secret  string `json:"secret,omitempty" maxLength:"400"` // never shown; empty keeps it while preset and server stay
	Token   string `json:"token,omitempty" maxLength:"400"`  // of a robot; taken out of its address, and kept like the secret
	// HasSecret says in an answer that a secret is stored. It is ignored in a request.
	HasSecret bool `json:"has_secret,omitempty"`

	Template string `json:"template,omitempty" maxLength:"1000"` // the body that is posted, or the mailbox
	From     string `json:"from,omitempty" maxLength:"100"`      // of mails
	Success  string `json:"success,omitempty" maxLength:"100"`   // stands only in a good answer
	Slots    string `json:"slots,omitempty" maxLength:"100"`     // that hold a SIM card, such as "1,2"
	Company  string `json:"company,omitempty" maxLength:"100"`   // as 云MAS knows the customer
	Sign     string `json:"sign,omitempty" maxLength:"100"`      // the sender's registered signature, or its code
	Caller   string `json:"caller,omitempty" maxLength:"40"`     // the number that a voice call shows

	Callout  *GatewayTemplate `json:"callout,omitempty"`
	Citizen  *GatewayTemplate `json:"citizen,omitempty"`  // tells a citizen that there is an answer
	Reminder *GatewayTemplate `json:"reminder,omitempty"` // tells a handler of red cards
}

// GatewayTemplate is a text that the provider has approved.
type GatewayTemplate struct {
	Code      string            `json:"code" required:"true" maxLength:"60"`
	Text      string            `json:"text,omitempty" maxLength:"500"` // as it was approved, with variables such as ${name}
	Variables []GatewayVariable `json:"variables,omitempty" maxItems:"10"`
}

// GatewayVariable says what one variable of a template stands for.
type GatewayVariable struct {
	Name  string `json:"name,omitempty" maxLength:"40"` // 云MAS has no names, and goes by the order
	Means string `json:"means" required:"true" maxLength:"20"`
}

// wayGroup is the third way beside messages and calls: one post to a chat group for all who are called.
const wayGroup = "group"

// The presets that the code names. The names of all presets are stored.
const (
	presetPost     = "post"
	presetMail     = "mail"
	presetGet      = "get"
	presetYeastar  = "yeastar"
	presetMAS      = "mas"
	presetAliyun   = "aliyun"
	presetDingTalk = "dingtalk"
)

// preset is one kind of provider.
type preset struct {
	ways     []string
	send     func(carrier, context.Context, Message) (answer string, err error)
	signsIn  bool   // it needs an account and a secret
	tokenKey string // the parameter in a robot's address that is its secret
	pace     pace   // for each SIM card or robot; zero for no limit
	routine  pace   // of routine texts; zero for routinePace
	// A provider that gives receipts has these. reference finds its name for a message in the answer to sending it.
	reference func(answer string) string
	receipt   func(carrier, context.Context, awaitedReceipt, time.Time) (receipt, error)
}

var (
	onlySMS     = []string{muster.SMS}
	smsAndVoice = []string{muster.SMS, muster.Voice}
	onlyGroup   = []string{wayGroup}
	// Both robots take 20 posts a minute, and 钉钉 bars the sender of the 21st for ten minutes. This leaves room for others.
	robotPace = pace{15, time.Minute}
)

var presets = map[string]preset{
	presetYeastar:  {ways: onlySMS, send: yeastar.send, signsIn: true, pace: pace{1, 10 * time.Second}, routine: routineBySIM},
	"openvox":      {ways: onlySMS, send: openVox.send, signsIn: true, routine: routineBySIM},
	"kannel":       {ways: onlySMS, send: kannel.send, signsIn: true, routine: routineBySIM},
	presetMAS:      {ways: onlySMS, send: carrier.mas, signsIn: true},
	presetAliyun:   {ways: smsAndVoice, send: carrier.aliyun, signsIn: true, reference: aliyunReference, receipt: carrier.aliyunReceipt},
	presetGet:      {ways: smsAndVoice, send: carrier.get},
	presetPost:     {ways: smsAndVoice, send: carrier.post},
	presetMail:     {ways: smsAndVoice, send: carrier.mail},
	presetDingTalk: {ways: onlyGroup, send: carrier.dingTalk, tokenKey: "access_token", pace: robotPace},
	"wecom":        {ways: onlyGroup, send: carrier.weCom, tokenKey: "key", pace: robotPace},
}

// server is the address without its path and query, which may hold secrets.
func (p GatewayProvider) server() string {
	at, err := url.Parse(p.Address)
	if err != nil {
		return ""
	}
	return at.Scheme + "://" + at.Host
}

// holds reports whether the address or the body has a placeholder.
func (p GatewayProvider) holds(name string) bool {
	return strings.Contains(p.Address+" "+p.Template, name)
}

// slots are the SIM cards that take turns. Any other provider has one without a name.
func (p GatewayProvider) slots() []string {
	if p.Preset != presetYeastar {
		return []string{""}
	}
	if slots := strings.FieldsFunc(p.Slots, func(r rune) bool { return strings.ContainsRune(",，、 ", r) }); len(slots) > 0 {
		return slots
	}
	return []string{"1"}
}

func (p GatewayProvider) templateFor(m Message) *GatewayTemplate {
	if m.ForCitizen {
		return p.Citizen
	}
	if m.IsReminder {
		return p.Reminder
	}
	return p.Callout
}

// reminds is false for a provider that works by templates and has none for red cards. That for call-outs would send people running.
func (p GatewayProvider) reminds() bool { return p.Callout == nil || p.Reminder != nil }

// reachesCitizens is false for a provider that works by templates and has none for citizens.
func (p GatewayProvider) reachesCitizens() bool { return p.Callout == nil || p.Citizen != nil }

// carriesText reports whether a provider sends the box's whole text, and not only the variables of a template.
func (p GatewayProvider) carriesText() bool {
	if p.Callout != nil {
		return false
	}
	hasPattern := p.Preset == presetGet || p.Preset == presetPost && p.Template != ""
	return !hasPattern || p.holds("{text}")
}

const longestVariable = 35 // characters that Aliyun takes

// firstNumber finds a telephone number without its extension.
var firstNumber = regexp.MustCompile(`\d(?:[- ()]*\d){5}\d*(?:[- ]\d{4}\b)*`)

// values returns those of the variables, in their order.
func (t *GatewayTemplate) values(m Message) (values []string) {
	all := m.variables()
	all[meansDutyPhone] = cmp.Or(dialled(firstNumber.FindString(m.DutyPhone.String())), noDutyPhone) // It may take nothing but digits.
	for _, v := range t.Variables {
		values = append(values, integration.Plain(all[v.Means], longestVariable))
	}
	return values
}

// tidy removes the spaces that come with pasting, and moves a robot's token out of its address.
func (p *GatewayProvider) tidy() {
	for _, field := range []*string{&p.Address, &p.Account, &p.Company, &p.Sign, &p.Caller} {
		*field = strings.TrimSpace(*field)
	}
	p.HasSecret, p.Sign = false, strings.Trim(p.Sign, "【】")
	for _, t := range []*GatewayTemplate{p.Callout, p.Citizen, p.Reminder} {
		if t != nil {
			t.Code = strings.TrimSpace(t.Code)
		}
	}
	if p.Preset == presetAliyun || p.Preset == presetDingTalk { // Their secrets are generated, and hold no spaces.
		p.Secret = strings.TrimSpace(p.Secret)
	}
	if at, err := url.Parse(p.Address); err == nil && presets[p.Preset].tokenKey != "" && at.RawQuery != "" {
		p.Token, at.RawQuery = at.Query().Get(presets[p.Preset].tokenKey), ""
		p.Address = at.String()
	}
}

// keepSecrets carries the stored secrets over, but never to another server.
func (p *GatewayProvider) keepSecrets(was *GatewayProvider) {
	if was == nil || was.Preset != p.Preset || was.server() != p.server() {
		return
	}
	if p.Token == "" {
		p.Token = was.Token
	}
	if p.Secret == "" && p.Token == was.Token { // Another robot has another secret.
		p.Secret = was.Secret
	}
}

// shown is the provider without its secrets.
func (p *GatewayProvider) shown() *GatewayProvider {
	if p == nil {
		return nil
	}
	out := *p
	out.HasSecret, out.Secret, out.Token = p.Secret != "", "", ""
	return &out
}
