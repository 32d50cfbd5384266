package wall

import (
	"errors"
	"io"
	"net/http"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/screen"
)

// screens: who picks what the walls show.
var screens = route.Right{Permission: "screens", Who: route.Wall.Who}

func (b *Wall) routes() []route.Route {
	layouts := &route.State{Version: func(*route.Call) (string, error) { return layoutsVersion(b.Layouts()), nil }}
	return []route.Route{
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/snapshot", ID: "getWall",
			Query: []route.Param{{Name: "of", Kind: route.Text, Max: 32},
				{Name: "layout", Kind: route.Text, Max: 32, Enum: screen.IDs()}, {Name: "room", Kind: route.Boolean}},
			Summary: "Everything that the wall shows of the box's house, or of a township below it; no personal data unless room is asked for " +
				"by the desk or by a display in the command room"},
			func(c *route.Call, _ route.None) (api.WallSnapshot, error) {
				w, err := b.snapshot(c.Caller.Lang, c.Query("of"), c.Query("room") == "true" && b.inRoom(c, c.Query("layout")))
				if err != nil {
					return w, err
				}
				w.Box = c.Box()
				b.Fit(&w, c.Display(), c.Query("layout"))
				return w, nil
			}),
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/picture", ID: "getWallPicture", Answers: "image/jpeg",
			Query:   []route.Param{{Name: "record", Kind: route.Text, Max: 40, Required: true}},
			Summary: "The picture of an emergency that runs, for the command room; logged"}, b.picture),
		route.New(route.Route{Right: confirmsScenes, Method: route.Get, Path: "/records/:id/scene", ID: "previewScene",
			Summary: "What the command room's wall will show of an emergency after the step on_wall"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (ScenePreview, error) {
				return b.preview(c.Caller, id)
			})),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/wall/pairing", ID: "pairDisplay", Repeat: route.Harmless,
			Summary: "A screen asks for the code by which an administrator makes it a display, and whether that has happened"}, b.pair),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/wall/layouts/back", ID: "restoreLayouts", Repeat: route.Answer,
			Query: []route.Param{{Name: "release", Kind: route.Boolean}},
			State: layouts, Summary: "Go back to the layouts before, or to those of the release"},
			func(c *route.Call, _ route.None) (api.WallLayouts, error) {
				return b.goBack(c.Caller, c.Query("release") == "true")
			}),
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/outlines", ID: "getWallOutlines",
			Answers: "application/geo+json", Summary: "Outlines of villages and grids (GeoJSON)"}, b.readOutlineFile),
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/basemap", ID: "readBaseMap",
			Answers: "application/octet-stream", Summary: "The base map (PMTiles), read in ranges"},
			b.readBaseMap),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/map/outlines", ID: "getMapOutlines",
			Answers: "application/geo+json", Summary: "The same outlines for the map of a phone"}, b.readOutlineFile),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/map/base", ID: "readMapBase",
			Answers: "application/octet-stream", Summary: "The same base map for it"}, b.readBaseMap),
		route.New(route.Route{Right: route.Wall, Method: route.Post, Path: "/wall/beat", ID: "wallBeat", Status: http.StatusNoContent,
			Repeat: route.Harmless, Summary: "What a wall says of itself"},
			func(c *route.Call, in api.WallBeat) (route.None, error) {
				b.WallBeat(c.Display(), c.Address(), in)
				return route.None{}, nil
			}),
		route.New(route.Route{Right: route.Reports, Method: route.Get, Path: "/overview", ID: "getOverview",
			Query:   []route.Param{{Name: "of", Kind: route.Text, Max: 32}},
			Summary: "What an organisation and each place below it has in hand, with the time up to which each was heard"},
			func(c *route.Call, _ route.None) (api.Overview, error) { return b.Overview(c.Caller, c.Query("of")) }),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/outlines", ID: "getOutlines",
			Summary: "Outlines that the wall's map shows"},
			func(c *route.Call, _ route.None) (api.Outlines, error) { return b.Outlines() }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/outlines", ID: "importOutlines", Repeat: route.Answer,
			Accepts: "application/geo+json", Limit: MaxOutlines, Summary: "Import outlines of villages and grids (GeoJSON)"},
			func(c *route.Call, data []byte) (api.Outlines, error) {
				return b.ImportOutlines(c.Context, c.Caller, data)
			}),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/outlines", ID: "removeOutlines",
			Status: http.StatusNoContent, Repeat: route.Answer, Summary: "Remove the outlines"},
			func(c *route.Call, _ route.None) (route.None, error) {
				return route.None{}, b.RemoveOutlines(c.Context, c.Caller)
			}),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/basemap", ID: "getBaseMap",
			Summary: "The base map that walls show"},
			func(c *route.Call, _ route.None) (api.BaseMap, error) { return b.BaseMap() }),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/basemap", ID: "setBaseMap", Repeat: route.Harmless,
			Accepts: "application/octet-stream", Limit: MaxBaseMap, Summary: "Import a base map (PMTiles with image tiles)"},
			func(c *route.Call, body io.Reader) (any, error) { return b.SetBaseMap(c.Caller, body) }),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/basemap", ID: "removeBaseMap",
			Status: http.StatusNoContent, Repeat: route.Answer, Summary: "Draw without a base map again"},
			func(c *route.Call, _ route.None) (route.None, error) { return route.None{}, b.RemoveBaseMap(c.Caller) }),
		route.New(route.Route{Right: screens, Method: route.Get, Path: "/wall/layouts", ID: "getLayouts",
			State: layouts, Summary: "What walls show in each layout"},
			func(c *route.Call, _ route.None) (api.WallLayouts, error) { return b.Layouts(), nil }),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/wall/layouts", ID: "setLayouts", Repeat: route.Answer,
			State: layouts, Summary: "Put other layouts in force; one mistake refuses all"},
			func(c *route.Call, in api.WallLayouts) (api.WallLayouts, error) { return b.SetLayouts(c.Caller, in) }),
		route.New(route.Route{Right: screens, Method: route.Get, Path: "/displays", ID: "listDisplays",
			Summary: "Displays that may show the wall"},
			func(c *route.Call, _ route.None) (api.DisplayList, error) { return b.Displays(), nil }),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/displays", ID: "createDisplay",
			Status: http.StatusCreated, Repeat: route.Answer, Summary: "Allow a display; gives its address once"},
			func(c *route.Call, in api.DisplayInput) (api.Display, error) { return b.CreateDisplay(c.Caller, in) }),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/displays/:id", ID: "changeDisplay",
			Repeat: route.Harmless,
			State:  &route.State{Version: b.displayVersion}, Summary: "Name a display, say what it shows and how it is built"},
			func(c *route.Call, in api.DisplayInput) (api.Display, error) {
				return b.ChangeDisplay(c.Caller, c.Param("id"), in)
			}),
		route.New(route.Route{Right: screens, Method: route.Put, Path: "/displays/:id/layout", ID: "switchDisplay",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Have a display show another layout"},
			func(c *route.Call, in api.DisplayLayout) (route.None, error) {
				return route.None{}, b.SwitchDisplay(c.Caller, c.Param("id"), in.Layout)
			}),
		route.New(route.Route{Right: screens, Method: route.Put, Path: "/displays/:id/mute", ID: "muteDisplay",
			Status: http.StatusNoContent, Repeat: route.Harmless,
			Summary: "Have a display keep quiet for at most half an hour; a new emergency is heard all the same"},
			func(c *route.Call, in api.MuteInput) (route.None, error) {
				return route.None{}, b.MuteDisplay(c.Caller, c.Param("id"), in.Minutes)
			}),
		route.New(route.Route{Right: screens, Method: route.Post, Path: "/displays/:id/sound", ID: "tryDisplay",
			Repeat: route.Harmless, Summary: "Have a display sound once; its page answers under the time given"},
			func(c *route.Call, _ route.None) (api.Display, error) { return b.TryDisplay(c.Caller, c.Param("id")) }),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/displays/:id", ID: "deleteDisplay",
			Status: http.StatusNoContent, Repeat: route.Answer, Summary: "Take a display's right away"},
			func(c *route.Call, _ route.None) (route.None, error) {
				return route.None{}, b.DeleteDisplay(c.Caller, c.Param("id"))
			}),
	}
}

func (b *Wall) readOutlineFile(*route.Call, route.None) (f route.File, err error) {
	f.Body, err = b.WallOutlines()
	return f, err
}

func (b *Wall) readBaseMap(*route.Call, route.None) (route.Content, error) {
	f, err := b.OpenBaseMap()
	if err != nil {
		return route.Content{}, err
	}
	info, err := f.Stat()
	if err != nil {
		return route.Content{}, errors.Join(err, f.Close())
	}
	return route.Content{ReadSeekCloser: f, Changed: info.ModTime()}, nil
}
