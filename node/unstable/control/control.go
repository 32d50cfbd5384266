// Package control is the door of a box for whoever stands at its terminal:
// a socket in the data directory that root and the box's own user may open.
// Behind it are the technician's tools, one code path whether the box was
// running already or the command line opened it for the call. Everything
// done there is audited as the technician's.
//
// It serves the fengqiao command, and promises nothing to other programs.
package control

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// ErrClosed means that no box runs in the directory.
var ErrClosed = errors.New("control: no box runs here")

const (
	trailer  = "Problem" // of an output: whole, or why it is not
	whole    = "none"
	maxBody  = 64 << 20 // of a table
	maxInput = maxBody + lists.MaxBundle
	// maxStick is what a stick may hold: all that a county ever agreed on.
	maxStick = 64 << 30

	// Arguments stand at the head of the body; the header says how long they
	// are. The commands and the installer of c2a23a44 ask for inputPath first, and send them there only if it answers.
	inputLength  = "Fengqiao-Input"
	inputPath    = "/input"
	maxArguments = 1 << 20
)

// Progress says how far a call is; Total is 0 when it is not known.
type Progress struct {
	Stage       string
	Done, Total int64
}

// message is one line of an answer.
type message struct {
	Progress *Progress       `json:",omitempty"`
	Problem  *Problem        `json:",omitempty"`
	Result   json.RawMessage `json:",omitempty"`
}

// Problem is an error as a person reads it.
type Problem struct {
	Text   domain.Text
	Damage bool // stored bytes were changed
}

func (p *Problem) Error() string {
	if p.Text.ZH == "" {
		return p.Text.EN
	}
	return p.Text.ZH + " / " + p.Text.EN
}

// In words the problem in one language. One that has no Chinese is given in English.
func (p *Problem) In(lang string) string { return cmp.Or(p.Text.In(lang), p.Text.EN) }

// sentences of errors that a technician can meet.
var sentences = []struct {
	err  error
	text domain.Text
}{
	{errs.ErrNotFound, domain.Text{ZH: "没有找到", EN: "not found"}},
	{errs.ErrForbidden, domain.Text{ZH: "该账号没有这项权限", EN: "the account has no right to do this"}},
	{errs.ErrUnknownKind, domain.Text{ZH: "没有这个种类，或者本机还没有完成首次设置", EN: "there is no such kind, or the box is not set up yet"}},
	{errs.ErrNotSetUp, domain.Text{ZH: "本机还没有完成首次设置：请先打开 /setup（设置码用 fengqiao setup-code 取得）；要接替已损坏的机器，不必设置，直接用 fengqiao join --replace",
		EN: "the box is not set up yet: open /setup first (fengqiao setup-code shows the code); " +
			"one that takes the place of a dead box needs no set-up, use fengqiao join --replace"}},
	{
		upkeep.ErrNoAuthority,
		domain.Text{
			ZH: "本机没有用自己的证书提供服务：请先以 serve --tls 启动",
			EN: "the box does not serve under its own certificate: start it first with serve --tls",
		},
	},
	{errs.ErrState, domain.Text{ZH: "现在不能这样做", EN: "this is not possible now"}},
	{errs.ErrBehind, domain.Text{ZH: "系统正忙，请稍后再试", EN: "the box is busy, try again in a moment"}},
	{errs.ErrFull, domain.Text{ZH: "磁盘已满，请先清理", EN: "the disk is full, free space first"}},
	{errs.ErrStopping, domain.Text{ZH: "本机正在停止", EN: "the box is stopping"}},
	{
		store.ErrInUse,
		domain.Text{
			ZH: "另一个进程正在使用这个数据目录，但没有应答；请稍后再试或重启服务",
			EN: "another process uses this data directory and does not answer; try again or restart the service",
		},
	},
}

// Explain says an error for a person at the terminal.
func Explain(err error) *Problem {
	var done *Problem
	var wrong *errs.InputError
	var county *policy.CountyError
	var j *envelope.DamageError
	var s *store.DamageError
	var a *audit.DamageError
	switch {
	case errors.As(err, &done):
		return done
	case errors.As(err, &county):
		return &Problem{Text: county.Text}
	case errors.As(err, &wrong) && len(wrong.Fields) > 0:
		return &Problem{Text: wrong.Fields[0].Message}
	case errors.As(err, &j), errors.As(err, &s), errors.As(err, &a):
		return &Problem{Damage: true, Text: domain.Text(errs.Say("数据已损坏，没有做任何改动：%v", "damage was found, nothing was changed: %v", err))}
	}
	for _, known := range sentences {
		if errors.Is(err, known.err) {
			return &Problem{Text: known.text}
		}
	}
	text := domain.Text{ZH: errs.In(err, "zh"), EN: errs.In(err, "en")}
	if text.ZH == text.EN {
		text.ZH = ""
	}
	return &Problem{Text: text}
}

