// Package api holds the types that the HTTP interface speaks: plain data,
// no rules. Times are Unix milliseconds, record ids 22 characters of
// base64url, money is in fen, points in 1e-6 degree.
package api

// Problem is an error as people and programs read it (RFC 9457). Detail is
// a sentence in the reader's language that says what to do.
type Problem struct {
	Type       string          `json:"type"`
	Code       string          `json:"code"`
	Title      string          `json:"title"`
	Detail     string          `json:"detail"`
	Status     int             `json:"status"`
	Instance   string          `json:"instance,omitempty"`
	RequestID  string          `json:"request_id"`
	Errors     []FieldProblem  `json:"errors,omitempty"`
	Changes    []TimelineEntry `json:"changes,omitempty"` // what happened since the reader's version
	Version    string          `json:"version,omitempty"`
	RetryAfter int             `json:"retry_after,omitempty"` // seconds
}

// FieldProblem is one wrong value: the field as forms know it, and where it
// stands in the body that was sent (RFC 6901).
type FieldProblem struct {
	Field   string `json:"field"`
	Pointer string `json:"pointer,omitempty"`
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Credentials open a session.
type Credentials struct {
	Username string `json:"username" required:"true" minLength:"1" maxLength:"64"`
	Password string `json:"password" required:"true" minLength:"1" maxLength:"128"`
	// Code comes from the authenticator app, or is a recovery code. Only a person with a second factor needs one.
	Code string `json:"code,omitempty" maxLength:"32"`
}

// SecondCode is a code of the authenticator app. For signing in it may also be a recovery code.
type SecondCode struct {
	Code string `json:"code" required:"true" minLength:"1" maxLength:"32"`
}

// PasswordChange replaces one's own password.
type PasswordChange struct {
	Old string `json:"old" required:"true" maxLength:"128"`
	New string `json:"new" required:"true" maxLength:"128"`
}

// BreakGlass opens the emergency session.
type BreakGlass struct {
	Code string `json:"code" required:"true" minLength:"4" maxLength:"64"`
	Name string `json:"name" required:"true" minLength:"1" maxLength:"64"`
}

// Session is who is signed in on which box.
type Session struct {
	User       User    `json:"user"`
	Grants     []Grant `json:"grants"`
	CSRF       string  `json:"csrf"`
	ExpiresAt  int64   `json:"expires_at"`
	BreakGlass bool    `json:"break_glass"`
	MustChange bool    `json:"must_change_password"`
	Locked     bool    `json:"locked"`
	PIN        bool    `json:"pin"` // a PIN opens it when it is locked
	// Seal is the person's own key, in hexadecimal, for what pages leave in a
	// browser that others use too; a locked session does not tell it.
	Seal string `json:"seal,omitempty"`
	Box  Box    `json:"box"`
	// SecondFactorDue is what the person must do before anything else: "enrol" to set up a second factor, or "codes"
	// to take new recovery codes.
	SecondFactorDue string `json:"second_factor_due,omitempty"`
}

// LockInput locks the session of a PC that nobody sits at, or opens it again:
// by the PIN, or by the password, which may bring a new PIN.
type LockInput struct {
	Locked   bool   `json:"locked" required:"true"`
	PIN      string `json:"pin,omitempty" maxLength:"6"`
	Password string `json:"password,omitempty" maxLength:"128"`
	NewPIN   string `json:"new_pin,omitempty" maxLength:"6"`
}

// User is the signed-in person.
type User struct {
	ID       string `json:"id"`
	Username string `json:"username"`
	Name     string `json:"name"`
	Phone    string `json:"phone,omitempty"` // of who is on duty, for those who run the centre
	Note     string `json:"note,omitempty"`  // on a roster: that they have no login, or have the desk's rights for the shift
}

// Grant is a role for an organisation, with what people call them.
type Grant struct {
	Role             string `json:"role"`
	RoleTitle        string `json:"role_title"`
	Organisation     string `json:"organisation"`
	OrganisationName string `json:"organisation_name"`
	Shift            string `json:"shift,omitempty"`     // the id of the shift that lends the role
	ReadOnly         bool   `json:"read_only,omitempty"` // No step can be taken under it before the newer rules are in force.
}

// Box is the machine that answers.
type Box struct {
	ID               string `json:"id"`
	Organisation     string `json:"organisation"`
	OrganisationName string `json:"organisation_name"`
	Version          string `json:"version"`
	Demo             bool   `json:"demo"`
	Trial            bool   `json:"trial,omitempty"` // a restored copy that contacts nobody
	SetupNeeded      bool   `json:"setup_needed"`
	ServerTime       int64  `json:"server_time"`
	ClockOK          bool   `json:"clock_ok"`
	Line             string `json:"line"`               // one sentence on the state of box and county link
	LineBad          bool   `json:"line_bad,omitempty"` // somebody should look, or telephone
	County           bool   `json:"county"`             // it is in one
	Provider         string `json:"provider,omitempty"` // name of an OpenID provider by which people may sign in
}

// Option is a choice of a code table.
type Option struct {
	Code     string `json:"code"`
	ZH       string `json:"zh"`
	EN       string `json:"en"`
	Parent   string `json:"parent,omitempty"`
	Pinyin   string `json:"pinyin,omitempty"`
	Initials string `json:"initials,omitempty"`
	// Also are everyday words by which people look for it, with blanks between.
	Also string `json:"also,omitempty"`
}

// Catalogue is what a client needs to draw forms: kinds as their
// definitions stand, code tables, roles.
type Catalogue struct {
	Version string              `json:"version"`
	Kinds   []any               `json:"kinds"`
	Tables  map[string][]Option `json:"tables"`
	Roles   []Option            `json:"roles"`
	Plans   []any               `json:"plans"` // proposals for emergencies
	Posts   []Post              `json:"posts"` // that the plans name
	// Asks are the inputs of steps that a client plans before a record offers them, by "effect/holder" or else by effect.
	Asks map[string][]Ask `json:"asks,omitempty"`
}

// Post is a post that a plan names in words, and the units that answer to it;
// none where people have to say so.
type Post struct {
	Name     string   `json:"name"`
	Units    []string `json:"units,omitempty"`
	Villages bool     `json:"villages,omitempty"` // those where it happens
}

// Organisation is a node of the tree.
type Organisation struct {
	Record   string `json:"record"` // whose steps change it
	Code     string `json:"code"`
	Name     string `json:"name"`
	Level    string `json:"level"`
	Parent   string `json:"parent,omitempty"`
	Abbr     string `json:"abbr,omitempty"`
	Phone    string `json:"phone,omitempty"` // for citizens
	Lng      int64  `json:"lng,omitempty"`
	Lat      int64  `json:"lat,omitempty"`
	Pinyin   string `json:"pinyin,omitempty"`
	Initials string `json:"initials,omitempty"`
	Closed   bool   `json:"closed,omitempty"`  // nothing new is sent there
	Version  string `json:"version,omitempty"` // of the record, for the "seen" of a step

	Population int64 `json:"population,omitempty"` // absent if nobody entered it
}

// OrganisationInput is a new organisation.
type OrganisationInput struct {
	// Code is needed only for a township. In a county, a unit's code gets that of its township in front if it lacks it.
	Code   string `json:"code,omitempty" minLength:"2" maxLength:"24"`
	Name   string `json:"name" required:"true" minLength:"1" maxLength:"60"`
	Level  string `json:"level" required:"true" enum:"township,village,grid,station,committee"`
	Parent string `json:"parent" required:"true" maxLength:"24"`
	Abbr   string `json:"abbr,omitempty" maxLength:"12"`
	Phone  string `json:"phone,omitempty" maxLength:"20"`
	Lng    int64  `json:"lng,omitempty"` // 1e-6 degree; 0 unknown
	Lat    int64  `json:"lat,omitempty"`

	Population int64 `json:"population,omitempty" minimum:"0" maximum:"10000000"` // 0 unknown
}

// OrganisationList is the whole tree of the box.
type OrganisationList struct {
	Items []Organisation `json:"items"`
}

// Person is somebody to pick.
type Person struct {
	ID           string   `json:"id"`
	Name         string   `json:"name"`
	Roles        []string `json:"roles"`
	Organisation string   `json:"organisation"`
	Pinyin       string   `json:"pinyin,omitempty"`
	Initials     string   `json:"initials,omitempty"`
	Contact      bool     `json:"contact,omitempty"` // has no login
}

// PersonList is people to pick from.
type PersonList struct {
	Items []Person `json:"items"`
}

// Clock is a deadline as it stands now.
type Clock struct {
	ID               string `json:"id"`
	Title            string `json:"title"`
	State            string `json:"state" enum:"normal,due_soon,yellow,red,paused,stopped"`
	DueAt            int64  `json:"due_at"`
	WarnAt           int64  `json:"warn_at"`
	YellowAt         int64  `json:"yellow_at"`
	RedAt            int64  `json:"red_at"`
	NextAt           int64  `json:"next_at"`
	RemainingMinutes int64  `json:"remaining_minutes"`
	Text             string `json:"text"`
	Rule             string `json:"rule"`
	StartedAt        int64  `json:"started_at"`
	PausedSince      int64  `json:"paused_since,omitempty"`
	Extensions       int    `json:"extensions"`
	Uncertain        bool   `json:"uncertain"`
}

// RecordRow is one line of a list, as far as the reader may see it.
type RecordRow struct {
	ID            string `json:"id"`
	Kind          string `json:"kind"`
	KindTitle     string `json:"kind_title"`
	Number        string `json:"number,omitempty"`
	Title         string `json:"title"`     // "" when the reader may not see text
	Heading       string `json:"heading"`   // composed from codes
	Custodian     string `json:"custodian"` // whose matter it is
	CustodianName string `json:"custodian_name"`
	State         string `json:"state"`
	StateTitle    string `json:"state_title"`
	Tone          string `json:"tone"`
	Holder        string `json:"holder"`
	HolderName    string `json:"holder_name"`
	Village       string `json:"village,omitempty"`
	Urgency       string `json:"urgency,omitempty"`
	Type          string `json:"type,omitempty"`
	TypeText      string `json:"type_text,omitempty"`
	Topic         string `json:"topic,omitempty"` // of an event: a code of the table event_topic, chosen or derived from its words
	TopicText     string `json:"topic_text,omitempty"`
	CreatedAt     int64  `json:"created_at"`
	ChangedAt     int64  `json:"changed_at"`
	Clock         *Clock `json:"clock,omitempty"` // the nearest
	Card          string `json:"card,omitempty"`
	Restricted    bool   `json:"restricted,omitempty"` // on paper it stands by number and type alone
	Urged         int64  `json:"urged,omitempty"`
	Returns       int64  `json:"returns,omitempty"`
	Mine          bool   `json:"mine"`
	Unread        bool   `json:"unread"`
	Helps         bool   `json:"helps,omitempty"` // the reader's office was asked to help
	Badge         Badge  `json:"badge"`
	// Unit does or did the work, while Holder has the next step. It is empty if another matter took this one's place.
	Unit string `json:"unit,omitempty"`
	// UnitName names Unit, or the unit of the matter that took this one's place.
	UnitName string `json:"unit_name,omitempty"`
	// Withheld: counted in a figure, and not to be opened by the reader.
	Withheld bool `json:"withheld,omitempty"`
	// Next is what the reader would most likely do next, where it is their turn.
	Next *NextStep `json:"next,omitempty"`
	// Scene stands on the workbench of those who were sent to an emergency.
	Scene *Scene `json:"scene,omitempty"`
	Task  string `json:"task,omitempty"` // of the reader's unit in an emergency; Clock is its time then
	// Counts stands on a response that runs.
	Counts *Counts `json:"counts,omitempty"`
	// Underway says who is out over an emergency, and how far they have got.
	Underway string `json:"underway,omitempty"`
	// Word is a question to the reader, or an answer that they have not read.
	Word *Word `json:"word,omitempty"`
	// Mention is the newest message that names the reader or their unit, until they open the matter's conversation.
	Mention *Word `json:"mention,omitempty"`
	// Source is the code of the way by which the matter came, such as "hotline".
	Source     string `json:"source,omitempty"`
	SourceText string `json:"source_text,omitempty"`
	// Calls counts the calls about an open matter, from the second call on.
	Calls int `json:"calls,omitempty"`
	// Closed is true once nobody works on the matter any more.
	Closed bool `json:"closed,omitempty"`
}

// Word is what one colleague says to another on a matter.
type Word struct {
	By   string `json:"by"`
	At   int64  `json:"at"`
	Text string `json:"text,omitempty"`
	Asks bool   `json:"asks,omitempty"` // and waits for an answer
}

// Pressed is what a tenant above said of a matter: urged it, showed it a card or
// instructed.
type Pressed struct {
	Organisation     string `json:"organisation"`
	OrganisationName string `json:"organisation_name"`
	At               int64  `json:"at"`
	Title            string `json:"title"`
	Note             string `json:"note,omitempty"`
	DueAt            int64  `json:"due_at,omitempty"` // for the answer, in Unix ms
	Late             bool   `json:"late,omitempty"`
	// Step is the action that answers a card of the township's own. A tenant above is answered with a copy.
	Step string `json:"step,omitempty"`
}

// NextStep names a step that is possible now.
type NextStep struct {
	Step  string `json:"step"`
	Title string `json:"title"`
}

// Badge says how far the newest that this box knows of a record has got, or
// what stands in its way.
type Badge struct {
	Code  string `json:"code" enum:"saved,on_n_boxes,one_disk,county_log,applied,offered,returned,late,needs_decision"`
	Boxes int    `json:"boxes,omitempty"` // of on_n_boxes: how many, this one included
	// Arrived: the house to which it is offered has the offer.
	Arrived bool `json:"arrived,omitempty"`
}

// RecordPage is a part of a list.
type RecordPage struct {
	Items []RecordRow `json:"items"`
	Next  string      `json:"next"`
	AsOf  int64       `json:"as_of"`
}

// Value is a field's value under the reader's rights.
type Value struct {
	V          any    `json:"v,omitempty"`
	Text       string `json:"text,omitempty"` // for people: label of a code, name of an organisation
	Masked     bool   `json:"masked,omitempty"`
	Revealable bool   `json:"revealable,omitempty"`
	Hidden     bool   `json:"hidden,omitempty"`
	Full       string `json:"full,omitempty"` // of a masked value, in a Conversation of whoever holds the matter
}

// Actor is who took a step.
type Actor struct {
	ID               string `json:"id"`
	Name             string `json:"name"`
	RoleTitle        string `json:"role_title"`
	OrganisationName string `json:"organisation_name"`
}

// FieldChange is one value that a step set.
type FieldChange struct {
	Path   string `json:"path"`
	Title  string `json:"title"`
	Before *Value `json:"before,omitempty"`
	After  *Value `json:"after,omitempty"`
}

// TimelineEntry is one step of a record's history.
type TimelineEntry struct {
	Op          string           `json:"op"`
	Step        string           `json:"step"`
	Title       string           `json:"title"`
	Effect      string           `json:"effect"`
	At          int64            `json:"at"`
	HappenedAt  int64            `json:"happened_at,omitempty"` // where somebody said that it was earlier
	TimeQuality int              `json:"time_quality"`
	Actor       Actor            `json:"actor"`
	From        string           `json:"from,omitempty"`
	To          string           `json:"to,omitempty"`
	TargetName  string           `json:"target_name,omitempty"`
	Note        *Value           `json:"note,omitempty"`
	Inputs      map[string]Value `json:"inputs,omitempty"`
	Changed     []FieldChange    `json:"changed,omitempty"`
	AfterClose  bool             `json:"after_close,omitempty"`
	Answer      *EntryAnswer     `json:"answer,omitempty"`
	For         string           `json:"for,omitempty"`       // the unit for which the desk recorded it
	Via         string           `json:"via,omitempty"`       // in words: how somebody without an account gave it
	Withdrawn   bool             `json:"withdrawn,omitempty"` // its note or file is no longer shown
	// The rest, and the values after each change, are given only in a Conversation.
	Undone   bool        `json:"undone,omitempty"`
	Mark     string      `json:"mark,omitempty"` // what a note stands for, such as called_again
	Mentions []Mentioned `json:"mentions,omitempty"`
	// MayWithdraw says that the reader may take the step withdraw_entry, with Op in its input "entries" and the reason as its note.
	MayWithdraw bool `json:"may_withdraw,omitempty"`
}

// Missing is something that stands between a record and a step.
type Missing struct {
	Path    string `json:"path,omitempty"`
	Message string `json:"message"`
}

// Action is a step that the reader's role has, whether or not it is
// possible now.
type Action struct {
	Step     string        `json:"step"`
	Title    string        `json:"title"`
	Initials string        `json:"initials,omitempty"` // of the title's pinyin
	Effect   string        `json:"effect"`
	Allowed  bool          `json:"allowed"`
	Why      string        `json:"why,omitempty"`
	Fields   []ActionField `json:"fields,omitempty"`
	Inputs   []any         `json:"inputs,omitempty"` // field definitions
	Note     string        `json:"note,omitempty"`
	Document string        `json:"document,omitempty"`
	Holder   string        `json:"holder,omitempty"`
	Missing  []Missing     `json:"missing,omitempty"`
	Likely   bool          `json:"likely,omitempty"` // it deserves a button beside the main one
	// Hint says in a sentence what the step will do to this matter.
	Hint string `json:"hint,omitempty"`
	// NoteTitle labels the note of a step that asks for something particular in it.
	NoteTitle string `json:"note_title,omitempty"`
	// Asks are the inputs of an allowed action beyond Inputs. One with the key of a field in Inputs replaces that field.
	Asks []Ask `json:"asks,omitempty"`
	// OwnForm is set where the step is taken through a route of its feature, and not through takeStep.
	OwnForm bool `json:"own_form,omitempty"`
	// Answer is set where outsiders read a text of the step. A page shows it before the step is taken.
	Answer *ActionAnswer `json:"answer,omitempty"`
	// For names the unit on whose behalf the desk would take the step.
	For string `json:"for,omitempty"`
	// Locked lists the fields that this person may not correct, because their unit is measured by them.
	Locked []string `json:"locked,omitempty"`
}

// ActionField is a field of the record that a step asks for.
type ActionField struct {
	Key      string `json:"key"`
	Required bool   `json:"required,omitempty"`
	Value    string `json:"value,omitempty"`
}

// File is an attachment.
type File struct {
	Hash     string `json:"hash"`
	Op       string `json:"op,omitempty"` // of the entry in the timeline that attached it
	Name     string `json:"name"`
	Size     int64  `json:"size"`
	Media    string `json:"media"`
	Document string `json:"document,omitempty"`
	At       int64  `json:"at"`
	By       string `json:"by"`
	Readable bool   `json:"readable"`
	// Tells: it may hold place, time and camera, which a download leaves out
	// unless it asks for the original.
	Tells bool `json:"tells,omitempty"`
	// State is here, arriving, missing (no box has it), lost (and a person
	// said so) or elsewhere (not for this box); Note says what to do.
	State string `json:"state"`
	Note  string `json:"note,omitempty"`
	// Copies counts the boxes that are known to have it; none on a lone box.
	Copies         int  `json:"copies,omitempty"`
	MayDeclareLost bool `json:"may_declare_lost,omitempty"`
	// ReadPage is the first page of a scan that has machine-read text. Unread says what could not be read, and why.
	ReadPage int    `json:"read_page,omitempty"`
	Unread   string `json:"unread,omitempty"`
	// Reading is waiting, read, partial or unread. It is empty for a file that has no text or is not searched.
	Reading string `json:"reading,omitempty"`
}

// FiledDocument is a dossier document that was filed.
type FiledDocument struct {
	Type    string `json:"type"`
	Title   string `json:"title"`
	N       int64  `json:"n"`
	FiledAt int64  `json:"filed_at"`
	Void    bool   `json:"void,omitempty"`
}

// Dossier says how complete a dossier is.
type Dossier struct {
	Complete bool      `json:"complete"`
	Missing  []Missing `json:"missing,omitempty"`
	// Number (卷号) and ShelfMark (档号) are given when a mediation case is archived.
	Number    string `json:"number,omitempty"`
	ShelfMark string `json:"shelf_mark,omitempty"`
}

// Copy is somebody who was told, and who has read it.
type Copy struct {
	Target string `json:"target"`
	Name   string `json:"name"`
	ReadBy []User `json:"read_by,omitempty"`
}

// Card is a supervision mark.
type Card struct {
	Clock   string `json:"clock"`
	Round   int64  `json:"round"`
	Colour  string `json:"colour"`
	Against string `json:"against"`
	Lifted  bool   `json:"lifted,omitempty"`
}

// Asked is a request that waits for a decision.
type Asked struct {
	Kind  string `json:"kind"`
	Clock string `json:"clock,omitempty"`
	Limit string `json:"limit,omitempty"`
}

// Link ties two records.
type Link struct {
	ID       string `json:"id"`
	Relation string `json:"relation"`
	Number   string `json:"number,omitempty"`
	Heading  string `json:"heading,omitempty"`
}

// PaperRef is a paper that can be printed.
type PaperRef struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	// Letter is set for a paper that was issued and no longer changes.
	Letter *Letter `json:"letter,omitempty"`
	// FrozenOn is the day, as YYYY-MM-DD, since which a paper of a mediation case no longer changes.
	FrozenOn string `json:"frozen_on,omitempty"`
	// Standing says in words whether it is signed, in force or replaced.
	Standing string `json:"standing,omitempty"`
}

