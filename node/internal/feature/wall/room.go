package wall

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/screen"
)

// The command room's own wall shows what everybody there knows or has to: who is on duty, and
// what an emergency is. Nothing of a restricted matter, and no number of a citizen. Title, address
// and picture need the desk's word, see scene.go.

// inRoom: a display is where the administrator said, until it shows the layout for visitors. A
// browser is while somebody of the desk is at it.
func (b *Wall) inRoom(c *route.Call, layout string) bool {
	if d, ok := b.displayOf(c.Display()); ok {
		return d.Room && d.Layout != screen.Visitor && b.inOwnBrowser(c, d)
	}
	return layout != screen.Visitor && !c.Caller.Away && b.app.Node.Policy().Runs(c.Caller, b.app.Node.Organisation())
}

func (v *wallView) named(name string) string {
	if v.room {
		return name
	}
	return domain.MaskValue(domain.MaskName, name)
}

// words is the wall's only way to the text of a matter. It returns none outside the room, or of another tenant's matter.
func (v *wallView) words(r *domain.Record, path string) (none released.Text[released.Wall], err error) {
	if !v.room || r.Custodian != v.app.Node.Organisation() || !fieldConfirmed(r, path) {
		return none, nil
	}
	if scene, err := v.feature.sceneOf(r); scene == nil {
		return none, err
	}
	text, err := v.masked(r, path)
	return released.Confirmed[released.Wall](text), err
}

// masked returns a field as the wall will show it once the desk has confirmed it.
func (v *viewer) masked(r *domain.Record, path string) (string, error) {
	values, err := v.app.Records.Carry(r, app.Display).Values(path)
	return domain.MaskText(records.Text(values[path])), err
}

func (v *wallView) crew(s *api.Shift) (out []api.WallPerson) {
	add := func(u api.User, leads bool) {
		id, _ := envelope.ParseRecordID(u.ID) // one that is none has no telephone
		out = append(out, api.WallPerson{Name: u.Name, Phone: v.app.Directory.OfficePhone(id), Leads: leads})
	}
	if s.Leader != nil {
		add(*s.Leader, true)
	}
	for _, u := range s.Staff {
		add(u, false)
	}
	return out
}

// addScene says what it is and where, with the first picture of it or of what it began from.
func (v *wallView) addScene(out *api.WallIncident, r *domain.Record) error {
	scene, err := v.feature.sceneOf(r)
	if scene == nil {
		return err
	}
	title, err := v.words(scene, domain.FieldTitle)
	if err != nil || title.IsEmpty() {
		return err
	}
	place, err := v.words(scene, "place")
	if err != nil {
		return err
	}
	out.Title, out.Place = title.String(), place.String()
	ids := []envelope.RecordID{r.ID}
	for _, l := range r.Links {
		ids = append(ids, l.Record)
	}
	for _, id := range ids {
		if _, _, err := v.pictureOf(id); err == nil {
			out.Picture = id.String()
			break
		}
	}
	return nil
}

// runningScene returns a matter of this tenant that runs and whose scene is shown.
func (v *viewer) runningScene(id envelope.RecordID) (*domain.Record, *domain.Definition, error) {
	r, err := v.app.Records.Record(id)
	if err != nil {
		return nil, nil, err
	}
	def, shown, err := v.shownOnWall(r)
	if err != nil || !shown || !status.Runs(def, r) || r.Custodian != v.app.Node.Organisation() {
		return nil, nil, cmp.Or(err, errs.ErrNotFound)
	}
	if scene, err := v.feature.sceneOf(r); scene == nil {
		return nil, nil, cmp.Or(err, errs.ErrNotFound)
	}
	return r, def, nil
}

func (v *viewer) pictureOf(id envelope.RecordID) (*domain.Record, domain.File, error) {
	r, _, err := v.runningScene(id)
	if err != nil {
		return nil, domain.File{}, err
	}
	at := slices.IndexFunc(r.Files, func(f domain.File) bool { return photoConfirmed(r, f) && v.app.Files.Has(f) })
	if at < 0 {
		return nil, domain.File{}, errs.ErrNotFound
	}
	return r, r.Files[at], nil
}

func (b *Wall) picture(c *route.Call, _ route.None) (out route.File, err error) {
	id, err := envelope.ParseRecordID(c.Query("record"))
	if err != nil || !b.inRoom(c, "") {
		return out, errs.ErrNotFound
	}
	v := b.viewer(c.Caller)
	r, f, err := v.pictureOf(id)
	if err != nil {
		return out, err
	}
	d, _ := b.displayOf(c.Display())
	err = b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "open_file", ObjectKind: r.Definition.ID, Object: id.String(), Result: "ok",
		Address: c.Address(), Details: map[string]string{"display": d.Name}})
	if err != nil {
		return out, err
	}
	out.Body, err = b.app.Files.Small(c.Context, v.view.Policy, r, f, files.WallEdge)
	return out, err
}
