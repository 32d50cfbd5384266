package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// A note or file that landed on the wrong record is withdrawn. The fold moves its text out of Entry.Sealed and its file out of
// Record.Files, so no reader has to know of withdrawals. Nothing is destroyed.

// LevelWithdraw is the rules level from which entries are withdrawn.
const LevelWithdraw = 5

const (
	// StepWithdrawEntry belongs to the engine, so every version of every kind has it.
	StepWithdrawEntry = "withdraw_entry"
	// WithdrawEntry is its effect.
	WithdrawEntry Effect = "withdraw_entry"
	// InEntries is its input: the entries, as OpText writes their operations.
	InEntries = "_entries"
)

var withdrawStep = Step{
	ID: StepWithdrawEntry, Title: Text{ZH: "撤回留言或附件", EN: "Withdraw a note or file"}, Effect: WithdrawEntry, Class: envelope.ClassB,
	From: []string{"*"}, Roles: append(slices.Clone(businessRoles), RoleBox), Note: "required",
	Inputs: []Field{{Key: "entries", Title: Text{ZH: "撤回的内容", EN: "What is withdrawn"}, Type: TypeLabels, Required: true, Max: 100}},
}

// StepOrWithdrawal finds a step of the kind, the built-in StepWithdrawEntry, or StepCustomEntry.
func (d *Definition) StepOrWithdrawal(id string) (*Step, bool) {
	if step, own := d.StepOrCustom(id); own || id != StepWithdrawEntry || slices.Contains(guardedFamilies, d.Family) {
		return step, own
	}
	return &withdrawStep, true
}

// messageSteps are the steps whose note is only a message. The note of any other step may be part of a decision or a letter.
var messageSteps = []string{"note", "instruct", "urge", "feedback", "told_more", "signal"}

// Withdrawable reports whether an entry is a message or a file that still stands.
// A file that stands for a paper of the dossier stays, and so does a note with a mark, which records a decision.
func (e *Entry) Withdrawable() bool {
	isFile := e.Effect == Attach && e.Inputs["document"] == nil
	isMessage := slices.Contains(messageSteps, e.Step) && e.Inputs["relation"] == nil && slices.ContainsFunc(e.Sealed, e.isWithdrawnText)
	return !e.Withdrawn && (isFile || isMessage)
}

// isWithdrawnText is false for a step's text for outsiders, since that has been sent. It is stored where a file has its name.
func (e *Entry) isWithdrawnText(s envelope.SealedField) bool {
	return s.Path == InNote || s.Path == InName && e.Effect == Attach
}

// Written returns an entry's sealed values including the withdrawn ones. It is for what must outlast a withdrawal,
// such as whom a text accuses, and never for showing them.
func (e *Entry) Written() []envelope.SealedField {
	if len(e.Hidden) == 0 {
		return e.Sealed
	}
	return slices.Concat(e.Sealed, e.Hidden)
}

// StoredFiles returns the files that boxes keep for a record, including the withdrawn ones. Readers take Files.
func (r *Record) StoredFiles() []File {
	if len(r.WithdrawnFiles) == 0 {
		return r.Files
	}
	return slices.Concat(r.Files, r.WithdrawnFiles)
}

// Entries yields the entries of both parts of the timeline. Only the fold may change them.
func (r *Record) Entries(yield func(*Entry) bool) {
	for _, entries := range [][]Entry{r.Steps, r.Appended} {
		for i := range entries {
			if !yield(&entries[i]) {
				return
			}
		}
	}
}

// withdrawsOwn lets authors withdraw even if they lost the matter while their box was cut off.
func (f *folding) withdrawsOwn(r *Record) bool {
	if f.step.Effect != WithdrawEntry || f.op.Actor.User.IsZero() {
		return false
	}
	for e := range r.Entries {
		if r.AuthorOf(*e).User == f.op.Actor.User && slices.Contains(inputList(f.op, InEntries), OpText(e.Op)) {
			return true
		}
	}
	return false
}

// applyWithdrawals hides what the record's withdrawals name. It runs after every step and refuses nothing, so a withdrawal
// commutes with the entry that it names and with a second withdrawal. The box acts on copies that it has made.
func (r *Record) applyWithdrawals() {
	for i := range r.Appended {
		withdrawal := &r.Appended[i]
		if withdrawal.Effect != WithdrawEntry {
			continue
		}
		by := withdrawal.Actor
		named, _ := withdrawal.Inputs["entries"].([]string)
		for e := range r.Entries {
			if e.Withdrawable() && slices.Contains(named, OpText(e.Op)) &&
				(by.Role == RoleLeader || by.Role == RoleBox || by.User == r.AuthorOf(*e).User) {
				r.hide(e)
			}
		}
	}
}

func (r *Record) hide(e *Entry) {
	hideIn := func(sealed []envelope.SealedField) (left []envelope.SealedField) {
		for _, s := range sealed {
			if e.isWithdrawnText(s) {
				e.Hidden = append(e.Hidden, s)
			} else {
				left = append(left, s)
			}
		}
		return left
	}
	e.Withdrawn, e.Sealed = true, hideIn(e.Sealed)
	for i := range r.Late {
		if late := &r.Late[i]; late.Decided == e.Op { // It was adopted, and the late step has the same words.
			late.Sealed = hideIn(late.Sealed)
		}
	}
	if at := slices.IndexFunc(r.Files, func(f File) bool { return f.Op == e.Op }); at >= 0 {
		if to, found := slices.BinarySearchFunc(r.WithdrawnFiles, r.Files[at], compareFiles); !found {
			r.WithdrawnFiles = slices.Insert(r.WithdrawnFiles, to, r.Files[at])
		}
		r.Files = slices.Delete(r.Files, at, at+1)
	}
}
