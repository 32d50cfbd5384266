package tickets

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// annotateTwins says on a ticket's page that its source also gave the same number to another tenant's box.
// The two stay separate matters, because two sources may use the same numbers for different tickets.
func (b *Tickets) annotateTwins(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if f.Sight < domain.SightTeam || !records.FromOutside(r) || !r.Has(integration.FieldNumber) || r.Merged() || b.integrations.Done(r) {
		return nil
	}
	values, err := b.app.Records.Inspect(r).Values(integration.FieldNumber)
	if err != nil {
		return err
	}
	number, source := records.Text(values[integration.FieldNumber]), r.Text("source")
	if r.Definition.ID == records.KindPetition {
		source = integration.SourcePetition
	}
	_, relation := records.Origin(r)
	if number == "" || relation == records.RelationSameNumber { // It is known to be another caller's.
		return nil
	}
	for _, tenant := range v.Policy.MemberTenants() {
		system := integration.System{Tenant: tenant, SystemSettings: integration.SystemSettings{Source: source}}
		twin, err := b.integrations.Find(system.TicketID(number))
		if err != nil {
			return err
		}
		if twin == nil || twin.ID == r.ID || twin.Erased || twin.Refused || twin.Merged() {
			continue
		}
		def, known := v.Policy.Definition(twin.Definition)
		if !known || domain.Restricted(def, twin) && domain.SightOf(v.Policy, v.Caller.Subject, def, twin) == domain.SightNone {
			continue
		}
		received, has := v.Policy.Name(tenant), v.Policy.Name(twin.Custodian)
		out.Notes = append(out.Notes, api.RecordNote{ID: "same_ticket", Text: v.Say(
			received+"也收到了同一单号的工单，现在由"+has+"办理。请核对是不是同一件，免得重复办理。",
			received+" also received a ticket with this number, which "+has+" has now. Check whether it is the same one.")})
	}
	return nil
}
