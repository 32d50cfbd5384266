package app

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

func emptyBox() (*App, *Registry) {
	core := &view.Views{ViewHooks: view.Hooks{Slots: map[any]any{}, Kinds: map[string]view.KindRules{}}}
	return &App{Views: Views{core: core}}, NewRegistry(core)
}

func TestEachBoxFillsItsOwnSlots(t *testing.T) {
	var name, other Slot[func() string]
	town, townRegistry := emptyBox()
	county, countyRegistry := emptyBox()
	name.Provide(townRegistry, func() string { return "town" })
	other.Provide(townRegistry, func() string { return "other" })
	name.Provide(countyRegistry, func() string { return "county" })
	if got := [...]string{name.Of(town)(), other.Of(town)(), name.Of(county)()}; got != [...]string{"town", "other", "county"} {
		t.Errorf("the slots give %q", got)
	}
}

func TestWrongRegistrationPanics(t *testing.T) {
	filled, empty := Slot[func()]{Name: "filled"}, Slot[func()]{Name: "empty"}
	for want, misuse := range map[string]func(*App, *Registry){
		"two features provide filled":         func(_ *App, reg *Registry) { filled.Provide(reg, func() {}) },
		"no feature provides empty":           func(a *App, _ *Registry) { empty.Of(a) },
		"only while they are constructed":     func(_ *App, reg *Registry) { reg.Close(); empty.Provide(reg, func() {}) },
		"two features set the rules of shift": func(_ *App, reg *Registry) { reg.Kind("shift", view.KindRules{}) },
	} {
		t.Run(want, func(t *testing.T) {
			a, reg := emptyBox()
			filled.Provide(reg, func() {})
			reg.Kind("shift", view.KindRules{OnWall: true})
			defer func() {
				if got, _ := recover().(string); !strings.Contains(got, want) {
					t.Errorf("the panic is %q", got)
				}
			}()
			misuse(a, reg)
		})
	}
}
