package api

// Portal says what the reader of a record can do with it at the public portal. A tenant without a portal has none.
type Portal struct {
	HasReceipt  bool   `json:"has_receipt,omitempty"`  // its own, or that of the matter which it was split or converted from
	MayGive     bool   `json:"may_give,omitempty"`     // the reader may give a receipt, which replaces any earlier one
	MayAnnounce bool   `json:"may_announce,omitempty"` // the event is of a kind that the public may want to follow
	Texted      string `json:"texted,omitempty"`       // in words: what became of the text message with the receipt's link

	// Slip is the receipt that came with the registration. Only whoever registered the matter gets it, and only for an hour.
	Slip      *PortalSlip      `json:"slip,omitempty"`
	Questions []PortalQuestion `json:"questions,omitempty"`
}

// PortalSlip is a receipt to read out or print.
type PortalSlip struct {
	Number string   `json:"number"`
	Words  string   `json:"words"`
	Public string   `json:"public"`         // the portal's address
	Link   string   `json:"link,omitempty"` // opens the receipt without typing
	QR     []string `json:"qr"`             // of the link, or else of the page that asks for number and words
}

// PortalQuestion is a question that a notable has not answered yet.
type PortalQuestion struct {
	Name   string   `json:"name"`
	Texted string   `json:"texted,omitempty"` // in words: what became of the text message with its link
	Link   string   `json:"link,omitempty"`   // only for the person who asked
	QR     []string `json:"qr,omitempty"`
}
