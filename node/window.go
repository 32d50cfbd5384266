package node

import (
	"context"

	"github.com/fengqiao/fengqiao/node/internal/host/httpserve"
	"github.com/fengqiao/fengqiao/node/internal/host/window"
)

// WindowOptions are those of a window for the public.
type WindowOptions = window.Options

// ServeWindow runs a window for the public until the context ends. It needs no box.
func ServeWindow(ctx context.Context, o WindowOptions) error {
	if o.TLS != nil {
		o.People = httpserve.RedirectPlain(o.People) // whoever types http:// is sent on
	}
	return window.Serve(ctx, o)
}

// InviteToWindow gives the text with which the box of an organisation connects to the
// window of a directory. boxes is where it dials the window, public the address of
// the pages.
func InviteToWindow(dir, organisation, boxes, public string) (string, error) {
	i, err := window.Invite(dir, organisation, boxes, public)
	return i.String(), err
}

// WindowAddress returns where the box dials its window, or "" if it has none.
func (n *Node) WindowAddress() (string, error) { return n.core.Features.Citizens.WindowAddress() }

// ConnectWindow pairs the box with the window that gave the invitation.
func (n *Node) ConnectWindow(ctx context.Context, invitation string) error {
	return n.core.Features.Citizens.ConnectWindow(ctx, n.core.Matters.Technician(), invitation)
}

// WindowExchange is what went over a stick.
type WindowExchange = window.Exchanged

// WindowStick reads from a directory, such as a stick, what boxes wrote for a window, and
// writes there what waits for them. The window of dir runs and is reached at an address.
func WindowStick(ctx context.Context, dir, boxes, stick string) (*WindowExchange, error) {
	return window.Exchange(ctx, dir, boxes, stick)
}
