package agreements

import (
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// A draft is stored in the fields of its case, in every version of the kind. Readers take it out again.

// IsTerm reports whether a path holds part of what the parties agree on.
func IsTerm(path string) bool {
	return strings.HasPrefix(path, "documents/agreement/") || path == "agreed_amount" || path == "performance_kind" ||
		strings.HasPrefix(path, "instalments/") && !strings.HasSuffix(path, "/paid_on") ||
		strings.HasPrefix(path, "parties/") && strings.HasSuffix(path, "/amount")
}

// InForce returns a case without the values and the deadline of a draft that nobody has signed. It does not change the record.
func InForce(def *domain.Definition, r *domain.Record) *domain.Record {
	if !isCase(def) {
		return r
	}
	return Of(def, r).inForce(r)
}

// DraftPaths returns the paths at which a case holds the values of such a draft.
func DraftPaths(def *domain.Definition, r *domain.Record) []string {
	if !isCase(def) {
		return nil
	}
	return slices.Sorted(maps.Keys(Of(def, r).draft(records.StandingSteps(r))))
}

// draft returns the paths of the unsigned draft, each with the step that first changed it.
func (all Agreements) draft(steps []domain.Entry) map[string]int {
	if !all.unsigned {
		return nil
	}
	since := map[string]int{}
	for i := all.settled + 1; i < len(steps); i++ {
		for _, path := range steps[i].Changed {
			if _, known := since[path]; !drafts(steps[i], path) {
				delete(since, path)
			} else if !known {
				since[path] = i
			}
		}
	}
	return since
}

// drafts reports whether a change belongs to a draft. Payments also set dates, and parties name their claims before there is any draft.
func drafts(e domain.Entry, path string) bool {
	byForm := marks.OfAny(e) == "" && (e.Effect == domain.Amend || e.Effect == domain.FileDocument)
	if instalment, dates := strings.CutSuffix(path, "/paid_on"); dates {
		return byForm && slices.Contains(e.Changed, instalment+"/due_on")
	}
	isClaim := strings.HasPrefix(path, "parties/") && status.AwaitsOutcome(e.To)
	return IsTerm(path) && !isClaim || path == "perform_by" && byForm
}

func (all Agreements) inForce(r *domain.Record) *domain.Record {
	steps := records.StandingSteps(r)
	since := all.draft(steps)
	if len(since) == 0 {
		return r
	}
	signed := records.Rewind(r, steps, func(i int, path string) bool {
		first, drafted := since[path]
		return drafted && i >= first
	})
	if first, moved := since["perform_by"]; moved {
		var until int64
		if day, err := clock.ParseDay(signed.Text("perform_by")); err == nil {
			until = (day + 1).Start()
		}
		signed.Clocks = slices.Clone(r.Clocks)
		for i, e := range signed.Clocks {
			if e.Clock == "perform" && e.At >= steps[first].At {
				signed.Clocks[i].Until = until
			}
		}
	}
	return signed
}