// Letter says who issued a paper, and how it was served.
type Letter struct {
	Organ     string `json:"organ"`
	Day       string `json:"day"`                  // YYYY-MM-DD
	ServedOn  string `json:"served_on,omitempty"`  // YYYY-MM-DD
	ServedHow string `json:"served_how,omitempty"` // in words
	// Awaits is the letter's code in the table petition_letter while it still has to be served.
	Awaits string `json:"awaits,omitempty"`
}

// Dispatch is how far a matter that was sent out has got. Times are 0 until
// then.
type Dispatch struct {
	To          string `json:"to"`
	SentAt      int64  `json:"sent_at"`
	DeliveredAt int64  `json:"delivered_at"` // a screen there lists it
	ReadAt      int64  `json:"read_at"`
	ReadBy      string `json:"read_by,omitempty"`
	SignedAt    int64  `json:"signed_at"`
	ArrivedAt   int64  `json:"arrived_at"` // on site
	ArrivedBy   string `json:"arrived_by,omitempty"`
	ByTelephone bool   `json:"by_telephone,omitempty"` // the desk has called the unit or acted for it
	Told        bool   `json:"told,omitempty"`         // and did so after the unit last got work
}

// Unreached is an office to which a matter went and where nobody has signed in for thirty days
// yet.
type Unreached struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Phone string `json:"phone,omitempty"`
	Text  string `json:"text"` // what to do, in words
}

