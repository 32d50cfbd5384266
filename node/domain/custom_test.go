package domain_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// custom returns a custom entry with open values and texts under their keys.
func (k *walker) custom(name string, by envelope.Actor, values open, texts ...string) *envelope.Operation {
	inputs := open{domain.InCustomName: name}
	for key, value := range values {
		inputs[domain.CustomPath(key)] = value
	}
	var sealed []string
	for _, key := range texts {
		sealed = append(sealed, domain.CustomPath(key))
	}
	op := k.op("note", by, inputs, sealed...)
	op.Step = domain.StepCustomEntry
	return op
}

func TestCustomEntriesCommute(t *testing.T) {
	w := newWorld(t)
	k := newEvent(t, w).do("accept", duty, nil).do("dispatch", duty, open{"_to": station})
	others := []*envelope.Operation{k.op("note", officer, nil, "_note"), k.op("recall", upper, open{"_to": county}, "_note")}
	without := fold(t, w, k.r, others)
	reservedKeys := rapid.SampledFrom([]string{"quote", "relation", "record", "targets", "entries", "start", "clocks", "to", "number"})
	values := rapid.OneOf(rapid.Int64().AsAny(), rapid.Bool().AsAny(), rapid.Just[any](domain.OpText(others[0].ID())))
	rapid.Check(t, func(rt *rapid.T) {
		ops := slices.Clone(others)
		for range rapid.IntRange(1, 5).Draw(rt, "entries") {
			name := rapid.StringMatching(`[a-z][a-z_.]{0,20}`).Draw(rt, "name")
			by := rapid.SampledFrom([]envelope.Actor{duty, leader, officer, actor(domain.RoleBox, town)}).Draw(rt, "author")
			ops = append(ops, k.custom(name, by, rapid.MapOf(reservedKeys, values).Draw(rt, "values"), "note"))
		}
		r := fold(rt, w, k.r, rapid.Permutation(ops).Draw(rt, "order"))
		if !bytes.Equal(marshal(t, r), marshal(t, fold(rt, w, k.r, ops))) {
			rt.Fatalf("another order gives another record")
		}
		if len(r.Appended) != len(ops)-1 || r.Quotes(others[0].ID()) {
			rt.Fatalf("%d of %d operations are appended, or a key was read as an input", len(r.Appended), len(ops))
		}
		r.Appended = slices.DeleteFunc(r.Appended, func(e domain.Entry) bool { return e.CustomName() != "" })
		r.ChangedAt = without.ChangedAt
		if !bytes.Equal(marshal(t, r), marshal(t, without)) {
			rt.Fatalf("an entry changed more than the timeline")
		}
	})
}

func TestACustomEntryFitsEveryVersionAndState(t *testing.T) {
	w := newWorld(t)
	k := newEvent(t, w)
	box, tried := actor(domain.RoleBox, town), 0
	for ref, def := range w.definitions {
		if _, has := def.StepOrCustom(domain.StepCustomEntry); !has {
			continue
		}
		for _, state := range def.States {
			r, op := k.r.Clone(), k.custom("later.feature", box, open{"count": int64(3)}, "said")
			r.Definition, r.State, op.Definition = ref, state.ID, ref
			after, v := domain.Fold(r, op, w)
			if v.Code != envelope.Applied {
				t.Fatalf("%s@%d in %s: %v", ref.ID, ref.Version, state.ID, v)
			}
			if e := after.Appended[0]; e.CustomName() != "later.feature" || !maps.Equal(e.CustomValues(), open{"count": int64(3)}) {
				t.Fatalf("%s@%d in %s: %+v", ref.ID, ref.Version, state.ID, e)
			}
			tried++
		}
	}
	if tried < 100 {
		t.Errorf("only %d states were tried", tried)
	}
}

func TestACustomEntryNeedsItsLevelAuthorityAndShape(t *testing.T) {
	k := newEvent(t, newWorld(t))
	early := k.custom("visit", duty, nil)
	early.Level = domain.LevelCustomEntries - 1
	k.verdict(envelope.Invalid, domain.ReasonStep, early)
	k.verdict(envelope.Unauthorised, domain.ReasonPermission, k.custom("visit", actor(domain.RoleLeader, otherTown), nil))
	k.verdict(envelope.Invalid, domain.ReasonMissing, k.custom("", duty, nil))
	k.verdict(envelope.Invalid, domain.ReasonField, k.custom("visit", duty, open{"said": "twice"}, "said"))
	for _, path := range []string{domain.InRelation, domain.InQuote, domain.InTargets, "urgency"} {
		op := k.custom("visit", duty, nil)
		op.Open[path] = "normal"
		k.verdict(envelope.Invalid, domain.ReasonField, op)
	}
	withNote := k.op("note", duty, open{domain.InCustomName: "visit"}, domain.InNote)
	withNote.Step = domain.StepCustomEntry
	k.verdict(envelope.Invalid, domain.ReasonField, withNote)
	k.verdict(envelope.Invalid, domain.ReasonField, k.op("note", duty, open{domain.CustomPath("count"): int64(1)}, domain.InNote))

	most := open{}
	for n := range domain.MaxCustomKeys {
		most[fmt.Sprint("key", n)] = true
	}
	k.verdict(envelope.Invalid, domain.ReasonTooMany, k.custom("visit", duty, most, "one_more"))
	k.folds(k.custom("visit", duty, most), envelope.Applied, "")
}

func TestACustomEntryFollowsAHandoverOrIsLate(t *testing.T) {
	w := newWorld(t)
	k := newEvent(t, w)
	boxes := apart(w)
	unseen := k.custom("visit", leader, nil, "said")
	k.folds(from(k.op("recall", upper, open{"_to": county}, "_note"), boxes[county]), envelope.Applied, "")
	k.folds(from(unseen, boxes[town]), envelope.Applied, "")

	early, late := k.custom("visit", leader, nil, "said"), k.custom("visit", leader, open{"count": int64(2)}, "said")
	early.Level = domain.LevelCustomEntries - 1
	k.folds(from(early, boxes[town]), envelope.Invalid, domain.ReasonStep)
	k.folds(from(late, boxes[town]), envelope.Late, domain.ReasonPermission)

	step, _ := domain.AdoptStep(w.definitions[k.r.Definition])
	given := open{domain.InQuote: domain.OpText(late.ID()), domain.InStep: late.Step, domain.InStart: late.At}
	maps.Copy(given, late.Open)
	k.folds(from(k.op(step.ID, upper, given, domain.CustomPath("said")), boxes[county]), envelope.Applied, "")
	if e := k.r.Steps[len(k.r.Steps)-1]; e.CustomName() != "visit" || k.r.AuthorOf(e) != leader || len(k.r.OpenLate()) > 0 {
		t.Errorf("the adopted entry is %+v", e)
	}
}
