package succession

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// An obstacle says why a place cannot go to somebody. Nil means that it can.
type obstacle = *domain.Text

var (
	keptElsewhere = &domain.Text{ZH: "由别的乡镇或县里办理，请对方更换人员", EN: "Another township or the county has it. Ask them to name somebody else."}
	underOffer    = &domain.Text{ZH: "正在移交外单位，对方退回或撤回后才能换人", EN: "It is on offer to another office, and can move if it comes back."}
	needsMandate  = &domain.Text{ZH: "信访代理须由信访人重新委托", EN: "The petitioner has to appoint another proxy."}
	needsPerson   = &domain.Text{ZH: "请先选一位在职的接手人", EN: "Choose an active successor first."}
	needsRole     = &domain.Text{ZH: "接手人没有相应的角色：请另选一人，或请安全管理员先授予角色",
		EN: "The successor lacks the role. Choose somebody else, or have the security administrator give it."}
	needsPhone  = &domain.Text{ZH: "接手人的账号还没有登记电话", EN: "The successor's account has no telephone number."}
	needsReader = &domain.Text{ZH: "接手人还看不到此件，须由本人或能看此件的上级移交",
		EN: "The successor cannot read it yet. The person, or a superior who reads it, has to hand it over."}
	mustNotKnow = &domain.Text{ZH: "此件限制知悉，不能交给这位接手人", EN: "It is restricted, and this successor may not read it."}
	namesParty  = &domain.Text{ZH: "接手人与当事人同名，应当回避", EN: "The successor has the name of a party."}
	sameShift   = &domain.Text{ZH: "两人在同一班，请另选一人", EN: "Both are on this shift. Choose somebody else."}
	alsoAway    = &domain.Text{ZH: "接手人也不在", EN: "The stand-in is away too."}
	ownRequest  = &domain.Text{ZH: "这是接手人自己的申请，须由另一位领导审批", EN: "It is the successor's own request, so another leader decides."}
	justChanged = &domain.Text{ZH: "刚有人办理过，请再移交一次", EN: "Somebody has just changed it. Hand it over again."}
	notWritten  = &domain.Text{ZH: "没能保存，请再移交一次", EN: "It could not be saved. Hand it over again."}
)

// immovable says why a place can go to nobody. A step on an offered matter would void an acceptance that is on its way.
func (o *office) immovable(w work, at place) obstacle {
	switch {
	case w.Custodian != o.tenant || !o.app.Node.HoldsSeat(w.Custodian):
		return keptElsewhere
	case o.awaitsAcceptance(w):
		return underOffer
	case at.path == fieldProxy:
		return needsMandate
	}
	return nil
}

// awaitsAcceptance reports whether a matter is on offer to somebody who can read it.
func (o *office) awaitsAcceptance(w work) bool {
	return w.Offer != nil && (!domain.Accuses(w.def, w.Record) || o.p.OfferReaches(w.Record, domain.Named(w.def, w.Record)))
}

// able reports whether somebody's roles would let them do the work of a place.
func (o *office) able(w work, at place, who domain.Subject) bool {
	leads := policy.HasRole(who.Grants, domain.RoleLeader)
	switch {
	case !doesCasework(who.Grants):
		return false
	case at.path == fieldLeader || at.path == domain.FieldResponsible:
		return leads
	case w.isShift():
		return o.p.Runs(policy.Caller{Subject: who}, o.tenant)
	case w.isGrid():
		return slices.Contains(who.Grants, domain.Grant{Role: domain.RoleGridMember, Organisation: w.Text("grid")})
	case w.def.Family == domain.FamilyMediation:
		return policy.HasRole(who.Grants, domain.RoleMediator) || policy.HasRole(who.Grants, domain.RoleJusticeOfficer)
	}
	theirs := w.assignedTo(who)
	return slices.ContainsFunc(w.def.Steps, func(step domain.Step) bool {
		return step.Effect == domain.Move && policy.MayTake(o.p, policy.Caller{Subject: who}, w.def, &step, theirs)
	})
}

// assignedTo returns the matter as it would be with somebody as its handler.
func (w work) assignedTo(who domain.Subject) *domain.Record {
	theirs := w.Bare().Clone()
	if _, hasHandlers := w.def.FieldAt(domain.FieldAssigned); hasHandlers {
		theirs.Open[domain.FieldAssigned] = []string{who.User.String()}
	}
	return theirs
}

