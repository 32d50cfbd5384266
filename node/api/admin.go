package api

// SetupState is what the first-run wizard shows.
type SetupState struct {
	Needed        bool           `json:"needed"`
	Organisations []Organisation `json:"organisations"` // townships that were imported
	ServerTime    int64          `json:"server_time"`
	ClockOK       bool           `json:"clock_ok"`
	ClockText     string         `json:"clock_text"`
	Join          *SetupJoin     `json:"join,omitempty"` // nil for a standalone box
}

// SetupJoin says how far the box has come in joining its county.
type SetupJoin struct {
	Done     bool   `json:"done"`
	Text     string `json:"text,omitempty"` // why it has not finished
	Name     string `json:"name"`
	Villages int    `json:"villages"`
}

// SetupAdmin is one of the three administrators, or with the role sole_admin the one person who is all three.
type SetupAdmin struct {
	Role     string `json:"role" required:"true" enum:"system_admin,security_admin,audit_admin,sole_admin"`
	Username string `json:"username" required:"true" minLength:"3" maxLength:"32"`
	Name     string `json:"name" required:"true" minLength:"1" maxLength:"60"`
	Password string `json:"password" required:"true" minLength:"8" maxLength:"128"`
	Desk     bool   `json:"desk,omitempty"` // A sole administrator is also a duty officer.
}

// SetupCheck holds what the first-run wizard has been told so far.
type SetupCheck struct {
	Code         string `json:"code" required:"true" minLength:"4" maxLength:"16"`
	Organisation string `json:"organisation,omitempty" maxLength:"9"`
	Name         string `json:"name,omitempty" maxLength:"60"`
	TimeSource   string `json:"time_source,omitempty" enum:"ntp,own"`
	TimeServer   string `json:"time_server,omitempty" maxLength:"260"`
}

// SetupInput founds the box.
type SetupInput struct {
	Code         string       `json:"code" required:"true" minLength:"4" maxLength:"16"`
	Organisation string       `json:"organisation" required:"true" minLength:"6" maxLength:"9"`
	Name         string       `json:"name" maxLength:"60"`
	CountyName   string       `json:"county_name,omitempty" maxLength:"60"`
	TimeChecked  bool         `json:"time_checked"`
	TimeSource   string       `json:"time_source,omitempty" enum:"ntp,own"` // own by default
	TimeServer   string       `json:"time_server,omitempty" maxLength:"260"`
	BrowserTime  int64        `json:"browser_time,omitempty"` // Unix ms, as the person saw it
	Admins       []SetupAdmin `json:"admins" required:"true" minItems:"1" maxItems:"3"`
	OlderCounty  bool         `json:"older_county,omitempty"` // it will join a county whose boxes have an earlier release
	// Joining means that the box joins its county next, and takes the work calendar from there.
	Joining bool `json:"joining,omitempty"`
	// Token is kept by the box, which then joins its county by itself. It implies Joining.
	Token string `json:"token,omitempty" maxLength:"2000"`
	// SecondFactor requires a second factor of the three administrators, who set it up when they first sign in.
	// A sole administrator always needs one.
	SecondFactor bool `json:"second_factor,omitempty"`
	// Director says who directs the centre: the sole administrator, who must also work the desk, somebody who is named later
	// (the default), or nobody.
	Director string `json:"director,omitempty" enum:"admin,later,nobody"`
}

// SetupToken shows the county's token before the box is founded.
type SetupToken struct {
	Code  string `json:"code" required:"true" minLength:"4" maxLength:"16"`
	Token string `json:"token" required:"true" minLength:"1" maxLength:"2000"`
}

// SetupInvitation is how a box must be founded to join with a token that the county has accepted.
type SetupInvitation struct {
	Organisation string `json:"organisation"`
	OlderCounty  bool   `json:"older_county"`
}

// ChecklistItem is one thing that a new box needs before its first day.
type ChecklistItem struct {
	ID    string `json:"id"`
	Done  bool   `json:"done"`
	Title string `json:"title"`
	Text  string `json:"text"` // what is to be done
	Role  string `json:"role"` // who does it
	Who   string `json:"who"`  // that role in words
	Page  string `json:"page"` // where, as an address below /app/
}

