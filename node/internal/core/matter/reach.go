package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A matter goes to people, not to names on a list. What nobody at an office could
// open is not sent there; where nobody attends it may go, and whoever
// sends it is told to telephone.

// staffTest is Policy.Staffed, or the same over an index where many offices are tried.
type staffTest func(family domain.Family, target string, pass func(domain.Subject) bool) bool

// guardReach refuses to send a matter to people none of whom could read it, or
// go on with it.
func (t *Turn) guardReach(by envelope.Actor, before, after *domain.Record, staffed staffTest) error {
	p, after := t.Policy(), after.Bare() // Inherited readers follow the matter to where it is sent.
	def, known := p.Definition(after.Definition)
	if !known || before == nil || by.User.IsZero() || domain.Accuses(def, after) || after.Erased ||
		def.Family == domain.FamilyNotice {
		return nil // see guardAccused; a notice is for everybody
	}
	had := records.Addressees(before)
	var wrong errs.InputError
	for _, a := range records.Addressees(after) {
		able := func(s domain.Subject) bool { return p.GoesOn(s, def, after, a.Next) }
		there := func(s domain.Subject) bool { return p.Attends(s.User) || s.User.String() == a.Target }
		if slices.Contains(had, a) || staffed(def.Family, a.Target, able) || !staffed(def.Family, a.Target, there) {
			continue
		}
		name := t.Matters.Lookup.TargetName(p, a.Target)
		if a.Next == "" {
			wrong.Add(a.Path, "nobody_reads", name+"没有人能看到“"+def.Title.ZH+"”，请换一个单位或人员",
				"Nobody there could read this kind of matter. Choose another office or person.")
			continue
		}
		wrong.Add(a.Path, "nobody_works", name+"没有人能办理这一步的“"+def.Title.ZH+"”，请换一个单位",
			"Nobody there could go on with this matter. Choose another office.")
	}
	return wrong.OrNil()
}

// guardElsewhere says what to do instead where a matter is sent to an office of
// another tenant, which cannot work on it as long as it is not theirs.
func (t *Turn) guardElsewhere(d *Draft, r *domain.Record, wrong *errs.InputError) {
	p, own := t.Policy(), r.Custodian
	refuse := func(path, to string) {
		wrong.Add(path, "another_house", p.Name(to)+"不归"+p.Name(own)+"办理，请用“移交”，对方接收后办理；只需对方知道的，用“抄告”",
			"This office does not work on your organisation's matters. Hand it over instead, or copy it to them if they only have to know.")
	}
	if to, given := d.Values.Open[domain.InTo].(string); given && d.Step.Holder == domain.HolderTo &&
		(!domain.Within(p, to, own) || p.Apart(to, own)) {
		refuse("to", to)
	}
	targets, _ := d.Values.Open[domain.InTargets].([]string)
	for _, to := range targets {
		if d.Step.Effect == domain.AskAssist && !t.Matters.mayHelp(p, to, own) {
			refuse("targets", to)
		}
	}
}
