package succession

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// suspectsLife is how long the inbox may miss work that is newly given to somebody who has left.
const suspectsLife = time.Minute

// suspects remembers which records and posts were unattended, since the inbox is read far too often to look at all of them.
type suspects struct {
	sync.Mutex
	office  *office
	records []envelope.RecordID
	leavers []*policy.Account // those who left a vacancy with work
}

// unattended returns the people who are named on a record and will not do it: they have left, or are away without a stand-in for it.
func (o *office) unattended(w work) (people []string, err error) {
	for _, at := range w.places {
		a := o.account(at.holder)
		if a == nil || o.awaitsAcceptance(w) || w.Custodian != o.tenant || slices.Contains(people, at.holder) {
			continue
		}
		if a.InService() && !a.HasLogin() && !policy.IsMatter(w.def) { // A contact may stand on the roster or in a register.
			continue
		}
		left, err := o.hasLeft(w, at, a)
		_, why, unread := o.standIn(w, at, w.dayOf(o.today()))
		if err = errors.Join(err, unread); err != nil {
			return nil, err
		}
		if left || why != nil && why != needsMandate && !at.lent() && !w.isGrid() {
			people = append(people, at.holder)
		}
	}
	return people, nil
}

func (s *suspects) of(ctx context.Context, o *office) ([]envelope.RecordID, []*policy.Account, error) {
	s.Lock()
	defer s.Unlock()
	if last := s.office; last != nil && last.p == o.p && last.tenant == o.tenant && slices.Equal(last.absences, o.absences) &&
		last.now <= o.now && o.now < last.now+suspectsLife.Milliseconds() {
		return s.records, s.leavers, nil
	}
	all, failed := o.allWork(false)
	var ids []envelope.RecordID
	for _, w := range all {
		people, err := o.unattended(w)
		if failed = errors.Join(failed, err); len(people) > 0 {
			ids = append(ids, w.ID)
		}
	}
	var leavers []*policy.Account
	for id, a := range o.p.Accounts {
		if o.account(id.String()) == nil {
			continue
		}
		vacant, err := o.vacancyOf(ctx, a)
		if failed = errors.Join(failed, err); len(vacant.rows) > 0 {
			leavers = append(leavers, a)
		}
	}
	if failed == nil {
		s.office, s.records, s.leavers = o, ids, leavers
	}
	return ids, leavers, failed
}

// leaverRows gives a superior one row for each person whose work is unattended. Its choice opens the dialog.
// The row has no deadline, so it is pinned to stand before the approvals that have one.
func (s *service) leaverRows(ctx context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	o, err := s.officeOf(v.Policy.TenantOfCaller(v.Caller))
	if err != nil {
		return nil, err
	}
	ids, leavers, failed := s.suspects.of(ctx, o)
	counts := map[string]int{}
	for _, id := range ids {
		w, err := o.unfinished(id)
		if err != nil {
			return nil, err
		}
		people, err := o.unattended(w)
		failed = errors.Join(failed, err)
		for _, person := range people {
			if o.oversees(v.Caller, o.account(person)) && !isSecret(v, w.def, w.Record) {
				counts[person]++
			}
		}
	}
	advice := map[string]string{}
	for _, a := range leavers {
		if !o.oversees(v.Caller, a) {
			continue
		}
		vacant, err := o.vacancyOf(ctx, a)
		failed = errors.Join(failed, err)
		if n := len(vacant.knownTo(v)); n > 0 {
			counts[a.ID.String()] += n
			advice[a.ID.String()] = v.Say("，请补人或改派", ". Fill the post or reassign it.")
		}
	}
	for _, person := range slices.Sorted(maps.Keys(counts)) {
		why := v.Say("岗位已变动", "Changed post")
		if !o.account(person).InService() {
			why = v.Say("账号已停用", "Account disabled")
		} else if !o.account(person).HasLogin() {
			why = v.Say("未开通账号", "Has no login")
		} else if slices.ContainsFunc(o.absences, func(a absence) bool { return a.Person == person && a.Last >= o.today() }) {
			why = v.Say("外出", "Away")
		}
		title := health.Say("%s的 %d 项工作无人接手", "Work of %s that nobody has taken: %d", s.app.Directory.AccountName(person), counts[person])
		rows = append(rows, view.InboxRow{Key: "succession/" + person, Group: view.GroupApprove, Stamp: fmt.Sprint(counts[person]),
			Title: title.In(v.Lang) + advice[person], Progress: why, Choice: person, Pinned: true,
			Action: view.InboxAction{Title: v.Say("移交给…", "Hand over to…")}})
	}
	return rows, failed
}

// absenceRows tells both people of an absence about it.
func (s *service) absenceRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	o, err := s.officeOf(v.Policy.TenantOfCaller(v.Caller))
	me, name := v.Caller.User.String(), s.app.Directory.AccountName
	for _, a := range o.absences {
		if a.Last < o.today() || a.Person != me && a.StandIn != me {
			continue
		}
		row := view.InboxRow{Key: "absence/" + a.key(), Group: view.GroupOther, Stamp: a.Last, Progress: a.First[5:] + " – " + a.Last[5:]}
		if a.Person == me {
			row.Key, row.Choice = "succession/"+a.key(), me
			row.Title = v.Say("您外出期间由"+name(a.StandIn)+"接替", name(a.StandIn)+" stands in for you")
		} else {
			row.Title, row.Page = v.Say(name(a.Person)+"外出期间由您接替", "You stand in for "+name(a.Person)), "records?view=mine"
		}
		rows = append(rows, row)
	}
	return rows, err
}
