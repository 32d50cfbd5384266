package api

// Settlement is what the parties of a mediation case agreed, and what has been paid. Sums are in fen, and days are YYYY-MM-DD.
type Settlement struct {
	// Agreements are in the order in which they were concluded.
	Agreements []Agreement `json:"agreements,omitempty"`
	// Draft is the paper of a correction that nobody has signed.
	Draft string `json:"draft,omitempty"`
	// DraftWarning says what signing that correction would do to money that is settled.
	DraftWarning string `json:"draft_warning,omitempty"`
	// Altered is true if parties or sums were changed in the case after the last agreement was signed.
	Altered     bool      `json:"altered,omitempty"`
	Correctable bool      `json:"correctable,omitempty"`
	Payments    []Payment `json:"payments,omitempty"`
	Waivers     []Waiver  `json:"waivers,omitempty"`
	// Performed is true if the case is marked performed. Something is owed with it only where payments were not recorded.
	Performed bool `json:"performed,omitempty"`
	// Total and the values after it concern the last agreement. They are missing if it names no sum.
	Total      int64  `json:"total,omitempty"`
	Paid       int64  `json:"paid,omitempty"`
	Waived     int64  `json:"waived,omitempty"`
	Owed       int64  `json:"owed,omitempty"`     // Total less Paid and Waived, but not below 0
	Overpaid   int64  `json:"overpaid,omitempty"` // Paid less Total, but not below 0
	NextDue    string `json:"next_due,omitempty"`
	NextAmount int64  `json:"next_amount,omitempty"`
}

// Agreement is one that the parties concluded.
type Agreement struct {
	Paper    string `json:"paper,omitempty"` // missing if there is only a scan
	Number   string `json:"number"`
	Day      string `json:"day"`
	Standing string `json:"standing"` // in words
	InForce  bool   `json:"in_force"`
}

// Payment is one payment under an agreement.
type Payment struct {
	Day    string `json:"day"`
	Amount int64  `json:"amount"`
	Payer  string `json:"payer,omitempty"`
	Payee  string `json:"payee,omitempty"`
	Remark string `json:"remark,omitempty"`
	// Earlier is true if it was made under an agreement that another has followed.
	Earlier bool `json:"earlier,omitempty"`
}

// Waiver is money that the side to which it is owed has given up.
type Waiver struct {
	Number int64  `json:"number"`
	Day    string `json:"day"`
	Amount int64  `json:"amount"`
	Reason string `json:"reason,omitempty"`
	// Earlier is as in Payment.
	Earlier bool `json:"earlier,omitempty"`
}
