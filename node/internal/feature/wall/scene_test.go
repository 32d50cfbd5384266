package wall_test

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/wall"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const sceneTitle, scenePlace = "我叫陈美娟，家里进水出不去", "先进村18号二楼"

func reportScene(b *apptest.Box, by policy.Caller, source string) *domain.Record {
	b.T.Helper()
	r, err := b.Create(b.T.Context(), by, "event", "report", matter.Input{Fields: map[string]any{
		"title": sceneTitle, "place": scenePlace, "type": "01", "village": fixture.Village, "urgency": "emergency", "source": source}})
	if err != nil {
		b.T.Fatal(err)
	}
	return r
}

func attachPhoto(b *apptest.Box, by policy.Caller, r *domain.Record) {
	b.T.Helper()
	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 40, 30)), nil); err != nil {
		b.T.Fatal(err)
	}
	b.Advance(time.Second)
	if _, err := b.Attach(b.T.Context(), by, r.ID, files.Upload{Name: "a.jpg", Body: &photo}); err != nil {
		b.T.Fatal(err)
	}
}

func press(b *apptest.Box, r *domain.Record, step string) {
	b.T.Helper()
	b.Advance(time.Second)
	b.Take("duty", b.MustRecord(r.ID), step, matter.Input{})
	b.Advance(time.Second)
}

func amend(b *apptest.Box, who string, r *domain.Record, path, value string) {
	b.T.Helper()
	b.Take(who, b.MustRecord(r.ID), "amend", matter.Input{Fields: map[string]any{path: value}, Inputs: map[string]any{"reason": "typo"}})
}

func expectScene(b *apptest.Box, when, title, place string, picture bool) *api.WallIncident {
	b.T.Helper()
	w, err := b.Features.Wall.InRoom()
	if err != nil || w.Incident == nil {
		b.T.Fatalf("%s: the wall has no emergency: %v", when, err)
	}
	if got := w.Incident; got.Title != title || got.Place != place || (got.Picture != "") != picture || got.VillageName == "" {
		b.T.Errorf("%s: the wall has %q at %q, and the picture %q", when, got.Title, got.Place, got.Picture)
	}
	return w.Incident
}

