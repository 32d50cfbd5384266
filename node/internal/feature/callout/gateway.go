package callout

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

const (
	kindGateway     = "gateway"
	longestSettings = 10000 // characters in the kind's field
)

// GatewayTrial is a message to try it with.
type GatewayTrial struct {
	Way     string `json:"way" required:"true" enum:"sms,voice,group"`
	Phone   string `json:"phone,omitempty" maxLength:"30"` // a post to the group needs none
	Citizen bool   `json:"citizen,omitempty"`              // tries the citizens' template
}

// GatewayTried is a trial that the provider took. The answer to one that it refused is in the error.
type GatewayTried struct {
	Answer string `json:"answer"` // with long numbers and secrets masked
}

// GatewayTrials says how the last trial of each way stands.
type GatewayTrials struct {
	Items []MessageState `json:"items"`
}

func (b *Callouts) gatewayRoutes() []route.Route {
	gateway := &route.State{Version: func(c *route.Call) (string, error) {
		return b.app.Records.VersionOf(integration.ID(kindGateway, b.app.Node.Policy().TenantOfCaller(c.Caller)))
	}}
	return []route.Route{
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/gateway", ID: "getGateway",
			State: gateway, Summary: "The gateway by which closed pages are reached"}, b.showGateway),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/gateway", ID: "putGateway", Repeat: route.Harmless,
			State: gateway, Summary: "Set it"}, b.putGateway),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/gateway/trial", ID: "tryGateway", Repeat: route.Answer,
			Summary: "Send a message or a call through it"}, b.tryGateway),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/gateway/trial", ID: "listGatewayTrials",
			Summary: "What became of the last trial of each way"}, b.listTrials),
	}
}

func (b *Callouts) ownGateway(tenant string) (g Gateway, err error) {
	r, err := b.integrations.Find(integration.ID(kindGateway, tenant))
	if r == nil {
		return g, err
	}
	values, err := b.app.Records.Entry(r).Values("settings")
	return g, errors.Join(err, json.Unmarshal([]byte(cmp.Or(records.Text(values["settings"]), "{}")), &g))
}

func (b *Callouts) showGateway(c *route.Call, _ route.None) (Gateway, error) {
	g, err := b.ownGateway(b.app.Node.Policy().TenantOfCaller(c.Caller))
	return g.shown(), err
}

func (b *Callouts) putGateway(c *route.Call, in Gateway) (Gateway, error) {
	p := b.app.Node.Policy()
	tenant := p.TenantOfCaller(c.Caller)
	was, err := b.ownGateway(tenant)
	if err = cmp.Or(err, in.keepSecrets(was), in.check()); err != nil {
		return Gateway{}, err
	}
	in = in.stored()
	if err = b.keepGateway(c.Context, tenant, in); err == nil && !aboutGroupAlone(was, in) {
		err = b.county.Saved(c.Context, tenant)
	}
	if err != nil {
		return Gateway{}, err
	}
	b.troubles.Clear()
	return in.shown(), b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "set_gateway", Result: "ok", Address: c.Address()})
}

// aboutGroupAlone lets a township save its own group and go on sending through the county's gateway.
func aboutGroupAlone(was, now Gateway) bool {
	if was.Group == nil && now.Group == nil {
		return false
	}
	was.Group = now.Group
	return reflect.DeepEqual(was.stored(), now)
}

func (b *Callouts) keepGateway(ctx context.Context, tenant string, g Gateway) error {
	text, err := json.Marshal(g)
	if err != nil {
		return err
	}
	if utf8.RuneCount(text) > longestSettings {
		return errs.Wrong("", "too_long", "设置太长，请缩短根证书或模板", "The settings are too long. Shorten the root certificate or the templates.")
	}
	id, in := integration.ID(kindGateway, tenant), matter.Input{Fields: map[string]any{"settings": string(text)}}
	step := "change"
	if len(g.allWays()) == 0 {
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

func (b *Callouts) tryGateway(c *route.Call, in GatewayTrial) (out GatewayTried, err error) {
	if err := b.app.Dial.Refusal(); err != nil { // The attempt is stored before it is made.
		return out, err
	}
	tenant, phone := b.app.Node.Policy().TenantOfCaller(c.Caller), domain.NormalPhone(in.Phone)
	g, err := b.gatewayFor(tenant, in.Way)
	switch {
	case err != nil:
		return out, err
	case !domain.ValidPhone(phone) && (in.Way != wayGroup || phone != ""):
		fault := domain.PhoneFault(phone)
		return out, errs.Wrong("phone", "bad_phone", fault.ZH, fault.EN)
	case g.provider(in.Way) == nil:
		return out, errs.Wrong("way", "no_address", "请先填写地址并保存", "Give its address and save it first.")
	case in.Citizen && (in.Way != muster.SMS || g.provider(in.Way).Citizen == nil):
		return out, errs.Wrong("way", "no_template", "请先填写提醒群众的模板并保存", "Give the citizens' template and save it first.")
	}
	m := b.messageFrom(tenant)
	m.ID, m.Way, m.To, m.ForCitizen = matter.NewRecordID().String(), in.Way, phone, in.Citizen
	m.Text, m.Reason = m.signed(fixed("这是一条测试，无需应答。")), fixed("测试无需应答")
	if in.Way == wayGroup {
		m.Text = m.signed(fixed("这是紧急召集的测试，无需应答。")) // It holds the keyword that a robot may ask for.
		if phone != "" {
			m.Mentions = []string{dialled(phone)}
		}
	}
	through, ready := b.pacer.take(g, in.Way, b.integrations.Now())
	if !ready {
		return out, errs.Wrong("", "too_fast", "刚刚发过，对方不能收得这么快，请稍后再试", "The provider takes no more just now. Try again shortly.")
	}
	last, err := b.delivery(tenant, trialKey+in.Way)
	if err != nil {
		return out, err
	}
	tried, err := b.deliver(c.Context, tenant, trialKey+in.Way, last, through, m)
	if err == nil && tried.lost != nil {
		state, why := muster.StateNames[tried.State], tried.lost.text()
		err = errs.Wrong("", "not_sent", state.ZH+"："+why.ZH, "Trial: "+state.EN+"; "+why.EN)
	}
	return GatewayTried{tried.answer}, err
}

const trialKey = "trial/"

func (b *Callouts) listTrials(c *route.Call, _ route.None) (GatewayTrials, error) {
	out, tenant := GatewayTrials{Items: []MessageState{}}, b.app.Node.Policy().TenantOfCaller(c.Caller)
	g, err := b.gateway(tenant)
	for _, way := range g.allWays() {
		d, unread := b.delivery(tenant, trialKey+way)
		if err = cmp.Or(err, unread); d.N > 0 {
			out.Items = append(out.Items, d.shown(way, c.Caller.Lang))
		}
	}
	return out, err
}
