// Package handoff gives the papers of a matter to a court, the police, the procuratorate or
// legal aid, as one archive that shows any change, and waits for their receipt.
package handoff

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const (
	kind       = "handoff"
	stateSent  = "sent"
	receiptDue = 7 * 24 * time.Hour
)

// Binder makes one PDF of a matter.
type Binder interface {
	Dossier(context.Context, policy.Caller, envelope.RecordID) (route.File, error)
}

// Handoffs of a box.
type Handoffs struct {
	app          *app.App
	integrations *integration.Service
	papers       Binder
	reminded     sync.Map   // the last hour in which that was looked at, by tenant
	mu           sync.Mutex // over reading one and taking its next step
}

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service, papers Binder) *Handoffs {
	b := &Handoffs{app: a, integrations: integrations, papers: papers}
	about := []route.Param{{Name: "record", Kind: route.Text, Max: 40, Required: true}}
	reg.Routes(
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/handoffs", ID: "listHandoffs", Query: about,
			Summary: "Where the papers of a matter went"}, b.list),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/handoffs", ID: "handOff", Query: about,
			Status: http.StatusCreated, Repeat: route.Answer, Summary: "Hand the papers of a matter to another authority"}, b.create),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/handoffs/:id/package", ID: "getHandoffPackage",
			Answers: "application/zip", Summary: "Cover sheet, dossier, attachments and their hashes"}, route.About(b.pack)),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/handoffs/:id/package", ID: "getEncryptedHandoffPackage",
			Answers: "application/zip", Repeat: route.Harmless, Summary: "The same inside an AES-256 ZIP with a password, which is not kept"},
			route.About(b.packEncrypted)),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/handoffs/:id/receipt", ID: "enterHandoffReceipt",
			Repeat: route.Harmless, Summary: "Enter the receipt that came back, or void the hand-off"}, route.About(b.entered)),
		integration.Route(b.integrations, integration.Receipts,
			route.Route{Method: route.Post, Path: "/door/handoffs/:id/receipt", ID: "sendHandoffReceipt",
				Summary: "Say that a package was received or is returned, with the digest of its SHA256SUMS"}, b.received),
	)
	reg.OnDeadlineCheck(b.remind)
	reg.Copies(matter.Copy{Outside: b.handedTo})
	reg.Receivers(func(string) ([]view.Receiver, error) {
		return []view.Receiver{{Name: "法院、公安、检察院、法律援助机构", What: "一件事项的卷宗和附件，不含检举控告",
			How: "承办人员逐件写明事由后移送，可加密码，记入审计"}}, nil
	})
	return b
}

// HandoffList is of one matter.
type HandoffList struct {
	Items []Handoff `json:"items"`
	May   bool      `json:"may"` // the caller may hand it off
}

// Handoff is one.
type Handoff struct {
	ID         string `json:"id"`
	Office     string `json:"office"`
	At         int64  `json:"at"`
	State      string `json:"state" enum:"sent,received,returned,void"`
	StateTitle string `json:"state_title"`
	Receipt    string `json:"receipt,omitempty"`
}

// NewHandoff says where papers go.
type NewHandoff struct {
	To     string `json:"to" required:"true" enum:"court,police,procuratorate,legal_aid"`
	Office string `json:"office" required:"true" minLength:"1" maxLength:"60"`
	Why    string `json:"why" required:"true" minLength:"1" maxLength:"500"`
}

// HandoffPassword protects one download of a package. The box neither stores nor logs it.
type HandoffPassword struct {
	Password string `json:"password" required:"true"` // 12 to 64 printable ASCII characters, without spaces
}

// HandoffReceipt is what came back.
type HandoffReceipt struct {
	Outcome string `json:"outcome" required:"true" enum:"received,returned,void"`
	Number  string `json:"number,omitempty" maxLength:"60"`
	Note    string `json:"note,omitempty" maxLength:"500"`
	Digest  string `json:"digest,omitempty" maxLength:"64"` // a system names it; its first 16 characters will do
}

func idOf(r *domain.Record, n int) envelope.RecordID {
	return integration.ID(kind, r.Custodian, r.ID.String(), strconv.Itoa(n))
}

func matterOf(h *domain.Record) (id envelope.RecordID) {
	if len(h.Links) > 0 {
		id = h.Links[0].Record
	}
	return id
}

