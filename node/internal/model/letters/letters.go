// Package letters derives the letters of petitions and mediation cases from their histories.
//
// A letter is any paper that was signed or issued. Letters are not stored. Each follows from the step that issued it, so it cannot
// exist before its facts and changes only with a corrected date. That holds for every version of a kind.
package letters

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// LetterType describes one of the letters of a kind.
type LetterType struct {
	Paper    string // its id in addresses
	Template string
	Title    domain.Text
	// Served is true if it goes to the petitioner.
	Served bool

	step     string // the step that issues it
	dated    string // the field that holds its date; without one it bears the day of the step
	imported string // the field with which an imported petition has it too
}

var letterTypes = map[string][]LetterType{records.KindPetition: petitionLetters, records.KindMediation: mediationLetters}

// Letter is a letter that was issued.
type Letter struct {
	LetterType
	ID     string // Paper, followed by a number from 0 if there are several of its type
	N      int    // its number from 1 among several of its type, else 0
	Newest bool   // of its type
	Entry  domain.Entry
	// Record is the matter as it stood when the letter was issued. Its number is the one that the letter bears.
	Record *domain.Record
	Organ  string
	Day    string // YYYY-MM-DD
	// Corrected is when the date that it bears was last corrected, or 0.
	Corrected int64

	ServedOn, ServedHow string
	Revoked             bool // It is an opinion that a reviewing organ has set aside.
	unlisted            bool // The matter's version of its kind cannot record its service.

	Edition  *Edition    // of a document in a dossier
	Standing domain.Text // among the editions of that document
}

// IsLetter reports whether the id of a paper names a letter that only a step can issue, whether or not it has.
func IsLetter(def *domain.Definition, id string) bool {
	paper, _, _ := strings.Cut(id, ".")
	return slices.ContainsFunc(letterTypes[def.ID], func(t LetterType) bool { return t.Paper == paper })
}

// Issues reports whether a step issues a letter.
func Issues(def *domain.Definition, step string) bool {
	return slices.ContainsFunc(letterTypes[def.ID], func(t LetterType) bool { return t.step == step })
}

// Of returns the letters of a matter in the order in which they were issued.
func Of(p *policy.Policy, def *domain.Definition, r *domain.Record) []Letter {
	if r.Erased {
		return nil
	}
	h := history{policy: p, def: def, record: r, steps: records.StandingSteps(r)}
	switch def.ID {
	case records.KindPetition:
		return h.ofPetition()
	case records.KindMediation:
		return h.ofMediation()
	}
	return nil
}

// history is what letters are read from.
type history struct {
	policy *policy.Policy
	def    *domain.Definition
	record *domain.Record
	steps  []domain.Entry // those that were not taken back
}

// letter returns the letter that an entry issued about the matter as it stood after one of its steps.
func (h history) letter(t LetterType, e domain.Entry, stood int) Letter {
	then := recordAfter(h.record, h.steps, stood)
	then.Custodian = h.policy.TenantOf(h.record.AuthorOf(e).Organisation)
	registers := func(later domain.Entry) bool { return later.Effect == domain.Move && later.Inputs["number"] != nil }
	if h.numberAfter(stood) == "" && slices.ContainsFunc(h.steps[stood+1:], registers) {
		then.Number = ""
	}
	then.Holder = cmp.Or(then.Holder, then.Custodian)
	day := time.UnixMilli(records.Happened(e)).In(records.Local).Format(time.DateOnly)
	return Letter{LetterType: t, ID: t.Paper, Entry: e, Record: then, Organ: policy.AsOf(h.policy, e).Organ(then.Custodian),
		Day: cmp.Or(then.Text(t.dated), day)}
}

// numberLetters gives letters of the same type addresses of their own.
func numberLetters(letters []Letter) {
	total, seen := map[string]int{}, map[string]int{}
	for _, l := range letters {
		total[l.Paper]++
	}
	for i := range letters {
		l := &letters[i]
		seen[l.Paper]++
		if l.Newest = seen[l.Paper] == total[l.Paper]; total[l.Paper] > 1 {
			l.N, l.ID = seen[l.Paper], l.Paper+"."+strconv.Itoa(seen[l.Paper]-1)
		}
	}
}
