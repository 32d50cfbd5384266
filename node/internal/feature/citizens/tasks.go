package citizens

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// Each task of a unit has a page at the portal. Its link is derived from the tenant's key and the matter's history, and stored nowhere.

// endedTaskLife is how long an old link says that it has ended, and takes an answer from a page that was still open.
const endedTaskLife = 30 * 24 * time.Hour

func hasTaskPages(r *domain.Record) bool {
	return r.Definition.ID == records.KindEvent && (task.WasGiven(r) || slices.ContainsFunc(r.Late, gaveTask))
}

// gaveTask reports whether a step without effect had a link while its box knew no better.
func gaveTask(l domain.LateStep) bool {
	return l.Step == "dispatch" || l.Step == "dispatch_down" || l.Step == "call_back"
}

// tasksOf returns all tasks that a matter has been, and before them those of some steps without effect.
func tasksOf(p *policy.Policy, r *domain.Record, lost []domain.LateStep) (all []task.Task) {
	def, known := p.Definition(r.Definition)
	if !known || def.ID != records.KindEvent {
		return nil
	}
	for _, l := range lost {
		if e := l.Entry(def); gaveTask(l) {
			all = append(all, task.Task{Def: def, Record: r, Unit: cmp.Or(e.Target, e.Actor.Organisation), Given: e, Work: e, Ended: true})
		}
	}
	return append(all, task.History(def, r)...)
}

// taskTenants returns the tenants whose units have had a matter.
func taskTenants(p *policy.Policy, r *domain.Record) (tenants []string) {
	for _, t := range tasksOf(p, r, r.Late) {
		tenants = append(tenants, p.TenantOf(t.Unit))
	}
	slices.Sort(tenants)
	return slices.Compact(tenants)
}

func taskKey(tenant string) []byte { return records.KeyOf("portal_tasks", tenant) }

// indexTasks lists such matters by their last change, and the open ones last.
func indexTasks(d *ledger.Deriver, p *policy.Policy, _ string) {
	for _, tenant := range taskTenants(p, d.R) {
		if def, _ := p.Definition(d.R.Definition); status.IsOpen(def, d.R) {
			d.Key(taskKey(tenant), math.MaxInt64-1)
		} else {
			d.Key(taskKey(tenant), d.R.ChangedAt)
		}
	}
}

// taskLink is one of the links that a task has had.
type taskLink struct {
	task.Task
	link     wire.Link
	replaced bool
}

// linksOf returns the links of a task, the present one last. A replacement counts also if its step had no effect.
func (b *Citizens) linksOf(t task.Task, lost []domain.LateStep) (all []taskLink, err error) {
	keys, err := b.keys(b.app.Node.Policy().TenantOf(t.Unit))
	if err != nil {
		return nil, err
	}
	replacements := 0
	if t.Place() >= 0 {
		replacements = len(task.Replacements(t))
	}
	for i, l := range lost {
		listedBefore := slices.ContainsFunc(lost[:i], func(other domain.LateStep) bool { return other.Op == l.Op })
		if l.Step == policy.StepReplaceLink && l.At >= t.Given.At && !listedBefore {
			replacements++
		}
	}
	for n := range replacements + 1 {
		key := seal.Derive(seal.Key(keys.Sign.Seed()), fmt.Sprintf("task %s %d %d", t.Record.ID, t.Given.At, n))
		all = append(all, taskLink{t, wire.Link{Number: wire.ReceiptOf(key[:]).Number, Key: key}, n < replacements})
	}
	return all, nil
}

// taskLinks returns all links that a tenant has had for a matter.
func (b *Citizens) taskLinks(tenant string, r *domain.Record) (all []taskLink, err error) {
	p := b.app.Node.Policy()
	lost, err := b.app.Records.WithoutEffect(r)
	if err != nil || r.Erased {
		return nil, err
	}
	for _, t := range tasksOf(p, r, lost) {
		if p.TenantOf(t.Unit) == tenant {
			links, err := b.linksOf(t, lost)
			if err != nil {
				return nil, err
			}
			all = append(all, links...)
		}
	}
	return all, nil
}

// linkOfTask provides task.Links.
func (b *Citizens) linkOfTask(t task.Task) (task.Link, error) {
	p, tenant := b.app.Node.Policy(), t.Record.Custodian
	at, paired, err := b.pairingOf(tenant)
	if err != nil || !paired || t.Def.ID != records.KindEvent {
		return task.Link{}, err
	}
	b.mu.Lock()
	outdated := b.lines[tenant] != nil && b.lines[tenant].lacksTasks
	b.mu.Unlock()
	switch {
	case t.Private():
		return task.Link{Why: domain.Text{ZH: "限制知悉或保密过的事项不发群，也没有链接，请打电话",
			EN: "A matter that is or was confidential stays out of chats, and has no link. Telephone the unit."}}, nil
	case !task.Answerable(p, t):
		return task.Link{Why: policy.NewerRules}, nil
	case at.address == byStick:
		return task.Link{Why: domain.Text{ZH: "群众窗口靠 U 盘传递，没有链接", EN: "A portal that is served by USB drive has no links."}}, nil
	case outdated:
		return task.Link{Why: domain.Text{ZH: "群众窗口升级后才有链接", EN: "Links need an upgrade of the portal."}}, nil
	}
	link, err := b.TaskLink(t)
	return task.Link{Address: released.Coded[released.Message](link.TaskURL(at.public))}, err
}

// TaskLink returns the present link of a task, whether or not its page is at the portal.
func (b *Citizens) TaskLink(t task.Task) (wire.Link, error) {
	lost, unread := b.app.Records.WithoutEffect(t.Record)
	links, err := b.linksOf(t, lost)
	if err = errors.Join(err, unread); err != nil {
		return wire.Link{}, err
	}
	return links[len(links)-1].link, nil
}

