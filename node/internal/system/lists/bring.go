package lists

import (
	"context"
	"errors"
	"reflect"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// CheckMove tries every list of the move, each as if those before it stood already.
func (b *Lists) CheckMove(c policy.Caller) (api.MoveIn, error) {
	end, err := b.moving.begin()
	if err != nil {
		return api.MoveIn{}, err
	}
	defer end()
	if err := b.rehearseMove(); err != nil {
		return api.MoveIn{}, err
	}
	return b.MoveIn(c), nil
}

func (b *Lists) rehearseMove() error {
	var before []*ImportJob
	for _, l := range b.moving.all() {
		if !l.open() {
			continue
		}
		c, err := b.moverFor(l.job.list, before)
		if err == nil {
			err = b.tryList(l, c, before)
		}
		if err != nil {
			return err
		}
		before = append(before, l.job)
	}
	return nil
}

func (l *moving) open() bool {
	l.job.mu.Lock()
	defer l.job.mu.Unlock()
	return l.job.view.State == "mapping" || l.job.view.State == "checked"
}

// tryList tries a list on the ground of others. What is wrong with the table as a whole
// is said beside it.
func (b *Lists) tryList(l *moving, c policy.Caller, before []*ImportJob) error {
	l.job.mu.Lock()
	defer l.job.mu.Unlock()
	if l.job.table == nil { // An erasure has dropped the file meanwhile.
		return nil
	}
	l.job.before = slices.Clone(before)
	err := b.dryRun(c, l.job)
	l.problem = domain.Text{}
	var wrong *errs.InputError
	if errors.As(err, &wrong) {
		l.problem = wrong.Fields[0].Message
		return nil
	}
	return err
}

// moverFor is in whose name a list is tried: of those who brought files one who may
// bring it, else the box's own technician, else whoever will be able to when the
// lists before it stand. Nothing is written.
func (b *Lists) moverFor(l *List, before []*ImportJob) (policy.Caller, error) {
	m := &b.moving
	m.mu.Lock()
	people := slices.Clone(m.people)
	m.mu.Unlock()
	for _, c := range people {
		if l.may(c) {
			return c, nil
		}
	}
	c := b.Matters.Technician()
	if len(people) > 0 {
		c.Lang = people[0].Lang
	}
	if l.may(c) {
		return c, nil
	}
	p, err := b.rulesFor(before)
	if err != nil {
		return c, err
	}
	for _, a := range p.Accounts {
		able := policy.Caller{Subject: domain.Subject{User: a.ID, Grants: a.Grants}, Lang: c.Lang}
		if a.Active() && a.Tenant == b.Ledger.Organisation() && l.may(able) {
			return able, nil
		}
	}
	return c, nil
}

// rulesFor are the rules that hold when the lists before another stand.
func (b *Lists) rulesFor(before []*ImportJob) (*policy.Policy, error) {
	p := b.Ledger.Policy.Load()
	if len(before) == 0 {
		return p, nil
	}
	p = p.Clone()
	for _, earlier := range before {
		earlier.mu.Lock()
		made := earlier.made
		earlier.mu.Unlock()
		for _, r := range made {
			if err := p.Apply(r); err != nil {
				return nil, err
			}
		}
	}
	return p, nil
}

// remember keeps the people and organisations that a row would make, for the lists
// behind it.
func (j *ImportJob) remember(b *Lists, row importRow, r *domain.Record) {
	if row.update != nil || j.list.Def.ID != records.KindAccount && j.list.Def.ID != records.KindOrganisation {
		return
	}
	j.made = append(j.made, r)
	if j.list.Def.ID == records.KindAccount {
		b.Lookup.Names.Store(r.ID, records.Text(row.In.Fields["name"]))
	}
}

func (j *ImportJob) forgetNames(b *Lists) {
	for _, r := range j.made {
		b.Lookup.Names.Delete(r.ID)
	}
	j.made, j.staff = nil, nil
}

// BringMove brings the lists of the move that the callers may, one after the other,
// each whole or not at all. It stops where a list does not stand as it was shown.
// What was brought stays, and the next call goes on behind it.
func (b *Lists) BringMove(callers ...policy.Caller) (api.MoveIn, error) {
	m := &b.moving
	m.mu.Lock()
	if m.running {
		m.mu.Unlock()
		return b.MoveIn(callers[0]), nil // sent again
	}
	m.running, m.problem, m.ended = true, domain.Text{}, make(chan struct{})
	ended, lists := m.ended, slices.Clone(m.lists)
	m.mu.Unlock()
	b.Ledger.Added.Jobs.Go("lists.import", func() {
		defer close(ended)
		m.work.Lock()
		defer m.work.Unlock()
		var problem domain.Text
		if err := b.guarded(func() error { problem = b.bringLists(lists, callers); return nil }); err != nil {
			problem = failedSentence(err)
		}
		if err := b.guarded(b.rehearseMove); err != nil { // what is left, on the new ground
			b.Ledger.Log.Error("the rest of the move could not be tried", "err", err)
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		m.running, m.problem = false, problem
	})
	return b.MoveIn(callers[0]), nil
}

// comesWith reports whether a caller brings the list of a move. Matters come in
// somebody's name, never in the technician's.
func (l *List) comesWith(c policy.Caller) bool {
	technician := slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return g.Role == domain.RoleTechnician })
	return l.may(c) && (!technician || slices.Contains(officeLists, l.id))
}

