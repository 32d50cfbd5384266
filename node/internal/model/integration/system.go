package integration

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// What a key may do.
const (
	Alarms    = "alarms"
	Tickets   = "tickets"
	Calls     = "calls"
	Receipts  = "receipts"
	Open311   = "open311"
	DataSets  = "datasets"
	Calendars = "calendars"
	Outbox    = "outbox" // follows from Sends

	ReadMatters  = "read_matters" // of the Kinds
	WriteMatters = "write_matters"
)

var (
	// reading are the uses that hand data out. A leader agrees to them.
	reading = []string{DataSets, Calendars, Outbox, ReadMatters}
	// bringing are the uses that bring data in. Somebody is told if that is refused.
	bringing = []string{Alarms, Tickets, Calls, Receipts, Open311, WriteMatters}
)

// What goes out to a system.
const (
	SendsAnswers  = "answers"  // to the tickets of its source
	SendsReported = "reported" // each matter once, when it is entered
	SendsClosed   = "closed"   // each matter once, when it has ended
	SendsChanges  = "changes"  // that a matter changed, in codes
)

// SourcePetition is the one source whose tickets are petitions.
const SourcePetition = "petition"

// SystemSettings are what the administrator says of a system. They are stored as JSON:
// a name here stays.
type SystemSettings struct {
	Name  string   `json:"name" required:"true" minLength:"1" maxLength:"40"`
	May   []string `json:"may" required:"true" maxItems:"7"`
	Until string   `json:"until" required:"true" maxLength:"10"`             // the last day of its key
	Pace  int      `json:"pace" required:"true" minimum:"1" maximum:"12000"` // requests a minute
	From  []string `json:"from,omitempty" maxItems:"20"`                     // addresses and networks; none: any

	Source    string   `json:"source,omitempty" enum:",hotline,police,petition,superior,department"` // of its tickets
	ColumnsIn []string `json:"columns_in,omitempty" maxItems:"60"`                                   // its heading=our key
	NotedIn   []string `json:"noted_in,omitempty" maxItems:"200"`                                    // headings without a field
	WordsIn   []string `json:"words_in,omitempty" maxItems:"200"`                                    // our key:its word=meaning
	Folder    string   `json:"folder,omitempty" maxLength:"200"`

	Sends      string   `json:"sends,omitempty" enum:",answers,reported,closed,changes"`
	Kinds      []string `json:"kinds,omitempty" maxItems:"20"`
	ColumnsOut []string `json:"columns_out,omitempty" maxItems:"60"`
	Address    string   `json:"address,omitempty" maxLength:"400"` // to which it is posted
	Sets       []string `json:"sets,omitempty" maxItems:"40"`

	WakesForAll bool `json:"wakes_for_all,omitempty"` // its warnings of heat and fog ring like any other

	SignalMapping
	Broker

	SIPListen   string `json:"sip_listen,omitempty" maxLength:"60"`
	SIPAccount  string `json:"sip_account,omitempty" maxLength:"120"` // extension@exchange, where the box registers
	SIPPassword string `json:"sip_password,omitempty" maxLength:"120"`
	SIPAuthName string `json:"sip_auth_name,omitempty" maxLength:"120"` // where the exchange wants another name than the extension
}

// Reads reports whether anything of the township's work goes to the system.
func (s *SystemSettings) Reads() bool {
	return s.Sends != "" || slices.ContainsFunc(s.May, func(use string) bool { return slices.Contains(reading, use) })
}

// System is one as it stands now.
type System struct {
	SystemSettings
	ID       envelope.RecordID
	Tenant   string
	Since    int64 // Unix ms
	Revoked  bool
	Approved bool   // by a leader: what it reads
	Signing  string // of what is posted to it
	key      string // hash

	unconfirmed bool // see HandsOut
	newKey      bool // given since the last restore
}

// Can reports whether the administrator allowed a use.
func (s *System) Can(use string) bool {
	return slices.Contains(s.May, use) || use == Outbox && s.Sends != ""
}

// Over reports whether its last day has passed.
func (s *System) Over(now time.Time) bool { return now.Format(time.DateOnly) > s.Until }

// System finds one of a tenant whose seat the box has.
func (b *Service) System(id envelope.RecordID) (*System, error) {
	all, err := b.Systems()
	if err != nil {
		return nil, err
	}
	if at := slices.IndexFunc(all, func(s *System) bool { return s.ID == id }); at >= 0 {
		return all[at], nil
	}
	return nil, errs.ErrNotFound
}

// SystemOf is nil while the box lacks the keys of the record.
func (b *Service) SystemOf(r *domain.Record) (*System, error) {
	return b.systemOf(r, b.app.Node.AccessUnconfirmed())
}

func (b *Service) systemOf(r *domain.Record, doubted bool) (*System, error) {
	values, err := b.app.Records.Entry(r).Values("settings", "key", "signing")
	if err != nil || len(values) < 3 {
		return nil, err
	}
	s := &System{ID: r.ID, Tenant: r.Custodian, Since: r.CreatedAt, Revoked: r.State != "active", Approved: r.Open["approved"] == true,
		Signing: records.Text(values["signing"]), key: records.Text(values["key"])}
	ended, err := b.endedKeys.Get(s.Tenant, hashOf(s.key), nil)
	if err != nil {
		return nil, err
	}
	s.Revoked = s.Revoked || ended
	s.newKey = b.keyedSinceRestore(r)
	s.unconfirmed = doubted && !s.newKey
	s.SystemSettings, err = readSettings(records.Text(values["settings"]))
	return s, err
}

func readSettings(text string) (SystemSettings, error) {
	var stored struct {
		SystemSettings
		NewerColumnsIn []string `json:"newer_columns_in"` // further lines of ColumnsIn, which some stored records keep apart
	}
	err := json.Unmarshal([]byte(text), &stored)
	stored.ColumnsIn = append(stored.ColumnsIn, stored.NewerColumnsIn...)
	return stored.SystemSettings, err
}
