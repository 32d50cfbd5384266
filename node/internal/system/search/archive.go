package search

import (
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// The archive is searched in two ways, and neither shows a name. Mediators search the digests that townships share.
// The county's box holds the cases themselves, and de-identifies each hit that its reader has not borrowed.

func isDigest(def *domain.Definition) bool { return def.ID == records.KindDigest }

// archiveScope returns the filter of what the caller finds in the archive. Digests are found only when they are asked for.
func (s *searching) archiveScope() domain.Scope {
	tenants := s.Policy.MemberTenants()
	switch {
	case !s.archive:
		return nil
	case s.q.Only[FacetKind] == records.KindDigest:
		terms := make([]string, len(tenants))
		for i, tenant := range tenants {
			terms[i] = records.DigestTerm(tenant)
		}
		return domain.Scope{{terms}}
	case s.IsArchivist():
		return records.ArchiveScope(tenants)
	}
	return nil
}

// addDigest gives a case that the caller has not borrowed its de-identified text. Only that text can match,
// so a search for a name does not tell in which case it stands.
func (s *searching) addDigest(m *match) error {
	if !s.archive || m.Sight != domain.SightSummary || !s.Lends(m.Def, m.Record) {
		return nil
	}
	digest, err := s.Digest(m.Def, m.Record)
	if err != nil {
		return err
	}
	if waits, err := s.AwaitsRelease(m.Record, digest); waits || err != nil {
		return err
	}
	m.title = digest.Title
	m.passages = append(m.passages,
		view.Passage{Class: domain.SightText, Title: s.Say("案件名称", "Case"), Text: digest.Title},
		view.Passage{Class: domain.SightText, Title: s.Say("纠纷事实", "Facts"), Text: digest.Facts},
		view.Passage{Class: domain.SightText, Title: s.Say("协议内容", "Terms"), Text: digest.Terms})
	return nil
}

// filedUnder is the time by which a record is filed under a year. A digest knows only the year of its case.
func filedUnder(def *domain.Definition, r *domain.Record) time.Time {
	if year := r.Int("year"); isDigest(def) && year > 0 {
		return time.Date(int(year), time.July, 1, 0, 0, 0, 0, records.Local)
	}
	return time.UnixMilli(r.CreatedAt).In(records.Local)
}

// describeCase adds to a hit what the archive's table shows of a case or its digest.
func (s *searching) describeCase(m match, hit *api.SearchHit) {
	switch {
	case isDigest(m.Def):
		hit.Row.CreatedAt = filedUnder(m.Def, m.Record).UnixMilli()
	case m.Def.Family == domain.FamilyMediation:
		hit.Committee = s.Policy.Name(m.Record.Text(domain.FieldCommittee))
	default:
		return
	}
	hit.Outcome = s.FieldLabel(m.Def, m.Def.Search.Outcome, m.Record.Text(m.Def.Search.Outcome))
	if m.title != "" {
		hit.Row.Title = m.title
	}
}
