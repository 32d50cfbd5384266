package people

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
)

// The box cannot know how a provider checked somebody, so it asks for its own second factor too. Until the code has come
// there is no session, only a ticket that is good for giving the code.
var bucketVouched = localdb.Cache("vouched")

const vouchedLife = 5 * time.Minute

var errTicket = refusedCode("sign_in_again", "等待动态码的时间太长，请重新登录", "The code came too late. Sign in again.")

// awaitsCode is the refusal that carries the ticket.
type awaitsCode struct{ ticket string }

func (awaitsCode) Error() string    { return errCodeNeeded.Error() }
func (awaitsCode) Unwrap() error    { return errCodeNeeded }
func (a awaitsCode) Ticket() string { return a.ticket }

// vouchedFor opens the session of somebody for whom the provider has vouched, or gives the ticket.
func (b *People) vouchedFor(ctx context.Context, acc *policy.Account, name string, from Origin) (*Session, error) {
	_, err := b.secondStep(ctx, acc, "", from)
	if err == nil {
		return b.begin(acc, name, wayProvider, "", from)
	}
	if !errors.Is(err, errCodeNeeded) {
		return nil, err
	}
	ticket := rand.Text()
	if err := b.Ledger.KV.Put(bucketVouched, passwords.SessionKey(ticket), []byte(acc.ID.String()), time.Now().Add(vouchedLife)); err != nil {
		return nil, err
	}
	return nil, awaitsCode{ticket}
}

// FinishByProvider takes the code of somebody whom SignInByProvider refused with an error that has a method Ticket.
func (b *People) FinishByProvider(ctx context.Context, ticket, code string, from Origin) (*Session, error) {
	text, _, err := b.Ledger.KV.Get(bucketVouched, passwords.SessionKey(ticket))
	if err != nil {
		return nil, err
	}
	id, err := envelope.ParseRecordID(string(text))
	p := b.Ledger.Policy.Load()
	acc := p.Accounts[id]
	if err != nil || !b.vouchable(acc) {
		return nil, errTicket
	}
	if err := b.mayEnter(p, acc); err != nil {
		return nil, err
	}
	by, err := b.secondStep(ctx, acc, code, from)
	if err == nil {
		err = b.Ledger.KV.Delete(bucketVouched, passwords.SessionKey(ticket))
	}
	if err != nil {
		return nil, err
	}
	return b.begin(acc, acc.Username, wayProvider, by, from)
}
