package wall

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/screen"
)

const (
	screensFile = "screens.json"
)

// Screens are the displays by the hash of their token, and the layouts that
// somebody brought. What was put in force is never changed, only replaced.
type Screens struct {
	Displays map[string]display `json:"displays"`
	Layouts  *api.WallLayouts   `json:"layouts,omitempty"` // of a stored file; never changed
	// Arranged take precedence over those. Before are the ones that they replaced.
	Arranged *api.WallLayouts `json:"arranged,omitempty"`
	Before   *api.WallLayouts `json:"before,omitempty"`
	// A welcome line may name a person, so the title is not among the facts.
	Title  api.WallTitle `json:"title,omitzero"`
	Emblem []byte        `json:"emblem,omitempty"` // PNG
}

func (b *Wall) openScreens() error {
	now := &Screens{}
	body, err := os.ReadFile(filepath.Join(b.app.Node.Dir(), records.WallDir, screensFile))
	if err == nil {
		err = json.Unmarshal(body, now)
	} else if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	b.screens.Store(now)
	return err
}

// furnish changes displays or layouts, notes who did it, and has the walls
// look again.
func (b *Wall) furnish(c policy.Caller, action, object string, change func(*Screens) error) error {
	b.furnishing.Lock()
	defer b.furnishing.Unlock()
	before, err := b.withFacts(b.screens.Load())
	if err != nil {
		return err
	}
	next := before.clone()
	if err := change(next); err != nil {
		return err
	}
	if err := b.replicate(context.Background(), before, next); err != nil {
		return err
	}
	if err := b.saveScreens(next); err != nil {
		return err
	}
	entry := audit.Entry{Action: action, Object: object, Result: "ok"}
	for _, d := range slices.AppendSeq(slices.Collect(maps.Values(before.Displays)), maps.Values(next.Displays)) {
		if d.ID == object {
			entry.Details = map[string]string{"display": d.Name}
		}
	}
	return errors.Join(b.tellWalls(), b.app.Audit.AuditCaller(c, entry))
}

func (s *Screens) clone() *Screens {
	next := *s
	next.Displays = map[string]display{}
	maps.Copy(next.Displays, s.Displays)
	return &next
}

// saveScreens writes the file and puts its content in force. The caller holds furnishing.
func (b *Wall) saveScreens(next *Screens) error {
	body, err := json.MarshalIndent(next, "", "  ")
	if err != nil {
		return err
	}
	dir := filepath.Join(b.app.Node.Dir(), records.WallDir)
	if err := disk.MkdirAll(dir); err != nil {
		return diskspace.AsFull(err)
	}
	if err := disk.WriteFile(filepath.Join(dir, screensFile), body); err != nil {
		return diskspace.AsFull(err)
	}
	b.screens.Store(next)
	return nil
}

// display is the stored right of a screen; its token is kept as a hash.
type display struct {
	ID       string       `json:"id"`
	Name     string       `json:"name"`
	At       int64        `json:"at"`
	Layout   string       `json:"layout,omitempty"`
	Geometry api.Geometry `json:"geometry,omitzero"`
	Mute     mute         `json:"mute,omitzero"`
	Tried    int64        `json:"tried,omitempty"`
	Address  string       `json:"address,omitempty"` // from which it may call; "" is anywhere
	Room     bool         `json:"room,omitempty"`
	Browser  string       `json:"browser,omitempty"` // hash of the cookie of its browser, see binding.go
}

// mute is somebody's word that a display keeps quiet for a while.
type mute struct {
	Since int64             `json:"since"`
	Until int64             `json:"until"`
	By    envelope.RecordID `json:"by"`
}

func (d *display) set(in api.DisplayInput) {
	if in.Room && !d.Room {
		d.Browser = unbound
	}
	d.Address, d.Room = strings.TrimSpace(in.Address), in.Room
	d.Name, d.Layout, d.Geometry = strings.TrimSpace(in.Name), cmp.Or(in.Layout, d.Layout, screen.Normal), in.Geometry
}

