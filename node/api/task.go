package api

// UnitTask is what the desk needs to tell the unit that has a matter, and to hear from it.
type UnitTask struct {
	Unit     string `json:"unit"`
	Message  string `json:"message"` // plain lines for a chat group
	HasLink  bool   `json:"has_link"`
	NoLink   string `json:"no_link,omitempty"`   // why the message has none, although the office has a portal
	CopiedAt int64  `json:"copied_at,omitempty"` // since the dispatch or the redo
	Texted   string `json:"texted,omitempty"`    // in words: what became of the text message
	// Result is what the unit reported as done in an answer that changed nothing, as in an emergency. The desk records it.
	Result string `json:"result,omitempty"`
}
