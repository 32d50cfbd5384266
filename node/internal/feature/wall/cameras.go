package wall

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The command room's wall shows the cameras near an emergency for as long as it may show its scene (scene.go).

const (
	kindCamera    = "camera"
	fieldSnapshot = "snapshot"
	cameraReach   = 3000 // metres
	mostCameras   = 2
	// lookLogged is how often the audit notes that somebody is still looking.
	lookLogged = 10 * time.Minute
)

// WallCameras are the cameras near an emergency, the nearest first.
type WallCameras struct {
	Items []WallCamera `json:"items"`
}

// WallCamera is one that has a snapshot address.
type WallCamera struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Distance int64  `json:"distance"` // metres
}

func (b *Wall) registerCameras(reg *app.Registry) {
	about := []route.Param{{Name: "record", Kind: route.Text, Max: 40, Required: true}}
	reg.StepHook(app.StepHook{Validate: guardCamera})
	reg.Routes(
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/cameras", ID: "listWallCameras", Query: about,
			Summary: "The cameras near an emergency that runs, for the command room"}, b.listCameras),
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/cameras/:id", ID: "getWallStill", Query: about,
			Answers: "image/jpeg", Summary: "A still picture from one of them; logged"}, route.About(b.wallStill)),
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/cameras/:id/still", ID: "tryCamera", Answers: "image/jpeg",
			Summary: "One still picture, to try a camera's snapshot address; logged"}, route.About(b.tryCamera)),
	)
}

// guardCamera refuses an address when it is entered, and not in the emergency.
func guardCamera(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	if d.Def.ID != kindCamera {
		return
	}
	for _, text := range d.Values.Text {
		if (text.Path == fieldSnapshot || text.Path == "link") && text.Value != "" && webAddress(text.Value) == nil {
			wrong.Add(text.Path, "no_link", "地址应以 http:// 或 https:// 开头。rtsp:// 的视频流请先经 go2rtc 转出，见使用手册",
				"The address begins with http:// or https://. An rtsp:// stream needs go2rtc in between; see the manual.")
		}
	}
}

// watchedScene returns the emergency that a request names, if this viewer may see its cameras.
func (b *Wall) watchedScene(c *route.Call) (*domain.Record, error) {
	id, err := envelope.ParseRecordID(c.Query("record"))
	if err != nil || !b.inRoom(c, "") {
		return nil, errs.ErrNotFound
	}
	r, def, err := b.viewer(c.Caller).runningScene(id)
	if err != nil || status.IsOver(def, r) {
		return nil, cmp.Or(err, errs.ErrNotFound)
	}
	return r, nil
}

// distanceTo measures from a matter to a camera. Whichever has no position stands at the centre of its village.
func distanceTo(p *policy.Policy, scene, camera *domain.Record) (metres int64, near bool) {
	lng, lat, placed := p.PlaceOf(scene)
	cameraLng, cameraLat, stands := p.PlaceOf(camera)
	if !placed || !stands {
		village := scene.Text(domain.FieldVillage)
		return 0, village != "" && village == camera.Text(domain.FieldVillage)
	}
	metres = policy.Metres(lng, lat, cameraLng, cameraLat)
	return metres, metres <= cameraReach
}

// cameraOf returns the name and the snapshot address of one of the box's own cameras. The address is "" unless it is in use.
func (b *Wall) cameraOf(r *domain.Record) (name, address string, err error) {
	if r.Definition.ID != kindCamera || r.State != "active" || r.Erased || r.Custodian != b.app.Node.Organisation() {
		return "", "", nil
	}
	if in, err := b.app.Records.InEffect(r); err != nil || !in {
		return "", "", err
	}
	values, err := b.app.Records.Entry(r).Values(domain.FieldTitle, fieldSnapshot)
	return records.Text(values[domain.FieldTitle]), records.Text(values[fieldSnapshot]), err
}

func (b *Wall) listCameras(c *route.Call, _ route.None) (WallCameras, error) {
	scene, err := b.watchedScene(c)
	if err != nil {
		return WallCameras{}, err
	}
	return b.camerasNear(scene)
}

