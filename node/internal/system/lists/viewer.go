package lists

import (
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// viewer is what one person may see, with what this package adds to it.
type viewer struct {
	*view.Viewer
	Box *Lists
}

func (b *Lists) viewer(c policy.Caller) *viewer { return &viewer{b.Views.For(c), b} }
