package api

// County is how the county stands, as this box knows it.
type County struct {
	Joined       bool   `json:"joined"`
	Removed      bool   `json:"removed,omitempty"` // the county took this box out; with a new token it joins again
	Governs      bool   `json:"governs"`           // this box may invite, remove and seat others
	Organisation string `json:"organisation"`      // the county's own
	Generation   uint32 `json:"generation"`
	Level        uint16 `json:"level"` // of the rules in force; alone the box's own
	// NextLevel could be brought into force now, since all who read this box's
	// work know it; 0 when there is none, or another box decides on it.
	NextLevel uint16 `json:"next_level,omitempty"`
	// LevelPlan says when the newest level comes into force by itself; absent once it is.
	LevelPlan *LevelPlan `json:"level_plan,omitempty"`
	Leads     string     `json:"leads,omitempty"` // organisation of the box that leads, "" when nobody is known to
	// State says how the box stands to the county, in the words of every screen;
	// when it is Well nobody need look. Waits says what is not yet where it shall
	// be, or that nothing is.
	State string `json:"state"`
	Well  bool   `json:"well"`
	Waits string `json:"waits"`
	// CutOffSince is since when nothing can be sent (Unix ms), 0 when all is
	// well; Problem says why.
	CutOffSince int64  `json:"cut_off_since,omitempty"`
	Problem     string `json:"problem,omitempty"`
	Halted      string `json:"halted,omitempty"` // why nothing is applied any more
	Applied     uint64 `json:"applied"`          // place in the county's order
	// Base is the hash of what the county agreed on as this box has it (hex
	// SHA-256), at the place BaseAt; boxes at one place have the same.
	Base     string `json:"base"`
	BaseAt   uint64 `json:"base_at"`
	WaitsOut uint64 `json:"waits_out"` // operations on their way, also of others that this box keeps
	WaitsIn  uint64 `json:"waits_in"`  // entries that are agreed on and not applied here
	// FilesAlone counts the attachments that no other box is known to have.
	FilesAlone uint64 `json:"files_alone"`
	// CatchUpSeconds is in how many seconds they will be, at the present
	// pace; 0 when that is not known.
	CatchUpSeconds int64 `json:"catch_up_seconds,omitempty"`
	Voters         int   `json:"voters"`
	Tolerance      int   `json:"tolerance"` // how many voters may fail
	LogBytes       int64 `json:"log_bytes"`
	SlowestSync    int64 `json:"slowest_sync_ms"` // 99th percentile of the county log's writes
	// Earlier work is what this box did before it joined: operations, and how
	// many of them are still to go up.
	EarlierAll  uint64 `json:"earlier_all"`
	EarlierLeft uint64 `json:"earlier_left"`
	AsOf        int64  `json:"as_of"` // Unix ms

	Boxes []CountyBox `json:"boxes"` // those with the gravest troubles first
	// EarlierCodes keep the keys of these organisations until their boxes are
	// heard again: their sheets must not be thrown away. The county's box knows.
	EarlierCodes []CountyKept `json:"earlier_codes,omitempty"`
	// CodeVersion is the number of the newest recovery code, 0 while none was printed.
	CodeVersion uint32 `json:"code_version,omitempty"`
	// RecoveryProblems say what keeps the county from getting over a lost box, and what mends it.
	RecoveryProblems []string `json:"recovery_problems,omitempty"`
}

