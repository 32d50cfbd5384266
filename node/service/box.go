package service

import (
	"context"
	"io"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/journals"
)

// Box is one running box. Its methods stand in the order of the package documentation.
type Box struct {
	handle
	core *assembly.Box
}

// handle lets the packages of this module reach the inside with assembly.Of.
type handle = assembly.Handle

// Open opens the box in a directory without its search index and pages, and starts its background work.
func Open(o Options) (*Box, error) {
	if o.Journals == nil {
		o.Journals = journals.OnDisk{}
	}
	core, err := assembly.Open(o)
	if err != nil {
		return nil, err
	}
	return &Box{handle: core, core: core}, nil
}

// SetupNeeded reports whether the box still has to be founded.
func (b Box) SetupNeeded() bool { return b.core.Ledger.SetupNeeded() }

// SetupCode returns the code that Found asks for.
func (b Box) SetupCode() string { return b.core.SetupCode() }

// Found gives a new box its organisation and its three administrators, and returns the emergency codes.
func (b Box) Found(ctx context.Context, f Founding) ([]string, error) { return b.core.Found(ctx, f) }

// ImportDivisions imports organisations, parents before children, and amends those that exist. In a county, rows that other
// boxes maintain are sent to them or skipped.
func (b Box) ImportDivisions(ctx context.Context, rows []Division) (api.DivisionCounts, error) {
	return b.core.System.Lists.ImportDivisions(ctx, rows)
}

// ImportCalendar imports a year's days off and make-up days, and computes every due time again.
func (b Box) ImportCalendar(ctx context.Context, c Caller, data []byte) error {
	return b.core.Features.Calendar.ImportCalendar(ctx, c, data)
}

// CreateOrganisation adds one organisation.
func (b Box) CreateOrganisation(ctx context.Context, c Caller, in api.OrganisationInput) (api.Organisation, error) {
	return b.core.Features.MasterData.CreateOrganisation(ctx, c, in)
}

// ActAs returns a caller with the rights of an account, and notes that in the audit log.
func (b Box) ActAs(username string) (Caller, error) { return b.core.System.People.ActAs(username) }

// CallerByName returns a caller with the rights of an account. Its unit then counts as one in which somebody has signed in.
func (b Box) CallerByName(username string) (Caller, bool) {
	return b.core.System.People.CallerByName(username)
}

// Technician returns the caller that stands for root at the box's own terminal.
func (b Box) Technician() Caller { return b.core.Matters.Technician() }

// SignIn checks a password and opens a session. It refuses a person who has a second factor.
func (b Box) SignIn(ctx context.Context, username, password string, from Origin) (*Session, error) {
	return b.core.System.People.SignIn(ctx, username, password, from)
}

// Session finds the session of a token and the caller it stands for, and notes that it is in use.
func (b Box) Session(token string) (*Session, Caller, error) {
	return b.core.System.People.Session(token)
}

// SignOut ends a session.
func (b Box) SignOut(s *Session) error { return b.core.System.People.SignOut(s) }

// Accounts lists every account for the security administrator.
func (b Box) Accounts(c Caller) (api.AccountList, error) { return b.core.System.People.Accounts(c) }

// Account describes one account.
func (b Box) Account(c Caller, id envelope.RecordID) (api.Account, error) {
	return b.core.System.People.Account(c, id)
}

// CreateAccount adds an account. If no password was chosen, it returns a first one, which must be changed at the first sign-in.
func (b Box) CreateAccount(ctx context.Context, c Caller, a NewAccount) (*domain.Record, string, error) {
	return b.core.System.People.CreateAccount(ctx, c, a)
}

// SetGrants replaces an account's roles.
func (b Box) SetGrants(ctx context.Context, c Caller, id envelope.RecordID, grants []domain.Grant) (*domain.Record, error) {
	return b.core.System.People.SetGrants(ctx, c, id, grants)
}

// ResetPassword gives an account a new first password and ends its sessions.
func (b Box) ResetPassword(ctx context.Context, c Caller, id envelope.RecordID) (string, error) {
	return b.core.System.People.ResetPassword(ctx, c, id)
}

// Disable ends an account. Steps that its person takes at boxes that do not know yet still count, unless cause is set.
func (b Box) Disable(ctx context.Context, c Caller, id envelope.RecordID, cause bool) (*domain.Record, error) {
	return b.core.System.People.Disable(ctx, c, id, cause)
}

