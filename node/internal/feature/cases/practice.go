package cases

import (
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// Townships settle the same dispute in different ways. Side by side it shows where
// a common opinion helps. Codes and dates alone are read, of no restricted case.

var compares = route.Right{Permission: "practice", Who: []string{domain.RoleCountyOfficer, domain.RoleLeader, domain.RoleJusticeOfficer}}

const (
	kindMediation  = "mediation"
	fieldPerformed = "performed_on"
	stateBreached  = "breached"
)

// agreedOutcomes are the outcomes by which a dispute was settled.
var agreedOutcomes = []string{"written", "oral"}

// Practice is how tenants settled one type of dispute.
type Practice struct {
	Items []PracticeOf `json:"items"` // with cases, the most first
	All   PracticeOf   `json:"all"`
}

// PracticeOf are the figures of one tenant. Medians are of those that agreed.
type PracticeOf struct {
	Code     string `json:"code,omitempty"`
	Name     string `json:"name,omitempty"`
	Ended    int    `json:"ended"`
	Agreed   int    `json:"agreed"`
	Kept     int    `json:"kept"`
	Breached int    `json:"breached"`
	Days     int64  `json:"days"`   // median
	Amount   int64  `json:"amount"` // median in fen, of those with an amount

	days, amounts []int64
}

func (b *Cases) practice(c *route.Call, _ route.None) (out Practice, err error) {
	p := b.app.Node.Policy()
	out.Items = []PracticeOf{}
	for _, tenant := range p.Tenants(p.HomeOf(c.Caller, b.app.Node.Organisation())) {
		of := PracticeOf{Code: tenant, Name: p.Name(tenant)}
		if err := b.count(c.Context, p, &of, c.Query("type"), c.Whole("since")); err != nil {
			return out, err
		}
		out.All.add(of)
		if of.Ended > 0 {
			of.Days, of.Amount = median(of.days), median(of.amounts)
			out.Items = append(out.Items, of)
		}
	}
	out.All.Days, out.All.Amount = median(out.All.days), median(out.All.amounts)
	slices.SortStableFunc(out.Items, func(x, y PracticeOf) int { return y.Ended - x.Ended })
	return out, nil
}

// practiceKey names the list of a tenant's cases that have an outcome and share the first level of a type.
func practiceKey(tenant, typ string) []byte {
	const firstLevel = 2
	return records.KeyOf("practice", tenant, typ[:min(len(typ), firstLevel)])
}

func isMediation(r *domain.Record) bool { return r.Definition.ID == kindMediation }

// practiceTime is a case's last change. For an imported case it is its end, however lately it was imported.
func practiceTime(r *domain.Record) int64 {
	if c, dated := report.CaseOf(r, 0); r.Import != "" && dated {
		return min(r.ChangedAt, c.Ended)
	}
	return r.ChangedAt
}

func indexPractice(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if isMediation(d.R) && d.R.Text(d.Def.Search.Outcome) != "" {
		d.Key(practiceKey(d.R.Custodian, d.R.Text(d.Def.Search.Type)), practiceTime(d.R))
	}
}

// count reads a tenant's cases of one type since a time. While an upgrade still derives the index, it reads all cases.
func (b *Cases) count(ctx context.Context, p *policy.Policy, of *PracticeOf, typ string, since int64) error {
	list, from := practiceKey(of.Code, typ), since
	if !b.app.Records.ListsAreCurrent() {
		list, from = records.KeyOf("c", of.Code, kindMediation), 0
	}
	return b.app.Records.Each(list, from, math.MaxInt64, func(r *domain.Record) error {
		def, known := p.Definition(r.Definition)
		if known && !released.Withheld(def, r) && !r.Merged() && strings.HasPrefix(r.Text(def.Search.Type), typ) && practiceTime(r) >= since {
			of.take(def, r)
		}
		return ctx.Err()
	})
}

// take counts a case that has an outcome.
func (x *PracticeOf) take(def *domain.Definition, r *domain.Record) {
	outcome := r.Text(def.Search.Outcome)
	if outcome == "" || status.Mistaken(r) {
		return
	}
	x.Ended++
	if !slices.Contains(agreedOutcomes, outcome) {
		return
	}
	x.Agreed++
	if took, known := timeToAgree(def, r); known {
		x.days = append(x.days, took/(24*time.Hour).Milliseconds())
	}
	if amount := agreements.Sum(def, r); amount > 0 {
		x.amounts = append(x.amounts, amount)
	}
	switch {
	case r.Text(fieldPerformed) != "":
		x.Kept++
	case r.State == stateBreached:
		x.Breached++
	}
}

// timeToAgree returns how many milliseconds a case took. An imported one goes by the dates of its ledger, if that has them.
func timeToAgree(def *domain.Definition, r *domain.Record) (took int64, known bool) {
	if r.Import != "" {
		c, dated := report.CaseOf(r, 0)
		return c.Ended - c.Accepted, dated && c.Ended > 0 && r.Has("accepted_on") && r.Has("agreed_on")
	}
	for _, step := range r.Steps {
		if slices.Contains(step.Changed, def.Search.Outcome) {
			return step.At - r.CreatedAt, true
		}
	}
	return 0, false
}

func (x *PracticeOf) add(of PracticeOf) {
	x.Ended, x.Agreed, x.Kept, x.Breached = x.Ended+of.Ended, x.Agreed+of.Agreed, x.Kept+of.Kept, x.Breached+of.Breached
	x.days, x.amounts = append(x.days, of.days...), append(x.amounts, of.amounts...)
}

func median(of []int64) int64 {
	if len(of) == 0 {
		return 0
	}
	slices.Sort(of)
	return of[len(of)/2]
}