// CountyBox is one box of the county.
type CountyBox struct {
	Origin           string   `json:"origin"`
	Organisation     string   `json:"organisation"`
	OrganisationName string   `json:"organisation_name"`
	Standing         string   `json:"standing" enum:"active,removed,revoked"`
	Self             bool     `json:"self,omitempty"`
	Voter            bool     `json:"voter"`
	Leads            bool     `json:"leads"`
	Seats            []string `json:"seats,omitempty"` // custodians
	Build            string   `json:"build"`
	MaxLevel         uint16   `json:"max_level"`
	Route            string   `json:"route,omitempty" enum:"direct,hub,none,lost"`
	Since            int64    `json:"since,omitempty"` // of the route, Unix ms
	Heard            int64    `json:"heard,omitempty"` // the last that came
	RTT              int64    `json:"rtt_us,omitempty"`
	ClockOffset      int64    `json:"clock_offset_ms,omitempty"`
	Certificate      int64    `json:"certificate_until,omitempty"` // Unix ms
	Told             uint64   `json:"told"`                        // operations of its newest incarnation in the order
	Lag              uint64   `json:"lag,omitempty"`               // entries that it lacks
	LagKnown         bool     `json:"lag_known,omitempty"`         // the leader alone knows how far others are
	// SecondInstance is when a copy of this box, which runs beside it, was
	// refused last (Unix ms); absent when none runs.
	SecondInstance int64 `json:"second_instance,omitempty"`
	// Vitals are what the box said of itself last; absent before it did.
	Vitals *CountyVitals `json:"vitals,omitempty"`
	// Troubles are what is wrong with the box or not known of it, the gravest first.
	Troubles []CountyTrouble `json:"troubles,omitempty"`
}

// CountyTrouble is one thing that is wrong with a box, and what to do about it.
type CountyTrouble struct {
	Name   string `json:"name"`  // of the box's own check, or of what its line and figures show
	Grave  bool   `json:"grave"` // work stops, or data may be lost
	Title  string `json:"title"`
	Text   string `json:"text,omitempty"` // of another box's check, only the county's box knows it
	Advice string `json:"advice"`
}

// CountyVitals are what a box says of itself, at a time.
type CountyVitals struct {
	At        int64  `json:"at"` // Unix ms
	DiskFree  uint64 `json:"disk_free"`
	DiskTotal uint64 `json:"disk_total"`
	WaitsOut  uint64 `json:"waits_out"`
	WaitsIn   uint64 `json:"waits_in"`
	// OldestOut is when the first of what waits to be sent was done (Unix ms).
	OldestOut  int64  `json:"oldest_out,omitempty"`
	FilesAlone uint64 `json:"files_alone,omitempty"` // attachments that no other box is known to have
	LastBackup int64  `json:"last_backup,omitempty"` // Unix ms; none when absent
	Walls      int    `json:"walls"`                 // displays that are set up
	WallsOn    int    `json:"walls_on"`              // those of them that are heard
}

// CountyDrill reports on a planned outage of one box. Times are milliseconds.
type CountyDrill struct {
	County           string   `json:"county"` // its name
	Organisation     string   `json:"organisation"`
	OrganisationName string   `json:"organisation_name"`
	Origin           string   `json:"origin"` // of the box
	Build            string   `json:"build"`
	Begun            int64    `json:"begun"` // Unix ms
	Planned          int64    `json:"planned"`
	Away             int64    `json:"away"`      // until the box answered again
	Equal            int64    `json:"equal"`     // from then until both had the same
	ByHand           bool     `json:"by_hand"`   // ended at the box
	Restarted        bool     `json:"restarted"` // the box was started anew meanwhile, and has no figures
	Said             uint64   `json:"said"`      // operations of the box meanwhile
	Waited           []uint64 `json:"waited"`    // at the box, at even times
	Agreed           []uint64 `json:"agreed"`    // by the county since the beginning, at the same times
	Place            uint64   `json:"place"`     // where both were equal; 0: they never were
	Base             string   `json:"base"`      // hash of what both had there
	Problem          string   `json:"problem,omitempty"`
}

// Passed reports whether the drill shows what it is meant to.
func (d CountyDrill) Passed() bool { return d.Place > 0 && !d.Restarted && d.Problem == "" }

// CountyToken lets one box of an organisation come in.
type CountyToken struct {
	Token        string   `json:"token"`
	Organisation string   `json:"organisation"`
	Expires      int64    `json:"expires"` // Unix ms
	Addresses    []string `json:"addresses"`
	QR           []string `json:"qr"` // the token as a QR code: rows of 1 (dark) and 0
}

// Carried is what a file of operations brought that somebody carried here.
type Carried struct {
	Operations int      `json:"operations"` // in the file
	New        int      `json:"new"`        // that this box did not know
	Refused    int      `json:"refused"`    // that it does not take, see its log
	From       []string `json:"from"`       // names of the tenants that said them
	Agreed     int      `json:"agreed"`     // entries of the county's order that this box did not have
}

