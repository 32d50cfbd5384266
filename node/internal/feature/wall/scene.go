package wall

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Command rooms are toured and filmed. So the scene of an emergency (title, address, picture and tasks) is shown when the desk says so,
// and that covers what the matter held then. What a sensor or an official warning says is shown at once, unless the desk takes it off.

func byDesk(e domain.Entry) bool {
	return slices.Contains([]string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}, e.Actor.Role)
}

// deskWord returns the last word of the desk on a matter's scene and its time, or "".
func deskWord(r *domain.Record) (mark marks.Mark, at int64) {
	for _, e := range r.Appended {
		if m := marks.Of(e); (m == marks.OnWall || m == marks.OffWall) && byDesk(e) && e.At >= at {
			mark, at = m, e.At
		}
	}
	return mark, at
}

// bySensor reports whether the box opened a matter for a sensor or an official warning. A person can choose that source too.
func bySensor(r *domain.Record) bool {
	return r.Text("source") == records.SourceSensor && r.Author().Role == domain.RoleBox && r.Import == "" && !records.FromOutside(r)
}

// confirmed reports whether the wall may show what an entry wrote into a matter.
func confirmed(r *domain.Record, e domain.Entry) bool {
	mark, at := deskWord(r)
	if mark == marks.OnWall && (e.At <= at || byDesk(e)) {
		return true
	}
	return mark != marks.OffWall && bySensor(r) && e.Actor.Role == domain.RoleBox
}

// fieldConfirmed reports whether the wall may show a field as it reads now. A warning's newer words change nothing in that.
func fieldConfirmed(r *domain.Record, path string) bool {
	for _, e := range slices.Backward(r.Steps) {
		if slices.Contains(e.Changed, path) && marks.Of(e) != marks.LevelFollowed {
			return confirmed(r, e)
		}
	}
	return false
}

func isPhoto(f domain.File) bool { return f.Media == "image/jpeg" && f.Document == "" }

// photoConfirmed reports whether the wall may show a photo. The box attaches those of citizens too, so where a citizen may have
// sent one, it is not taken for a sensor's.
func photoConfirmed(r *domain.Record, f domain.File) bool {
	at := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return e.Op == f.Op })
	if at < 0 || !isPhoto(f) {
		return false
	}
	e := r.Appended[at]
	if e.Actor.Role == domain.RoleBox && (r.Has("receipt") || len(r.Children) > 0) {
		e.Actor.Role = ""
	}
	return confirmed(r, e)
}

func taskPath(t domain.ResponseTask) string { return fmt.Sprintf("tasks/%d/task", t.N) }

// awaitsDesk reports whether a matter has more for the wall than the desk has confirmed.
func awaitsDesk(r *domain.Record) bool {
	paths := []string{domain.FieldTitle, "place"}
	for _, t := range domain.ResponseTasks(r) {
		paths = append(paths, taskPath(t))
	}
	hasPhoto := slices.ContainsFunc(r.Files, func(f domain.File) bool { return photoConfirmed(r, f) })
	return !hasPhoto && slices.ContainsFunc(r.Files, isPhoto) ||
		slices.ContainsFunc(paths, func(path string) bool { return r.Has(path) && !fieldConfirmed(r, path) })
}

// sceneOf returns the matter whose scene the command room's wall shows for r, or nil.
// Until the desk decides on a response, that is the event with which it began.
func (b *Wall) sceneOf(r *domain.Record) (*domain.Record, error) {
	events, withheld, err := b.followed(r)
	if withheld || err != nil {
		return nil, err
	}
	for _, scene := range append([]*domain.Record{r}, events...) {
		switch mark, _ := deskWord(scene); {
		case mark == marks.OffWall:
			return nil, nil
		case mark == marks.OnWall, bySensor(scene):
			return scene, nil
		}
	}
	return nil, nil
}

// followed returns the matters with which a response began, and reports whether one of them is withheld by now.
func (b *Wall) followed(r *domain.Record) (events []*domain.Record, withheld bool, err error) {
	for _, l := range r.Links {
		if r.Definition.ID != records.KindIncident || l.Relation != "follows" {
			continue
		}
		event, err := b.app.Records.Record(l.Record)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, false, err
		}
		def, _ := b.app.Node.Policy().Definition(event.Definition)
		events, withheld = append(events, event), withheld || released.Withheld(def, event)
	}
	return events, withheld, nil
}

// mayShow reports whether the caller decides on the scene of a matter.
func (b *Wall) mayShow(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	return (records.IsEmergency(r) || def.ID == records.KindIncident) && status.Runs(def, r) && !released.Withheld(def, r) &&
		r.Custodian == b.app.Node.Organisation() && b.app.Node.Policy().Runs(c, r.Custodian)
}

// marking returns the step that puts a scene on the wall or takes it off. The timeline says who did.
func (b *Wall) marking(mark marks.Mark, note string) func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
	return func(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
		r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Subject, id)
		if err != nil {
			return nil, err
		}
		if !b.mayShow(c, def, r) {
			return nil, errs.ErrForbidden
		}
		return b.app.Commands.StepWith(ctx, c, id, records.StepNote, "", matter.Input{Note: note}, mark.Values())
	}
}

func (b *Wall) annotateScene(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !b.mayShow(v.Caller, f.Def, f.Record) {
		return nil
	}
	if _, withheld, err := b.followed(f.Record); withheld || err != nil {
		return err
	}
	scene, err := b.sceneOf(f.Record)
	show := &api.NextStep{Step: string(marks.OnWall), Title: v.Say("上墙", "Show on the wall")}
	if scene == nil {
		out.Notes = append(out.Notes, api.RecordNote{ID: "wall", Button: show,
			Text: v.Say("值班室大屏只显示类别和村名。", "The command room's wall shows only its type and village.")})
		return err
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "wall",
		Text: v.Say("值班室大屏可以显示标题、地点、照片和附近的视频画面。",
			"The command room's wall may show its title, address and picture, and the cameras nearby."),
		Button: &api.NextStep{Step: string(marks.OffWall), Title: v.Say("撤下", "Take it off")}})
	if awaitsDesk(f.Record) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "wall", Button: show,
			Text: v.Say("有文字或照片还没有上墙。", "Some of its words or photos are not on the wall yet.")})
	}
	return nil
}
