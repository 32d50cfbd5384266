package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"reflect"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// requestType is the type of a route's JSON request body, or nil if it takes none.
func requestType(r *route.Route) reflect.Type {
	if r.Accepts != "" || r.In == reflect.TypeFor[route.None]() || readsOwnRequest(r) {
		return nil
	}
	return r.In
}

// readsOwnRequest reports whether the route implements a third-party protocol and parses the HTTP request itself.
func readsOwnRequest(r *route.Route) bool { return r.In == reflect.TypeFor[*http.Request]() }

// into reads the body as what an ability takes: a file whole or as it comes,
// else JSON.
func (c *call) into(v any) (err error) {
	switch v := v.(type) {
	case *[]byte:
		*v, err = c.read()
		return err
	case **http.Request:
		c.Request.Body = http.MaxBytesReader(c.Writer, c.Request.Body, c.route.MaxBody())
		*v = c.Request
		return nil
	case *io.Reader:
		if c.Request.ContentLength > c.route.MaxBody() {
			return c.tooLarge()
		}
		*v = io.LimitReader(c.Request.Body, c.route.MaxBody()+1)
		return nil
	}
	return c.body(v)
}

// read takes the whole body, up to the route's limit.
func (c *call) read() ([]byte, error) {
	if c.Request.ContentLength > c.route.MaxBody() {
		return nil, c.tooLarge()
	}
	data, err := io.ReadAll(http.MaxBytesReader(c.Writer, c.Request.Body, c.route.MaxBody()))
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return nil, c.tooLarge()
	case err != nil:
		return nil, errCut
	}
	return data, nil
}

func (c *call) tooLarge() error {
	if c.route.Accepts != "" {
		n := c.route.MaxBody() >> 20
		return problem{status: http.StatusRequestEntityTooLarge, code: "file_too_large",
			zh: fmt.Sprintf("文件超过 %d MB，请压缩或拆分后再传", n), en: fmt.Sprintf("The file exceeds %d MB. Compress or split it.", n)}
	}
	size := fmt.Sprintf("%d KB", c.route.MaxBody()>>10)
	if c.route.MaxBody() >= 1<<20 {
		size = fmt.Sprintf("%d MB", c.route.MaxBody()>>20)
	}
	return problem{status: http.StatusRequestEntityTooLarge, code: "body_too_large",
		zh: fmt.Sprintf("内容超过 %s，请缩短、分批或改用附件", size), en: fmt.Sprintf("The content exceeds %s. Shorten or split it, or attach a file.", size)}
}

// errCut: the line broke, or the client went away.
var errCut = problem{
	status: http.StatusBadRequest,
	code:   "body_cut",
	zh:     "内容没有传完，请检查网络后重试",
	en:     "The content did not arrive whole. Check the line and try again.",
}

// body reads and validates a JSON body: known fields, no doubles, limits.
func (c *call) body(into any) error {
	data, err := c.read()
	if err != nil {
		return err
	}
	var value any
	if c.route.Repeat == route.ByContent {
		value, data, err = parseLoosely(data, reflect.TypeOf(into))
	} else {
		value, err = parse(data)
	}
	if err != nil {
		return badJSON(err)
	}
	if problems := c.server.schemas.check(c.route.ID, value, c.lang()); len(problems) > 0 {
		return problem{status: http.StatusUnprocessableEntity, code: "invalid_input",
			zh: "有内容不符合要求，请按提示修改", en: "Some values are not valid. Correct them as shown.", fields: problems}
	}
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	if err := dec.Decode(into); err != nil {
		return badJSON(err)
	}
	return nil
}

func badJSON(err error) error {
	if named, ok := errors.AsType[problem](err); ok {
		return named
	}
	return problem{
		status: http.StatusBadRequest,
		code:   "bad_json",
		zh:     "请求内容不是有效的 JSON；在浏览器里请刷新页面后重试",
		en:     "The body is not valid JSON. In a browser, reload the page and try again.",
	}
}