// Record is one matter as far as the reader may see it.
type Record struct {
	RecordRow
	DefinitionVersion uint32           `json:"definition_version"`
	Reporter          string           `json:"reporter"`
	ReporterName      string           `json:"reporter_name"`
	Sight             string           `json:"sight" enum:"summary,text,team"`
	Version           string           `json:"version"`
	Fields            map[string]Value `json:"fields"`
	Timeline          []TimelineEntry  `json:"timeline"`
	Clocks            []Clock          `json:"clocks"`
	Actions           []Action         `json:"actions"`
	Files             []File           `json:"files"`
	Documents         []FiledDocument  `json:"documents,omitempty"`
	Citizen           *Citizen         `json:"citizen,omitempty"`
	Portal            *Portal          `json:"portal,omitempty"`
	Dossier           *Dossier         `json:"dossier,omitempty"`
	Settlement        *Settlement      `json:"settlement,omitempty"`
	DraftFields       map[string]Value `json:"draft_fields,omitempty"` // of an unsigned agreement; an empty one removes the field
	Assists           []Copy           `json:"assists,omitempty"`
	Copies            []Copy           `json:"copies,omitempty"`
	Cards             []Card           `json:"cards,omitempty"`
	Asked             []Asked          `json:"asked,omitempty"`
	// Conflicts are parties who bear the name of a mediator or of a member of the committee.
	Conflicts []string    `json:"conflicts,omitempty"`
	Pressed   []Pressed   `json:"pressed,omitempty"` // what a tenant above asked and this one has not answered
	OfferedTo string      `json:"offered_to,omitempty"`
	Links     []Link      `json:"links,omitempty"`
	Children  []Link      `json:"children,omitempty"`
	Parent    string      `json:"parent,omitempty"`
	Aliases   []string    `json:"aliases,omitempty"`
	Papers    []PaperRef  `json:"papers,omitempty"`
	Suspended bool        `json:"suspended,omitempty"`
	Dispatch  *Dispatch   `json:"dispatch,omitempty"`  // of a matter that was sent out
	UnitTask  *UnitTask   `json:"unit_task,omitempty"` // for the desk, while a unit has the matter
	Unreached []Unreached `json:"unreached,omitempty"` // of an open one
	Presence  []Present   `json:"presence,omitempty"`
	Erasing   *Erasing    `json:"erasing,omitempty"`
	Erasure   *Erasure    `json:"erasure,omitempty"`
	Undo      *Undoable   `json:"undo,omitempty"`
	Response  *Response   `json:"response,omitempty"` // of an emergency
	// Addressed are the newest words of others to the reader's office: until it has
	// written something itself, or why it is shown a matter of others.
	Addressed    []Addressed  `json:"addressed,omitempty"`
	OfferedPhone string       `json:"offered_phone,omitempty"` // of the house to which it is offered
	Notes        []RecordNote `json:"notes,omitempty"`
	HeldDigest   *HeldDigest  `json:"held_digest,omitempty"` // only for those who may correct or withhold it
	// MeetAt is when the parties of a mediation case meet next, in Unix milliseconds.
	MeetAt int64 `json:"meet_at,omitempty"`
	// PlannedAnswers is Action.Answer, by step, for the steps that are only offered after another one.
	PlannedAnswers map[string]ActionAnswer `json:"planned_answers,omitempty"`
	// Wording is set for the desk. Units, messages and other systems get its wording in place of what was reported.
	Wording *Wording `json:"wording,omitempty"`
	// OnRestricting is set on an unrestricted case on whose source others still work.
	OnRestricting *OnRestricting `json:"on_restricting,omitempty"`
}

