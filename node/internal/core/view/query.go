package view

import (
	"context"
	"encoding/base64"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Query selects records for a list. Indexes of one kind are gone through;
// the other conditions filter what they give.
type Query struct {
	Queue   string // mine, incoming, overdue, reported, copied, unread, assigned, first, all
	Town    string // whose matters, or allTowns; "" the box's own tenant
	Kinds   []string
	Type    string
	State   string
	Holder  string
	Village string
	Open    bool
	Overdue bool
	Due     int64  // open matters whose time ends before it, Unix ms
	Card    string // open matters against which that one stands as the highest
	Urged   bool   // open matters that somebody urged
	Urgency string // open matters of that urgency
	From    int64  // when they came up, Unix ms
	To      int64
	Closed  int64 // ended since
	Cursor  string
	Limit   int
}

// AllTowns asks for the matters of the box's tenant and of all townships below.
const AllTowns = "all"

// Page is a part of a list. Next is "" at the end.
type Page struct {
	Items []lookup.Found
	Next  string
	AsOf  int64
}

// whole picks a list by creation, or its part that is open: what people ask
// all day must not depend on how much is closed.
func (q Query) whole(list string) string {
	if q.Open {
		return list + "o"
	}
	return list
}

// stillOpen: conditions that only an open matter can meet.
func (q Query) stillOpen() bool {
	return q.Open || q.Due > 0 || q.Card != "" || q.Urged || q.Urgency != ""
}

const (
	// maxScan bounds the work of one page where rights filter most rows
	// out; the cursor goes on from there.
	maxScan = 5_000
)

// Query lists what the query asks for, as far as the caller may see it.
// What a township's figures count its list shows: casework, no notices.
func (b *Views) Query(ctx context.Context, c policy.Caller, q Query) (Page, error) {
	if err := b.Ledger.Refresh(); err != nil {
		return Page{}, err
	}
	now, _ := b.Ledger.Clock.Now()
	page := Page{AsOf: now}
	q = q.filled(b.Ledger.Policy.Load())
	if q.Overdue || q.Queue == "overdue" {
		q.Due = now + 1
	}
	limit := min(max(q.Limit, 1), ledger.MaxPage)
	after, err := parseCursor(q.Cursor)
	if err != nil {
		return page, err
	}
	rows := b.narrowest(c, q)
	rows.Seek(after)
	for scanned := 1; ctx.Err() == nil; scanned++ {
		hit, ok, err := rows.Next()
		if err != nil || !ok || rows.Over != nil && rows.Over(ledger.DueOfKey(hit.Key)) {
			return page, err
		}
		f, ok, err := b.Find(c, q, hit.ID)
		if err != nil {
			return page, err
		}
		if ok {
			page.Items = append(page.Items, f)
		}
		if len(page.Items) == limit || scanned == maxScan {
			page.Next = formatCursor(lookup.PlaceOf(hit.Key))
			return page, nil
		}
	}
	return page, ctx.Err()
}

// personal gives the lists of a queue that follows a person; nil for others.
func (b *Views) personal(c policy.Caller, q Query) *lookup.Sweep {
	me := c.User.String()
	switch q.Queue {
	case "mine":
		prefixes := [][]byte{records.KeyOf("a", me)}
		for _, o := range OwnOrganisations(c) {
			for _, holder := range append(policy.Predecessors(b.Ledger.Policy.Load(), o), o) {
				prefixes = append(prefixes, records.KeyOf("h", holder))
			}
		}
		for _, a := range c.Actors() {
			for _, unit := range domain.Units(b.Ledger.Policy.Load(), a) {
				prefixes = append(prefixes, records.KeyOf("y", unit))
			}
		}
		return b.Lookup.MergeIndexes(false, prefixes...)
	case "assigned":
		return b.Lookup.MergeIndexes(false, records.KeyOf("a", me))
	case "reported":
		return b.Lookup.MergeIndexes(true, records.KeyOf(q.whole("u"), me))
	case "copied":
		return b.Lookup.MergeIndexes(true, targetLists(b.Ledger.Policy.Load(), c, "t")...)
	case "unread":
		return b.unreadLists(c)
	}
	return nil
}

// narrowest picks the shortest lists that hold what the query asks for.
func (b *Views) narrowest(c policy.Caller, q Query) *lookup.Sweep {
	if l := b.personal(c, q); l != nil {
		return l
	}
	p := b.Ledger.Policy.Load()
	kinds, tenants := q.Kinds, []string{p.HomeOf(c, b.Ledger.Organisation())}
	if len(kinds) == 0 {
		kinds = p.MatterKinds()
	}
	if q.Town != "" {
		tenants = b.asked(p, q)
	}
	lists := func(name string, places []string, rest ...string) (out [][]byte) {
		for _, place := range places {
			for _, kind := range kinds {
				out = append(out, records.KeyOf(append([]string{name, place, kind}, rest...)...))
			}
		}
		return out
	}
	var l *lookup.Sweep
	switch {
	case q.Due > 0: // the one list by due time; the rest filters
		l = b.Lookup.MergeIndexes(false, lists("o", tenants)...)
		l.Over = func(due int64) bool { return due >= q.Due }
	case q.Village != "":
		l = b.Lookup.MergeIndexes(true, lists("v", []string{q.Village})...)
		q.keepToPeriod(l)
	case q.State != "":
		l = b.Lookup.MergeIndexes(false, lists("s", tenants, q.State)...)
	case q.Queue == "incoming", q.From > 0 || q.To > 0:
		var all [][]byte
		for _, kind := range kinds {
			all = append(all, records.KeyOf(q.whole("k"), kind))
		}
		l = b.Lookup.MergeIndexes(true, all...)
		q.keepToPeriod(l)
	case q.stillOpen():
		l = b.Lookup.MergeIndexes(false, lists("o", tenants)...)
	default:
		list := "c" // What has ended since a time has also changed since then.
		if q.Closed > 0 && b.Lookup.ListsAreCurrent() {
			list = "ce"
		}
		l = b.Lookup.MergeIndexes(false, lists(list, tenants)...)
		l.Over = func(changed int64) bool { return math.MaxInt64-changed < q.Closed }
	}
	return l
}

// keepToPeriod limits a sweep by creation, the newest first, to the period that the query asks about.
func (q Query) keepToPeriod(l *lookup.Sweep) {
	if l.Over = func(made int64) bool { return made < q.From }; q.To > 0 {
		l.Seek(records.At(nil, q.To, envelope.RecordID{}))
	}
}

// asked are the tenants whose matters a query asks for; none for any.
func (b *Views) asked(p *policy.Policy, q Query) []string {
	switch q.Town {
	case "":
		return nil
	case AllTowns:
		return p.Tenants(b.Ledger.Organisation())
	}
	return []string{q.Town}
}

// targetLists hold what was copied to a person or any organisation that
// they act for, or one above it.
func targetLists(p *policy.Policy, c policy.Caller, list string) [][]byte {
	targets := []string{c.User.String()}
	for _, o := range OwnOrganisations(c) {
		for depth := 0; depth < 8 && o != ""; depth++ {
			targets = append(targets, o)
			node, ok := p.ByCode[o]
			if !ok {
				break
			}
			o = node.Parent
		}
	}
	slices.Sort(targets)
	var out [][]byte
	for _, t := range slices.Compact(targets) {
		out = append(out, records.KeyOf(list, t))
	}
	return out
}

func OwnOrganisations(c policy.Caller) []string {
	var out []string
	for _, g := range c.Grants {
		if !slices.Contains(out, g.Organisation) {
			out = append(out, g.Organisation)
		}
	}
	return out
}

// Find reads one hit and applies rights and filters.
func (b *Views) Find(c policy.Caller, q Query, id envelope.RecordID) (lookup.Found, bool, error) {
	p := b.Ledger.Policy.Load()
	r, err := b.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return lookup.Found{}, false, nil
	}
	if err != nil {
		return lookup.Found{}, false, err
	}
	def, ok := p.Definition(r.Definition)
	told := q.Queue == "copied" || q.Queue == "unread" // whatever it is
	if !ok || !matches(q, b.asked(p, q), def, r) || len(q.Kinds) == 0 && !policy.IsMatter(def) && !told {
		return lookup.Found{}, false, nil
	}
	if counts, err := b.Ledger.InEffect(r); err != nil || !counts {
		return lookup.Found{}, false, err
	}
	if told && !slices.ContainsFunc(r.Copies, func(x domain.Copy) bool { return b.For(c).told(r, x) }) {
		return lookup.Found{}, false, nil // it went to the area, for those who run it
	}
	if q.Queue == "unread" && status.IsOpen(def, r) && b.For(c).Helps(r) {
		return lookup.Found{}, false, nil // it stands with what is theirs to do
	}
	if q.Queue == "unread" && def.Family == domain.FamilyNotice && !b.For(c).Unread(r) {
		return lookup.Found{}, false, nil // each reader reads a notice for themselves
	}
	if q.Queue == "first" && !isFirst(def, r) {
		return lookup.Found{}, false, nil
	}
	if q.Queue == "mine" && domain.IsResponse(def) && !p.Runs(c, r.Custodian) && domain.Idle(p, r, c.Actors()) {
		return lookup.Found{}, false, nil // it asks nothing more of them
	}
	if q.figure() && q.counts() && domain.Accuses(def, r.Bare()) && domain.AsksAccused(def) {
		return lookup.Found{}, false, nil // it is in no figure; the list of matters has it
	}
	if q.figure() {
		f, listed := seeInFigure(p, c, def, r)
		return f, listed, nil
	}
	f := lookup.See(p, c.Subject, def, r)
	return f, f.Sight > domain.SightNone, nil
}

