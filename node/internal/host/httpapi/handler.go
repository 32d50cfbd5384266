package httpapi

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// runHandler calls the route's handler. It sends a file or a stream at once, and returns any other result to be encoded as JSON.
func (c *call) runHandler() (any, error) {
	rc := c.routeCall()
	out, err := c.route.Take(rc, c.into)
	if err != nil {
		return nil, err
	}
	if rc.Version != "" {
		c.Header("ETag", `"`+rc.Version+`"`)
	}
	switch out := out.(type) {
	case route.File:
		c.send(out)
	case route.Content:
		return nil, c.ranges(out)
	case route.Stream:
		c.pour(out)
	}
	return out, nil
}

// routeCall is the request as handlers see it.
func (c *call) routeCall() *route.Call {
	return &route.Call{Context: c.ctx(), Caller: c.caller, Session: c.session, Seen: c.ifMatch(), Request: c}
}

// ifMatch is the version on which a request was based, or "". A gateway that compresses marks the ETag as weak.
func (c *call) ifMatch() string {
	tag := c.GetHeader("If-Match")
	if tag == "*" {
		return ""
	}
	return strings.Trim(strings.TrimPrefix(tag, "W/"), `"`)
}

// httpCall gives a handler of this package the underlying HTTP request, for cookies and headers.
// These handlers are only ever called by runHandler.
func httpCall(c *route.Call) *call { return c.Request.(*call) }

// rawHandler adapts a handler that reads the request body and writes the response itself.
func rawHandler(handle func(*call) error) func(*route.Call, route.None) (route.None, error) {
	return func(rc *route.Call, _ route.None) (route.None, error) {
		c := httpCall(rc)
		if err := handle(c); err != nil {
			return route.None{}, err
		}
		c.Writer.WriteHeaderNow() // marks the response as written, so that no JSON follows an empty body
		return route.None{}, nil
	}
}
