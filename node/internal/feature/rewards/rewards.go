// Package rewards pays people for verified reports and mediated cases. It knows nothing
// of the scores of units.
package rewards

import (
	"cmp"
	"context"
	"crypto/sha256"
	"embed"
	"errors"
	"net/http"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const (
	kindList       = "reward_list"
	stateNone      = "none"
	stateDrawn     = "drawn"
	statePublished = "published"
	statePaid      = "paid"

	week      = 7 * 24 * records.HourMilli
	publicity = 5 * 24 * records.HourMilli // for which a list stands before it is paid
	year      = 12
)

// Rewards is what the box does for them.
type Rewards struct {
	app      *app.App
	stepping sync.Mutex
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &Rewards{app: a}
	b.joinInbox(reg)
	reg.StepHook(matter.OnlyVouched(kindList))
	reg.Routes(
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/rewards", ID: "listRewards",
			Summary: "The months of two years that are over; outside the centre those that were published"}, b.months),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/rewards/:month", ID: "getRewards",
			Summary: "Who gets what for a month"}, about(b, (*month).show)),
		b.app.Audit.Audited("rewards",
			route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/rewards/:month/sheet", ID: "getRewardSheet",
				Answers: route.MediaExcel, Summary: "The table for the treasury"}, about(b, (*month).workbook))),
		route.New(route.Route{Right: route.Reports, Method: route.Post, Path: "/rewards/:month", ID: "stepRewards", Repeat: route.Answer,
			Status:  http.StatusNoContent,
			Summary: "Draw the list up, strike a line, approve and publish it, or note that it was paid"}, b.step))
}

// month is the list of one before one person.
type month struct {
	app    *app.App
	view   *view.Viewer
	ctx    context.Context
	home   string
	keeps  bool // the person works at the centre
	of     report.Month
	record *domain.Record // in stateNone and without steps, where there is none
}

func (b *Rewards) current(c *route.Call) month {
	v := b.app.Views.For(c.Caller)
	home := v.Policy.HomeOf(c.Caller, b.app.Node.Organisation())
	return month{app: b.app, view: v, ctx: c.Context, home: home, keeps: v.Policy.Runs(c.Caller, home), of: report.MonthOf(v.Now)}
}

// other finds the list of a month. It is one record, however often it is begun.
func (m month) other(of report.Month) (_ *month, err error) {
	sum := sha256.Sum256(records.KeyOf("fengqiao/rewards/1", m.home, of.String()))
	id := envelope.RecordID(sum[:16])
	m.of = of
	if m.record, err = m.app.Records.Record(id); errors.Is(err, errs.ErrNotFound) {
		m.record, err = &domain.Record{ID: id, State: stateNone}, nil
	}
	return &m, err
}

func (m *month) approved() bool {
	return m.record.State == statePublished || m.record.State == statePaid
}

func (m *month) list() (l list, err error) {
	if m.record.State != stateNone {
		err = m.app.Files.ReadJSON(m.record, "lines", &l)
	}
	return l, err
}

func about[In, Out any](b *Rewards, take func(*month, In) (Out, error)) func(*route.Call, In) (Out, error) {
	return func(c *route.Call, in In) (out Out, err error) {
		of, ok := report.ParseMonth(c.Param("month"))
		m, err := b.current(c).other(of)
		if err != nil || !ok || of.To() > m.view.Now || !m.keeps && !m.approved() {
			return out, cmp.Or(err, errs.ErrNotFound)
		}
		return take(m, in)
	}
}

// RewardMonths are the newest first.
type RewardMonths struct {
	Items   []RewardMonth `json:"items"`
	InForce bool          `json:"in_force"` // the rules that rewards need
}

// RewardMonth is how one stands.
type RewardMonth struct {
	Month string `json:"month"`
	State string `json:"state" enum:"none,drawn,published,paid"`
	Waits bool   `json:"waits"` // for the caller to approve it
}

func (m *month) head() RewardMonth {
	leads := policy.HasRole(m.view.Caller.Grants, domain.RoleLeader) || policy.HasRole(m.view.Caller.Grants, domain.RoleCountyOfficer)
	second := records.LastStep(m.record, "draw").Actor.User != m.view.Caller.User
	return RewardMonth{m.of.String(), m.record.State, m.keeps && leads && second && m.record.State == stateDrawn}
}

func (b *Rewards) months(c *route.Call, _ route.None) (RewardMonths, error) {
	now, out := b.current(c), RewardMonths{Items: []RewardMonth{}}
	_, _, out.InForce = now.view.Policy.Kind(kindList)
	for back := range 2 * year {
		m, err := now.other(now.of.Add(-back - 1))
		if err != nil {
			return out, err
		}
		if m.keeps || m.approved() {
			out.Items = append(out.Items, m.head())
		}
	}
	return out, nil
}

// around is what the lists of a year before and after say to one.
type around struct {
	tariff  Tariff          // of the last before it
	spent   int64           // in its calendar year
	listed  map[string]bool // matters
	settled []report.Month  // before it: what came late for these is made up for
}

func (m *month) around() (around, error) {
	out := around{tariff: proposed, listed: map[string]bool{}}
	for n := -year; n <= year; n++ {
		other, err := m.other(m.of.Add(n))
		if err != nil {
			return out, err
		}
		if n == 0 || other.record.State == stateNone {
			continue
		}
		l, err := other.list()
		if err != nil {
			return out, err
		}
		for _, line := range l.Lines {
			out.listed[line.Matter] = true
		}
		if _, total := l.people(); other.approved() && other.of.String()[:4] == m.of.String()[:4] {
			out.spent += total
		}
		if n < 0 && other.approved() {
			out.tariff, out.settled = l.Tariff, append(out.settled, other.of)
		}
	}
	return out, nil
}
