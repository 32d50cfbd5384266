// Package inbox gathers everything that waits for a person into one list; features add rows with app.Registry.Inbox.
// Every console reloads its inbox after each change, so a source must wait for no commit, and should keep costly
// results in a view.Memo. A matter that nobody can act on goes to its holders, the desk, then the leaders.
package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

const (
	// A group shows shortGroup rows, or longGroup when it is expanded. Its count includes the others.
	shortGroup = 20
	longGroup  = 200

	groupPutOff = "put_off"
)

// groups are in the order in which they are shown.
var groups = []struct{ id, zh, en string }{
	{view.GroupSent, "已派出，等到场", "Sent, not yet on site"},
	{view.GroupEmergency, "紧急处置", "Emergencies"},
	{view.GroupDesk, "值班", "Duty"},
	{view.GroupApprove, "待我审批", "To approve"},
	{view.GroupMention, "新消息", "News"},
	{view.GroupOutcome, "我上报的：有结果了", "Reported by me: ended"},
	{view.GroupConflict, "断网冲突", "Offline conflicts"},
	{view.GroupDispatch, "待分派", "To dispatch"},
	{view.GroupSign, "待签收、待受理", "To sign for or accept"},
	{view.GroupHandle, "办理中", "In progress"},
	{view.GroupVerify, "待核实、待答复", "To verify or answer"},
	{view.GroupOther, "其他待办", "Other tasks"},
	{view.GroupRead, "待我阅知", "To read"},
	{groupPutOff, "已暂缓", "Put off"},
}

// Inbox is what waits for one person.
type Inbox struct {
	AsOf   int64        `json:"as_of"`
	Groups []InboxGroup `json:"groups"` // Empty groups are left out.
	// Problems has a sentence for each source that could not be read in full. Its rows are missing from the counts.
	Problems []string       `json:"problems"`
	Meetings []InboxMeeting `json:"meetings"` // today's, in order
	// Bell says why rows ring. It is all that a locked session gets.
	Bell   []InboxSignal `json:"bell"`
	Locked bool          `json:"locked,omitempty"`
}

// InboxGroup holds the rows that ask for the same kind of work.
type InboxGroup struct {
	ID    string          `json:"id"` // the group of its rows, or put_off
	Title string          `json:"title"`
	Count int             `json:"count"` // It includes the rows that are not shown.
	Rows  []view.InboxRow `json:"rows"`
}

// placeOfCry returns the place of the group's first cry for help. A group that has one moves to the top.
func (g InboxGroup) placeOfCry() int {
	if len(g.Rows) == 0 {
		return math.MaxInt
	}
	return placeOfCry(&g.Rows[0])
}

func placeOfCry(row *view.InboxRow) int { return cmp.Or(row.Cry, math.MaxInt) }

func criesFirst(x, y *view.InboxRow) int { return cmp.Compare(placeOfCry(x), placeOfCry(y)) }

type service struct {
	app *app.App
	// putting keeps two requests from passing the limit of put-off rows together.
	putting   sync.Mutex
	strays    atomic.Pointer[strays]
	nextSteps view.Memo[*domain.Step]
}

