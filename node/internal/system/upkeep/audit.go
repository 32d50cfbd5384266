package upkeep

import (
	"errors"
	"math"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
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

// AuditQuery selects entries of the audit. All its conditions apply together.
type AuditQuery struct {
	Box    string `json:"box,omitempty" maxLength:"100"` // one of listAuditCopies; without it, this box
	Actor  string `json:"actor,omitempty" maxLength:"64"`
	Action string `json:"action,omitempty" maxLength:"64"`
	Object string `json:"object,omitempty" maxLength:"64"`
	From   int64  `json:"from,omitempty" minimum:"0"` // at or after, Unix ms
	To     int64  `json:"to,omitempty" minimum:"0"`   // before
	// Sought is one name or number, and selects the searches for it.
	Sought string `json:"sought,omitempty" maxLength:"100"`
	Cursor string `json:"cursor,omitempty" maxLength:"40"`
}

var boxParam = route.Param{Name: "box", Kind: route.Text, Max: 100}

func (b *Upkeep) auditRoutes() []route.Route {
	filters := []route.Param{{Name: "actor", Kind: route.Text, Max: 64}, {Name: "action", Kind: route.Text, Max: 64},
		{Name: "object", Kind: route.Text, Max: 64}, {Name: "from", Kind: route.Instant}, {Name: "to", Kind: route.Instant},
		{Name: "cursor", Kind: route.Text, Max: 40}}
	asked := func(c *route.Call) AuditQuery {
		return AuditQuery{Actor: c.Query("actor"), Action: c.Query("action"), Object: c.Query("object"),
			From: c.Whole("from"), To: c.Whole("to"), Cursor: c.Query("cursor")}
	}
	return []route.Route{
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit", ID: "listAudit", Query: filters,
			Summary: "Who read and revealed what"},
			func(c *route.Call, _ route.None) (api.AuditPage, error) { return b.searchAudit(c, asked(c)) }),
		route.New(route.Route{Right: auditors, Method: route.Post, Path: "/audit/search", ID: "searchAudit", Repeat: route.Harmless,
			Summary: "The same, also in a township's copy or by a name or number that somebody searched for"}, b.searchAudit),
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/writes", ID: "listWrites", Query: filters,
			Summary: "Who wrote what: operations by step and record, without content"},
			func(c *route.Call, _ route.None) (api.AuditPage, error) {
				return b.writes(c.Context, c.Caller, asked(c).filter(), c.Query("cursor"))
			}),
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/people", ID: "listAuditPeople",
			Query: []route.Param{boxParam}, Summary: "The people by whom the audit can be filtered"}, b.auditPeople),
		route.New(route.Route{Right: auditors, Method: route.Post, Path: "/audit/export", ID: "exportAudit", Repeat: route.Harmless,
			Answers: route.MediaExcel, Summary: "At most 50,000 entries as a workbook; audited"}, b.exportAudit),
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/week", ID: "getAuditWeek",
			Query:   []route.Param{boxParam, {Name: "day", Kind: route.Text, Max: 10}},
			Summary: "What was unusual in the week of a day; without one, in this week so far"}, b.showWeek),
		route.New(route.Route{Right: auditors, Method: route.Post, Path: "/audit/week/review", ID: "reviewAuditWeek", Repeat: route.Answer,
			Summary: "Record that the auditor has read the list of a week that is over"}, b.reviewWeek),
	}
}

func (q AuditQuery) filter() audit.Filter {
	return audit.Filter{Actor: q.Actor, Action: q.Action, Object: q.Object, From: q.From, To: q.To}
}

// selectAudit returns the log and the filter of a query. Asking who searched for somebody is itself a search, and is audited.
func (b *Upkeep) selectAudit(c *route.Call, q AuditQuery) (log *audit.Log, f audit.Filter, err error) {
	f, words := q.filter(), view.SearchWords(q.Sought)
	if log, err = b.auditOf(q.Box); err != nil || len(words) == 0 {
		return log, f, err
	}
	terms := b.Views.SearchTerms(words)
	if q.Box != "" {
		return nil, f, errs.Wrong("sought", "own_box_only", "检索过的姓名和号码只能在该单位自己的机器上查",
			"Only the township's own box can tell who searched for a name or number.")
	}
	if len(terms) != 1 {
		return nil, f, errs.Wrong("sought", "one_word", "一次只能查一个姓名或号码", "Enter one name or number at a time.")
	}
	f.Term = terms[0]
	return log, f, view.NoteAuditSearch(b.Views.For(c.Caller), words)
}

