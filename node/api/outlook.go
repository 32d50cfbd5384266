package api

// WallOutlook is what a wall shows that may be a few seconds old.
type WallOutlook struct {
	Hours []int64 `json:"hours"` // what was reported today, by its hour
	// Week has the last fourteen days, ending with today.
	Week  []WallDay    `json:"week"`
	Rates []WallFigure `json:"rates"` // of the last four weeks
	// Mediation has the cases of twelve months: accepted, agreed, kept, confirmed by a court, the rate of success, and the sum in fen.
	Mediation []WallFigure `json:"mediation"`
	Forces    []WallForce  `json:"forces"`
	Marks     []WallMark   `json:"marks"`
	Year      *WallYear    `json:"year,omitempty"` // absent until the figures have been counted
	Profile   WallProfile  `json:"profile"`
	Example   *WallExample `json:"example,omitempty"`
}

// WallYear is the work of this month and the eleven before it.
type WallYear struct {
	// Figures are reported, closed, satisfaction, and in_village: the share of closed matters that a village or its units settled.
	Figures []WallFigure `json:"figures"`
	// Trend begins with the first work. On a young box it goes by weeks or days.
	Trend    []WallDay        `json:"trend"`
	Step     string           `json:"step" enum:"month,week,day"`
	Closed   map[string]int64 `json:"closed"`   // by the code of a place
	Events   []FacetCount     `json:"events"`   // reported, by type
	Disputes []FacetCount     `json:"disputes"` // accepted, by type
}

// WallProfile describes the area that a wall shows.
type WallProfile struct {
	Units      map[string]int64 `json:"units"`                // in use, by level
	Population int64            `json:"population,omitempty"` // absent unless it is known for the whole area
}

// WallExample is the model case that was issued last. It names nobody.
type WallExample struct {
	Title  string `json:"title"`
	Type   string `json:"type"`
	Result string `json:"result,omitempty"`
	Points string `json:"points"`
}

// WallFigure is one of the catalogue.
type WallFigure struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Text  string `json:"text"`
	N     int64  `json:"n"`
	Of    int64  `json:"of,omitempty"`   // what a rate divides by
	Note  string `json:"note,omitempty"` // what it could not place
}

// WallForce counts entries of one sort in the registers.
type WallForce struct {
	Sort   string `json:"sort" enum:"team,vehicle,medical,store,shelter,association"`
	N      int64  `json:"n"`
	People int64  `json:"people"` // that they have, or have room for
}

// WallMark is something on the map.
type WallMark struct {
	Sort    string `json:"sort" enum:"station,shelter,camera,gauge"`
	Name    string `json:"name"`
	Village string `json:"village,omitempty"`
	Lng     int64  `json:"lng,omitempty"`
	Lat     int64  `json:"lat,omitempty"`
	Reading string `json:"reading,omitempty"` // of a gauge
	Warns   bool   `json:"warns,omitempty"`
}

// WallPerson is somebody on duty.
type WallPerson struct {
	Name  string `json:"name"`
	Phone string `json:"phone,omitempty"`
	Leads bool   `json:"leads,omitempty"`
}
