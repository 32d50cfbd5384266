package people

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
)

// The emergency sheet has codes, whose hashes are the password of the break-glass account, and the key of the backups,
// whose public half is in box.json. A restore takes both back in time. What has ended is therefore also a fact, which
// returns from the county and loses no conflict.

const (
	prefixEndedCodes = "ended/"     // before a digest; the value lists the digests of hashes that ended together
	prefixSuccessor  = "successor/" // before the public key of a sheet; the value is that of the next sheet

	noCodes = "used" // the password of the account once no code is left
)

type sheet struct {
	facts     *facts.Set
	replacing sync.Mutex // orders the changes of the public key
}

func (b *People) prepareSheet() {
	b.sheet.facts = facts.New(b.Ledger, "emergency_sheet", nil)
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "sheet.follow", Every: 5 * time.Second, Run: b.followSheet})
	b.Views.ViewHooks.Revivable = append(b.Views.ViewHooks.Revivable, view.Revivable{ID: "codes", List: b.revivedCodes, Revoke: b.revokeCodes})
}

func (b *People) emergencyAccount() *policy.Account {
	p := b.Ledger.Policy.Load()
	return p.Accounts[p.Usernames[records.BreakGlassUser]]
}

func digestOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:12])
}

// unusedCodes returns the hashes of the codes that still work.
func (b *People) unusedCodes() ([]string, error) {
	account := b.emergencyAccount()
	if account == nil {
		return nil, nil
	}
	stored, err := b.AccountSecret(account.ID)
	if err != nil || stored == "" || stored == noCodes {
		return nil, err
	}
	rows, err := b.sheet.facts.Scan(b.Ledger.Organisation(), prefixEndedCodes)
	if err != nil {
		return nil, err
	}
	hashes := strings.Split(stored, "\n")
	for _, row := range rows {
		var ended []string
		if err := json.Unmarshal(row.Value, &ended); err != nil {
			return nil, err
		}
		hashes = slices.DeleteFunc(hashes, func(hash string) bool { return slices.Contains(ended, digestOf(hash)) })
	}
	return hashes, nil
}

// replaceCodes stores the hashes of the codes that work from now on, and ends the other ones of before.
func (b *People) replaceCodes(ctx context.Context, before, next []string) error {
	password := noCodes
	if len(next) > 0 {
		password = strings.Join(next, "\n")
	}
	if _, err := b.Matters.Step(ctx, b.Ledger.OwnCaller(), b.Ledger.Policy.Load().Usernames[records.BreakGlassUser], "set_password", "",
		matter.Input{Fields: map[string]any{records.FieldPassword: password}}); err != nil {
		return err
	}
	var ended []string
	for _, hash := range before {
		if !slices.Contains(next, hash) {
			ended = append(ended, digestOf(hash))
		}
	}
	if len(ended) == 0 {
		return nil
	}
	return b.sheet.facts.Put(ctx, b.Ledger.Organisation(), prefixEndedCodes+digestOf(strings.Join(ended, "")), ended)
}

// spendCode ends a code, and reports whether it was among the unused ones.
func (b *People) spendCode(ctx context.Context, code string) (bool, error) {
	hashes, err := b.unusedCodes()
	code = domain.NormalNumber(code)
	at := slices.IndexFunc(hashes, func(hash string) bool { return passwords.CheckPassword(code, hash) })
	if err != nil || at < 0 {
		return false, err
	}
	return true, b.replaceCodes(ctx, hashes, slices.Delete(slices.Clone(hashes), at, at+1))
}

// ReplaceSheet puts another sheet in force, given the hashes of its codes and its public key.
func (b *People) ReplaceSheet(ctx context.Context, hashes []string, recipient string) error {
	b.sheet.replacing.Lock()
	defer b.sheet.replacing.Unlock()
	before, err := b.unusedCodes()
	if err != nil && !ledger.Unreadable(err) { // A box that is catching up may lack their key. The step replaces them all the same.
		return err
	}
	if err := b.replaceCodes(ctx, before, hashes); err != nil {
		return err
	}
	if old := b.Ledger.ID.Recipient(); old != "" {
		if err := b.sheet.facts.Put(ctx, b.Ledger.Organisation(), prefixSuccessor+old, recipient); err != nil {
			return err
		}
	}
	return b.Ledger.ID.SetRecipient(recipient)
}

// followSheet keeps a restored box from sealing its backups to a sheet that was replaced.
func (b *People) followSheet(context.Context) error {
	b.sheet.replacing.Lock()
	defer b.sheet.replacing.Unlock()
	for {
		var next string
		replaced, err := b.sheet.facts.Get(b.Ledger.Organisation(), prefixSuccessor+b.Ledger.ID.Recipient(), &next)
		if err != nil || !replaced {
			return err
		}
		if err := b.Ledger.ID.SetRecipient(next); err != nil {
			return err
		}
		if err := b.Ledger.AuditSystem(audit.Entry{Action: "new_sheet", Result: "ok"}); err != nil {
			return err
		}
	}
}

// revivedCodes lists the codes of the backup's sheet as one item, while any of them works.
func (b *People) revivedCodes(int64) ([]view.Access, error) {
	r, _ := b.Ledger.RestorationOf()
	hashes, err := b.unusedCodes()
	if err != nil || len(hashes) == 0 || b.Ledger.ID.Recipient() != r.Recipient || !b.emergencyAccount().Active() {
		return nil, err
	}
	return []view.Access{b.Views.AccessOf(b.emergencyAccount())}, nil
}

func (b *People) revokeCodes(ctx context.Context, _ policy.Caller, _ string) error {
	before, err := b.unusedCodes()
	if err != nil {
		return err
	}
	return b.replaceCodes(ctx, before, nil)
}
