package upkeep

import (
	"strconv"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

const (
	auditPageSize = 100
	// AuditWindow is how many entries one request looks through at most.
	AuditWindow = 100_000
)

// AuditPerson is somebody by whom the audit can be filtered.
type AuditPerson struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Username string `json:"username"`
}

// AuditPeople are the accounts that sign in at this box, including disabled ones.
type AuditPeople struct {
	Items []AuditPerson `json:"items"`
}

func (b *Upkeep) auditRoutes() []route.Route {
	filters := []route.Param{{Name: "actor", Kind: route.Text, Max: 64}, {Name: "action", Kind: route.Text, Max: 64},
		{Name: "object", Kind: route.Text, Max: 64}, {Name: "from", Kind: route.Whole}, {Name: "to", Kind: route.Whole},
		{Name: "cursor", Kind: route.Text, Max: 40}}
	filter := func(c *route.Call) audit.Filter {
		return audit.Filter{Actor: c.Query("actor"), Action: c.Query("action"), Object: c.Query("object"),
			From: c.Whole("from"), To: c.Whole("to")}
	}
	return []route.Route{
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit", ID: "listAudit", Query: filters,
			Summary: "Who read and revealed what"},
			func(c *route.Call, _ route.None) (api.AuditPage, error) {
				return ReadAudit(b.Viewer(c.Caller), filter(c), c.Query("cursor"), AuditWindow)
			}),
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/writes", ID: "listWrites", Query: filters,
			Summary: "Who wrote what: operations by step and record, without content"},
			func(c *route.Call, _ route.None) (api.AuditPage, error) {
				return b.writes(c.Context, c.Caller, filter(c), c.Query("cursor"))
			}),
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/people", ID: "listAuditPeople",
			Summary: "The people by whom the audit can be filtered"}, b.auditPeople),
	}
}

func (b *Upkeep) auditPeople(*route.Call, route.None) (AuditPeople, error) {
	p, out := b.Policy.Load(), AuditPeople{Items: []AuditPerson{}}
	for _, tenant := range p.SeatsOf(b.ID.Origin(), b.Organisation()) {
		for _, id := range p.People(tenant) {
			out.Items = append(out.Items, AuditPerson{ID: id.String(), Name: b.StaffName(id), Username: p.Accounts[id].Username})
		}
	}
	return out, nil
}

// ReadAudit returns the matching entries before the cursor, newest first. It looks through at most window entries,
// so a page can be short or empty and still have a next one.
func ReadAudit(v *view.Viewer, f audit.Filter, cursor string, window uint64) (api.AuditPage, error) {
	out, log := api.AuditPage{Items: []api.AuditEntry{}}, v.Box.Storage.Audit
	newest := log.Head().Seq
	if before, err := strconv.ParseUint(cursor, 10, 64); err == nil && before > 0 && before <= newest {
		f.Before, newest = before, before-1
	}
	f.After, f.Limit = newest-min(newest, window), auditPageSize
	entries, err := log.Read(f)
	if err != nil {
		return out, err
	}
	for _, e := range entries {
		item, err := describeEntry(v, e)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, item)
	}
	switch {
	case len(entries) == auditPageSize:
		out.Next = strconv.FormatUint(entries[auditPageSize-1].Seq, 10)
	case f.After > 0:
		out.Next = strconv.FormatUint(f.After+1, 10)
		older, err := log.Read(audit.Filter{Before: f.After + 1, Limit: 1})
		if len(older) > 0 {
			out.SearchedTo = older[0].At
		}
		return out, err
	}
	return out, nil
}

func describeEntry(v *view.Viewer, e audit.Entry) (item api.AuditEntry, err error) {
	item = api.AuditEntry{
		Seq: e.Seq, At: e.At, Actor: e.Actor, Role: v.Label("role", e.Role), OrganisationName: v.Policy.Name(e.Organisation),
		Action: e.Action, ActionTitle: v.Label("audit_action", e.Action),
		ObjectKind: e.ObjectKind, KindTitle: v.KindTitle(e.ObjectKind), Object: e.Object,
		Reason: v.Label(reasonsOf(e.Action), e.Reason), Result: e.Result, ResultTitle: v.Label("audit_result", e.Result),
		Address: e.Address, Details: e.Details,
	}
	if e.Address == records.Terminal {
		item.Address = v.Say("现场终端", "the box's terminal")
	}
	if e.Actor != "" {
		item.ActorName = v.AccountName(e.Actor)
	}
	if item.ObjectName, err = v.ObjectName(e.Object); err != nil {
		return item, err
	}
	item.Sentence, err = auditSentence(v, e)
	return item, err
}