// OnRestricting is what a form shows before it restricts a case.
type OnRestricting struct {
	Text string `json:"text"`
	Keep string `json:"keep,omitempty"` // the label of StepInput.KeepDispatch, if a dispatch would be taken back
}

// RecordNote is something that the reader should know about a matter, with a button if one press settles it.
type RecordNote struct {
	ID     string    `json:"id"`
	Text   string    `json:"text"`
	Urgent bool      `json:"urgent,omitempty"`
	Button *NextStep `json:"button,omitempty"` // a step that takes no input
}

// HeldDigest is the digest of a case as the county reads it once the case is filed and somebody has confirmed it.
type HeldDigest struct {
	Title string `json:"title"`
	Facts string `json:"facts"`
	Terms string `json:"terms"`
	Seen  string `json:"seen"` // identifies this text, and is sent back with a decision
	// State is "shared", "withheld", or "waits" while nobody has confirmed this text and the county reads only coded values.
	State     string `json:"state"`
	Corrected bool   `json:"corrected,omitempty"`
	MayShare  bool   `json:"may_share,omitempty"`
	// Guessed are the words that became 某某 because they look like names, so that an ordinary one can be restored.
	Guessed []string `json:"guessed,omitempty"`
}

// Addressed is what somebody said to an office about a matter.
type Addressed struct {
	At     int64  `json:"at"`
	Title  string `json:"title"` // of the step
	By     string `json:"by"`    // with their office
	Reason string `json:"reason,omitempty"`
	Note   string `json:"note,omitempty"`
}

