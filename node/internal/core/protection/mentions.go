package protection

import (
	"cmp"
	"iter"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/lookup"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// This file says whom a report mentions, and keeps the matter from them.

// EntryMentionLifted names the custom entry by which the desk says that a report is not about some people whom it mentions.
const EntryMentionLifted = "mention_lifted"

// KeyLifted is that entry's list of accounts.
const KeyLifted = "accounts"

// mention is a term in a text that was written at some time.
type mention struct {
	*term
	at           int64
	by           envelope.RecordID // who typed it; a correction does not shut out the clerk who made it
	asRespondent bool
}

// reportMentions is what one version of a report mentions.
type reportMentions struct {
	last     envelope.OpID
	appended int
	found    []mention
}

// mostReports bounds the reports whose mentions are remembered.
const mostReports = 200_000

// mentionsIn returns the mentions in what was reported and added. It decrypts a report once for each change.
func (b *Rules) mentionsIn(staff *staffList, r *domain.Record) ([]mention, error) {
	if r.Erased {
		return nil, nil
	}
	staff.mu.RLock()
	known, isKnown := staff.reports[r.ID]
	staff.mu.RUnlock()
	if isKnown && known.last == r.LastA && known.appended == len(r.Appended) {
		return known.found, nil
	}
	read, complete := reportMentions{last: r.LastA, appended: len(r.Appended)}, true
	for f, e := range reportedValues(r) {
		text, err := b.ledger.Open(r, f)
		if err != nil && !ledger.Unreadable(err) {
			return nil, err
		}
		complete = complete && err == nil // Its key may still come.
		for _, t := range staff.in(text) {
			read.found = append(read.found, mention{t, e.At, e.Actor.User, f.Path == fieldRespondent})
		}
	}
	staff.mu.Lock()
	defer staff.mu.Unlock()
	if len(staff.reports) >= mostReports {
		clear(staff.reports)
	}
	if complete {
		staff.reports[r.ID] = read
	}
	return read.found, nil
}

// reportedValues yields a reporter's words with the entry that brought them. Former values count, since the history shows them.
// A place says where something is, also if it is somebody's house.
func reportedValues(r *domain.Record) iter.Seq2[envelope.SealedField, *domain.Entry] {
	return func(yield func(envelope.SealedField, *domain.Entry) bool) {
		values := r.Sealed
		for i := range r.Steps {
			values = append(slices.Clip(values), r.Steps[i].WasSealed...)
		}
		for _, f := range values {
			if f.Part != seal.Full || f.Path == FieldPlace || f.Path == fieldPoint || !HoldsWords(r, f.Path) || Identifies(r, f.Path) {
				continue
			}
			if !yield(f, cmp.Or(EntryWith(r, f), &r.Steps[0])) {
				return
			}
		}
		for e := range r.Entries {
			for _, f := range e.Written() {
				if f.Part == seal.Full && IsReportedEntry(e) && marks.Of(*e) != marks.Reporter && !yield(f, e) {
					return
				}
			}
		}
	}
}

// text is some mentions together with the matter in which they stand.
type text struct {
	*staffList
	r        *domain.Record
	mentions []mention
}

// speaksOf returns the strongest form in which the text mentions somebody, or nobody. A lifted mention does not count.
func (t text) speaksOf(account envelope.RecordID) (strongest form) {
	for _, m := range t.mentions {
		means := slices.ContainsFunc(m.holders, func(h holder) bool { return t.means(m, h, account) })
		if means && (m.by != account || t.r.CreatedBy == account) && !t.isLifted(m, account.String()) {
			strongest = max(strongest, min(m.form, fullName))
		}
	}
	return strongest
}

func (t text) means(m mention, h holder, account envelope.RecordID) bool {
	if m.form == unitName {
		return m.asRespondent && t.p.Accounts[account] != nil && slices.ContainsFunc(t.p.Accounts[account].Grants, func(g domain.Grant) bool {
			return g.Organisation == h.unit && !t.p.Liaises(g)
		})
	}
	return h.account == account && (m.form != barePost || t.concerns(h.unit))
}

// concerns reports whether a unit's bare posts count: it is the matter's township or village, was sent the matter, or is named in it.
// If the matter has no village, it could be any.
func (t text) concerns(unit string) bool {
	village, level := t.r.Text(domain.FieldVillage), t.p.LevelOf(unit)
	if level == domain.LevelTownship || level == domain.LevelCounty || village == "" && level != domain.LevelStation {
		return true
	}
	isWithin := func(org string) bool { return org != "" && t.p.TenantOf(org) != org && domain.Within(t.p, unit, org) }
	return isWithin(village) || slices.ContainsFunc(recipients(t.r), isWithin) || slices.ContainsFunc(t.mentions, func(m mention) bool {
		return m.form == unitName && slices.ContainsFunc(m.holders, func(h holder) bool { return isWithin(h.unit) })
	})
}

func (t text) isLifted(m mention, account string) bool {
	return slices.ContainsFunc(Lifts(t.r), func(e domain.Entry) bool {
		return e.At >= m.at && e.Actor.User.String() != account && slices.Contains(LiftedBy(e), account)
	})
}

// Lifts returns the entries that lift mentions in a matter. One that lists nobody takes the earlier ones back.
func Lifts(r *domain.Record) (standing []domain.Entry) {
	for i := range r.Appended {
		if r.Appended[i].CustomName() == EntryMentionLifted {
			standing = append(standing, r.Appended[i])
		}
	}
	slices.SortStableFunc(standing, func(a, b domain.Entry) int { return cmp.Compare(a.At, b.At) })
	for i, e := range slices.Backward(standing) {
		if len(LiftedBy(e)) == 0 {
			return standing[i+1:]
		}
	}
	return standing
}

// LiftedBy returns the accounts that such an entry lists.
func LiftedBy(e domain.Entry) []string {
	accounts, _ := e.CustomValues()[KeyLifted].([]string)
	return accounts
}

// namesUnit reports whether a mention is the name of a unit, and the desk has lifted no mention since. A village's name says where.
func (t text) namesUnit(m mention, unit string) bool {
	isPlace := t.p.LevelOf(unit) == domain.LevelVillage || t.p.LevelOf(unit) == domain.LevelGrid
	return m.form == unitName && slices.Contains(m.holders, holder{unit: unit}) && (m.asRespondent || !isPlace) &&
		!slices.ContainsFunc(Lifts(t.r), func(e domain.Entry) bool { return e.At >= m.at })
}

// speaksOfUnit reports whether the text mentions a unit or one of its people, as it would if the matter went there.
func (t text) speaksOfUnit(unit string) bool {
	sent := *t.r
	sent.Holder, t.r = unit, &sent
	return slices.ContainsFunc(t.mentions, func(m mention) bool {
		return t.namesUnit(m, unit) || m.form != unitName && slices.ContainsFunc(m.holders, func(h holder) bool {
			return domain.Within(t.p, h.unit, unit) && t.speaksOf(h.account) != nobody
		})
	})
}

func (b *Rules) reportText(r *domain.Record) (text, error) {
	staff, err := b.currentStaff()
	if err != nil {
		return text{}, err
	}
	mentions, err := b.mentionsIn(staff, r)
	return text{staff, r, mentions}, err
}

// textIn is reportText for other words that stand in a matter, or are about to.
func (b *Rules) textIn(r *domain.Record, words string, at int64) (text, error) {
	staff, err := b.currentStaff()
	if err != nil {
		return text{}, err
	}
	t := text{staffList: staff, r: r}
	for _, found := range staff.in(words) {
		t.mentions = append(t.mentions, mention{term: found, at: at})
	}
	return t, nil
}

// howMentioned returns the strongest form in which a report mentions somebody. One that cannot be read mentions everybody.
// If it mentions all who could be its desk, the centre reads it all the same.
func (b *Rules) howMentioned(r *domain.Record, account envelope.RecordID) form {
	t, err := b.reportText(r)
	if err != nil {
		b.ledger.Log.Error("a matter cannot be checked for whom it mentions", "error", err)
		return fullName
	}
	how := t.speaksOf(account)
	if how != nobody && isCentre(t.p, account, r.Custodian) && !t.leavesDesk(true) {
		return nobody
	}
	return how
}

// mentionsUnitOf reports whether a report mentions somebody's village or station, or a colleague there.
// A shift at the desk must not give them what their unit would not get.
func (b *Rules) mentionsUnitOf(r *domain.Record, account envelope.RecordID) bool {
	t, err := b.reportText(r)
	return err != nil || len(t.mentions) > 0 && slices.ContainsFunc(t.p.Accounts[account].Grants, func(g domain.Grant) bool {
		return t.p.TenantOf(g.Organisation) != g.Organisation && !t.p.Liaises(g) && t.speaksOfUnit(g.Organisation)
	})
}

// leavesDesk reports whether somebody of the centre, or else a leader, is left to read a matter.
func (t text) leavesDesk(orLeader bool) bool {
	def, known := t.p.Definition(t.r.Definition)
	reads := func(id envelope.RecordID) bool {
		if known && domain.Accuses(def, t.r) {
			return policy.Knows(def, t.r, id)
		}
		if t.speaksOf(id) != nobody {
			return false
		}
		// Once a unit has a restricted matter, the desk reads only its summary.
		return !known || !domain.Restricted(def, t.r) ||
			lookup.See(t.p, domain.Subject{User: id, Grants: t.p.Accounts[id].Grants}, def, t.r).Sight == domain.SightTeam
	}
	return slices.ContainsFunc(t.centres[t.r.Custodian], reads) || orLeader && slices.ContainsFunc(t.leaders[t.r.Custodian], reads)
}

// LeavesNoDesk reports whether a new report from outside mentions the whole centre of a tenant, and all its leaders too.
func (b *Rules) LeavesNoDesk(tenant, words string) (bool, error) {
	t, err := b.textIn(&domain.Record{Custodian: tenant}, words, 0)
	return err == nil && len(t.mentions) > 0 && !t.leavesDesk(true), err
}

// MentionedPeople returns the people from whom a mention keeps a matter's report, or one of its entries.
func (b *Rules) MentionedPeople(def *domain.Definition, r *domain.Record) (accounts []string, err error) {
	t, err := b.reportText(r)
	if err != nil {
		return nil, err
	}
	if !IsReport(r) || domain.Accuses(def, r) {
		t.mentions = nil
	}
	for f, e := range staffTexts(r) {
		words, err := b.open(r, f)
		if err != nil {
			return nil, err
		}
		entry, err := b.accusationIn(r, e, words)
		if err != nil {
			return nil, err
		}
		t.mentions = append(slices.Clip(t.mentions), entry.mentions...)
	}
	if len(t.mentions) == 0 {
		return nil, nil
	}
	units := slices.DeleteFunc(Working(r), func(unit string) bool { // Their name alone keeps the contact from them.
		return !slices.ContainsFunc(t.mentions, func(m mention) bool { return t.namesUnit(m, unit) })
	})
	for id := range t.p.Accounts {
		worksThere := func(unit string) bool { return t.p.WorksAt(id.String(), unit) }
		if id != r.CreatedBy && (t.speaksOf(id) != nobody || slices.ContainsFunc(units, worksThere)) {
			accounts = append(accounts, id.String())
		}
	}
	slices.Sort(accounts)
	return accounts, nil
}

// MayAccuse returns a test of whether some words could be about somebody. It decides who reads an accusation, so it is wider than
// a mention: every bare post counts, and so does the name of a person's unit or village. An error gives nobody access.
func (b *Rules) MayAccuse(words string) func(account string) bool {
	t, err := b.textIn(nil, words, 0)
	if err != nil {
		b.ledger.Log.Error("the staff list cannot be read", "error", err)
		return func(string) bool { return true }
	}
	return t.mayAccuse
}

// ReportMayAccuse is MayAccuse for the words of a matter.
func (b *Rules) ReportMayAccuse(r *domain.Record) (func(account string) bool, error) {
	t, err := b.reportText(r)
	return t.mayAccuse, err
}

func (t text) mayAccuse(account string) bool {
	id, err := envelope.ParseRecordID(account)
	if err != nil || t.p.Accounts[id] == nil {
		return true
	}
	return slices.ContainsFunc(t.mentions, func(m mention) bool {
		return slices.ContainsFunc(m.holders, func(h holder) bool {
			return h.account == id || m.form == unitName && t.p.WorksAt(account, h.unit)
		})
	})
}
