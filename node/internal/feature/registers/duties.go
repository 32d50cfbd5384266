package registers

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// The shipped list of responsibilities is the list of topics. It comes with the program and is no record, so every box has it
// from its first start. A township replaces a row with an entry of its own that has the topic's name, or turns the row off.

const kindDuty = "duty_item"

// responsibilities is a tenant's list of them, as one request reads it.
type responsibilities struct {
	proposers []proposer
	stations  []*policy.Organisation
	off       []string // codes of the topics that propose nothing
}

// responsibilitiesOf reads what can answer the questions of a step. The shipped list answers only that of the unit.
func (b *Registers) responsibilitiesOf(c *route.Call, tenant string, asked []string) (list responsibilities, err error) {
	if list.proposers, err = b.proposers(c, tenant, asked); err != nil || !slices.Contains(asked, askedUnit) {
		return list, err
	}
	p := b.app.Node.Policy()
	for _, code := range p.UnitsAt(tenant, domain.LevelStation) {
		list.stations = append(list.stations, p.ByCode[code])
	}
	rows, err := b.dutiesOff.Scan(tenant, "")
	for _, row := range rows {
		list.off = append(list.off, row.Key)
	}
	return list, err
}

// station returns the code of the station that is some office by its name or a former one, or "".
func (l responsibilities) station(office string) string {
	for _, word := range topic.OfficeNames(office) {
		has := func(name string) bool { return strings.Contains(name, word) }
		for _, station := range l.stations {
			if has(station.Name) || slices.ContainsFunc(station.Aliases, has) {
				return station.Code
			}
		}
	}
	return ""
}

// units returns those of a topic's offices that the township has, in their order. An unknown village is left out.
func (l responsibilities) units(t *topic.Topic, village string) (codes []string) {
	for _, office := range t.Offices {
		code := l.station(office)
		if office == topic.Village {
			code = village
		}
		if code != "" && !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	return codes
}

// own returns the township's entry that replaces a topic's row, or nil.
func (l responsibilities) own(t *topic.Topic) *entry {
	for _, e := range l.proposers {
		if e.register.ID == kindDuty && e.title == t.ZH {
			return e.entry
		}
	}
	return nil
}

// typeOf returns the type that the list gives to a matter by its topic, or "".
func (l responsibilities) typeOf(m matched) string {
	if m.topic.Topic == nil {
		return ""
	}
	if own := l.own(m.topic.Topic); own != nil {
		if types, _ := own.values["types"].([]string); len(types) > 0 && !slices.Contains(types, m.topic.Type) {
			return types[0]
		}
	} else if slices.Contains(l.off, m.topic.Code) {
		return ""
	}
	return m.topic.Type
}

// withShippedUnits adds the first unit of the matter's topic behind what the township's own words found, and the others at the end.
func (l responsibilities) withShippedUnits(v *view.Viewer, m matched, items []Proposal) []Proposal {
	t := m.topic.Topic
	if t == nil || l.own(t) != nil || slices.Contains(l.off, t.Code) {
		return items
	}
	if endangered := m.cry || m.grave() && danger.In(m.text); endangered && t.Type != typeEmergency && t.Type != typePublicOrder {
		return items // An everyday topic does not say who can help.
	}
	if m.abuse && t.Type == typeDispute {
		return items // Abuse is not for mediation.
	}
	units := slices.DeleteFunc(l.units(t, m.record.Text(domain.FieldVillage)), func(code string) bool { return m.unfit(v.Policy, code) })
	for i, code := range units {
		item := Proposal{Title: v.Say(t.ZH, t.EN), Reason: v.Say("也可能归其办理", "it may also be theirs"), Unsure: true,
			Values: map[string]any{askedUnit: code}}
		at := len(items)
		if i == 0 {
			item.Reason = m.topicReason(v)
		}
		if i == 0 && !m.topic.Weak {
			item.Unsure, item.byWords, item.shipped, item.fits = false, true, true, wordFits
			at = slices.IndexFunc(append(items, Proposal{}), func(other Proposal) bool { return !other.byWords })
		}
		items = slices.Insert(items, at, item)
	}
	return items
}

func (m matched) topicReason(v *view.Viewer) string {
	if m.topic.Words == "" {
		return v.Say("属于“"+m.topic.ZH+"”", "it is about “"+m.topic.EN+"”")
	}
	return mentions(v, m.topic.Words)
}

// withVillage offers the village where an event happened. It is preselected only for a known topic that nobody else answers for.
func withVillage(v *view.Viewer, m matched, items []Proposal) []Proposal {
	village := m.record.Text(domain.FieldVillage)
	if m.topic.Topic == nil || village == "" || v.Policy.TenantOf(village) != m.record.Custodian || m.record.Holder == village {
		return items
	}
	return append(items, Proposal{Title: v.Policy.Name(village), Reason: v.Say("事发村（社区）", "where it happened"),
		Values: map[string]any{askedUnit: village}, Unsure: len(items) > 0 || m.topic.Code == topic.Other || m.topic.Weak})
}

// ShippedDuties is the list of responsibilities that comes with the program, as it applies to the caller's township.
type ShippedDuties struct {
	Items []ShippedDuty `json:"items"`
}

// ShippedDuty says who answers for a topic.
type ShippedDuty struct {
	Topic    string `json:"topic"`
	Title    string `json:"title"`
	Name     string `json:"name"` // the title that an entry needs to replace this row
	Type     string `json:"type"`
	Lead     string `json:"lead,omitempty"` // the station that is proposed; missing for the village where it happened
	Replaced bool   `json:"replaced,omitempty"`
	Off      bool   `json:"off,omitempty"`
}

func (b *Registers) shippedDuties(c *route.Call, _ route.None) (ShippedDuties, error) {
	out, v := ShippedDuties{Items: []ShippedDuty{}}, b.app.Views.For(c.Caller)
	list, err := b.responsibilitiesOf(c, v.Policy.HomeOf(c.Caller, b.app.Node.Organisation()), []string{askedUnit})
	for _, t := range topic.All() {
		if t.Code == topic.Other {
			continue
		}
		duty := ShippedDuty{Topic: t.Code, Title: v.Say(t.ZH, t.EN), Name: t.ZH, Type: t.Type, Off: slices.Contains(list.off, t.Code)}
		if own := list.own(t); own != nil {
			duty.Replaced, duty.Lead = true, records.Text(own.values["lead"])
		} else if lead := cmp.Or(list.units(t, topic.Village)...); lead != topic.Village {
			duty.Lead = lead
		}
		out.Items = append(out.Items, duty)
	}
	return out, err
}

// DutySwitch turns a row of the shipped list off, or on again.
type DutySwitch struct {
	Topic string `json:"topic" maxLength:"40"`
	Off   bool   `json:"off"`
}

func (b *Registers) switchDuty(c *route.Call, in DutySwitch) (out ShippedDuties, err error) {
	if topic.ByCode(in.Topic) == nil {
		return out, errs.ErrNotFound
	}
	tenant, action := b.app.Node.Policy().HomeOf(c.Caller, b.app.Node.Organisation()), "duty_on"
	if in.Off {
		action, err = "duty_off", b.dutiesOff.Put(c.Context, tenant, in.Topic, true)
	} else {
		err = b.dutiesOff.Delete(c.Context, tenant, in.Topic)
	}
	if err == nil {
		err = b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: action, Result: "ok", Details: map[string]string{"topic": in.Topic}})
	}
	if err != nil {
		return out, err
	}
	return b.shippedDuties(c, route.None{})
}
