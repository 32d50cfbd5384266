package callout

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/muster"
)

// HasSMS reports whether a tenant has a gateway for text messages.
func (b *Callouts) HasSMS(tenant string) (bool, error) {
	g, err := b.gateway(tenant)
	return g.SMS.Address != "", err
}

// SendSMS sends one text message for another feature. It returns jobs.ErrNotYet while the send gate holds its cause.
func (b *Callouts) SendSMS(ctx context.Context, tenant, id, phone, text string, cause envelope.OpID) error {
	hold, err := b.integrations.SendHold(tenant)
	if err != nil {
		return err
	}
	if hold.Holds(cause) {
		return jobs.ErrNotYet
	}
	g, err := b.gateway(tenant)
	if err != nil {
		return err
	}
	return b.send(ctx, g, Message{ID: id, Way: muster.SMS, To: phone, Text: text})
}
