package fleet

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// Every box names the members that must be upgraded first in its health. The county's page shows each once, under that member.

const checkOutdated = "outdated"

var outdatedTitle = domain.Text{ZH: "版本", EN: "Release"}

func (r *Reporter) outdatedBoxes() []envelope.Member {
	if m := r.county.Member(); m != nil {
		return m.Outdated()
	}
	return nil
}

func (r *Reporter) outdatedChecks() (checks []health.Check) {
	for _, box := range r.outdatedBoxes() {
		text := words.UpgradeFirst(r.box.Lookup.NameOf(box.Organisation))
		checks = append(checks, health.Check{Name: checkOutdated, Title: outdatedTitle, Text: text})
	}
	return checks
}

func (r *Reporter) outdatedTrouble(box envelope.Member) []trouble {
	if !slices.ContainsFunc(r.outdatedBoxes(), func(b envelope.Member) bool { return b.Origin() == box.Origin() }) {
		return nil
	}
	return []trouble{{name: checkOutdated, title: outdatedTitle, text: words.UpgradeFirst(r.box.Lookup.NameOf(box.Organisation))}}
}
