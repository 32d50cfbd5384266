package fleet

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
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

// Obstacles says what must happen in a box's county before this release can work there in full.
func Obstacles(box *assembly.Box, county *membership.County) (all []domain.Text) {
	m := county.Member()
	if m == nil || m.Removed() {
		return nil
	}
	for _, old := range m.Outdated() {
		all = append(all, words.UpgradeFirst(box.Lookup.NameOf(old.Organisation)))
	}
	if level := county.Level(); level != 0 && level < domain.LevelFacts { // It takes no fact, and nothing that was written after one.
		all = append(all, words.Format("请先在县中心启用第 %d 级规则：在此之前，本机的工作照常保存，但送不到县里",
			"have the county bring rules level %d into force first: until then this box keeps its work, but cannot send it",
			envelope.BaselineLevel))
	}
	return all
}

func (r *Reporter) outdatedChecks() (checks []health.Check) {
	for _, text := range Obstacles(r.box, r.county) {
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
