package assembly

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Routes are those that the abilities bring. Those of a box that was not opened
// describe and do nothing.
func (b *Box) Routes() []route.Route {
	if b == nil {
		b = newBox(ledger.Options{})
	}
	return b.Views.Routes
}

// Call takes a route that an ability brings, by its operationId in the OpenAPI document,
// for a program that has the box open itself. params are those of path and query; in and
// out are as their JSON would be, and may be nil.
func (b *Box) Call(ctx context.Context, c policy.Caller, operation string, params map[string]string, in, out any) error {
	at := slices.IndexFunc(b.Routes(), func(r route.Route) bool { return r.ID == operation })
	if at < 0 {
		return errs.ErrNotFound
	}
	r := b.Routes()[at]
	if !r.ForShift() {
		c = c.OffShift()
	}
	holds := func(role string) bool { return policy.HasRole(c.Grants, role) }
	byKey := r.Permission == route.Key && params["credential"] != ""                     // The route checks the key of that system.
	if !byKey && (r.Permission == route.Session || !slices.ContainsFunc(r.Who, holds)) { // a program has no session
		return errs.ErrForbidden
	}
	call := &route.Call{Context: ctx, Caller: c, Request: inProcess(params)}
	answer, err := r.Take(call, func(body any) error { return fillBody(in, body) })
	if err != nil || out == nil {
		return err
	}
	return recode(answer, out)
}

// fillBody gives a route its input. One that reads the body itself gets bytes as they are, and anything else as JSON.
func fillBody(in, body any) (err error) {
	raw, isRaw := in.([]byte)
	switch body := body.(type) {
	case *io.Reader:
		*body = bytes.NewReader(raw)
	case *[]byte:
		if *body = raw; !isRaw {
			*body, err = json.Marshal(in)
		}
	default:
		return recode(in, body)
	}
	return err
}

func recode(from, to any) error {
	text, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, to)
}

type inProcess map[string]string

func (p inProcess) Param(name string) string { return p[name] }
func (p inProcess) Query(name string) string { return p[name] }
func (inProcess) Address() string            { return "" }
func (p inProcess) Credential() string       { return p["credential"] }
func (inProcess) Display() string            { return "" }
func (inProcess) Browser() string            { return "" }
func (inProcess) Box() api.Box               { return api.Box{} }
