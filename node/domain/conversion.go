package domain

// CarriedPeople says how the caller and the other people of a matter enter a group of the matter that it is converted to.
type CarriedPeople struct {
	Group  string            `yaml:"group" json:"group,omitempty"`
	Caller map[string]string `yaml:"caller" json:"caller,omitempty"` // codes that the caller's item gets
	Others map[string]string `yaml:"others" json:"others,omitempty"` // the same for the others, who stay behind without it
}

// Outcome is the step that the box takes on a converted matter once the new matter has reached one of some states.
type Outcome struct {
	States []string          `yaml:"states" json:"states,omitempty"`
	Step   string            `yaml:"step" json:"step,omitempty"`
	Values map[string]string `yaml:"values" json:"values,omitempty"`
	// Text is the result, or the note of a step that takes no result. A word in braces is a field of the new matter.
	Text string `yaml:"text" json:"text,omitempty"`
}

// Converts reports whether the step opens a matter that takes the place of its own.
func (s *Step) Converts() bool { return s.Opens != nil && len(s.Opens.Outcomes) > 0 }

// StateConverted is the state in which a matter waits for the outcome of the one that took its place.
const StateConverted = "referred"