// Undoable is the reader's own newest step, which they may take back until
// Until.
type Undoable struct {
	Title string `json:"title"`
	Until int64  `json:"until"`
}

// UndoInput names the step to take back by the version that it made.
type UndoInput struct {
	Seen string `json:"seen" required:"true" minLength:"1" maxLength:"200"`
}

// Erasing says that somebody wants a record erased. Another person has to
// agree, and then it can be stopped (step erase_stop) until Until, 0 before.
type Erasing struct {
	Reason   string `json:"reason"`         // in words
	Note     string `json:"note,omitempty"` // of who asked for it
	AskedBy  string `json:"asked_by"`
	AskedAt  int64  `json:"asked_at"`
	AgreedBy string `json:"agreed_by,omitempty"`
	AgreedAt int64  `json:"agreed_at,omitempty"`
	Until    int64  `json:"until,omitempty"`
	MayAgree bool   `json:"may_agree"` // the reader, by taking the step erase
	MayStop  bool   `json:"may_stop"`
	Why      string `json:"why,omitempty"` // what keeps the reader from agreeing, or the box from erasing
	// Expired says that it is a matter whose retention is over, and so stands in the yearly review.
	Expired bool `json:"expired,omitempty"`
}

// ErasingRow is a record that somebody wants erased, as lists show it.
type ErasingRow struct {
	Record  RecordRow `json:"record"`
	Erasing Erasing   `json:"erasing"`
}

// ErasingList is what the reader may agree to, stop, or is to hear of.
type ErasingList struct {
	Items []ErasingRow `json:"items"`
	AsOf  int64        `json:"as_of"`
}

// Erasure is how far an erased record's content is destroyed. At is when
// this box had done it, absent while it runs. Backups made before hold the
// content until Until at the latest. Confirm lists what is still to confirm;
// empty means that nothing is.
type Erasure struct {
	State   string        `json:"state" enum:"running,done"`
	At      int64         `json:"at,omitempty"`
	Until   int64         `json:"until,omitempty"`
	Confirm []Unconfirmed `json:"confirm"`
}

// Unconfirmed is a place that may still hold what was erased: this box, a copy, or
// archives, of which Count are known. Text says it in the reader's language.
type Unconfirmed struct {
	What  string `json:"what" enum:"box,archives,copies"`
	Text  string `json:"text"`
	Count int    `json:"count,omitempty"`
}

// Registered is a new record as lists show it; its page gives the rest.
type Registered struct {
	RecordRow
	Version string `json:"version"`
}

// CreateInput reports a new matter.
type CreateInput struct {
	Kind   string         `json:"kind" required:"true" minLength:"1" maxLength:"64"`
	Step   string         `json:"step,omitempty" maxLength:"64"`
	Fields map[string]any `json:"fields" required:"true"`
	Note   string         `json:"note,omitempty" maxLength:"8000"`
}

// StepInput takes a step on a record.
type StepInput struct {
	Seen   string         `json:"seen,omitempty" maxLength:"200"`
	Fields map[string]any `json:"fields,omitempty"`
	Inputs map[string]any `json:"inputs,omitempty"`
	Note   string         `json:"note,omitempty" maxLength:"8000"`
	// Answer is the text that Action.Answer declares, and "" sends none. Without it, the result or the reason is sent, unless the matter is
	// restricted. Merged reporters get only a text that is given here.
	Answer *string `json:"answer,omitempty" maxLength:"8000"`
	// Wording is what units read in place of the report. Record.Wording names the steps that take it.
	// Until one is given, they read only the coded values.
	Wording string `json:"wording,omitempty" maxLength:"8000"`
	// Contact says that the reporter agrees to be contacted. The unit to which this step gives the matter gets their name and number.
	Contact bool `json:"contact,omitempty"`
	// KeepDispatch leaves the source of a case with its unit. Without it, a step that restricts the case takes that dispatch back.
	KeepDispatch bool `json:"keep_dispatch,omitempty"`
}

// RevealInput asks for the full value of a masked field.
type RevealInput struct {
	Path   string `json:"path" required:"true" minLength:"1" maxLength:"128"`
	Reason string `json:"reason" required:"true" minLength:"1" maxLength:"64"`
}

// Revealed is a full value, to be hidden again at Until.
type Revealed struct {
	Value string `json:"value"`
	Until int64  `json:"until"`
}

// Changes is what happened to a record since a version.
type Changes struct {
	Changes []TimelineEntry `json:"changes"`
	Version string          `json:"version"`
}

// PresenceInput says what a person does with a record that is open here.
type PresenceInput struct {
	Step string `json:"step,omitempty" maxLength:"64"` // whose form is open
	Left bool   `json:"left,omitempty"`
}

// Presence is who else has the record open.
type Presence struct {
	Others []Present `json:"others"`
}

// Present is a person who has a record open, and the step that they are at.
type Present struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	Step string `json:"step,omitempty"`
}

// PositionInput is where a phone is: 1e-6 degree of WGS-84, metres.
type PositionInput struct {
	Lng      int64 `json:"lng" required:"true" minimum:"-180000000" maximum:"180000000"`
	Lat      int64 `json:"lat" required:"true" minimum:"-90000000" maximum:"90000000"`
	Accuracy int64 `json:"accuracy" minimum:"0" maximum:"100000"`
}

// NearPerson can be sent to a matter. At is when their phone last said where
// it is, 0 when it does not; Distance is metres from the matter.
type NearPerson struct {
	ID               string `json:"id"`
	Name             string `json:"name"`
	OrganisationName string `json:"organisation_name"`
	Phone            string `json:"phone,omitempty"`
	OnDuty           bool   `json:"on_duty"`
	At               int64  `json:"at,omitempty"`
	Accuracy         int64  `json:"accuracy,omitempty"`
	Distance         int64  `json:"distance,omitempty"`
	Lng              int64  `json:"lng,omitempty"`
	Lat              int64  `json:"lat,omitempty"`
}

// NearList is who can be sent, nearest first; Lng and Lat are the matter's
// place, 0 where it has none.
type NearList struct {
	Items []NearPerson `json:"items"`
	Lng   int64        `json:"lng,omitempty"`
	Lat   int64        `json:"lat,omitempty"`
	AsOf  int64        `json:"as_of"`
}

