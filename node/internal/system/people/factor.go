package people

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/pquerna/otp/hotp"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// The second factor is a TOTP secret (RFC 6238) with recovery codes. It lies in a sealed field that accounts have had
// since the first release, so it needs no rules level, and goes wherever the password goes: into backups, to a
// replacement box and to a box that stands in.

var (
	bucketCodeTries = localdb.Cache("code_tries")
	bucketSpent     = localdb.Cache("spent_codes") // periods whose code was shown to this box
)

const (
	codeDigits = 6
	codePeriod = 30 * time.Second
	// driftSought is how far from the box's time a wrong code is looked for, to tell a wrong clock from a slip.
	driftSought = 24 * time.Hour

	codeTries    = 5 // wrong codes of the app, from anywhere, before a pause
	longestPause = 24 * time.Hour

	byApp      = "app"
	byRecovery = "recovery"
)

// factor is stored as JSON of at most 300 characters: a name here stays. Without a secret there is none.
type factor struct {
	Secret   string   `json:"secret,omitempty"`   // base32
	Recovery []string `json:"recovery,omitempty"` // digests of the unused codes
	Restore  int64    `json:"restore,omitempty"`  // the box's last restore before the codes were drawn
}

func refusedCode(code, zh, en string) *route.TurnedAway {
	return &route.TurnedAway{Status: http.StatusForbidden, Code: code, ZH: zh, EN: en}
}

var (
	errCodeNeeded = refusedCode("code_required", "请输入手机验证器上的 6 位动态码，或一个备用码",
		"Enter the six digits from the authenticator app, or a recovery code.")
	errCodeSpent = refusedCode("code_spent", "这个动态码已经用过，请等验证器换下一个",
		"This code has been used. Wait for the app's next one.")
	errRecoveryCode = refusedCode("bad_code", "这不是可用的备用码：每个只能用一次。动态码是 6 位数字",
		"This is no valid recovery code; each works once. A code of the app has six digits.")
)

func (b *People) factorOf(id envelope.RecordID) (f factor, err error) {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return f, err
	}
	return f, b.openJSON(r, records.FieldSecondFactor, &f)
}

// openJSON decodes a sealed field if the record has it. A field that cannot be opened is an error, never an empty value.
func (b *People) openJSON(r *domain.Record, field string, into any) error {
	sealed, has := r.SealedAt(field, seal.Full)
	if !has {
		return nil
	}
	text, err := b.Ledger.Open(r, sealed)
	if err != nil {
		return err
	}
	return json.Unmarshal([]byte(text), into)
}

// reasonReset marks the step by which somebody else removes a person's second factor.
const reasonReset = "forgotten"

// keepFactor leaves the password as it is. The caller holds b.factors.
func (b *People) keepFactor(ctx context.Context, acc *policy.Account, f factor, inputs map[string]any) error {
	text, err := json.Marshal(f)
	if err != nil {
		return err
	}
	_, err = b.Matters.Step(ctx, b.Ledger.SystemCaller(acc.Tenant), acc.ID, "set_password", "",
		matter.Input{Fields: map[string]any{records.FieldSecondFactor: string(text)}, Inputs: inputs})
	return err
}

// lastRestore is the time of the restore that this box came from, and 0 for none or for a guest's account.
func (b *People) lastRestore(acc *policy.Account) int64 {
	r, restored := b.Ledger.RestorationOf()
	if !restored || b.Ledger.IsTrial() || acc.Tenant != b.Ledger.Organisation() {
		return 0
	}
	return r.At
}

// revived reports whether a restore may have brought back recovery codes that were used or replaced.
func (b *People) revived(acc *policy.Account, f factor) bool {
	restore := b.lastRestore(acc)
	return f.Secret != "" && restore != 0 && f.Restore != restore
}

// secondStep checks the code of somebody whose first factor was right. It says which kind of code it was, and ""
// for a person without a second factor.
func (b *People) secondStep(ctx context.Context, acc *policy.Account, code string, from Origin) (by string, err error) {
	b.factors.Lock()
	defer b.factors.Unlock()
	f, err := b.factorOf(acc.ID)
	if err != nil || f.Secret == "" {
		return "", err
	}
	switch code = domain.NormalNumber(code); {
	case code == "":
		return "", errCodeNeeded
	case len(code) == codeDigits && policy.Digits(code):
		by, err = byApp, b.tryAppCode(acc.ID, f.Secret, code)
	default:
		by, err = byRecovery, b.spendRecoveryCode(ctx, acc, f, code, from)
	}
	if err != nil {
		err = errors.Join(err, b.Ledger.AuditSystem(audit.Entry{Action: "sign_in", Result: "failed", Address: from.Address,
			Details: map[string]string{"username": acc.Username, "factor": by}}))
	}
	return by, err
}

// spendRecoveryCode needs no clock. A code has 74 random bits, so failures close only the place that they come from.
func (b *People) spendRecoveryCode(ctx context.Context, acc *policy.Account, f factor, code string, from Origin) error {
	visit := Visit{Name: recoveryVisits(acc.ID), From: from.Address, Address: from.Address, Device: true, Known: true}
	if err := b.Guard.Admit(visit, time.Now()); err != nil {
		return err
	}
	digest := []byte(passwords.CodeDigest(code, f.Secret))
	at := slices.IndexFunc(f.Recovery, func(kept string) bool { return subtle.ConstantTimeCompare([]byte(kept), digest) == 1 })
	if at < 0 {
		b.Guard.Fail(visit, time.Now())
		return errRecoveryCode
	}
	b.Guard.clear(visit)
	f.Recovery = slices.Delete(f.Recovery, at, at+1)
	return b.keepFactor(ctx, acc, f, nil)
}