func offersWall(b *apptest.Box, r *domain.Record) bool {
	b.T.Helper()
	page, err := b.View(b.People["duty"], r.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return slices.ContainsFunc(page.Notes, func(n api.RecordNote) bool { return n.Button != nil && n.Button.Step == string(marks.OnWall) })
}

func TestAPersonsWordsAndPhotosWaitForTheDesk(t *testing.T) {
	t.Parallel()
	for who, source := range map[string]string{"portal": "public", "grid": records.SourceSensor, "duty": "phone"} {
		b := apptest.New(t)
		by, isStaff := b.People[who]
		if !isStaff {
			by = b.Ledger.SystemCaller(b.Organisation())
		}
		r := reportScene(b, by, source)
		attachPhoto(b, by, r)
		expectScene(b, "from "+who, "", "", false)
		press(b, r, string(marks.OnWall))
		expectScene(b, "put up from "+who, sceneTitle, scenePlace, true)
		press(b, r, string(marks.OffWall))
		expectScene(b, "taken off from "+who, "", "", false)
	}
}

func TestWhatComesAfterTheDesksWordWaitsAgain(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := reportScene(b, b.People["grid"], "phone")
	if press(b, r, string(marks.OnWall)); offersWall(b, r) {
		t.Error("the desk is asked although all is on the wall")
	}
	b.Take("duty", b.MustRecord(r.ID), "accept", matter.Input{})
	b.Take("duty", b.MustRecord(r.ID), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	amend(b, "cadre", r, "place", "低保户李秀英家")
	attachPhoto(b, b.People["grid"], r)
	if expectScene(b, "after the village's additions", sceneTitle, "", false); !offersWall(b, r) {
		t.Error("the desk cannot put the additions up")
	}
	press(b, r, string(marks.OnWall))
	amend(b, "duty", r, "title", "一户被困")
	expectScene(b, "after the desk's own correction", "一户被困", "低保户李秀英家", true)
}

func TestASensorAppearsByItselfAlsoInItsResponse(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	box := b.Ledger.SystemCaller(b.Organisation())
	r := reportScene(b, box, records.SourceSensor)
	attachPhoto(b, b.People["duty"], r)
	expectScene(b, "with a person's photo", sceneTitle, scenePlace, false)

	response := b.Take("duty", b.NewResponse(), "link", matter.Input{Inputs: map[string]any{"record": r.ID.String(), "relation": "follows"}})
	hasTask := func(u api.WallTask) bool { return u.Task != "" }
	if shown := expectScene(b, "in its response", sceneTitle, scenePlace, false); slices.ContainsFunc(shown.Units, hasTask) {
		t.Errorf("typed tasks are shown unasked: %+v", shown.Units)
	}
	press(b, response, string(marks.OnWall))
	if shown := expectScene(b, "with the response put up", "枫源村进水", scenePlace, false); !slices.ContainsFunc(shown.Units, hasTask) {
		t.Errorf("the tasks are missing: %+v", shown.Units)
	}
}

func previewOf(b *apptest.Box, who string, r *domain.Record) (out wall.ScenePreview, err error) {
	err = b.Call(b.T.Context(), b.People[who], "previewScene", map[string]string{"id": r.ID.String()}, nil, &out)
	return out, err
}

func TestTheWallShowsWhatWasPreviewed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := reportScene(b, b.People["grid"], "phone")
	amend(b, "duty", r, "title", "家里进水，电话13800001234")
	if _, err := previewOf(b, "grid", r); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a preview outside the desk: %v", err)
	}
	confirm := func(matterID envelope.RecordID, seen wall.ScenePreview) error {
		_, err := b.Step(t.Context(), b.People["duty"], matterID, string(marks.OnWall), "",
			matter.Input{Inputs: map[string]any{"previewed": seen.Seen}})
		return err
	}
	before, err := previewOf(b, "duty", r)
	attachPhoto(b, b.People["grid"], r)
	if err != nil || !fixture.RefusedAs(confirm(r.ID, before), "scene_changed") {
		t.Errorf("a photo that came after the preview is not refused: %v", err)
	}
	expectScene(b, "after the refusal", "", "", false)

	seen, err := previewOf(b, "duty", r)
	if err != nil || len(seen.Photos) != 1 || strings.Contains(seen.Title, "13800001234") || seen.Place != scenePlace {
		t.Fatalf("the preview is %+v: %v", seen, err)
	}
	photo := seen.Photos[0]
	if page, err := b.View(b.People["duty"], r.ID); err != nil || page.ID != photo.Record || page.Files[0].Hash != photo.Hash {
		t.Errorf("the preview names the photo %v, which the matter's page does not have: %v", photo, err)
	}
	if err := confirm(r.ID, seen); err != nil {
		t.Fatal(err)
	}
	expectScene(b, "after the preview", seen.Title, seen.Place, true)

	response := b.Take("duty", b.NewResponse(), "link", matter.Input{Inputs: map[string]any{"record": r.ID.String(), "relation": "follows"}})
	seen, err = previewOf(b, "duty", response)
	if err := errors.Join(err, confirm(response.ID, seen)); err != nil || len(seen.Tasks) == 0 || len(seen.Photos) != 1 {
		t.Fatalf("the response's preview is %+v: %v", seen, err)
	}
	w, err := b.Features.Wall.InRoom()
	if err != nil || w.Incident.Picture != seen.Photos[0].Record || len(w.Incident.Units) != len(seen.Tasks) ||
		slices.ContainsFunc(w.Incident.Units, func(u api.WallTask) bool { return !slices.Contains(seen.Tasks, u.Task) }) {
		t.Errorf("the wall has %+v after the preview %+v: %v", w.Incident, seen, err)
	}
}
