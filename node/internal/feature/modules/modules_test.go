package modules_test

import (
	"errors"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/feature/modules"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func list(b *apptest.Box, who string) []modules.Module {
	b.T.Helper()
	return apptest.Call[modules.ModuleList](b, who, "listModules", "", nil).Items
}

func expectShown(b *apptest.Box, who string, want ...string) {
	b.T.Helper()
	var shown []string
	for _, m := range list(b, who) {
		if m.Used || m.On {
			shown = append(shown, m.ID)
		}
	}
	if !slices.Equal(shown, want) {
		b.T.Errorf("%s is shown %v, want %v", who, shown, want)
	}
}

func addSensor(b *apptest.Box) {
	b.T.Helper()
	b.MustCreate("duty", "sensor", "add", map[string]any{"title": "粮仓", "device": "D1", "type": "smoke", "village": fixture.Fengqiao})
}

func TestModuleAppearsWithItsFirstRecord(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	expectShown(b, "duty")
	addSensor(b)
	expectShown(b, "grid", "sensors", "sensor")
	apptest.Call[any](b, "duty", "switchModule", "", modules.ModuleSwitch{ID: "sensors"})
	expectShown(b, "duty", "sensors", "sensor")
}

func TestSwitchHoldsForEverybodyAndOutlastsARestart(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	apptest.Call[any](b, "duty", "switchModule", "", modules.ModuleSwitch{ID: "rounds", On: true})
	apptest.Call[any](b, "leader", "switchModule", "", modules.ModuleSwitch{ID: "shelter", On: true})
	b.Stop()
	b.Start()
	expectShown(b, "grid", "rounds", "shelter")
	apptest.Call[any](b, "leader", "switchModule", "", modules.ModuleSwitch{ID: "rounds"})
	expectShown(b, "grid", "shelter")

	if err := b.Try("grid", "switchModule", "", modules.ModuleSwitch{ID: "rounds", On: true}, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a grid member switches a module: %v", err)
	}
	if err := b.Try("duty", "switchModule", "", modules.ModuleSwitch{ID: "alarm", On: true}, nil); !fixture.RefusedAs(err, "unknown_module") {
		t.Errorf("what is no module is switched: %v", err)
	}
}

func TestCountyIsShownWhatItsTownshipsUse(t *testing.T) {
	t.Parallel()
	c, county, fengqiao, diankou := apptest.NewCounty(t)
	addSensor(fengqiao)
	c.Heal()
	expectShown(county, "duty", "sensors", "sensor")
	expectShown(diankou, "duty")
}

func TestBoxAndPagesKnowTheSameModules(t *testing.T) {
	t.Parallel()
	pages := os.DirFS("../../../../ui/src")
	found := func(glob, pattern string) (ids []string) {
		files, err := fs.Glob(pages, glob)
		fixture.Must(t, err)
		for _, file := range files {
			text, err := fs.ReadFile(pages, file)
			fixture.Must(t, err)
			for _, m := range regexp.MustCompile(pattern).FindAllSubmatch(text, -1) {
				ids = append(ids, string(m[1]))
			}
		}
		return ids
	}
	explained := found("features/modules/words.ts", `'purpose\.(\w+)'`)
	named := slices.Concat(found("features/*/*.ts", `module: '(\w+)'`), found("list/*.ts", `module: '(\w+)'`))
	for _, m := range list(apptest.New(t), "duty") {
		if !slices.Contains(explained, m.ID) {
			t.Errorf("%s has no sentence", m.ID)
		}
		named = slices.DeleteFunc(named, func(id string) bool { return id == m.ID })
	}
	if len(named) > 0 {
		t.Errorf("the pages name %v, which the box does not know and so never hides", named)
	}
}
