package programs

import (
	"cmp"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// NewMatter is a matter that a program hands to the duty desk.
type NewMatter struct {
	Kind         string         `json:"kind" required:"true" enum:"event,mediation,petition"`
	Fields       map[string]any `json:"fields" required:"true"`
	Confidential bool           `json:"confidential,omitempty" description:"The reporter asks for it. The key then cannot read the matter."`
}

// MatterReceipt names a matter that was created.
type MatterReceipt struct {
	ID     string `json:"id"`
	Number string `json:"number" description:"A mediation case or petition may get it only later."`
	Kind   string `json:"kind" description:"A dispute that tells of danger or has to be kept confidential arrives as an event."`
}

// MatterNote is something that a program adds to a matter.
type MatterNote struct {
	Text string `json:"text" required:"true" minLength:"1" maxLength:"3000"`
}

// requestID is the same for each repetition of a request, on whichever box, and differs between systems.
func requestID(c integration.Call) envelope.RecordID {
	return integration.ID("program", c.System.ID.String(), cmp.Or(c.Caller.Key, rand.Text()))
}

// create tells the desk of a matter that is refused, since a program may drop it.
func (b *Programs) create(c integration.Call, in NewMatter) (MatterReceipt, error) {
	r, err := b.takeIn(c, in)
	if errors.As(err, new(*errs.InputError)) || errors.As(err, new(*errs.Refusal)) {
		return MatterReceipt{}, cmp.Or(b.integrations.RingRefused(c.Context, c.System), err)
	} else if err != nil {
		return MatterReceipt{}, err
	}
	return MatterReceipt{ID: r.ID.String(), Number: r.Number, Kind: r.Definition.ID}, b.auditWrite(c, "key_create", r)
}

func (b *Programs) takeIn(c integration.Call, in NewMatter) (*domain.Record, error) {
	report, err := b.reportOf(c, in)
	if err != nil {
		return nil, err
	}
	// The author comes first, so that no crash leaves a matter without one.
	if err := b.authors.Put(c.Context, c.System.Tenant, report.ID.String(), c.System.ID.String()); err != nil {
		return nil, err
	}
	box := b.app.Commands.SystemCaller(c.System.Tenant)
	box.Key = report.ID.String()
	return b.app.Intake.TakeIn(c.Context, box, report)
}

// reportOf checks a request. Unlike a ticket, it is refused for a wrong value, because a program can correct it.
func (b *Programs) reportOf(c integration.Call, in NewMatter) (report intake.Report, err error) {
	p, tenant := b.app.Node.Policy(), c.System.Tenant
	def, _, known := p.Kind(in.Kind)
	if !known || !slices.Contains(c.System.Kinds, in.Kind) {
		return report, errs.Wrong("", "kind_not_allowed", "这把密钥不能登记这种事项", "This key was not given this kind of matter.")
	}
	if _, takes := def.Step(integration.StepTakeIn); !takes {
		return report, errs.Wrong("", "kind_not_ready", "全县升级并启用新功能后才能登记这种事项，现在请登记为 event",
			"This kind needs the newer rules of an upgraded county. Create an event for now.")
	}
	report = intake.Report{ID: requestID(c), Kind: in.Kind, Step: integration.StepTakeIn, Fields: route.Fields(in.Fields),
		Confidential: in.Confidential}
	if err := checkFields(p, def, tenant, report.Fields); err != nil {
		return report, err
	}
	report.Fields["followed"] = true // Staff then word its answer for an outsider.
	if in.Kind == records.KindMediation {
		committee := cmp.Or(records.Text(report.Fields[domain.FieldCommittee]), p.CommitteeFor(tenant, ""))
		report.Fields[domain.FieldCommittee], report.Open = committee, map[string]any{domain.InTo: p.Receiver(tenant, committee)}
	}
	box := b.app.Commands.SystemCaller(tenant)
	draft, err := b.app.Commands.DraftCreate(box, report.ID, in.Kind, report.Step, matter.Input{Fields: report.Fields})
	if err != nil {
		return report, err
	}
	if at, given := draft.Values.Open["occurred_at"].(int64); given && at < earliestMillis {
		return report, errs.Wrong("occurred_at", "bad_time", "时间应为 Unix 毫秒数，不是秒数", "A time is in Unix milliseconds, not seconds.")
	}
	if in.Kind == records.KindMediation {
		return b.divertToDesk(def, tenant, report)
	}
	return report, nil
}

// earliestMillis is in 1973. A smaller time was given in seconds.
const earliestMillis = 100_000_000_000

// checkFields checks what the write pipeline would let the box itself write, or would refuse without naming the field.
func checkFields(p *policy.Policy, def *domain.Definition, tenant string, fields map[string]any) error {
	var wrong errs.InputError
	for _, path := range requiredPaths(def, fields) {
		if field, _ := def.FieldAt(path); fields[path] == nil || fields[path] == "" {
			wrong.Add(path, "required", "请填写"+field.Title.ZH, field.Title.EN+" is required.")
		}
	}
	for _, path := range slices.Sorted(maps.Keys(fields)) {
		field, known := def.FieldAt(path)
		code := records.Text(fields[path])
		switch {
		case !known: // The pipeline names it.
		case !intake.ProgramMaySet(path):
			wrong.Add(path, "not_by_key", field.Title.ZH+"由工作人员填写", field.Title.EN+" is for staff to fill in.")
		case field.Type == domain.TypeOrg && p.ByCode[code] != nil && p.TenantOf(code) != tenant:
			wrong.Add(path, "other_township", field.Title.ZH+"不属于本乡镇", field.Title.EN+" belongs to another township.")
		}
	}
	return wrong.OrNil()
}

// requiredPaths lists what a new matter needs, and what each item of its groups needs, such as a person's name.
func requiredPaths(def *domain.Definition, fields map[string]any) []string {
	paths := intake.ProgramMustSet(def)
	for given := range fields {
		item := given[:strings.LastIndex(given, "/")+1]
		for _, key := range []string{"name", "role"} {
			if member, known := def.FieldAt(item + key); known && member.Required {
				paths = append(paths, item+key)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(paths)))
}

// divertToDesk turns a dispute into an event if the desk has to read it first, as the portal does with an application.
func (b *Programs) divertToDesk(def *domain.Definition, tenant string, dispute intake.Report) (intake.Report, error) {
	event := intake.Report{ID: dispute.ID, Kind: records.KindEvent, Step: dispute.Step, Confidential: dispute.Confidential}
	var story []string
	for _, path := range slices.Sorted(maps.Keys(dispute.Fields)) {
		field, _ := def.FieldAt(path)
		switch text := b.app.Views.For(b.app.Commands.OwnCaller()).FieldText(def, path, dispute.Fields[path]); {
		case text == "" || path == "followed":
		case field.Sensitivity == domain.SenseIdentity || strings.Contains(path, "/"):
			event.Private = append(event.Private, field.Title.ZH+"："+text)
		default:
			story = append(story, field.Title.ZH+"："+text)
		}
	}
	content := strings.Join(story, "\n")
	if may, err := b.app.Intake.MayArriveAs(def, tenant, content, dispute.Confidential); err != nil || may && !danger.In(content) {
		return dispute, err
	}
	event.Private = []string{strings.Join(event.Private, "\n")}
	event.Fields = map[string]any{"type": "02", "scale": "01", "content": content, "followed": true}
	for _, path := range []string{domain.FieldTitle, domain.FieldVillage, "point"} {
		if value := dispute.Fields[path]; value != nil {
			event.Fields[path] = value
		}
	}
	return event, nil
}

// addNote takes a note for any matter that the key reads, and for its own ones even if they have been restricted.
func (b *Programs) addNote(c integration.Call, in MatterNote) (none route.None, err error) {
	id, err := c.Record()
	if err != nil {
		return none, err
	}
	r, err := b.app.Records.Record(id)
	if err != nil {
		return none, err
	}
	author, err := b.authorOf(r)
	readable, _, failed := b.readerFor(c).readable(id)
	if err = errors.Join(err, failed); err != nil || r.Erased || readable == nil && (author == nil || author.ID != c.System.ID) {
		return none, cmp.Or(err, errs.ErrNotFound)
	}
	if strings.TrimSpace(in.Text) == "" {
		return none, errs.Wrong("text", "required", "请填写内容", "The text is empty.")
	}
	note := intake.Addition{Key: requestID(c).String(), Step: intake.StepSignal, Texts: []string{c.System.Name + "：\n" + in.Text}}
	if _, err := b.app.Intake.Add(c.Context, b.app.Commands.SystemCaller(c.System.Tenant), r, note); err != nil {
		return none, err
	}
	return none, b.auditWrite(c, "key_note", r)
}

func (b *Programs) auditWrite(c integration.Call, action string, r *domain.Record) error {
	return b.app.Audit.AuditSystem(audit.Entry{Actor: c.System.ID.String(), Organisation: c.System.Tenant, Action: action,
		ObjectKind: r.Definition.ID, Object: r.ID.String(), Result: "ok", Address: c.Address()})
}
