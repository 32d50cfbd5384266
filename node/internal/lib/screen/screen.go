// Package screen holds the rules of what a large screen (大屏) may show: the
// pages of its four layouts and the panels on them. It is pure.
package screen

import (
	"fmt"
	"slices"
)

// Format numbers the layouts' document. A document of another format is
// refused, never guessed at.
const Format = 1

// Limits of a layout. A page of more than eight panels is not read from a
// distance, and one that stands for less than ten seconds is not read at all.
const (
	MinSeconds = 10
	MaxSeconds = 3600
	MaxPages   = 12
	MaxPanels  = 8
)

// Layout is what a screen shows, page after page.
type Layout struct {
	ID      string
	Seconds int64 // that each page stands
	Pages   []Page
}

// Page is one picture. Its ID is a page of the release or a kind of matter,
// whose figures it then shows. The first panel is the large one.
type Page struct {
	ID     string
	Panels []string
}

// Layouts: the usual one, an emergency, a meeting, and visitors in the hall.
const (
	Normal    = "normal"
	Emergency = "emergency"
	Meeting   = "meeting"
	Visitor   = "visitor"
)

// IDs lists the layouts that a document has, each once.
func IDs() []string { return []string{Normal, Emergency, Meeting, Visitor} }

// Pages that are about no single kind of matter.
const (
	Overview = "overview"
	Profile  = "profile" // the area and its last twelve months
	Villages = "villages"
	Incident = "incident"
	Duty     = "duty"
	Cards    = "cards"
	Week     = "week"
	Brief    = "brief"  // of last week; its panel of the same name takes as many pictures as it needs
	County   = "county" // its lines; a township's wall leaves it out
)

var pages = []string{Overview, Profile, Villages, Incident, Duty, Cards, Week, Brief, County}

// panel says whether visitors may see it: who is on duty, which unit has a
// card and what is done about an incident is for the tenant. No wall draws "skyline", but stored layouts may name it.
var panels = map[string]bool{
	"map": true, "figures": true, "trend": true, "types": true, "states": true, "outcomes": true, "places": true, "mediation": true,
	"overdue": true, "live": true, "duty": false, "roster": false, "cards": false, "incident": false,
	"hours": true, "flow": true, "skyline": true, "week": true, "rates": true, "lines": true, "forces": false, "scene": false,
	"profile": true, "year": true, "months": true, "results": true, "example": true, "events": true, "disputes": true, Brief: false,
}

// Builtin gives the layouts of the release.
func Builtin() []Layout {
	overview := Page{Overview, []string{"map", "figures", "hours", "rates", "live", "duty"}}
	profile := Page{Profile, []string{"map", "year", "months", "profile", "results", "mediation", "example"}}
	mediation := Page{"mediation", []string{"flow", "disputes", "trend", "example"}}
	cards := Page{Cards, []string{"overdue", "cards"}}
	week := Page{Week, []string{"week", "rates", "types"}}
	duty := Page{Duty, []string{"duty", "roster", "forces"}}
	county := Page{County, []string{"lines", "figures", "trend"}}
	incident := Page{Incident, []string{"map", "scene", "incident"}}
	return []Layout{
		{Normal, 30, []Page{overview, mediation, cards, week, duty, county}},
		{Emergency, 60, []Page{incident, duty}},
		{Meeting, 60, []Page{{Brief, []string{Brief}}}},
		{Visitor, 30, []Page{profile, mediation, week}},
	}
}

// Problem is one mistake of a document. Path names its place as the document
// does.
type Problem struct {
	Path, Code string
}

// Check finds the mistakes of a document's layouts; isKind tells the kinds of
// matter that the box counts.
func Check(layouts []Layout, isKind func(string) bool) (wrong []Problem) {
	at := func(code, path string, args ...any) {
		wrong = append(wrong, Problem{fmt.Sprintf(path, args...), code})
	}
	seen := map[string]bool{}
	for i, l := range layouts {
		if seen[l.ID] || !slices.Contains(IDs(), l.ID) {
			at("layout", "layouts/%d/id", i)
		}
		seen[l.ID] = true
		if l.Seconds < MinSeconds || l.Seconds > MaxSeconds {
			at("seconds", "layouts/%d/seconds", i)
		}
		if len(l.Pages) == 0 || len(l.Pages) > MaxPages {
			at("pages", "layouts/%d/pages", i)
		}
		for j, p := range l.Pages {
			if !slices.Contains(pages, p.ID) && !isKind(p.ID) {
				at("page", "layouts/%d/pages/%d/id", i, j)
			}
			for _, code := range checkPanels(p.Panels, l.ID == Visitor) {
				at(code, "layouts/%d/pages/%d/panels", i, j)
			}
		}
	}
	if len(seen) < len(IDs()) {
		at("layouts", "layouts")
	}
	return wrong
}

func checkPanels(list []string, visitors bool) (wrong []string) {
	if len(list) == 0 || len(list) > MaxPanels {
		wrong = append(wrong, "panels")
	}
	for i, name := range list {
		open, known := panels[name]
		switch {
		case !known:
			wrong = append(wrong, "panel")
		case slices.Contains(list[:i], name):
			wrong = append(wrong, "panel_twice")
		case visitors && !open:
			wrong = append(wrong, "panel_private")
		}
	}
	return wrong
}