func recoveryVisits(id envelope.RecordID) string { return "recovery\x00" + id.String() }

// wrongCodes counts an account's wrong codes since its last right one. Unlike the guard it outlasts a restart,
// because six digits are few.
type wrongCodes struct {
	Count int   `json:"count"`
	Last  int64 `json:"last"` // Unix ms
}

// pause is how long the app's codes are still refused. It doubles with every round of wrong ones.
func (w wrongCodes) pause(now int64) time.Duration {
	if w.Count == 0 || w.Count%codeTries != 0 {
		return 0
	}
	whole := min(lockFor<<min(w.Count/codeTries-1, 10), longestPause)
	return max(whole-(time.Duration(now-w.Last)*time.Millisecond).Abs(), 0) // The clock may have been set back.
}

// tryAppCode counts a try before it looks, so a try that cannot be counted is not made.
func (b *People) tryAppCode(id envelope.RecordID, secret, code string) error {
	var wrong wrongCodes
	raw, counted, err := b.Ledger.KV.Get(bucketCodeTries, id[:])
	if err == nil && counted {
		err = json.Unmarshal(raw, &wrong)
	}
	if err != nil {
		return err
	}
	now, _ := b.Ledger.Clock.Now()
	if pause := wrong.pause(now); pause > 0 {
		minutes := int((pause + time.Minute - 1) / time.Minute)
		return &route.TurnedAway{Status: http.StatusTooManyRequests, Code: "codes_paused", Retry: minutes * 60,
			ZH: fmt.Sprintf("动态码输错次数过多，请 %d 分钟后再试。现在可以用备用码，或请安全管理员解锁", minutes),
			EN: fmt.Sprintf("Too many wrong codes. Try again in %d minutes, use a recovery code, or ask the security administrator.", minutes)}
	}
	if raw, err = json.Marshal(wrongCodes{wrong.Count + 1, now}); err == nil {
		err = b.Ledger.KV.Put(bucketCodeTries, id[:], raw, time.Time{})
	}
	if err == nil {
		err = b.spendAppCode(secret, code)
	}
	if err != nil {
		return err
	}
	return b.Ledger.KV.Delete(bucketCodeTries, id[:])
}

// forgiveCodes lets a person try both kinds of code again.
func (b *People) forgiveCodes(id envelope.RecordID) error {
	b.Guard.Forgive(recoveryVisits(id))
	return b.Ledger.KV.Delete(bucketCodeTries, id[:])
}

// spendAppCode takes the code of this period or of one beside it, once. A code of any other period is spent too:
// otherwise the answer about the clock would tell a guesser when that code will be valid.
func (b *People) spendAppCode(secret, code string) error {
	now, quality := b.Ledger.Clock.Now()
	current := now / codePeriod.Milliseconds()
	period, found := periodOf(secret, code, current)
	if !found {
		return wrongCode(now, quality)
	}
	key := sha256.Sum256([]byte(secret + "\x00" + strconv.FormatInt(period, 10)))
	_, spent, err := b.Ledger.KV.Get(bucketSpent, key[:])
	if err == nil && !spent {
		err = b.Ledger.KV.Put(bucketSpent, key[:], []byte{1}, time.Now().Add(2*driftSought))
	}
	switch drift := time.Duration(current-period) * codePeriod; {
	case err != nil:
		return err
	case drift.Abs() > codePeriod:
		return driftedCode(now, drift)
	case spent:
		return errCodeSpent
	}
	return nil
}

// periodOf finds the nearest period that has the code.
func periodOf(secret, code string, current int64) (int64, bool) {
	for distance := range int64(driftSought/codePeriod) + 1 {
		for _, period := range []int64{current - distance, current + distance} {
			if period >= 0 && hotp.Validate(code, uint64(period), secret) {
				return period, true
			}
		}
	}
	return 0, false
}

func boxTime(now int64) string {
	return time.UnixMilli(now).In(records.Local).Format("2006-01-02 15:04")
}

func wrongCode(now int64, quality envelope.TimeQuality) error {
	if quality == envelope.TimeUnknown || quality == envelope.TimeSuspect {
		return refusedCode("code_clock",
			"动态码不对，很可能是本机时钟不准（本机现在是 "+boxTime(now)+"）。请系统管理员校时；备用码不受时钟影响",
			"The code does not fit, probably because the box's clock is wrong: it says "+boxTime(now)+
				". Ask the system administrator to set it. Recovery codes need no clock.")
	}
	return refusedCode("bad_code", "动态码不对，请重新输入。本机时间是 "+boxTime(now)+"，手机上的时间应与它一致",
		"The code is wrong. Try again. The box's time is "+boxTime(now)+" (UTC+8), and the phone must agree with it.")
}

func driftedCode(now int64, drift time.Duration) error {
	minutes, zh, en := int(drift.Abs().Round(time.Minute)/time.Minute), "快", "ahead of"
	if drift < 0 {
		zh, en = "慢", "behind"
	}
	return refusedCode("code_clock",
		fmt.Sprintf("动态码已过时，或时钟不准：本机（%s）比手机%s约 %d 分钟。请校准不对的那一个；备用码不受时钟影响", boxTime(now), zh, minutes),
		fmt.Sprintf("The code is old, or a clock is wrong: the box (%s) is about %d min %s the phone. "+
			"Set whichever is wrong. Recovery codes need no clock.", boxTime(now), minutes, en))
}
