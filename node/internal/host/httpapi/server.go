package httpapi

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"net/netip"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"github.com/gin-gonic/gin"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

const (
	apiBase       = "/api/v1"
	cookieSession = "fq_session"
	cookieDisplay = "fq_display"
	cookieDevice  = "fq_device"
	deviceLife    = 180 * 24 * time.Hour
)

// County is the box's part in its county.
type County interface {
	Status(lang string) (api.County, error)
	Found(ctx context.Context, listen string, addresses []string) error
	Token(organisation string, life time.Duration) (api.CountyToken, error)
	Join(ctx context.Context, token, listen string, addresses []string) error
	Vote(ctx context.Context, box string, votes bool) error
	Transfer(ctx context.Context, box string) error
	MoveSeat(ctx context.Context, custodian, box string) error
	Remove(ctx context.Context, box string, revoked bool) error
	PostponeLevel() (until string, err error)
	// Lost lists what was decided here about the county and does not hold any
	// more since a recovery; Settle strikes one off that people looked at.
	Lost(lang string) ([]api.LostDecision, error)
	Settle(id string) error
	RaiseLevel(ctx context.Context, level uint16, insist bool) error
	HoldCode(ctx context.Context) error
	PrintCode(ctx context.Context) (api.CountyCode, error)
	// TryToken asks the county before the box is founded. SetUp founds the box, which then joins by itself.
	TryToken(context.Context, api.SetupToken) (api.SetupInvitation, error)
	SetUp(context.Context, api.SetupInput) (api.Sheet, error)
	CarryOut(ctx context.Context, out io.Writer) error
	BringIn(ctx context.Context, in io.Reader) (api.Carried, error)
	// SupportBundle takes "" for this box.
	SupportBundle(ctx context.Context, box string) (name string, bundle []byte, err error)
	Upgrades() *rollout.Agent
}

// Options of a server.
type Options struct {
	Box    *assembly.Box
	County County
	Log    *slog.Logger
	UI     fs.FS
	// Earlier is the folder that keeps the UI's assets for the next release.
	Earlier string
	Version string
	Demo    bool
	// Secure marks cookies for TLS only.
	Secure bool
	// Root is a root certificate in PEM that people install, where the box has
	// no authority of its own; nil when there is none.
	Root []byte
	// Gateways are the TLS gateways whose X-Forwarded-For is believed.
	Gateways []netip.Addr
	// MetricsFrom are the networks that may read /metrics, besides loopback.
	MetricsFrom []netip.Prefix
}

// Server answers HTTP for one box.
type Server struct {
	box     *assembly.Box
	log     *slog.Logger
	o       Options
	schemas *schemas
	engine  *gin.Engine
	metrics *metrics
	origins *http.CrossOriginProtection
	streams *streams
	pace    *pace
}

// New builds the server. It fails only when a route is described wrongly.
func New(o Options) (*Server, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.UI != nil && o.Earlier != "" {
		all, err := withEarlier(o.UI, o.Earlier)
		if err != nil { // people work on without; pages that are open may have to be loaded again
			o.Log.Warn("assets of the release before", "err", err)
		} else {
			o.UI = all
		}
	}
	s := &Server{
		box:     o.Box,
		log:     o.Log,
		o:       o,
		origins: http.NewCrossOriginProtection(),
		streams: &streams{open: map[string]int{}},
		pace:    new(pace),
	}
	var err error
	if s.schemas, err = requestSchemas(); err != nil {
		return nil, err
	}
	s.metrics = newMetrics(o.Box)
	gin.SetMode(gin.ReleaseMode)
	s.engine = gin.New()
	s.engine.HandleMethodNotAllowed = true
	s.engine.Use(s.guard, s.sameOrigin)
	for _, r := range s.routes() {
		s.engine.Handle(r.Method, apiBase+r.Path, s.handle(&r))
	}
	s.outside()
	return s, nil
}

// Handler is the whole interface.
func (s *Server) Handler() http.Handler { return behindGateways(s.o.Gateways, s.engine) }

// sameOrigin refuses writes that a page of another site sends: by
// Sec-Fetch-Site where the browser says it, else by Origin.
func (s *Server) sameOrigin(g *gin.Context) {
	if err := s.origins.Check(g.Request); err != nil {
		s.refuse(g, errOrigin)
	}
}