// digests are those of the packages that were made.
func (b *Handoffs) digests(id envelope.RecordID) (*domain.Record, []string, error) {
	h, err := b.app.Records.Record(id)
	if err != nil {
		return nil, nil, err
	}
	values, err := b.app.Records.Entry(h).Values("digests")
	return h, strings.Fields(records.Text(values["digests"])), err
}

// teamReads finds a matter that a person reads in full.
func (b *Handoffs) teamReads(c policy.Caller, name string) (*domain.Record, *domain.Definition, error) {
	id, err := envelope.ParseRecordID(name)
	if err != nil {
		return nil, nil, errs.ErrNotFound
	}
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Subject, id)
	if err == nil && (lookup.See(p, c.Subject, def, r).Sight < domain.SightTeam || !p.IsCasework(def.ID) || len(def.Papers) == 0) {
		err = errs.ErrForbidden
	}
	return r, def, err
}

// mayHandOff: an accusation goes to discipline inspection alone, by its own step.
func (b *Handoffs) mayHandOff(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	p := b.app.Node.Policy()
	return !r.Erased && !domain.Accuses(def, r) && b.app.Node.HoldsSeat(r.Custodian) && p.TenantOfCaller(c) == r.Custodian &&
		slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return g.Role != domain.RoleGridMember && g.Role != domain.RoleVillageCadre })
}

func (b *Handoffs) list(c *route.Call, _ route.None) (HandoffList, error) {
	r, def, err := b.teamReads(c.Caller, c.Query("record"))
	if errors.Is(err, errs.ErrForbidden) {
		return HandoffList{Items: []Handoff{}}, nil
	}
	if err != nil {
		return HandoffList{}, err
	}
	out := HandoffList{Items: []Handoff{}, May: b.mayHandOff(c.Caller, def, r)}
	for {
		h, err := b.integrations.Find(idOf(r, len(out.Items)))
		if err != nil || h == nil {
			return out, err
		}
		shown, err := b.show(c, h)
		if out.Items = append(out.Items, shown); err != nil {
			return out, err
		}
	}
}

// handedTo names the packages of an erased matter that other authorities have.
func (b *Handoffs) handedTo(r *domain.Record) (out []domain.Text, err error) {
	for n := 0; r.Erased; n++ {
		h, err := b.integrations.Find(idOf(r, n))
		if err != nil || h == nil {
			return out, err
		}
		values, err := b.app.Records.Entry(h).Values("title")
		if err != nil {
			return nil, err
		}
		if h.State != "void" {
			out = append(out, health.Say("材料已移送“%s”，本机收不回，请联系对方处理。",
				"Its papers went to “%s”. The box cannot call them back; ask there.", records.Text(values["title"])))
		}
	}
	return nil, nil
}

func (b *Handoffs) show(c *route.Call, h *domain.Record) (Handoff, error) {
	def, _ := b.app.Node.Policy().Definition(h.Definition)
	values, err := b.app.Records.Entry(h).Values("title", "receipt")
	return Handoff{ID: h.ID.String(), Office: records.Text(values["title"]), At: h.CreatedAt, State: h.State,
		StateTitle: b.app.Views.For(c.Caller).StateTitle(def, h.State), Receipt: records.Text(values["receipt"])}, err
}

// create writes the hand-off and, in the person's name, why: both stand or neither.
func (b *Handoffs) create(c *route.Call, in NewHandoff) (out Handoff, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	all, err := b.list(c, route.None{})
	if err != nil || !all.May {
		return out, cmp.Or(err, errs.ErrForbidden)
	}
	r, _, err := b.teamReads(c.Caller, c.Query("record"))
	if err != nil {
		return out, err
	}
	fields := map[string]any{"title": in.Office, "to": in.To}
	h, unmade := b.app.Commands.DraftCreate(b.app.Commands.SystemCaller(r.Custodian), idOf(r, len(all.Items)), kind, "",
		matter.Input{Fields: fields})
	note, err := b.app.Commands.DraftStep(c.Caller, r.ID, "note", "", matter.Input{Note: "向" + in.Office + "移送材料：" + in.Why})
	if err = cmp.Or(unmade, err); err != nil {
		return out, err
	}
	h.Open = map[string]any{domain.InRecord: r.ID.String(), domain.InRelation: "source"}
	made, err := b.app.Commands.Submit(c.Context, h, note)
	if err != nil {
		return out, err
	}
	return b.show(c, made[0])
}

