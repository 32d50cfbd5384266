package callout

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// receivers lists the providers that a tenant's messages and calls go through.
func (b *Callouts) receivers(tenant string) (all []view.Receiver, err error) {
	g, err := b.gateway(tenant)
	for _, way := range g.allWays() {
		r := view.Receiver{Name: "短信网关", What: "被召集人员、承办人、承办单位的联系人和留了手机号的群众的号码，以及短信内容"}
		switch way {
		case muster.Voice:
			r = view.Receiver{Name: "语音网关", What: "被召集人员的号码和呼叫内容"}
		case wayGroup:
			r = view.Receiver{Name: "工作群机器人", What: "召集的通知"}
		}
		p := g.provider(way)
		r.How = strings.TrimSpace("发送到 " + strings.TrimPrefix(p.server(), "://") + " （" + p.Preset + "）")
		all = append(all, r)
	}
	return all, err
}
