package programs

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// Matter is a matter as a key may read it.
type Matter struct {
	ID          string `json:"id"`
	Number      string `json:"number" description:"The number that staff use. A mediation case or petition may get it only later."`
	Kind        string `json:"kind" description:"Such as event, mediation or petition."`
	State       string `json:"state" description:"One of the x-states of the kind's fields, such as EventFields."`
	StateTitle  string `json:"state_title"`
	Done        bool   `json:"done" description:"The work is over, here or in the matter that continues it. Staff can still reopen it."`
	Unit        string `json:"unit" description:"The name of the office that works on it."`
	CreatedAt   int64  `json:"created_at" description:"Unix milliseconds."`
	ChangedAt   int64  `json:"changed_at" description:"Unix milliseconds."`
	ContinuedIn string `json:"continued_in,omitempty" description:"The id of the matter into which it was merged or converted."`
	Erased      bool   `json:"erased,omitempty" description:"Its personal data was erased. Delete your copy."`

	Title          string `json:"title,omitempty" description:"Missing until it is released; the manual's API guide says when."`
	Content        string `json:"content,omitempty" description:"What happened, without names and numbers. Released with the title."`
	Result         string `json:"result,omitempty" description:"The answer for outsiders, or the checked result if none follows it."`
	ExternalNumber string `json:"external_number,omitempty" description:"Its number in another system. Released with the title."`

	Fields map[string]any `json:"fields" description:"Codes, counts and masked names and telephones, by the keys of its kind's fields."`

	record *domain.Record
}

// codedFields are the unencrypted fields that a key reads, in whichever kind has them.
var codedFields = []string{"type", "topic", "line", "dispute_type", "urgency", "source", "channel", "class", "village", "committee",
	"occurred_at", "occurred_on", "people_count", "scale", "amount", "method", "solved", "outcome", "decision", "rating"}

// reader reads matters for one request of a key.
type reader struct {
	*Programs
	integration.Call
	viewer  *view.Viewer
	outward outward.Reader
}

// readerFor returns a reader whose viewer is audited under the key's account. Its role is the upper bound: the key gets
// no matter that a leader could not read, and readable and read narrow that down.
func (b *Programs) readerFor(c integration.Call) reader {
	grants := []domain.Grant{{Role: domain.RoleLeader, Organisation: c.System.Tenant}}
	caller := policy.Caller{Subject: domain.Subject{User: c.System.ID, Grants: grants}, Lang: c.Caller.Lang}
	return reader{Programs: b, Call: c, viewer: b.app.Views.For(caller), outward: outward.NewReader(b.app, b.integrations.OtherSystems)}
}

// readable loads a matter if the key may know of it, and otherwise returns nil.
func (rd reader) readable(id envelope.RecordID) (*domain.Record, *domain.Definition, error) {
	r, err := rd.integrations.Find(id)
	if r == nil || !slices.Contains(rd.System.Kinds, r.Definition.ID) {
		return nil, nil, err
	}
	def, known := rd.viewer.Policy.Definition(r.Definition)
	if !known || domain.Restricted(def, r) || r.Custodian != rd.System.Tenant && rd.firstTenant(r) != rd.System.Tenant {
		return nil, nil, nil
	}
	if r.Custodian == rd.System.Tenant && rd.viewer.See(def, r).Sight < domain.FullSight(def) { // A leader cannot give what they lack.
		return nil, nil, nil
	}
	if counts, err := rd.app.Records.InEffect(r); err != nil || !counts {
		return nil, nil, err
	}
	return r, def, nil
}

// read returns nil for a matter that the key may not know of. Pass the result to handOut before it leaves.
func (rd reader) read(id envelope.RecordID) (*Matter, error) {
	r, def, err := rd.readable(id)
	if r == nil {
		return nil, err
	}
	m := &Matter{ID: r.ID.String(), Number: r.Number, Kind: def.ID, State: r.State, StateTitle: rd.viewer.StateTitle(def, r.State),
		CreatedAt: r.CreatedAt, ChangedAt: r.ChangedAt, Erased: r.Erased, Fields: map[string]any{}, record: r}
	told, err := rd.outward.Read(def, r)
	if err != nil {
		return nil, err
	}
	m.Done = told.Done()
	if m.Unit, err = rd.viewer.UnitName(def, r); err != nil {
		return nil, err
	}
	if next, replaced := records.Replacement(r); replaced {
		if successor, _, err := rd.readable(next); err != nil {
			return nil, err
		} else if successor != nil {
			m.ContinuedIn = next.String()
		}
	}
	retells, err := rd.app.Records.RetellsWithheld(r)
	if err != nil || retells || r.Erased || r.Custodian != rd.System.Tenant { // This leader agreed for this tenant's matters only.
		return m, err
	}
	for _, key := range codedFields {
		if value := r.Open[key]; value != nil {
			m.Fields[key] = value
		}
	}
	return m, rd.addTexts(m, def, r, told)
}

