package httpapi

import (
	"errors"
	"io"
	"net/http"
	"time"
)

// Limits of one connection. Who sends or takes nothing for so long has gone.
const (
	formLimit  = 30 * time.Second // for the next piece of a form, so that slow senders do not gather
	fileLimit  = 2 * time.Minute  // for the next piece of a file, which may take hours over a thin line
	piece      = 64 << 10
	writeLimit = 10 * time.Second // for one event of a stream
)

// setDeadline sets a limit of a connection, or lifts it with the zero time. A
// connection that knows none has none.
func setDeadline(set func(time.Time) error, t time.Time) error {
	if err := set(t); !errors.Is(err, http.ErrNotSupported) {
		return err
	}
	return nil
}

// giveTime has a request last as long as its body arrives and the box works on
// it. The server sets the limit of the next request anew.
func (c *call) giveTime() error {
	set := http.NewResponseController(c.Writer).SetReadDeadline
	if c.Request.Body == http.NoBody {
		return setDeadline(set, time.Time{})
	}
	limit := formLimit
	if c.route.Accepts != "" {
		limit = fileLimit
	}
	c.Request.Body = &arriving{ReadCloser: c.Request.Body, set: set, limit: limit}
	return nil
}

// arriving is a body whose limit moves on with every piece that came.
type arriving struct {
	io.ReadCloser
	set   func(time.Time) error
	limit time.Duration
	left  int // of the piece, in bytes
}

func (a *arriving) Read(p []byte) (int, error) {
	if a.left <= 0 {
		a.left = piece
		if err := setDeadline(a.set, time.Now().Add(a.limit)); err != nil {
			return 0, err
		}
	}
	n, err := a.ReadCloser.Read(p)
	a.left -= n
	if !errors.Is(err, io.EOF) {
		return n, err
	}
	// What is done with it may take longer; a limit that ran out would end it.
	if err := setDeadline(a.set, time.Time{}); err != nil {
		return n, err
	}
	return n, io.EOF
}