// Checklist is computed from what the box holds. A demo has none.
type Checklist struct {
	Items []ChecklistItem `json:"items"`
}

// ClockProbe asks a time server before the box is founded.
type ClockProbe struct {
	Code   string `json:"code" required:"true" minLength:"4" maxLength:"16"`
	Server string `json:"server" required:"true" minLength:"1" maxLength:"260"`
}

// ClockInput chooses what the box holds its clock against.
type ClockInput struct {
	Source      string `json:"source" required:"true" enum:"ntp,own"`
	Server      string `json:"server,omitempty" maxLength:"260"`
	Compared    bool   `json:"compared,omitempty"`     // a person compared the clock now
	BrowserTime int64  `json:"browser_time,omitempty"` // Unix ms, as that person saw it
}

// ClockMeasure is one answer of a time server.
type ClockMeasure struct {
	At          int64 `json:"at"`
	OffsetMS    int64 `json:"offset_ms"`    // to add to the box's clock
	UncertainMS int64 `json:"uncertain_ms"` // either way
	Stratum     int   `json:"stratum"`
}

// ClockState is how the clock stands.
type ClockState struct {
	Source     string        `json:"source"` // "" was never chosen
	Server     string        `json:"server"`
	ServerTime int64         `json:"server_time"`
	OK         bool          `json:"ok"`
	Text       string        `json:"text"`
	ComparedAt int64         `json:"compared_at"` // by a person
	Measured   *ClockMeasure `json:"measured,omitempty"`
	Problem    string        `json:"problem,omitempty"` // of the last question
	System     *ClockSystem  `json:"system,omitempty"`  // where a server was chosen and the system's service is known
}

// ClockSystem is what sets the machine's clock, as far as its configuration
// can be read. Differs: it follows other servers than the chosen one.
type ClockSystem struct {
	Service string   `json:"service"`
	Servers []string `json:"servers"`
	Differs bool     `json:"differs"`
}

// Sheet is the content of the emergency sheet. It is shown once; the box
// keeps the public half and hashes only.
type Sheet struct {
	BoxID        string   `json:"box_id"`
	Organisation string   `json:"organisation"`
	Name         string   `json:"name"`
	CreatedAt    int64    `json:"created_at"`
	Recipient    string   `json:"recipient"`
	Secret       []string `json:"secret"` // groups of the private half
	Codes        []string `json:"codes"`  // break-glass
}

// DivisionCounts says what an import of divisions did.
type DivisionCounts struct {
	New     int            `json:"new"`
	Changed int            `json:"changed"`
	Same    int            `json:"same"`
	Levels  map[string]int `json:"levels"`         // rows of each level
	Read    *Import        `json:"read,omitempty"` // what was understood, of a dry run
	// In a county, Skipped rows are maintained by other boxes, and Sent counts the new and changed
	// villages that the county hands to their townships. Notes explain both.
	Skipped int      `json:"skipped,omitempty"`
	Sent    int      `json:"sent,omitempty"`
	Notes   []string `json:"notes,omitempty"`
}

// GrantInput is a role to give.
type GrantInput struct {
	Role         string `json:"role" required:"true" maxLength:"64"`
	Organisation string `json:"organisation" required:"true" maxLength:"32"`
}

// AccountInput makes an account, or a contact.
type AccountInput struct {
	Username string       `json:"username,omitempty" maxLength:"32"` // required, except for a contact
	Name     string       `json:"name" required:"true" minLength:"1" maxLength:"60"`
	Phone    string       `json:"phone,omitempty" maxLength:"32"`
	Grants   []GrantInput `json:"grants" required:"true" minItems:"1" maxItems:"16"`
	Post     string       `json:"post,omitempty" maxLength:"40"`
	Contact  bool         `json:"contact,omitempty"` // no login: the person is listed and called, but cannot sign in
}

// GrantsInput replaces an account's roles.
type GrantsInput struct {
	Grants []GrantInput `json:"grants" required:"true" minItems:"1" maxItems:"16"`
}

