package demo

import (
	_ "embed"
	"strings"
)

//go:embed data/responsibilities.csv
var responsibilitiesFile string

// responsibilities enters the township's list of which unit answers for what. Proposals find its entries by their words.
func (s *seeder) responsibilities() {
	for _, fields := range csvRows(responsibilitiesFile, func(c []string) object {
		assists := []any{}
		for _, unit := range strings.Fields(c[5]) {
			assists = append(assists, s.unitCode(unit))
		}
		return object{"line": c[0], "title": c[1], "types": []any{c[2]}, "words": c[3], "lead": s.unitCode(c[4]), "assists": assists}
	}) {
		s.life(s.end-int64(s.days-1)*day, "duty", "duty_item", "add", fields, nil)
	}
}
