package joining

import (
	"context"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

// Token makes a token for one box of an organisation.
func (j *Joiner) Token(organisation string, life time.Duration) (api.CountyToken, error) {
	m, err := j.county.Active()
	if err != nil {
		return api.CountyToken{}, err
	}
	if err := j.checkListed(organisation); err != nil && m.Order().Governs(m.Self()) { // Others are told that they cannot invite.
		return api.CountyToken{}, err
	}
	t, err := m.Invite(organisation, life)
	if err != nil {
		return api.CountyToken{}, words.Explain(err)
	}
	out := api.CountyToken{Token: t.String(), Organisation: t.Organisation, Expires: t.Expires.UnixMilli(), Addresses: t.Addresses}
	out.QR, err = printing.QR(out.Token)
	return out, err
}

// TryToken tells the first-run wizard how to found the box for a token. A token that the county
// would refuse is found out here, before the box is founded for the wrong township or level.
func (j *Joiner) TryToken(ctx context.Context, in api.SetupToken) (api.SetupInvitation, error) {
	if !j.box.Ledger.SetupNeeded() {
		return api.SetupInvitation{}, errs.ErrState
	}
	if err := j.box.Matters.CheckSetupCode(in.Code); err != nil { // Only somebody at the box can make it dial.
		return api.SetupInvitation{}, err
	}
	token, err := cluster.ParseToken(in.Token)
	if err != nil {
		return api.SetupInvitation{}, words.Explain(err)
	}
	level, err := cluster.TryToken(ctx, j.county.Config(), token)
	if err != nil {
		return api.SetupInvitation{}, words.Explain(err)
	}
	if level > envelope.Level {
		return api.SetupInvitation{}, &policy.CountyError{Code: "newer_county", Text: words.Format(
			"县里已启用第 %d 级规则，本机的版本还不认识。请先安装县中心所用的版本，再用同一个入网码加入",
			"the county has rules level %d in force, which this release does not know. "+
				"Install the county's release first, then use the same token",
			level,
		)}
	}
	if level < envelope.BaselineLevel {
		return api.SetupInvitation{}, words.Refusal("older_county")
	}
	return api.SetupInvitation{Organisation: token.Organisation, OlderCounty: level < envelope.Level}, nil
}

// checkListed refuses a token for an organisation that the county's tree lacks. Its box would lose
// its own place in the tree by joining, since only the county's records of townships count.
func (j *Joiner) checkListed(organisation string) error {
	p := j.box.Ledger.Policy.Load()
	if _, listed := p.ByCode[organisation]; listed && p.TenantOf(organisation) == organisation {
		return nil
	}
	return &policy.CountyError{Code: "not_listed", Text: words.Format(
		"县里的组织机构中没有代码为 %s 的乡镇。请核对代码，或先在县中心的“县级联网”页添加这个乡镇",
		"the county has no township with the code %s. Check the code, or first add the township on the page County of the county's box",
		organisation,
	)}
}