// SimilarInput is a matter being entered.
type SimilarInput struct {
	Kind   string         `json:"kind" required:"true" maxLength:"64"`
	Fields map[string]any `json:"fields" required:"true"`
	ID     string         `json:"id,omitempty" maxLength:"22"`
}

// Duplicate is a record that may be the same matter, and why.
type Duplicate struct {
	Row     RecordRow `json:"row"`
	Reasons []string  `json:"reasons"`
	Score   int64     `json:"score"` // 0 to 100
}

// CallInput is what was typed for a new matter. Its kind, its step and the codes that it lacks follow the matter that it is about.
type CallInput struct {
	Kind   string         `json:"kind,omitempty" maxLength:"64"`
	Step   string         `json:"step,omitempty" maxLength:"64"`
	Fields map[string]any `json:"fields" required:"true"`
}

// AddedCall is the page of the matter that a call was about.
type AddedCall struct {
	Record
	// Call is the page of the caller's own matter, which has their receipt.
	Call Record `json:"call"`
	// NotMerged says why the call stays a matter of its own. It is empty if the call was merged.
	NotMerged string `json:"not_merged,omitempty"`
}

// DuplicateList is what may be the same matter as a record, most alike first.
type DuplicateList struct {
	Items []Duplicate `json:"items"`
}

// SimilarCase is an earlier matter of the same kind that has ended.
type SimilarCase struct {
	Row       RecordRow `json:"row"`
	Shared    []string  `json:"shared"` // words that both have and few others
	Outcome   string    `json:"outcome"`
	Amount    int64     `json:"amount,omitempty"` // agreed, in cents
	Days      int64     `json:"days"`             // from its beginning to its end
	Performed bool      `json:"performed,omitempty"`
	Breached  bool      `json:"breached,omitempty"`
	Typical   bool      `json:"typical,omitempty"` // marked as an example for others
	Year      int       `json:"year,omitempty"`
	// Digest is set for a de-identified case of the county's archive. Its amount is rounded, and its days are not known.
	Digest bool   `json:"digest,omitempty"`
	Terms  string `json:"terms,omitempty"` // the beginning of what was agreed
}

// SimilarCases are those that resemble a record most.
type SimilarCases struct {
	Items   []SimilarCase `json:"items"`
	Guides  []RecordRow   `json:"guides"`  // how the county wants such matters handled
	Library []RecordRow   `json:"library"` // typical cases of the county
	// Type is the type that guides are chosen by. For a dispute filed under a whole group, its words may narrow it.
	Type string `json:"type,omitempty"`
}

// Similar is what the box knows of caller and matter.
type Similar struct {
	People     []RecordRow   `json:"people"`
	Duplicates []Duplicate   `json:"duplicates"`
	Cases      []SimilarCase `json:"cases"`
	Guides     []RecordRow   `json:"guides"`
	// Addable are the ids of People and Duplicates with which a call can be entered.
	Addable []string `json:"addable,omitempty"`
	// Conflicts are parties who bear the name of a mediator or of a member of the committee.
	Conflicts []string `json:"conflicts"`
	// Named are those who would know of a draft that accuses somebody.
	Named []string `json:"named,omitempty"`
	Usual *Usual   `json:"usual,omitempty"`
	// Danger is set if the words of an event say that somebody is in danger now.
	Danger bool `json:"danger,omitempty"`
	// Caller is set if earlier matters know the telephone of the reporter.
	Caller *KnownCaller `json:"caller,omitempty"`
	// Protect proposes to restrict the matter.
	Protect *Protection `json:"protect,omitempty"`
}

// Protection is a value to give a field, and why: the draft tells of somebody
// whom the law protects. People choose.
type Protection struct {
	Path  string `json:"path"`
	Value string `json:"value"`
	Text  string `json:"text"`
	Why   string `json:"why"`
}

// Usual is what a field of a draft was in most matters of like words. People
// choose.
type Usual struct {
	Path  string `json:"path"`
	Value string `json:"value"`
	Text  string `json:"text"`
}

// SearchInput is what is looked for; every part narrows.
type SearchInput struct {
	Q        string `json:"q,omitempty" maxLength:"400"`
	Kind     string `json:"kind,omitempty" maxLength:"64"`
	Type     string `json:"type,omitempty" maxLength:"64"`
	Town     string `json:"town,omitempty" maxLength:"32"`
	Village  string `json:"village,omitempty" maxLength:"32"`
	Year     string `json:"year,omitempty" maxLength:"4"`
	State    string `json:"state,omitempty" maxLength:"64"`
	Outcome  string `json:"outcome,omitempty" maxLength:"64"`
	Mediator string `json:"mediator,omitempty" maxLength:"22"`
	Typical  string `json:"typical,omitempty" maxLength:"3"`
	From     int64  `json:"from,omitempty" minimum:"0"`
	To       int64  `json:"to,omitempty" minimum:"0"`
	Sort     string `json:"sort,omitempty" maxLength:"16"`
	Offset   int64  `json:"offset,omitempty" minimum:"0" maximum:"1000000"`
	Limit    int64  `json:"limit,omitempty" minimum:"0" maximum:"200"`
}

// SearchHit is one record found.
type SearchHit struct {
	Row      RecordRow `json:"row"`
	Snippets []Snippet `json:"snippets,omitempty"`
	// Of a mediation case, by name.
	Committee string `json:"committee,omitempty"`
	Outcome   string `json:"outcome,omitempty"`
}

// Snippet is a piece of text with the matches marked: pairs of character
// positions.
type Snippet struct {
	Field string   `json:"field"`
	Text  string   `json:"text"`
	Marks [][2]int `json:"marks"`
	// Scan is set if a machine read the text on a scanned page.
	Scan *ScanPage `json:"scan,omitempty"`
}

// ScanPage names a page of an attachment. The first is 1.
type ScanPage struct {
	File string `json:"file"`
	Page int    `json:"page"`
}

// FacetCount is one value of a facet.
type FacetCount struct {
	Code  string `json:"code"`
	Text  string `json:"text"`
	Count int64  `json:"count"`
}