// Enable makes a disabled account usable again.
func (b Box) Enable(ctx context.Context, c Caller, id envelope.RecordID) (*domain.Record, error) {
	return b.core.System.People.Enable(ctx, c, id)
}

// Unlock forgives an account's failed sign-ins.
func (b Box) Unlock(c Caller, id envelope.RecordID) error { return b.core.System.People.Unlock(c, id) }

// Create records a new matter of a kind. An empty step means the kind's first creating step.
func (b Box) Create(ctx context.Context, c Caller, kind, step string, in Input) (*domain.Record, error) {
	return b.core.Matters.Create(ctx, c, kind, step, in)
}

// Step takes a step on a record, of which the caller saw the version seen. It returns a [*Changed] if a step that conflicts was
// taken since.
func (b Box) Step(ctx context.Context, c Caller, id envelope.RecordID, step, seen string, in Input) (*domain.Record, error) {
	return b.core.Matters.Step(ctx, c, id, step, seen, in)
}

// Undo takes back the caller's own step, the newest on the record, of which seen is the version. Asking again changes nothing.
func (b Box) Undo(ctx context.Context, c Caller, id envelope.RecordID, seen string) error {
	return b.core.Matters.Undo(ctx, c, id, seen)
}

// Attach seals an upload into blobs/ and adds it to the record. The file is durable before the operation is.
func (b Box) Attach(ctx context.Context, c Caller, id envelope.RecordID, u Upload) (*domain.Record, error) {
	return b.core.Matters.Attach(ctx, c, id, u)
}

// View returns one record as the caller may see it.
func (b Box) View(c Caller, id envelope.RecordID) (api.Record, error) {
	return b.core.Views.Page(c, id)
}

// List returns a page of matters as the rows of a list.
func (b Box) List(ctx context.Context, c Caller, q Query) (api.RecordPage, error) {
	return b.core.Features.Duty.List(ctx, c, q)
}

// Records returns a page of the records that match the query and that the caller may see.
func (b Box) Records(ctx context.Context, c Caller, q Query) (Page, error) {
	return b.core.Views.Query(ctx, c, q)
}

// Reveal gives the full value of a masked field to the case team. The reading is on disk before the value is answered.
func (b Box) Reveal(c Caller, id envelope.RecordID, path, reason, address string) (api.Revealed, error) {
	return b.core.Views.Reveal(c, id, path, reason, address)
}

// OpenFile gives the content of a record's attachment as it was attached, and its name. Reading is logged before the first byte
// leaves.
func (b Box) OpenFile(c Caller, id envelope.RecordID, hash envelope.Hash) (domain.File, string, io.ReadCloser, error) {
	return b.core.Files.OpenFile(c, id, hash)
}

// Search finds records by their text. Totals and facets count only what the caller may read.
func (b Box) Search(ctx context.Context, c Caller, q SearchQuery) (api.SearchResult, error) {
	return b.core.System.Search.Search(ctx, c, q)
}

// Similar finds earlier matters of the persons in a draft and matters that may be the same one, as far as the caller may know
// of them.
func (b Box) Similar(ctx context.Context, c Caller, kind string, fields map[string]any, self string) (api.Similar, error) {
	return b.core.System.Search.Similar(ctx, c, kind, fields, self)
}

// Catalogue returns the kinds, code tables and roles from which forms are drawn.
func (b Box) Catalogue() (api.Catalogue, error) { return b.core.Features.MasterData.Catalogue() }

// Subscribe follows the box's changes. The caller must call the returned function when done.
func (b Box) Subscribe() (<-chan []Event, func()) { return b.core.Ledger.Subscribe() }

// EventsAfter lists changes after n, at most limit, for a stream that resumes. ok is false when n lies in the future: another
// store.
func (b Box) EventsAfter(n uint64, limit int) (events []Event, ok bool, err error) {
	return b.core.Ledger.EventsAfter(n, limit)
}

// Workbench returns what the caller must do now: their queue, new matters, required reading, who is on duty, and alarms.
func (b Box) Workbench(ctx context.Context, c Caller) (api.Workbench, error) {
	return b.core.Features.Duty.Workbench(ctx, c)
}

