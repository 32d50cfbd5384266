package masterdata

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The form for deadlines adopts the next version of a kind with other profiles, as an expert would in YAML.

const (
	defaultRow = "default"
	// A shipped profile whose source has this word rests on no law, so an office may set its own.
	markOfDefault = "默认值"
	ownSource     = "本地规定"
)

// DeadlineSettings are the limits that an office may set.
type DeadlineSettings struct {
	Kinds []KindDeadlines `json:"kinds"`
	SetBy string          `json:"set_by,omitempty"` // the county's name, if they cannot be changed here
}

// KindDeadlines are those of one kind.
type KindDeadlines struct {
	ID      string        `json:"id"`
	Title   string        `json:"title"`
	Version uint32        `json:"version"`
	Rows    []DeadlineRow `json:"rows"`
}

// DeadlineRow is one limit, such as 30m, 4h, 5wd or 15d.
type DeadlineRow struct {
	Key     string `json:"key"` // profile/row
	Title   string `json:"title"`
	When    string `json:"when,omitempty"` // the urgency or class that it is for
	Limit   string `json:"limit"`
	Shipped string `json:"shipped"`
}

// DeadlineChange sets limits by the keys of their rows.
type DeadlineChange struct {
	Kind    string            `json:"kind"`
	Version uint32            `json:"version"` // that the person saw
	Limits  map[string]string `json:"limits"`
}

func (b *MasterData) deadlineRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/deadlines", ID: "listDeadlines",
			Summary: "The time limits that rest on no law, by kind"},
			func(c *route.Call, _ route.None) (DeadlineSettings, error) { return b.deadlines(c.Caller) }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/deadlines", ID: "setDeadlines", Repeat: route.Answer,
			Summary: "Set time limits for the new matters of a kind"}, b.setDeadlines),
	}
}

// adjustable is a kind with its profiles in force, and with those of them that may be set, as the release ships them.
type adjustable struct {
	def, basis       *domain.Definition
	inForce, shipped map[string]clock.Profile
}

func (b *MasterData) adjustable(def *domain.Definition) (a adjustable, err error) {
	all := b.app.Node.Catalog()
	basis, shipped := all.BasisOf(def)
	if !shipped {
		basis, shipped = all.Kind(def.ID)
	}
	if !shipped || !policy.IsMatter(def) && def.ID != records.KindShift {
		return adjustable{def: def}, nil
	}
	a = adjustable{def: def, basis: basis.Definition}
	if a.inForce, err = all.ProfilesOf(def); err != nil {
		return a, err
	}
	a.shipped, err = all.ProfilesOf(a.basis)
	maps.DeleteFunc(a.shipped, func(_ string, p clock.Profile) bool { return !strings.Contains(p.Source, markOfDefault) })
	return a, err
}

// rows lists the limits in the order of the kind's clocks, each once. A clock that runs to an agreed date has none of its own.
func (a adjustable) rows(all *catalog.Catalogue, lang string) (rows []DeadlineRow) {
	for _, c := range a.def.Clocks {
		shipped, may := a.shipped[c.Profile]
		if !may || c.Until != "" && c.When != nil && c.When.Present == c.Until {
			continue
		}
		cases := []domain.Code{{Code: defaultRow}}
		if field, picks := a.def.FieldAt(c.Urgency); picks {
			table, _ := all.TableOf(a.def, field.Table)
			for _, row := range table.Rows() {
				cases = append(cases, row.Code)
			}
		}
		for _, when := range cases {
			rule, has := a.inForce[c.Profile].Rules[when.Code]
			key := c.Profile + "/" + when.Code
			if !has || slices.ContainsFunc(rows, func(r DeadlineRow) bool { return r.Key == key }) {
				continue
			}
			rows = append(rows, DeadlineRow{Key: key, Title: domain.Text{ZH: shipped.Title.ZH, EN: shipped.Title.EN}.In(lang),
				When: domain.Text{ZH: when.ZH, EN: when.EN}.In(lang), Limit: rule.Limit.String(),
				Shipped: cmp.Or(shipped.Rules[when.Code].Limit, shipped.Rules[defaultRow].Limit).String()})
		}
	}
	return rows
}

// deadlinesSetBy names the county where it sets the deadlines for this box's people.
func (b *MasterData) deadlinesSetBy(c policy.Caller) string {
	if p := b.app.Node.Policy(); p.Members != nil && p.TenantOfCaller(c) != p.Members.County {
		return p.Name(p.Members.County)
	}
	return ""
}

