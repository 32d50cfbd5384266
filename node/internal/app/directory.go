package app

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// Directory gives the names and office telephones of staff and organisations.
type Directory struct {
	directoryFromLookup
	directoryFromMatters
	directoryFromViews
}

type directoryFromLookup interface {
	// StaffName returns the name of an account, or a description if this box may not read the name.
	StaffName(id envelope.RecordID) string
	// AccountName is StaffName for an ID as it stands in a field.
	AccountName(id string) string
	// PersonalName returns the name of an account, and false if this box may not read it.
	PersonalName(id envelope.RecordID) (string, bool)
	// IsCounty reports whether an organisation is a county.
	IsCounty(code string) bool
}

type directoryFromMatters interface {
	// OrganisationID returns the ID that the record of an organisation has, or will get.
	OrganisationID(code string) (envelope.RecordID, error)
}

type directoryFromViews interface {
	// OfficePhone returns the work telephone of an account.
	OfficePhone(id envelope.RecordID) string
	Post(id envelope.RecordID) string
	// UnitPhone returns the public telephone of an organisation.
	UnitPhone(p *policy.Policy, organisation string) string
}
