package registers

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// PlaceList are entries with a place.
type PlaceList struct {
	Items []RegisterPlace `json:"items"`
}

// RegisterPlace is one of them.
type RegisterPlace struct {
	ID       string `json:"id"`
	Title    string `json:"title"`
	Register string `json:"register"` // by its title
	Hint     string `json:"hint,omitempty"`
	Phone    string `json:"phone,omitempty"`
	Distance int64  `json:"distance,omitempty"` // metres from the matter
	Lng      int64  `json:"lng"`                // 1e-6 degree
	Lat      int64  `json:"lat"`
	Picture  bool   `json:"picture,omitempty"` // can be opened, see OpenedPicture
}

const (
	nearEach  = 2    // of a register
	inSight   = 3000 // metres: a camera farther away shows nothing of it
	fieldLink = "link"
)

// hasPlaces: entries of the register stand somewhere on the map.
func hasPlaces(def *domain.Definition) bool {
	return slices.ContainsFunc(def.Fields, func(f domain.Field) bool { return f.Type == domain.TypePoint })
}

// near lists what a register has close to a matter, the nearest of each first.
func (b *Registers) near(c *route.Call, _ route.None) (PlaceList, error) {
	out := PlaceList{Items: []RegisterPlace{}}
	id, err := envelope.ParseRecordID(c.Query("record"))
	if err != nil {
		return out, errs.ErrNotFound
	}
	p := b.app.Node.Policy()
	r, _, err := b.app.Records.Visible(p, c.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	lng, lat, placed := p.PlaceOf(r)
	if !placed {
		return out, nil
	}
	for _, kind := range p.Registers() {
		places, err := b.places(c, kind, r.Custodian)
		if err != nil {
			return out, err
		}
		for i := range places {
			places[i].Distance = policy.Metres(lng, lat, places[i].Lng, places[i].Lat)
		}
		places = slices.DeleteFunc(places, func(x RegisterPlace) bool { return x.Picture && x.Distance > inSight })
		slices.SortStableFunc(places, byDistance)
		out.Items = append(out.Items, places[:min(nearEach, len(places))]...)
	}
	slices.SortStableFunc(out.Items, byDistance)
	return out, nil
}

func byDistance(x, y RegisterPlace) int { return cmp.Compare(x.Distance, y.Distance) }

// layer gives the entries of a register for the map.
func (b *Registers) layer(c *route.Call, _ route.None) (PlaceList, error) {
	places, err := b.places(c, c.Query("register"), b.app.Node.Policy().HomeOf(c.Caller, b.app.Node.Organisation()))
	return PlaceList{Items: append([]RegisterPlace{}, places...)}, err
}

func (b *Registers) places(c *route.Call, kind, custodian string) ([]RegisterPlace, error) {
	def, _, known := b.app.Node.Policy().Kind(kind)
	if !known || !policy.IsRegister(def) || !hasPlaces(def) || !b.reads(c.Caller, def, custodian) {
		return nil, nil
	}
	found, err := b.found(c.Context, def, custodian, "", func(e *entry) bool { return e.open && e.lng != 0 })
	viewer := b.app.Views.For(c.Caller)
	out := make([]RegisterPlace, len(found))
	for i, e := range found {
		choice := RegisterChoice{Values: maps.Clone(e.values)}
		delete(choice.Values, fieldPhone)
		choice.explain(viewer, def, nil)
		out[i] = RegisterPlace{ID: e.id.String(), Title: e.title, Register: def.Title.In(c.Caller.Lang), Hint: choice.Hint,
			Phone: records.Text(e.values[fieldPhone]), Lng: e.lng, Lat: e.lat, Picture: e.picture}
	}
	return out, err
}

// PictureInput says for which matter, or why, somebody looks through a camera.
type PictureInput struct {
	Entry  string `json:"entry" required:"true" maxLength:"80"`
	Record string `json:"record,omitempty" maxLength:"80"`
	Reason string `json:"reason,omitempty" maxLength:"200"`
}

// OpenedPicture is where the picture is.
type OpenedPicture struct {
	Link string `json:"link"`
}

// open gives the address of a camera's picture, once the audit has who looks and
// what for. The box itself reads and keeps nothing of it.
func (b *Registers) open(c *route.Call, in PictureInput) (out OpenedPicture, err error) {
	id, err := envelope.ParseRecordID(in.Entry)
	if err != nil {
		return out, errs.ErrNotFound
	}
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	details := map[string]string{}
	if in.Record != "" {
		matter, err := envelope.ParseRecordID(in.Record)
		if err != nil {
			return out, errs.ErrNotFound
		}
		if _, _, err := b.app.Records.Visible(p, c.Caller.Subject, matter); err != nil {
			return out, err
		}
		details["record"] = in.Record
	} else if in.Reason == "" {
		wrong := &errs.InputError{}
		wrong.Add("reason", "required", "请写明为什么查看", "Say what you look for.")
		return out, wrong
	}
	values, err := b.app.Records.Entry(r).Values(fieldLink)
	if err != nil || !policy.IsRegister(def) {
		return out, cmp.Or(err, errs.ErrNotFound)
	}
	link, err := url.Parse(records.Text(values[fieldLink]))
	if err != nil || link.Host == "" || link.Scheme != "http" && link.Scheme != "https" {
		wrong := &errs.InputError{}
		wrong.Add("link", "no_link", "这个点位没有可以打开的画面地址，请联系管理单位", "This camera has no address to open. Call who runs it.")
		return out, wrong
	}
	out.Link = link.String()
	entry := audit.Entry{Action: "open_picture", ObjectKind: def.ID, Object: in.Entry, Reason: in.Reason,
		Address: c.Session.Address, Result: "ok", Details: details}
	return out, b.app.Audit.AuditCaller(c.Caller, entry)
}
