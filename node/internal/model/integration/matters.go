package integration

import (
	"crypto/sha256"
	"errors"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Steps and fields of the matters that other systems bring.
const (
	StepTakeIn   = records.StepTakeIn
	StepSignal   = "signal"
	StepChanged  = "outer_changed"
	StepDue      = "outer_due" // this and the next two are in the kinds of rules level 3
	StepEnded    = "outer_ended"
	StepReturned = "outer_returned"
	FieldNumber  = "external_number"
)

// ID is the record that some names stand for, so that a repetition meets it for ever.
func ID(names ...string) envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/door/1\x00" + strings.Join(names, "\x00")))
	return envelope.RecordID(sum[:16])
}

// TicketID is the matter of an outer number, by whichever way and key it comes.
func (s *System) TicketID(number string) envelope.RecordID {
	return ID("ticket", s.Tenant, s.Source, strings.ToUpper(strings.Join(strings.Fields(norm.NFKC.String(number)), "")))
}

// Find is nil for a record that is not there.
func (b *Service) Find(id envelope.RecordID) (*domain.Record, error) {
	r, err := b.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	return r, err
}

// Leading is the matter that is worked on in the place of one that was merged.
func (b *Service) Leading(r *domain.Record) (*domain.Record, error) {
	return status.Lead(r, b.app.Records.Record)
}

// Done reports whether the work on a matter is over, whatever is still to be verified or filed.
func (b *Service) Done(r *domain.Record) bool {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	return known && status.IsOver(def, r)
}

// Plain is text of another system as a field takes it, cut to a length.
func Plain(text string, most int) string {
	kept := []rune(strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' {
			return map[bool]rune{true: ' ', false: -1}[r == '\t']
		}
		return r
	}, norm.NFC.String(text))))
	return strings.TrimSpace(string(kept[:min(len(kept), most)]))
}
