package api

// ScreeningInput has the texts that somebody is typing in one form.
type ScreeningInput struct {
	Texts []string `json:"texts" maxItems:"100" maxLength:"8000"`
	// Kind is that of the form's record, if it is known. Some kinds are not screened.
	Kind string `json:"kind,omitempty" maxLength:"100"`
	// New is set if the form registers a matter. Only a new event or petition is held as an accusation.
	New bool `json:"new,omitempty"`
}

// Screening has the questions that a form asks. Unless the write says no, danger rings at the desk and an accusation is held.
type Screening struct {
	Danger     *ScreeningQuestion `json:"danger,omitempty"`
	Accusation *ScreeningQuestion `json:"accusation,omitempty"`
}

// ScreeningQuestion is answered with no by sending its tokens with the write, in the header X-Screening, separated by spaces.
type ScreeningQuestion struct {
	No []string `json:"no"`
	// Accused is set if a text may accuse the caller. Their no does not count for that text.
	Accused bool `json:"accused,omitempty"`
}