func checkAddress(address string) error {
	wrong := &errs.InputError{}
	if _, ok := screen.Network(address); !ok && strings.TrimSpace(address) != "" {
		wrong.Add(
			"address",
			"address",
			"请填写 IP 地址，如 10.1.2.3，或网段，如 10.1.2.0/24",
			"Write an IP address such as 10.1.2.3, or a network such as 10.1.2.0/24.",
		)
	}
	return wrong.OrNil()
}

func (b *Wall) publicDisplay(d display) api.Display {
	return api.Display{
		ID:        d.ID,
		Name:      d.Name,
		CreatedAt: d.At,
		Layout:    cmp.Or(d.Layout, screen.Normal),
		Geometry:  d.Geometry,
		Mute:      b.muteOf(d),
		Tried:     d.Tried,
		Wall:      b.lastBeat(d.ID),
		Address:   d.Address,
		Room:      d.Room,
		Refused:   b.walls.refusedOf(d),
		Version:   route.Fingerprint(d.Name, d.Layout, d.Geometry, d.Address, d.Room),
	}
}

// displayVersion is that of the display which the path names.
func (b *Wall) displayVersion(c *route.Call) (string, error) {
	for _, d := range b.Displays().Items {
		if d.ID == c.Param("id") {
			return d.Version, nil
		}
	}
	return "", errs.ErrNotFound
}

// muteOf is nil for a display that may be heard, also where the clock was
// put back behind the beginning.
func (b *Wall) muteOf(d display) *api.Mute {
	if now, _ := b.app.Node.Now(); now < d.Mute.Since || now >= d.Mute.Until {
		return nil
	}
	return &api.Mute{Since: d.Mute.Since, Until: d.Mute.Until, By: b.app.Directory.StaffName(d.Mute.By)}
}

// displayOf finds the display of a token; false when the token is not valid.
func (b *Wall) displayOf(token string) (d display, ok bool) {
	d, ok = b.screens.Load().Displays[hex.EncodeToString(passwords.SessionKey(token))]
	return d, ok
}

// AdmitsDisplay reports whether a token shows the wall at an address. One that
// is valid and calls from elsewhere is kept for the administrator to see.
func (b *Wall) AdmitsDisplay(token, address string) bool {
	d, ok := b.displayOf(token)
	if !ok || screen.Within(d.Address, address) {
		return ok
	}
	now, _ := b.app.Node.Now()
	b.walls.refuse(d.ID, api.Refused{Address: address, At: now})
	return false
}

// Fit says in a snapshot what the display of a token shows, and leaves out
// what is not for visitors. Somebody who signed in and has no display looks at
// a layout by its name.
func (b *Wall) Fit(w *api.WallSnapshot, token, layout string) {
	if w.Screen = b.Screen(token, layout); w.Screen.Layout == screen.Visitor {
		withhold(w)
	} else {
		w.Title.Welcome = ""
	}
}

func (b *Wall) Screen(token, layout string) api.WallScreen {
	d, ok := b.displayOf(token)
	if !ok {
		d.Layout = layout
	}
	out := api.WallScreen{
		Layout:   cmp.Or(d.Layout, screen.Normal),
		Geometry: d.Geometry,
		Pages:    []api.WallPage{},
		Mute:     b.muteOf(d),
		Tried:    d.Tried,
	}
	if out.Mute != nil {
		out.Mute.By = domain.MaskValue(domain.MaskName, out.Mute.By)
	}
	for _, l := range b.Layouts().Layouts {
		if l.ID == out.Layout {
			out.Seconds, out.Pages = l.Seconds, l.Pages
		}
	}
	return out
}