// open finds a hand-off, and its matter for somebody who may hand that off.
func (b *Handoffs) open(c policy.Caller, id envelope.RecordID) (h, r *domain.Record, err error) {
	if h, err = b.app.Records.Record(id); err != nil || h.Definition.ID != kind {
		return nil, nil, cmp.Or(err, errs.ErrNotFound)
	}
	r, def, err := b.teamReads(c, matterOf(h).String())
	if err == nil && !b.mayHandOff(c, def, r) {
		err = errs.ErrForbidden
	}
	return h, r, err
}

func (b *Handoffs) entered(c *route.Call, id envelope.RecordID, in HandoffReceipt) (Handoff, error) {
	if _, _, err := b.open(c.Caller, id); err != nil {
		return Handoff{}, err
	}
	c.Caller.Key = ""
	return b.close(c, id, in, c.Caller, "note")
}

func (b *Handoffs) received(c integration.Call, in HandoffReceipt) (Handoff, error) {
	id, err := c.Record()
	if err != nil {
		return Handoff{}, err
	}
	h, err := b.app.Records.Record(id)
	if err != nil || h.Definition.ID != kind || h.Custodian != c.System.Tenant {
		return Handoff{}, cmp.Or(err, errs.ErrNotFound)
	}
	if in.Outcome == "void" || in.Digest == "" {
		return Handoff{}, errs.Wrong("digest", "required", "请给出校验码，并说明收下还是退回", "Name the digest, and whether it is received or returned.")
	}
	return b.close(c.Call, id, in, b.app.Commands.SystemCaller(h.Custodian), integration.StepSignal)
}

func (b *Handoffs) close(c *route.Call, id envelope.RecordID, in HandoffReceipt, by policy.Caller, step string) (Handoff, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	h, made, err := b.digests(id)
	if err != nil {
		return Handoff{}, err
	}
	digest := strings.ToLower(strings.Join(strings.Fields(in.Digest), ""))
	if digest != "" && !slices.Contains(made, digest[:min(len(digest), short)]) {
		return Handoff{}, errs.Wrong("digest", "other_package", "校验码与发出的材料包不符，材料可能被改动", "This is the digest of no package that was made.")
	}
	if h.State != in.Outcome { // else it is said again
		number := matter.Input{Fields: map[string]any{"receipt": in.Number}}
		if h, err = b.app.Commands.Step(c.Context, b.app.Commands.SystemCaller(h.Custodian), id, in.Outcome, "", number); err != nil {
			return Handoff{}, err
		}
		err = errors.Join(b.tell(c.Context, h, in, by, step),
			b.app.Audit.AuditCaller(by, audit.Entry{Action: "handoff_receipt", ObjectKind: kind,
				Object: matterOf(h).String(), Result: "ok", Address: c.Address(), Details: map[string]string{"outcome": in.Outcome}}))
	}
	out, failed := b.show(c, h)
	return out, errors.Join(err, failed)
}

// tell writes the receipt into the matter, where its kind has a step for that, and ends the reminder.
func (b *Handoffs) tell(ctx context.Context, h *domain.Record, in HandoffReceipt, by policy.Caller, step string) error {
	shown, err := b.show(&route.Call{}, h)
	if err != nil {
		return err
	}
	note := strings.TrimSpace("向" + shown.Office + "移送的材料：" + shown.StateTitle + " " + in.Number + " " + in.Note)
	_, err = b.app.Commands.Step(ctx, by, matterOf(h), step, "", matter.Input{Note: note, Relay: matter.Relayed})
	if errors.Is(err, errs.ErrNotFound) || errors.As(err, new(*errs.Refusal)) {
		err = nil
	}
	return errors.Join(err, b.app.Commands.EndAlarm(ctx, reminder(h).ID(), matter.CauseHandled, ""))
}

func reminder(h *domain.Record) matter.Alarm {
	return matter.Alarm{Reason: "no_receipt", Level: 4, Record: matterOf(h), Clock: h.ID.String(), For: h.Custodian}
}

// remind rings once for what has had no receipt for a week.
func (b *Handoffs) remind(ctx context.Context, tenant string, now int64) error {
	hour := now / time.Hour.Milliseconds()
	if last, _ := b.reminded.Swap(tenant, hour); last == hour {
		return nil
	}
	return b.integrations.Each(ctx, tenant, kind, func(h *domain.Record) (bool, error) {
		if h.State != stateSent || now < h.CreatedAt+receiptDue.Milliseconds() {
			return true, nil
		}
		ring, err := b.integrations.Find(reminder(h).ID())
		if err == nil && ring == nil {
			err = b.app.Commands.RaiseAlarm(ctx, reminder(h))
		}
		return true, err
	})
}
