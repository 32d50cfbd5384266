// Package systems is where the administrator gives other systems their keys, and a
// leader agrees to what goes out to them.
package systems

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"reflect"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Systems of a box.
type Systems struct {
	app          *app.App
	integrations *integration.Service
}

const mostSystems = 200

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service) *Systems {
	b := &Systems{app: a, integrations: integrations}
	leader := route.Right{Permission: "approve_systems", Who: []string{domain.RoleLeader}}
	system := &route.State{Version: func(c *route.Call) (string, error) {
		return integration.About(integrations, b.version)(c, route.None{})
	}}
	b.joinInbox(reg)
	reg.Routes(
		route.New(route.Route{Right: integration.Sees, Method: route.Get, Path: "/systems", ID: "listSystems",
			Summary: "Other systems and devices, and what is wrong with them"}, b.list),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/systems", ID: "createSystem", Status: http.StatusCreated,
			Repeat: route.Harmless, Summary: "Connect a system; its key is shown this once"}, b.create),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/systems/:id", ID: "changeSystem", Repeat: route.Harmless,
			State:   system,
			Summary: "Change what it may do; what goes out otherwise wants a leader's word again"}, integration.About(b.integrations, b.change)),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/systems/:id/key", ID: "renewSystemKey", Repeat: route.Harmless,
			Summary: "Give it a new key, which ends the old one"}, integration.About(b.integrations, b.renew)),
		route.New(route.Route{Right: integration.Sees, Method: route.Delete, Path: "/systems/:id/key", ID: "revokeSystemKey",
			Repeat:  route.Harmless,
			Summary: "Revoke its key; nothing comes in or goes out any more"}, integration.About(b.integrations, b.revoke)),
		route.New(route.Route{Right: leader, Method: route.Put, Path: "/systems/:id/approval", ID: "approveSystem", Repeat: route.Harmless,
			Summary: "Agree to what goes out to it, or take that back"}, integration.About(b.integrations, b.approve)),
		route.New(route.Route{Right: integration.Sees, Method: route.Get, Path: "/systems/:id/uses", ID: "listSystemUses",
			Summary: "When its key was used, from where, and what came of it"}, integration.About(b.integrations, b.uses)),
	)
	return b
}

// SystemList is all that a page needs.
type SystemList struct {
	Items     []OtherSystem              `json:"items"`
	Ready     bool                       `json:"ready"` // the rules that know systems are in force
	KeysIn    []string                   `json:"keys_in"`
	KeysOut   []string                   `json:"keys_out"`
	FieldsOut []integration.MappingField `json:"fields_out"` // KeysOut with their titles
	UsualOut  map[string][]string        `json:"usual_out"`  // columns, by what is sent
}

// OtherSystem is one, without its secrets.
type OtherSystem struct {
	ID       string                     `json:"id"`
	Version  string                     `json:"version"`
	Settings integration.SystemSettings `json:"settings"`
	State    string                     `json:"state" enum:"active,unapproved,over,revoked"`
	Approved bool                       `json:"approved"`
	Columns  []string                   `json:"columns"` // that go out, for who agrees to it
	UsedAt   int64                      `json:"used_at"`
	Troubles []string                   `json:"troubles"`
}

// SystemKey is shown once.
type SystemKey struct {
	ID      string `json:"id"`
	Key     string `json:"key"`
	Signing string `json:"signing"` // with which the system checks what is posted to it
}

// SystemApproval is a leader's word on the version that they read.
type SystemApproval struct {
	Agreed bool   `json:"agreed" required:"true"`
	Seen   string `json:"seen" required:"true" maxLength:"200"`
}

// SystemUses is the log of a key.
type SystemUses struct {
	Items []integration.SystemUse `json:"items"`
}

func (b *Systems) home(c *route.Call) string {
	return b.app.Node.Policy().HomeOf(c.Caller, b.app.Node.Organisation())
}

func (b *Systems) list(c *route.Call, _ route.None) (SystemList, error) {
	out := SystemList{Items: []OtherSystem{}, KeysIn: integration.KeysIn, KeysOut: integration.KeysOut, UsualOut: integration.UsualOut()}
	for _, key := range integration.KeysOut {
		out.FieldsOut = append(out.FieldsOut, integration.MappingField{Key: key, Title: integration.Column{Key: key}.Shown(c.Caller.Lang)})
	}
	_, _, out.Ready = b.app.Node.Policy().Kind(integration.KindSystem)
	all, err := b.integrations.Systems()
	for _, s := range all {
		if s.Tenant != b.home(c) {
			continue
		}
		shown, err := b.show(c, s.ID)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, shown)
	}
	return out, err
}

func (b *Systems) show(c *route.Call, id envelope.RecordID) (out OtherSystem, err error) {
	r, err := b.app.Records.Record(id) // first: a version is never newer than what is shown with it
	if err != nil {
		return out, err
	}
	s, err := b.integrations.SystemOf(r)
	if err != nil {
		return out, err
	}
	out = OtherSystem{ID: id.String(), Version: lookup.Version(r), Settings: s.SystemSettings, State: "active", Approved: s.Approved,
		Troubles: []string{}, Columns: []string{}}
	for _, column := range s.Out() {
		out.Columns = append(out.Columns, column.Shown(c.Caller.Lang))
	}
	out.Settings.SIPPassword = ""
	out.Settings.MQTTPassword = ""
	switch {
	case s.Revoked:
		out.State = "revoked"
	case s.Over(b.integrations.Now()):
		out.State = "over"
	case s.Reads() && !s.Approved:
		out.State = "unapproved"
	}
	troubles, err := b.integrations.Troubles(s)
	for _, why := range troubles {
		out.Troubles = append(out.Troubles, why.In(c.Caller.Lang))
	}
	if err != nil {
		return out, err
	}
	used, err := b.integrations.Uses(s)
	if len(used) > 0 {
		out.UsedAt = used[0].At
	}
	return out, err
}

