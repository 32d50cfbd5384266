package api

// ReportList is the months that have a report, newest first; the running
// month stands before them.
type ReportList struct {
	Items []ReportMonth `json:"items"`

	Longer []ReportMonth `json:"longer,omitempty"` // the quarters, half-years and years of those months, each newest first
}

// ReportMonth is one period.
type ReportMonth struct {
	Month    string `json:"month"` // 2026-11, 2026-Q4, 2026-H2 or 2026
	State    string `json:"state" enum:"running,draft,signed"`
	SignedAt int64  `json:"signed_at,omitempty"`
	SignedBy string `json:"signed_by,omitempty"`
}

// Report is the analysis of one period's disputes.
type Report struct {
	ReportMonth
	Title        string          `json:"title"`
	Organisation string          `json:"organisation"`
	AsOf         int64           `json:"as_of"`            // when it was counted
	Record       string          `json:"record,omitempty"` // none while the month runs
	Version      string          `json:"version,omitempty"`
	Hash         string          `json:"hash,omitempty"` // SHA-256 of the frozen figures
	MayWrite     bool            `json:"may_write"`
	MaySign      bool            `json:"may_sign"`
	MayReopen    bool            `json:"may_reopen"`
	Columns      []ReportColumn  `json:"columns"`
	Places       ReportTable     `json:"places"`
	Types        ReportTable     `json:"types"`
	Sections     []ReportSection `json:"sections"`
	Cover        *Cover          `json:"cover,omitempty"`      // of a county: whose figures are old or lacking
	Prevention   *Prevention     `json:"prevention,omitempty"` // none in reports signed by an earlier release
	Drift        int             `json:"drift"`                // figures that a count of today gives otherwise than the signed report

	// None in reports signed by an earlier release.
	Statistics *ReportTable `json:"statistics,omitempty"` // by the types of the ministry's tables
	Sources    *ReportTable `json:"sources,omitempty"`    // by how the cases came in

	Notes []string `json:"notes,omitempty"` // what the columns could not place; also in the first section

	MayBegin bool `json:"may_begin,omitempty"` // the period is over and nobody writes its report yet

}

// Prevention is when and where disputes came up, by events.
type Prevention struct {
	Bands []string         `json:"bands"` // parts of the day
	Days  []PreventionDay  `json:"days"`  // of the week, from Monday
	Spots []PreventionSpot `json:"spots"` // villages with most of them

	Uncompared bool `json:"uncompared,omitempty"` // the period before is not wholly on record

	Note string `json:"note,omitempty"` // how many have a date and no time
}

// PreventionDay counts a day of the week by the parts of the day.
type PreventionDay struct {
	Title  string  `json:"title"`
	Counts []int64 `json:"counts"`
}

// PreventionSpot compares a village with the month before.
type PreventionSpot struct {
	Code   string `json:"code"`
	Title  string `json:"title"`
	Now    int64  `json:"now"`
	Before int64  `json:"before"`
	Rises  bool   `json:"rises"`
}

// ReportColumn is one figure of every row.
type ReportColumn struct {
	Key    string `json:"key"`
	Title  string `json:"title"`
	Unit   string `json:"unit" enum:"count,fen,permil"`
	Cases  bool   `json:"cases"`            // its figures open the cases behind them
	Change bool   `json:"change,omitempty"` // its figures are shown with their sign
}

// ReportTable has a row for each place or type, and their total.
type ReportTable struct {
	Title string      `json:"title"`
	Rows  []ReportRow `json:"rows"`
	Total ReportRow   `json:"total"`
}

// ReportRow holds figures in the order of the columns; null where there is
// nothing to divide by.
type ReportRow struct {
	Code    string   `json:"code"`
	Title   string   `json:"title"`
	Figures []*int64 `json:"figures"`
	Now     []*int64 `json:"now,omitempty"` // of a signed report, where a count of today differs
}

// ReportSection is a part of the analysis: computed sentences, and what a
// person wrote under Field.
type ReportSection struct {
	Title string   `json:"title"`
	Lines []string `json:"lines"`
	Field string   `json:"field,omitempty"`
	Text  string   `json:"text,omitempty"`
}

// Drafted is a notice that somebody else has to approve before the public reads it.
type Drafted struct {
	Record string `json:"record"`
}

// ReportSign signs what the reader saw.
type ReportSign struct {
	Version string `json:"version" required:"true" maxLength:"200"`
}