// Options of the door.
type Options struct {
	Box *assembly.Box
	// County is nil where the box is opened for the call alone.
	County County
	// Plan and Archive make a backup; see node.
	Plan    func() (ArchivePlan, error)
	Archive func(ctx context.Context, w io.Writer) error
}

// ArchivePlan says what an archive will be.
type ArchivePlan struct {
	Name  string
	Bytes int64 // at most
}

// Handler answers behind the door.
func Handler(o Options) http.Handler {
	t := tools{o}
	mux := http.NewServeMux()
	for name, f := range map[string]func(*call) (any, error){
		"divisions": t.divisions, "map": t.baseMap, "import": t.importList, "undo-import": t.undoImport, "move-add": t.addToMove,
		"move-files": t.addMoveFiles, "move-in": t.moveIn, "exports": t.exports, "count-accusations": t.countAccusations,
		"search": t.search, "index-status": t.indexStatus, "index-check": t.indexCheck, "index-rebuild": t.indexRebuild,
		"reset-password": t.resetPassword, "unlock": t.unlock, "setup-code": t.setupCode, "new-sheet": t.newSheet,
		"reset-second-factor": t.resetSecondFactor,
		"confirm-clock":       t.confirmClock, "clock": t.clock, "set-clock": t.setClock, "certificate": t.certificate,
		"renew-certificate": t.renewCertificate, "switch-certificate": t.switchCertificate, "check": t.check, "backup-plan": t.backupPlan,
		"townships": t.townships, "archives": t.archives, "archives-gone": t.archivesGone,
		"review-restore": t.reviewRestore, "answer-restore": t.answerRestore,
		"upgrade": t.upgrading("", nil), "upgrade-file": t.upgrading("upgrade_file", stageUpgrade),
		"upgrade-install": t.upgrading("upgrade_install", installUpgrade),

		"nightly": t.nightly, "set-nightly": t.setNightly, "move-key": t.moveKey,
	} {
		mux.HandleFunc("POST /"+name, func(w http.ResponseWriter, r *http.Request) { answer(w, r, f) })
	}
	for name, f := range t.county() {
		mux.HandleFunc("POST /"+name, func(w http.ResponseWriter, r *http.Request) { answer(w, r, f) })
	}
	for name, f := range map[string]func(*call, io.Writer) error{"export": t.export, "backup": t.backup, "relay-export": t.relayExport,
		"support-bundle": t.supportBundle} {
		mux.HandleFunc("POST /"+name, func(w http.ResponseWriter, r *http.Request) { output(w, r, f) })
	}
	mux.HandleFunc("GET "+inputPath, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	return mux
}

// call is one use of a tool.
type call struct {
	ctx  context.Context
	lang string // see Client.Lang
	args json.RawMessage
	body io.Reader
	out  *json.Encoder
	push func() error
}

func newCall(w http.ResponseWriter, r *http.Request) (*call, error) {
	rc := http.NewResponseController(w)
	limit := int64(maxInput)
	if r.URL.Path == "/relay-import" || r.URL.Path == "/upgrade-file" {
		limit = maxStick
	}
	args, err := arguments(r)
	return &call{ctx: r.Context(), lang: r.Header.Get("Accept-Language"), args: args, body: http.MaxBytesReader(w, r.Body, limit),
		out: json.NewEncoder(w), push: rc.Flush}, err
}

var errArguments = errors.New("control: arguments that cannot be read")

func arguments(r *http.Request) (json.RawMessage, error) {
	n, err := strconv.ParseUint(r.Header.Get(inputLength), 10, 32)
	if err != nil || n > maxArguments {
		return nil, errArguments
	}
	args := make([]byte, n)
	if _, err := io.ReadFull(r.Body, args); err != nil {
		return nil, errArguments
	}
	return args, nil
}

// progress tells how far the call is. A client that went away ends the
// call by its context.
func (c *call) progress(stage string, done, total int64) {
	if c.out.Encode(message{Progress: &Progress{stage, done, total}}) == nil {
		_ = c.push() // the next write says it again
	}
}

func answer(w http.ResponseWriter, r *http.Request, f func(*call) (any, error)) {
	c, err := newCall(w, r)
	var result any
	if err == nil {
		result, err = f(c)
	}
	var m message
	if err == nil {
		m.Result, err = json.Marshal(result)
	}
	if err != nil {
		m = message{Problem: Explain(err)}
	}
	if err := c.out.Encode(m); err != nil {
		panic(http.ErrAbortHandler) // the client is gone or learns it so
	}
}

func output(w http.ResponseWriter, r *http.Request, f func(*call, io.Writer) error) {
	w.Header().Set("Trailer", trailer)
	end := whole
	c, err := newCall(w, r)
	if err == nil {
		err = f(c, w)
	}
	if err != nil {
		b, merr := json.Marshal(Explain(err))
		if merr != nil {
			panic(http.ErrAbortHandler)
		}
		end = string(b)
	}
	w.Header().Set(trailer, end)
}
