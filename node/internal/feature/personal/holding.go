package personal

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// holding is a decrypted record.
type holding struct {
	lookup.Found
	match   string // "" if the person is not in it
	values  []value
	parties map[string]party
	// attached lists the attachments whose text has the person.
	attached []string
	// linked is set if the person is not in it, but in another record of the same complaint.
	linked bool
	// lead is the matter that it was merged into, or else the record itself.
	lead lookup.Found
}

// value is one text of a record.
type value struct {
	path   string
	field  *domain.Field // nil for a note
	text   string
	entry  *domain.Entry // the step that said or replaced it, nil for a present value
	former bool
}

func (v value) mask() domain.Mask {
	if v.field == nil || v.field.Sensitivity != domain.SenseIdentity {
		return ""
	}
	return v.field.Mask
}

func (v value) isCustom() bool {
	_, is := domain.CustomKey(v.path)
	return is
}

// listsPeople reports whether the text has a person or a household on each line. Even a party of the record gets only their own.
func (v value) listsPeople() bool {
	return slices.Contains([]string{"households", "others", "attendees"}, v.path)
}

// party keeps the values that a correction replaced apart, since they may have been somebody else's.
func (v value) party() string {
	if v.former || v.isCustom() { // Each custom entry may describe another person.
		return domain.OpText(v.entry.Op) + partyOf(v.path)
	}
	return partyOf(v.path)
}

// examine decrypts a record. It returns nil for one that the viewer may not read, that is erased, or that is secret.
func (q *request) examine(id envelope.RecordID) (*holding, error) {
	r, err := q.app.Records.Record(id)
	if err != nil {
		return nil, err
	}
	def, known := q.view.Policy.Definition(r.Definition)
	if !known || r.Erased || !holdsPeople(def) {
		return nil, nil
	}
	h := &holding{Found: q.view.See(def, r)}
	if h.Sight < domain.SightText {
		return nil, nil
	}
	if secret, err := q.isSecret(q.view.Policy, r); secret || err != nil {
		return nil, err
	}
	if h.lead.Def, h.lead.Record, err = q.app.Records.LeadOf(r); err != nil {
		return nil, err
	}
	if err := q.decrypt(h); err != nil {
		return nil, err
	}
	return h, q.judge(h)
}

func (q *request) decrypt(h *holding) error {
	read := func(sealed []envelope.SealedField, like value, fieldAt func(string) *domain.Field) error {
		for _, s := range sealed {
			like.path, like.field = s.Path, fieldAt(s.Path)
			if s.Part != seal.Full || like.field == nil && s.Path != domain.InNote && !like.isCustom() ||
				like.field != nil && like.field.Sensitivity == domain.SenseSecret {
				continue
			}
			var err error
			if like.text, err = q.view.Open(h.Record, s); err != nil && !ledger.Unreadable(err) {
				return err
			}
			if like.text != "" && !q.namesAccusation(like.text) {
				h.values = append(h.values, like)
			}
		}
		return nil
	}
	field := func(path string) *domain.Field {
		f, _ := h.Def.FieldAt(path)
		return f
	}
	if err := read(h.Record.Sealed, value{}, field); err != nil {
		return err
	}
	for _, e := range records.AllEntries(h.Record) {
		hidden, err := q.isAboutAccusation(e)
		if err != nil {
			return err
		}
		if hidden || q.view.HidesDraft(h.Def, h.Record, e) || marks.SaysOfErasing(&e) != "" {
			continue
		}
		step, _ := h.Def.Step(e.Step)
		input := func(path string) *domain.Field {
			return cmp.Or(q.view.CustomField(&e, path), records.InputField(step, path[1:]))
		}
		if err := read(e.Sealed, value{entry: &e}, input); err != nil {
			return err
		}
		if err := read(e.WasSealed, value{entry: &e, former: true}, field); err != nil {
			return err
		}
	}
	return nil
}

// judge says how surely a record is about the person.
func (q *request) judge(h *holding) error {
	h.parties = map[string]party{}
	for _, v := range h.values {
		if v.mask() != "" {
			t := h.parties[v.party()]
			t.add(q.person, v.mask(), v.text)
			h.parties[v.party()] = t
		}
	}
	h.joinFormer()
	namesake := false
	for _, t := range h.parties {
		namesake = namesake || t.isNamesake()
		if m := t.match(); m != "" && h.match != byNumber {
			h.match = m
		}
	}
	if h.match != "" || namesake {
		return nil
	}
	attached, err := q.view.Attached(h.Def, h.Record, h.Sight)
	for _, p := range attached {
		name := p.Text
		if p.File {
			name = p.Title
		}
		if q.person.isIn(p.Text) && !q.namesAccusation(name) && !slices.Contains(h.attached, name) {
			h.attached = append(h.attached, name)
		}
	}
	if len(h.attached) > 0 || slices.ContainsFunc(h.values, func(v value) bool { return q.person.isIn(v.text) }) {
		h.match = byMention
	}
	return err
}

// joinFormer counts replaced values as the person's own, unless that party once had another name or ID card.
func (h *holding) joinFormer() {
	replaced := map[string]bool{}
	for _, v := range h.values {
		if t := h.parties[v.party()]; v.former && (t.otherName || t.otherIDCard) {
			replaced[partyOf(v.path)] = true
		}
	}
	for _, v := range h.values {
		if now := partyOf(v.path); v.former && !replaced[now] && h.parties[now].isOwn() {
			h.parties[v.party()] = h.parties[now]
		}
	}
}

// isOwn reports whether the person is a party of the record. Of any other they get only what mentions them.
func (h *holding) isOwn() bool {
	for _, t := range h.parties {
		if t.isOwn() {
			return true
		}
	}
	return false
}

// hasOthers reports whether somebody else is a party of the record. Where the person is none, a number is enough for that.
func (q *request) hasOthers(h *holding) bool {
	for _, t := range h.parties {
		if !h.isOwn() && (t.otherPhone || t.otherIDCard) {
			return true
		}
	}
	names := records.PathsOf(h.Record, h.Def.Search.Names)
	return slices.ContainsFunc(h.values, func(v value) bool {
		return v.entry == nil && slices.Contains(names, v.path) && isName(v.text) && !q.person.hasName(v.text) &&
			!h.parties[v.party()].idcard
	})
}
