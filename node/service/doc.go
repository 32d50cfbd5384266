// Package service is the Go API of one running box. A program gets its [Box]
// from node.New or node.OpenBox; the example of package node shows a whole program.
//
// # Methods
//
// These are all methods of [Box]:
//
//   - Setting up: SetupNeeded, SetupCode, Found, ImportDivisions, ImportCalendar, CreateOrganisation
//   - Acting as somebody: ActAs, CallerByName, Technician, SignIn, Session, SignOut
//   - Accounts: Accounts, Account, CreateAccount, SetGrants, ResetPassword, Disable, Enable, Unlock
//   - Writing matters: Create, Step, Undo, Attach
//   - Reading matters: View, List, Records, Reveal, OpenFile, Search, Similar, Catalogue
//   - Following changes: Subscribe, EventsAfter
//   - Desk and reports: Workbench, Duty, Alarms, Overview, Reports, Report, Paper
//   - Lists in and out: BeginImport, MapImport, CommitImport, UndoImport, Exports, Export, ExportWithAccusations
//   - Operating the box: Organisation, Dir, Level, Health, Check, Close
//   - Features without a method of their own, by OpenAPI operation: Call
//
// # What is promised
//
// A program that uses these methods, and the types that they take and return,
// keeps working with the next release. Where such a type has methods or fields
// that name a package below node/internal, those may change in any release.
package service
