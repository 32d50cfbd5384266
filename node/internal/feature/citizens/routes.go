package citizens

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const mediaStick = "application/octet-stream"

// Window is the window of the box's organisation.
type Window struct {
	Paired  bool   `json:"paired"`
	Apart   bool   `json:"apart,omitempty"`   // a stick goes between them
	Public  string `json:"public,omitempty"`  // address of its pages
	Address string `json:"address,omitempty"` // where the box dials it
	Heard   int64  `json:"heard,omitempty"`   // when it last answered, Unix ms
	Fault   string `json:"fault,omitempty"`   // why it does not
	Ahead   int64  `json:"ahead,omitempty"`   // ms by which its clock is ahead, where that is more than a minute
	Gaps    string `json:"gaps,omitempty"`    // messages that were fetched and are not here
}

// Codes are those of all villages.
type Codes struct {
	Items []Code `json:"items"`
}

// Receipt is read out to whoever telephones.
type Receipt struct {
	Number string `json:"number"`
	Words  string `json:"words"`
	Public string `json:"public"`         // address where they are asked for
	Link   string `json:"link,omitempty"` // opens the receipt without typing
	// QR holds the link, so it is as secret as the words. Without a link it leads to the page that asks for them.
	QR []string `json:"qr"`
}

// Code leads people to the page of a village.
type Code struct {
	Name string   `json:"name"`
	URL  string   `json:"url"`
	QR   []string `json:"qr"` // rows of a square, 1 for a dark module
}

// Invitation is what a window gives an organisation.
type Invitation struct {
	Invitation string `json:"invitation" maxLength:"2000"`
	Apart      bool   `json:"apart,omitempty"` // the box cannot reach the window
}

func (b *Citizens) routes() []route.Route {
	looks := route.Right{Permission: "window", Who: []string{domain.RoleSystemAdmin, domain.RoleDutyOfficer, domain.RoleLeader}}
	return []route.Route{
		route.New(route.Route{Right: looks, Method: http.MethodGet, Path: "/window", ID: "getWindow", Packed: true,
			Summary: "The state of the portal"}, b.get),
		route.New(route.Route{Right: looks, Method: http.MethodGet, Path: "/window/codes", ID: "getWindowCodes", Packed: true,
			Summary: "The codes that lead there, one for each village"}, b.codes),
		route.New(route.Route{Right: looks, Method: http.MethodPut, Path: "/window/stick", ID: "readWindowStick", Repeat: route.Harmless,
			Accepts: mediaStick, Limit: mostOnStick, Summary: "Enter what people sent, from a stick"}, b.readStick),
		b.app.Audit.Audited("window_stick",
			route.New(route.Route{Right: looks, Method: http.MethodGet, Path: "/window/stick", ID: "writeWindowStick", Answers: mediaStick,
				Summary: "The answers for the portal, as a file to carry there on a USB drive"}, b.writeStick)),
		route.New(route.Route{Right: route.Matters, Method: http.MethodPost, Path: "/records/:id/receipt", ID: "giveReceipt",
			Query:  []route.Param{{Name: "notify", Kind: route.Text, Max: 5}},
			Repeat: route.Answer, Summary: "Give a caller a receipt with which to follow the matter on the portal"}, route.About(b.giveReceipt)),
		route.New(route.Route{Right: route.Matters, Method: http.MethodPost, Path: "/records/:id/public", ID: "announceRecord",
			Repeat: route.Answer, Summary: "Draft what the public shall read of a matter, for somebody else to approve"}, route.About(b.announce)),
		route.New(route.Route{Right: route.System, Method: http.MethodPut, Path: "/window", ID: "pairWindow", Repeat: route.Answer,
			Summary: "Connect the organisation with a portal that invites it"}, b.put),
		route.New(route.Route{Right: route.System, Method: http.MethodDelete, Path: "/window", ID: "endWindow", Repeat: route.Harmless,
			Summary: "Disconnect the organisation from the portal"}, b.end),
		route.New(route.Route{Right: route.System, Method: http.MethodPost, Path: "/window/gaps", ID: "sawWindowGaps", Repeat: route.Harmless,
			Summary: "Somebody has seen which messages are missing"}, b.saw),
	}
}

func (b *Citizens) get(c *route.Call, _ route.None) (Window, error) {
	var out Window
	at, ok, err := b.pairingOf(b.app.Node.Organisation())
	if !ok || err != nil {
		return out, err
	}
	out.Paired, out.Public, out.Address, out.Apart = true, at.public, at.address, at.address == byStick
	if out.Gaps, err = b.gaps(b.app.Node.Organisation()); err != nil {
		return out, err
	}
	b.mu.Lock()
	l := b.lines[b.app.Node.Organisation()]
	b.mu.Unlock()
	if l != nil {
		out.Heard, out.Fault, out.Ahead = l.stands(c.Caller.Lang)
	}
	return out, nil
}

