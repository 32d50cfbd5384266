package errs

import (
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// What callers tell apart. The sentences that people read are made where
// the person's language is known.
var (
	ErrNotFound       = errors.New("service: no such record")
	ErrForbidden      = errors.New("service: not permitted")
	ErrBehind         = errors.New("service: the view is catching up")
	ErrIndex          = errors.New("service: the search index fails and heals itself")
	ErrKeyReused      = errors.New("service: the idempotency key was used for another request")
	ErrErased         = errors.New("service: the value was erased")
	ErrNotGranted     = errors.New("service: the value belongs to another organisation, which has not granted it")
	ErrNeedsCounty    = errors.New("service: only the county agrees on this step")
	ErrNoQuorum       = errors.New("service: the county cannot agree now; nothing was changed")
	ErrUnknownOutcome = errors.New("service: it is not known whether the county agreed")
	ErrNotOrdered     = errors.New("service: the county has not ordered the record yet; nothing was changed")
	ErrNotAgreed      = errors.New("service: the box takes this step by itself")
	ErrNoCounty       = errors.New("service: the box stands alone")
	ErrNotSetUp       = errors.New("service: the box is not set up")
	ErrUnknownKind    = errors.New("service: no such kind")
	ErrSession        = errors.New("service: not signed in")
	ErrAsleep         = errors.New("service: the session is locked")
	ErrPIN            = errors.New("service: the PIN is wrong")
	ErrPINSpent       = errors.New("service: only the password opens the session")
	ErrCredentials    = errors.New("service: name or password is wrong")
	ErrDirectory      = errors.Join(ErrCredentials, errors.New("service: the directory could not judge the password"))
	ErrCatchingUp     = errors.Join(ErrCredentials, errors.New("service: the account may not have arrived from the county yet"))
	ErrLocked         = errors.New("service: too many failures, try again later")
	ErrTooFast        = errors.New("service: too many attempts from this address")
	ErrStopping       = errors.New("service: the box is stopping")
	ErrInProgress     = errors.New("service: the same request is being done")
	ErrTooMany        = errors.New("service: too many open streams")
	ErrBusy           = errors.New("service: too many are signing in")
	ErrCountersign    = errors.New("service: a second person has not agreed")
	ErrOldPassword    = errors.New("service: the old password is wrong")
	ErrSetupCode      = errors.New("service: the setup code is wrong or used up")
	ErrDisabled       = errors.New("service: the account is disabled")
	ErrPasswordPolicy = errors.New("service: the password is too weak")
	ErrFull           = errors.New("service: the disk is full")
	ErrHistoryFirst   = errors.New("service: the record is too large to go before its history")
	ErrArriving       = errors.New("service: the attachment is still on other boxes")
	ErrCramped        = fmt.Errorf("%w, and this one has no room for it", ErrArriving)
	ErrNoCopy         = errors.New("service: no box has the attachment any more")
	ErrNotLost        = errors.New("service: a box may still have the attachment")
	ErrStale          = errors.New("service: what a background job read has changed; nothing was written")
	ErrState          = errors.New("service: not possible in this state")
)

// MisreadError is a kind that this release does not read as it was adopted.
type MisreadError struct {
	Kind    string
	Version int64
	Cause   error // why it cannot be read at all; nil: it is read otherwise
}

func (e *MisreadError) Error() string { return "service: " + e.sentence().Error() }

// In words the error in one language.
func (e *MisreadError) In(lang string) string { return e.sentence().In(lang) }

func (e *MisreadError) sentence() Sentence {
	why := "it is read otherwise than it was adopted"
	if e.Cause != nil {
		why = e.Cause.Error()
	}
	return Say("本版本程序读不懂已采用的事项种类 %[1]s（版本 %[2]d），数据未改动，请换回原版本程序",
		"this release misreads the kind %s, version %d (%s); nothing was changed, go back to the release before", e.Kind, e.Version, why)
}

func (e *MisreadError) Unwrap() error { return e.Cause }

// Is has a kind that the county ordered stop applying, and not the box: a
// later release could read it.
func (e *MisreadError) Is(target error) bool { return target == envelope.ErrNewer }

// Refusal is an operation that would not be applied, with why.
type Refusal struct {
	Verdict envelope.Verdict
	Record  *domain.Record
	Failed  []domain.Failed // conditions, for ReasonCondition and ReasonMissing
}

func (r *Refusal) Error() string {
	return "service: " + r.Verdict.Code.String() + ": " + r.Verdict.Reason
}

// Changed says that a record or a setting moved on since the caller saw it.
type Changed struct {
	Record *domain.Record
	Since  envelope.OpID
	// Version is the present one where Record is nil.
	Version string
}

func (*Changed) Error() string { return "service: the record changed meanwhile" }

// FieldError is one wrong value. Path is the field's, Code is stable.
type FieldError struct {
	Path    string
	Code    string
	Message domain.Text
}

// InputError lists what a person must correct.
type InputError struct{ Fields []FieldError }

func (e *InputError) Error() string {
	if len(e.Fields) == 0 {
		return "service: input is not valid"
	}
	return "service: " + e.Fields[0].Path + ": " + e.Fields[0].Code
}

func (e *InputError) Add(path, code, zh, en string) {
	e.Fields = append(e.Fields, FieldError{Path: path, Code: code, Message: domain.Text{ZH: zh, EN: en}})
}

func (e *InputError) OrNil() error {
	if len(e.Fields) == 0 {
		return nil
	}
	return e
}

// Wrong refuses one input with a sentence.
func Wrong(path, code, zh, en string) error {
	var e InputError
	e.Add(path, code, zh, en)
	return &e
}
