package open311

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

const (
	usualDays    = 90
	mostRequests = 1000
)

type request struct {
	ID          string   `xml:"service_request_id" json:"service_request_id"`
	Status      string   `xml:"status" json:"status"`
	StatusNotes string   `xml:"status_notes" json:"status_notes"`
	ServiceName string   `xml:"service_name" json:"service_name"`
	ServiceCode string   `xml:"service_code" json:"service_code"`
	Description string   `xml:"description" json:"description"`
	Agency      string   `xml:"agency_responsible" json:"agency_responsible"`
	Requested   string   `xml:"requested_datetime" json:"requested_datetime"`
	Updated     string   `xml:"updated_datetime" json:"updated_datetime"`
	Address     string   `xml:"address" json:"address"`
	Lat         *float64 `xml:"lat,omitempty" json:"lat"`
	Long        *float64 `xml:"long,omitempty" json:"long"`
	at          int64
}

func moment(ms int64) string { return time.UnixMilli(ms).In(records.Local).Format(time.RFC3339) }

// period is the one that a request names; from when, where it names none.
func (a *asking) period(usual time.Time) (from, to int64, err error) {
	bounds := [2]int64{usual.UnixMilli(), math.MaxInt64}
	for i, name := range []string{"start_date", "end_date"} {
		if text := a.form.FormValue(name); text != "" {
			at, err := time.Parse(time.RFC3339, strings.ReplaceAll(text, " ", "+")) // a plus that was not escaped
			if err != nil {
				return 0, 0, wrong(name+" 应写成 2026-12-01T08:00:00+08:00", name+" is written like 2026-12-01T08:00:00+08:00.")
			}
			bounds[i] = at.UnixMilli() + int64(i)*999
		}
	}
	return bounds[0], bounds[1], nil
}

// among reports whether a parameter lists a value, or is not given.
func (a *asking) among(name, value string) bool {
	return a.form.FormValue(name) == "" || slices.Contains(strings.Split(a.form.FormValue(name), ","), value)
}

func (b *Open311) requests(a *asking) (any, error) {
	from, to, err := a.period(b.integrations.Now().AddDate(0, 0, -usualDays))
	named := strings.FieldsFunc(cmp.Or(a.item, a.form.FormValue("service_request_id")), func(r rune) bool { return r == ',' })
	if err != nil {
		return nil, err
	}
	all, err := b.published(a)
	if err == nil {
		err = b.eachOwn(a, from, named, func(r *domain.Record) error {
			one, err := b.requestOf(a, r)
			all = append(slices.DeleteFunc(all, func(public request) bool { return public.ID == one.ID }), one)
			return err
		})
	}
	all = slices.DeleteFunc(all, func(r request) bool {
		if len(named) > 0 {
			return !slices.Contains(named, r.ID)
		}
		return r.at < from || r.at > to || !a.among("status", r.Status) || !a.among("service_code", r.ServiceCode)
	})
	if slices.SortFunc(all, func(x, y request) int { return cmp.Compare(y.at, x.at) }); a.item != "" && len(all) == 0 {
		return nil, cmp.Or[error](err, errNone)
	}
	return list{"service_requests", "request", all[:min(len(all), mostRequests)]}, err
}

// requestOf says how a matter stands, and none of its words.
func (b *Open311) requestOf(a *asking, r *domain.Record) (request, error) {
	lead, err := b.integrations.Leading(r)
	if err != nil {
		return request{}, err
	}
	v, wish := b.app.Views.For(a.Caller), wishOf(r.Text("type"), r.Text("line"))
	def, _ := v.Policy.Definition(lead.Definition)
	return request{ID: r.ID.String(), Status: map[bool]string{true: "closed", false: "open"}[b.integrations.Done(lead)],
		StatusNotes: outward.Sentence(def, lead.State).In(v.Lang), ServiceName: wish.Name.In(v.Lang), ServiceCode: wish.Code,
		Agency: v.Policy.Name(lead.Custodian), Requested: moment(r.CreatedAt), Updated: moment(lead.ChangedAt), at: r.CreatedAt}, nil
}

// published are matters in the words that were approved, at the centre of their village.
func (b *Open311) published(a *asking) ([]request, error) {
	p, out := b.app.Node.Policy(), []request{}
	news, err := b.office.PublishedNews(a.tenant)
	for _, n := range news {
		r, err := b.matterOf(n.ID)
		if err != nil {
			return nil, err
		}
		if r == nil || slices.ContainsFunc(out, func(newer request) bool { return newer.ID == r.ID.String() }) {
			continue
		}
		one, err := b.requestOf(a, r)
		if err != nil {
			return nil, err
		}
		village := cmp.Or(r.Text(domain.FieldVillage), r.Custodian)
		one.Description, one.Address = n.Title+"\n"+n.Text, p.Name(village)
		if o := p.ByCode[village]; o != nil && o.Lng != 0 {
			one.Lat, one.Long = new(float64(o.Lat)/1e6), new(float64(o.Lng)/1e6)
		}
		out = append(out, one)
	}
	return out, err
}

