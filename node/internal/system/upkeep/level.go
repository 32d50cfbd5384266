package upkeep

import (
	"context"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// ConnectLevelPlan names the source of LevelPlan.
func (b *Upkeep) ConnectLevelPlan(source func(lang string) *api.LevelPlan) {
	b.levelPlan.Store(&source)
}

// LevelPlan says when the newest level comes into force by itself. It is nil if that is not planned.
func (b *Upkeep) LevelPlan(lang string) *api.LevelPlan {
	if source := b.levelPlan.Load(); source != nil {
		return (*source)(lang)
	}
	return nil
}

// levelRows tells when the rules level rises by itself, or what it waits for.
func (b *Upkeep) levelRows(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	plan := b.LevelPlan(v.Lang)
	if plan == nil {
		return nil, nil
	}
	var waits []string
	for _, w := range plan.Waits {
		waits = append(waits, w.Text)
	}
	return []view.InboxRow{{Key: "level", Group: view.GroupOther, Title: plan.Text, Progress: strings.Join(waits, " "),
		Page: "admin/county", Action: view.InboxAction{Title: v.Say("查看", "Open")}}}, nil
}