// addTexts adds what is released of a matter's words and people.
func (rd reader) addTexts(m *Matter, def *domain.Definition, r *domain.Record, told outward.Told) error {
	author, err := rd.authorOf(r)
	own, accepted := author != nil && author.ID == rd.System.ID, released.Accepted(def, r)
	if err != nil {
		return err
	}
	texts := map[string]integration.Text{}
	if err := rd.integrations.AddTexts(texts, def, r, true); err != nil {
		return err
	}
	// Before staff accept a matter, its author reads what nobody has changed. What an outsider wrote is for no other key.
	outsider := records.FromOutside(r) || def.ID != records.KindEvent && r.Steps[0].Step == integration.StepTakeIn
	readsAsEntered := own && !isChanged(def, r) || accepted && (own || !outsider)
	if readsAsEntered {
		m.Title, m.Content, m.ExternalNumber = texts["title"].String(), texts["content"].String(), texts["outer_number"].String()
	} else if wording, err := rd.app.Records.Protection.WordingOf(r); err != nil {
		return err
	} else if wording.Note != nil {
		m.Title, m.Content = wording.Text.FirstLine().Cut(longestTitle).String(), wording.Text.String()
	}
	if m.Result, err = rd.resultOf(def, r, told, texts["result"]); err != nil {
		return err
	}
	if err := view.MaskPeople(rd.viewer, []*domain.Record{r}, &m.Title, &m.Content, &m.Result); err != nil || !readsAsEntered {
		return err
	}
	people, err := rd.maskedPeople(def, r)
	for path, masked := range people {
		m.Fields[path] = masked.String()
	}
	return err
}

const longestTitle = 60 // characters

// isChanged reports whether a step has changed any text of a matter since it was entered.
func isChanged(def *domain.Definition, r *domain.Record) bool {
	isText := func(path string) bool {
		field, known := def.FieldAt(path)
		return known && field.Sealed()
	}
	return slices.ContainsFunc(r.Steps[1:], func(e domain.Entry) bool { return slices.ContainsFunc(e.Changed, isText) })
}

// resultOf returns the answer that staff wrote for outsiders. Only a matter that no outsider follows has none, and gives its
// checked result instead.
func (rd reader) resultOf(def *domain.Definition, r *domain.Record, told outward.Told, internal integration.Text) (string, error) {
	if final := told.Final; final != nil {
		if kind, _ := rd.viewer.Policy.Definition(final.Of.Definition); released.Withheld(kind, final.Of) {
			return "", nil
		}
		answer, err := outward.Release[released.System](rd.outward, final)
		return domain.MaskText(answer.String()), err
	}
	followed := r.Open["followed"] == true || records.FromOutside(r)
	if result, stands := records.ResultOf(def, r); stands && result.Checked && !followed && marks.AnswerOf(result.Step).State == "" {
		return internal.String(), nil
	}
	return "", nil
}

// maskedPeople returns the masked names and telephones of a matter's people, by their paths.
func (rd reader) maskedPeople(def *domain.Definition, r *domain.Record) (map[string]integration.Text, error) {
	masks := map[string]domain.Mask{}
	for _, sealed := range r.Sealed {
		field, known := def.FieldAt(sealed.Path)
		onPaper := strings.HasPrefix(sealed.Path, "documents/") // The papers also name staff and witnesses.
		if known && !onPaper && field.Sensitivity == domain.SenseIdentity {
			masks[sealed.Path] = field.Mask
		}
	}
	values, err := rd.app.Records.Carry(r, rd.integrations.OtherSystems).Values(slices.Collect(maps.Keys(masks))...)
	people := map[string]integration.Text{}
	for path, value := range values {
		if masked := released.Masked[released.System](masks[path], records.Text(value)); !masked.IsEmpty() {
			people[path] = masked
		}
	}
	return people, err
}

// handOut audits that the key reads some matters, and records whose texts it has, for the day on which one is restricted or erased.
func (rd reader) handOut(matters ...Matter) error {
	var withTexts []facts.Entry
	for _, m := range matters {
		if m.record.Custodian != rd.System.Tenant { // Only its state leaves.
			continue
		}
		if err := rd.viewer.NoteRead(m.record); err != nil {
			return err
		}
		if m.Title != "" || m.Result != "" {
			withTexts = append(withTexts, facts.Entry{Key: readerKey(m.record.ID, rd.System), Value: true})
		}
	}
	return rd.readers.PutAll(rd.Context, rd.System.Tenant, withTexts)
}

func (b *Programs) get(c integration.Call, _ route.None) (Matter, error) {
	id, err := c.Record()
	if err != nil {
		return Matter{}, err
	}
	rd := b.readerFor(c)
	m, err := rd.read(id)
	if m == nil || err != nil {
		return Matter{}, cmp.Or(err, errs.ErrNotFound)
	}
	return *m, rd.handOut(*m)
}