// CreateDisplay allows a screen to show the wall; the address is shown once.
func (b *Wall) CreateDisplay(c policy.Caller, in api.DisplayInput) (api.Display, error) {
	if err := checkAddress(in.Address); err != nil {
		return api.Display{}, err
	}
	now, _ := b.app.Node.Now()
	token, err := b.pairings.tokenFor(in.Code)
	if err != nil {
		return api.Display{}, err
	}
	d := display{ID: rand.Text()[:10], At: now}
	d.set(in)
	err = b.furnish(c, "create_display", d.ID, func(s *Screens) error {
		s.Displays[hex.EncodeToString(passwords.SessionKey(token))] = d
		return nil
	})
	out := b.publicDisplay(d)
	if in.Code == "" { // else the screen has it, and nobody else needs it
		out.URL = "/wall?token=" + token
	}
	return out, err
}

// Displays lists the screens that may show the wall, the oldest first.
func (b *Wall) Displays() api.DisplayList {
	out := api.DisplayList{Items: []api.Display{}}
	for _, d := range b.screens.Load().Displays {
		out.Items = append(out.Items, b.publicDisplay(d))
	}
	slices.SortFunc(out.Items, func(a, b api.Display) int {
		return cmp.Or(cmp.Compare(a.CreatedAt, b.CreatedAt), strings.Compare(a.ID, b.ID))
	})
	return out
}

// withDisplay changes one display; nil takes its right away.
func (b *Wall) withDisplay(c policy.Caller, id, action string, change func(*display)) error {
	return b.furnish(c, action, id, func(s *Screens) error {
		for key, d := range s.Displays {
			if d.ID != id {
				continue
			}
			if change == nil {
				delete(s.Displays, key)
				return nil
			}
			change(&d)
			s.Displays[key] = d
			return nil
		}
		return errs.ErrNotFound
	})
}

// tellWalls has the walls look again, though no record changed.
func (b *Wall) tellWalls() error {
	head, err := b.app.Records.Head()
	b.app.Node.Publish([]ledger.Event{{N: head, Kind: records.KindDisplay}})
	return err
}

// ChangeDisplay says anew what a display is called and shows, and how it is
// built.
func (b *Wall) ChangeDisplay(c policy.Caller, id string, in api.DisplayInput) (out api.Display, err error) {
	if err := checkAddress(in.Address); err != nil {
		return out, err
	}
	err = b.withDisplay(c, id, "change_display", func(d *display) {
		d.set(in)
		out = b.publicDisplay(*d)
	})
	return out, err
}

// SwitchDisplay has a display show another layout.
func (b *Wall) SwitchDisplay(c policy.Caller, id, layout string) error {
	return b.withDisplay(c, id, "change_display", func(d *display) { d.Layout = layout })
}

// MuteDisplay has a display keep quiet for some minutes, 0 for no longer. No
// alarm is acknowledged by it.
func (b *Wall) MuteDisplay(c policy.Caller, id string, minutes int64) error {
	now, _ := b.app.Node.Now()
	return b.withDisplay(c, id, "mute_display", func(d *display) {
		d.Mute = mute{Since: now, Until: now + minutes*time.Minute.Milliseconds(), By: c.User}
	})
}

// TryDisplay has a display sound once, and gives the time by which its
// answer is known.
func (b *Wall) TryDisplay(c policy.Caller, id string) (out api.Display, err error) {
	now, _ := b.app.Node.Now()
	err = b.withDisplay(c, id, "try_display", func(d *display) {
		d.Tried = now
		out = b.publicDisplay(*d)
	})
	return out, err
}

// DeleteDisplay takes a screen's right away.
func (b *Wall) DeleteDisplay(c policy.Caller, id string) error {
	return b.withDisplay(c, id, "delete_display", nil)
}

// Layouts gives the layouts in force, those of the release until somebody
// brought others.
func (b *Wall) Layouts() api.WallLayouts { return b.screens.Load().layouts() }

func (s *Screens) layouts() api.WallLayouts {
	out := *cmp.Or(s.Arranged, s.Layouts, new(builtin()))
	out.Layouts = mapped(out.Layouts, func(l api.WallLayout) api.WallLayout { return toAPI(screen.Renewed(fromAPI(l))) })
	return out
}

