package api

// KnownCaller is what earlier matters say of the owner of a telephone number.
type KnownCaller struct {
	Village string `json:"village,omitempty"`
	// NamedIn is the matter whose field reporter_name has the name. Revealing that field checks the right and is audited.
	NamedIn string `json:"named_in,omitempty"`
}