// DisableInput says how an account ends.
type DisableInput struct {
	Cause bool `json:"cause,omitempty"` // a wrong was done: work of theirs that the county has not seen yet does not count
}

// Account is a colleague, as administrators see them.
type Account struct {
	ID       string  `json:"id"`
	Username string  `json:"username"`
	Name     string  `json:"name"`
	Status   string  `json:"status"`
	Grants   []Grant `json:"grants"`
	Initial  string  `json:"initial_password,omitempty"` // shown once
	Phone    string  `json:"phone,omitempty"`
	SignIn   string  `json:"sign_in,omitempty"` // the name to sign in with, while another organisation's box stands in

	SecondFactor bool   `json:"second_factor,omitempty"` // the person has set one up
	Version      string `json:"version,omitempty"`       // for If-Match
	Post         string `json:"post,omitempty"`
	Contact      bool   `json:"contact,omitempty"` // has no login; a first password gives them one
}

// AccountList is every account of the box.
type AccountList struct {
	Items []Account `json:"items"`
	// After is what somebody did at a box that could not know yet that the
	// account was disabled elsewhere: it counts, newest first.
	After []AuditEntry `json:"after"`
	// Apart are accounts of which two boxes say different things; somebody
	// decides by enabling or disabling them.
	Apart []AccountApart `json:"apart,omitempty"`
}

// AccountApart is an account that two boxes kept apart for a while.
type AccountApart struct {
	ID       string `json:"id"`
	Username string `json:"username"`
	Name     string `json:"name"`
	Here     string `json:"here"`              // how it stands
	There    string `json:"there"`             // what was done at the other box, by whom
	Enable   string `json:"enable"`            // what enabling it means
	Disable  string `json:"disable,omitempty"` // what disabling it means; absent where nobody asks for it
}

// CalendarYear is a year of the work calendar.
type CalendarYear struct {
	Year   int      `json:"year"`
	Off    int      `json:"off"`  // public holidays
	Work   int      `json:"work"` // make-up working days
	Days   []string `json:"days"` // each "2026-01-01 off 元旦" or "… work …", by date
	Papers []string `json:"papers"`
	// KeptBy names the office that maintains the year, if that is not done on this box.
	KeptBy string `json:"kept_by,omitempty"`
}

// CalendarList is the years that were imported.
type CalendarList struct {
	Items []CalendarYear `json:"items"`
	// Shipped are the years that come with the release and that the calendar lacks.
	Shipped []int `json:"shipped,omitempty"`
	// Assumed are this year and the next with their statutory holidays, unless they are among the items.
	Assumed []CalendarYear `json:"assumed,omitempty"`
}

// DefinitionInput is a kind as YAML.
type DefinitionInput struct {
	YAML string `json:"yaml" required:"true" minLength:"1" maxLength:"200000"`
	Dry  bool   `json:"dry,omitempty"`
}

// DefinitionProblem is one mistake in a definition.
type DefinitionProblem struct {
	Line    int    `json:"line"`
	Column  int    `json:"column"`
	Message string `json:"message"`
}

// DefinitionResult is a checked or adopted kind.
type DefinitionResult struct {
	ID       string              `json:"id"`
	Version  uint32              `json:"version"`
	Title    string              `json:"title"`
	Adopted  bool                `json:"adopted"`
	Problems []DefinitionProblem `json:"problems,omitempty"`
}

// ImportColumn is one column of a table that somebody brought.
type ImportColumn struct {
	Header string `json:"header"`
	Sample string `json:"sample"`
	Field  string `json:"field"` // "" leaves it out
	// A field whose name is like the heading; a person should confirm it.
	Proposed string `json:"proposed,omitempty"`
	// The smallest and the largest value of a column of numbers or dates.
	Least string `json:"least,omitempty"`
	Most  string `json:"most,omitempty"`
	// What a correction may be, where the field takes only some values.
	Offers []string `json:"offers,omitempty"`
}

