package wall

import (
	"bytes"
	"errors"
	"net/http"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/thumbnail"
)

const (
	maxEmblem  = 5 << 20 // bytes of an upload
	emblemEdge = 400     // px
)

func (b *Wall) titleRoutes() []route.Route {
	title := &route.State{Version: func(*route.Call) (string, error) {
		return route.Fingerprint(b.screens.Load().Title.WallTitleInput), nil
	}}
	return []route.Route{
		route.New(route.Route{Right: screens, Method: route.Get, Path: "/wall/title", ID: "getWallTitle", State: title,
			Summary: "The centre's name, emblem and welcome line"},
			func(*route.Call, route.None) (api.WallTitle, error) { return b.screens.Load().Title, nil }),
		route.New(route.Route{Right: screens, Method: route.Put, Path: "/wall/title", ID: "setWallTitle", Repeat: route.Harmless,
			State: title, Summary: "Set the centre's name and the welcome line for visitors"}, b.setTitle),
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/emblem", ID: "getWallEmblem", Answers: "image/png",
			Summary: "The centre's emblem"}, b.emblem),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/wall/emblem", ID: "setWallEmblem", Repeat: route.Harmless,
			Accepts: "application/octet-stream", Limit: maxEmblem, Summary: "Upload the centre's emblem (PNG or JPEG)"}, b.setEmblem),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/wall/emblem", ID: "removeWallEmblem",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Show no emblem"},
			func(c *route.Call, _ route.None) (route.None, error) {
				_, err := b.retitle(c, func(s *Screens) { s.Emblem, s.Title.Emblem = nil, "" })
				return route.None{}, err
			}),
	}
}

func (b *Wall) retitle(c *route.Call, change func(*Screens)) (out api.WallTitle, err error) {
	err = b.furnish(c.Caller, "change_wall_title", "", func(s *Screens) error {
		change(s)
		out = s.Title
		return nil
	})
	return out, err
}

func (b *Wall) setTitle(c *route.Call, in api.WallTitleInput) (api.WallTitle, error) {
	return b.retitle(c, func(s *Screens) {
		s.Title.Name, s.Title.Welcome = strings.TrimSpace(in.Name), strings.TrimSpace(in.Welcome)
	})
}

// setEmblem draws the picture anew, so that nothing but its pixels reaches a wall.
func (b *Wall) setEmblem(c *route.Call, file []byte) (api.WallTitle, error) {
	picture, err := thumbnail.Transparent(c.Context, bytes.NewReader(file), emblemEdge)
	if errors.Is(err, thumbnail.ErrNoPicture) {
		err = errs.Wrong("file", "no_picture", "读不出这张图片，请选择完整的 PNG 或 JPEG 文件", "The picture cannot be read. Choose a whole PNG or JPEG file.")
	}
	if err != nil {
		return api.WallTitle{}, err
	}
	return b.retitle(c, func(s *Screens) { s.Emblem, s.Title.Emblem = picture, route.Fingerprint(picture) })
}

func (b *Wall) emblem(*route.Call, route.None) (route.File, error) {
	if picture := b.screens.Load().Emblem; picture != nil {
		return route.File{Body: picture}, nil
	}
	return route.File{}, errs.ErrNotFound
}
