package domain

// LevelEraseMerged is the rules level from which a merged record is erased as it is. It stays merged, so no figure changes.
const LevelEraseMerged = 5

// ErasingAgreed is the relation of the step that records the second person's consent to an erasure.
const ErasingAgreed = "erase_agreed"

// ServesErasure reports whether a step with these inputs erases its record, or is the box's record of a witness's consent.
func ServesErasure(step *Step, open map[string]any) bool {
	return step.Effect == Erase || step.Effect == Restate && open[InRelation] == ErasingAgreed
}

func (f *folding) erasesMerged() bool {
	return f.op.Level >= LevelEraseMerged && ServesErasure(f.step, f.op.Open)
}
