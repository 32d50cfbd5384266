package api

// Citizen says what the person who brought a matter was promised, and how they can be reached.
type Citizen struct {
	Promises []Promise `json:"promises"`           // none until they have a receipt
	Reads    bool      `json:"reads,omitempty"`    // they read the result, or the reason of a rejection
	Unasked  bool      `json:"unasked,omitempty"`  // their receipt came with the registration, so they may not have taken it down
	MayText  bool      `json:"may_text,omitempty"` // there is a gateway for text messages, and the matter has their mobile number
	Texted   string    `json:"texted,omitempty"`   // in words: what became of the text message about the last answer
}

// Promise is one of the two fixed times on a receipt.
type Promise struct {
	What string `json:"what" enum:"answer,done"`
	By   int64  `json:"by"`            // Unix ms
	Met  int64  `json:"met,omitempty"` // when it happened, in time or not
}
