package records

import (
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
)

const (
	FieldUrgency     = "urgency"
	FieldTopic       = "topic"
	UrgencyEmergency = "emergency"
	StepRaiseAgain   = "raise_again"
)

func IsEmergency(r *domain.Record) bool { return r.Text(FieldUrgency) == UrgencyEmergency }

// LevelFile, in the data directory, counts for how long the box has run its release.
const LevelFile = "level.json"

// BucketBox holds single values of many owners. Most describe the store, the clock or the backups of this life of the box.
var BucketBox = localdb.PartlyKept("box", func(key string) bool { return strings.HasPrefix(key, AsidePrefix) || key == KeyOutage })

// KeyOutage is the key under which the time is kept when the sheet for a power cut was last printed.
const KeyOutage = "outage"

const AsidePrefix = "aside/" // in local.db, by operation

const (
	StepAttach = "attach"
	StepTakeIn = "take_in" // by the box, of what another system brings
	StepNote   = "note"
	StepAmend  = "amend"
)

// urgencies that a call brings to a matter, the gravest first.
var urgencies = []string{UrgencyEmergency, "urgent"}

func Graver(a, b string) bool {
	x, y := slices.Index(urgencies, a), slices.Index(urgencies, b)
	return x >= 0 && (y < 0 || x < y)
}

const (
	FieldAssigned = "assigned"
	WallDir       = "wall"
)

func Text(v any) string {
	s, _ := v.(string)
	return s
}

// KindDisplay names no record: a display is to show something else.
const KindDisplay = "display"

const KindPlan = "plan"

const (
	FieldRestricted = "restricted"
)

// Kinds of events that name no record.
const (
	KindLine   = "line"   // what the line on top says
	KindCall   = "call"   // the telephone rings
	KindCounty = "county" // a line to another box came up or went down
)

const (
	StepSign   = "sign"
	StepArrive = "arrive"
)

// Who is on duty may be taken ill. A colleague takes the shift over at once,
// with a reason and nobody else's signature, and the leader on duty is told.

const (
	StepRelieve    = "relieve"
	ReasonRelieved = "relieved"
)

const ReasonTwice = "twice" // on disk

const (
	KindMediation = "mediation"
	KindPetition  = "petition"
	KindEvent     = "event"
	KindReport    = "report"
)

// A response to an emergency (kind incident) reaches whom it needs by itself:
// the units that its tasks name are asked for help in the same breath, and a
// report opens it to the county, where it rings until somebody takes it.

const (
	KindIncident   = "incident"
	ReasonReported = "reported"
	ReasonUnsigned = "unsigned" // a unit says nothing about its task
)

const StepRestate = "restate"

// PaperReport is the written report of a response to the county: a page to print
// or fax when the line is down, and to sign in any case.
// It is the first, a continued or the final one as the response stands; the others
// are that by name.
const (
	PaperReport      = "county_report"
	PaperFirstReport = "first_report"
	PaperNextReport  = "next_report"
	PaperFinalReport = "final_report"
)

// An accusation that was handed to discipline inspection goes there with a letter,
// on which they sign for it.
const (
	StepForward    = "forward"
	PaperForwarded = "forwarded"
)

var BucketDrafts = localdb.Kept("drafts")

const (
	DraftLife = 30 * 24 * time.Hour
	MaxDraft  = 256 << 10
	MaxDrafts = 50
)

// Kinds that the engine itself reads.
const (
	KindOrganisation = "organisation"
	KindAccount      = "account"
	KindDefinition   = "definition"
	KindCalendar     = "calendar"
	KindAlarm        = "alarm"
	KindShift        = "shift"
	KindDutyLog      = "duty_log"
	KindOutline      = "outline"
	KindArchive      = "case_archive"
)

// PolicyKinds are folded into the policy as well as into records.
// Jobs stand before the rows that they bring.
var PolicyKinds = []string{KindDefinition, KindImport, KindOrganisation, KindAccount, KindCalendar}

const (
	ReasonCause = "cause" // why an account is disabled: a wrong that its person did

	BreakGlassUser = "break-glass"
	Terminal       = "terminal" // the address of who stands at the box
	FieldPassword  = "password"
)

func Clip(s string) string {
	if r := []rune(s); len(r) > 32 {
		return string(r[:32])
	}
	return s
}

const ReasonSame = "same_matter" // on disk