// CountyInvitation asks for a token.
type CountyInvitation struct {
	Organisation string `json:"organisation" required:"true" minLength:"6" maxLength:"32"`
	Days         int64  `json:"days,omitempty" minimum:"1" maximum:"30"` // 0: seven
}

// CountyFounding makes a county; townships reach this box at the address.
type CountyFounding struct {
	Address string `json:"address" required:"true" minLength:"3" maxLength:"260"` // host:port
}

// CountyJoin brings this box into the county that a token names.
type CountyJoin struct {
	Token   string `json:"token" required:"true" minLength:"20" maxLength:"2000"`
	Address string `json:"address,omitempty" maxLength:"260"` // host:port where others can dial this box, for one that shall vote
}

// CountyVote says whether a box votes.
type CountyVote struct {
	Votes bool `json:"votes"`
}

// LevelRaise names the level whose rules come into force.
type LevelRaise struct {
	Level uint16 `json:"level"`
}

// LevelPlan says when a level comes into force by itself.
type LevelPlan struct {
	Level       uint16      `json:"level"`
	At          int64       `json:"at"` // Unix ms; the earliest time while anything is in Waits
	Text        string      `json:"text"`
	Waits       []LevelWait `json:"waits"`
	MayPostpone bool        `json:"may_postpone"` // on this box
}

// LevelWait is something that holds a level up.
type LevelWait struct {
	Reason        string   `json:"reason" enum:"older_county,not_upgraded,silent,upgrading,clock,restored"`
	Organisations []string `json:"organisations"` // whose boxes it concerns
	Text          string   `json:"text"`
}

// CountySeat names the organisation whose seat a box is to hold.
type CountySeat struct {
	Organisation string `json:"organisation" required:"true" minLength:"6" maxLength:"32"`
}

// CountyRemoval takes a box out of the county; revoked, what the county has
// not seen of it yet never counts.
type CountyRemoval struct {
	Revoked bool `json:"revoked"`
	// Countersign is of a security administrator beside the one who asks.
	Countersign Credentials `json:"countersign" required:"true"`
}

// CountyCodeRequest asks for a new recovery code.
type CountyCodeRequest struct {
	// Countersign is of a security administrator beside the one who asks. The first code needs none.
	Countersign *Credentials `json:"countersign,omitempty"`
}

// CountyCode is shown once and printed, a sheet for each of three people: two
// of them together recover a county whose majority is lost, and replace a box
// that is dead.
type CountyCode struct {
	Sheets  []string `json:"sheets"`
	Version uint32   `json:"version"`
	// Earlier codes still keep the keys of these: their boxes could not be heard.
	Earlier []CountyKept `json:"earlier,omitempty"`
}

// CountyKept is an organisation whose keys a printed recovery code keeps.
type CountyKept struct {
	Organisation     string `json:"organisation"`
	OrganisationName string `json:"organisation_name"`
	Version          uint32 `json:"version"` // of the code
}

// CountyReach is how far a box has the county's order, as it said itself.
type CountyReach struct {
	Origin       string `json:"origin"`
	Organisation string `json:"organisation"`
	Name         string `json:"name"`
	Generation   uint32 `json:"generation,omitempty"`
	Applied      uint64 `json:"applied,omitempty"`
	Waits        uint64 `json:"waits,omitempty"` // operations that it said and that have no place yet
}

// CountyRecovery is what a recovery does, or would do.
type CountyRecovery struct {
	Generation uint32        `json:"generation"` // that begins
	Survivor   string        `json:"survivor"`   // box from which the county goes on
	SeatLost   bool          `json:"seat_lost"`  // the box with the county's own seat is missing
	Reached    []CountyReach `json:"reached"`    // the furthest first
	Missing    []CountyReach `json:"missing"`
	// NoCode: the county never printed a recovery code, and this box, its own, recovers without one.
	NoCode bool `json:"no_code,omitempty"`
}
