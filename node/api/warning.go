package api

// Warning is the current state of an official warning or a gauge, in words that anybody may read. Times are in Unix milliseconds.
type Warning struct {
	ID     string `json:"id"`
	Event  string `json:"event,omitempty"`  // the newest event about it
	Colour string `json:"colour,omitempty"` // red, orange, yellow, blue or plain; empty once it has ended
	Quiet  bool   `json:"quiet,omitempty"`  // it wakes nobody, like heat and fog
	Title  string `json:"title"`
	Text   string `json:"text"`
	Plan   string `json:"plan,omitempty"`
	At     int64  `json:"at"`              // when these words arrived
	Ends   int64  `json:"ends,omitempty"`  // the end that its issuer named
	Until  int64  `json:"until,omitempty"` // when it is no longer shown unless its issuer is heard again
}
