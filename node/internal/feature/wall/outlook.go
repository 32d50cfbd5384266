package wall

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// An outlook has the catalogue's figures and the registers. It is made beside the snapshots, and
// only while a wall asks, so that an alarm never waits for counting.

const (
	outlookEvery = 5 * time.Second
	outlookLife  = time.Minute // after the last question
)

type outlookOf struct{ tenant, lang string }

type outlook struct {
	asked time.Time
	made  *api.WallOutlook
}

type outlooks struct {
	mu    sync.Mutex
	kept  map[outlookOf]*outlook
	asked chan struct{}
	// custodians are those of today's matters, so that each is read once; of the loop alone.
	custodians map[envelope.RecordID]string
	day        string
}

func (o *outlooks) of(tenant, lang string) *api.WallOutlook {
	o.mu.Lock()
	defer o.mu.Unlock()
	key := outlookOf{tenant, lang}
	if o.kept[key] == nil {
		if o.kept == nil {
			o.kept = map[outlookOf]*outlook{}
		}
		o.kept[key] = &outlook{}
		ledger.Signal(o.asked)
	}
	o.kept[key].asked = time.Now()
	return o.kept[key].made
}

func (o *outlooks) wanted() []outlookOf {
	o.mu.Lock()
	defer o.mu.Unlock()
	maps.DeleteFunc(o.kept, func(_ outlookOf, k *outlook) bool { return time.Since(k.asked) > outlookLife })
	return slices.Collect(maps.Keys(o.kept))
}

func (o *outlooks) last(key outlookOf) *api.WallOutlook {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.kept[key].made
}

func (o *outlooks) keep(key outlookOf, made *api.WallOutlook) (changed bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	changed = !reflect.DeepEqual(o.kept[key].made, made)
	o.kept[key].made = made
	return changed
}

func (b *Wall) renewOutlooks(ctx context.Context) (failed error) {
	for _, key := range b.outlooks.wanted() {
		made, err := b.outlook(ctx, key)
		if err == nil && b.outlooks.keep(key, made) {
			err = b.tellWalls()
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (b *Wall) outlook(ctx context.Context, key outlookOf) (*api.WallOutlook, error) {
	v, err := b.wallView(b.viewer(policy.Caller{Lang: key.lang}), key.tenant)
	if err != nil {
		return nil, err
	}
	out := &api.WallOutlook{Hours: make([]int64, 24), Forces: []api.WallForce{}, Marks: []api.WallMark{}, Profile: v.profile()}
	err = v.view.ReadFigures(ctx, v.of, func(r *tally.Reader, tenants []view.Tenant) error {
		v.tenants = tenants
		v.addFigures(out, r)
		return nil
	})
	if errors.Is(err, errs.ErrBehind) { // the last figures stand until they are counted anew
		if last := b.outlooks.last(key); last != nil {
			out.Rates, out.Mediation, out.Week, out.Year = last.Rates, last.Mediation, last.Week, last.Year
		}
		v.tenants, err = v.view.TenantsOf(v.of)
	}
	if err == nil {
		err = errors.Join(v.addHours(out, &b.outlooks), v.addExample(out))
	}
	if err == nil && v.of == b.app.Node.Organisation() {
		err = v.addRegisters(out)
	}
	return out, err
}

func (v *wallView) addHours(out *api.WallOutlook, known *outlooks) error {
	y, m, d := time.UnixMilli(v.view.Now).In(records.Local).Date()
	midnight := time.Date(y, m, d, 0, 0, 0, 0, records.Local).UnixMilli()
	if today := records.DayOf(v.view.Now); known.day != today {
		known.day, known.custodians = today, map[envelope.RecordID]string{}
	}
	for _, kind := range v.view.Policy.Casework() {
		list := records.KeyOf("k", kind)
		for h, err := range v.app.Records.Walk(list, records.At(list, midnight, envelope.RecordID{}), false) {
			if err != nil {
				return err
			}
			custodian, err := v.custodianOf(h.ID, known.custodians)
			if err != nil {
				return err
			}
			hour := (ledger.DueOfKey(h.Key) - midnight) / time.Hour.Milliseconds()
			if hour < 24 && slices.ContainsFunc(v.tenants, func(t view.Tenant) bool { return t.Code == custodian }) {
				out.Hours[hour]++
			}
		}
	}
	return nil
}

// custodianOf is "" for what no wall shows.
func (v *wallView) custodianOf(id envelope.RecordID, known map[envelope.RecordID]string) (string, error) {
	if custodian, read := known[id]; read {
		return custodian, nil
	}
	r, err := v.app.Records.Record(id)
	if err != nil {
		return "", err
	}
	_, shown, err := v.shownOnWall(r)
	if known[id] = ""; shown {
		known[id] = r.Custodian
	}
	return known[id], err
}

// forces are the sorts in the order in which they stand.
var forces = []string{"team", "association", "medical", "vehicle", "store", "shelter"}

func (v *wallView) addRegisters(out *api.WallOutlook) (err error) {
	if out.Marks, err = v.app.Views.Gauges(v.of); err != nil {
		return err
	}
	slices.SortFunc(out.Marks, func(a, b api.WallMark) int { return strings.Compare(a.Name+a.Village, b.Name+b.Village) })
	out.Marks = append([]api.WallMark{}, out.Marks...)
	for _, code := range v.view.Policy.UnitsAt(v.of, domain.LevelStation) {
		if o := v.view.Policy.ByCode[code]; o.Lng != 0 {
			out.Marks = append(out.Marks, api.WallMark{Sort: "station", Name: o.Name, Lng: o.Lng, Lat: o.Lat})
		}
	}
	sums := map[string]api.WallForce{}
	for _, kind := range []string{"force", "association", "shelter", "camera"} {
		err = v.app.Records.Each(records.KeyOf("s", v.of, kind, "active"), 0, math.MaxInt64, func(r *domain.Record) error {
			sort := kind
			if kind == "force" {
				sort = r.Text("type")
			}
			sums[sort] = api.WallForce{Sort: sort, N: sums[sort].N + 1,
				People: sums[sort].People + cmp.Or(r.Int("people"), r.Int("ready"), r.Int("room"))}
			if kind != "shelter" && kind != "camera" {
				return nil
			}
			values, err := v.app.Records.Entry(r).Values(domain.FieldTitle)
			out.Marks = append(out.Marks, api.WallMark{Sort: kind, Name: records.Text(values[domain.FieldTitle]),
				Village: r.Text(domain.FieldVillage), Lng: r.Int("point/lng"), Lat: r.Int("point/lat")})
			return err
		})
		if err != nil {
			return err
		}
	}
	for _, sort := range forces {
		if sums[sort].N > 0 {
			out.Forces = append(out.Forces, sums[sort])
		}
	}
	return nil
}
