package service_test

import (
	"context"
	"io"
	"os"
	"reflect"
	"regexp"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// promised has the methods that the last release documented, with their signatures.
type promised interface {
	SetupNeeded() bool
	SetupCode() string
	Found(context.Context, service.Founding) ([]string, error)
	ImportDivisions(context.Context, []service.Division) (api.DivisionCounts, error)
	ImportCalendar(context.Context, service.Caller, []byte) error
	CreateOrganisation(context.Context, service.Caller, api.OrganisationInput) (api.Organisation, error)
	ActAs(string) (service.Caller, error)
	CallerByName(string) (service.Caller, bool)
	Technician() service.Caller
	SignIn(context.Context, string, string, service.Origin) (*service.Session, error)
	Session(string) (*service.Session, service.Caller, error)
	SignOut(*service.Session) error
	Accounts(service.Caller) (api.AccountList, error)
	Account(service.Caller, envelope.RecordID) (api.Account, error)
	CreateAccount(context.Context, service.Caller, service.NewAccount) (*domain.Record, string, error)
	SetGrants(context.Context, service.Caller, envelope.RecordID, []domain.Grant) (*domain.Record, error)
	ResetPassword(context.Context, service.Caller, envelope.RecordID) (string, error)
	Disable(context.Context, service.Caller, envelope.RecordID, bool) (*domain.Record, error)
	Enable(context.Context, service.Caller, envelope.RecordID) (*domain.Record, error)
	Unlock(service.Caller, envelope.RecordID) error
	Create(context.Context, service.Caller, string, string, service.Input) (*domain.Record, error)
	Step(context.Context, service.Caller, envelope.RecordID, string, string, service.Input) (*domain.Record, error)
	Undo(context.Context, service.Caller, envelope.RecordID, string) error
	Attach(context.Context, service.Caller, envelope.RecordID, service.Upload) (*domain.Record, error)
	View(service.Caller, envelope.RecordID) (api.Record, error)
	List(context.Context, service.Caller, service.Query) (api.RecordPage, error)
	Records(context.Context, service.Caller, service.Query) (service.Page, error)
	Reveal(service.Caller, envelope.RecordID, string, string, string) (api.Revealed, error)
	OpenFile(service.Caller, envelope.RecordID, envelope.Hash) (domain.File, string, io.ReadCloser, error)
	Search(context.Context, service.Caller, service.SearchQuery) (api.SearchResult, error)
	Similar(context.Context, service.Caller, string, map[string]any, string) (api.Similar, error)
	Catalogue() (api.Catalogue, error)
	Subscribe() (<-chan []service.Event, func())
	EventsAfter(uint64, int) ([]service.Event, bool, error)
	Workbench(context.Context, service.Caller) (api.Workbench, error)
	Duty(service.Caller) (api.DutyNow, error)
	Alarms(service.Caller) (api.AlarmList, error)
	Overview(service.Caller, string) (api.Overview, error)
	Reports(context.Context, service.Caller) (api.ReportList, error)
	Report(service.Caller, string) (api.Report, error)
	Paper(service.Caller, envelope.RecordID, string) ([]byte, error)
	BeginImport(service.Caller, string, string, []byte) (api.Import, error)
	MapImport(service.Caller, string, map[string]string) (api.Import, error)
	CommitImport(context.Context, service.Caller, string) (api.Import, error)
	UndoImport(context.Context, service.Caller, string) (api.Import, error)
	Exports() []string
	Export(context.Context, string) (service.Table, error)
	ExportWithAccusations(context.Context, string, string) (service.Table, error)
	Organisation() string
	Dir() string
	Level() uint16
	Health(string) (api.Health, error)
	Check(context.Context, service.CheckOptions) (service.CheckReport, error)
	Close() error
	Call(context.Context, service.Caller, string, map[string]string, any, any) error
}

var _ promised = (*service.Box)(nil)

func TestBoxOffersOnlyWhatIsDocumented(t *testing.T) {
	documentation, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	for method := range reflect.TypeFor[*service.Box]().Methods() {
		if !regexp.MustCompile(`(?m)^//   - .*[:,] ` + method.Name + `(,|$)`).Match(documentation) {
			t.Errorf("Box has the method %s, which doc.go does not list", method.Name)
		}
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[service.Box]()) {
		if field.IsExported() {
			t.Errorf("Box has the public field %s", field.Name)
		}
	}
}
