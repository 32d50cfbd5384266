package api

// Wording is a proposal for StepInput.Wording. No unit reads it before it is sent with a step.
type Wording struct {
	// Text may be sent as it is. It is empty if there are Concerns.
	Text string `json:"text"`
	// Draft is the proposal if there are Concerns. A form sends it only after an edit or an explicit yes.
	Draft string `json:"draft,omitempty"`
	// Concerns say what in the Draft may tell who reported, or whom it is about.
	Concerns []string `json:"concerns,omitempty"`
	Hint     string   `json:"hint"`
	Missing  bool     `json:"missing,omitempty"` // The report, or something that was added, has not been worded yet.
	Steps    []string `json:"steps"`             // that take a wording
	// Contact is set if those steps take StepInput.Contact, except for the units in NoContact, which the report mentions.
	Contact   bool     `json:"contact,omitempty"`
	NoContact []string `json:"no_contact,omitempty"`
}

// WordingInput is a report that is still being typed.
type WordingInput struct {
	Kind   string         `json:"kind" required:"true" maxLength:"64"`
	Fields map[string]any `json:"fields" required:"true"`
}
