// Package httpapi is the HTTP interface of a box: one registry of routes
// yields the handlers, the OpenAPI document and the validators of request
// bodies. It holds no rules; who may do what is decided by the service.
package httpapi

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// Permission is the capability that a route asks for. Whose matters it
// opens is the service's decision; a route without one cannot be built.
type Permission = route.Permission

const (
	PermNone     Permission = "none"        // sign-in, set-up, health
	PermSession             = route.Session // anybody signed in
	PermMatters  Permission = "matters"     // works on matters
	PermDesk     Permission = "desk"        // runs the command centre
	PermAlarms   Permission = "alarms"      // hears alarms
	PermAccounts Permission = "accounts"    // manages people
	PermSystem   Permission = "system"      // manages the box
	PermAudit    Permission = "audit"       // reads the audit
	PermImport   Permission = "import"      // brings tables: each list asks for the role that makes its records
	PermReports  Permission = "reports"     // reads the figures of the centre
	PermWall     Permission = "wall"        // shows the wall: a session or a display token
	PermScreens  Permission = "screens"     // picks what the walls show
	PermHealth   Permission = "health"      // sees how the box is
)

// holders lists the roles of each permission; what is not listed is denied.
var holders = map[Permission][]string{
	PermSession:  domain.Roles(),
	PermMatters:  route.Matters.Who,
	PermAlarms:   route.Alarms.Who,
	PermAccounts: {domain.RoleSecurityAdmin},
	PermSystem:   route.System.Who,
	PermAudit:    {domain.RoleAuditAdmin},
	PermImport: {
		domain.RoleDutyOfficer,
		domain.RoleLeader,
		domain.RoleJusticeOfficer,
		domain.RolePetitionOfficer,
		domain.RoleSystemAdmin,
		domain.RoleSecurityAdmin,
	},
	PermDesk:    route.Desk.Who,
	PermReports: route.Reports.Who,
	PermWall:    {domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleSystemAdmin},
	PermScreens: {domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleSystemAdmin},
	PermHealth:  {domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin, domain.RoleDutyOfficer, domain.RoleLeader},
}

// Allowed is the one decision on routes: deny by default.
func Allowed(grants []domain.Grant, p Permission) bool {
	return slices.ContainsFunc(grants, func(g domain.Grant) bool { return slices.Contains(holders[p], g.Role) })
}

// allows reports whether somebody with these grants may take the route. An
// ability says beside its route who may.
func (r *Route) allows(grants []domain.Grant) bool {
	if r.offered {
		return slices.ContainsFunc(grants, func(g domain.Grant) bool { return slices.Contains(r.who, g.Role) })
	}
	return Allowed(grants, r.Permission)
}

// Route describes one operation of the interface.
type Route struct {
	Method     string
	Path       string // gin's form
	ID         string
	Summary    string
	Permission Permission
	Status     int
	Query      []Param
	Repeat     Repeat // of a write
	Locked     bool   // answers a session that is locked, too
	Raw        bool   // the handler writes the answer itself
	Packed     bool   // long, and without any secret that its compressed length could tell
	Accepts    string // media type of a body that is not JSON
	Answers    string // media type of an answer that is not JSON
	Limit      int64  // bytes of the body; 0 is a megabyte
	offered    bool   // by an ability, to the roles of who alone
	who        []string
	versioned  bool // has a route.State: answers with an ETag, and a write takes If-Match
	foreign    bool // speaks a protocol of others, and reads the request itself
	in, out    reflect.Type
	handler    func(*call) (any, error)
}

// What an ability says of its routes in the same words.
type (
	Repeat = route.Repeat
	Param  = route.Param
)

const (
	RepeatOperation = route.Operation
	RepeatAnswer    = route.Answer
	RepeatHarmless  = route.Harmless

	text    = route.Text
	whole   = route.Whole
	boolean = route.Boolean
	instant = route.Instant
)

const jsonLimit = 1 << 20

// registry collects routes in the order of the document.
type registry struct {
	routes []*Route
}

// writes reports whether the route changes anything.
func (r *Route) writes() bool { return r.Method != http.MethodGet }

func (r *Route) limit() int64 { return max(r.Limit, jsonLimit) }