func (b *MasterData) deadlines(c policy.Caller) (out DeadlineSettings, err error) {
	out = DeadlineSettings{Kinds: []KindDeadlines{}, SetBy: b.deadlinesSetBy(c)}
	for _, def := range b.app.Node.Policy().Kinds() {
		a, err := b.adjustable(def)
		if err != nil {
			return out, err
		}
		kind := KindDeadlines{ID: def.ID, Title: def.Title.In(c.Lang), Version: def.Version, Rows: a.rows(b.app.Node.Catalog(), c.Lang)}
		if def.ID == records.KindEvent {
			out.Kinds = slices.Insert(out.Kinds, 0, kind)
		} else if len(kind.Rows) > 0 {
			out.Kinds = append(out.Kinds, kind)
		}
	}
	return out, nil
}

func (b *MasterData) setDeadlines(c *route.Call, in DeadlineChange) (out DeadlineSettings, err error) {
	p := b.app.Node.Policy()
	def, ref, known := p.Kind(in.Kind)
	switch county := b.deadlinesSetBy(c.Caller); {
	case !known:
		return out, errs.ErrNotFound
	case county != "":
		return out, errs.Wrong("kind", "set_by_county", "办理时限由"+county+"统一设置", county+" sets the deadlines for all its townships.")
	case def.Version != in.Version:
		return out, errs.Wrong("version", "old_version", "时限刚被别人改过，请刷新后再改", "Somebody has just changed these deadlines. Load them again.")
	}
	a, err := b.adjustable(def)
	if err != nil {
		return out, err
	}
	profiles, err := a.with(a.rows(b.app.Node.Catalog(), c.Caller.Lang), in.Limits)
	if err != nil {
		return out, err
	}
	if !slices.EqualFunc(profiles, def.Profiles, func(x, y domain.Profile) bool { return reflect.DeepEqual(x, y) }) {
		stored, err := b.app.Records.Record(policy.DefinitionID(ref.Hash))
		if err != nil {
			return out, err
		}
		text, err := catalog.WithDeadlines([]byte(strings.Join(stored.List("lines"), "\n")), p.NextVersion(def.ID), profiles)
		if err != nil {
			return out, err
		}
		result, err := b.PutDefinition(c.Context, c.Caller, api.DefinitionInput{YAML: string(text)})
		if err != nil || !result.Adopted {
			return out, cmp.Or(err, fmt.Errorf("masterdata: deadlines of %s: %v", def.ID, result.Problems))
		}
	}
	return b.deadlines(c.Caller)
}

// with returns the kind's own profiles after a change. One that is back at its shipped values follows the release again.
func (a adjustable) with(rows []DeadlineRow, limits map[string]string) ([]domain.Profile, error) {
	var wrong errs.InputError
	profiles, changed := a.def.Profiles, map[string]clock.Profile{}
	for _, key := range slices.Sorted(maps.Keys(limits)) {
		limit, err := clock.ParseLimit(limits[key])
		at := slices.IndexFunc(rows, func(r DeadlineRow) bool { return r.Key == key })
		switch {
		case at < 0:
			wrong.Add(key, "unknown_field", "没有这项时限，或者它是法定期限", "There is no such limit, or the law sets it.")
		case err != nil || limit.N > longestLimit:
			wrong.Add(key, "bad_limit", "请填 1 到 999 的整数", "Give a whole number from 1 to 999.")
		case limit.String() != rows[at].Limit:
			id, row, _ := strings.Cut(key, "/")
			if _, begun := changed[id]; !begun {
				profile := a.inForce[id]
				profile.Rules = maps.Clone(profile.Rules)
				changed[id] = profile
			}
			rule := changed[id].Rules[row]
			rule.Limit = limit
			changed[id].Rules[row] = rule
		}
	}
	for _, id := range slices.Sorted(maps.Keys(changed)) {
		isIt := func(p domain.Profile) bool { return p.ID == id }
		switch at := slices.IndexFunc(a.basis.Profiles, isIt); {
		case !maps.Equal(changed[id].Rules, a.shipped[id].Rules):
			profiles = catalog.WithProfile(profiles, inWords(changed[id]))
		case at >= 0:
			profiles = catalog.WithProfile(profiles, a.basis.Profiles[at])
		default:
			profiles = slices.DeleteFunc(slices.Clone(profiles), isIt)
		}
	}
	return profiles, wrong.OrNil()
}

const longestLimit = 999

func inWords(p clock.Profile) domain.Profile {
	out := domain.Profile{ID: p.ID, Title: domain.Text{ZH: p.Title.ZH, EN: p.Title.EN}, Source: ownSource, Rules: map[string]domain.Deadline{}}
	for row, r := range p.Rules {
		out.Rules[row] = domain.Deadline{Limit: r.Limit.String(), Warn: r.Warn.String(), Yellow: r.Yellow.String(), Red: r.Red.String()}
	}
	return out
}
