package api

// Conversation is a matter as its page shows it. Whoever holds the matter finds the full value beside each masked one.
type Conversation struct {
	Record
	// Mentionable are the units and people who may read the matter, and whom a message can therefore reach.
	Mentionable []Mentionable `json:"mentionable,omitempty"`
	Phones      []MatterPhone `json:"phones,omitempty"`
	// Earlier lists older matters by the path of the telephone number that they share with this one.
	Earlier map[string][]EarlierMatter `json:"earlier,omitempty"`
}

// Mentionable is a unit or a person.
type Mentionable struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Office   string `json:"office,omitempty"` // of a person
	Pinyin   string `json:"pinyin"`
	Initials string `json:"initials"`
}

// Mentioned is a unit or a person whom a message reached.
type Mentioned struct {
	Name string `json:"name"`
	Read bool   `json:"read,omitempty"`
}

// MatterPhone is a work telephone of somebody who has a part in a matter.
type MatterPhone struct {
	Part  string `json:"part" enum:"handler,helper,reporter,village,desk"`
	Name  string `json:"name"`
	Phone string `json:"phone"`
}

// EarlierMatter is another matter of the same caller.
type EarlierMatter struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	At    int64  `json:"at"`
	State string `json:"state"`
}