// stands is how a line is, for people.
func (l *line) stands(lang string) (heard int64, fault string, ahead int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case errors.Is(l.fault, wire.ErrUnknown):
		fault = domain.Text{ZH: "窗口不认识本单位，请重新接入", EN: "The portal does not know this organisation. Connect it again."}.In(lang)
	case errors.Is(l.fault, wire.ErrReplaced):
		fault = domain.Text{ZH: "另一台主机已接替本单位", EN: "Another box has this organisation's seat."}.In(lang)
	case errors.Is(l.fault, errNotEntered):
		fault = domain.Text{ZH: "有来件登记不了，请查看运行状态；排除后自动继续",
			EN: "A message cannot be entered. See how the box is; it goes on by itself."}.In(lang)
	case l.fault != nil:
		fault = domain.Text{ZH: "连不上窗口，恢复后自动取回来件", EN: "The portal cannot be reached. Its messages are fetched when it is back."}.In(lang)
	}
	if l.ahead.Abs() > time.Minute {
		ahead = l.ahead.Milliseconds()
	}
	return l.heard, fault, ahead
}

func (b *Citizens) codes(*route.Call, route.None) (Codes, error) {
	out := Codes{Items: []Code{}}
	at, ok, err := b.pairingOf(b.app.Node.Organisation())
	if !ok || err != nil {
		return out, err
	}
	site, err := b.siteOf(b.app.Node.Organisation())
	if err != nil {
		return out, err
	}
	for _, v := range slices.Insert(site.Villages, 0, wire.Village{Code: b.app.Node.Organisation(), Name: site.Name}) {
		code := Code{Name: v.Name, URL: strings.TrimSuffix(at.public, "/") + "/" + v.Code}
		if code.QR, err = printing.QR(code.URL); err != nil {
			return out, err
		}
		out.Items = append(out.Items, code)
	}
	return out, nil
}

func (b *Citizens) put(c *route.Call, in Invitation) (Window, error) {
	c.Caller = c.Caller.One()
	connect := b.ConnectWindow
	if in.Apart {
		connect = b.ConnectWindowByStick
	}
	if err := connect(c.Context, c.Caller, in.Invitation); err != nil {
		return Window{}, err
	}
	if err := b.county.Saved(c.Context, b.app.Node.Organisation()); err != nil {
		return Window{}, err
	}
	return b.get(c, route.None{})
}

func (b *Citizens) end(c *route.Call, _ route.None) (Window, error) {
	_, err := b.app.Commands.Step(c.Context, c.Caller, windowID(b.app.Node.Organisation()), "end", "", matter.Input{})
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return Window{}, err
	}
	if err := b.county.Saved(c.Context, b.app.Node.Organisation()); err != nil {
		return Window{}, err
	}
	select {
	case b.paired <- struct{}{}:
	default:
	}
	return b.get(c, route.None{})
}

func (b *Citizens) saw(c *route.Call, _ route.None) (Window, error) {
	if err := b.dismissGaps(b.app.Node.Organisation()); err != nil {
		return Window{}, err
	}
	return b.get(c, route.None{})
}

// silent is how long a window may say nothing before somebody should look.
const silent = 2 * time.Minute

// check says whether what people send arrives.
func (b *Citizens) check() []health.Check {
	b.mu.Lock()
	l := b.lines[b.app.Node.Organisation()]
	b.mu.Unlock()
	if l == nil {
		return nil
	}
	gaps, err := b.gaps(b.app.Node.Organisation())
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case err != nil:
		return []health.Check{{Name: "window", Text: health.Say("无法核对来件：%v", "The messages cannot be checked: %v", err)}}
	case gaps != "":
		return []health.Check{{Name: "window", Text: health.Say("来件 %s 已取走而本机没有", "Messages %s were fetched and are not here", gaps)}}
	case l.fault != nil && time.Since(time.UnixMilli(l.heard)) > silent:
		return []health.Check{{Name: "window", Text: health.Say("连不上", "not reached")}}
	case l.fault != nil:
		return []health.Check{{Name: "window", OK: true, Text: health.Say("刚才没有连上，正在重试", "not reached just now, trying again")}}
	}
	return []health.Check{{Name: "window", OK: true, Text: health.Say("已连接", "connected")}}
}
