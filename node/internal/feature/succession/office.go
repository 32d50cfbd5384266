package succession

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// office is one tenant's staff at one moment.
type office struct {
	*service
	p        *policy.Policy
	tenant   string
	now      int64
	absences []absence
}

func (s *service) officeOf(tenant string) (*office, error) {
	o := &office{service: s, p: s.app.Node.Policy(), tenant: tenant}
	o.now, _ = s.app.Node.Now()
	rows, err := s.away.Scan(tenant, "")
	o.absences = make([]absence, len(rows))
	for i, row := range rows {
		err = errors.Join(err, json.Unmarshal(row.Value, &o.absences[i]))
	}
	return o, err
}

// account returns nil for anything but one of the tenant's people.
func (o *office) account(person string) *policy.Account {
	id, err := envelope.ParseRecordID(person)
	if a := o.p.Accounts[id]; err == nil && a != nil && a.Tenant == o.tenant && a.Username != records.BreakGlassUser {
		return a
	}
	return nil
}

// subject has no grants if the person cannot sign in.
func (o *office) subject(person string) domain.Subject {
	if a := o.account(person); a != nil && a.Active() {
		return domain.Subject{User: a.ID, Grants: a.Grants}
	}
	return domain.Subject{}
}

func doesCasework(grants []domain.Grant) bool {
	return slices.ContainsFunc(grants, func(g domain.Grant) bool { return slices.Contains(route.Matters.Who, g.Role) })
}

// lostGrants returns the roles that a person once had.
func (o *office) lostGrants(a *policy.Account) (lost []domain.Grant, err error) {
	r, err := o.app.Records.Record(a.ID)
	if err != nil {
		return nil, err
	}
	for _, e := range r.Steps {
		texts, _ := e.Was[domain.FieldGrants].([]string)
		lost = append(lost, slices.DeleteFunc(policy.GrantsOf(texts), a.Holds)...)
	}
	return lost, nil
}

// oversees reports whether a caller is a person's superior. Where no other leader is left, the desk is everybody's.
func (o *office) oversees(c policy.Caller, a *policy.Account) bool {
	only := func(role, within string) bool {
		return !slices.ContainsFunc(a.Grants, func(g domain.Grant) bool { return g.Role != role || !domain.Within(o.p, g.Organisation, within) })
	}
	return c.User != a.ID && slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		if o.p.TenantOf(g.Organisation) != o.tenant {
			return false
		}
		switch g.Role {
		case domain.RoleJusticeOfficer:
			return only(domain.RoleMediator, o.tenant)
		case domain.RoleVillageCadre:
			return only(domain.RoleGridMember, g.Organisation)
		case domain.RoleDutyOfficer, domain.RoleCountyOfficer:
			return !o.p.OthersHold(domain.RoleLeader, a) && !(a.Active() && policy.HasRole(a.Grants, domain.RoleLeader))
		}
		return g.Role == domain.RoleLeader
	})
}

func (o *office) mayHandOver(c policy.Caller, a *policy.Account) bool {
	return c.User == a.ID || o.oversees(c, a) || policy.HasRole(c.Grants, domain.RoleSecurityAdmin)
}

// unfinished reads a record as work. It has no places if it is over.
func (o *office) unfinished(id envelope.RecordID) (work, error) {
	r, err := o.app.Records.Record(id)
	if err != nil {
		return work{}, err
	}
	def, known := o.p.Definition(r.Definition)
	switch {
	case !known || r.Erased || r.Merged() || def.ID == records.KindShift && (r.State != "on" && r.State != "planned" || r.Int("end") <= o.now):
	case status.IsOpen(def, r):
		return workOf(def, r), nil
	case domain.Accuses(def, r.Bare()):
		return o.endedAccusation(def, r)
	}
	return work{Record: r, def: def}, nil
}

// endedAccusation keeps the places of an accusation's readers while another record of its complaint is open, because they read that too.
// A place that is lent stays until it has come back.
func (o *office) endedAccusation(def *domain.Definition, r *domain.Record) (work, error) {
	others, err := o.app.Records.Relatives(r)
	w, goesOn := workOf(def, r), slices.ContainsFunc(others, o.isOpen)
	w.places = slices.DeleteFunc(w.places, func(at place) bool { return !goesOn && !at.lent() || at.path != domain.FieldAssigned })
	return w, err
}

func (o *office) isOpen(r *domain.Record) bool {
	def, known := o.p.Definition(r.Definition)
	return known && status.IsOpen(def, r)
}

// allWork returns the tenant's open matters, shifts and grids that name anybody, and the ended accusations behind its open matters.
// When somebody returns it reads all accusations, because no open matter leads to a lent one whose complaint has ended.
func (o *office) allWork(somebodyReturns bool) (all []work, err error) {
	var indexes [][]byte
	if somebodyReturns {
		indexes = append(indexes, records.KeyOf("g", o.tenant))
	}
	for _, kind := range append(o.p.MatterKinds(), records.KindShift, kindGridTeam) {
		indexes = append(indexes, records.KeyOf("o", o.tenant, kind))
	}
	return o.workIn(indexes...)
}

// workIn returns the work that some indexes list, and the tenant's ended accusations that belong to it.
func (o *office) workIn(indexes ...[]byte) (all []work, err error) {
	var ids []envelope.RecordID
	for _, index := range indexes {
		hits, err := o.app.Records.Index(index)
		if err != nil {
			return nil, err
		}
		for _, hit := range hits {
			ids = append(ids, hit.ID)
		}
	}
	read := map[envelope.RecordID]bool{}
	for i := 0; i < len(ids); i++ {
		if read[ids[i]] {
			continue
		}
		read[ids[i]] = true
		w, err := o.unfinished(ids[i])
		if err != nil {
			return nil, err
		}
		if len(w.places) > 0 {
			all = append(all, w)
		}
		if !domain.ProtectionOf(w.Record).Accuses || !o.isOpen(w.Record) {
			continue
		}
		others, err := o.app.Records.Relatives(w.Record)
		if err != nil {
			return nil, err
		}
		for _, r := range others {
			if r.Custodian == o.tenant && !o.isOpen(r) {
				ids = append(ids, r.ID)
			}
		}
	}
	return all, nil
}

// pass writes the difference between two states of a piece of work. A grid gets the telephone of its next member.
func (o *office) pass(ctx context.Context, by policy.Caller, w, next work, said marks.Succession) error {
	c := w.changeTo(next, said)
	if w.isGrid() && len(c.open) > 0 {
		phone, err := o.gridPhone(w, said)
		if err != nil {
			return err
		}
		c.sealed = map[string]any{fieldPhone: phone}
	}
	_, err := o.restate(ctx, by, w.Record, c)
	return err
}

// gridPhone gives somebody who comes back the number that the register had for them.
func (o *office) gridPhone(w work, said marks.Succession) (string, error) {
	for _, e := range slices.Backward(w.Steps) {
		left, _ := marks.SuccessionOf(e)
		if was := records.FullValue(e.WasSealed, fieldPhone); was != nil && left.From == said.To && said.Mark == marks.HandedBack {
			return o.app.Records.Entry(w.Record).Field(*was)
		}
	}
	return o.app.Directory.OfficePhone(o.subject(said.To).User), nil
}
