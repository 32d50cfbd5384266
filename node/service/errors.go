package service

import (
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// These errors carry details. Find them with errors.As.
type (
	Changed    = errs.Changed
	FieldError = errs.FieldError
	InputError = errs.InputError
	Refusal    = errs.Refusal
)

// These errors say why a method refused. Compare with errors.Is.
var (
	ErrArriving       = errs.ErrArriving
	ErrAsleep         = errs.ErrAsleep
	ErrBehind         = errs.ErrBehind
	ErrBusy           = errs.ErrBusy
	ErrCredentials    = errs.ErrCredentials
	ErrDisabled       = errs.ErrDisabled
	ErrErased         = errs.ErrErased
	ErrForbidden      = errs.ErrForbidden
	ErrFull           = errs.ErrFull
	ErrInProgress     = errs.ErrInProgress
	ErrInUse          = store.ErrInUse
	ErrIndex          = errs.ErrIndex
	ErrKeyReused      = errs.ErrKeyReused
	ErrLocked         = errs.ErrLocked
	ErrNeedsCounty    = errs.ErrNeedsCounty
	ErrNoCopy         = errs.ErrNoCopy
	ErrNoQuorum       = errs.ErrNoQuorum
	ErrNotFound       = errs.ErrNotFound
	ErrNotGranted     = errs.ErrNotGranted
	ErrNotOrdered     = errs.ErrNotOrdered
	ErrNotSetUp       = errs.ErrNotSetUp
	ErrPasswordPolicy = errs.ErrPasswordPolicy
	ErrSession        = errs.ErrSession
	ErrSetupCode      = errs.ErrSetupCode
	ErrState          = errs.ErrState
	ErrStopping       = errs.ErrStopping
	ErrTooFast        = errs.ErrTooFast
	ErrUnknownKind    = errs.ErrUnknownKind
	ErrUnknownOutcome = errs.ErrUnknownOutcome
)
