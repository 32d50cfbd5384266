package policy

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Features do not ask for the rules level. The writer refuses an operation that only newer rules allow, and such work has no
// lesser form at a lower level. Nothing that protects people or rings for help may depend on such an operation.

// NewerRules says why such work is refused.
var NewerRules = domain.Text{
	ZH: "这项功能要等新一级规则启用，启用时间见“县级联网”页",
	EN: "This needs the newer rules. The page County says when they come into force.",
}

// ErrNewerRules is that refusal.
func ErrNewerRules() error { return errs.Wrong("", "newer_rules", NewerRules.ZH, NewerRules.EN) }

// HasLevel reports whether a rules level is in force. It is only for what cannot be left to the writer's refusal,
// because that would come too late or would also stop a call or a restriction.
func (p *Policy) HasLevel(level uint16) bool { return p.Box.Level() >= level }
