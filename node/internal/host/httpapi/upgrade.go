package httpapi

import (
	"errors"
	"io"
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

func (s *Server) upgradeRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/upgrade", ID: "getUpgrade",
			Summary: "The staged upgrade file, how the last upgrade went, and how far the county's boxes are"},
			func(c *route.Call, _ route.None) (api.Upgrade, error) {
				return s.o.County.Upgrades().Status(c.Caller.Lang)
			}),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/upgrade/file", ID: "stageUpgrade", Repeat: route.Harmless,
			Accepts: "application/octet-stream", Limit: upgrade.MaxFile, Summary: "Stage a signed upgrade file; nothing is installed yet"},
			s.stageUpgrade),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/upgrade", ID: "installUpgrade", Repeat: route.Answer,
			Summary: "Back this box up and have the staged file installed on it"},
			func(c *route.Call, _ route.None) (api.Upgrade, error) {
				return s.runUpgradeAction(c, "upgrade_install", (*rollout.Agent).Install)
			}),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/upgrade/plan", ID: "planUpgrade", Repeat: route.Answer,
			Summary: "Send the staged file to the county's boxes: one installs it first, the others at an hour"},
			func(c *route.Call, in api.UpgradePlan) (api.Upgrade, error) {
				return s.runUpgradeAction(c, "upgrade_plan", func(a *rollout.Agent) (string, error) { return a.Plan(in) })
			}),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/upgrade/plan", ID: "endUpgradePlan",
			Repeat: route.Harmless, Summary: "Tell no further box to install"},
			func(c *route.Call, _ route.None) (api.Upgrade, error) {
				return s.runUpgradeAction(c, "upgrade_plan_end", func(a *rollout.Agent) (string, error) { return "", a.EndPlan() })
			}),
	}
}

func (s *Server) stageUpgrade(c *route.Call, file io.Reader) (api.Upgrade, error) {
	return s.runUpgradeAction(c, "upgrade_file", func(a *rollout.Agent) (string, error) {
		version, err := a.Stage(file)
		if err != nil {
			// A browser shows no response until it has sent the whole body. If reading fails too, err is still the reason to give.
			_, _ = io.Copy(io.Discard, file)
		}
		return version, err
	})
}

// runUpgradeAction calls do with the box's upgrade agent, audits the outcome and returns the new status.
func (s *Server) runUpgradeAction(c *route.Call, action string, do func(*rollout.Agent) (version string, err error)) (api.Upgrade, error) {
	version, err := do(s.o.County.Upgrades())
	err = s.audit(c, action, version, err)
	if refusal, ok := errors.AsType[*upgrade.Refusal](err); ok {
		err = problem{status: http.StatusUnprocessableEntity, code: "upgrade_refused", zh: refusal.Text.ZH, en: refusal.Text.EN}
	}
	if err != nil {
		return api.Upgrade{}, err
	}
	return s.o.County.Upgrades().Status(c.Caller.Lang)
}
