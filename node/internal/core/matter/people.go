package matter

import (
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// ownRights are the steps that nobody takes on their own account, so that
// the security administrator cannot widen or keep their own rights.
var ownRights = []string{"grant", "lock", "unlock", "disable", "enable", "set_password"}

// emergencySteps are what people may do to the break-glass account: its
// codes and its name belong to the emergency sheet.
var emergencySteps = []string{"disable", "enable", "note"}

// guardAccount holds the separation of duties whatever way a step comes:
// nobody changes their own rights, only a sole administrator's account has two
// administrators or one beside casework, each of the three always has somebody.
func (t *Turn) guardAccount(d *Draft, r *domain.Record) error {
	p, machine := t.Policy(), policy.IsMachine(d.Caller.Subject)
	old := p.Accounts[d.Record]
	switch {
	case machine:
	case d.Step.ID == "set_password":
		return errs.ErrForbidden // the box hashes; a hash from outside is a password that nobody checked
	case d.Record == d.Caller.User && slices.Contains(ownRights, d.Step.ID):
		return errs.ErrForbidden
	case old != nil && old.Username == records.BreakGlassUser && !slices.Contains(emergencySteps, d.Step.ID):
		return errs.ErrForbidden
	}
	var wrong errs.InputError
	if name, given := d.Values.Open["username"].(string); given {
		guardUsername(p, &wrong, d, name)
	}
	if texts, given := d.Values.Open["grants"].([]string); given {
		grants := policy.GrantsOf(texts)
		p.CheckGrants(&wrong, grants)
		if len(grants) != len(texts) {
			wrong.Add("grants", "bad_grant", "角色授权应写成 角色@单位代码", "A grant is written as role@organisation.")
		}
		if !machine {
			guardScope(p, &wrong, d.Caller, grants)
		}
	} else if r == nil || d.Step.ID == "grant" {
		wrong.Add("grants", "required", "请至少给一个角色，最多 16 个", "Give one to sixteen roles.")
	}
	guardLast(p, &wrong, d, old)
	return wrong.OrNil()
}

// guardUsername: a name is one person's, and the emergency sheet's is nobody's.
func guardUsername(p *policy.Policy, wrong *errs.InputError, d *Draft, name string) {
	policy.CheckUsername(wrong, "username", name)
	tenant := p.TenantOfCaller(d.Caller)
	if acc := p.Accounts[d.Record]; acc != nil {
		tenant = acc.Tenant
	}
	holder, taken := p.Holder(tenant, name)
	if taken && holder != d.Record || name == records.BreakGlassUser && !policy.IsMachine(d.Caller.Subject) {
		wrong.Add("username", "taken", "用户名已有人使用，请换一个", "The user name is taken. Choose another.")
	}
}

// guardScope: an administrator gives rights inside their own organisation, and cannot join duties that are separate.
func guardScope(p *policy.Policy, wrong *errs.InputError, c policy.Caller, grants []domain.Grant) {
	if domain.IsSoleAdmin(grants) && !domain.IsSoleAdmin(c.Grants) {
		wrong.Add("grants", "roles_exclude", "三个管理员角色已经分开，不能再合给一人",
			"The administrators' duties are separate, and cannot be given to one person again.")
	}
	for _, g := range grants {
		covered := slices.ContainsFunc(c.Grants, func(own domain.Grant) bool {
			return own.Role == domain.RoleSecurityAdmin && domain.Within(p, g.Organisation, own.Organisation)
		})
		if !covered {
			wrong.Add("grants", "outside", "只能授予本单位范围内的角色", "Rights can only be given inside your own organisation.")
			return
		}
	}
}

// guardLast keeps at least one active holder of each administrator's role.
func guardLast(p *policy.Policy, wrong *errs.InputError, d *Draft, old *policy.Account) {
	if old == nil || !old.Active() {
		return
	}
	var kept []domain.Grant
	switch d.Step.ID {
	case "grant":
		texts, _ := d.Values.Open["grants"].([]string)
		kept = policy.GrantsOf(texts)
	case "disable", "lock": // none is kept
	default:
		return
	}
	for _, role := range domain.AdminRoles() {
		if policy.HasRole(old.Grants, role) && !policy.HasRole(kept, role) && !p.OthersHold(role, old) {
			wrong.Add(
				"grants",
				"last_admin",
				"这是最后一名"+p.Box.Embedded.Label("role", role).ZH+"，请先另设一名",
				"This is the last holder of an administrator's role. Name another one first.",
			)
		}
	}
}

// guardOrganisation keeps the tree a tree: codes are unique and stay, a
// parent exists and does not lie below its own child.
func (t *Turn) guardOrganisation(d *Draft, r *domain.Record) error {
	var wrong errs.InputError
	p := t.Policy()
	own := ""
	if r != nil {
		own = r.Text("code")
	}
	if code, given := d.Values.Open["code"].(string); given {
		if other, known := p.ByCode[code]; own != "" && code != own || known && other.Record != d.Record {
			wrong.Add("code", "taken", "机构代码不能修改，也不能重复", "A code is unique and cannot be changed.")
			return &wrong
		}
		own = code
	}
	parent, _ := d.Values.Open["parent"].(string)
	if fixed, ok := d.Open["parent"].(string); ok {
		parent = fixed
	}
	if _, known := p.ByCode[parent]; parent != "" && !known && (d.Open[domain.InImport] == nil || !p.CodeTaken(parent)) {
		wrong.Add("parent", "unknown_organisation", "没有这个上级单位，请先新建上级", "There is no such parent. Make the parent first.")
	}
	for depth := 0; parent != ""; depth++ {
		if parent == own || depth == policy.MaxTree {
			wrong.Add(
				"parent",
				"circle",
				"上级单位不能是本单位或其下级，层级最多 "+strconv.Itoa(policy.MaxTree)+" 级",
				"The parent cannot be the organisation itself or one below it, nor too deep.",
			)
			break
		}
		next, ok := p.ByCode[parent]
		if !ok {
			break
		}
		parent = next.Parent
	}
	return wrong.OrNil()
}

func ReportAlarm(r *domain.Record, e *domain.Entry) Alarm {
	return Alarm{Reason: records.ReasonReported, Level: 1, Record: r.ID, Round: ledger.OpRound(e.Op), Target: r.Custodian}
}

// reportAlarms are those that a response may have raised with whom it was
// reported to.
func reportAlarms(def *domain.Definition, r *domain.Record) (all []Alarm) {
	if !domain.IsResponse(def) {
		return nil
	}
	for _, e := range records.AllEntries(r) {
		if e.Step == domain.StepReport || e.Effect == domain.CopyTo {
			all = append(all, ReportAlarm(r, &e))
		}
	}
	return all
}

// toldBy: who ticks off a task of another house's response tells that house so.
func (b *Matters) toldBy(c policy.Caller, id envelope.RecordID, step string) string {
	r, err := b.Ledger.Record(id)
	if err != nil || step != domain.StepFinish {
		return step
	}
	p := b.Ledger.Policy.Load()
	def, ok := p.Definition(r.Definition)
	if !ok || !domain.IsResponse(def) || p.HomeOf(c, b.Ledger.Organisation()) == r.Custodian {
		return step
	}
	return domain.StepToldDone
}

// mayHelp reports whether an office can be asked for help: one of another tenant where
// that has a box in the county.
func (b *Matters) mayHelp(p *policy.Policy, to, custodian string) bool {
	return domain.Within(p, to, custodian) || slices.Contains(p.MemberTenants(), p.TenantOf(to))
}

// guardHelp says why an office of another tenant cannot be asked for help.
func (b *Matters) guardHelp(p *policy.Policy, d *Draft, r *domain.Record) error {
	targets, _ := d.Values.Open[domain.InTargets].([]string)
	var wrong errs.InputError
	for _, to := range targets {
		if d.Step.Effect == domain.AskAssist && !b.mayHelp(p, to, r.Custodian) {
			wrong.Add("targets", "other_house", p.Name(to)+"不归本单位管，不能请求协办；要让对方知道请用“抄告”，要让对方办理请用“移交”",
				p.Name(to)+" is no part of this organisation and cannot be asked to help. Copy the matter to them, or hand it over.")
		}
	}
	return wrong.OrNil()
}

// MayBeSecondPerson reports whether an account may be the second person though it may not
// take the step: of an accusation whoever knows of it and every leader, and the
// audit administrator where no leader is left. Never whom the matter concerns.
func (b *Matters) MayBeSecondPerson(
	p *policy.Policy,
	id envelope.RecordID,
	def *domain.Definition,
	r *domain.Record,
	asked envelope.RecordID,
) (bool, error) {
	acc := p.Accounts[id]
	if acc == nil || !acc.Active() || id == asked || !b.Ledger.HoldsSeat(r.Custodian) {
		return false, nil
	}
	may := domain.Accuses(def, r) && (policy.Knows(def, r, id) || p.Leads(id, def, r))
	if !may && acc.Holds(domain.Grant{Role: domain.RoleAuditAdmin, Organisation: r.Custodian}) {
		another, err := b.anotherLeads(p, def, r, asked)
		if may = !another; err != nil {
			return false, err
		}
	}
	if !may {
		return false, nil
	}
	concerned, err := b.concerned(r, id)
	return !concerned, err
}

// anotherLeads reports whether a leader beside the one who asked can decide.
func (b *Matters) anotherLeads(p *policy.Policy, def *domain.Definition, r *domain.Record, asked envelope.RecordID) (bool, error) {
	for id := range p.Accounts {
		if id == asked || !p.Leads(id, def, r) {
			continue
		}
		if concerned, err := b.concerned(r, id); err != nil || !concerned {
			return err == nil, err
		}
	}
	return false, nil
}
