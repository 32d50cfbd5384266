package domain

// Protection is what a record inherits from the rest of its complaint, and from late steps that nobody has decided on.
// A box derives it when it reads the record. It is never stored, and Fold ignores it.
type Protection struct {
	// Cause is the record whose restriction is inherited, with its late steps applied. It is nil if none is inherited.
	Cause *Record
	// Late is set if that restriction rests on a late step alone.
	Late bool
	// Accuses is set if any record of the complaint is an accusation. Then nobody but Readers sees this one.
	Accuses bool
	Readers []string
	// Accused holds whom the complaint accuses, as far as this box can read it.
	Accused []string
	// Unhandled is set if the record waits for work, and all who could do it are accused or away.
	Unhandled bool
	// Began is when the first of the records that this one was made from was registered. It is 0 unless an accusation is inherited.
	Began int64
	// MovedOn is set if the work has gone to another record, so that the units which had this one are not its team any more.
	MovedOn bool
	// Source is the report that was converted into this record. Its reporter is withheld here too.
	Source *Record
}

// Protected returns a shallow copy of r for which Restricted, Accuses, SightOf and ScopeTerms also heed a protection.
func (r *Record) Protected(p *Protection) *Record {
	if r == nil || r.protection == p {
		return r
	}
	c := *r
	c.protection = p
	return &c
}

// Bare returns r as its own operations made it, without what it inherits.
func (r *Record) Bare() *Record { return r.Protected(nil) }

// ProtectionOf returns what a record inherits, or the zero value.
func ProtectionOf(r *Record) Protection {
	if r.protection == nil {
		return Protection{}
	}
	return *r.protection
}

// withPresentTeam returns r without its ties to units that the work has left.
func (r *Record) withPresentTeam() *Record {
	if r.protection == nil || !r.protection.MovedOn {
		return r
	}
	c := *r
	if c.Copies, c.Assists = nil, nil; c.Holder != c.Custodian {
		c.Holder = ""
	}
	return &c
}
