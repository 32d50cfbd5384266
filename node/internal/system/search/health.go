package search

import (
	"github.com/fengqiao/fengqiao/node/internal/core/health"
)

// indexCheck says whether the index follows what is written.
func (b *Search) indexCheck() []health.Check {
	if b.Finder == nil {
		return nil
	}
	head, _ := b.Ledger.Store.Head()
	return []health.Check{b.Finder.Status().check(head)}
}

func (s FinderStatus) check(head uint64) health.Check {
	out := health.Check{Name: "search", OK: !s.Rebuilding && s.LastError == "", Text: health.Say("%d 件可检索", "%d documents", s.Documents)}
	if s.Rebuilding {
		out.Add(health.Say("，重建中 %d %%", ", rebuilding %d %%", s.Percent))
	} else if head > s.IndexedTo+MaxPending { // it comes after the county's order
		out.Add(health.Say("，还有 %d 项变更待编入索引", ", %d changes to index", head-s.IndexedTo))
	}
	if s.LastError != "" {
		out.Add(health.Say("，索引出错，请看日志", ", failing (see the log)"))
	}
	return out
}
