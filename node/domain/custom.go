package domain

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// A custom entry is a line of the timeline whose name and values a feature chooses. The fold appends it without knowing the name,
// so a new sort of entry needs no rules level.

// LevelCustomEntries is the rules level from which custom entries are written.
const LevelCustomEntries = 6

const (
	// StepCustomEntry belongs to the engine, so every version of every kind has it. No kind's own step can have a dot in its id.
	StepCustomEntry = "engine.custom_entry"
	// CustomEntry is its effect.
	CustomEntry Effect = "custom_entry"
	// InCustomName is the input that names the entry. The name is an identifier of the envelope.
	InCustomName = "_custom.name"
	// MaxCustomKeys bounds the keys of one entry. The envelope bounds each value.
	MaxCustomKeys = 32

	// customPrefix keeps a feature's keys apart from all other inputs, none of which has a slash.
	customPrefix = "_custom/"
)

var customStep = Step{
	ID: StepCustomEntry, Title: Text{ZH: "其他记录", EN: "Other entry"}, Effect: CustomEntry, Class: envelope.ClassB,
	From: []string{"*"}, Roles: append(slices.Clone(businessRoles), RoleBox), Level: LevelCustomEntries,
}

// StepOrCustom finds a step of the kind, or the built-in StepCustomEntry.
func (d *Definition) StepOrCustom(id string) (*Step, bool) {
	if id == StepCustomEntry && !slices.Contains(guardedFamilies, d.Family) {
		return &customStep, true
	}
	return d.Step(id)
}

// CustomPath returns the path at which an operation holds the value of a custom entry's key.
func CustomPath(key string) string { return customPrefix + key }

// CustomKey is the inverse of CustomPath. isCustom is false for any other path.
func CustomKey(path string) (key string, isCustom bool) { return strings.CutPrefix(path, customPrefix) }

// CustomName returns the name of a custom entry, or "" for any other entry.
func (e *Entry) CustomName() string {
	if e.Effect != CustomEntry {
		return ""
	}
	name, _ := e.Inputs[InCustomName[1:]].(string)
	return name
}

// CustomValues returns the open values of a custom entry by their keys. Its texts are in Sealed, under CustomPath.
func (e *Entry) CustomValues() map[string]any {
	values := map[string]any{}
	for name, value := range e.Inputs {
		if key, isCustom := CustomKey("_" + name); isCustom {
			values[key] = value
		}
	}
	return values
}

// checkCustomInputs admits a name and a bounded number of keys, each with an open value or a text. It refuses the other inputs,
// since readers of the timeline give them a meaning on any entry.
func (f *folding) checkCustomInputs() *envelope.Verdict {
	if envelope.CheckIdentifier(input(f.op, InCustomName)) != nil {
		return verdict(envelope.Invalid, ReasonMissing)
	}
	adopts := f.quote != nil
	keys := map[string]bool{}
	for path := range f.op.Open {
		_, isCustom := CustomKey(path)
		switch {
		case isCustom:
			keys[path] = true
		case path == InCustomName, path == InShift && ShiftOf(f.op) != "":
		case adopts && (path == InQuote || path == InStep || path == InStart):
		default:
			return verdict(envelope.Invalid, ReasonField)
		}
	}
	for _, s := range f.op.Sealed {
		_, isCustom := CustomKey(s.Path)
		_, alsoOpen := f.op.Open[s.Path]
		switch {
		case isCustom && !alsoOpen:
			keys[s.Path] = true
		case adopts && s.Path == InNote:
		default:
			return verdict(envelope.Invalid, ReasonField)
		}
	}
	if len(keys) > MaxCustomKeys {
		return verdict(envelope.Invalid, ReasonTooMany)
	}
	return nil
}
