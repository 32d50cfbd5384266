package papers

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// knownKeys are the values that mean the same in a document as in its matter. Others only share their key:
// the place of a session is not the place of the dispute.
var knownKeys = []string{"facts", "claims"}

// known is what a form to fill in by hand can say already.
func (p *filler) known(key string) string {
	if !slices.Contains(knownKeys, key) {
		return ""
	}
	return p.at(key)
}

// opened is the day on which the case was accepted. For an imported case that is never the day of the import,
// so it stays empty if the list did not give it.
func (p *filler) opened() string {
	r := p.f.Record
	if day := p.at("accepted_on"); day != "" {
		return day
	}
	if r.Import == "" {
		return records.ChineseDate(r.CreatedAt)
	}
	if at := records.StartOf(r); at != 0 {
		return records.ChineseDate(at)
	}
	return ""
}

// closed is the day on which the case was closed. For a case that was imported as closed, it is the day its mediation ended.
func (p *filler) closed() string {
	if at := status.ClosedAt(p.f.Def, p.f.Record); at != 0 {
		return records.ChineseDate(at)
	}
	if status.IsOpen(p.f.Def, p.f.Record) {
		return ""
	}
	return cmp.Or(p.at("mediated_on"), p.at("agreed_on"))
}