func (b *Systems) version(c integration.Call, _ route.None) (string, error) {
	return b.app.Records.VersionOf(c.System.ID)
}

func (b *Systems) create(c *route.Call, in integration.SystemSettings) (out SystemKey, err error) {
	id := matter.NewRecordID()
	fields, err := b.fieldsOf(id, b.home(c), &in)
	if err != nil {
		return out, err
	}
	out = newSecrets(id, fields)
	if _, err := b.app.Commands.CreateWith(c.Context, b.app.Commands.SystemCaller(b.home(c)), id, integration.KindSystem, "",
		matter.Input{Fields: fields}, nil); err != nil {
		return SystemKey{}, err
	}
	return out, b.noted(c, id, "system_connect")
}

func (b *Systems) fieldsOf(id envelope.RecordID, tenant string, in *integration.SystemSettings) (map[string]any, error) {
	if err := b.check(id, tenant, in); err != nil {
		return nil, err
	}
	text, err := json.Marshal(in)
	return map[string]any{"name": in.Name, "settings": string(text)}, err
}

// newSecrets draws both, and puts what is kept of them into fields.
func newSecrets(id envelope.RecordID, fields map[string]any) SystemKey {
	signing := make([]byte, 32)
	rand.Read(signing)
	out := SystemKey{ID: id.String(), Signing: "whsec_" + base64.StdEncoding.EncodeToString(signing)}
	out.Key, fields["key"] = integration.NewKey(id)
	fields["signing"] = out.Signing
	return out
}

func (b *Systems) change(c integration.Call, in integration.SystemSettings) (OtherSystem, error) {
	if in.SIPPassword == "" && in.SIPAccount == c.System.SIPAccount {
		in.SIPPassword = c.System.SIPPassword
	}
	if err := keepBrokerPassword(&in.Broker, c.System.Broker); err != nil {
		return OtherSystem{}, err
	}
	fields, err := b.fieldsOf(c.System.ID, c.System.Tenant, &in)
	if err != nil {
		return OtherSystem{}, err
	}
	fields["approved"] = c.System.Approved && reflect.DeepEqual(outward(in), outward(c.System.SystemSettings))
	return b.step(c, "change", c.Seen, "system_change", fields)
}

// outward is what a leader agrees to: what goes out, and where.
func outward(s integration.SystemSettings) integration.SystemSettings {
	s.Name, s.Until, s.Pace, s.ColumnsIn = "", "", 0, nil
	s.SIPListen, s.SIPAccount, s.SIPPassword, s.SIPAuthName = "", "", "", ""
	s.NotedIn, s.WordsIn = nil, nil
	s.SignalMapping, s.Broker = integration.SignalMapping{}, integration.Broker{}
	return s
}

func (b *Systems) renew(c integration.Call, _ route.None) (SystemKey, error) {
	fields := map[string]any{}
	out := newSecrets(c.System.ID, fields)
	if _, err := b.step(c, "renew", "", "system_key", fields); err != nil {
		return SystemKey{}, err
	}
	return out, b.integrations.EndKey(c.Context, c.System)
}

func (b *Systems) revoke(c integration.Call, _ route.None) (OtherSystem, error) {
	if !c.System.Revoked {
		if err := b.integrations.Revoke(c.Context, c.System); err != nil {
			return OtherSystem{}, err
		}
		if err := b.noted(c.Call, c.System.ID, "system_revoke"); err != nil {
			return OtherSystem{}, err
		}
	}
	return b.show(c.Call, c.System.ID)
}

func (b *Systems) approve(c integration.Call, in SystemApproval) (OtherSystem, error) {
	action := map[bool]string{true: "system_approve", false: "system_withhold"}[in.Agreed]
	if !in.Agreed {
		in.Seen = ""
	} else if now, err := b.version(c, route.None{}); err != nil || now != in.Seen {
		return OtherSystem{}, cmp.Or[error](err, &errs.Changed{Version: now})
	}
	return b.step(c, "change", in.Seen, action, map[string]any{"approved": in.Agreed})
}

func (b *Systems) step(c integration.Call, step, seen, action string, fields map[string]any) (OtherSystem, error) {
	if _, err := b.app.Commands.Step(c.Context, b.app.Commands.SystemCaller(c.System.Tenant), c.System.ID, step, seen,
		matter.Input{Fields: fields}); err != nil {
		return OtherSystem{}, err
	}
	if err := b.noted(c.Call, c.System.ID, action); err != nil {
		return OtherSystem{}, err
	}
	return b.show(c.Call, c.System.ID)
}

func (b *Systems) noted(c *route.Call, id envelope.RecordID, action string) error {
	b.integrations.Changed()
	return b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: action, ObjectKind: integration.KindSystem, Object: id.String(),
		Result:  "ok",
		Address: c.Address()})
}

func (b *Systems) uses(c integration.Call, _ route.None) (out SystemUses, err error) {
	out.Items, err = b.integrations.Uses(c.System)
	return out, err
}
