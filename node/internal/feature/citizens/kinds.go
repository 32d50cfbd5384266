package citizens

import (
	"embed"

	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }
