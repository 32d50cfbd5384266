package api

// Display is a right to show the wall.
type Display struct {
	ID        string   `json:"id"`
	Name      string   `json:"name"`
	Layout    string   `json:"layout"`
	Geometry  Geometry `json:"geometry"`
	CreatedAt int64    `json:"created_at"`
	URL       string   `json:"url,omitempty"` // shown once
	Mute      *Mute    `json:"mute,omitempty"`
	Tried     int64    `json:"tried,omitempty"`   // when somebody last had it sound
	Wall      *Wall    `json:"wall,omitempty"`    // what its page said last
	Address   string   `json:"address,omitempty"` // from which alone it may call
	Refused   *Refused `json:"refused,omitempty"` // when it last called from elsewhere
	Room      bool     `json:"room,omitempty"`
	Version   string   `json:"version,omitempty"` // for If-Match
}

// Mute is how long a wall keeps quiet, and at whose word. Emergencies that
// come in after Since are heard all the same.
type Mute struct {
	Since int64  `json:"since"`
	Until int64  `json:"until"`
	By    string `json:"by"`
}

// MuteInput silences a wall for some minutes; 0 ends it.
type MuteInput struct {
	Minutes int64 `json:"minutes" required:"true" minimum:"0" maximum:"30"`
}

// Geometry is how a wall is built and from how far it is read. Zero means
// unknown; text then has the size that fits a usual room.
type Geometry struct {
	Columns int64 `json:"columns" required:"true" minimum:"0" maximum:"16"`
	Rows    int64 `json:"rows" required:"true" minimum:"0" maximum:"16"`
	Bezel   int64 `json:"bezel_um" required:"true" minimum:"0" maximum:"50000"` // between two pictures, µm; 0 for an LED wall
	Pitch   int64 `json:"pitch_um" required:"true" minimum:"0" maximum:"10000"` // of pixels, µm: 900 for P0.9
	Seat    int64 `json:"seat_cm" required:"true" minimum:"0" maximum:"5000"`   // from the wall to the farthest seat
	// Wide is the width of what is sent as a square, in thousandths of its height; 0 when it is one.
	Wide int64 `json:"wide_pm,omitempty" minimum:"0" maximum:"5000"`
}

// DisplayInput names a display, and says what it shows and how it is built.
type DisplayInput struct {
	Name     string   `json:"name" required:"true" minLength:"1" maxLength:"60"`
	Layout   string   `json:"layout,omitempty" enum:"normal,emergency,meeting,visitor"`
	Geometry Geometry `json:"geometry,omitempty"`
	// Address from which alone the display may call, or a network as
	// 10.1.2.0/24; "" is anywhere.
	Address string `json:"address,omitempty" maxLength:"60"`
	// Room: it hangs in the command room, and shows who is on duty by name and telephone, and the words and the picture of an emergency.
	Room bool `json:"room,omitempty"`
	// Code is what the screen shows that is to become the new display.
	Code string `json:"code,omitempty" maxLength:"12"`
}

// Refused is a call with a display's token from where it may not come.
type Refused struct {
	Address string `json:"address"`
	At      int64  `json:"at"` // Unix ms
}

// DisplayLayout switches a display to another layout.
type DisplayLayout struct {
	Layout string `json:"layout" required:"true" enum:"normal,emergency,meeting,visitor"`
}

// DisplayList is every display.
type DisplayList struct {
	Items []Display `json:"items"`
}

// WallLayouts is what walls show in each of their layouts, as a document
// that is carried from box to box.
type WallLayouts struct {
	Format int64 `json:"format" required:"true" minimum:"1"`
	// Version counts the changes on this box; a change names the one that it
	// was made on. 0: the layouts of the release.
	Version int64        `json:"version" required:"true" minimum:"0"`
	Layouts []WallLayout `json:"layouts" required:"true" maxItems:"4"`
	Back    bool         `json:"back,omitempty"` // there are layouts to go back to
}

// WallLayout is the pages that follow one another.
type WallLayout struct {
	ID      string     `json:"id" required:"true" maxLength:"32"`
	Seconds int64      `json:"seconds" required:"true"` // that each page stands
	Pages   []WallPage `json:"pages" required:"true" maxItems:"12"`
}

// WallPage is one picture: a page of the release, or a kind of matter whose
// figures it shows. The first panel is the large one.
type WallPage struct {
	ID     string   `json:"id" required:"true" maxLength:"64"`
	Panels []string `json:"panels" required:"true" maxItems:"16"`
}

// WallTitleInput is what walls say of the centre.
type WallTitleInput struct {
	Name    string `json:"name,omitempty" maxLength:"24"`    // without one, walls name the centre after its organisation
	Welcome string `json:"welcome,omitempty" maxLength:"40"` // for the layout of visitors
}

// WallTitle is the title band of the walls.
type WallTitle struct {
	WallTitleInput
	Emblem string `json:"emblem,omitempty"` // version of the picture at /wall/emblem
}

// WallSnapshot is everything that the wall shows. It holds no personal
// data and no free text of a matter.
type WallSnapshot struct {
	Seq        uint64 `json:"seq"`
	ServerTime int64  `json:"server_time"`
	Cover
	Box Box `json:"box"`
	// Of is whose figures these are: the box's own tenant, or one below it.
	Of           string        `json:"of"`
	OfName       string        `json:"of_name"`
	Title        WallTitle     `json:"title"`
	Screen       WallScreen    `json:"screen"`
	Sections     []WallSection `json:"sections"` // all matters together, then each kind
	Places       []WallPlace   `json:"places"`   // townships of a county, villages of a township
	Live         []WallEvent   `json:"live"`
	Duty         WallDuty      `json:"duty"`
	Roster       []WallDuty    `json:"roster"` // shifts of the next days
	Cards        []WallCards   `json:"cards"`
	Alarms       []WallAlarm   `json:"alarms"` // not acknowledged; the first of the desk's list
	AlarmsRaised int64         `json:"alarms_raised"`
	AlarmsTaken  int64         `json:"alarms_taken"` // acknowledged, not yet cleared
	Incident     *WallIncident `json:"incident,omitempty"`
	Running      []WallRunning `json:"running"` // the gravest of what is not over, also without an alarm
	// Situation counts all that runs. A wall for visitors has none.
	Situation *SituationSummary `json:"situation,omitempty"`
	Mediation WallMediation     `json:"mediation"`
	ToDecide  int64             `json:"to_decide"` // matters on which boxes acted apart
	Outline   string            `json:"outline"`   // version of the imported outlines, "" for none
	BaseMap   string            `json:"base_map"`  // version of the base map, "" for none

	// Warnings are those in force, the gravest first.
	Warnings []Warning `json:"warnings,omitempty"`

	// Outlook is missing for the first seconds after a wall began to ask.
	Outlook *WallOutlook `json:"outlook,omitempty"`
}

// WallScreen is what the asking display shows, and how it is built.
type WallScreen struct {
	Layout   string     `json:"layout"`
	Seconds  int64      `json:"seconds"`
	Pages    []WallPage `json:"pages"`
	Geometry Geometry   `json:"geometry"`
	Mute     *Mute      `json:"mute,omitempty"`
	Tried    int64      `json:"tried"` // a new time asks for a sound
}

// WallSection is the figures of one kind of matter, or of all.
type WallSection struct {
	Kind     string           `json:"kind"` // "" for all
	Title    string           `json:"title"`
	Today    WallToday        `json:"today"`
	Trend    []WallDay        `json:"trend"`
	Types    []FacetCount     `json:"types"`    // reported in the last 30 days; of all matters the kinds
	States   []FacetCount     `json:"states"`   // open now, in the order in which matters pass them
	Outcomes []FacetCount     `json:"outcomes"` // of those closed in the last 30 days
	Open     map[string]int64 `json:"open"`     // by code of a place
	Overdue  []WallOverdue    `json:"overdue"`  // the longest first
}

// WallToday is today's figures.
type WallToday struct {
	Reported int64 `json:"reported"`
	Closed   int64 `json:"closed"`
	Open     int64 `json:"open"`
	Overdue  int64 `json:"overdue"`
	Unknown  bool  `json:"unknown,omitempty"` // nothing was heard today: what is reported and closed is a gap
}

// WallDay is one day of the trend.
type WallDay struct {
	Date     string `json:"date"`
	Reported int64  `json:"reported"`
	Closed   int64  `json:"closed"`
	Unknown  bool   `json:"unknown,omitempty"` // nothing was heard on this day
}

// WallEvent is one line of what happens.
type WallEvent struct {
	ID          string `json:"id"`
	At          int64  `json:"at"`
	KindTitle   string `json:"kind_title"`
	TypeText    string `json:"type_text"`
	Topic       string `json:"topic,omitempty"` // from a fixed list, such as 路灯; absent if unknown or private
	Urgency     string `json:"urgency"`
	Village     string `json:"village"`
	VillageName string `json:"village_name"`
	StateTitle  string `json:"state_title"`
	Tone        string `json:"tone"`
	InHand      bool   `json:"in_hand,omitempty"` // somebody has to move it on
	Cry         bool   `json:"cry,omitempty"`     // for help: type_text says so, and at is its time
	Lng         int64  `json:"lng,omitempty"`     // snapped to about 100 m
	Lat         int64  `json:"lat,omitempty"`
}

// WallOverdue is one matter whose time has run out.
type WallOverdue struct {
	ID          string `json:"id"`
	KindTitle   string `json:"kind_title"`
	TypeText    string `json:"type_text"`
	Topic       string `json:"topic,omitempty"` // as in WallEvent
	VillageName string `json:"village_name"`
	HolderName  string `json:"holder_name"`
	ClockTitle  string `json:"clock_title"`
	DueAt       int64  `json:"due_at"`
	State       string `json:"state"` // of the clock: yellow, red
}

// WallAlarm is what nobody has acknowledged yet.
type WallAlarm struct {
	ID          string `json:"id"`
	Level       int64  `json:"level"`
	Title       string `json:"title"`
	TypeText    string `json:"type_text"`
	Village     string `json:"village"`
	VillageName string `json:"village_name"`
	TargetName  string `json:"target_name"`
	RaisedAt    int64  `json:"raised_at"`
	Call        *Call  `json:"call,omitempty"`
}

// WallDuty is a shift and who stands in it; names are masked.
type WallDuty struct {
	Leader string   `json:"leader"`
	Staff  []string `json:"staff"`
	Slot   string   `json:"slot"`
	Start  int64    `json:"start"`
	End    int64    `json:"end"`
	State  string   `json:"state"`
	Phone  string   `json:"phone,omitempty"` // of the desk
	// People stand by name and telephone in their own room alone; the leader first.
	People []WallPerson `json:"people,omitempty"`
}

// WallPlace is a township or village on the map. What nobody knows is
// absent, never zero.
type WallPlace struct {
	Code     string `json:"code"`
	Name     string `json:"name"`
	Level    string `json:"level"`
	Lng      int64  `json:"lng"`
	Lat      int64  `json:"lat"`
	Reach    string `json:"reach" enum:"here,live,silent,none"` // of the box that works there; none: it has no box
	AsOf     int64  `json:"as_of,omitempty"`                    // until when a silent one was heard of
	Waits    uint64 `json:"waits,omitempty"`                    // operations that its box has still to send
	Open     *int64 `json:"open,omitempty"`
	Reported *int64 `json:"reported,omitempty"` // today
	Closed   *int64 `json:"closed,omitempty"`   // today
	Overdue  *int64 `json:"overdue,omitempty"`
	Yellow   *int64 `json:"yellow,omitempty"` // cards that stand
	Red      *int64 `json:"red,omitempty"`
	// Emergency counts open matters that are 特急; it stands in the overview alone.
	Emergency *int64 `json:"emergency,omitempty"`
	Phone     string `json:"phone,omitempty"` // public, of a tenant
}

// WallCards is the cards that stand against a unit.
type WallCards struct {
	Name   string `json:"name"`
	Yellow int64  `json:"yellow"`
	Red    int64  `json:"red"`
}

// WallIncident is the emergency that is being dealt with: codes, offices and
// times, no text.
type WallIncident struct {
	WallEvent
	HolderName string             `json:"holder_name"`
	Steps      []WallIncidentStep `json:"steps"` // newest first
	Tasks      int64              `json:"tasks"` // of its response
	Done       int64              `json:"done"`
	Units      []WallTask         `json:"units"` // the open tasks that are due first, then done ones
	People     []PeopleCount      `json:"people"`
	CountedAt  int64              `json:"counted_at,omitempty"`
	Response   string             `json:"response,omitempty"` // its plan and level
	Leader     string             `json:"leader,omitempty"`
	Turnout    *Turnout           `json:"turnout,omitempty"` // of those who were called out
	// These three stand in the own room alone.
	Title   string `json:"title,omitempty"`
	Place   string `json:"place,omitempty"`
	Picture string `json:"picture,omitempty"` // the record whose picture /wall/picture gives
	// Households says in words how many are not evacuated yet. It names nobody.
	Households string `json:"households,omitempty"`
}

// WallTask is a task by the units that have it. It is signed, on the way or there once each of them is.
type WallTask struct {
	Name       string `json:"name"`
	Stage      string `json:"stage" enum:"unsigned,told,signed,way,there,done,desk"`
	Unsigned   string `json:"unsigned,omitempty"` // the units that have not signed, if others have
	DueAt      int64  `json:"due_at,omitempty"`
	SignedAt   int64  `json:"signed_at,omitempty"`
	DoneAt     int64  `json:"done_at,omitempty"`
	DepartedAt int64  `json:"departed_at,omitempty"`
	ArrivedAt  int64  `json:"arrived_at,omitempty"`
	From       string `json:"from,omitempty"` // the village of who is on the way; none for an office of the township
	Task       string `json:"task,omitempty"` // in the own room alone
}

// WallRunning is one emergency that runs: a response, or an event that has none.
type WallRunning struct {
	ID          string `json:"id"`
	Title       string `json:"title"` // by its codes
	VillageName string `json:"village_name"`
	HouseName   string `json:"house_name,omitempty"` // where it is another's than the wall's
	At          int64  `json:"at"`                   // since when
	Response    bool   `json:"response"`
	Cry         bool   `json:"cry,omitempty"` // for help: title says so, and at is its time
	Tasks       int64  `json:"tasks"`
	Done        int64  `json:"done"`
	Late        int64  `json:"late"` // tasks whose time has passed
	Leader      string `json:"leader,omitempty"`
	// Counts are those of a response. Their source is the office that entered them:
	// who said them stays off the wall.
	Counts *Counts `json:"counts,omitempty"`
	Place  string  `json:"place,omitempty"` // code of where the map has it: its village, on a county's its township
}

// WallIncidentStep is what was done, by which office.
type WallIncidentStep struct {
	At     int64  `json:"at"`
	Title  string `json:"title"`
	Office string `json:"office"`
}

// WallMediation is the mediation figures of this month.
type WallMediation struct {
	Open    int64 `json:"open"`
	Closed  int64 `json:"closed"`
	Success int64 `json:"success"`
}

// WallBeat is what a wall says of itself.
type WallBeat struct {
	FPS     int64  `json:"fps"`
	Heap    int64  `json:"heap"`
	Audio   string `json:"audio" required:"true" enum:"on,blocked"`
	Version string `json:"version" maxLength:"64"`
	Layout  string `json:"layout" maxLength:"32"`
	Tried   int64  `json:"tried,omitempty" minimum:"0"` // the sound that it answers
}

// Outlines says which outlines of villages and grids the wall's map shows.
type Outlines struct {
	Version    string   `json:"version"` // "" when none were imported
	ImportedAt int64    `json:"imported_at"`
	ImportedBy string   `json:"imported_by"`
	Areas      int      `json:"areas"`
	Size       int64    `json:"size"`    // bytes
	Missing    []string `json:"missing"` // villages without an outline
	// Of the import that this answers: features that were left out, with the
	// reason, and whether all were moved back from a shifted map (GCJ-02).
	Left         []string `json:"left,omitempty"`
	Straightened bool     `json:"straightened,omitempty"`
}

// BaseMap says which base map walls show below outlines and figures.
type BaseMap struct {
	Version    string `json:"version"` // "" when none was imported
	Size       int64  `json:"size"`    // bytes
	ImportedAt int64  `json:"imported_at"`
}
