package complaint

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// roleWords are how people speak of those who hold a role, without their names.
var roleWords = map[string][]string{
	domain.RoleLeader:         {"镇长", "乡长", "镇领导", "镇书记", "党委书记", "街道主任", "街道书记"},
	domain.RoleDutyOfficer:    {"值班员", "值班人员", "值班干部"},
	domain.RoleVillageCadre:   {"支书", "村书记", "社区书记", "村主任", "社区主任", "村长", "村干部", "社区干部", "村委", "居委", "村会计"},
	domain.RoleGridMember:     {"网格员"},
	domain.RoleStationOfficer: {"所长", "站长", "队长", "执法队", "城管", "民警", "协警"},
}

// MentionsOf is Mentions for the words of a matter. Until somebody has said who is accused, it goes to nobody whom it mentions.
func MentionsOf(box Box, p *policy.Policy, def *domain.Definition, r *domain.Record) (func(account string) bool, error) {
	var said strings.Builder
	for _, path := range slices.Concat(def.Search.Text, records.PathsOf(r, def.Search.Names)) {
		text, err := textAt(box, r, path)
		if err != nil {
			return nil, err
		}
		fmt.Fprintln(&said, text)
	}
	for _, e := range r.Appended { // The box enters what the reporter adds as its own notes.
		for _, field := range e.Written() {
			if e.Actor.Role == domain.RoleBox && (field.Path == domain.InNote || e.Effect == domain.CustomEntry) && field.Part == seal.Full {
				text, err := opened(box, r, field)
				if err != nil {
					return nil, err
				}
				fmt.Fprintln(&said, text)
			}
		}
	}
	return Mentions(box, p, r.Custodian, said.String()), nil
}

// Mentions returns a test of whether a text names an account's person, office or role at a tenant.
// An account that fails to load counts as mentioned, so that an error gives nobody access.
func Mentions(box Box, p *policy.Policy, tenant, text string) func(account string) bool {
	has := func(word string) bool { return strings.Contains(text, word) }
	return func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		if err != nil || p.Accounts[id] == nil {
			return true
		}
		r, err := box.Record(id)
		if err != nil {
			return true
		}
		name, err := textAt(box, r, "name")
		return err != nil || slices.ContainsFunc(WordsFor(p, tenant, p.Accounts[id], name), has)
	}
}

// WordsFor returns the words that mention somebody in a text of a tenant: their name, their offices and their posts.
func WordsFor(p *policy.Policy, tenant string, acc *policy.Account, name string) []string {
	words := []string{name}
	for _, g := range acc.Grants {
		if p.TenantOf(g.Organisation) != tenant {
			continue
		}
		if words = append(words, roleWords[g.Role]...); g.Organisation != tenant {
			words = append(words, p.Name(g.Organisation))
		}
	}
	return slices.DeleteFunc(words, func(word string) bool { return word == "" })
}

// textAt returns a field as text. It is empty if the field is missing.
func textAt(box Box, r *domain.Record, path string) (string, error) {
	if value := r.Open[path]; value != nil {
		return fmt.Sprint(value), nil
	}
	field, found := r.SealedAt(path, seal.Full)
	if !found {
		return "", nil
	}
	return opened(box, r, field)
}

// opened returns the text of a sealed field. It is empty if the field is erased or sealed to another tenant.
func opened(box Box, r *domain.Record, field envelope.SealedField) (string, error) {
	text, err := box.Open(r, field)
	if errors.Is(err, errs.ErrErased) || errors.Is(err, errs.ErrNotGranted) {
		return "", nil
	}
	return text, err
}
