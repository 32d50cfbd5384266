package control

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
)

// upgrading makes a tool of something that the box's agent for upgrades does. It answers how things stand afterwards.
func (t tools) upgrading(action string, do func(*rollout.Agent, *call) (version string, err error)) func(*call) (any, error) {
	return func(c *call) (any, error) {
		if t.o.County == nil {
			return nil, &Problem{Text: domain.Text{
				ZH: "本机没有在运行：请先执行 systemctl start fengqiao", EN: "the box is not running: first run systemctl start fengqiao"}}
		}
		agent := t.o.County.Upgrades()
		if do != nil {
			version, err := do(agent, c)
			if err := t.o.Box.Views.AuditCountyAction(policy.Caller{}, action, version, err); err != nil {
				return nil, err
			}
		}
		return agent.Status(c.lang)
	}
}

func stageUpgrade(a *rollout.Agent, c *call) (string, error) { return a.Stage(c.body) }

func installUpgrade(a *rollout.Agent, _ *call) (string, error) { return a.Install() }
