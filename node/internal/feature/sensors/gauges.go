package sensors

import (
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// current is how long a reading stands on the map.
const current = 3 * time.Hour

func (b *Sensors) gauges(tenant string) (out []api.WallMark, err error) {
	all, err := b.of(tenant)
	for _, s := range all {
		err = errors.Join(err, s.locked(func() error {
			if s.isGauge() && s.value != nil && b.integrations.Now().Sub(s.valueAt) < current {
				out = append(out, api.WallMark{Sort: "gauge", Name: s.text("title"), Village: s.Text(domain.FieldVillage), Lng: s.Int("point/lng"),
					Lat: s.Int("point/lat"), Reading: s.reading(*s.value), Warns: s.levelBy(s.ownRule(), *s.value) > 0 || s.otherLevel > 0})
			}
			return nil
		}))
	}
	return out, err
}
