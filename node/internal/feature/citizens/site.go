package citizens

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const (
	kindNotice    = "notice"
	kindCovenant  = "covenant"
	stepAskPublic = "ask_public"
	stepPublish   = "publish"
	stepWithhold  = "withhold"
	stepAnnounce  = "announce"
	stepConclude  = "conclude"
	fieldUntil    = "opinions_until"
	fieldOutcome  = "outcome"
)

// asking are the steps by which somebody asks that the public may read a notice, or
// what was added to it.
var asking = []string{stepAnnounce, stepAskPublic, stepConclude}

// show puts what the organisation shows, when it is otherwise than what stands there.
func (b *Citizens) show(ctx context.Context, client *wire.Client, tenant string, l *line) error {
	site, err := b.siteOf(tenant)
	if err != nil {
		return err
	}
	raw, err := json.Marshal(site)
	if err != nil {
		return err
	}
	sum := envelope.Sum(raw)
	hash := hex.EncodeToString(sum[:])
	b.mu.Lock()
	stands := l.shown == hash
	b.mu.Unlock()
	if stands {
		return nil
	}
	if err := client.Show(ctx, site); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	l.shown = hash
	return nil
}

func phoneOf(o *policy.Organisation) string {
	if o == nil {
		return ""
	}
	return o.Phone
}

func (b *Citizens) siteOf(tenant string) (wire.Site, error) {
	p := b.app.Node.Policy()
	site := wire.Site{Name: p.Name(tenant), Phone: phoneOf(p.ByCode[tenant]), Holds: true,
		Villages: []wire.Village{}, Offices: []wire.Office{}, Applications: b.applications(tenant)}
	if o := p.ByCode[tenant]; o != nil && o.Parent != "" {
		site.Region = p.Name(o.Parent)
	}
	for _, code := range p.Within(tenant) {
		o := p.ByCode[code]
		switch {
		case o == nil || o.Closed || p.TenantOf(code) != tenant: // a township below has pages of its own
		case o.Level == domain.LevelVillage:
			site.Villages = append(site.Villages, wire.Village{Code: code, Name: o.Name, Phone: o.Phone})
		case o.Phone != "" && (o.Level == domain.LevelStation || o.Level == domain.LevelCommittee):
			site.Offices = append(site.Offices, wire.Office{Name: o.Name, Phone: o.Phone})
		}
	}
	var err, failed error
	site.News, err = b.published(p, tenant, kindNotice, publishedAt)
	site.Rules, failed = b.published(p, tenant, kindCovenant, b.covenantShownSince)
	slices.SortStableFunc(site.News, newestFirst)
	if err = errors.Join(err, failed); err != nil {
		return site, err
	}
	if site.Services, err = b.services(tenant); err != nil {
		return site, err
	}
	site.GreenUntil, err = b.greenUntil(tenant)
	site.Texts, failed = b.texts.available(tenant)
	return site, errors.Join(err, failed)
}

// PublishedNews are the notices of a tenant that two people approved for the public.
func (b *Citizens) PublishedNews(tenant string) ([]wire.News, error) {
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	return b.published(b.app.Node.Policy(), tenant, kindNotice, publishedAt)
}

// covenantShownSince returns since when a covenant is in force, or its draft is open for opinions. Otherwise it returns 0.
func (b *Citizens) covenantShownSince(r *domain.Record) (at int64) {
	if r.State == stateActive {
		return r.ChangedAt
	}
	for _, e := range r.Steps {
		if e.Step == "ask_opinions" {
			at = e.At
		} else if e.Step == stepWithhold || e.To != "" && e.To != e.From {
			at = 0
		}
	}
	if endOfDay(r.Text(fieldUntil)) <= b.now().UnixMilli() {
		return 0
	}
	return at
}

