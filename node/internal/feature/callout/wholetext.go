package callout

import "github.com/fengqiao/fengqiao/node/internal/model/muster"

// SendsWholeText reports whether a tenant's text messages carry what the box writes, so that they can hold a link.
func (b *Callouts) SendsWholeText(tenant string) (bool, error) {
	g, err := b.gateway(tenant)
	return g.sendsWholeText(), err
}

func (g Gateway) sendsWholeText() bool {
	p := g.provider(muster.SMS)
	return p != nil && p.carriesText()
}
