package api

// Ask declares an input of an action. Its value is sent as inputs[key].
type Ask struct {
	Key      string   `json:"key"`
	Title    AskTitle `json:"title"`
	Type     string   `json:"type" enum:"code,codes,org,orgs,record,text,int,time"`
	Required bool     `json:"required,omitempty"`
	Value    any      `json:"value,omitempty"` // the proposed value
	// Hidden inputs are not put to the person. They keep Value unless a choice of another input sets them.
	Hidden bool `json:"hidden,omitempty"`

	// The valid values are in Choices, or else behind listStepChoices if Lookup is set, or else in a table of the catalogue.
	Choices []AskChoice `json:"choices,omitempty"`
	Lookup  bool        `json:"lookup,omitempty"`
	Table   string      `json:"table,omitempty"`
}

// AskTitle labels an input in both languages, as the title of a field does.
type AskTitle struct {
	ZH string `json:"zh"`
	EN string `json:"en"`
}

// AskChoice is a valid value of an input.
type AskChoice struct {
	Value any    `json:"value"`
	Title string `json:"title"`
	// With holds the other inputs that this choice sets. Two choices may differ only in these.
	With map[string]any `json:"with,omitempty"`
}

// AskChoices are the values of an input that has too many for the page of a record.
type AskChoices struct {
	Choices []AskChoice `json:"choices"`
	More    bool        `json:"more"` // Further records exist, which can be named by their numbers.
}
