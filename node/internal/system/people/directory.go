package people

import (
	"context"
	"errors"
	"time"

	"github.com/go-ldap/ldap/v3"

	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	serverAnswers = 3 * time.Second
	// directoryRests is how long one that did not answer is left alone: people wait in line behind it.
	// So is one that refused the search account, which it might otherwise lock.
	directoryRests = 30 * time.Second
)

// directoryTrouble is why the directory could not judge the last password.
type directoryTrouble struct {
	*directoryFault
	at time.Time
}

func (t *directoryTrouble) rests() bool {
	return t != nil && (t.away() || t.field == fieldReaderPassword) && time.Since(t.at) < directoryRests
}

// wayIn says what a password opened, and asks the box's own first. If it opens nothing, the failure is counted
// and the error is ErrCredentials, ErrCatchingUp or ErrDirectory.
func (b *People) wayIn(ctx context.Context, visit Visit, acc *policy.Account, username, password string) (string, error) {
	if b.passwordFits(acc, password) {
		return wayOwn, nil
	}
	// A name that nobody has is treated like a colleague's, so that neither time nor answer tells who has an account.
	if acc != nil && !b.vouchable(acc) || password == "" || !isUsername(username) {
		b.Guard.Fail(visit, time.Now())
		return "", b.wrongCredentials()
	}
	known, fault := b.directoryKnows(ctx, username, password)
	if known && acc != nil {
		return wayDirectory, nil
	}
	if fault != nil && ctx.Err() == nil { // Hanging up must not earn more tries.
		b.Guard.fail(visit, unjudgedPerPlace, time.Now())
		return "", errs.ErrDirectory
	}
	b.Guard.Fail(visit, time.Now())
	return "", b.wrongCredentials()
}

// wrongCredentials is the same for every name. A box that is still applying the county's history, as a replaced one does,
// cannot know that a password is wrong.
func (b *People) wrongCredentials() error {
	if link, _ := b.Ledger.LinkStatus(); link.In > countylink.InFlight {
		return errs.ErrCatchingUp
	}
	return errs.ErrCredentials
}

// isUsername keeps what no account can be called from the directory, whose complaint would look like a wrong setting.
func isUsername(name string) bool {
	var wrong errs.InputError
	policy.CheckUsername(&wrong, "", name)
	return wrong.OrNil() == nil
}

func (b *People) directoryKnows(ctx context.Context, username, password string) (known bool, fault *directoryFault) {
	w, err := b.ways()
	switch last := b.directoryTrouble.Load(); {
	case err != nil:
		fault = directoryAway(err)
	case w.Directory == "":
		return false, nil
	case last.rests():
		return false, last.directoryFault
	default:
		fault = w.withDirectory(ctx, b.Ledger.Dialer(), func(d directory) *directoryFault {
			entry, fault := d.entryOf(username)
			if fault == nil {
				known, fault = d.accepts(entry, password)
			}
			return fault
		})
	}
	if fault == nil {
		b.directoryTrouble.Store(nil)
	} else if ctx.Err() == nil {
		b.directoryTrouble.Store(&directoryTrouble{fault, time.Now()})
		b.logDirectory(fault)
	}
	return known, fault
}

// logDirectory keeps only the result code of a server's answer, whose text may repeat a person's name.
func (b *People) logDirectory(fault *directoryFault) {
	if fault.away() {
		b.Ledger.Log.Warn("the directory does not answer", "err", fault.cause)
		return
	}
	said := new(ldap.Error)
	errors.As(fault.cause, &said)
	b.Ledger.Log.Warn("a setting of the directory is wrong", "err", fault, "status", said.ResultCode)
}

func (b *People) checkDirectory() []health.Check {
	last := b.directoryTrouble.Load()
	if last == nil {
		return nil
	}
	text := health.Say("上次登录时连不上 LDAP 服务器；本机密码照常可用", "The directory did not answer at the last sign-in. Own passwords work.")
	if !last.away() {
		text.ZH = last.why.ZH + "。请安全管理员在“登录方式”里核对；本机密码照常可用"
		text.EN = last.why.EN + " The security administrator should check Ways to sign in. Own passwords work."
	}
	return []health.Check{{Name: "directory", Text: text}}
}