func (b *Upkeep) searchAudit(c *route.Call, q AuditQuery) (api.AuditPage, error) {
	log, f, err := b.selectAudit(c, q)
	if err != nil {
		return api.AuditPage{}, err
	}
	return readLog(b.Views.For(c.Caller), log, f, q.Cursor, AuditWindow)
}

func (b *Upkeep) auditPeople(c *route.Call, _ route.None) (AuditPeople, error) {
	p, out := b.Ledger.Policy.Load(), AuditPeople{Items: []AuditPerson{}}
	tenants := p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation())
	if box := c.Query("box"); box != "" {
		tenants = []string{organisationOfCopy(box)}
	}
	for _, tenant := range tenants {
		for _, id := range p.People(tenant) {
			out.Items = append(out.Items, AuditPerson{ID: id.String(), Name: b.Lookup.StaffName(id), Username: p.Accounts[id].Username})
		}
		err := b.Ledger.EachBetween(records.KeyOf("c", tenant, integration.KindSystem), 0, math.MaxInt64, func(r *domain.Record) error {
			out.Items = append(out.Items, AuditPerson{ID: r.ID.String(), Name: r.Text("name")})
			return nil
		})
		if err != nil {
			return out, err
		}
	}
	return out, nil
}

// ReadAudit returns the matching entries before the cursor, newest first. It looks through at most window entries,
// so a page can be short or empty and still have a next one.
func ReadAudit(v *view.Viewer, f audit.Filter, cursor string, window uint64) (api.AuditPage, error) {
	return readLog(v, v.Box.Ledger.Storage.Audit, f, cursor, window)
}

func readLog(v *view.Viewer, log *audit.Log, f audit.Filter, cursor string, window uint64) (api.AuditPage, error) {
	out := api.AuditPage{Items: []api.AuditEntry{}}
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
	switch e, err = v.Box.Ledger.OpenTyped(e); {
	case errors.Is(err, errs.ErrErased):
		e.Reason = v.Say("（已随个人信息清除）", "(erased with the personal data)")
	case errors.Is(err, errs.ErrNotGranted):
		e.Reason = v.Say("（已加密，请在该单位的机器上查看）", "(encrypted; read it on that organisation's box)")
	case err != nil:
		return item, err
	}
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
		item.ActorName = actorName(v, e.Actor)
	}
	if _, isProgram := programName(v, e.Actor); isProgram {
		item.Role = v.KindTitle(integration.KindSystem)
	}
	if e.Source != nil {
		item.Seq = e.Source.Seq
	}
	if item.ObjectName, err = v.ObjectName(e.Object); err != nil {
		return item, err
	}
	item.Sentence, err = auditSentence(v, e)
	return item, err
}

// actorName adds the user name to somebody of another township, whose name this box cannot read.
func actorName(v *view.Viewer, actor string) string {
	if name, isProgram := programName(v, actor); isProgram {
		return name
	}
	name := v.AccountName(actor)
	if id, account := accountOf(v, actor); account != nil && account.Tenant != v.Box.Ledger.Organisation() {
		if _, readable := v.Box.Lookup.PersonalName(id); !readable {
			return name + " " + account.Username
		}
	}
	return name
}

// programName names an actor that is another system with a key.
func programName(v *view.Viewer, actor string) (name string, isProgram bool) {
	id, account := accountOf(v, actor)
	if id.IsZero() || account != nil {
		return "", false
	}
	r, err := v.Box.Ledger.Record(id)
	if err != nil || r.Definition.ID != integration.KindSystem { // It is then shown like any unknown actor.
		return "", false
	}
	return r.Text("name"), true
}

// accountOf returns no account for an entry without an actor, or of one that this box does not know.
func accountOf(v *view.Viewer, actor string) (envelope.RecordID, *policy.Account) {
	id, err := envelope.ParseRecordID(actor)
	if err != nil {
		return id, nil
	}
	return id, v.Policy.Accounts[id]
}
