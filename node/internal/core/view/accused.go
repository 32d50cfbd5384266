package view

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// GoesTo names those who would know of a draft that accuses somebody, nobody
// before it says whom.
func (v *Viewer) GoesTo(def *domain.Definition, fields map[string]any) []string {
	field, asks := def.FieldAt(domain.FieldAccused)
	if !asks || fields[domain.FieldAccused] == nil || !domain.WouldAccuse(def, nil, &envelope.Operation{Open: fields}) {
		return nil
	}
	rd := &matter.Reader{P: v.Policy, Box: v.Box.Matters, Def: def, Out: matter.Values{Open: map[string]any{}}}
	if rd.Accused(field, fields[domain.FieldAccused]); len(rd.Out.Text) == 0 {
		return nil
	}
	tenant := v.Policy.HomeOf(v.Caller, v.Box.Ledger.Organisation())
	chosen, _ := matter.StringList(fields[domain.FieldAssigned])
	named := append(slices.Clone(chosen), v.Caller.User.String())
	r := &domain.Record{CreatedBy: v.Caller.User, Custodian: tenant, Holder: tenant}
	var names []string
	for _, id := range v.Policy.ToKnow(def, r, domain.AccusedIn(rd.Out.Text[0].Value), named, nil) {
		if name := v.AccountName(id); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// accusedText says who is accused in words.
func (v *Viewer) accusedText(a policy.Accused) string {
	if !a.Somebody() {
		return v.Say("不涉及本地单位和人员", "Nobody here")
	}
	return v.targets(a)
}

const fullAge = 18

// Protect proposes to restrict a draft that tells of somebody whom the law
// protects, until somebody has chosen: by an ID card, or by what it says.
func (v *Viewer) Protect(def *domain.Definition, fields map[string]any) (*api.Protection, error) {
	propose := func(reason, why string) *api.Protection {
		path, code := markOf(def, reason)
		if chosen, _ := fields[path].(string); code == "" || chosen != "" {
			return nil
		}
		return &api.Protection{Path: path, Value: code, Text: v.FieldText(def, path, code), Why: why}
	}
	var said strings.Builder
	for _, path := range matter.SortedKeys(fields) {
		field, known := def.FieldAt(path)
		text, is := fields[path].(string)
		switch {
		case !known || !is || !field.Sealed():
		case field.Mask == domain.MaskIDCard:
			if p := propose("minor", v.Say("身份证显示未满十八周岁", "the ID card is of somebody below 18")); p != nil && v.underAge(text) {
				return p, nil
			}
		case field.Sensitivity == domain.SenseTeam:
			fmt.Fprintln(&said, text)
		}
	}
	cues, err := v.Box.Lookup.CuesIn(v.Policy.TenantOfCaller(v.Caller), said.String())
	if err != nil {
		return nil, err
	}
	for _, cue := range cues.Found {
		why := v.Say("像是反映本单位工作人员的问题", "it seems to accuse somebody who works here")
		if cue.Words != "" {
			why = v.Say("写到“"+cue.Words+"”", "it says “"+cue.Words+"”")
		}
		if p := propose(cue.Reason, why); p != nil {
			return p, nil
		}
	}
	return nil, nil
}

// markOf is the value by which matters of a kind are restricted for a reason,
// "" where they cannot be. An informer's petition is marked by its purpose.
func markOf(def *domain.Definition, reason string) (path, code string) {
	if records.MayRestrict(def, reason) {
		return records.FieldRestricted, reason
	}
	if c := def.Restricted; c != nil && reason == lookup.Informed {
		for _, by := range append([]domain.Condition{*c}, c.Any...) {
			if by.Field != records.FieldRestricted && len(by.In) == 1 {
				return by.Field, by.In[0]
			}
		}
	}
	return "", ""
}

// underAge reads the day of birth of a whole ID card number.
func (v *Viewer) underAge(idcard string) bool {
	number := domain.NormalNumber(idcard)
	if !domain.ValidIDCard(number) || len(number) != 18 {
		return false
	}
	born, err := time.ParseInLocation("20060102", number[6:14], records.Local)
	return err == nil && born.AddDate(fullAge, 0, 0).After(time.UnixMilli(v.Now))
}
