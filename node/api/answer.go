package api

// ActionAnswer declares the one text of a step that outsiders read. It is sent as StepInput.Answer.
type ActionAnswer struct {
	Title string `json:"title"` // names the readers
	Hint  string `json:"hint"`  // says when and how the text leaves
	Text  string `json:"text"`  // the proposal
	// From is the key of a field, or "note". The proposal is then Text followed by what the form has there.
	From     string `json:"from,omitempty"`
	Required bool   `json:"required,omitempty"` // An empty text is refused.
	// Alone is set if the text has to be read for this very matter, and not in a form for several.
	Alone bool `json:"alone,omitempty"`
}

// EntryAnswer is the text that a step gave to outsiders, or to the desk for its check.
type EntryAnswer struct {
	Title string `json:"title"`
	Text  string `json:"text"`
}
