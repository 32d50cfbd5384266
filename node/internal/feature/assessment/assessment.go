// Package assessment scores townships, departments, villages and grids by the figures of
// the catalogue: a pledge at the year's beginning, a card each month, a result at its end.
package assessment

import (
	"cmp"
	"crypto/sha256"
	"embed"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const (
	kindScheme  = "assessment"
	kindEntry   = "assessment_entry"
	stateFrozen = "frozen"
)

// Assessments is what the box does for them.
type Assessments struct{ app *app.App }

var (
	assess     = route.Right{Permission: "assess", Who: []string{domain.RoleLeader, domain.RoleCountyOfficer}}
	takingPart = route.Right{Permission: "assessed", Who: append([]string{domain.RoleStationOfficer, domain.RoleJusticeOfficer,
		domain.RolePetitionOfficer, domain.RoleVillageCadre, domain.RoleGridMember}, route.Reports.Who...)}
)

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &Assessments{app: a}
	reg.Index(ledger.Lists{Part: "assessment", Version: 1, Of: listEntry})
	b.joinInbox(reg)
	reg.StepHook(matter.OnlyVouched(kindScheme, kindEntry))
	reg.Routes(
		route.New(route.Route{Right: takingPart, Method: route.Get, Path: "/assessments", ID: "listAssessments",
			Summary: "The assessments that the caller runs or takes part in"}, b.list),
		route.New(route.Route{Right: assess, Method: route.Post, Path: "/assessments", ID: "issueAssessment", Repeat: route.Answer,
			Summary: "Issue or revise the scheme of a year and a level"}, b.issue),
		route.New(route.Route{Right: takingPart, Method: route.Get, Path: "/assessments/:id", ID: "getAssessment",
			Summary: "Scores, line by line, as frozen or as counted now"}, about(b, (*assessment).show)),
		b.app.Audit.Audited("assessment",
			route.New(route.Route{Right: takingPart, Method: route.Get, Path: "/assessments/:id/sheet", ID: "getAssessmentSheet",
				Answers: route.MediaExcel, Summary: "The same as a workbook"}, about(b, (*assessment).workbook))),
		route.New(route.Route{Right: takingPart, Method: route.Get, Path: "/assessments/:id/changes", ID: "listAssessmentChanges",
			Query:   []route.Param{{Name: "unit", Kind: route.Text, Max: 80}},
			Summary: "The matters of a unit that count otherwise than when it was frozen"}, about(b, (*assessment).changes)),
		route.New(route.Route{Right: takingPart, Method: route.Post, Path: "/assessments/:id/entries", ID: "enterInAssessment",
			Repeat: route.Answer, Status: http.StatusNoContent,
			Summary: "Pledge, score by hand, object, or decide an objection"}, about(b, (*assessment).enter)),
		route.New(route.Route{Right: assess, Method: route.Post, Path: "/assessments/:id/freeze", ID: "freezeAssessment",
			Repeat: route.Answer, Status: http.StatusNoContent,
			Summary: "Fix scores and rows, or open them again"}, about(b, (*assessment).freeze)))
}

// assessment is one of them before one person.
type assessment struct {
	app     *app.App
	view    *view.Viewer
	call    *route.Call
	record  *domain.Record
	scheme  Scheme
	home    string
	units   []string // that the person may see
	entries []AssessmentEntry
}

func about[In, Out any](b *Assessments, take func(*assessment, In) (Out, error)) func(*route.Call, In) (Out, error) {
	return route.About(func(c *route.Call, id envelope.RecordID, in In) (out Out, err error) {
		a, err := b.open(c, id)
		if err != nil {
			return out, err
		}
		return take(a, in)
	})
}

// schemeID makes the assessment of a year and a level one, however often it is issued.
func schemeID(assessor string, year int, level string) envelope.RecordID {
	sum := sha256.Sum256(records.KeyOf("fengqiao/assessment/1", assessor, strconv.Itoa(year), level))
	return envelope.RecordID(sum[:16])
}

// open finds an assessment for those who run it, and those whose unit it scores.
func (b *Assessments) open(c *route.Call, id envelope.RecordID) (*assessment, error) {
	r, err := b.app.Records.Record(id)
	if err != nil || r.Definition.ID != kindScheme {
		return nil, cmp.Or(err, errs.ErrNotFound)
	}
	a := &assessment{app: b.app, view: b.app.Views.For(c.Caller), call: c, record: r}
	if known, err := a.unseal(r, "scheme", &a.scheme); err != nil || !known {
		return nil, cmp.Or(err, errs.ErrNotFound)
	}
	a.home = a.view.Policy.HomeOf(c.Caller, b.app.Node.Organisation())
	a.units = policy.UnitsSince(a.view.Policy, r.Custodian, a.scheme.Level, a.scheme.january().From())
	if !a.view.Policy.Runs(c.Caller, r.Custodian) {
		if a.units = slices.DeleteFunc(a.units, func(unit string) bool { return !a.speaksFor(unit) }); len(a.units) == 0 {
			return nil, errs.ErrNotFound
		}
	}
	return a, a.readEntries()
}

// unseal decodes a field; known is false while its key is on the way.
func (a *assessment) unseal(r *domain.Record, field string, into any) (known bool, err error) {
	values, err := a.app.Records.Entry(r).Values(field)
	if err != nil || values[field] == nil {
		return false, err
	}
	return true, json.Unmarshal([]byte(records.Text(values[field])), into)
}

// speaksFor reports whether the person pledges and objects for a unit; a village does for its grids too.
func (a *assessment) speaksFor(unit string) bool {
	if a.scheme.Level == domain.LevelTownship {
		return a.view.Policy.Runs(a.view.Caller, unit)
	}
	return slices.ContainsFunc(a.view.Caller.Grants, func(g domain.Grant) bool {
		return g.Organisation == unit || g.Role == domain.RoleVillageCadre && domain.Within(a.view.Policy, unit, g.Organisation)
	})
}

// judges reports whether the person scores by hand, decides and freezes for a tenant.
func judges(v *view.Viewer, tenant string) bool {
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return slices.Contains(assess.Who, g.Role) && v.Policy.TenantOf(g.Organisation) == tenant
	})
}
