package programs

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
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

	Title          string `json:"title,omitempty" description:"What this key entered, or else the desk's wording, or else the topic."`
	Content        string `json:"content,omitempty" description:"What this key entered, or else the desk's wording."`
	Result         string `json:"result,omitempty" description:"The checked answer for outsiders."`
	ExternalNumber string `json:"external_number,omitempty" description:"Its number in another system, if this key entered it."`

	Fields map[string]any `json:"fields" description:"Codes and counts by field. Names and telephones that this key entered are masked."`

	record   *domain.Record
	hasWords bool // and not only its topic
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
	state := status.State(r)
	m := &Matter{ID: r.ID.String(), Number: r.Number, Kind: def.ID, State: state, StateTitle: rd.viewer.StateTitle(def, state),
		CreatedAt: r.CreatedAt, ChangedAt: r.ChangedAt, Erased: r.Erased, Fields: map[string]any{}, record: r}
	told, err := rd.outward.Read(def, r)
	if err != nil {
		return nil, err
	}
	m.Done = told.Done()
	if m.Unit, err = rd.viewer.UnitName(def, r); err != nil {
		return nil, err
	}
	if next, replaced := status.Replacement(r); replaced {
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
	return m, rd.addTexts(m, def, r)
}

// addTexts adds what leaves a matter for any other system. A key reads its own words and people in place of the wording.
func (rd reader) addTexts(m *Matter, def *domain.Definition, r *domain.Record) error {
	said, err := rd.outward.Outgoing[released.System](def, r)
	if err != nil {
		return err
	}
	if m.Title, m.Result = said.Title.String(), said.Answer.String(); said.Worded {
		m.Content = said.Story.String()
	}
	m.hasWords = said.Worded || m.Result != ""
	author, err := rd.authorOf(r)
	if author == nil || author.ID != rd.System.ID {
		return err
	}
	own, err := rd.integrations.AsEntered(def, r, r.Steps[0].Changed...)
	m.Title, m.Content = own[domain.FieldTitle].String(), cmp.Or(own["content"], own["facts"]).String()
	m.ExternalNumber, m.hasWords = own[integration.FieldNumber].String(), true
	for path, value := range own {
		if field, known := def.FieldAt(path); known && field.Sensitivity == domain.SenseIdentity {
			if masked := released.Masked[released.System](field.Mask, value.String()); !masked.IsEmpty() {
				m.Fields[path] = masked.String()
			}
		}
	}
	return err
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
		if m.hasWords {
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