// SearchResult is a page of hits.
type SearchResult struct {
	Items     []SearchHit             `json:"items"`
	Total     int64                   `json:"total"`
	Facets    map[string][]FacetCount `json:"facets"`
	TookMS    int64                   `json:"took_ms"`
	IndexedTo uint64                  `json:"indexed_to"`
	Head      uint64                  `json:"head"`
	// Exact is false where the total may be somewhat too high, or the index
	// is so far behind that only what is listed was counted.
	Exact bool `json:"exact"`
	// Alike: nothing holds all the words; these resemble them most.
	Alike bool `json:"alike,omitempty"`
	// Instead is what may have been meant where nothing holds all the words.
	Instead string `json:"instead,omitempty"`
	// Also names the synonyms of the typed words that stand in the hits.
	Also []string `json:"also,omitempty"`
	// Near has records that lack one of the words, where fewer than ten have them all. They are not counted.
	Near []SearchHit `json:"near,omitempty"`
	// These count the attachments that the caller may open and that the search could not look into. GET /scans names them.
	FilesWaiting int `json:"files_waiting,omitempty"`
	FilesUnread  int `json:"files_unread,omitempty"`
	// Partial: the time was over before all was looked at.
	Partial bool `json:"partial,omitempty"`
	// Rebuilding: the results are those so far, Percent of all are in.
	Rebuilding bool `json:"rebuilding,omitempty"`
	Percent    int  `json:"percent"`
}

// Alarm is something that people must know at once.
type Alarm struct {
	ID               string `json:"id"`
	Level            int64  `json:"level"`
	Reason           string `json:"reason"`
	Title            string `json:"title"`
	Record           string `json:"record,omitempty"`     // that the reader may open
	Matter           string `json:"matter,omitempty"`     // what people call it; number and type of a restricted one
	PlaceName        string `json:"place_name,omitempty"` // village of the matter
	OrganisationName string `json:"organisation_name,omitempty"`
	RaisedAt         int64  `json:"raised_at"`
	AcknowledgedAt   int64  `json:"acknowledged_at,omitempty"`
	AcknowledgedBy   string `json:"acknowledged_by,omitempty"`
	Again            string `json:"again,omitempty"` // who had acknowledged it, and nobody acted: it rings once more
	State            string `json:"state"`
	Version          string `json:"version"`
	Call             *Call  `json:"call,omitempty"`
	Unit             string `json:"unit,omitempty"`     // that has not signed for its task,
	Task             string `json:"task,omitempty"`     // what it was to do,
	Phone            string `json:"phone,omitempty"`    // and whom to call there
	Underway         string `json:"underway,omitempty"` // as of a row
	Recused          bool   `json:"recused,omitempty"`  // Its matter mentions the reader, whose shift does not let them acknowledge it.
}

// Call is who is called over an emergency that nobody has taken by then. Until
// a person acknowledges it, somebody has to telephone.
type Call struct {
	ID     string `json:"id,omitempty"`
	Name   string `json:"name"`
	Phone  string `json:"phone,omitempty"`
	At     int64  `json:"at"`
	RangAt int64  `json:"rang_at,omitempty"` // never set: a page cannot know that it was heard
}

// AlarmList is the alarms that stand.
type AlarmList struct {
	Items        []Alarm `json:"items"`          // not acknowledged first; then cries for help, then by level, the newest first
	More         bool    `json:"more,omitempty"` // The list is cut.
	Raised       int64   `json:"raised"`         // not acknowledged, listed or not
	Acknowledged int64   `json:"acknowledged"`   // and not cleared, listed or not
	AsOf         int64   `json:"as_of"`
}

// AcknowledgeInput takes on the alarms that were raised up to a time.
type AcknowledgeInput struct {
	Until int64 `json:"until" required:"true" minimum:"1"`
}

// DecisionList is what a person must decide because boxes acted apart.
type DecisionList struct {
	Items  []Decision     `json:"items"`
	County []LostDecision `json:"county"` // for who runs the desk
	AsOf   int64          `json:"as_of"`
	More   bool           `json:"more"` // there are others, shown when some of these are decided
}

// LostDecision is something about the county itself that was decided at this
// box, that a recovery lost, and that the county did not take again.
type LostDecision struct {
	ID    string `json:"id"`
	Title string `json:"title"` // what was decided
	By    string `json:"by"`
	At    int64  `json:"at"`
	Why   string `json:"why"`  // it does not hold any more
	Help  string `json:"help"` // what can be done
}

// Decision is one record on which something was said that does not count.
type Decision struct {
	Record  RecordRow       `json:"record"`
	Version string          `json:"version"`                   // of the record, for the step that decides
	Cause   string          `json:"cause" enum:"late,refused"` // late: from elsewhere, unseen; refused: this box's own
	Steps   []DecidedStep   `json:"steps"`                     // what has no effect, oldest first
	Theirs  []TimelineEntry `json:"theirs"`                    // what stands in their place, unseen by who took them
}

// DecidedStep is a step without effect, why, and what may be done about it.
type DecidedStep struct {
	Said    TimelineEntry `json:"said"`
	Differs []Difference  `json:"differs"`
	Verdict string        `json:"verdict"`
	Reason  string        `json:"reason"` // stable code
	Why     string        `json:"why"`    // in words
	Choices []Choice      `json:"choices"`
}

// Difference is one thing that a step without effect would have set. A value
// that is absent was or is not given.
type Difference struct {
	Path   string `json:"path"` // of the field, "" for the state
	Title  string `json:"title"`
	Before *Value `json:"before,omitempty"` // what the step was taken on
	Said   *Value `json:"said,omitempty"`
	Stands *Value `json:"stands,omitempty"` // now
	File   string `json:"file,omitempty"`   // hash of an attachment, to be opened on the record
}

// Choice is a step on the record that decides: sent with these inputs, and a
// note where it asks for one.
type Choice struct {
	Step   string            `json:"step"`
	Title  string            `json:"title"`
	Help   string            `json:"help"`
	Inputs map[string]string `json:"inputs,omitempty"`
	Note   bool              `json:"note"`
	Form   bool              `json:"form"` // the step's own form is filled in anew
}

// DutyNow is who is on duty.
type DutyNow struct {
	Shift   *Shift `json:"shift,omitempty"`
	Next    *Shift `json:"next,omitempty"`
	LogOpen int64  `json:"log_open"`
	// SheetDue is from when on the sheet for a power cut should be printed anew,
	// while a response runs.
	SheetDue int64 `json:"sheet_due,omitempty"`
}

// Shift is one watch.
type Shift struct {
	ID     string `json:"id"`
	Date   string `json:"date"`
	Slot   string `json:"slot"`
	Start  int64  `json:"start"`
	End    int64  `json:"end"`
	Leader *User  `json:"leader,omitempty"`
	Staff  []User `json:"staff,omitempty"`
	Phone  string `json:"phone,omitempty"`
	State  string `json:"state"`
	// Swap is a request that the leader has not decided; Checked the result of
	// the last roll-call.
	Swap    *SwapRequest `json:"swap,omitempty"`
	Checked string       `json:"checked,omitempty"`
}

// SwapRequest asks that somebody else stands in for a shift.
type SwapRequest struct {
	By     string `json:"by"`
	With   string `json:"with"`
	WithID string `json:"with_id"`
	At     int64  `json:"at"`
}

// Roster is the shifts of a period, and how the last 90 days and those to
// come are spread over people.
type Roster struct {
	Items []Shift    `json:"items"`
	Loads []DutyLoad `json:"loads,omitempty"`
}

