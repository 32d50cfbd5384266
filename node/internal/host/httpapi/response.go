package httpapi

import (
	"cmp"
	"encoding/hex"
	"net/http"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// ranges gives the part of a file that is asked for.
func (c *call) ranges(f route.Content) error {
	defer f.Close()
	c.Header("Content-Type", c.route.Answers)
	http.ServeContent(c.Writer, c.Request, "", f.Changed, f)
	c.Writer.WriteHeaderNow() // A 304 has no body, which would otherwise count as no response.
	return nil
}

// named says of an answer that it is kept nowhere on the way, and with a name that it is saved.
func (c *call) named(name string) {
	c.Header("Cache-Control", "no-store")
	if name != "" {
		c.Header("Content-Disposition", "attachment; filename*=UTF-8''"+escape(name))
	}
}

// pour gives a stream. One that fails breaks the line, so that nobody takes it for whole.
func (c *call) pour(f route.Stream) {
	c.named(f.Name)
	c.Header("Content-Type", c.route.Answers)
	c.Writer.WriteHeaderNow()
	if err := f.Write(c.Writer); err != nil {
		c.server.log.Warn("a file was not sent whole", "id", c.requestID, "route", c.route.ID, "err", err)
		panic(http.ErrAbortHandler)
	}
}

// send gives what is no JSON.
func (c *call) send(f route.File) {
	c.named(f.Name)
	media := cmp.Or(f.Media, c.route.Answers)
	if strings.HasPrefix(media, "text/") {
		media += "; charset=utf-8"
	}
	c.Data(cmp.Or(f.Status, c.route.Status), media, f.Body)
}

// escape writes a file name for Content-Disposition (RFC 8187).
func escape(name string) string {
	var b strings.Builder
	for _, c := range []byte(name) {
		if c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '.' || c == '-' || c == '_' {
			b.WriteByte(c)
			continue
		}
		b.WriteString("%" + strings.ToUpper(hex.EncodeToString([]byte{c})))
	}
	return b.String()
}