// ImportQuestion is a word that no field knows. One answer serves all cells
// that hold it, and the next file.
type ImportQuestion struct {
	Field   string         `json:"field"`
	Header  string         `json:"header"`
	Value   string         `json:"value"`
	Rows    int            `json:"rows"`
	Choices []ImportChoice `json:"choices"`
	Example string         `json:"example,omitempty"` // where the value is a pattern, such as #/#/#
	Answer  string         `json:"answer,omitempty"`
}

// ImportChoice is what such a word may mean.
type ImportChoice struct {
	Value string `json:"value"`
	Title string `json:"title"`
	ZH    string `json:"-"` // the Chinese title, by which a script may name it under any locale
}

// ImportAside is a row of the table that is no record, such as a total.
type ImportAside struct {
	Sheet string `json:"sheet,omitempty"`
	Row   int    `json:"row"`
	Why   string `json:"why"`
	Text  string `json:"text"`
}

// ImportField is a target of the mapping.
type ImportField struct {
	Key      string `json:"key"`
	Title    string `json:"title"`
	Required bool   `json:"required"`
	ZH       string `json:"-"` // as in ImportChoice
}

// ImportError is one wrong cell.
type ImportError struct {
	Row     int    `json:"row"`
	Column  int    `json:"column"`
	Header  string `json:"header"`
	Value   string `json:"value"`
	Message string `json:"message"`
	Sheet   string `json:"sheet,omitempty"` // where several make up the table
	Asked   bool   `json:"asked,omitempty"` // an answer to one of the questions mends it
}

// Import is a job that brings a table. While it runs, ask for it again.
type Import struct {
	ID         string           `json:"id"`
	File       string           `json:"file"`
	Kind       string           `json:"kind"`
	Title      string           `json:"title"` // of the kind
	State      string           `json:"state" enum:"mapping,checked,running,done,undone,failed"`
	Rows       int              `json:"rows"`
	Done       int              `json:"done"`
	Columns    []ImportColumn   `json:"columns"`
	Fields     []ImportField    `json:"fields"`
	Errors     []ImportError    `json:"errors"`
	ErrorCount int              `json:"error_count"`
	Notes      []string         `json:"notes,omitempty"`   // what to know of rows that are right
	Samples    [][]string       `json:"samples,omitempty"` // of each column, as they will be stored
	Questions  []ImportQuestion `json:"questions,omitempty"`
	Asides     []ImportAside    `json:"asides,omitempty"` // rows that are no records
	Hidden     int              `json:"hidden,omitempty"` // rows that the workbook hides
	SkipHidden bool             `json:"skip_hidden,omitempty"`
	Touched    []RecordRow      `json:"touched,omitempty"` // left by an undo
	Files      *ImportFiles     `json:"files,omitempty"`   // archive of attachments, where one was uploaded
	CreatedAt  int64            `json:"created_at"`
	By         string           `json:"by"`
	// Of imported people; given once, with the first answer that says done.
	FirstPasswords []FirstPassword `json:"first_passwords,omitempty"`
	// Of the rows that are right, to be held against the system that the table comes from.
	Totals *ImportTotals `json:"totals,omitempty"`

	Trial     int              `json:"trial,omitempty"` // counts the trials; a commit may name the one that was shown
	Counts    *ImportCounts    `json:"counts,omitempty"`
	Doubts    []string         `json:"doubts,omitempty"`   // those of the notes that the grid shows at their cells
	Answered  []ImportQuestion `json:"answered,omitempty"` // earlier answers that this table uses
	SkipWrong bool             `json:"skip_wrong,omitempty"`
	Sheets    []string         `json:"sheets,omitempty"` // other sheets of the workbook, also hidden ones
	// Live rows become matters one by one and cannot be undone. A column without a field goes into their notes.
	Live bool `json:"live,omitempty"`
}

// MoveIn is what a township brings from the system before: all its lists, tried
// together before anything is written.
type MoveIn struct {
	Running bool         `json:"running"`
	Lists   []MoveInList `json:"lists"`   // in the order in which they need one another
	Strange []MoveInFile `json:"strange"` // files that are no list
	Kinds   []ImportKind `json:"kinds"`   // what a table may be
	Problem string       `json:"problem"` // why the last one stopped, "" when it did not
}

