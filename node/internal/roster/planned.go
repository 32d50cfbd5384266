package roster

import "github.com/fengqiao/fengqiao/node/internal/records"

// Planned reports whether a tenant has ever planned a shift.
func (b Model) Planned(tenant string) (bool, error) {
	hits, err := b.app.Records.Scan(records.KeyOf("c", tenant, records.KindShift), nil, false, 1)
	return len(hits) > 0, err
}