// isFirst: a first petition that nobody has answered yet, or not to the end. An
// accusation is not for settling.
func isFirst(def *domain.Definition, r *domain.Record) bool {
	first, _ := r.Open["first"].(bool)
	return first && !status.IsOver(def, r) && !domain.Accuses(def, r)
}

// figure: the query asks for what a figure of a place counts.
func (q Query) figure() bool {
	return q.Town != "" && q.Queue == "" && q.Holder == "" && q.Type == "" && q.To == 0 && !q.Urged
}

// counts: a list by these conditions has as many rows as a figure says.
func (q Query) counts() bool { return q.stillOpen() || q.From > 0 || q.Closed > 0 }

// countedAbove: a county's people read figures that count the restricted matters
// of its townships. As in Viewer.Behind, no part of an accusation gets a row, although a stored counter may count it.
func countedAbove(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	return domain.Restricted(def, r) && !domain.Accuses(def, r) && slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		runs := (g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleLeader) && g.Organisation != r.Custodian
		return (g.Role == domain.RoleCountyOfficer || runs) && domain.Within(p, r.Custodian, g.Organisation)
	})
}

func matches(q Query, tenants []string, def *domain.Definition, r *domain.Record) bool {
	switch {
	case len(q.Kinds) > 0 && !slices.Contains(q.Kinds, r.Definition.ID),
		tenants != nil && !slices.Contains(tenants, r.Custodian),
		q.Type != "" && r.Text(def.Search.Type) != q.Type,
		q.State != "" && status.State(r) != q.State,
		q.Holder != "" && r.Holder != q.Holder,
		q.Village != "" && r.Text(domain.FieldVillage) != q.Village,
		q.stillOpen() && !status.IsOpen(def, r),
		q.Card != "" && r.HighestCard() != q.Card,
		q.Urged && r.Urged == 0,
		q.Urgency != "" && r.Text("urgency") != q.Urgency,
		q.From > 0 && ledger.CameUp(r) < q.From,
		q.To > 0 && ledger.CameUp(r) >= q.To,
		q.Closed > 0 && (r.Merged() || status.Mistaken(r) || status.ClosedAt(def, r) < q.Closed):
		return false
	}
	return true
}

