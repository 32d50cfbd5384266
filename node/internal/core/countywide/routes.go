package countywide

import (
	"errors"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// CountySetting says whose setting applies.
type CountySetting struct {
	Place   string `json:"place" enum:"alone,county,township"` // of the caller's organisation
	Offered bool   `json:"offered"`                            // the county has switched it on for its townships
	Empty   bool   `json:"empty,omitempty"`                    // and has no value to give

	// At the county, the names of the townships that have taken its present value, and of the others.
	Using  []string `json:"using,omitempty"`
	Others []string `json:"others,omitempty"`

	// At a township:
	Follows bool   `json:"follows"`           // it wants the county's value
	Applies bool   `json:"applies"`           // the county's value is in force
	Summary string `json:"summary,omitempty"` // of that value
	Problem string `json:"problem,omitempty"` // why the newest value has not arrived
}

// CountySwitch offers the county's setting to its townships, or has a township follow it.
type CountySwitch struct {
	On bool `json:"on"`
}

// Routes are the two of a setting.
func (s *Setting) Routes() []route.Route {
	path := s.def.Path + "/county"
	return []route.Route{
		route.New(route.Route{Right: s.def.Right, Method: route.Get, Path: path, ID: "getCounty" + s.def.ID,
			Summary: "Whether the county's setting or the township's own applies"}, s.show),
		route.New(route.Route{Right: s.def.Right, Method: route.Put, Path: path, ID: "switchCounty" + s.def.ID, Repeat: route.Harmless,
			Summary: "At the county, offer its setting to the townships; at a township, follow it or keep the own one"}, s.put),
	}
}

func (s *Setting) tenantOf(c *route.Call) string {
	return s.of.box.Policy.Load().HomeOf(c.Caller, s.of.box.Organisation())
}

func (s *Setting) show(c *route.Call, _ route.None) (CountySetting, error) {
	tenant := s.tenantOf(c)
	if county := s.of.county(); county == "" || county == tenant && !s.of.atCounty() { // A stand-in serves no townships.
		return CountySetting{Place: "alone"}, nil
	}
	o, _, err := s.offer()
	if err != nil {
		return CountySetting{}, err
	}
	out := CountySetting{Place: "township", Offered: o.On, Empty: o.On && o.Revision == ""}
	if tenant == s.of.county() {
		out.Place = "county"
		err = s.listTownships(&out, o)
		return out, err
	}
	value, unread := s.ValueFor(tenant)
	if out.Applies = value != nil; out.Applies && s.def.Describe != nil {
		out.Summary = s.def.Describe(value)
	}
	if f := s.failed.Load(); f != nil && tenant == s.of.box.Organisation() {
		out.Problem = f.why.In(c.Caller.Lang)
	}
	out.Follows, err = s.follows(tenant)
	return out, errors.Join(unread, err)
}

func (s *Setting) listTownships(out *CountySetting, o offer) error {
	p := s.of.box.Policy.Load()
	for _, tenant := range p.MemberTenants() {
		var c choice
		_, err := s.of.facts.Get(tenant, s.choiceKey(), &c)
		switch {
		case err != nil:
			return err
		case o.Revision == "" || tenant == s.of.county():
		case c.Follows && c.Revision == o.Revision:
			out.Using = append(out.Using, p.Name(tenant))
		default:
			out.Others = append(out.Others, p.Name(tenant))
		}
	}
	return nil
}

func (s *Setting) put(c *route.Call, in CountySwitch) (CountySetting, error) {
	now, err := s.show(c, route.None{})
	if err != nil {
		return now, err
	}
	entry := audit.Entry{Object: s.def.Name, Result: "ok", Address: c.Address()}
	switch {
	case now.Place == "alone":
		err = errs.Wrong("", "no_county", "本机未加入县级联网", "This box is in no county.")
	case now.Place == "county":
		entry.Action = map[bool]string{true: "county_setting_offer", false: "county_setting_withdraw"}[in.On]
		err = s.publish(c.Context, &in.On)
	case in.On && now.Applies:
		return now, nil
	default:
		entry.Action = map[bool]string{true: "county_setting_follow", false: "county_setting_own"}[in.On]
		err = s.choose(c.Context, s.tenantOf(c), &choice{Follows: in.On})
	}
	if err == nil {
		err = s.of.box.AuditCaller(c.Caller, entry)
	}
	if err != nil {
		return now, err
	}
	return s.show(c, route.None{})
}
