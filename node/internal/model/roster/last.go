package roster

import "github.com/fengqiao/fengqiao/node/domain"

// Last returns the shift with which a tenant's roster ends, or nil if it has none.
func (b Model) Last(tenant string) (*domain.Record, error) {
	if tenant != b.app.Node.Organisation() { // The index holds only the shifts of the box's own tenant.
		return nil, nil
	}
	for after := []byte(nil); ; {
		hits, err := b.app.Records.Scan(byStart(), after, true, 20)
		if err != nil || len(hits) == 0 {
			return nil, err
		}
		for _, h := range hits {
			r, err := b.app.Records.Record(h.ID)
			if err != nil || r.Custodian == tenant && r.State != "cancelled" {
				return r, err
			}
			after = h.Key
		}
	}
}