// replaces reports whether somebody can do what the owner of a place can. A person who is only named has a colleague for a successor.
func (o *office) replaces(w work, at place, who domain.Subject) bool {
	owner := o.account(at.owner)
	if owner == nil || !policy.IsMatter(w.def) || w.def.Family == domain.FamilyMediation {
		return o.able(w, at, who)
	}
	movesOn := func(s domain.Subject) bool { return o.p.MovesOn(s, w.def, w.assignedTo(s)) }
	former := domain.Subject{User: owner.ID, Grants: owner.Grants}
	if at.path == domain.FieldAssigned && who.User.String() != at.holder && movesOn(former) {
		return movesOn(who)
	}
	return o.able(w, at, who) || !o.able(w, at, former) && slices.ContainsFunc(who.Grants, owner.Holds)
}

func (o *office) reads(w work, who domain.Subject) bool {
	return lookup.See(o.p, who, w.def, w.Record).Sight >= domain.SightTeam
}

// barred reports whether a person is accused, or may be because nobody has said who is.
func (o *office) barred(w work, person string) (bool, error) {
	if !domain.Accuses(w.def, w.Record) {
		return false, nil
	}
	accused, err := o.app.Records.AccusedOf(w.Record)
	return len(accused) == 0 || accused.Involves(o.p, w.Record, person), err
}

// hinders says why a place cannot go from one person to another at the word of a third, who may be the first.
// Being named opens a matter, so only somebody who has it or reads it can name a person who does not read it yet.
func (o *office) hinders(w work, at place, from, to, by string) (obstacle, error) {
	next := o.subject(to)
	switch {
	case o.immovable(w, at) != nil:
		return o.immovable(w, at), nil
	case !doesCasework(next.Grants):
		return needsPerson, nil
	case !o.replaces(w, at, next):
		return needsRole, nil
	case w.isShift() && to != at.holder && w.names(at.path, to):
		return sameShift, nil
	case w.isGrid() && o.app.Directory.OfficePhone(next.User) == "":
		return needsPhone, nil
	case !policy.IsMatter(w.def):
		return nil, nil
	}
	if barred, err := o.barred(w, to); barred || err != nil {
		return mustNotKnow, err
	}
	reads, accuses := o.reads(w, next), domain.Accuses(w.def, w.Record)
	vouched := by == from && (at.path == domain.FieldAssigned || !accuses) || o.reads(w, o.subject(by))
	switch {
	case to == at.holder && reads:
		return nil, nil
	case !vouched && (!reads || accuses):
		return needsReader, nil
	case !reads && domain.Restricted(w.def, w.Record) && (at.path != domain.FieldAssigned || !o.isAtItsOffice(w, at, next)):
		return mustNotKnow, nil
	}
	return o.conflict(w, to)
}

// isAtItsOffice reports whether somebody holds the same post as the owner of a place, or works in the unit that has the matter.
func (o *office) isAtItsOffice(w work, at place, who domain.Subject) bool {
	owner := o.account(at.owner)
	return slices.ContainsFunc(who.Grants, func(g domain.Grant) bool {
		return owner != nil && owner.Holds(g) ||
			g.Organisation != w.Custodian && (g.Organisation == w.Holder || g.Organisation == w.Text(domain.FieldCommittee))
	})
}

// conflict keeps a mediator from a case in which they may be a party.
func (o *office) conflict(w work, person string) (obstacle, error) {
	if w.def.Family != domain.FamilyMediation {
		return nil, nil
	}
	fields, err := o.app.Records.Inspect(w.Record).Values(records.PathsOf(w.Record, w.def.Search.Names)...)
	if err != nil {
		return nil, err
	}
	fields[domain.FieldAssigned] = []string{person}
	if len(o.app.Views.For(o.app.Commands.SystemCaller(o.tenant)).Conflicts(w.def, fields)) > 0 {
		return namesParty, nil
	}
	return nil, nil
}

// hasLeft reports whether a person is disabled, or has lost the role or the committee for which they had a place.
func (o *office) hasLeft(w work, at place, a *policy.Account) (bool, error) {
	if !a.Active() {
		return true, nil
	}
	lost, err := o.lostGrants(a)
	if len(lost) == 0 {
		return false, err
	}
	committee := w.Text(domain.FieldCommittee)
	onCommittee := func(g domain.Grant) bool { return g.Organisation == committee }
	return slices.ContainsFunc(lost, onCommittee) && !slices.ContainsFunc(a.Grants, onCommittee) ||
		o.able(w, at, domain.Subject{User: a.ID, Grants: lost}) && !o.able(w, at, domain.Subject{User: a.ID, Grants: a.Grants}), nil
}