// MoveInList is one list of a move. Its columns and mistakes are those of the import
// of the same id.
type MoveInList struct {
	ID        string        `json:"id"`
	File      string        `json:"file"`
	Sheet     string        `json:"sheet,omitempty"`
	Kind      string        `json:"kind"`
	Title     string        `json:"title"`
	State     string        `json:"state" enum:"mapping,checked,running,done,undone,failed"`
	Sure      bool          `json:"sure"`             // false: a person should confirm what list it is
	Mine      bool          `json:"mine"`             // the caller may bring it
	Second    bool          `json:"second,omitempty"` // contacts in a sheet of units, or stations in one of staff
	By        []string      `json:"by,omitempty"`
	Legible   bool          `json:"legible"` // the caller may read its rows
	Rows      int           `json:"rows"`
	Done      int           `json:"done"`
	Errors    int           `json:"errors"`
	Questions int           `json:"questions"`
	Notes     []string      `json:"notes,omitempty"`
	Problem   string        `json:"problem,omitempty"` // with the table as a whole
	Totals    *ImportTotals `json:"totals,omitempty"`
}

// MoveInFile is a file that was not taken, and why.
type MoveInFile struct {
	File string `json:"file"`
	Why  string `json:"why"`
}

// MoveInKind says what list a table is; "" leaves it out.
type MoveInKind struct {
	Kind string `json:"kind" max:"64"`
}

// ImportTotals sums up a list as it will stand.
type ImportTotals struct {
	Rows    int           `json:"rows"`
	Open    int           `json:"open"`  // matters that go on here
	Ended   int           `json:"ended"` // and those that are history
	Overdue int           `json:"overdue"`
	First   string        `json:"first,omitempty"` // day
	Last    string        `json:"last,omitempty"`
	Types   []ImportCount `json:"types"`
	Years   []ImportCount `json:"years"`
	Sums    []ImportSum   `json:"sums"`
	Out     []ImportCount `json:"out"` // rows that stay out, by reason
}

// ImportCount is how many rows have something in common.
type ImportCount struct {
	Title string `json:"title"`
	Count int    `json:"count"`
}

// ImportSum adds up an amount of money, in fen.
type ImportSum struct {
	Title string `json:"title"`
	Sum   int64  `json:"sum"`
}

// ImportFiles is the archive of attachments of an import: how many files it
// has, how many of them rows name, and some that no row names.
type ImportFiles struct {
	Count  int      `json:"count"`
	Used   int      `json:"used"`
	Unused []string `json:"unused"`
}

// FirstPassword is handed to a new colleague, who must change it.
type FirstPassword struct {
	Username string `json:"username"`
	Name     string `json:"name"`
	Password string `json:"password"`
}

// ImportKind is something that the caller may import.
type ImportKind struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

// ImportList is what one may import, and the jobs of it.
type ImportList struct {
	Kinds []ImportKind `json:"kinds"`
	Items []Import     `json:"items"`
}

// MappingInput says which column is which field. A column is named by its
// heading, or by its number as in #3 where two have the same.
type MappingInput struct {
	Columns map[string]string `json:"columns" required:"true"`
	// What words mean, by field and word; what was answered before stays.
	Answers    map[string]map[string]string `json:"answers,omitempty"`
	SkipHidden *bool                        `json:"skip_hidden,omitempty"`
	SkipWrong  *bool                        `json:"skip_wrong,omitempty"`            // lets the right rows be imported without the wrong ones
	Sheet      string                       `json:"sheet,omitempty" maxLength:"100"` // reads this sheet instead, and drops the edits
	Edits      []ImportEdit                 `json:"edits,omitempty" maxItems:"1000"`
}

