package intake

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// programFields are those that a program may fill in a new matter, in whichever kind has them. They say what happened, where and
// to whom. Who handles or may read a matter, and how it ends, is for staff to say.
var programFields = []string{"title", "content", "facts", "claims", "type", "topic", "line", "dispute_type", "class", "urgency", "source",
	"channel", "occurred_at", "occurred_on", "village", "committee", "place", "point", "people_count", "scale", "amount", "external_number",
	"organisation_involved", "respondent", "reporter_name", "reporter_phone"}

var (
	programGroups = []string{"people", "parties", "petitioners"}
	personFields  = []string{"name", "phone", "idcard", "address", "role", "kind"}
)

// ProgramMaySet reports whether a program may give a value, such as "title" or "parties/0/name", when it creates a matter with a key.
func ProgramMaySet(path string) bool {
	if parts := strings.Split(path, "/"); len(parts) == 3 {
		return slices.Contains(programGroups, parts[0]) && slices.Contains(personFields, parts[2])
	}
	return slices.Contains(programFields, path)
}

// ProgramMustSet lists the fields without which a program cannot create a matter of a kind.
func ProgramMustSet(def *domain.Definition) (keys []string) {
	for _, f := range def.Fields {
		if f.Required && f.Default == "" && f.Key != domain.FieldCommittee { // The township's committee is the default.
			keys = append(keys, f.Key)
		}
	}
	return keys
}