// published are the records of a kind that the public may read, with the time from
// which each is public; 0 for one that is not.
func (b *Citizens) published(p *policy.Policy, tenant, kind string, since func(*domain.Record) int64) ([]wire.News, error) {
	out, subjects := []wire.News{}, map[string]warningSubject{}
	defer func() { keepNewestWarning(out, subjects) }()
	rows := b.app.Records.MergeIndexes(false, records.KeyOf("c", tenant, kind)) // what changed last comes first
	for len(out) < wire.MostNews {
		hit, more, err := rows.Next()
		if err != nil || !more {
			return out, err
		}
		r, err := b.app.Records.Record(hit.ID)
		if err != nil {
			return out, err
		}
		at := since(r)
		if at == 0 || r.Erased {
			continue
		}
		about, withheld, err := b.subjectOf(r)
		values, failed := b.publicWords(r, domain.FieldTitle, fieldContent)
		if err = errors.Join(err, failed); err != nil {
			return out, err
		}
		if withheld {
			if out, err = b.addIssuersWords(out, r, about, subjects); err != nil {
				return out, err
			}
			continue
		}
		n := wire.News{ID: r.ID.String(), Stage: r.Text("stage"), At: at, By: p.Name(cmp.Or(r.Text(domain.FieldVillage), r.Custodian))}
		if about != nil {
			n.Section = sections[about.Definition.ID]
		}
		n.Title, n.Text = values[domain.FieldTitle].String(), values[fieldContent].String()
		if err := errors.Join(b.answerable(p, r, &n), b.markWarning(&n, r, about, subjects)); err != nil {
			return out, err
		}
		out = append(out, n)
	}
	return out, nil
}

// newestFirst puts what was published last on top.
func newestFirst(a, b wire.News) int { return cmp.Compare(b.At, a.At) }

// answerable adds what people may do with a piece of news: say what they think of it,
// or join the matter that it is about.
func (b *Citizens) answerable(p *policy.Policy, r *domain.Record, n *wire.News) error {
	if r.State != stateActive {
		n.Until = endOfDay(r.Text(fieldUntil))
	}
	if concluded(r) {
		values, err := b.publicWords(r, fieldOutcome)
		if err != nil {
			return err
		}
		n.Outcome = values[fieldOutcome].String()
	}
	for _, l := range r.Links {
		if l.Relation != relationPublic {
			continue
		}
		about, err := b.app.Records.Record(l.Record)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		def, known := p.Definition(about.Definition)
		if known && unfit(p, def, about, r.Custodian) == nil {
			n.About, n.Village, n.Others = about.ID.String(), about.Text(domain.FieldVillage), len(records.Duplicates(about))+1
		}
	}
	return nil
}

// concluded: somebody has approved what is said of the opinions.
func concluded(r *domain.Record) (said bool) {
	for _, e := range r.Steps {
		switch e.Step {
		case stepConclude:
			said = false
		case stepPublish:
			said = r.Has(fieldOutcome)
		}
	}
	return said
}

// publishedAt is since when a notice is public, 0 where it is not. What is amended
// afterwards is approved anew.
func publishedAt(r *domain.Record) (at int64) {
	for _, e := range r.Steps {
		switch {
		case e.Step == stepPublish:
			at = e.At
		case e.Step == stepWithhold, e.Step == stepAskPublic, e.Effect == domain.Amend && len(e.Changed) > 0, e.To == "cancelled":
			at = 0
		}
	}
	return at
}

// asksApproval rings for whoever may approve what somebody wants the public to read.
func (b *Citizens) asksApproval(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	p := b.app.Node.Policy()
	if d.Def.ID != kindNotice || !slices.Contains(asking, d.Step.ID) {
		return nil, nil
	}
	custodian := p.TenantOf(p.Creator(c, d.Step).Organisation)
	if r != nil {
		custodian = r.Custodian
	}
	ring := matter.Alarm{Reason: "to_publish", Level: 3, Record: d.Record, Round: time.Now().UnixMilli(), Target: custodian}
	alarm, err := b.app.Commands.DraftCreate(b.app.Commands.SystemCaller(custodian), ring.ID(), records.KindAlarm, "", ring.Input())
	return []*matter.Draft{alarm}, err
}

// anotherApproves: nothing is shown to the public by one person alone.
func anotherApproves(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || d.Def.ID != kindNotice || d.Step.ID != stepPublish {
		return
	}
	for _, e := range slices.Backward(r.Steps) {
		asks := slices.Contains(asking, e.Step)
		if (asks || e.Effect == domain.Amend) && e.Actor.User == d.Caller.User {
			wrong.Add("", "another_person", "您申请公开的内容，须由另一人批准", "Another person must approve what you asked to publish.")
			return
		}
		if asks {
			return
		}
	}
	wrong.Add("", "not_asked", "请先申请向群众公开，并选择阶段", "First ask to publish it, and choose the stage.")
}