func (b *Lists) bringLists(lists []*moving, callers []policy.Caller) domain.Text {
	for _, l := range lists {
		at := slices.IndexFunc(callers, l.job.list.comesWith)
		if at < 0 || !l.open() {
			continue
		}
		if problem := b.bringList(l, callers[at]); problem != (domain.Text{}) {
			name := l.job.list.title
			return domain.Text{ZH: name.ZH + "：" + problem.ZH, EN: name.EN + ": " + problem.EN}
		}
	}
	return domain.Text{}
}

// bringList tries a list once more, now on what really stands, and writes it if it is
// what people saw.
func (b *Lists) bringList(l *moving, c policy.Caller) domain.Text {
	j := l.job
	j.mu.Lock()
	shown, right, nothingNew := j.view.Totals, j.view.State == "checked", j.nothingNew
	j.mu.Unlock()
	if nothingNew { // such as a sheet that sums up the others
		return domain.Text{}
	}
	if !l.sure {
		return domain.Text{ZH: "请先确认“" + j.view.File + "”是这种清单", EN: "confirm that " + j.view.File + " is this list"}
	}
	if !right {
		return domain.Text{ZH: "还有问题没有解决，已停在这里", EN: "it is not right yet; the move stopped here"}
	}
	if err := b.tryList(l, c, nil); err != nil {
		b.Ledger.Log.Error("a list of the move could not be tried", "err", err)
		return failedSentence(err)
	}
	j.mu.Lock()
	now, right := j.view.Totals, j.view.State == "checked"
	j.owner = c.User
	j.mu.Unlock()
	switch {
	case !right:
		return domain.Text{ZH: "它用到前面还没有导入的清单，请先由有权的人导入那些清单", EN: "it needs a list before it that was not brought yet, by whoever may"}
	case !sameTotals(*shown, *now):
		return domain.Text{ZH: "总数与核对时不同，请重新核对后再导入", EN: "its totals are not those that were shown; look at them again"}
	}
	if err := b.start(c, j, 0); err != nil {
		return failedSentence(err)
	}
	<-j.ended
	if j.mu.Lock(); j.view.State != records.ImportDone {
		defer j.mu.Unlock()
		return domain.Text{ZH: "没有导入成功，已全部撤销", EN: "it failed, and all of it was undone"}
	}
	j.mu.Unlock()
	return domain.Text{}
}

// sameTotals ignores why rows are left out: one that repeated an earlier list is imported by now.
func sameTotals(a, b api.ImportTotals) bool {
	a.Out, b.Out = nil, nil
	return reflect.DeepEqual(a, b)
}

// WaitMove waits until a running move ends.
func (b *Lists) WaitMove(ctx context.Context) error {
	b.moving.mu.Lock()
	ended := b.moving.ended
	b.moving.mu.Unlock()
	if ended == nil {
		return nil // none ran
	}
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