var errOrigin = problem{
	status: http.StatusForbidden,
	code:   "cross_origin",
	zh:     "请求来自其他网站，已拒绝。请直接打开本系统操作",
	en:     "The request comes from another site. Open this system itself.",
}

// refuse answers a request that no route takes.
func (s *Server) refuse(g *gin.Context, p error) {
	c := &call{Context: g, server: s, route: &route.Route{ID: "none"}, requestID: g.GetString("request_id")}
	c.fail(p)
}

// call is one request on its way.
type call struct {
	*gin.Context
	server    *Server
	route     *route.Route
	requestID string
	session   *people.Session
	caller    policy.Caller
}

func (c *call) lang() string {
	if l := c.Context.Query("lang"); l == "zh" || l == "en" {
		return l
	}
	if strings.HasPrefix(strings.ToLower(c.GetHeader("Accept-Language")), "en") {
		return "en"
	}
	return "zh"
}

func (c *call) ctx() context.Context { return c.Request.Context() }

// Address is the client's, for lockout, audit and displays.
func (c *call) Address() string { return addressOf(c.Request) }

// addressOf is the client's, for lockout, audit and displays. No header is believed
// but that of a gateway in the options, see behindGateways. Of IPv6 it is the
// network, since one client has as many addresses as it likes.
func addressOf(r *http.Request) string {
	at, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	a := at.Addr().Unmap().WithZone("")
	if p, err := a.Prefix(64); err == nil && a.Is6() && !a.IsLoopback() {
		return p.String()
	}
	return a.String()
}

