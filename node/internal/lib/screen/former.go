package screen

import (
	"slices"
	"strings"
)

// formerPages has the pages that earlier releases shipped for each layout, as describe writes them.
var formerPages = func() map[string][]string {
	const (
		overview  = "overview:map,figures,hours,live"
		mediation = " mediation:flow,types,states"
		week      = "week:week,rates,types"
		duty      = " duty:duty,roster,forces"
	)
	all := map[string][]string{Visitor: {overview + mediation + " " + week}}
	for _, late := range []string{" villages:skyline,overdue,cards", " cards:overdue,cards"} {
		all[Normal] = append(all[Normal], overview+",duty"+mediation+late+" "+week+duty+" county:lines")
		all[Meeting] = append(all[Meeting], week+late+mediation+" petition:trend,figures,types,outcomes")
	}
	return all
}()

func describe(pages []Page) string {
	var parts []string
	for _, p := range pages {
		parts = append(parts, p.ID+":"+strings.Join(p.Panels, ","))
	}
	return strings.Join(parts, " ")
}

// Renewed gives a layout today's pages if it still has those of an earlier release. A box stores all four layouts when
// somebody changes one.
func Renewed(l Layout) Layout {
	if slices.Contains(formerPages[l.ID], describe(l.Pages)) {
		l.Pages = Builtin()[slices.Index(IDs(), l.ID)].Pages
	}
	return l
}
