package view

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// StatusLine is the one line on top of every screen.
func (b *Views) StatusLine() domain.Text {
	text, _ := b.Status()
	return text
}

// Status is the line on top of every screen, and whether all is well. Where
// nobody gets through, it has the telephone: a township's box that of the county,
// the county's those of the townships that are cut off.
func (b *Views) Status() (text domain.Text, well bool) {
	if p := b.Ledger.Policy.Load(); policy.IsClosed(p, b.Ledger.Organisation()) {
		return policy.ClosedText(p, b.Ledger.Organisation()), false
	}
	box := boxWell
	if fails := b.ViewHooks.BackupFails; fails != nil && fails() {
		box = domain.Text{ZH: "本机备份异常", EN: "This box's backup needs attention"}
	}
	l, joined := b.Ledger.LinkStatus()
	if !joined {
		return countylink.Join([]domain.Text{box, countylink.CountyAlone}), box == boxWell
	}
	now, p := time.Now(), b.Ledger.Policy.Load()
	says, condition := l.Say(now, l.Quiet(now)), l.Condition(now)
	well = condition == countylink.Well || condition == countylink.Reaching
	if condition == countylink.CutOff {
		says[0] = p.WithPhone(says[0], p.CountyOf(b.Ledger.Organisation()))
	}
	silent := b.silent(now)
	if len(silent) > 0 && condition == countylink.Well {
		says = says[1:] // not for everybody
	}
	for _, s := range silent[:min(len(silent), namedSilent)] {
		says = append(says, s.say(p, now))
	}
	if more := len(silent) - namedSilent; more > 0 {
		says = append(says, health.Say("另有 %d 个单位失联", "%d more cut off", more))
	}
	return countylink.Join(append([]domain.Text{box}, says...)), well && box == boxWell && len(silent) == 0
}

// HeardOf is what was known of the boxes of a county at a time.
type HeardOf struct {
	at      time.Time
	tenants map[string]countylink.TenantLink
}

// heardEvery is how often the line on top looks at the others: each look asks
// them all how they are.
const heardEvery = 15 * time.Second

// silent are the tenants that a county's box cannot reach; others telephone the
// county.
func (b *Views) silent(now time.Time) []silence {
	if !b.Lookup.IsCounty(b.Ledger.Organisation()) {
		return nil
	}
	h := b.HeardOf.Load()
	if h == nil || now.Sub(h.at) >= heardEvery {
		h = &HeardOf{now, b.Ledger.CountyReach().Houses()}
		b.HeardOf.Store(h)
	}
	return slices.DeleteFunc(Silences(h.tenants, b.Ledger.Lifecycle.Started, now), func(s silence) bool {
		return b.Ledger.HoldsSeat(s.tenant)
	})
}

// namedSilent is how many tenants that are cut off stand on top by name.
const namedSilent = 2

// silence is a tenant whose box cannot be reached.
type silence struct {
	tenant string
	Since  time.Time
}

func (s silence) say(p *policy.Policy, now time.Time) domain.Text {
	if days := int(now.Sub(s.Since).Hours() / 24); days >= 2 {
		return p.WithPhone(health.Say("%s失联 %d 天", "%s cut off for %d days", p.Name(s.tenant), days), s.tenant)
	}
	return p.WithPhone(health.Say("%s失联 %s", "%s cut off for %s", p.Name(s.tenant), countylink.HoursMinutes(now.Sub(s.Since))), s.tenant)
}

// Silences are the tenants that are cut off, the longest first.
func Silences(lines map[string]countylink.TenantLink, began, now time.Time) (out []silence) {
	for tenant, l := range lines {
		if since, silent := l.SilentSince(began, now); silent {
			out = append(out, silence{tenant, since})
		}
	}
	slices.SortFunc(out, func(a, b silence) int { return cmp.Or(a.Since.Compare(b.Since), strings.Compare(a.tenant, b.tenant)) })
	return out
}

var boxWell = domain.Text{ZH: "本机正常", EN: "This box is healthy"}

// CountyCheck is the county's line of the box's health: never a failure of
// the box.
func (b *Views) CountyCheck() health.Check {
	if state := b.Ledger.Joining(); state.ZH != "" {
		return health.Check{Name: "county", Text: state}
	}
	l, ok := b.Ledger.LinkStatus()
	if !ok {
		return health.Check{Name: "county", OK: true, Text: countylink.CountyAlone}
	}
	now := time.Now()
	return health.Check{Name: "county", OK: l.Condition(now) == countylink.Well, Text: countylink.Join(l.Say(now, 0))}
}

// AuditCountyAction audits what was done about the county, an action of the table
// audit_action: by the user, or by the technician at the terminal.
func (b *Views) AuditCountyAction(c policy.Caller, action, object string, err error) error {
	result := "ok"
	if err != nil {
		result = "refused"
	}
	return errors.Join(err, b.Ledger.AuditCaller(c, audit.Entry{Action: action, Object: object, Result: result}))
}
