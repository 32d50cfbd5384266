package conversion

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// companions drafts what is written on the successor together with a step on its source.
func (s *service) companions(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	switch {
	case r == nil:
		return nil, nil
	case d.Step.Converts():
		return s.open(c, d, r)
	case d.Step.ID == stepJoin && d.Step.To == domain.StateConverted:
		return s.join(c, d, r)
	case d.Step.ID == stepComeBack && r.State == domain.StateConverted && !c.User.IsZero():
		return s.takeBack(d, r)
	}
	return nil, nil
}

// successorID is the same at every box, so that a conversion which is repeated after a seat has moved opens no second matter.
func successorID(source *domain.Record, kind string) envelope.RecordID {
	earlier := len(records.Ties(source, marks.Alongside))
	for _, e := range source.Steps {
		if e.To == domain.StateConverted && e.From != e.To {
			earlier++
		}
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "fengqiao/conversion/1\x00%s/%s/%d", source.ID, kind, earlier))
	return envelope.RecordID(sum[:16])
}

func (s *service) open(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	p, o := s.app.Node.Policy(), d.Step.Opens
	def, _, known := p.Kind(o.Kind)
	if !known {
		return nil, errs.ErrUnknownKind
	}
	if err := s.obstacle(p, d, r, def); err != nil {
		return nil, err
	}
	if live, err := s.liveAlongside(d.Def, r); err != nil || live != nil { // The successor that ran alongside takes over now.
		id, _ := records.Alongside(r)
		d.Values.Open[domain.InRecord] = id.String()
		return nil, err
	}
	fields, err := s.fieldsOf(r, d.Def, def, o)
	if err != nil {
		return nil, err
	}
	if _, has := def.FieldAt(domain.FieldCommittee); has {
		fields[domain.FieldCommittee] = committeeFor(p, c, r)
	}
	if err := lacking(def, func(key string) bool { return fields[key] == nil }); err != nil {
		return nil, err
	}
	holder := p.Receiver(r.Custodian, records.Text(fields[o.Holder]))
	if o.Kind == records.KindLegalAid {
		holder = p.JusticeOffice(r.Custodian)
	}
	id := successorID(r, o.Kind)
	d.Values.Open[domain.InRecord] = id.String()
	report := intake.Report{ID: id, From: r.ID, Kind: o.Kind, Step: o.Step, Fields: fields, Open: map[string]any{
		domain.InRecord: r.ID.String(), domain.InRelation: o.Relation, domain.InTo: holder}}
	for _, text := range d.Values.Text {
		if text.Path == domain.InNote {
			report.Remarks = append(report.Remarks, "转办说明："+text.Value)
		}
	}
	return s.app.Intake.DraftSuccessor(r, def, report)
}

// committeeFor prefers the committee that has the matter already, and then that of the person who converts it.
func committeeFor(p *policy.Policy, c policy.Caller, r *domain.Record) string {
	candidates := []string{r.Holder}
	for _, g := range c.Grants {
		candidates = append(candidates, g.Organisation)
	}
	for _, code := range candidates {
		if o := p.ByCode[code]; o != nil && o.Level == domain.LevelCommittee && p.TenantOf(code) == r.Custodian {
			return code
		}
	}
	return p.CommitteeFor(r.Custodian, r.Text(domain.FieldVillage))
}

// lacking names the required fields of the new matter for which the source has no value.
func lacking(def *domain.Definition, lacks func(key string) bool) error {
	var zh, en []string
	for i := range def.Fields {
		if f := &def.Fields[i]; f.Required && f.Default == "" && lacks(f.Key) {
			zh, en = append(zh, f.Title.ZH), append(en, f.Title.EN)
		}
	}
	if len(zh) == 0 {
		return nil
	}
	return errs.Wrong("", "lacking", def.Title.ZH+"需要"+strings.Join(zh, "、")+"，请先用“更正”补上",
		def.Title.EN+" needs: "+strings.Join(en, ", ")+". Amend this matter first.")
}

// fieldsOf returns the values of the new matter.
func (s *service) fieldsOf(r *domain.Record, from, to *domain.Definition, o *domain.Opening) (map[string]any, error) {
	fields := map[string]any{}
	for key, value := range o.Values {
		fields[key] = value
	}
	for key, source := range o.Copy {
		value := r.Open[source]
		if codes, translated := o.Codes[key]; translated {
			value = codes[r.Text(source)]
		}
		if value != nil && value != "" && value != int64(0) {
			fields[key] = value
		}
	}
	for key, sources := range o.Carry {
		for _, source := range slices.Backward(strings.Split(sources, "|")) { // The first that has a value wins.
			value, err := s.plain(r, from, source)
			if err != nil {
				return nil, err
			}
			if value != nil {
				fields[key] = value
			}
		}
	}
	if reason := r.Text(records.FieldRestricted); reason != "" {
		if !records.MayRestrict(to, reason) {
			return nil, errs.Wrong("", "restricted", "限制知悉的事项不能转为"+to.Title.ZH, "A restricted matter cannot become this kind.")
		}
		fields[records.FieldRestricted] = reason
	}
	if o.People == nil {
		return fields, nil
	}
	people, err := s.people(r, o.People)
	for n, person := range people {
		for key, value := range person {
			path := o.People.Group + "/" + strconv.Itoa(n) + "/" + key
			if _, has := to.FieldAt(path); has {
				fields[path] = value
			}
		}
	}
	return fields, err
}

// plain returns an encrypted value as a form would give it, or nil.
func (s *service) plain(r *domain.Record, def *domain.Definition, key string) (any, error) {
	if field, _ := def.FieldAt(key); field.Type != domain.TypePoint {
		values, err := s.app.Records.Carry(r, app.SameComplaint).Values(key)
		return values[key], err
	}
	values, err := s.app.Records.Carry(r, app.SameComplaint).Values(key + "/exact")
	if err != nil || len(values) == 0 {
		return nil, err
	}
	var lng, lat int64
	_, err = fmt.Sscanf(records.Text(values[key+"/exact"]), "%d,%d", &lng, &lat)
	return map[string]any{"lng": lng, "lat": lat}, err
}

// people returns the caller, and the other people of a matter if the conversion takes them. A caller who is also listed among
// the people stands once.
func (s *service) people(r *domain.Record, rule *domain.CarriedPeople) ([]map[string]string, error) {
	read := func(prefix string, keys ...string) (map[string]string, error) {
		person := map[string]string{}
		for _, key := range keys {
			values, err := s.app.Records.Carry(r, app.SameComplaint).Values(prefix + key)
			if err != nil {
				return nil, err
			}
			if text := records.Text(values[prefix+key]); text != "" {
				person[key] = text
			}
		}
		return person, nil
	}
	caller, err := read("reporter_", "name", "phone")
	if err != nil {
		return nil, err
	}
	var others []map[string]string
	for _, n := range r.Items("people") {
		person, err := read(fmt.Sprintf("people/%v/", n), "name", "phone", "idcard", "address")
		if err != nil {
			return nil, err
		}
		if person["name"] == cmp.Or(caller["name"], "匿名") {
			maps.Copy(person, caller)
			caller = person
		} else if rule.Others != nil {
			maps.Copy(person, rule.Others)
			others = append(others, person)
		}
	}
	if len(caller) == 0 {
		return others, nil
	}
	caller["name"] = cmp.Or(caller["name"], "（未留姓名）")
	maps.Copy(caller, rule.Caller)
	return append([]map[string]string{caller}, others...), nil
}
