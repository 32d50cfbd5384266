package citizens

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const (
	kindService     = "service"
	fieldGreenUntil = "green_until"
	fieldChannel    = "channel"
	channelGreen    = "green"
	// mostServices keeps a site within what a portal takes.
	mostServices = 1000
)

// services returns a tenant's directory, class by class.
func (b *Citizens) services(tenant string) (out []wire.Service, err error) {
	p := b.app.Node.Policy()
	def, _, known := p.Kind(kindService)
	if !known {
		return nil, nil
	}
	classes, _ := b.app.Node.Catalog().TableOf(def, "service_class")
	err = b.app.Records.Each(records.KeyOf("s", tenant, kindService, stateActive), 0, math.MaxInt64, func(r *domain.Record) error {
		class, listed := classes.Code(r.Text("type"))
		if r.Erased || !listed {
			return nil
		}
		values, err := b.publicWords(r, domain.FieldTitle, "place", "hours", "phone", "papers", fieldContent)
		text := func(key string) string { return values[key].String() }
		s := wire.Service{ID: r.ID.String(), Class: class.Code, Section: domain.Text{ZH: class.ZH, EN: class.EN},
			Title: text(domain.FieldTitle), Village: r.Text(domain.FieldVillage), Place: text("place"), Hours: text("hours"),
			Phone: text("phone"), Papers: text("papers"), Text: text(fieldContent), Wish: r.Text("application")}
		if s.Wish == "" && s.Class == kindService {
			s.Wish = wire.WishErrand
		}
		if !slices.Contains(applicationKinds, s.Wish) {
			s.Wish = ""
		}
		out = append(out, s)
		return err
	})
	rank := func(s wire.Service) int {
		return slices.IndexFunc(classes.Codes, func(c domain.Code) bool { return c.Code == s.Class })
	}
	slices.SortFunc(out, func(x, y wire.Service) int {
		return cmp.Or(rank(x)-rank(y), p.Compare(x.Village, y.Village), cmp.Compare(x.Title, y.Title), cmp.Compare(x.ID, y.ID))
	})
	for i := range out {
		out[i].Village = p.Name(out[i].Village)
	}
	return out[:min(len(out), mostServices)], err
}

// greenUntil returns the end of the green channel that a tenant's published notices declare, or 0.
func (b *Citizens) greenUntil(tenant string) (until int64, err error) {
	err = b.app.Records.Each(records.KeyOf("s", tenant, kindNotice, "issued"), 0, math.MaxInt64, func(r *domain.Record) error {
		if !r.Erased && publishedAt(r) != 0 {
			until = max(until, endOfDay(r.Text(fieldGreenUntil)))
		}
		return nil
	})
	return until, err
}

// endOfDay returns 0 for a text that is no date.
func endOfDay(date string) int64 {
	day, err := time.ParseInLocation(time.DateOnly, date, records.Local)
	if err != nil {
		return 0
	}
	return day.AddDate(0, 0, 1).UnixMilli()
}

// greenChannel puts every new application for legal aid or an errand into the green channel while that is open.
func (b *Citizens) greenChannel(_ context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	if r != nil || d.Def.ID != wire.WishLegalAid && d.Def.ID != wire.WishErrand || d.Step.ID == "import" {
		return nil, nil
	}
	until, err := b.greenUntil(b.app.Node.Policy().TenantOfCaller(d.Caller))
	if _, has := d.Def.FieldAt(fieldChannel); err != nil || !has || until <= b.now().UnixMilli() {
		return nil, err
	}
	return map[string]any{fieldChannel: channelGreen}, nil
}
