package joining

import (
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
)

// leadLimit is how long a county whose only voter began again may take to agree
// once more; whoever types the next command need not know of it.
const leadLimit = 20 * time.Second

var errSame = errors.New("node: nothing is to be changed")

// SetAddress implements control.County.
func (j *Joiner) SetAddress(ctx context.Context, listen string, addresses []string, unless bool) ([]string, error) {
	err := j.county.Reconfigure(func(m *cluster.Member) error {
		if had := m.Addresses(); unless && len(had) > 0 {
			addresses = had
			return errSame
		}
		return m.Move(listen, addresses)
	})
	if errors.Is(err, errSame) {
		err = nil
	}
	j.settled(ctx)
	return addresses, err
}

func (j *Joiner) settled(ctx context.Context) {
	limit, cancel := context.WithTimeout(ctx, leadLimit)
	defer cancel()
	for limit.Err() == nil {
		m, err := j.county.Joined()
		if err != nil {
			return
		}
		if b, err := m.Brief(); err != nil || b.CutOff.IsZero() {
			return
		}
		select {
		case <-limit.Done():
		case <-time.After(leadLimit / 200):
		}
	}
}
