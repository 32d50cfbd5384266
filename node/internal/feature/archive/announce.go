package archive

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// factObeys is the fact by which the county's box says that its search obeys the decisions on a case. A township
// that runs c2a23a44 keeps withheld and corrected cases from the county until it reads the fact.
const factObeys = "obeys_decisions"

// announceScope lets the county's box state that fact once it has an archive.
func (b *Archive) announceScope() (scope string, active bool, err error) {
	p, own := b.app.Node.Policy(), b.app.Node.Organisation()
	if p.Members == nil || p.Members.County != own || !b.app.Node.HoldsSeat(own) || !b.facts.InJournal() {
		return "", false, nil
	}
	return seatScope(p, own), true, nil
}

func (b *Archive) eachRule(_ context.Context, visit func(envelope.RecordID) error) error {
	rule, err := b.ArchiveRule(b.app.Node.Policy())
	if rule == nil || err != nil {
		return err
	}
	return visit(rule.ID)
}

func (b *Archive) announce(ctx context.Context, _ *domain.Record) error {
	return b.facts.Put(ctx, b.app.Node.Organisation(), factObeys, true)
}
