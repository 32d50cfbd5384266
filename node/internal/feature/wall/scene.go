package wall

import (
	"context"
	"errors"
	"regexp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Command rooms are toured and filmed, and a title comes unread from the police or the portal.
// So the scene of an emergency (title, address and picture) is shown when the desk says so.
// That of a fire, a flood or a sensor is shown at once, unless the desk takes it off.

var (
	disasterPlans = []string{"flood", "wildfire", "fire"}
	disasterWords = regexp.MustCompile(`火灾|火情|山火|起火|着火|失火|冒烟|烟雾|洪水|山洪|内涝|决堤|溃坝|漫堤|被淹|进水|水位`)
	personalWords = regexp.MustCompile(`自杀|自焚|轻生|纵火|放火|溺|抑郁|精神`)
)

// deskWord returns the last word of the desk on a matter's scene, or "".
func deskWord(r *domain.Record) (mark string) {
	var last int64
	for _, e := range r.Appended {
		m := records.MarkOf(e)
		byDesk := slices.Contains([]string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}, e.Actor.Role)
		if (m == records.MarkOnWall || m == records.MarkOffWall) && byDesk && e.At >= last {
			mark, last = m, e.At
		}
	}
	return mark
}

// sceneShown reports whether the command room's wall shows the scene of a matter.
func (b *Wall) sceneShown(r *domain.Record) (bool, error) {
	if hidden, err := b.followsRestricted(r); hidden || err != nil {
		return false, err
	}
	if word := deskWord(r); word != "" {
		return word == records.MarkOnWall, nil
	}
	if r.Text("source") == records.SourceSensor {
		return true, nil
	}
	values, err := b.app.Records.Inspect(r).Values(domain.FieldTitle)
	title := records.Text(values[domain.FieldTitle])
	return (slices.Contains(disasterPlans, r.Text("plan")) || disasterWords.MatchString(title)) && !personalWords.MatchString(title), err
}

// followsRestricted reports whether a response began with a matter that is restricted by now.
func (b *Wall) followsRestricted(r *domain.Record) (bool, error) {
	for _, l := range r.Links {
		if r.Definition.ID != records.KindIncident || l.Relation != "follows" {
			continue
		}
		event, err := b.app.Records.Record(l.Record)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return false, err
		}
		if def, known := b.app.Node.Policy().Definition(event.Definition); known && domain.Restricted(def, event) {
			return true, nil
		}
	}
	return false, nil
}

// mayShow reports whether the caller decides on the scene of a matter.
func (b *Wall) mayShow(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	return (records.IsEmergency(r) || def.ID == records.KindIncident) && records.Runs(def, r) && !domain.Restricted(def, r) &&
		r.Custodian == b.app.Node.Organisation() && b.app.Node.Policy().Runs(c, r.Custodian)
}

// marking returns the step that puts a scene on the wall or takes it off. The timeline says who did.
func (b *Wall) marking(mark, note string) func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
	return func(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
		r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Subject, id)
		if err != nil {
			return nil, err
		}
		if !b.mayShow(c, def, r) {
			return nil, errs.ErrForbidden
		}
		return b.app.Commands.StepWith(ctx, c, id, records.StepNote, "", matter.Input{Note: note}, map[string]any{domain.InRelation: mark})
	}
}

func (b *Wall) annotateScene(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !b.mayShow(v.Caller, f.Def, f.Record) {
		return nil
	}
	if hidden, err := b.followsRestricted(f.Record); hidden || err != nil {
		return err
	}
	shown, err := b.sceneShown(f.Record)
	note := api.RecordNote{ID: "wall", Text: v.Say("指挥室大屏只显示类别和村名。", "The command room's wall shows only its type and village."),
		Button: &api.NextStep{Step: records.MarkOnWall, Title: v.Say("上墙", "Show on the wall")}}
	if shown {
		note.Text = v.Say("指挥室大屏可以显示标题、地点、照片和附近的视频画面。",
			"The command room's wall may show its title, address and picture, and the cameras nearby.")
		note.Button = &api.NextStep{Step: records.MarkOffWall, Title: v.Say("撤下", "Take it off")}
	}
	out.Notes = append(out.Notes, note)
	return err
}
