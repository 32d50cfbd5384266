package succession

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// A vacancy is what somebody left behind as the last holder of a role in a unit.
type vacancy struct {
	posts []domain.Grant
	rows  map[string]view.InboxRow
}

// formerPosts returns the roles that a person no longer fills, each with the time at which it ended.
func (o *office) formerPosts(a *policy.Account) (map[domain.Grant]int64, error) {
	r, err := o.app.Records.Record(a.ID)
	if err != nil || !a.HasLogin() { // No inbox was left behind by a contact.
		return nil, err
	}
	ended := map[domain.Grant]int64{}
	for _, e := range r.Steps {
		texts, _ := e.Was[domain.FieldGrants].([]string)
		for _, g := range policy.GrantsOf(texts) {
			ended[g] = e.At
		}
	}
	for _, g := range a.Grants {
		if ended[g] = r.ChangedAt; a.Active() {
			delete(ended, g)
		}
	}
	return ended, nil
}

// vacatedBy returns the posts that nobody has held since a person left them. Those of a closed unit pass with the unit.
func (o *office) vacatedBy(a *policy.Account) (map[domain.Grant]int64, error) {
	posts, failed := o.formerPosts(a)
	for _, other := range o.p.Accounts {
		if len(posts) == 0 || o.account(other.ID.String()) == nil {
			continue
		}
		theirs, err := o.formerPosts(other)
		failed = errors.Join(failed, err)
		maps.DeleteFunc(posts, func(g domain.Grant, ended int64) bool {
			return other.Active() && other.Holds(g) || theirs[g] > ended || policy.IsClosed(o.p, g.Organisation)
		})
	}
	return posts, failed
}

// vacancyOf reads the inbox of a person's empty posts, and keeps what no colleague has.
func (o *office) vacancyOf(ctx context.Context, a *policy.Account) (out vacancy, err error) {
	posts, err := o.vacatedBy(a)
	if err != nil || len(posts) == 0 {
		return out, err
	}
	out.posts = slices.Collect(maps.Keys(posts))
	former := policy.Caller{Subject: domain.Subject{User: a.ID, Grants: out.posts}}
	out.rows, err = o.readInbox(ctx, former, func(source string) bool { return source == "matters" || source == "rounds" })
	staff, left := o.p.Staff(), slices.Max(slices.Collect(maps.Values(posts)))
	maps.DeleteFunc(out.rows, func(_ string, row view.InboxRow) bool {
		if row.Matter == nil {
			return false
		}
		def, r := row.Matter.Def, row.Matter.Record
		if row.Group == view.GroupApprove {
			return o.p.OthersHold(domain.RoleLeader, a)
		}
		handlers := r.List(domain.FieldAssigned) // A matter that names the person is counted by its place.
		return !slices.Contains(turnGroups, row.Group) || r.CreatedAt > left || slices.Contains(handlers, a.ID.String()) ||
			slices.ContainsFunc(handlers, o.p.Works) ||
			r.Holder != r.Custodian && slices.ContainsFunc(staff[r.Holder], func(s domain.Subject) bool { return o.p.MovesOn(s, def, r) })
	})
	return out, errors.Join(err, o.dropSharedRounds(ctx, former, staff, out.rows))
}

// dropSharedRounds removes the rounds that also stand in the inbox of somebody in one of the leaver's units.
func (o *office) dropSharedRounds(ctx context.Context, former policy.Caller, staff map[string][]domain.Subject,
	rows map[string]view.InboxRow,
) error {
	for _, actor := range former.Actors() {
		for _, unit := range domain.Units(o.p, actor) {
			if len(rows) == 0 || len(staff[unit]) == 0 {
				continue
			}
			colleague := policy.Caller{Subject: staff[unit][0]} // Rounds go by unit, so any of its people has them all.
			colleague.User = former.User
			colleague.Grants = slices.DeleteFunc(slices.Clone(colleague.Grants), func(g domain.Grant) bool {
				return !domain.ActsFor(o.p, colleague.Actor(g), unit)
			})
			shared, err := o.readInbox(ctx, colleague, func(source string) bool { return source == "rounds" })
			if err != nil {
				return err
			}
			for key := range shared {
				delete(rows, key)
			}
		}
	}
	return nil
}

// knownTo returns the rows that a viewer may count.
func (x vacancy) knownTo(v *view.Viewer) []view.InboxRow {
	return slices.DeleteFunc(slices.Collect(maps.Values(x.rows)), func(row view.InboxRow) bool {
		return row.Matter != nil && isSecret(v, row.Matter.Def, row.Matter.Record)
	})
}

func (x vacancy) advice(v *view.Viewer) string {
	var posts []string
	for _, g := range x.posts {
		posts = append(posts, v.Policy.Name(g.Organisation)+" "+v.Label("role", g.Role))
	}
	slices.Sort(posts)
	return health.Say("“%s”岗位已没有人。请安全管理员把这个角色授予接手人；或者把事项改派给别的单位，并调整巡查计划。",
		"Nobody is left as %s. Have the security administrator give somebody the role, or reassign its matters and rounds.",
		strings.Join(posts, v.Say("、", ", "))).In(v.Lang)
}
