package complaint

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// Alone reports whether a record has no complaint, whatever other records say. That holds for this state of the record,
// as long as none of its steps waits for the county's verdict.
func Alone(p *policy.Policy, r *domain.Record) bool {
	_, known := p.Definition(r.Definition)
	m, err := memberOf(unaided{}, p, r)
	return known && err == nil && len(m.joined)+len(m.undecided) == 0
}

// Returned reports whether the county has sent an offer of the record back, which may leave steps on it without effect.
func Returned(r *domain.Record) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Effect == domain.ReturnOffer })
}

// unaided is a Box that refuses every question whose answer may change while the record does not.
type unaided struct{}

var errUnaided = errors.New("complaint: the record alone does not tell")

func (unaided) Record(envelope.RecordID) (*domain.Record, error)          { return nil, errUnaided }
func (unaided) Sources(envelope.RecordID) ([]envelope.RecordID, error)    { return nil, errUnaided }
func (unaided) Open(*domain.Record, envelope.SealedField) (string, error) { return "", errUnaided }
func (unaided) StandIns() map[string]string                               { return nil }

func (unaided) ReportMayAccuse(*domain.Record) (func(string) bool, error) { return nil, errUnaided }

func (unaided) Conflicts(r *domain.Record) ([]domain.LateStep, error) {
	if Returned(r) {
		return nil, errUnaided
	}
	return nil, nil
}