func (b *Wall) camerasNear(scene *domain.Record) (WallCameras, error) {
	out, p := WallCameras{Items: []WallCamera{}}, b.app.Node.Policy()
	err := b.app.Records.Each(records.KeyOf("s", scene.Custodian, kindCamera, "active"), 0, math.MaxInt64, func(r *domain.Record) error {
		metres, near := distanceTo(p, scene, r)
		if !near {
			return nil
		}
		name, address, err := b.cameraOf(r)
		if address != "" {
			out.Items = append(out.Items, WallCamera{r.ID.String(), name, metres})
		}
		return err
	})
	slices.SortFunc(out.Items, func(x, y WallCamera) int { return cmp.Or(cmp.Compare(x.Distance, y.Distance), cmp.Compare(x.ID, y.ID)) })
	out.Items = out.Items[:min(len(out.Items), mostCameras)]
	return out, err
}

func (b *Wall) wallStill(c *route.Call, id envelope.RecordID, _ route.None) (route.File, error) {
	scene, err := b.watchedScene(c)
	if err != nil {
		return route.File{}, err
	}
	camera, err := b.app.Records.Record(id)
	if err != nil {
		return route.File{}, err
	}
	if _, near := distanceTo(b.app.Node.Policy(), scene, camera); !near {
		return route.File{}, errs.ErrNotFound
	}
	picture, err := b.stillOf(c, camera, errs.ErrNotFound)
	if err != nil {
		return picture, err
	}
	details := map[string]string{"record": scene.ID.String()}
	if d, is := b.displayOf(c.Display()); is {
		details["display"] = d.Name
	}
	now, _ := b.app.Node.Now()
	return picture, b.looks.note(look{c.Caller.User, c.Display(), c.Address(), scene.ID, id}, now, func() error {
		return b.logLook(c, id, "", details)
	})
}

func (b *Wall) tryCamera(c *route.Call, id envelope.RecordID, _ route.None) (route.File, error) {
	p := b.app.Node.Policy()
	camera, _, err := b.app.Records.Visible(p, c.Caller.Subject, id)
	if err != nil || !p.Runs(c.Caller, b.app.Node.Organisation()) {
		return route.File{}, cmp.Or(err, errs.ErrNotFound)
	}
	picture, err := b.stillOf(c, camera, errs.Wrong(fieldSnapshot, "no_link", "这个点位没有抓图地址", "This camera has no snapshot address."))
	if err != nil {
		return picture, err
	}
	return picture, b.logLook(c, id, "试看抓图地址", nil)
}

// stillOf fetches a camera's picture, or returns the error none if it has no address.
func (b *Wall) stillOf(c *route.Call, camera *domain.Record, none error) (route.File, error) {
	_, address, err := b.cameraOf(camera)
	if err != nil || address == "" {
		return route.File{}, cmp.Or(err, none)
	}
	return b.stills.get(c.Context, address)
}

func (b *Wall) logLook(c *route.Call, camera envelope.RecordID, reason string, details map[string]string) error {
	return b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "open_picture", ObjectKind: kindCamera, Object: camera.String(),
		Result: "ok",
		Reason: reason, Address: c.Address(), Details: details})
}

// look is one viewer watching one camera for one matter.
type look struct {
	user             envelope.RecordID
	display, address string
	scene, camera    envelope.RecordID
}

// looks remembers when each look was last logged, in Unix ms.
type looks struct {
	mu     sync.Mutex
	logged map[look]int64
}

// note calls log unless the look was logged a short while ago.
func (l *looks) note(who look, now int64, log func() error) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.logged, func(_ look, at int64) bool { return now < at || now-at >= lookLogged.Milliseconds() })
	if _, lately := l.logged[who]; lately {
		return nil
	}
	if err := log(); err != nil {
		return err
	}
	if l.logged == nil {
		l.logged = map[look]int64{}
	}
	l.logged[who] = now
	return nil
}
