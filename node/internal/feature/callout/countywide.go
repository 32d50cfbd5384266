package callout

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/countywide"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// countyGateway lets townships send through the county's gateway. Each box sends by itself, so it works with the line cut.
func (b *Callouts) countyGateway() countywide.Definition {
	return countywide.Definition{
		Name: "gateway", Title: domain.Text{ZH: "短信语音网关", EN: "Gateway"}, Path: "/gateway", ID: "Gateway", Right: route.System,
		Value: func() ([]byte, error) {
			g, err := b.ownGateway(b.app.Node.Organisation())
			if err != nil || len(g.ways()) == 0 {
				return nil, err
			}
			g.Replies = false // The gateway brings them to the county's box, which does not know a township's call-outs.
			return json.Marshal(g)
		},
		HasOwn: func(tenant string) (bool, error) {
			g, err := b.ownGateway(tenant)
			return len(g.ways()) > 0, err
		},
		Describe: func(value []byte) string {
			var g Gateway
			if json.Unmarshal(value, &g) != nil {
				return ""
			}
			return strings.Join(slices.Compact(g.servers()), ", ")
		},
		Changed: func() error {
			b.trouble.Store(nil)
			return nil
		},
	}
}

// gateway is the one in force for a tenant: the county's or its own.
func (b *Callouts) gateway(tenant string) (g Gateway, err error) {
	value, err := b.county.ValueFor(tenant)
	if err != nil {
		return g, err
	}
	if value == nil {
		return b.ownGateway(tenant)
	}
	err = json.Unmarshal(value, &g)
	return g, err
}
