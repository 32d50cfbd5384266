package order

import "github.com/fengqiao/fengqiao/cluster/envelope"

// code replaces what the printed recovery code opens. The one before goes on
// to open what was sealed for it.
func (s *step) code(c *envelope.RecoveryCode) ([]envelope.Row, error) {
	if c.Version != s.now.code.Version+1 {
		return nil, ReasonVersion
	}
	return []envelope.Row{row([]byte(codeKey), *c)}, nil
}

// escrow keeps an organisation's keys for the holder of the present code.
func (s *step) escrow(e *envelope.Escrow) ([]envelope.Row, error) {
	if e.Code != s.now.code.Version {
		return nil, ReasonVersion
	}
	return []envelope.Row{row(escrowKey(e.Organisation), *e)}, nil
}

func escrowKey(organisation string) []byte { return append([]byte{escrowRow}, organisation...) }

// RecoveryCode is what the printed recovery code opens; its version is zero when
// none was printed.
func (m *Machine) RecoveryCode() envelope.RecoveryCode {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.shown.code
}

// Escrow finds the keys of an organisation, sealed for the holder of a code;
// nil when its box has given none.
func Escrow(store Store, organisation string) (*envelope.Escrow, error) {
	key := escrowKey(organisation)
	b, err := store.Row(key)
	if err != nil || b == nil {
		return nil, err
	}
	e := new(envelope.Escrow)
	return e, decode(envelope.Row{Key: key, Value: b}, e)
}
