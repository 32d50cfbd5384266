package httpapi

import (
	"errors"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// When the line is down at night, nobody in the room has the technician's
// terminal: the desk itself takes what the county lacks onto a stick, and the
// desk of any box with a line takes it in.

// maxStick is what a file may hold that comes over the console; the terminal
// takes any.
const maxStick = 2 << 30

func stickRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/county/stick", ID: "getStick",
			Answers: "application/octet-stream", Summary: "What the county lacks as one sealed file, to be carried there"},
			rawHandler(getStick)),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/county/stick", ID: "putStick", Repeat: route.Harmless,
			Accepts: "application/octet-stream", Limit: maxStick, Summary: "Take in such a file; it may be taken again, and anywhere"},
			rawHandler(putStick)),
	}
}

// getStick writes the file down before it sends it, so that one which cannot be
// made is refused with a sentence and never arrives in part.
func getStick(c *call) error {
	f, err := os.CreateTemp("", "fengqiao-*.relay")
	if err != nil {
		return err
	}
	defer func() { _ = errors.Join(f.Close(), os.Remove(f.Name())) }() // nobody else knows its name, and it is sealed
	if err := c.server.box.Views.AuditCountyAction(c.caller, "relay_export", "", c.server.o.County.CarryOut(c.ctx(), f)); err != nil {
		return err
	}
	size, err := f.Seek(0, io.SeekCurrent)
	if err != nil {
		return err
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return err
	}
	name := "fengqiao-" + time.Now().Format("20060102-150405") + ".relay"
	c.DataFromReader(http.StatusOK, size, "application/octet-stream", f, map[string]string{
		"Content-Disposition": "attachment; filename*=UTF-8''" + escape(name), "Cache-Control": "no-store"})
	return nil
}

func putStick(c *call) error {
	got, err := c.server.o.County.BringIn(c.ctx(), http.MaxBytesReader(c.Writer, c.Request.Body, maxStick))
	if err := c.server.box.Views.AuditCountyAction(c.caller, "relay_import", "", err); err != nil {
		return err
	}
	c.JSON(http.StatusOK, got)
	return nil
}
