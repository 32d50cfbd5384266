package api

// ImportRows is a page of the trial: the values that will be stored, the rows that need a look first.
type ImportRows struct {
	Trial int         `json:"trial"` // the number of the trial that they belong to
	Total int         `json:"total"` // of the rows that the filter lets through
	Items []ImportRow `json:"items"`
}

// ImportRow is one row of the file.
type ImportRow struct {
	Index int          `json:"index"` // by which an edit names it
	Sheet string       `json:"sheet,omitempty"`
	Row   int          `json:"row"` // as the spreadsheet numbers it
	State string       `json:"state" enum:"right,doubtful,wrong,left_out"`
	Why   []string     `json:"why,omitempty"`   // what is said of the row as a whole
	Added []string     `json:"added,omitempty"` // stored values that no column holds
	Cells []ImportCell `json:"cells"`
}

// ImportCell is a value as it will be stored.
type ImportCell struct {
	Value  string `json:"value"`
	Shown  string `json:"shown,omitempty"`  // what the spreadsheet displays, where that differs or is doubted
	Struck string `json:"struck,omitempty"` // what is struck through there
	State  string `json:"state,omitempty" enum:",doubtful,wrong,corrected"`
	Why    string `json:"why,omitempty"`
}

// ImportCounts counts the rows of a file by their state.
type ImportCounts struct {
	Right    int `json:"right"`
	Doubtful int `json:"doubtful"` // these are stored too
	Wrong    int `json:"wrong"`
	LeftOut  int `json:"left_out"`
}

// ImportEdit corrects a cell, or says whether a row is imported.
type ImportEdit struct {
	Index  int    `json:"index" required:"true" minimum:"0"`
	Do     string `json:"do" required:"true" enum:"correct,correct_equal,restore,skip,take"`
	Column int    `json:"column,omitempty" minimum:"0"` // from 1, for the first three
	Value  string `json:"value,omitempty" maxLength:"32767"`
}
