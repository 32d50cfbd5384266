package httpapi

import (
	"errors"
	"io"
	"net/http"
	"os"
	"time"
)

// When the line is down at night, nobody in the room has the technician's
// terminal: the desk itself takes what the county lacks onto a stick, and the
// desk of any box with a line takes it in.

// maxStick is what a file may hold that comes over the console; the terminal
// takes any.
const maxStick = 2 << 30

func stickRoutes(g *registry) {
	raw(
		g,
		Route{
			Method:     get,
			Path:       "/county/stick",
			ID:         "getStick",
			Summary:    "What the county lacks as one sealed file, to be carried there",
			Permission: PermDesk,
			Status:     200,
			Answers:    "application/octet-stream",
		},
		getStick,
	)
	raw(
		g,
		Route{
			Method:     post,
			Path:       "/county/stick",
			ID:         "putStick",
			Summary:    "Take in such a file; it may be taken again, and anywhere",
			Permission: PermDesk,
			Status:     200,
			Accepts:    "application/octet-stream",
			Limit:      maxStick,
			Repeat:     RepeatHarmless,
		},
		putStick,
	)
}

// getStick writes the file down before it sends it, so that one which cannot be
// made is refused with a sentence and never arrives in part.
func getStick(c *call) error {
	f, err := os.CreateTemp("", "fengqiao-*.relay")
	if err != nil {
		return err
	}
	defer func() { _ = errors.Join(f.Close(), os.Remove(f.Name())) }() // nobody else knows its name, and it is sealed
	if err := c.server.box.NoteCounty(c.caller.User, "relay_export", "", c.server.o.County.CarryOut(c.ctx(), f)); err != nil {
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
	if err := c.server.box.NoteCounty(c.caller.User, "relay_import", "", err); err != nil {
		return err
	}
	c.JSON(http.StatusOK, got)
	return nil
}
