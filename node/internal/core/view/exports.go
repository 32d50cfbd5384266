package view

import (
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// Audited makes a route give out its file only once the audit has an entry for it. A page counts as a print.
func (b *Views) Audited(paper string, r route.Route) route.Route {
	action, take := "export", r.Take
	if r.Answers == "text/html" {
		action = "print"
	}
	r.Take = func(c *route.Call, body func(any) error) (any, error) {
		out, err := take(c, body)
		if err != nil {
			return nil, err
		}
		entry := audit.Entry{Action: action, Result: "ok", Details: map[string]string{"paper": paper}}
		if c.Session != nil {
			entry.Address = c.Session.Address
		}
		return out, b.Ledger.AuditCaller(c.Caller, entry)
	}
	return r
}
