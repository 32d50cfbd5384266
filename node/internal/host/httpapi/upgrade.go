package httpapi

import (
	"errors"
	"io"
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

func upgradeRoutes(g *registry) {
	add(g, Route{Method: get, Path: "/upgrade", ID: "getUpgrade", Permission: PermSystem, Status: 200,
		Summary: "The staged upgrade file, how the last upgrade went, and how far the county's boxes are"},
		func(c *call, _ none) (api.Upgrade, error) {
			return c.upgrading("", func(*rollout.Agent) (string, error) { return "", nil })
		})
	add(g, Route{Method: put, Path: "/upgrade/file", ID: "stageUpgrade", Permission: PermSystem, Status: 200, Repeat: RepeatHarmless,
		Accepts: "application/octet-stream", Limit: upgrade.MaxFile, Summary: "Stage a signed upgrade file; nothing is installed yet"},
		func(c *call, _ none) (api.Upgrade, error) {
			var file io.Reader
			if err := c.into(&file); err != nil {
				return api.Upgrade{}, err
			}
			return c.upgrading("upgrade_file", func(a *rollout.Agent) (string, error) {
				version, err := a.Stage(file)
				if err != nil {
					_, _ = io.Copy(io.Discard, file) // a browser shows no refusal before it has sent everything
				}
				return version, err
			})
		})
	add(g, Route{Method: post, Path: "/upgrade", ID: "installUpgrade", Permission: PermSystem, Status: 200, Repeat: RepeatAnswer,
		Summary: "Back this box up and have the staged file installed on it"},
		func(c *call, _ none) (api.Upgrade, error) {
			return c.upgrading("upgrade_install", (*rollout.Agent).Install)
		})
	add(g, Route{Method: put, Path: "/upgrade/plan", ID: "planUpgrade", Permission: PermSystem, Status: 200, Repeat: RepeatAnswer,
		Summary: "Send the staged file to the county's boxes: one installs it first, the others at an hour"},
		func(c *call, in api.UpgradePlan) (api.Upgrade, error) {
			return c.upgrading("upgrade_plan", func(a *rollout.Agent) (string, error) { return a.Plan(in) })
		})
	add(g, Route{Method: del, Path: "/upgrade/plan", ID: "endUpgradePlan", Permission: PermSystem, Status: 200, Repeat: RepeatHarmless,
		Summary: "Tell no further box to install"},
		func(c *call, _ none) (api.Upgrade, error) {
			return c.upgrading("upgrade_plan_end", func(a *rollout.Agent) (string, error) { return "", a.EndPlan() })
		})
}

// upgrading does something with the box's agent, audits it under the action if one is named, and says how things stand afterwards.
func (c *call) upgrading(action string, do func(*rollout.Agent) (version string, err error)) (api.Upgrade, error) {
	version, err := do(c.server.o.County.Upgrades())
	if action != "" {
		err = c.server.box.NoteCounty(c.caller.User, action, version, err)
	}
	if refusal, ok := errors.AsType[*upgrade.Refusal](err); ok {
		err = problem{status: http.StatusUnprocessableEntity, code: "upgrade_refused", zh: refusal.Text.ZH, en: refusal.Text.EN}
	}
	if err != nil {
		return api.Upgrade{}, err
	}
	return c.server.o.County.Upgrades().Status(c.lang())
}