// none is the body of routes without one.
type none = route.None

// add registers a JSON route. Input and output types make the document.
func add[In, Out any](g *registry, r Route, h func(*call, In) (Out, error)) {
	r.in, r.out = reflect.TypeFor[In](), reflect.TypeFor[Out]()
	r.handler = func(c *call) (any, error) {
		var in In
		if r.in != reflect.TypeFor[none]() {
			if err := c.body(&in); err != nil {
				return nil, err
			}
		}
		return h(c, in)
	}
	g.register(r)
}

// raw registers a route whose handler owns body or answer.
func raw(g *registry, r Route, h func(*call) error) {
	r.Raw = true
	r.in, r.out = reflect.TypeFor[none](), reflect.TypeFor[none]()
	r.handler = func(c *call) (any, error) { return nil, h(c) }
	g.register(r)
}

// offer registers a route that an ability of the box brings.
func offer(g *registry, o route.Route) {
	r := Route{Method: o.Method, Path: o.Path, ID: o.ID, Summary: o.Summary, Permission: o.Permission, Status: o.Status,
		Repeat: o.Repeat, Query: o.Query, Locked: o.Locked, Packed: o.Packed, Accepts: o.Accepts, Limit: o.Limit, Answers: o.Answers,
		in: o.In, out: o.Out, offered: true, who: o.Who, versioned: o.State != nil}
	if r.foreign = o.In == reflect.TypeFor[*http.Request](); r.foreign || o.Accepts != "" {
		r.in = reflect.TypeFor[none]()
	}
	if o.Answers != "" || o.Out.Kind() == reflect.Interface {
		r.out = reflect.TypeFor[none]()
	}
	r.handler = func(c *call) (any, error) {
		call := &route.Call{Context: c.ctx(), Caller: c.caller, Session: c.session, Seen: c.ifMatch(), Request: c}
		out, err := o.Take(call, c.into)
		if err != nil {
			return nil, err
		}
		if call.Version != "" {
			c.Header("ETag", `"`+call.Version+`"`)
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
	g.register(r)
}

// ifMatch is the version on which a request was based, or "". A gateway that compresses marks the ETag as weak.
func (c *call) ifMatch() string {
	tag := c.GetHeader("If-Match")
	if tag == "*" {
		return ""
	}
	return strings.Trim(strings.TrimPrefix(tag, "W/"), `"`)
}

// into reads the body as what an ability takes: a file whole or as it comes,
// else JSON.
func (c *call) into(v any) (err error) {
	switch v := v.(type) {
	case *[]byte:
		*v, err = c.read()
		return err
	case **http.Request:
		c.Request.Body = http.MaxBytesReader(c.Writer, c.Request.Body, c.route.limit())
		*v = c.Request
		return nil
	case *io.Reader:
		if c.Request.ContentLength > c.route.limit() {
			return c.tooLarge()
		}
		*v = io.LimitReader(c.Request.Body, c.route.limit()+1)
		return nil
	}
	return c.body(v)
}

// ranges gives the part of a file that is asked for.
func (c *call) ranges(f route.Content) error {
	defer f.Close()
	c.Header("Content-Type", c.route.Answers)
	http.ServeContent(c.Writer, c.Request, "", f.Changed, f)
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

func (g *registry) register(r Route) {
	if r.ID == "" || r.Permission == "" || r.Status == 0 || r.Method == "" || r.writes() != (r.Repeat != "") {
		panic(fmt.Sprintf("httpapi: route %s %s is incomplete", r.Method, r.Path))
	}
	for _, other := range g.routes {
		if other.ID == r.ID {
			panic("httpapi: operation " + r.ID + " stands twice")
		}
	}
	g.routes = append(g.routes, &r)
}

// read takes the whole body, up to the route's limit.
func (c *call) read() ([]byte, error) {
	if c.Request.ContentLength > c.route.limit() {
		return nil, c.tooLarge()
	}
	data, err := io.ReadAll(http.MaxBytesReader(c.Writer, c.Request.Body, c.route.limit()))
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
		n := c.route.limit() >> 20
		return problem{status: http.StatusRequestEntityTooLarge, code: "file_too_large",
			zh: fmt.Sprintf("文件超过 %d MB，请压缩或拆分后再传", n), en: fmt.Sprintf("The file exceeds %d MB. Compress or split it.", n)}
	}
	size := fmt.Sprintf("%d KB", c.route.limit()>>10)
	if c.route.limit() >= 1<<20 {
		size = fmt.Sprintf("%d MB", c.route.limit()>>20)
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
	if c.route.Permission == route.Key {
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

var errLargeNumber = problem{status: http.StatusBadRequest, code: "bad_json",
	zh: fmt.Sprintf("数字或时间太大，最大为 %d", int64(route.LargestNumber)),
	en: fmt.Sprintf("A number or a time is too large. The limit is %d.", int64(route.LargestNumber))}

func badJSON(err error) error {
	if named, ok := errors.AsType[problem](err); ok {
		return named
	}
	return problem{
		status: http.StatusBadRequest,
		code:   "bad_json",
		zh:     "请求内容无法读取，请刷新页面后重试",
		en:     "The request cannot be read. Reload the page and try again.",
	}
}

const maxNesting = 16

// parse reads one JSON value. Objects that name a key twice are refused,
// since readers would disagree on which one counts, and what is nested or
// counted beyond reason, or is no UTF-8, of which the decoder would make other
// words.
func parse(data []byte) (v any, err error) { return parseWith(data, plainNumber) }

// parseLoosely reads what another system sent, and returns it as the route's type has it.
// Long numbers are taken, since other systems use them as ids.
func parseLoosely(data []byte, into reflect.Type) (value any, fitted []byte, err error) {
	value, err = parseWith(bytes.TrimPrefix(data, []byte("\ufeff")), func(n json.Number) error {
		if _, err := n.Float64(); err != nil || len(n) > 64 {
			return errors.New("number out of range")
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	value = route.Loosen(value, into)
	fitted, err = json.Marshal(value)
	return value, fitted, err
}

func parseWith(data []byte, checkNumber func(json.Number) error) (v any, err error) {
	if !utf8.Valid(data) {
		return nil, errors.New("not UTF-8")
	}
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	if err := dec.Decode(&v); err != nil {
		return nil, err
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("more follows")
	}
	kept, err := members(v, 0, checkNumber)
	if err == nil && kept != colons(data) {
		err = errors.New("a key stands twice")
	}
	return v, err
}

// members counts the keys of all objects in a value.
func members(v any, depth int, checkNumber func(json.Number) error) (n int, err error) {
	var under []any
	switch v := v.(type) {
	case json.Number:
		return 0, checkNumber(v)
	case []any:
		under = v
	case map[string]any:
		n, under = len(v), slices.AppendSeq(make([]any, 0, len(v)), maps.Values(v))
	default:
		return 0, nil
	}
	if depth > maxNesting {
		return 0, errors.New("nested too deeply")
	}
	for _, item := range under {
		more, err := members(item, depth+1, checkNumber)
		if err != nil {
			return 0, err
		}
		n += more
	}
	return n, nil
}

// colons counts the keys that a JSON text writes, each followed by a colon
// outside of strings.
func colons(data []byte) (n int) {
	quoted := false
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '"':
			quoted = !quoted
		case c == '\\':
			i++ // only strings have it
		case c == ':' && !quoted:
			n++
		}
	}
	return n
}

// plainNumber refuses numbers that no field has and whose value alone would
// cost memory.
func plainNumber(n json.Number) error {
	f, err := n.Float64()
	if err != nil || len(n) > 24 || math.Abs(f) > route.LargestNumber {
		return errLargeNumber
	}
	return nil
}

// openPath writes a path and its parameters in OpenAPI's form.
func openPath(path string) (string, []string) {
	var params []string
	out := make([]byte, 0, len(path)+4)
	for i := 0; i < len(path); i++ {
		if path[i] != ':' {
			out = append(out, path[i])
			continue
		}
		j := i + 1
		for j < len(path) && path[j] != '/' {
			j++
		}
		params = append(params, path[i+1:j])
		out = append(out, "{"+path[i+1:j]+"}"...)
		i = j - 1
	}
	return string(out), params
}
