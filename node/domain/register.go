package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// A register is a list that matters choose from: experts, shelters, teams. An
// entry has nobody's turn and counts in no figure of matters. Its kind says by
// itself who reads one (Readers); who may change one reads it whole.

// IsShared reports whether an entry is read in the whole county.
func IsShared(def *Definition, r *Record) bool {
	return def.Family == FamilyRegister && slices.Contains(def.Shared, r.State)
}

// ChangesEntry reports whether a step changes an entry of a shared register without saying who may take it where.
// Such a step is for the township that keeps the entry, although the whole county reads it.
func ChangesEntry(def *Definition, step *Step) bool {
	return len(def.Shared) > 0 && len(step.Where) == 0 && step.Class == envelope.ClassA
}

// sightOfEntry is SightOf for an entry of a register.
func sightOfEntry(role string, def *Definition, r *Record, t tie) Sight {
	switch {
	case !slices.Contains(businessRoles, role):
		return SightNone
	case !t.home && IsShared(def, r) && (keeps(def, role) || slices.Contains(def.Readers, role)):
		return SightText
	case !t.home:
		return SightNone
	case keeps(def, role):
		return SightTeam
	case slices.Contains(def.Readers, role):
		return SightText
	}
	return SightNone
}

// keeps reports whether a role enters or changes entries.
func keeps(def *Definition, role string) bool {
	return slices.ContainsFunc(def.Steps, func(s Step) bool {
		return (s.Effect == Create || s.Effect == Amend) && slices.Contains(s.Roles, role)
	})
}

// entryTerms is by what the filter of an index knows who reads an entry.
func entryTerms(def *Definition, r *Record) (out []string) {
	if def.Family != FamilyRegister {
		return nil
	}
	for _, role := range businessRoles {
		term := ""
		switch {
		case keeps(def, role):
			term = termKeeper
		case slices.Contains(def.Readers, role):
			term = termReader
		default:
			continue
		}
		out = append(out, term+role)
		if IsShared(def, r) {
			out = append(out, termShared+role)
		}
	}
	return out
}

// entryClauses are those of the filter for somebody who asks in a role.
func entryClauses(t Tree, g Grant, at Sight) Scope {
	if !slices.Contains(businessRoles, g.Role) {
		return nil
	}
	who := []string{termKeeper + g.Role}
	family := []string{termFamily + string(FamilyRegister)}
	var out Scope
	if at <= SightText {
		who = append(who, termReader+g.Role)
		out = Scope{{family, {termShared + g.Role}}}
	}
	if custodian := CustodianOf(t, g.Organisation); custodian != "" {
		out = append(out, [][]string{family, {termCustodian + custodian}, who})
	}
	return out
}
