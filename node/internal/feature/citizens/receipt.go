package citizens

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/passwords"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/printing"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/internal/wire"
	"github.com/fengqiao/fengqiao/node/seal"
)

const stepGive = "give_receipt"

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
	return window + ";" + domain.NormalPhone(phone)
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

// giveReceipt draws a receipt for a matter that staff registered. Whoever may answer
// the citizen may give one; a later one takes the place of the first.
func (b *Citizens) giveReceipt(c *route.Call, id envelope.RecordID, _ route.None) (out Receipt, err error) {
	r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	var wrong errs.InputError
	given := map[string]any{fieldFollowed: true}
	step, ok := records.AnswerStep(def)
	if def.ID == kindSite {
		step, ok = def.Step(records.StepAmend)
		given = map[string]any{}
	}
	if _, gives := def.Step(stepGive); !ok || !gives || !policy.MayTake(b.app.Node.Policy(), c.Caller, def, step, r) {
		wrong.Add("", "not_yours", "由经办单位给查询编号", "The office that deals with it gives the receipt.")
		return out, &wrong
	}
	at, paired, err := b.pairingOf(r.Custodian)
	if err != nil {
		return out, err
	}
	if !paired {
		wrong.Add("", "no_window", "本单位还没有接入群众窗口", "This organisation has no public window.")
		return out, &wrong
	}
	phone := ""
	if c.Query("notify") == "true" {
		if phone, err = b.texts.mobileOf(r); err != nil || phone == "" {
			return out, cmp.Or(err, errs.Wrong("notify", "no_mobile", "没有短信网关或对方的手机号，发不了短信", "There is no gateway or no mobile number."))
		}
	}
	random := make([]byte, 16)
	rand.Read(random)
	receipt := wire.ReceiptOf(random)
	key := receipt.Key(passwords.Key)
	given[fieldReceipt] = secretOf(withPhone("-", phone), receipt.Number, key[:])
	in := matter.Input{Fields: given}
	if _, err = b.app.Commands.Step(c.Context, b.app.Commands.SystemCaller(r.Custodian), id, stepGive, "", in); err != nil {
		return out, err
	}
	out = Receipt{Number: receipt.Number, Words: receipt.Words, Public: at.public}
	out.QR, err = printing.QR(strings.TrimSuffix(at.public, "/") + "/receipt")
	return out, err
}
