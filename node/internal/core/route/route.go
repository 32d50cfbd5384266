// Package route is how an ability offers routes: what each takes and answers,
// and who may take it. The transport makes handlers, validators of bodies and
// the OpenAPI document of them.
package route

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Methods of routes.
const (
	Get    = http.MethodGet
	Post   = http.MethodPost
	Put    = http.MethodPut
	Delete = http.MethodDelete
)

// Media types of what offices open.
const (
	MediaWord  = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	MediaExcel = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)

// Repeat says what a write does when it is sent again with its
// Idempotency-Key; every write names one.
type Repeat string

const (
	// Operation: the operation carries the key, so that even a restart between
	// the two changes nothing. Kept as long as the journal.
	Operation Repeat = "operation"
	// Answer: the first answer is kept on this box for a day.
	Answer Repeat = "answer"
	// Harmless: sending it again does nothing more (a draft is put whole,
	// presence is only the last), or must be seen again (signing in, reading a
	// full value), or its answer may not be kept (the emergency sheet). The key
	// is asked for and not remembered.
	Harmless Repeat = "harmless"
	// ByContent: what another system sends names itself, as a ticket does by its number.
	ByContent Repeat = "content"
)

// Param is a query parameter with its limits.
type Param struct {
	Name     string
	Kind     Kind
	Max      int // characters, or the greatest number
	Enum     []string
	Required bool
	// Longest, on the Instant "to", limits the period that begins at the Instant "from".
	Longest time.Duration
}

// Kind is what a parameter holds.
type Kind string

const (
	Text    Kind = "string"
	Whole   Kind = "integer"
	Boolean Kind = "boolean"
	Instant Kind = "instant" // in Unix milliseconds; one after LargestNumber is read as that
)

// LargestNumber bounds every number in a query or a body. JSON keeps it exact, and no sum of a few such overflows.
const LargestNumber = 1 << 53

// Period describes the parameters "from" and "to". With longest 0, the work must not grow with the length of the period.
func Period(longest time.Duration) []Param {
	return []Param{{Name: "from", Kind: Instant}, {Name: "to", Kind: Instant, Longest: longest}}
}

// File is an answer that is no JSON; with a name it is saved, else shown.
type File struct {
	Name string
	Body []byte
	// Media and Status stand for those of the route, where a protocol of others has several.
	Media  string
	Status int
}

// Stream is a file that is too large to be held, and is written as it is sent.
type Stream struct {
	Name  string
	Write func(io.Writer) error
}

// Content is such an answer that is read in ranges, and closed when it was sent.
type Content struct {
	io.ReadSeekCloser
	Changed time.Time
}

// TurnedAway is a refusal that an ability words itself.
type TurnedAway struct {
	Status int
	Code   string
	ZH, EN string
	Retry  int // seconds
}

func (e *TurnedAway) Error() string { return "route: " + e.Code }

// None is the body or the answer of routes without one.
type None struct{}

// Call is one request on its way.
type Call struct {
	Context context.Context
	Caller  policy.Caller
	Session *sessions.Session
	// Seen is the version of the route's State on which a write was based, or "". Version is the one to answer with.
	Seen, Version string
	Request
}

// Request is what the transport knows of it.
type Request interface {
	Param(name string) string // in the path
	Query(name string) string // that the route describes
	Address() string          // of the client
	Display() string          // the token of a wall, "" for everybody else
	Browser() string          // the cookie that tells a wall's browser from others; one that has none is given one, and "" is returned
	Credential() string       // the key that another system shows
	Box() api.Box             // which box answers
}

// Record reads which record the path names.
func (c *Call) Record() (envelope.RecordID, error) {
	id, err := envelope.ParseRecordID(c.Param("id"))
	if err != nil {
		return id, errs.ErrNotFound
	}
	return id, nil
}

// Whole reads a number of the query, 0 where it is not given.
func (c *Call) Whole(name string) int64 {
	n, _ := strconv.ParseInt(c.Query(name), 10, 64) // the transport refused what is none
	return min(n, LargestNumber)
}

// Route is one operation.
type Route struct {
	Right
	Method, Path string // gin's form
	ID           string
	Summary      string
	Status       int    // 200 where it is not said
	Repeat       Repeat // of a write
	Query        []Param
	State        *State // that it reads for a form, or replaces
	Locked       bool   // answers a session that is locked, too
	Packed       bool   // long, and without any secret that its compressed length could tell
	Accepts      string // media type of a body that is a file
	Limit        int64  // bytes of the body; 0 is a megabyte
	Answers      string // media type of a File or Content
	In, Out      reflect.Type
	Take         func(c *Call, body func(any) error) (any, error)
}

// Writes reports whether the route may change anything.
func (r *Route) Writes() bool { return r.Method != Get }

// NeedsIdempotencyKey reports whether a request must carry that header. Signing in does not, nor does what another system
// sends, unless only the header can tell its repetition.
func (r *Route) NeedsIdempotencyKey() bool {
	if r.Permission == Key {
		return r.Repeat == Operation
	}
	return r.Writes() && !(r.Permission == Public && strings.HasPrefix(r.Path, "/session"))
}

// MaxBody is the largest request body that the route accepts, in bytes.
func (r *Route) MaxBody() int64 { return max(r.Limit, 1<<20) }

// New makes a route whose document follows from the types of its handler. One
// that takes a file has it whole as []byte or as it comes as io.Reader, one
// of a foreign protocol the *http.Request;
// an answer of type any is described nowhere.
func New[In, Out any](r Route, take func(*Call, In) (Out, error)) Route {
	r.In, r.Out, r.Status = reflect.TypeFor[In](), reflect.TypeFor[Out](), cmp.Or(r.Status, http.StatusOK)
	r.Take = func(c *Call, body func(any) error) (any, error) {
		c.Caller.Allowed = r.Who
		var in In
		if r.In != reflect.TypeFor[None]() {
			if err := body(&in); err != nil {
				return nil, err
			}
		}
		handle := func() (any, error) { return take(c, in) }
		switch {
		case r.State == nil:
			return handle()
		case r.Method == Get:
			return r.State.read(c, handle)
		}
		return r.State.write(c, handle)
	}
	return r
}

// About has the handler of a route on one record get it from the path.
func About[In, Out any](take func(*Call, envelope.RecordID, In) (Out, error)) func(*Call, In) (Out, error) {
	return func(c *Call, in In) (out Out, err error) {
		id, err := c.Record()
		if err != nil {
			return out, err
		}
		return take(c, id, in)
	}
}