// taskPage returns what a link shows.
func (b *Citizens) taskPage(l taskLink) (portalPage, error) {
	p, r := b.app.Node.Policy(), l.Record
	page := portalPage{link: l.link, answer: wire.Answer{Matter: r.ID.String(), State: wire.StateTaskEnded}}
	if l.Ended || l.replaced || r.Refused || l.Private() {
		if page.until = r.ChangedAt + endedTaskLife.Milliseconds(); l.Ended && !l.replaced && !l.Private() {
			page.answer.Ending = l.Ending
		}
		return page, nil
	}
	brief, err := task.BriefOf(b.app, l.Task)
	page.answer.State, page.answer.Due = wire.StateTask, brief.Due
	page.answer.Task = &wire.Task{Round: l.Work.At, Unit: p.Name(l.Unit), Number: brief.Number.String(), Village: brief.Village.String(),
		What: brief.What.String(), Place: brief.Place.String(), Remark: brief.Remark.String(),
		Redo: l.Redo(), Emergency: records.IsEmergency(r), Paused: r.Suspended}
	for _, e := range l.Answers(p) {
		if reply := task.ActOf(e); reply != "" {
			page.answer.Task.Replies = append(page.answer.Task.Replies, wire.TaskReply{At: records.Happened(e), Reply: reply})
		}
	}
	return page, err
}

// markTasks notes that the pages of a matter have changed. It needs b.mu. A dispatch that loses a conflict leaves no trace on its
// record, so a line remembers the matters that were open.
func (b *Citizens) markTasks(r *domain.Record) (some bool) {
	p := b.app.Node.Policy()
	for tenant, l := range b.lines {
		if !l.openTasks[r.ID] && !slices.Contains(taskTenants(p, r), tenant) {
			continue
		}
		l.tasks[r.ID], some = struct{}{}, true
		if def, known := p.Definition(r.Definition); known && status.IsOpen(def, r) {
			l.openTasks[r.ID] = true
		} else {
			delete(l.openTasks, r.ID)
		}
	}
	return some
}

// eachWithTasks visits every matter of which a tenant's portal may have a task's page.
func (b *Citizens) eachWithTasks(tenant string, visit func(*domain.Record) error) error {
	return b.app.Records.Each(taskKey(tenant), b.now().Add(-endedTaskLife).UnixMilli(), math.MaxInt64, visit)
}

func (b *Citizens) allTasks(tenant string) error {
	return b.eachWithTasks(tenant, func(r *domain.Record) error {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.markTasks(r)
		return nil
	})
}

// tellTasks puts the pages that have changed. The tenant that gave a task ends its page, also after the matter has moved to another.
func (b *Citizens) tellTasks(ctx context.Context, client *wire.Client, tenant string, l *line) error {
	b.mu.Lock()
	changed := slices.Collect(maps.Keys(l.tasks))
	clear(l.tasks)
	b.mu.Unlock()
	for len(changed) > 0 {
		some := changed[:min(len(changed), batch)]
		if err := b.putTasks(ctx, client, tenant, some); err != nil {
			b.mu.Lock()
			defer b.mu.Unlock()
			for _, id := range changed {
				l.tasks[id] = struct{}{}
			}
			return err
		}
		changed = changed[len(some):]
	}
	return nil
}

func (b *Citizens) putTasks(ctx context.Context, client *wire.Client, tenant string, ids []envelope.RecordID) error {
	var pages []wire.Sealed
	for _, id := range ids {
		r, err := b.app.Records.Record(id)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		if pages, err = b.appendTaskPages(pages, tenant, r); err != nil {
			return err
		}
	}
	return client.Answer(ctx, pages)
}

func (b *Citizens) appendTaskPages(pages []wire.Sealed, tenant string, r *domain.Record) ([]wire.Sealed, error) {
	links, err := b.taskLinks(tenant, r)
	for _, l := range links {
		page, unread := b.taskPage(l)
		sealed, unsealed := page.seal(r)
		pages, err = append(pages, sealed), errors.Join(err, unread, unsealed)
	}
	return pages, err
}

// linkFor returns the link with which a message was sent. It returns errNotYet if this box knows no such link.
func (b *Citizens) linkFor(r *domain.Record, a *arrival) (taskLink, error) {
	links, err := b.taskLinks(a.tenant, r)
	if at := slices.IndexFunc(links, func(l taskLink) bool { return l.link.Number == a.Number }); at >= 0 {
		return links[at], nil
	}
	return taskLink{}, cmp.Or(err, errNotYet)
}

func (a *arrival) answer() task.Answer {
	const longestName, longestText = 40, 2000
	return task.Answer{Role: domain.RoleByLink, Round: a.Round, Act: a.Reply, At: a.at, Key: a.key("task"),
		Name: integration.Plain(a.Name, longestName), Text: integration.Plain(a.Text, longestText)}
}

// answerTask enters what somebody sent through a task's link.
func (b *Citizens) answerTask(ctx context.Context, r *domain.Record, a *arrival) error {
	l, err := b.linkFor(r, a)
	if err != nil {
		return err
	}
	in := a.answer()
	if in.Unit = l.Unit; l.replaced || l.Ended {
		in.Round = 0
	}
	if _, err := task.Enter(ctx, b.app, r, in); err != nil {
		return refusedAsNotYet(err)
	}
	for i := range a.Files {
		if in.Act == task.Done { // Pages show such a picture as taken after the work.
			a.Files[i].Name = "after-" + a.Files[i].Name
		}
	}
	return b.attachAs(ctx, in.Caller(""), r.ID, a)
}
