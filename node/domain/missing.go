package domain

import (
	"maps"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Missing lists what stands between a record and a step: required values
// and conditions not met, after the operation's values are set. op is nil
// when nothing was entered yet.
func Missing(def *Definition, step *Step, r *Record, op *envelope.Operation) []Failed {
	probe := probeOf(def, step, r, op)
	var failed []Failed
	need := func(key string, title Text) {
		if !hasUnder(probe, key) {
			failed = append(failed, missingAt(key, title))
		}
	}
	for _, s := range step.Fields {
		if field, ok := topField(def, s.Key); ok && s.Required {
			need(s.Key, field.Title)
		}
	}
	if step.Effect == Create || step.Effect == Amend {
		for _, f := range def.Fields {
			if f.Required {
				need(f.Key, f.Title)
			}
		}
	}
	failed = append(failed, unsaid(step, op)...)
	failed = append(failed, lacking(def, probe, op)...)
	failed = append(failed, CheckAll(step.Needs, probe)...)
	if gate, ok := def.Gate(step.Gate); ok {
		failed = append(failed, CheckAll(gate.Rules, probe)...)
	}
	return failed
}

// unsaid lists what a step asks for beside the record's own fields.
func unsaid(step *Step, op *envelope.Operation) (failed []Failed) {
	if op == nil {
		return nil
	}
	for i := range step.Inputs {
		if in := &step.Inputs[i]; in.Required && !given(op, "_"+in.Key) {
			failed = append(failed, missingAt(in.Key, in.Title))
		}
	}
	if step.Note == "required" && !given(op, InNote) {
		failed = append(failed, missingAt("note", Text{ZH: "说明", EN: "a note"}))
	}
	return failed
}

func missingAt(path string, title Text) Failed {
	message := Text{ZH: "请填写" + reworded(title), EN: "Fill in " + title.EN + "."}
	return Failed{Path: path, Condition: Condition{Present: path, Message: message}}
}

// lacking lists the required values that an operation leaves empty in the
// items of groups and the documents that it touches.
func lacking(def *Definition, r *Record, op *envelope.Operation) (failed []Failed) {
	if op == nil {
		return nil
	}
	paths := sortedPaths(op.Open)
	for _, f := range op.Sealed {
		paths = append(paths, f.Path)
	}
	touched := map[string]bool{}
	for _, path := range paths {
		fields, item := def.itemFields(strings.Split(path, "/"))
		if touched[item] || !hasUnder(r, item) {
			continue
		}
		touched[item] = true
		for _, f := range fields {
			if at := item + "/" + f.Key; f.Required && !hasUnder(r, at) {
				failed = append(failed, missingAt(at, f.Title))
			}
		}
	}
	return failed
}

func topField(def *Definition, key string) (*Field, bool) {
	for i := range def.Fields {
		if def.Fields[i].Key == key {
			return &def.Fields[i], true
		}
	}
	return nil, false
}

// probeOf is the record with the operation's values and the step's own
// constants. Only what they touch is copied: pages ask this of every step.
func probeOf(def *Definition, step *Step, r *Record, op *envelope.Operation) *Record {
	probe := r
	if op != nil {
		probe = r.Clone()
		var entry Entry
		setFields(probe, op, &entry)
	}
	for _, f := range step.Fields {
		if f.Value == "" {
			continue
		}
		if probe == r {
			shallow := *r
			shallow.Open = maps.Clone(r.Open)
			probe = &shallow
		}
		probe.Open = put(probe.Open, f.Key, f.constant(def))
	}
	return probe
}