// Credential is the key of another system: as a bearer token, or for gateways and calendars,
// which know no other way, as the password of basic authentication.
func (c *call) Credential() string {
	if _, key, ok := c.Request.BasicAuth(); ok {
		return key
	}
	scheme, key, _ := strings.Cut(c.GetHeader("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return strings.TrimSpace(key)
}

// origin is where somebody signs in from.
func (c *call) origin() people.Origin {
	device, _ := c.Cookie(cookieDevice) // a browser without one is new
	return people.Origin{Address: c.Address(), Device: device, Browser: sessions.BrowserName(c.Request.UserAgent())}
}

// guard sets headers, catches panics and logs without personal data.
func (s *Server) guard(c *gin.Context) {
	id := rand.Text()[:12]
	c.Set("request_id", id)
	h := c.Writer.Header()
	h.Set("X-Request-ID", id)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	if s.o.Secure || c.Request.TLS != nil {
		// Under HSTS nobody could pass the warning about an expired certificate. A browser may have stored it
		// for a year, and 0 makes it forget that (RFC 6797, 6.1.1).
		h.Set("Strict-Transport-Security", "max-age=0")
	}
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Permissions-Policy", "geolocation=(self), camera=(self), microphone=()")
	h.Set(
		"Content-Security-Policy",
		"default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "+
			"media-src 'self' blob:; worker-src 'self' blob:; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'",
	)
	start := time.Now()
	defer func() {
		r := recover()
		if err, _ := r.(error); errors.Is(err, http.ErrAbortHandler) {
			panic(r)
		}
		if r != nil {
			s.log.Error("panic", "id", id, "panic", r, "stack", string(debug.Stack()))
			if !c.Writer.Written() {
				s.refuse(c, errInternal)
			}
		}
		s.metrics.observe(c.FullPath(), c.Request.Method, c.Writer.Status(), time.Since(start))
		s.log.Debug(
			"request",
			"id",
			id,
			"method",
			c.Request.Method,
			"route",
			c.FullPath(),
			"status",
			c.Writer.Status(),
			"ms",
			time.Since(start).Milliseconds(),
		)
	}()
	c.Next()
}

// handle runs a route: session, permission, CSRF, key, handler, answer.
func (s *Server) handle(r *route.Route) gin.HandlerFunc {
	return func(g *gin.Context) {
		c := &call{Context: g, server: s, route: r, requestID: g.GetString("request_id")}
		if err := c.admit(); err != nil {
			c.fail(err)
			return
		}
		if err := c.giveTime(); err != nil {
			c.fail(err)
			return
		}
		if r.Repeat == route.Answer {
			c.once()
			return
		}
		out, err := c.runHandler()
		if err != nil {
			if !g.Writer.Written() {
				c.fail(err)
			}
			return
		}
		if g.Writer.Written() {
			return
		}
		body, err := encode(r, out)
		if err != nil {
			c.fail(err)
			return
		}
		if r.Packed && strings.Contains(c.GetHeader("Accept-Encoding"), "gzip") {
			body = c.pack(body)
		}
		c.reply(r.Status, body)
	}
}

// pack compresses an answer: villages have thin lines.
func (c *call) pack(body []byte) []byte {
	var out bytes.Buffer
	z, _ := gzip.NewWriterLevel(&out, gzip.BestSpeed) // fails for levels that do not exist
	_, _ = z.Write(body)                              // a buffer takes everything
	_ = z.Close()
	c.Header("Content-Encoding", "gzip")
	c.Header("Vary", "Accept-Encoding")
	return out.Bytes()
}

func encode(r *route.Route, out any) ([]byte, error) {
	if r.Status == http.StatusNoContent {
		return nil, nil
	}
	return json.Marshal(out)
}

func (c *call) reply(status int, body []byte) {
	c.Header("Cache-Control", "no-store")
	if body == nil {
		c.Status(status)
		return
	}
	c.Data(status, "application/json; charset=utf-8", body)
}

// once runs a write whose answer is kept for its key.
func (c *call) once() {
	data, err := c.read()
	if err != nil {
		c.fail(err)
		return
	}
	key := c.caller.Key
	c.caller.Key, c.caller.Whole = "", key // the answer holds it, not the operations of which it is made
	c.Request.Body = io.NopCloser(bytes.NewReader(data))
	request := append([]byte(c.Request.Method+" "+c.Request.URL.RequestURI()+"\n"), data...)
	a, replayed, err := c.server.box.Matters.Once(c.caller, key, request, func() (matter.Answer, error) {
		out, err := c.runHandler()
		if err != nil {
			return matter.Answer{}, err
		}
		body, err := encode(c.route, out)
		return matter.Answer{Status: c.route.Status, Body: body}, err
	})
	if err != nil {
		c.fail(err)
		return
	}
	if replayed {
		c.Header("Idempotent-Replayed", "true")
	}
	c.reply(a.Status, a.Body)
}

var (
	errNoKey = problem{
		status: http.StatusBadRequest,
		code:   "idempotency_key_required",
		zh:     "请求缺少请求头 Idempotency-Key：自定的 8 至 64 个字母或数字，重发时保持不变",
		en:     "The header Idempotency-Key is missing. Choose 8 to 64 letters or digits, and send the same when you repeat the request.",
	}
	errBadKey = problem{
		status: http.StatusBadRequest,
		code:   errNoKey.code,
		zh:     "提交编号（Idempotency-Key）要有 8 至 64 个字母、数字、- 或 _",
		en:     "An Idempotency-Key has 8 to 64 letters, digits, - or _.",
	}
	errNotByKey = problem{
		status: http.StatusUnauthorized,
		code:   "session_expired",
		zh:     "这个地址要由人登录，不接受密钥。密钥请用 /api/v1/matters，见 /manual/zh-CN/api",
		en:     "This address is for people who have signed in, and takes no key. Keys use /api/v1/matters; see /manual/en/api.",
	}
	errCSRF = problem{
		status: http.StatusForbidden,
		code:   "csrf",
		zh:     "页面已过期，请刷新后重新提交；已填写的内容不会丢失",
		en:     "The page has expired. Reload and submit again; nothing typed is lost.",
	}
)

func (c *call) admit() error {
	if c.route.Permission == route.Key {
		if c.caller.Lang = c.lang(); readsOwnRequest(c.route) {
			return nil
		}
		return cmp.Or(c.checkQuery(), c.writeKey())
	}
	if c.route.Permission == route.Public || c.route.Permission == route.Wall.Permission && c.renewDisplay() {
		c.caller.Lang = c.lang()
		return c.form()
	}
	token := c.sessionToken()
	if token == "" && c.Credential() != "" {
		return errNotByKey
	} else if token == "" {
		return errs.ErrSession
	}
	var err error
	if c.session, c.caller, err = c.server.box.System.People.Session(token); err != nil {
		return err
	}
	c.caller.Lang, c.caller.Away = c.lang(), c.session.Locked
	if c.session.Locked && !c.route.Locked && c.route.Permission != route.Wall.Permission { // a wall shows nothing personal
		return errs.ErrAsleep
	}
	if err := c.permitted(); err != nil {
		return err
	}
	if c.session.MustChange && c.route.Permission != route.Session {
		return problem{status: http.StatusForbidden, code: "password_change_required", zh: "请先修改密码", en: "Change your password first."}
	}
	if c.awaitsSecondFactor() {
		return errFactorDue
	}
	if c.route.Writes() && subtle.ConstantTimeCompare([]byte(c.GetHeader("X-CSRF-Token")), []byte(c.session.CSRF)) != 1 {
		return errCSRF
	}
	return c.form()
}

// form checks what needs no body: the pace, the conditions and the key.
func (c *call) form() error {
	if c.route.Writes() && c.route.Permission != route.Public && !c.server.pace.take(c.listener(), time.Now()) {
		return errPace
	}
	if err := c.checkQuery(); err != nil {
		return err
	}
	return c.writeKey()
}

// writeKey takes the idempotency key that a write needs, and the caller's answers to the questions of the screening.
func (c *call) writeKey() error {
	if !c.route.NeedsIdempotencyKey() {
		return nil
	}
	key := c.GetHeader("Idempotency-Key")
	switch {
	case key == "":
		return errNoKey
	case len(key) < 8 || len(key) > 64:
		return errBadKey
	}
	for _, r := range key {
		if !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '-' || r == '_') {
			return errBadKey
		}
	}
	c.caller.Key, c.caller.Request, c.caller.Denied = key, key, strings.Fields(c.GetHeader("X-Screening"))
	return nil
}

// Display is the token of a wall, "" for a browser that is no display, or none that may call
// from here.
func (c *call) Display() string {
	token, _ := c.Cookie(cookieDisplay)
	if !c.server.box.Features.Wall.AdmitsDisplay(token, c.Address()) {
		return ""
	}
	return token
}

// Browser returns the cookie by which a wall's browser is known. A browser without one is given one
// for its next request.
func (c *call) Browser() string {
	value, _ := c.Cookie(cookieBrowser)
	c.cookie(cookieBrowser, cmp.Or(value, rand.Text()), 365*24*time.Hour, "/") // renewed, since browsers cap its life
	return value
}

const cookieBrowser = "fq_browser"

// cookie sets one that scripts and other sites never see; over TLS, only
// there.
func (c *call) cookie(name, value string, life time.Duration, path string) {
	c.SetSameSite(http.SameSiteStrictMode)
	c.SetCookie(name, value, int(life.Seconds()), path, "", c.secure(), true)
}

func itoa(n int) string { return strconv.Itoa(n) }

// stream serves events until the client goes. Each event is one message
// with the change's number as its id.
func (c *call) stream(
	start func(send func(id, event string, data any) error) error,
	next func(ctx context.Context, send func(id, event string, data any) error) error,
) error {
	rc := http.NewResponseController(c.Writer)
	h := c.Writer.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no")
	c.Status(http.StatusOK)
	send := func(id, event string, data any) error {
		body, err := json.Marshal(data)
		if err != nil {
			return err
		}
		if err := setDeadline(rc.SetWriteDeadline, time.Now().Add(writeLimit)); err != nil {
			return err
		}
		message := "event: " + event + "\ndata: " + string(body) + "\n\n"
		if id != "" {
			message = "id: " + id + "\n" + message
		}
		if _, err := c.Writer.WriteString(message); err != nil {
			return err
		}
		if err := rc.Flush(); err != nil {
			return err
		}
		// HTTP/2 ends a stream when its limit runs out, also while there is
		// nothing to write.
		return setDeadline(rc.SetWriteDeadline, time.Time{})
	}
	if err := start(send); err != nil {
		return nil // the client is gone; the answer has begun
	}
	if err := next(c.ctx(), send); err != nil && c.ctx().Err() == nil {
		c.server.log.Debug("stream ended", "id", c.requestID, "err", err)
	}
	return nil
}
