package matterlist

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// ListFilter selects the matters of a list. All its conditions apply together.
type ListFilter struct {
	Q     string `json:"q,omitempty" maxLength:"400"` // words to search for
	Queue string `json:"queue,omitempty" enum:"mine,reported,copied,unread,assigned,first"`
	// Topic "disputes" selects mediation cases and events about a dispute, "responsible" what the caller answers for as a leader.
	Topic    string `json:"topic,omitempty" enum:"disputes,responsible"`
	Family   string `json:"family,omitempty" enum:"event,mediation,petition,notice"`
	Kind     string `json:"kind,omitempty" maxLength:"400"`  // several are separated by commas
	State    string `json:"state,omitempty" maxLength:"400"` // several are separated by commas
	Type     string `json:"type,omitempty" maxLength:"128"`  // a code, or kind/code
	Town     string `json:"town,omitempty" maxLength:"32"`   // a township, or "all"
	Village  string `json:"village,omitempty" maxLength:"32"`
	Holder   string `json:"holder,omitempty" maxLength:"32"` // the unit that does or did the work, with the units below it
	Source   string `json:"source,omitempty" maxLength:"64"`
	Urgency  string `json:"urgency,omitempty" maxLength:"32"`
	Outcome  string `json:"outcome,omitempty" maxLength:"64"` // kind/code
	Mediator string `json:"mediator,omitempty" maxLength:"22"`
	Typical  string `json:"typical,omitempty" enum:"yes"`
	Year     string `json:"year,omitempty" pattern:"^[0-9]{4}$"`
	// EventTopic is a code of the table event_topic.
	EventTopic string `json:"event_topic,omitempty" maxLength:"40"`
	// Open "true" selects open matters, and "false" closed ones.
	Open string `json:"open,omitempty" enum:"true,false"`
	// Clock selects open matters: late ones, those due within a day, those with a card, or urged ones.
	Clock  string `json:"clock,omitempty" enum:"overdue,soon,yellow,red,urged"`
	From   int64  `json:"from,omitempty" minimum:"0"`   // reported at or after, Unix ms
	To     int64  `json:"to,omitempty" minimum:"0"`     // reported before
	Closed int64  `json:"closed,omitempty" minimum:"0"` // closed at or after
}

// ListQuery asks for a list in an order.
type ListQuery struct {
	Filter ListFilter `json:"filter"`
	// Sort names a column.
	Sort string `json:"sort,omitempty" enum:"number,title,kind,type,topic,source,urgency,town,village,holder,state,due,created,changed"`

	Descending bool `json:"descending,omitempty"`
	// Quick stops after 200 matters, so that a page can show them while it asks for the rest.
	Quick bool `json:"quick,omitempty"`
	// Places asks where each matter is, for a map.
	Places bool `json:"places,omitempty"`
}

// MatterList names all matters of a list in order, and has the rows of the first.
type MatterList struct {
	IDs   []string        `json:"ids"`
	Items []api.SearchHit `json:"items"`
	// More says that a limit ended the work. Order, facets and places then cover only the matters in IDs.
	More   bool                        `json:"more,omitempty"`
	Facets map[string][]api.FacetCount `json:"facets"`
	Places []ListPlace                 `json:"places,omitempty"`
	AsOf   int64                       `json:"as_of"`
	Search *ListSearch                 `json:"search,omitempty"`
	// Uncounted is how many of the matters are accusations or ended as mistakes, which no figure counts.
	Uncounted int `json:"uncounted,omitempty"`
}

// ListSearch says how the words of a list were found. Its fields are those of SearchResult.
type ListSearch struct {
	Alike      bool   `json:"alike,omitempty"`
	Instead    string `json:"instead,omitempty"`
	Partial    bool   `json:"partial,omitempty"`
	Behind     bool   `json:"behind,omitempty"` // the index lacks the newest changes
	Rebuilding bool   `json:"rebuilding,omitempty"`
	Percent    int    `json:"percent,omitempty"`

	Also         []string        `json:"also,omitempty"`
	Near         []api.SearchHit `json:"near,omitempty"`
	FilesWaiting int             `json:"files_waiting,omitempty"`
	FilesUnread  int             `json:"files_unread,omitempty"`
}

// ListPlace is where a matter is. Without a position of its own it stands at its village.
type ListPlace struct {
	ID      string `json:"id"`
	Town    string `json:"town"`
	Village string `json:"village,omitempty"`
	Lng     int64  `json:"lng,omitempty"` // 1e-6 degree
	Lat     int64  `json:"lat,omitempty"`
	Late    bool   `json:"late,omitempty"`
}

// ListRowsInput asks for further rows of a list.
type ListRowsInput struct {
	Filter ListFilter `json:"filter"`
	IDs    []string   `json:"ids" required:"true" maxItems:"200"`
}

// ListRows leaves out what the caller may no longer see.
type ListRows struct {
	Items []api.SearchHit `json:"items"`
}

// ListCountsInput names lists to count.
type ListCountsInput struct {
	Filters []ListFilter `json:"filters" required:"true" maxItems:"40"`
}

// ListCounts has one count for each filter.
type ListCounts struct {
	Items []ListCount `json:"items"`
}

// ListCount is the length of a list. With More there may be others.
type ListCount struct {
	N    int  `json:"n"`
	More bool `json:"more,omitempty"`
}

// ListExportInput asks for a list as a workbook.
type ListExportInput struct {
	Query ListQuery `json:"query"`
	Title string    `json:"title" required:"true" minLength:"1" maxLength:"100"`
	// IDs narrows the list to the rows that somebody selected. Without a query they are the list, in their order.
	IDs []string `json:"ids,omitempty" maxItems:"10000"`
	// Figure is the query that lists the matters behind a figure. For a rate, the last columns say how each row counted.
	Figure string `json:"figure,omitempty" maxLength:"1000"`
}

func (b *lists) listRoutes() []route.Route {
	// Conditions travel in the body, because the words may name a person.
	asking := func(path, id, summary string) route.Route {
		return route.Route{Right: route.Matters, Method: route.Post, Path: path, ID: id, Repeat: route.Harmless, Summary: summary}
	}
	export := asking("/lists/export", "exportList", "A list of at most 10,000 matters as a workbook, masked and audited")
	export.Answers = route.MediaExcel
	return []route.Route{
		route.New(asking("/lists/matters", "listMatters", "The matters that a filter selects, in order, with facets and the first rows"),
			b.list),
		route.New(asking("/lists/rows", "listMatterRows", "Further rows of a list, by their ids"), b.listRows),
		route.New(asking("/lists/counts", "countLists", "How many matters each of several filters selects"), b.countLists),
		route.New(export, b.exportList),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/lists/views", ID: "listSavedViews",
			Summary: "The views that the caller saved on this box"}, b.savedViews),
		route.New(route.Route{Right: route.Matters, Method: route.Put, Path: "/lists/views/:id", ID: "saveView", Repeat: route.Harmless,
			Status: http.StatusNoContent, Summary: "Save a view of the list, or replace it"}, b.saveView),
		route.New(route.Route{Right: route.Matters, Method: route.Delete, Path: "/lists/views/:id", ID: "deleteView", Repeat: route.Harmless,
			Status: http.StatusNoContent, Summary: "Delete a saved view"}, b.deleteView),
	}
}