// New registers the feature. It comes before the features that replace rows of matters.
func New(a *app.App, reg *app.Registry) {
	b := &service{app: a}
	reg.Inbox(view.InboxSource{ID: "matters", Title: domain.Text{ZH: "事项", EN: "Matters"}, Who: route.Matters.Who, Read: b.matters})
	reg.Inbox(view.InboxSource{ID: "erasures", Title: domain.Text{ZH: "待清除的个人信息", EN: "Erasures"}, Who: route.Matters.Who,
		Read: b.erasures})
	reg.Routes(
		route.New(route.Route{Right: route.Alarms, Method: route.Get, Path: "/inbox", ID: "getInbox", Locked: true,
			Query:   []route.Param{{Name: "expand", Kind: route.Text, Max: 200}},
			Summary: "Everything that waits for the caller; a group shows 20 rows, or 200 if expand names it"}, b.show),
		route.New(route.Route{Right: route.Matters, Method: route.Put, Path: "/inbox/put-off", ID: "putOffInboxRows",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Put rows off until a day, or bring them back"}, b.putOff),
	)
}

func (b *service) show(c *route.Call, _ route.None) (Inbox, error) {
	v := b.app.Views.For(c.Caller)
	out := Inbox{AsOf: v.Now, Groups: []InboxGroup{}, Problems: []string{}}
	rows := b.gather(c, v, &out)
	later, err := b.postponements(c.Caller)
	if err != nil {
		b.report(v, &out, domain.Text{ZH: "已暂缓", EN: "Put off"}, err)
	}
	slices.SortStableFunc(rows, criesFirst)
	byGroup := map[string][]*view.InboxRow{}
	for _, row := range rows {
		group := row.Group
		if p, found := later[row.Key]; found && p.holds(row, day(v.Now)) {
			group, row.Until = groupPutOff, p.Until
		}
		byGroup[group] = append(byGroup[group], row)
	}
	expanded := strings.Split(c.Query("expand"), ",")
	for _, g := range groups {
		all, limit := byGroup[g.id], shortGroup
		if slices.Contains(expanded, g.id) {
			limit = longGroup
		}
		if len(all) > 0 {
			shown := b.complete(v, &out, pick(all, limit, v.Now))
			out.Groups = append(out.Groups, InboxGroup{ID: g.id, Title: v.Say(g.zh, g.en), Count: len(all), Rows: shown})
		}
	}
	slices.SortStableFunc(out.Groups, func(x, y InboxGroup) int { return cmp.Compare(x.placeOfCry(), y.placeOfCry()) })
	if out.Bell = bell(v, out.Groups); c.Caller.Away {
		out.Locked, out.Groups, out.Meetings = true, []InboxGroup{}, []InboxMeeting{}
		return out, c.Context.Err()
	}
	if out.Meetings, err = b.meetings(v); err != nil {
		b.report(v, &out, domain.Text{ZH: "今天的安排", EN: "Today's meetings"}, err)
	}
	return out, c.Context.Err()
}

// gather reads every source that the caller's roles allow. A source that fails is reported and hides no other.
func (b *service) gather(c *route.Call, v *view.Viewer, out *Inbox) (rows []*view.InboxRow) {
	places := map[string]int{}
	for _, source := range b.app.Views.InboxSources() {
		if !slices.ContainsFunc(source.Who, func(role string) bool { return policy.HasRole(c.Caller.Grants, role) }) {
			continue
		}
		if c.Caller.Away && !slices.Contains(ringingSources, source.ID) {
			continue
		}
		found, err := source.Read(c.Context, v)
		if err != nil && c.Context.Err() == nil {
			b.report(v, out, source.Title, err)
		}
		for i := range found {
			row := &found[i]
			row.Source = source.ID
			if f := row.Matter; f != nil {
				row.Pinned = row.Pinned || status.Runs(f.Def, f.Record)
			}
			at, known := places[row.Key]
			if row.Action.Title == "" && row.Fill == nil { // A row without a button keeps that of the row it replaces.
				if row.Action.Title = v.Say("查看", "Open"); known {
					row.Action, row.Fill = rows[at].Action, rows[at].Fill
				}
			}
			if known {
				row.Cry = cmp.Or(rows[at].Cry, row.Cry)
				rows[at] = row
				continue
			}
			places[row.Key], rows = len(rows), append(rows, row)
		}
	}
	return joinNews(rows)
}

// stampOf returns the stamp that a row's source gave it, with the length of its matter's history.
func stampOf(row *view.InboxRow) string {
	if f := row.Matter; f != nil {
		return fmt.Sprintf("%s/%d/%d", row.Stamp, len(f.Record.Steps), len(f.Record.Appended))
	}
	return row.Stamp
}

// joinNews leaves one row for a matter that has both news and a task. A copy to read is no task, and gives way to the news.
func joinNews(rows []*view.InboxRow) []*view.InboxRow {
	hasNews, hasTask := map[envelope.RecordID]bool{}, map[envelope.RecordID]bool{}
	for _, row := range rows {
		if f := row.Matter; f != nil && row.OnlyNews {
			hasNews[f.Record.ID] = true
		} else if f != nil && row.Group != view.GroupRead {
			hasTask[f.Record.ID] = true
		}
	}
	joined := rows[:0]
	for _, row := range rows {
		if f := row.Matter; f != nil && hasNews[f.Record.ID] {
			if row.OnlyNews && hasTask[f.Record.ID] || row.Group == view.GroupRead {
				continue
			}
			row.News = &view.InboxNews{Unread: true} // It gets its words if the row is shown.
		}
		joined = append(joined, row)
	}
	return joined
}

// report tells the reader that something is missing, and the log why.
func (b *service) report(v *view.Viewer, out *Inbox, what domain.Text, err error) {
	text := v.Say("“"+what.ZH+"”暂时读不出来，下面可能不全", what.EN+" could not be read, so rows may be missing.")
	if errors.Is(err, errTooMany) {
		text = v.Say(fmt.Sprintf("待办事项太多，这里只计入时限最近的 %d 件；全部请到“事项”查看", mostMatters),
			fmt.Sprintf("Only the %d matters that are due first are counted here. All of them are under Matters.", mostMatters))
	} else if !errors.Is(err, context.Canceled) { // A reader who has left is no fault.
		b.app.Log.Error("a part of the inbox cannot be read", "part", what.EN, "error", err)
	}
	if !slices.Contains(out.Problems, text) {
		out.Problems = append(out.Problems, text)
	}
}

// pick returns the first rows of a group. Beyond the limit it adds up to as many again that are pinned, urgent, new or unread,
// because these would be at the far end of a long queue.
func pick(rows []*view.InboxRow, limit int, now int64) []*view.InboxRow {
	if len(rows) <= limit {
		return rows
	}
	need := func(row *view.InboxRow) int {
		switch {
		case row.Pinned:
			return 3
		case row.Matter == nil:
			return 0
		case row.News != nil, now-row.Matter.Record.ChangedAt < view.LatelySince:
			return 2
		case pressing(row.Matter.Record):
			return 1
		}
		return 0
	}
	byNeed := func(x, y *view.InboxRow) int {
		return cmp.Or(criesFirst(x, y), need(y)-need(x), cmp.Compare(changed(y), changed(x)))
	}
	var extra []*view.InboxRow
	for _, row := range rows[limit:] {
		if need(row) > 0 && (len(extra) < limit || byNeed(row, extra[limit-1]) < 0) {
			at := sort.Search(len(extra), func(i int) bool { return byNeed(row, extra[i]) < 0 })
			extra = slices.Insert(extra[:min(len(extra), limit-1)], at, row)
		}
	}
	return slices.Concat(rows[:limit], extra)
}

func changed(row *view.InboxRow) int64 {
	if row.Matter == nil {
		return 0
	}
	return row.Matter.Record.ChangedAt
}

// complete fills in the rows that are shown, and orders them: cries for help first, then pinned rows, then by deadline.
func (b *service) complete(v *view.Viewer, out *Inbox, rows []*view.InboxRow) []view.InboxRow {
	shown := make([]view.InboxRow, 0, len(rows))
	for _, row := range rows {
		row.Stamp = stampOf(row)
		if err := b.fill(v, row); err != nil {
			b.report(v, out, domain.Text{ZH: "部分待办", EN: "Some tasks"}, err)
		}
		if row.Record != nil || row.Title != "" {
			shown = append(shown, *row)
		}
	}
	due := func(row view.InboxRow) int64 {
		if row.DueAt == 0 && row.Record != nil && row.Record.Clock != nil {
			return cmp.Or(row.Record.Clock.DueAt, math.MaxInt64)
		}
		return cmp.Or(row.DueAt, math.MaxInt64)
	}
	slices.SortStableFunc(shown, func(x, y view.InboxRow) int {
		switch {
		case x.Cry != y.Cry:
			return criesFirst(&x, &y)
		case x.Pinned == y.Pinned:
			return cmp.Or(cmp.Compare(x.Until, y.Until), cmp.Compare(due(x), due(y)))
		case x.Pinned:
			return -1
		}
		return 1
	})
	return shown
}

func (b *service) fill(v *view.Viewer, row *view.InboxRow) error {
	if f := row.Matter; f != nil {
		record, err := v.Row(*f)
		if err != nil {
			return err
		}
		row.Record = &record
		if err := b.app.Views.MarkDelivered(v.Caller, f.Def, f.Record, false); err != nil {
			return err
		}
		for _, source := range b.app.Views.InboxSources() {
			if source.Annotate == nil {
				continue
			}
			if err := source.Annotate(v, row); err != nil {
				return err
			}
		}
	}
	if row.Record != nil && row.Action.Step != "" {
		row.Action.Record = cmp.Or(row.Action.Record, row.Record.ID)
	}
	if row.Fill == nil || v.Caller.Away {
		return nil
	}
	return row.Fill(row)
}
