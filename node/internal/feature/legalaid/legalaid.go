// Package legalaid brings an application for legal aid before the justice office, and then before the county's centre.
// Who reads it is decided in domain/access_aid.go.
package legalaid

import (
	"math"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

type service struct{ app *app.App }

// New registers the feature. It comes after the inbox, whose rows it replaces.
func New(a *app.App, reg *app.Registry) {
	s := &service{app: a}
	title := domain.Text{ZH: "法律援助", EN: "Legal aid"}
	reg.StepHook(app.StepHook{Take: matter.Planned(s.refer)})
	reg.RecordSection(offerReferral)
	reg.Inbox(view.InboxSource{ID: "aid_to_refer", Title: title, Read: s.referralRows,
		Who: []string{domain.RoleDutyOfficer, domain.RoleJusticeOfficer}})

	reg.StepHook(app.StepHook{Validate: guardRefusal})
	reg.RecordSection(explainPassing)
	reg.Inbox(view.InboxSource{ID: "aid_passed", Title: title, Read: s.countyRows,
		Who: []string{domain.RoleCountyOfficer, domain.RoleJusticeOfficer}})
	reg.Consumer(jobs.Consumer{Name: "legalaid.grant", Kinds: []string{records.KindLegalAid}, Scope: a.Intake.SeatScope,
		Rescan: s.rescan, Handle: s.grantEarlier, InTrial: true})
}

// eachReadable visits the applications of an index that the viewer reads in full.
func (s *service) eachReadable(v *view.Viewer, index []byte, visit func(lookup.Found)) error {
	return s.app.Records.Each(index, 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || r.Erased {
			return nil
		}
		if f := v.See(def, r); f.Sight == domain.SightTeam {
			visit(f)
		}
		return nil
	})
}

func openApplications() []byte { return records.KeyOf("ko", records.KindLegalAid) }
