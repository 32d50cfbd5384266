package citizens

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/facts"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/muster"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// Gateway sends text messages for a tenant.
type Gateway interface {
	// HasSMS reports whether the tenant has set one up.
	HasSMS(tenant string) (bool, error)
	// SendSMS returns jobs.ErrNotYet while the message that the operation caused has to wait.
	SendSMS(ctx context.Context, tenant, id, phone, text string, cause envelope.OpID) error
	// SMSState says what became of that message. It is empty before the first try.
	SMSState(tenant string, cause envelope.OpID) (domain.Text, error)
}

// notifier tells a citizen who asked for it that an answer is there. The message passes through other people's machines,
// so it names the office and nothing of the matter.
type notifier struct {
	*Citizens
	gateway Gateway
	sent    *facts.Set // by matter: the operation of the last answer that was announced
}

// worthTelling is how old an answer may be and still be announced.
const worthTelling = 3 * 24 * time.Hour

// SendTexts gives the feature its gateway.
func SendTexts(b *Citizens, reg *app.Registry, gateway Gateway) {
	b.texts = &notifier{b, gateway, reg.Facts("citizen_texts", nil)}
	reg.Consumer(jobs.Consumer{Name: "portal.notify", Kinds: slices.Collect(maps.Keys(doneClocks)),
		Scope: b.app.Intake.SeatScope, Rescan: b.rescanFollowed, Handle: b.texts.notify})
}

// available reports whether a tenant's citizens can ask for messages. Over a USB drive a message would come before its answer.
func (n *notifier) available(tenant string) (bool, error) {
	if has, err := n.gateway.HasSMS(tenant); err != nil || !has {
		return false, err
	}
	at, paired, err := n.pairingOf(tenant)
	return paired && at.address != byStick, err
}

// mobileOf returns the mobile number of whoever brought a matter, or "" if no message can be sent to them.
func (n *notifier) mobileOf(r *domain.Record) (string, error) {
	if available, err := n.available(r.Custodian); err != nil || !available {
		return "", err
	}
	paths := []string{"reporter_phone", "petitioners/0/phone"}
	if r.Text("parties/0/role") == "applicant" {
		paths = append(paths, "parties/0/phone")
	}
	values, err := n.app.Records.Carry(r, n.portal).Values(paths...)
	for _, path := range paths {
		if phone := records.Text(values[path]); wire.IsMobile(phone) {
			return phone, err
		}
	}
	return "", err
}

func (n *notifier) notify(ctx context.Context, r *domain.Record) error {
	def, known := n.app.Node.Policy().Definition(r.Definition)
	if !known || !isFollowed(r) || r.Erased || r.Refused || !n.app.Node.HoldsSeat(r.Custodian) {
		return nil
	}
	answers := answersOf(def, r)
	if len(answers) == 0 || n.now().Sub(time.UnixMilli(answers[len(answers)-1].At)) > worthTelling {
		return nil
	}
	last, told := answers[len(answers)-1].Op, ""
	if _, err := n.sent.Get(r.Custodian, r.ID.String(), &told); err != nil || told == domain.OpText(last) {
		return err
	}
	holder, phone, err := n.subscriber(def, r)
	if err != nil || phone == "" {
		return err
	}
	if available, err := n.available(r.Custodian); err != nil || !available {
		return err
	}
	if !n.atPortal(r.Custodian, holder) {
		return jobs.ErrNotYet
	}
	text := "【" + n.app.Node.Policy().Name(r.Custodian) + "】您反映或申请的事有了新答复，请凭编号和四个词到群众窗口查看。"
	if err := n.gateway.SendSMS(ctx, r.Custodian, fmt.Sprintf("%s.%d", r.ID, len(answers)), phone, text, last); err != nil {
		return err
	}
	return n.sent.Put(ctx, r.Custodian, r.ID.String(), domain.OpText(last))
}

// state says what became of the message about a matter's last answer. It is empty if none is owed.
func (n *notifier) state(def *domain.Definition, r *domain.Record) (none domain.Text, err error) {
	answers := answersOf(def, r)
	if !isFollowed(r) || len(answers) == 0 || !n.app.Node.HoldsSeat(r.Custodian) {
		return none, nil
	}
	last, told := answers[len(answers)-1], ""
	if state, err := n.gateway.SMSState(r.Custodian, last.Op); err != nil || state != none {
		return state, err
	}
	if _, err := n.sent.Get(r.Custodian, r.ID.String(), &told); err != nil || told == domain.OpText(last.Op) {
		return muster.StateNames[muster.HandedOver], err // An earlier release sent it.
	}
	switch _, phone, err := n.subscriber(def, r); {
	case errors.Is(err, jobs.ErrNotYet):
		return none, nil
	case err != nil || phone == "" || n.now().Sub(time.UnixMilli(last.At)) > worthTelling:
		return none, err
	}
	return muster.StateNames[muster.Waiting], nil
}

// subscriber returns the matter that holds the receipt, and the number that asked for messages.
func (n *notifier) subscriber(def *domain.Definition, r *domain.Record) (envelope.RecordID, string, error) {
	if origin, relation := records.Origin(r); relation == records.RelationConvertedFrom && !r.Has(fieldReceipt) {
		step, _ := records.AnswerStep(def)
		if answers := answersOf(def, r); answers[len(answers)-1].Step != step.ID {
			return origin, "", nil // Its outcome closes the source, which announces that.
		}
		source, err := n.app.Records.Get(origin)
		if errors.Is(err, errs.ErrNotFound) {
			return origin, "", jobs.ErrNotYet
		}
		if r = source; err != nil {
			return origin, "", err
		}
	}
	values, err := n.app.Records.Carry(r, n.portal).Values(fieldReceipt)
	return r.ID, notifiedPhone(records.Text(values[fieldReceipt])), err
}

// atPortal reports whether the portal is reached and nothing of a matter waits to be put there.
func (n *notifier) atPortal(tenant string, id envelope.RecordID) bool {
	n.mu.Lock()
	_, waits := n.stale[id]
	l := n.lines[tenant]
	n.mu.Unlock()
	if waits || l == nil {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.fault == nil && l.heard != 0
}