// Duty says who is on duty now and next. For those who keep the duty log it adds what waits there.
func (b Box) Duty(c Caller) (api.DutyNow, error) { return b.core.Features.Duty.Duty(c) }

// Alarms lists the open alarms: all of them for the desk, and those about the box for administrators.
func (b Box) Alarms(c Caller) (api.AlarmList, error) { return b.core.Views.Alarms(c) }

// Overview gives the figures of an organisation and of each place below it, as the wall counts them; "" is the box's own.
func (b Box) Overview(c Caller, of string) (api.Overview, error) {
	return b.core.Features.Wall.Overview(c, of)
}

// Reports lists the current periods, and past ones that have a report or cases.
func (b Box) Reports(ctx context.Context, c Caller) (api.ReportList, error) {
	return b.core.Features.Reports.Reports(ctx, c)
}

// Report returns the report of a period as it was signed, or from the current figures if it was not.
func (b Box) Report(c Caller, month string) (api.Report, error) {
	return b.core.Features.Reports.Report(c, month)
}

// Paper prints a form of a record, or a dossier document, on A4. The case team gets full values, others who may read the text
// masked ones; every print is logged. paper is a form of the kind, a document type, one document such as agreement.0, or "all".
func (b Box) Paper(c Caller, id envelope.RecordID, paper string) ([]byte, error) {
	return b.core.Features.Papers.Paper(c, id, paper)
}

// BeginImport reads a file and says which column is which field, as far as the headings leave no doubt.
func (b Box) BeginImport(c Caller, id, name string, data []byte) (api.Import, error) {
	return b.core.System.Lists.BeginImport(c, id, name, data)
}

// MapImport sets the columns and tries every row without writing.
func (b Box) MapImport(c Caller, id string, columns map[string]string) (api.Import, error) {
	return b.core.System.Lists.MapImport(c, id, columns)
}

// CommitImport writes a checked import in the background: all rows count, or none. It waits a moment, so that a short one is
// answered as done.
func (b Box) CommitImport(ctx context.Context, c Caller, id string) (api.Import, error) {
	return b.core.System.Lists.CommitImport(ctx, c, id)
}

// UndoImport takes an import back. Rows that somebody worked on since stay and are listed.
func (b Box) UndoImport(ctx context.Context, c Caller, id string) (api.Import, error) {
	return b.core.System.Lists.UndoImport(ctx, c, id)
}

// Exports lists the IDs that Export takes, in the order in which an empty box can import them.
func (b Box) Exports() []string { return b.core.System.Lists.Exports() }

// Export returns a list as a table that an import can read again. It leaves accusations out, and Table.LeftOut counts them.
func (b Box) Export(ctx context.Context, id string) (Table, error) {
	return b.core.System.Lists.Export(ctx, id)
}

// ExportWithAccusations is Export with every record, informers' names and telephones included. The audit keeps the reason.
func (b Box) ExportWithAccusations(ctx context.Context, id, reason string) (Table, error) {
	return b.core.System.Lists.ExportWithAccusations(ctx, id, reason)
}

// Organisation returns the code of the organisation that owns the box, or "" before setup.
func (b Box) Organisation() string { return b.core.Ledger.Organisation() }

// Dir returns the data directory.
func (b Box) Dir() string { return b.core.System.Upkeep.Dir() }

// Level returns the rules level in force.
func (b Box) Level() uint16 { return b.core.Ledger.Level() }

// Health reports the state of the box, its disk and its background work in a language, "zh" or "en".
func (b Box) Health(lang string) (api.Health, error) { return b.core.Health(lang) }

// Check verifies the journal, the store, the attachments and the audit log while the box runs.
func (b Box) Check(ctx context.Context, o CheckOptions) (CheckReport, error) {
	return b.core.Check(ctx, o)
}

// Close stops the box, writes every acknowledged change to the store and closes the files.
func (b Box) Close() error { return b.core.Ledger.Close() }

// Call takes a route of a feature by its operationId in the OpenAPI document. params are those of the path and the query.
// in and out are as their JSON would be, and may be nil.
func (b Box) Call(ctx context.Context, c Caller, operation string, params map[string]string, in, out any) error {
	return b.core.Call(ctx, c, operation, params, in, out)
}
