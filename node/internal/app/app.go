// Package app is the boundary between the core of a box and its features. A feature calls the core
// through an [App] and adds its own work through a [Registry]. It can reach nothing else of the core.
package app

import (
	"log/slog"

	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
)

// App holds the services that the core offers to features. They may be kept from the start,
// and used once the box has opened.
type App struct {
	Node        Node
	Directory   Directory
	Records     Records
	Commands    Commands
	Intake      intake.Intake
	Files       Files
	Imports     Imports
	Search      Search
	Replication Replication
	Views       Views
	Audit       Audit
	Sessions    Sessions
	KV          *localdb.DB
	Dial        dial.Dialer
	Log         *slog.Logger
}

// New returns the services of a core. Each embeds small interfaces, which list what features may call of one part.
func New(views *view.Views) *App {
	ledger, lookup, matters := views.Ledger, views.Lookup, views.Matters
	return &App{
		Node:        Node{ledger, views, views},
		Directory:   Directory{lookup, matters, views},
		Records:     Records{ledger, lookup, matters, views, views.Protection, views},
		Commands:    Commands{ledger, matters, views},
		Intake:      intake.Of(matters),
		Files:       Files{views.Files, matters, views},
		Search:      Search{searchFromViews: views},
		Replication: Replication{views.Custody, views},
		Views:       Views{views, views},
		Audit:       Audit{ledger, views, views},
		Sessions:    Sessions{views},
		KV:          &ledger.KV,
		Dial:        ledger.Dialer(),
		Log:         ledger.Log,
	}
}