// SourceField names the coded field that says how a kind of matter arrives, or "" if the kind has none.
func SourceField(def *domain.Definition) string {
	key := "source"
	if def.Family == domain.FamilyPetition {
		key = "channel"
	}
	if f, ok := def.FieldAt(key); ok && f.Type == domain.TypeCode {
		return key
	}
	return ""
}

// A cursor is the place of the last row, opaque to clients.
func formatCursor(place []byte) string { return base64.RawURLEncoding.EncodeToString(place) }

func parseCursor(s string) ([]byte, error) {
	place, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || len(place) != 0 && len(place) != lookup.PlaceSize {
		return nil, &errs.InputError{Fields: []errs.FieldError{{Path: "cursor", Code: "bad_cursor",
			Message: domain.Text{ZH: "翻页标记已失效，请从第一页重新开始", EN: "The page marker is no longer valid. Begin again from the first page."}}}}
	}
	return place, nil
}

// QueryAll gives all records of a list that pass, page after page.
func (b *Views) QueryAll(ctx context.Context, c policy.Caller, q Query, keep func(lookup.Found) bool) ([]lookup.Found, error) {
	var out []lookup.Found
	for q.Limit = ledger.MaxPage; ; {
		page, err := b.Query(ctx, c, q)
		if err != nil {
			return nil, err
		}
		for _, f := range page.Items {
			if keep(f) {
				out = append(out, f)
			}
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return out, nil
		}
	}
}

func (v *Viewer) Rows(found []lookup.Found) ([]api.RecordRow, error) {
	rows := make([]api.RecordRow, 0, len(found))
	for _, f := range found {
		row, err := v.Row(f)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// SeesKind reports whether the viewer sees every record of a kind of this
// box: only then is a counter theirs to read.
func (v *Viewer) SeesKind(kind string) bool {
	def, _, ok := v.Policy.Kind(kind)
	org := v.Box.Ledger.Organisation()
	return ok && v.See(def, &domain.Record{Custodian: org, Holder: org}).Sight > domain.SightNone
}
