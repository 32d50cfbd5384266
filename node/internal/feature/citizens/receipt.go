package citizens

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const stepGive = "give_receipt"

// givesReceipt reports whether a step gave a receipt, or adopted a late one that did.
func givesReceipt(e domain.Entry) bool { return e.Step == stepGive || e.Inputs["step"] == stepGive }

// secretOf is how a receipt lies in the matter: the window, its number, and the key
// under which answers are sealed.
func secretOf(window, number string, key []byte) string {
	return strings.Join([]string{window, number, base64.RawStdEncoding.EncodeToString(key)}, " ")
}

// withPhone adds the number that asked for text messages to the first part of a receipt's secret, which no release reads.
func withPhone(window, phone string) string {
	if !wire.IsMobile(phone) {
		return window
	}
	return window + ";" + wire.Mobile(phone)
}

func notifiedPhone(secret string) string {
	first, _, _ := strings.Cut(secret, " ")
	if _, phone, _ := strings.Cut(first, ";"); wire.IsMobile(phone) {
		return phone
	}
	return ""
}

func readSecret(s string) (number string, key seal.Key, ok bool) {
	parts := strings.Fields(s)
	if len(parts) != 3 {
		return "", key, false
	}
	raw, err := base64.RawStdEncoding.DecodeString(parts[2])
	if err != nil || len(raw) != len(key) {
		return "", key, false
	}
	return parts[1], seal.Key(raw), true
}

// drawnPrefix begins the secret of a receipt that the box drew. Its random bytes follow, so that its words can be shown.
const drawnPrefix = "-"

// drawReceipt returns the secret of a new receipt. The phone is the number that asked for text messages, or "".
func drawReceipt(phone string) string {
	random := make([]byte, 16)
	rand.Read(random)
	receipt := wire.ReceiptOf(random)
	key := receipt.Key(passwords.Key)
	return secretOf(withPhone(drawnPrefix+base64.RawStdEncoding.EncodeToString(random), phone), receipt.Number, key[:])
}

// drawnReceipt returns number and words. The box does not know the words of a receipt from the portal or an earlier release.
func drawnReceipt(secret string) (wire.Receipt, bool) {
	first, drawn := strings.CutPrefix(secret[:max(0, strings.IndexAny(secret, "; "))], drawnPrefix)
	random, err := base64.RawStdEncoding.DecodeString(first)
	return wire.ReceiptOf(random), drawn && err == nil && len(random) > 0
}

// slipOf returns a matter's receipt as it is handed over, or nil if its words are not known.
func (b *Citizens) slipOf(r *domain.Record, at pairing) (*api.PortalSlip, error) {
	secret, err := b.secretIn(r)
	receipt, drawn := drawnReceipt(secret)
	if err != nil || !drawn {
		return nil, err
	}
	slip := &api.PortalSlip{Number: receipt.Number, Words: receipt.Words, Public: at.public}
	link, err := b.linkOf(r.Custodian, r)
	if slip.Link = link.String(); err != nil {
		return nil, err
	}
	slip.QR, err = printing.QR(cmp.Or(slip.Link, strings.TrimSuffix(at.public, "/")+"/receipt"))
	return slip, err
}

// mayGive reports whether the caller may give a receipt. Its holder rates the work, so in a unit
// only the person who registered the matter may. Its holder also reads the reporter's own words, and adds to them.
func (b *Citizens) mayGive(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	if matter.IsMeasured(p, c, def) && c.User != r.CreatedBy || !b.app.Records.Protection.AccessOf(c, r).Reporter {
		return false
	}
	step, ok := records.AnswerStep(def)
	if def.ID == kindSite {
		step, ok = def.Step(records.StepAmend)
	}
	_, gives := def.Step(stepGive)
	return ok && gives && policy.MayTake(p, c, def, step, r)
}

// giveReceipt draws a receipt, which replaces any earlier one. The history names who was shown it.
func (b *Citizens) giveReceipt(c *route.Call, id envelope.RecordID, _ route.None) (out Receipt, err error) {
	r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	var wrong errs.InputError
	if !b.mayGive(b.app.Node.Policy(), c.Caller, def, r) {
		wrong.Add("", "not_yours", "请由值班室或登记人给查询编号", "The desk, or whoever registered the matter, gives the receipt.")
		return out, &wrong
	}
	at, paired, err := b.pairingOf(r.Custodian)
	if err != nil {
		return out, err
	}
	if !paired {
		wrong.Add("", "no_window", "本单位还没有接入群众窗口", "This organisation has no portal.")
		return out, &wrong
	}
	phone := ""
	if c.Query("notify") == "true" {
		if phone, err = b.texts.mobileOf(r); err != nil || phone == "" {
			return out, cmp.Or(err, errs.Wrong("notify", "no_mobile", "没有短信网关或对方的手机号，发不了短信", "There is no gateway or no mobile number."))
		}
	}
	in := matter.Input{Fields: map[string]any{fieldReceipt: drawReceipt(phone)}}
	if def.ID != kindSite {
		in.Fields[fieldFollowed] = true
	}
	by := map[string]any{domain.InTargets: []string{c.Caller.User.String()}}
	if r, err = b.app.Commands.StepWith(c.Context, b.app.Commands.SystemCaller(r.Custodian), id, stepGive, "", in, by); err != nil {
		return out, err
	}
	slip, err := b.slipOf(r, at)
	if err != nil || slip == nil {
		return out, cmp.Or(err, errs.ErrNotFound) // It was erased meanwhile.
	}
	return Receipt(*slip), nil
}

// staysFollowed refuses to clear the mark by which the box keeps a receipt's page up to date. The page would stay as it is.
func staysFollowed(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if on, given := d.Values.Open[fieldFollowed]; given && on != true && r != nil && isFollowed(r) && hadReceipt(r) {
		wrong.Add(fieldFollowed, "has_receipt", "群众已有查询凭证，不能关闭进度查询；要让原凭证失效，请换发一张",
			"The citizen has a receipt, so the matter stays followed. To make that receipt invalid, issue a new one.")
	}
}

// hadReceipt reports whether a matter was ever given a receipt. That can still be told after an erasure.
func hadReceipt(r *domain.Record) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return slices.Contains(e.Changed, fieldReceipt) })
}