// AuditEntry is one line of the audit.
type AuditEntry struct {
	Seq              uint64            `json:"seq"`
	At               int64             `json:"at"`
	Actor            string            `json:"actor"`
	ActorName        string            `json:"actor_name"`
	Role             string            `json:"role"`
	OrganisationName string            `json:"organisation_name"`
	Action           string            `json:"action"`
	ActionTitle      string            `json:"action_title"`
	ObjectKind       string            `json:"object_kind,omitempty"`
	KindTitle        string            `json:"kind_title,omitempty"`
	Object           string            `json:"object,omitempty"`
	ObjectName       string            `json:"object_name,omitempty"` // number of a record, or its codes; never its text
	Reason           string            `json:"reason,omitempty"`
	Result           string            `json:"result"`
	ResultTitle      string            `json:"result_title"`
	Address          string            `json:"address,omitempty"`
	Details          map[string]string `json:"details,omitempty"`
	Sentence         string            `json:"sentence,omitempty"` // action, object and details in words
}

// AuditPage is a part of the audit, newest first.
type AuditPage struct {
	Items []AuditEntry `json:"items"`
	Next  string       `json:"next"`
	// SearchedTo is set when the search stopped at this time before the page was full. Next continues it.
	SearchedTo int64 `json:"searched_to,omitempty"`
}

// Check is one line of readiness.
type Check struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	OK    bool   `json:"ok"`
	Text  string `json:"text"`
	// Notice marks a check that passes, of something that the office chose and an inspection would fault.
	Notice bool `json:"notice,omitempty"`
}

// Health is how the box is.
type Health struct {
	Version    string  `json:"version"`
	StartedAt  int64   `json:"started_at"`
	ServerTime int64   `json:"server_time"`
	Checks     []Check `json:"checks"`
	DiskFree   int64   `json:"disk_free"`
	DiskTotal  int64   `json:"disk_total"`
	MemoryUsed int64   `json:"memory_used"`
	MemoryAll  int64   `json:"memory_all"`
	Load       string  `json:"load"`
	Clock      string  `json:"clock"`
	Operations uint64  `json:"operations"`
	Lag        uint64  `json:"lag"` // answered operations not yet in the store
	Records    int64   `json:"records"`
	IndexedTo  uint64  `json:"indexed_to"`
	Head       uint64  `json:"head"`
	Rebuilding bool    `json:"rebuilding"`
	// RebuildPercent is how far the rebuild of the search index is.
	RebuildPercent int    `json:"rebuild_percent"`
	LastBackup     int64  `json:"last_backup"`
	Walls          []Wall `json:"walls"`
}

// Wall is a large screen that reported.
type Wall struct {
	Name    string `json:"name"`
	SeenAt  int64  `json:"seen_at"`
	Audio   string `json:"audio"`
	Layout  string `json:"layout"`
	Version string `json:"version"`
	Tried   int64  `json:"tried,omitempty"` // the last sound asked for that it answered
	Display string `json:"-"`
}

// Backup is one archive.
type Backup struct {
	Name      string `json:"name"`
	CreatedAt int64  `json:"created_at"`
	Size      int64  `json:"size"`
}

// Nightly is the backup that the box makes by itself each night.
type Nightly struct {
	Dir     string   `json:"dir"` // what a person chose; "": the labelled drive, or else the box's own disk
	Hour    int      `json:"hour"`
	Keep    int      `json:"keep"`
	OwnDisk bool     `json:"own_disk"` // a person was warned and wants it
	OK      bool     `json:"ok"`
	Text    string   `json:"text"`
	Running bool     `json:"running"`
	MadeAt  int64    `json:"made_at,omitempty"` // the newest that was proved
	Name    string   `json:"name,omitempty"`
	Where   string   `json:"where,omitempty"` // its directory
	Bytes   int64    `json:"bytes,omitempty"`
	NextAt  int64    `json:"next_at,omitempty"`
	Places  []string `json:"places"` // sticks and disks that stand ready
}

// NightlyInput chooses it.
type NightlyInput struct {
	Dir     string `json:"dir"`  // "": the box chooses
	Hour    int    `json:"hour"` // 0 to 23
	Keep    int    `json:"keep"` // archives that stay
	OwnDisk bool   `json:"own_disk,omitempty"`
}