// DutyLoad counts one person's shifts, those over a night and those on days
// that others had off.
type DutyLoad struct {
	Name    string `json:"name"`
	Shifts  int    `json:"shifts"`
	Nights  int    `json:"nights"`
	OffDays int    `json:"off_days"`
}

// Handover is what a leaving shift hands on. Open lists the matters that the next shift must act on, and Rest counts the others.
type Handover struct {
	Summary SituationSummary `json:"summary"` // as it is now
	Open    []RecordRow      `json:"open"`
	Log     []RecordRow      `json:"log"`
	Alarms  []Alarm          `json:"alarms"`
	Rest    int              `json:"rest"`
	// Account says in sentences how the list adds up, and by which rule it was chosen.
	Account []string `json:"account"`
	// Added names those of ToTake that the leaving officer's signature does not list.
	Added []string `json:"added,omitempty"`
	// ToTake names what the one who comes takes over item by item.
	ToTake []string `json:"to_take"`
	// Running and Changed name those of Open and Log that run now (responses and
	// emergencies), and what else changed in this shift.
	Running []string `json:"running"`
	Changed []string `json:"changed"`
	// Words are what the leaving officer wrote.
	Words   *Words `json:"words,omitempty"`
	MaySign bool   `json:"may_sign"`
	Why     string `json:"why,omitempty"`
}

// Words are what somebody wrote, and when.
type Words struct {
	By   string `json:"by"`
	At   int64  `json:"at"`
	Text string `json:"text"`
}

// Errand is a unit that was sent out: where to, since when, whom to call.
type Errand struct {
	Row       RecordRow `json:"row"`
	Unit      string    `json:"unit"`
	Contacts  []Contact `json:"contacts,omitempty"` // of the unit
	SentAt    int64     `json:"sent_at"`
	SignedAt  int64     `json:"signed_at,omitempty"`
	ArrivedAt int64     `json:"arrived_at,omitempty"`
	Scene     *Scene    `json:"scene,omitempty"`
	// Of a unit that set out for its task of a response.
	Task       string `json:"task,omitempty"`
	DepartedAt int64  `json:"departed_at,omitempty"`
}

// Scene is where an emergency is and whom to call there, for those whose it is.
type Scene struct {
	Place string `json:"place,omitempty"`
	Name  string `json:"name,omitempty"` // masked
	Phone string `json:"phone,omitempty"`
	// Others called about it too, or are named in it; of merged calls as well.
	Others []Contact `json:"others,omitempty"`
}

// Contact is somebody to call.
type Contact struct {
	Name  string `json:"name"`
	Phone string `json:"phone"`
}

// Moment is one thing that happened: who did what, on which matter.
type Moment struct {
	At         int64  `json:"at"`                    // when it was written
	HappenedAt int64  `json:"happened_at,omitempty"` // where that was earlier
	Record     string `json:"record"`
	Kind       string `json:"kind"`
	Number     string `json:"number,omitempty"`
	Matter     string `json:"matter"`
	PlaceName  string `json:"place_name,omitempty"`
	Title      string `json:"title"`
	By         string `json:"by"`
	Text       string `json:"text,omitempty"`
	Grave      bool   `json:"grave"` // of an emergency, a response or an alarm over one
	Office     string `json:"office,omitempty"`
	Opened     bool   `json:"opened,omitempty"` // somebody had it before them for the first time
	// Of a decision: the newest change that its author had seen, 0 where they had
	// not opened the matter, and the numbers of people as they stood.
	Decided bool          `json:"decided,omitempty"`
	SawAt   int64         `json:"saw_at,omitempty"`
	People  []PeopleCount `json:"people,omitempty"`
}

// Knew is who knew what at a moment, of all emergencies and responses that ran.
type Knew struct {
	At      int64         `json:"at"`
	Matters []KnownMatter `json:"matters"`
}

// KnownMatter is a matter as it stood then.
type KnownMatter struct {
	Record    string        `json:"record"`
	Number    string        `json:"number,omitempty"`
	Matter    string        `json:"matter"`
	PlaceName string        `json:"place_name,omitempty"`
	State     string        `json:"state,omitempty"`
	NewestAt  int64         `json:"newest_at"` // when something last changed
	People    []PeopleCount `json:"people,omitempty"`
	Who       []Knower      `json:"who"` // in the order in which they knew; units that had not looked come last
}

// Knower is somebody who knew of a matter, or a unit that was told and where
// nobody had looked.
type Knower struct {
	Name     string `json:"name,omitempty"`
	Office   string `json:"office,omitempty"`
	Unit     string `json:"unit,omitempty"`
	How      string `json:"how" enum:"worked,alarm,opened,told"`
	At       int64  `json:"at"`
	NewestAt int64  `json:"newest_at,omitempty"` // of what they had seen by then
}

// Timeline is what happened between two times, in the order in which it did.
type Timeline struct {
	From  int64    `json:"from"`
	To    int64    `json:"to"`
	Items []Moment `json:"items"`
	More  bool     `json:"more"` // not all of it is listed
}

// Situation is what somebody needs to know who takes over this minute.
type Situation struct {
	AsOf    int64            `json:"as_of"`
	Duty    DutyNow          `json:"duty"`
	Summary SituationSummary `json:"summary"`
	Running []RecordRow      `json:"running"` // cries for help, responses and emergencies, also of the townships below
	Out     []Errand         `json:"out"`
	Said    []Moment         `json:"said"` // in the last hour, newest first
}

// Queue is one list of the workbench.
type Queue struct {
	ID      string      `json:"id"`
	Title   string      `json:"title"`
	Count   int64       `json:"count"`
	Overdue int64       `json:"overdue"`
	Items   []RecordRow `json:"items"`
	More    bool        `json:"more"`
}

// Workbench is what I must do now.
type Workbench struct {
	AsOf     int64       `json:"as_of"`
	Queues   []Queue     `json:"queues"`
	Incoming []RecordRow `json:"incoming"`
	Duty     DutyNow     `json:"duty"`
	Alarms   []Alarm     `json:"alarms"`
	Box      Box         `json:"box"`
	// MoreAlarms says that the list of alarms is cut.
	MoreAlarms bool `json:"more_alarms,omitempty"`
	// HeldSends tells the desk what is not being sent since a restore or a seat move. See resumeSends.
	HeldSends string `json:"held_sends,omitempty"`
	// Warnings are those in force, the gravest first.
	Warnings []Warning `json:"warnings,omitempty"`
}

// Draft is something being typed, kept sealed on the box.
type Draft struct {
	ID      string `json:"id"`
	Form    string `json:"form"`
	SavedAt int64  `json:"saved_at"`
	Data    any    `json:"data"`
}

// DraftInput saves a draft.
type DraftInput struct {
	Form string `json:"form" required:"true" maxLength:"64"`
	Data any    `json:"data" required:"true"`
}

// DraftList is the caller's drafts.
type DraftList struct {
	Items []Draft `json:"items"`
}
