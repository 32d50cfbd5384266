package records

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Relations between a converted matter and its successor, the matter of another kind that does the work.
const (
	RelationConvertedFrom = "converted_from"
	RelationConvertedTo   = "converted_to"
)

// Successor returns the matter that took the place of r. There is none once people have worked on r itself again.
func Successor(r *domain.Record) (id envelope.RecordID, found bool) {
	if !slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.To == domain.StateConverted }) {
		return id, false
	}
	for _, e := range slices.Backward(StandingSteps(r)) {
		switch {
		case e.To == "" || e.To == e.From:
		case e.To == domain.StateConverted:
			if id, err := envelope.ParseRecordID(Text(e.Inputs["record"])); err == nil {
				return id, true
			}
		case e.To != "closed" && e.To != "archived":
			return id, false
		}
	}
	return id, false
}

// AnswerStep returns the step by which staff write to the holder of a receipt.
func AnswerStep(def *domain.Definition) (*domain.Step, bool) {
	if def.ID == KindEvent {
		return def.Step("reply")
	}
	return def.Step("answer")
}

// SourcesKey is the index prefix of the matters whose place a successor took.
func SourcesKey(successor envelope.RecordID) []byte { return KeyOf("sources", successor.String()) }

// ConvertedKey is the index prefix of a tenant's converted matters that wait for an outcome.
func ConvertedKey(tenant string) []byte { return KeyOf("converted", tenant) }

// NamesCaller reports whether an event has the name or telephone of whoever reported it.
func NamesCaller(r *domain.Record) bool {
	return r.Has("reporter_name") || r.Has("reporter_phone") ||
		r.Erased && slices.ContainsFunc(r.Steps[0].Changed, func(path string) bool { return strings.HasPrefix(path, "reporter_") })
}