func builtin() api.WallLayouts {
	return api.WallLayouts{Format: screen.Format, Layouts: mapped(screen.Builtin(), toAPI)}
}

func toAPI(l screen.Layout) api.WallLayout {
	return api.WallLayout{ID: l.ID, Seconds: l.Seconds, Pages: mapped(l.Pages, func(p screen.Page) api.WallPage { return api.WallPage(p) })}
}

func fromAPI(l api.WallLayout) screen.Layout {
	return screen.Layout{ID: l.ID, Seconds: l.Seconds, Pages: mapped(l.Pages, func(p api.WallPage) screen.Page { return screen.Page(p) })}
}

func mapped[From, To any](list []From, convert func(From) To) []To {
	out := make([]To, len(list))
	for i, item := range list {
		out[i] = convert(item)
	}
	return out
}

// layoutMistakes say what is wrong with a document of layouts, by the code
// of screen.Check.
var layoutMistakes = map[string]domain.Text{
	"format":        {ZH: "这个文件来自更新的版本，请先升级本机程序", EN: "The file is of a newer release. Update this box first."},
	"layouts":       {ZH: "须有平时、应急、会议、参观四个布局", EN: "All four layouts are needed: normal, emergency, meeting, visitor."},
	"layout":        {ZH: "布局重复，或不是四个之一", EN: "The layout stands twice, or is none of the four."},
	"seconds":       {ZH: "每页停留 10–3600 秒", EN: "A page stands for 10 to 3600 seconds."},
	"pages":         {ZH: "一个布局有 1–12 页", EN: "A layout has 1 to 12 pages."},
	"page":          {ZH: "没有这一页，也没有这种事项", EN: "There is no such page, and no such kind of matter."},
	"panels":        {ZH: "一页有 1–8 个板块", EN: "A page has 1 to 8 panels."},
	"panel":         {ZH: "没有这个板块", EN: "There is no such panel."},
	"panel_twice":   {ZH: "同一板块在一页上出现两次", EN: "A panel stands twice on one page."},
	"panel_private": {ZH: "参观布局不显示值班、亮牌和处置过程", EN: "Visitors see neither who is on duty, nor cards, nor what is done about an incident."},
}

// SetLayouts puts other layouts in force. A document with one mistake is
// refused whole.
func (b *Wall) SetLayouts(c policy.Caller, in api.WallLayouts) (api.WallLayouts, error) {
	err := b.furnish(c, "change_layouts", "", func(s *Screens) error {
		if err := cmp.Or(b.CheckLayouts(in), route.Unchanged(layoutsVersion(in), layoutsVersion(s.layouts()))); err != nil {
			return err
		}
		in = s.arrange(in)
		return nil
	})
	return in, err
}

func layoutsVersion(l api.WallLayouts) string { return strconv.FormatInt(l.Version, 10) }

func (s *Screens) arrange(next api.WallLayouts) api.WallLayouts {
	before := s.layouts()
	next.Version, next.Back = before.Version+1, true
	s.Arranged, s.Before = &next, &before
	return s.layouts()
}

// goBack puts the layouts before the last change in force again, or those of the release.
func (b *Wall) goBack(c policy.Caller, release bool) (out api.WallLayouts, err error) {
	err = b.furnish(c, "change_layouts", "", func(s *Screens) error {
		if release || s.Before == nil {
			out = s.arrange(builtin())
		} else {
			out = s.arrange(*s.Before)
		}
		return nil
	})
	return out, err
}

func (b *Wall) CheckLayouts(in api.WallLayouts) error {
	problems := screen.Check(mapped(in.Layouts, fromAPI), b.app.Node.Policy().IsCasework)
	if in.Format != screen.Format {
		problems = []screen.Problem{{Path: "format", Code: "format"}}
	}
	wrong := &errs.InputError{}
	for _, p := range problems {
		wrong.Add(p.Path, p.Code, layoutMistakes[p.Code].ZH, layoutMistakes[p.Code].EN)
	}
	return wrong.OrNil()
}
