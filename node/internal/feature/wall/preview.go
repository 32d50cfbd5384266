package wall

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

var confirmsScenes = route.Right{Permission: "scenes", Who: []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}}

var errOtherScene = errs.Wrong("previewed", "scene_changed", "内容刚有变动，请看过再确认", "It has just changed. Read it again, then confirm.")

// ScenePreview has all that the step on_wall releases, masked as the wall will show it.
type ScenePreview struct {
	Title string   `json:"title"`
	Place string   `json:"place,omitempty"`
	Tasks []string `json:"tasks,omitempty"`
	// Photos begin with the one that the wall shows. If that is withdrawn, the next takes its place.
	Photos  []ScenePhoto `json:"photos,omitempty"`
	Cameras []WallCamera `json:"cameras,omitempty"`
	// Seen goes with the step as its input "previewed". The step is refused if the scene has changed since.
	Seen string `json:"seen"`
}

// ScenePhoto is a file of the matter, or of a linked one that is on the wall already.
type ScenePhoto struct {
	Record string `json:"record"`
	Hash   string `json:"hash"`
}

func (b *Wall) preview(c policy.Caller, id envelope.RecordID) (out ScenePreview, err error) {
	r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Subject, id)
	if err != nil {
		return out, err
	}
	if _, withheld, err := b.followed(r); withheld || err != nil || !b.mayShow(c, def, r) {
		return out, cmp.Or(err, errs.ErrState)
	}
	v := b.viewer(c)
	text := func(path string) string {
		words, failed := v.masked(r, path)
		err = errors.Join(err, failed)
		return words
	}
	out.Title, out.Place, out.Photos = text(domain.FieldTitle), text("place"), v.photosOnceConfirmed(r)
	for _, t := range domain.ResponseTasks(r) {
		out.Tasks = append(out.Tasks, text(taskPath(t)))
	}
	cameras, failed := b.camerasNear(r)
	out.Cameras = cameras.Items
	out.Seen = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%#v", out)))
	return out, errors.Join(err, failed)
}

func (v *viewer) photosOnceConfirmed(r *domain.Record) (photos []ScenePhoto) {
	for _, f := range r.Files {
		if isPhoto(f) && v.app.Files.Has(f) {
			photos = append(photos, ScenePhoto{r.ID.String(), hex.EncodeToString(f.Hash[:])})
		}
	}
	for _, l := range r.Links {
		if _, f, err := v.pictureOf(l.Record); err == nil {
			photos = append(photos, ScenePhoto{l.Record.String(), hex.EncodeToString(f.Hash[:])})
		}
	}
	return photos
}

// putUp takes the step on_wall, unless the scene differs from the preview that the caller names.
func (b *Wall) putUp(ctx context.Context, q matter.Request) (plan matter.Plan, err error) {
	if q.Step != string(marks.OnWall) {
		return plan, nil
	}
	if seen, named := q.Input.Inputs["previewed"]; named {
		if now, err := b.preview(q.Caller, q.Record); err != nil || now.Seen != seen {
			return plan, cmp.Or(err, errOtherScene)
		}
	}
	plan.Done, err = b.marking(marks.OnWall, "标题、地点和照片上墙")(ctx, q.Caller, q.Record)
	return plan, err
}
