package assembly

import (
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/account"
	"github.com/fengqiao/fengqiao/node/internal/feature/answers"
	"github.com/fengqiao/fengqiao/node/internal/feature/archive"
	"github.com/fengqiao/fengqiao/node/internal/feature/assessment"
	"github.com/fengqiao/fengqiao/node/internal/feature/calendar"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
	"github.com/fengqiao/fengqiao/node/internal/feature/cases"
	"github.com/fengqiao/fengqiao/node/internal/feature/citizens"
	"github.com/fengqiao/fengqiao/node/internal/feature/conflicts"
	"github.com/fengqiao/fengqiao/node/internal/feature/conversation"
	"github.com/fengqiao/fengqiao/node/internal/feature/conversion"
	"github.com/fengqiao/fengqiao/node/internal/feature/covenants"
	"github.com/fengqiao/fengqiao/node/internal/feature/duty"
	"github.com/fengqiao/fengqiao/node/internal/feature/evacuation"
	"github.com/fengqiao/fengqiao/node/internal/feature/fieldwork"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/handoff"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/legalaid"
	"github.com/fengqiao/fengqiao/node/internal/feature/masterdata"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/feature/mediation"
	"github.com/fengqiao/fengqiao/node/internal/feature/modules"
	"github.com/fengqiao/fengqiao/node/internal/feature/notices"
	"github.com/fengqiao/fengqiao/node/internal/feature/open311"
	"github.com/fengqiao/fengqiao/node/internal/feature/outbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/papers"
	"github.com/fengqiao/fengqiao/node/internal/feature/personal"
	"github.com/fengqiao/fengqiao/node/internal/feature/petitions"
	"github.com/fengqiao/fengqiao/node/internal/feature/pictures"
	"github.com/fengqiao/fengqiao/node/internal/feature/processing"
	"github.com/fengqiao/fengqiao/node/internal/feature/programs"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/feature/reports"
	"github.com/fengqiao/fengqiao/node/internal/feature/responses"
	"github.com/fengqiao/fengqiao/node/internal/feature/retention"
	"github.com/fengqiao/fengqiao/node/internal/feature/rewards"
	"github.com/fengqiao/fengqiao/node/internal/feature/scans"
	"github.com/fengqiao/fengqiao/node/internal/feature/sensors"
	"github.com/fengqiao/fengqiao/node/internal/feature/sharing"
	"github.com/fengqiao/fengqiao/node/internal/feature/succession"
	"github.com/fengqiao/fengqiao/node/internal/feature/supervision"
	"github.com/fengqiao/fengqiao/node/internal/feature/systems"
	"github.com/fengqiao/fengqiao/node/internal/feature/tasks"
	"github.com/fengqiao/fengqiao/node/internal/feature/telephone"
	"github.com/fengqiao/fengqiao/node/internal/feature/tickets"
	"github.com/fengqiao/fengqiao/node/internal/feature/wall"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/precedent"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// System holds the system services.
type System struct {
	Search *search.Search
	Lists  *lists.Lists
	People *people.People
	Upkeep *upkeep.Upkeep
}

// Features holds those features that are called by name. The others are reached through their routes and hooks.
type Features struct {
	Account    *account.Account
	Calendar   *calendar.Calendar
	Citizens   *citizens.Citizens
	Conflicts  *conflicts.Conflicts
	Duty       *duty.Duty
	MasterData *masterdata.MasterData
	Papers     *papers.Papers
	Reports    *reports.Reports
	Responses  *responses.Responses
	Sensors    *sensors.Sensors
	Wall       *wall.Wall
}

// newCore builds the parts of the core. Each gets the parts that it calls, and reaches the later ones only through hooks.
func newCore(o ledger.Options) *Box {
	b := &Box{Ledger: ledger.New(o)}
	b.Lookup = lookup.New(b.Ledger)
	b.Custody = custody.New(b.Ledger, b.Lookup)
	b.Files = files.New(b.Ledger, b.Lookup, protection.New(b.Ledger, b.Lookup))
	b.Matters = matter.New(b.Ledger, b.Lookup, b.Custody, b.Files)
	b.Views = view.New(b.Ledger, b.Lookup, b.Custody, b.Files, b.Matters)
	return b
}

// addParts adds every system service, shared model and feature to the core. Their hooks run in this order.
func (b *Box) addParts() {
	core, system, f := b.Views, &b.System, &b.Features
	a, reg := app.New(core), app.NewRegistry(core)
	defer reg.Close()
	b.app = a

	incident.Register(a, reg)
	roster.Register(a, reg)
	inbox.New(a, reg)
	f.Duty = duty.New(a, reg)
	matterlist.New(a, reg)
	system.Search = search.New(core)
	system.Lists = lists.New(core)
	f.Wall = wall.New(a, reg)
	f.Reports = reports.New(a, reg)
	f.Papers = papers.New(a, reg)
	system.People = people.New(core)
	f.Conflicts = conflicts.New(a, reg)
	system.Upkeep = upkeep.New(core)
	f.Calendar = calendar.New(a, reg)
	f.MasterData = masterdata.New(a, reg)
	f.Responses = responses.New(a, reg)
	f.Citizens = citizens.New(a, reg)
	f.Account = account.New(a, reg)
	intake.Register(core)
	a.Imports = system.Lists.Importer()
	a.Search.Words = system.Search.Words()
	scans.New(a, reg)
	archive.New(a, reg)
	notices.New(reg)
	petitions.New(a, reg) // It comes after papers, whose list on a record's page decides which steps it hides.
	registers.New(a, reg, precedent.New(a, reg))
	cases.New(a, reg)
	supervision.New(a, reg)
	conversation.New(a, reg)
	mediation.New(a, reg)
	conversion.New(a, reg)
	legalaid.New(a, reg)
	covenants.New(a, reg)
	personal.New(a, reg)
	evacuation.New(a, reg)
	figures.New(a, reg)
	assessment.New(a, reg)
	rewards.New(a, reg)
	pictures.New(a, reg)
	retention.New(a, reg)
	processing.New(a, reg)
	succession.New(a, reg)
	rounds.Register(reg)
	fieldwork.New(a, reg)
	modules.New(a, reg, func() bool { return len(f.Wall.Displays().Items) > 0 })

	// These exchange data with other systems.
	integrations := integration.New(a, reg)
	systems.New(a, reg, integrations)
	f.Sensors = sensors.New(a, reg, integrations)
	tickets.New(a, reg, integrations)
	outbox.New(a, reg, integrations)
	telephone.New(a, reg, integrations)
	sharing.New(a, reg, integrations)
	programs.New(a, reg, integrations)
	gateway := callout.New(a, reg, integrations)
	f.Citizens.SendTexts(reg, gateway)
	f.Citizens.SendLinks(reg, gateway)
	open311.New(a, reg, integrations, f.Citizens)
	answers.New(a, reg)
	tasks.New(a, reg)
	handoff.New(a, reg, integrations, f.Papers)
}