// matterOf is what a notice tells the public about; nil for none, or one that is withheld by now.
func (b *Open311) matterOf(notice string) (*domain.Record, error) {
	id, err := envelope.ParseRecordID(notice)
	if err != nil {
		return nil, err
	}
	n, err := b.app.Records.Record(id)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(n.Links, func(l domain.Link) bool { return l.Relation == "public" })
	if at < 0 {
		return nil, nil
	}
	r, err := b.integrations.Find(n.Links[at].Record)
	if r == nil {
		return nil, err
	}
	if def, _ := b.app.Node.Policy().Definition(r.Definition); released.Withheld(def, r) {
		return nil, nil
	}
	return r, nil
}

// eachOwn visits the reports that the asking system brought: those named, or else those
// that changed since a time.
func (b *Open311) eachOwn(a *asking, since int64, named []string, visit func(*domain.Record) error) error {
	if a.system == nil {
		return nil
	}
	ifOwn := func(r *domain.Record) error {
		if r == nil || len(r.Steps) == 0 || r.Steps[0].Step != integration.StepTakeIn {
			return nil
		}
		values, err := b.app.Records.Inspect(r).Values(integration.FieldNumber)
		if err != nil || idOf(a.system, records.Text(values[integration.FieldNumber])) != r.ID {
			return err
		}
		return visit(r)
	}
	for _, name := range named[:min(len(named), mostRequests)] {
		id, _ := envelope.ParseRecordID(name) // what is none is not found
		r, err := b.integrations.Find(id)
		if err = cmp.Or(err, ifOwn(r)); err != nil {
			return err
		}
	}
	if len(named) > 0 {
		return nil
	}
	if err := b.app.Records.Sync(a.Context); err != nil {
		return err
	}
	return b.integrations.Each(a.Context, a.tenant, records.KindEvent, func(r *domain.Record) (bool, error) {
		err := ifOwn(r)
		for _, id := range records.Duplicates(r) {
			child, failed := b.integrations.Find(id)
			err = cmp.Or(err, failed, ifOwn(child))
		}
		return r.ChangedAt >= since, err
	})
}

type update struct {
	ID          string `xml:"update_id" json:"update_id"`
	Request     string `xml:"service_request_id,omitempty" json:"service_request_id,omitempty"`
	Status      string `xml:"status,omitempty" json:"status,omitempty"`
	Updated     string `xml:"updated_datetime,omitempty" json:"updated_datetime,omitempty"`
	Description string `xml:"description,omitempty" json:"description,omitempty"`
	at          int64
}

// updates are what a citizen reads at the window: states, and what the office answered.
func (b *Open311) updates(a *asking) (any, error) {
	from, to, err := a.period(b.integrations.Now().AddDate(0, 0, -1))
	if err != nil {
		return nil, err
	}
	out, seen := []update{}, map[envelope.RecordID]bool{}
	err = b.eachOwn(a, from, nil, func(r *domain.Record) error {
		if seen[r.ID] {
			return nil
		}
		seen[r.ID] = true
		all, err := b.updatesOf(a, r)
		out = append(out, slices.DeleteFunc(all, func(u update) bool { return u.at < from || u.at > to })...)
		return err
	})
	slices.SortStableFunc(out, func(x, y update) int { return cmp.Compare(x.at, y.at) })
	return list{"service_request_updates", "request_update", out}, err
}

func (b *Open311) reader() outward.Reader {
	return outward.NewReader(b.app, b.integrations.OtherSystems)
}

func (b *Open311) told(r *domain.Record) (outward.Told, error) {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known {
		return outward.Told{}, errs.ErrUnknownKind
	}
	return b.reader().Read(def, r)
}

func (b *Open311) updatesOf(a *asking, r *domain.Record) (out []update, err error) {
	lead, err := b.integrations.Leading(r)
	told, failed := b.told(r)
	if err = errors.Join(err, failed); err != nil {
		return nil, err
	}
	v, entries := b.app.Views.For(a.Caller), slices.Clone(r.Steps[1:])
	def, _ := v.Policy.Definition(lead.Definition)
	if lead != r { // how that goes since
		merged := records.LastStep(r, string(domain.MergeInto)).At
		entries = append(entries, slices.DeleteFunc(slices.Clone(lead.Steps), func(e domain.Entry) bool { return e.At < merged })...)
	}
	words := map[envelope.OpID]released.Text[released.System]{}
	for _, text := range told.Texts {
		kind, _ := v.Policy.Definition(text.Of.Definition)
		if text.Occasion != outward.Reply && (text.State == "" || !text.Restricted && released.Withheld(kind, text.Of)) {
			continue // Earlier releases sent only replies here, and a matter may have been restricted since.
		}
		if words[text.Entry.Op], err = outward.Release[released.System](b.reader(), &text); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(entries, func(e domain.Entry) bool { return e.Op == text.Entry.Op }) {
			entries = append(entries, domain.Entry{Op: text.Entry.Op, At: text.Entry.At})
		}
	}
	slices.SortStableFunc(entries, func(x, y domain.Entry) int { return cmp.Compare(x.At, y.At) })
	stands := "OPEN"
	for _, e := range entries {
		if e.To != "" && e.To != e.From {
			stands = map[bool]string{true: "CLOSED", false: "OPEN"}[status.PhaseOf(def, e.To).Over()]
		}
		if said := cmp.Or(words[e.Op].String(), outward.Progress(v.Policy, def, e).In(v.Lang)); said != "" {
			out = append(out, update{ID: integration.ID("update", r.ID.String(), e.Op.String()).String(), Request: r.ID.String(),
				Status: stands, Updated: moment(e.At), Description: said, at: e.At})
		}
	}
	return out, nil
}
