package lookup

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/complaint"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// mostNamings bounds the answers that are remembered.
const mostNamings = 100_000

// naming asks whether one version of a matter holds one of the words for a person.
type naming struct {
	record   envelope.RecordID
	last     envelope.OpID
	appended int
	words    string
}

// namings remembers the answers, so that a matter is decrypted once for each change, and not at each request.
type namings struct {
	mu      sync.Mutex
	answers map[naming]bool
}

func (n *namings) get(q naming) (named, known bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	named, known = n.answers[q]
	return named, known
}

func (n *namings) put(q naming, named bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.answers == nil || len(n.answers) >= mostNamings {
		n.answers = map[naming]bool{}
	}
	n.answers[q] = named
}

// namesPerson reports whether the report of a matter, or of an alarm's matter, mentions somebody. One that fails to load does.
func (b *Lookup) namesPerson(def *domain.Definition, r *domain.Record, user envelope.RecordID) bool {
	p := b.Ledger.Policy.Load()
	if def.ID == records.KindAlarm {
		return b.sourceNamesPerson(p, r, user)
	}
	name, known := b.PersonalName(user)
	if !known || p.Accounts[user] == nil {
		return true
	}
	words := complaint.WordsFor(p, r.Custodian, p.Accounts[user], name)
	for _, g := range p.Accounts[user].Grants { // The name of a village or a grid says where something happened.
		if org := p.ByCode[g.Organisation]; org != nil && (org.Level == domain.LevelVillage || org.Level == domain.LevelGrid) {
			words = slices.DeleteFunc(words, func(word string) bool { return word == org.Name })
		}
	}
	asked := strings.Join(words, "\x00")
	if named, known := b.namings.get(naming{r.ID, r.LastA, len(r.Appended), asked}); known {
		return named
	}
	r, err := b.Ledger.Record(r.ID) // The caller's record may be a preview, whose new texts cannot be opened.
	if errors.Is(err, errs.ErrNotFound) {
		return false
	}
	var texts []string
	if err == nil {
		texts, err = b.reportedTexts(def, r)
	}
	if err != nil {
		b.Ledger.Log.Error("a matter cannot be checked for the name of somebody on the roster", "error", err)
		return true
	}
	said := strings.Join(texts, "\n")
	if records.IsEmergency(r) || danger.In(said) { // "The police are on their way" must not keep a police officer from sending help.
		words = slices.DeleteFunc(words, func(word string) bool { return word != name })
	}
	named := slices.ContainsFunc(words, func(word string) bool { return strings.Contains(said, word) })
	b.namings.put(naming{r.ID, r.LastA, len(r.Appended), asked}, named)
	return named
}

func (b *Lookup) sourceNamesPerson(p *policy.Policy, alarm *domain.Record, user envelope.RecordID) bool {
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	if err != nil {
		return false // It is about no matter.
	}
	r, err := b.Ledger.Record(id)
	if err != nil {
		return !errors.Is(err, errs.ErrNotFound)
	}
	def, known := p.Definition(r.Definition)
	return known && p.IsCasework(def.ID) && b.namesPerson(def, r, user)
}

// reportedTexts returns what was reported and added from outside. It leaves out who reported it and what was done about it.
func (b *Lookup) reportedTexts(def *domain.Definition, r *domain.Record) (texts []string, err error) {
	var fields []envelope.SealedField
	for _, path := range slices.Concat(def.Search.Text, records.PathsOf(r, def.Search.Names)) {
		if f, has := r.SealedAt(path, seal.Full); has && !slices.Contains([]string{"reporter_name", "result", "reply"}, path) {
			fields = append(fields, f)
		}
	}
	for i := range r.Appended {
		if note := records.FullValue(r.Appended[i].Sealed, domain.InNote); note != nil && IsReportedNote(&r.Appended[i]) {
			fields = append(fields, *note)
		} else if e := &r.Appended[i]; e.Effect == domain.CustomEntry && e.Actor.Role == domain.RoleBox {
			fields = append(fields, e.Sealed...)
		}
	}
	for _, f := range fields {
		text, err := b.Ledger.Open(r, f)
		if err != nil && !ledger.Unreadable(err) {
			return nil, err
		}
		texts = append(texts, text)
	}
	return texts, nil
}
