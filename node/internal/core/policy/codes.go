package policy

import (
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

const (
	maxCode       = 24
	villageDigits = 12 // of a national division code
)

// IsLoose reports whether another tenant could give a unit the same code.
// That is any code that begins neither with the tenant's own nor with the national code of a village.
func IsLoose(tenant, level, code string) bool {
	national := len(code) >= villageDigits && code[0] != '0' && Digits(code[:villageDigits])
	return code != "" && level != domain.LevelCounty && level != domain.LevelTownship && !national && !strings.HasPrefix(code, tenant)
}

// Qualified returns the code that a tenant's loose code has in a county. It is derived, so no table of former codes is needed.
func Qualified(tenant, code string) string {
	if qualified := tenant + "_" + code; len(qualified) <= maxCode {
		return qualified
	}
	return MakeCode(tenant, code)
}

// MakeCode returns a code for a unit of a tenant. The same seed gives the same code.
func MakeCode(tenant, seed string) string {
	sum := sha256.Sum256([]byte(seed))
	return tenant + "-" + base32.StdEncoding.EncodeToString(sum[:5])
}

// NewCode returns the code under which a tenant's new unit is stored if somebody gives one.
func NewCode(p *Policy, tenant, level, given string) string {
	if p.Box.Tenant == "" || !IsLoose(tenant, level, given) || p.TenantOf(given) == tenant {
		return given
	}
	return Qualified(tenant, given)
}

// Resolve returns the code of the unit that somebody of a tenant means. They may still use the loose code that they once gave it.
func Resolve(p *Policy, tenant, code string) string {
	if !IsLoose(tenant, "", code) || p.TenantOf(code) == tenant {
		return code
	}
	if o := p.ByCode[Qualified(tenant, code)]; o != nil {
		return o.Code
	}
	return code
}

// UnitMeant is Resolve for the tenant of a caller.
func (p *Policy) UnitMeant(c Caller, code string) string {
	return Resolve(p, p.TenantOfCaller(c), code)
}

// AccusedIn reads whom a record accuses. That text is encrypted, so it keeps the codes that units had when it was written.
func AccusedIn(p *Policy, r *domain.Record, text string) []string {
	accused := domain.AccusedIn(text)
	for i, of := range accused {
		accused[i] = Resolve(p, p.TenantOf(r.Reporter), of)
	}
	return accused
}

// noteLoose keeps the list of loose codes in step with the tree. The unit is nil if the code has left it.
func (p *Policy) noteLoose(code string, unit *Organisation) {
	at, listed := slices.BinarySearch(p.loose, code)
	switch loose := unit != nil && IsLoose(unit.custodian, unit.Level, code); {
	case loose && !listed:
		p.loose = slices.Insert(slices.Clone(p.loose), at, code)
	case listed && !loose:
		p.loose = slices.Delete(slices.Clone(p.loose), at, at+1)
	}
}

// codeClaim says that a tenant has given somebody a role at a loose code.
type codeClaim struct{ tenant, code string }

func (p *Policy) noteClaims(a *Account) {
	for _, g := range a.Grants {
		if claim := (codeClaim{a.Tenant, g.Organisation}); IsLoose(a.Tenant, "", g.Organisation) && !slices.Contains(p.claims, claim) {
			p.claims = append(slices.Clip(p.claims), claim)
		}
	}
}

// BarredFrom returns the tenants whose records a role at a unit must not open, because they use one of its codes for another unit.
// Only stored units have such codes, since a new code names its tenant.
func (p *Policy) BarredFrom(user envelope.RecordID, g domain.Grant) (tenants []string) {
	if len(p.loose) == 0 {
		return nil
	}
	owner := p.TenantOf(g.Organisation)
	if owner == g.Organisation {
		return nil
	}
	for _, code := range p.loose {
		if !domain.Within(p, code, g.Organisation) && !domain.Within(p, g.Organisation, code) {
			continue
		}
		if acc := p.Accounts[user]; p.Members != nil && acc != nil && acc.Tenant != owner {
			return slices.DeleteFunc(append(p.MemberTenants(), owner), func(tenant string) bool { return tenant == acc.Tenant })
		}
		for _, tenant := range p.MemberTenants() {
			if tenant != owner && (p.ByCode[Qualified(tenant, code)] != nil || slices.Contains(p.claims, codeClaim{tenant, code})) {
				tenants = append(tenants, tenant)
			}
		}
	}
	return tenants
}

// LooseUnits returns the records of a tenant's units with loose codes: those in the tree, and those that another tenant's displace.
func LooseUnits(p *Policy, tenant string) (standing, displaced []envelope.RecordID) {
	for _, code := range p.loose {
		for _, o := range p.rivals[code] {
			switch {
			case o.custodian != tenant:
			case p.ByCode[code].custodian != tenant:
				displaced = append(displaced, o.Record)
			default:
				standing = append(standing, o.Record)
			}
		}
	}
	return standing, displaced
}
