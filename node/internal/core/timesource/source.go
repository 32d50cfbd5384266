package timesource

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/beevik/ntp"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func ClockText(q envelope.TimeQuality) domain.Text {
	switch q {
	case envelope.TimeSynced:
		return domain.Text{ZH: "已与时间源同步", EN: "synchronised"}
	case envelope.TimeSet:
		return domain.Text{ZH: "由人工设定，未接时间源", EN: "set by hand, no time source"}
	case envelope.TimeSuspect:
		return domain.Text{ZH: "时钟曾被调整，请核对", EN: "was moved, must be checked"}
	}
	return domain.Text{ZH: "时钟未设置或电池失效", EN: "was never set"}
}

// What a box can hold its clock against. It only measures: setting the
// machine's clock is the operating system's, which alone has the right to.
const (
	SourceServer = "ntp" // a time server in the county or the LAN
	SourceOwn    = "own" // the machine's own clock, which the county or a person compares
)

const (
	AskEvery      = 15 * time.Minute
	askAgainAfter = time.Minute // where the source did not answer; then twice as long each time
	askRefusing   = time.Hour   // a source that says "go away" (RFC 5905, 7.4)
	answerLimit   = 5 * time.Second
	freshFor      = 24 * time.Hour      // a measurement is believed
	nearEnough    = 2 * time.Second     // counts as the same time
	TooFar        = time.Minute         // deadlines and numbers would be wrong
	compareEvery  = 35 * 24 * time.Hour // by a person, where there is no server
)

// Keys of the choice in the box's identity.
const (
	ExtraSource   = "time_source"
	ExtraServer   = "time_server"
	extraCompared = "time_compared"
)

// Timekeeper is the machine's clock, held against the chosen source.
type Timekeeper struct {
	Clock
	Dialer   dial.Dialer // It is set before Ask is called.
	Mu       sync.Mutex
	Source   string
	Server   string
	Compared int64 // by a person, Unix ms
	Newest   *api.ClockMeasure
	Problem  domain.Text // of the last question
	asked    time.Time
	silent   int           // questions in a row without a usable answer
	Pause    time.Duration // until the next one
	Root     string        // of the machine's files
	System   systemTime    // what sets the machine's clock
	county   countyWord
	written  atomic.Int64 // the newest time that the box had written when it began, Unix ms
}

func NewTimekeeper(c Clock, extra func(string) string) *Timekeeper {
	k := &Timekeeper{Clock: c, Source: extra(ExtraSource), Server: extra(ExtraServer), Root: "/"}
	k.Compared, _ = strconv.ParseInt(extra(extraCompared), 10, 64)
	k.county.vouched, _ = strconv.ParseInt(extra(extraVouched), 10, 64)
	return k
}

// Use changes the source. What another one said is forgotten, and the new one is due at once.
func (k *Timekeeper) Use(source, server string) {
	k.Mu.Lock()
	defer k.Mu.Unlock()
	if k.Source != source || k.Server != server {
		k.Source, k.Server, k.Newest, k.Problem, k.Pause = source, server, nil, domain.Text{}, 0
	}
}

// Now implements Clock. What a measurement says counts for a day; one that
// is far off makes the clock unsure, whatever the machine thinks of it.
func (k *Timekeeper) Now() (int64, envelope.TimeQuality) {
	now, q := k.Clock.Now()
	if q == envelope.TimeUnknown || q == envelope.TimeSuspect {
		return now, q
	}
	k.Mu.Lock()
	defer k.Mu.Unlock()
	m := k.fresh(now)
	switch {
	case m == nil:
		return now, q
	case Far(m, TooFar):
		return now, envelope.TimeSuspect
	case !Far(m, nearEnough):
		return now, envelope.TimeSynced
	}
	return now, envelope.TimeSet
}

// Elapsed is for measuring durations within one process. It does not jump when the machine's clock is set.
func (k *Timekeeper) Elapsed() time.Duration {
	if c, ok := k.Clock.(*MachineClock); ok {
		c.mu.Lock()
		defer c.mu.Unlock()
		_, running := c.read()
		return running
	}
	now, _ := k.Clock.Now()
	return time.Duration(now) * time.Millisecond
}

// fresh is the newest measurement while it is believed.
func (k *Timekeeper) fresh(now int64) *api.ClockMeasure {
	if k.Source != SourceServer || k.Newest == nil || now-k.Newest.At > freshFor.Milliseconds() {
		return nil
	}
	return k.Newest
}

func Far(m *api.ClockMeasure, limit time.Duration) bool {
	return max(m.OffsetMS, -m.OffsetMS) > limit.Milliseconds()
}

// Confirm implements what the watch offers: a person compared the clock.
func (k *Timekeeper) Confirm() {
	if c, ok := k.Clock.(interface{ Confirm() }); ok {
		c.Confirm()
	}
}

func (k *Timekeeper) NotBefore(ms int64) {
	k.written.Store(max(k.written.Load(), ms))
	if c, ok := k.Clock.(interface{ notBefore(int64) }); ok {
		c.notBefore(ms)
	}
}

// Begin doubts a clock that starts far ahead of when it was last believed (Unix ms) or, where that is
// not known, of the box's last write.
func (k *Timekeeper) Begin(believed int64, inCounty bool) {
	if c, ok := k.Clock.(*MachineClock); ok {
		c.begin(max(cmp.Or(believed, k.written.Load()), k.Compared), inCounty)
	}
}

// HeardCounty doubts a clock that started far ahead of the county's; offset is the county's less this one.
func (k *Timekeeper) HeardCounty(offset time.Duration) {
	if c, ok := k.Clock.(*MachineClock); ok {
		c.heard(offset)
	}
}

// Bounds are the earliest and the latest that it may be: a clock in doubt may
// be right, or behind what the box has written.
func (k *Timekeeper) Bounds() (earliest, latest time.Time) {
	now, q := k.Now()
	last := now
	if q == envelope.TimeUnknown || q == envelope.TimeSuspect {
		last = max(now, k.written.Load())
	}
	return time.UnixMilli(now), time.UnixMilli(last)
}

// Compare remembers that a person compared the clock now.
func (k *Timekeeper) Compare(keep func(map[string]string) error) error {
	now, _ := k.Clock.Now()
	if err := keep(map[string]string{extraCompared: strconv.FormatInt(now, 10)}); err != nil {
		return err
	}
	k.Mu.Lock()
	defer k.Mu.Unlock()
	k.Compared = now
	k.Confirm()
	return nil
}

// Ask measures against the server and remembers the answer.
func (k *Timekeeper) Ask(ctx context.Context) {
	k.Mu.Lock()
	server, source := k.Server, k.Source
	k.Mu.Unlock()
	if source != SourceServer {
		return
	}
	began := time.Now()
	m, problem, err := Measure(ctx, k.Dialer, server, k.Clock)
	system := readSystemTime(k.Root)
	k.Mu.Lock()
	defer k.Mu.Unlock()
	k.System = system
	if k.Server != server || k.Source != source || ctx.Err() != nil || began.Before(k.asked) {
		return // chosen anew meanwhile, or a later question has its answer
	}
	k.asked, k.Problem, k.Pause = began, problem, pauseAfter(err, k.silent)
	k.silent++
	if m == nil {
		return
	}
	k.Newest, k.silent = m, 0
	if !Far(m, nearEnough) {
		k.Confirm() // the source says what a person would have compared
	}
}

// Due reports whether the source should be asked.
func (k *Timekeeper) Due() bool {
	k.Mu.Lock()
	defer k.Mu.Unlock()
	return time.Since(k.asked) >= k.Pause
}

// pauseAfter is how long a source is left alone after an answer, or after so
// many questions without one.
func pauseAfter(err error, silent int) time.Duration {
	switch {
	case err == nil:
		return AskEvery
	case errors.Is(err, ntp.ErrKissOfDeath):
		return askRefusing
	}
	return min(askAgainAfter<<min(silent, 8), AskEvery)
}

// Measure asks a time server (SNTP) how far the clock is off. Of an error people
// are told problem.
func Measure(ctx context.Context, d dial.Dialer, server string, c Clock) (m *api.ClockMeasure, problem domain.Text, err error) {
	r, err := ntp.QueryWithOptions(server, ntp.QueryOptions{Timeout: answerLimit,
		GetSystemTime: func() time.Time { ms, _ := c.Now(); return time.UnixMilli(ms) },
		Dialer: func(_, remote string) (net.Conn, error) {
			return d.Connect(ctx, dial.TimeServer, remote)
		}})
	if err != nil {
		return nil, health.Say("时间源 %s 没有应答", "The time source %s does not answer.", server), err
	}
	if err := r.Validate(); errors.Is(err, ntp.ErrKissOfDeath) {
		return nil, health.Say(
			"时间源 %s 拒绝为本机提供时间（%s），请联系其管理员或换一个",
			"The time source %s refuses this box (%s): ask whoever runs it, or choose another.",
			server,
			r.KissCode,
		), err
	} else if err != nil {
		return nil, health.Say("时间源 %s 自身未同步或应答无效", "The time source %s is not synchronised itself, or its answer is not valid.", server),
			err
	}
	now, _ := c.Now()
	return &api.ClockMeasure{
		At:          now,
		OffsetMS:    r.ClockOffset.Milliseconds(),
		UncertainMS: r.RootDistance.Milliseconds(),
		Stratum:     int(r.Stratum),
	}, domain.Text{}, nil
}

// serverName is a host or address, with a port or without.
var serverName = regexp.MustCompile(`^(\[[0-9a-fA-F:.]+\]|[0-9A-Za-z]([0-9A-Za-z.-]{0,251}[0-9A-Za-z])?)(:[0-9]{1,5})?$`)

func CheckSource(wrong *errs.InputError, source, server string) {
	if source == SourceServer && !serverName.MatchString(server) {
		wrong.Add(
			"time_server",
			"bad_server",
			"请填写时间服务器的地址，如 10.1.2.3 或 ntp.county.lan",
			"Give the address of the time server, such as 10.1.2.3.",
		)
	}
	if source != SourceServer && source != SourceOwn {
		wrong.Add("time_source", "required", "请选择时间源", "Choose the time source.")
	}
}

// Line says how the clock stands, and how far that is known.
func (k *Timekeeper) Check(now int64, q envelope.TimeQuality) health.Check {
	k.Mu.Lock()
	defer k.Mu.Unlock()
	l := health.Check{Name: "clock", OK: q == envelope.TimeSet || q == envelope.TimeSynced, Text: ClockText(q)}
	m, county := k.fresh(now), k.byCounty(now)
	switch {
	case m != nil:
		l.OK = l.OK && !Far(m, nearEnough)
		l.Text = k.Measured(m)
	case county != nil && Far(county, TooFar):
		l.OK, l.Grave, l.Text = false, true, againstCounty(county)
	case k.Source == SourceServer:
		l.OK = false
		l.Add(health.Say("；时间源 %s 一天内没有可用的应答", "; no usable answer of the time source %s within a day", k.Server))
	case county != nil && l.OK:
		l.Text = againstCounty(county)
	case k.Source == SourceOwn && q != envelope.TimeSynced && now-max(k.Compared, k.county.vouched) > compareEvery.Milliseconds():
		l.OK = false
		l.Add(health.Say("；已超过一个月没有人工核对", "; nobody compared it for more than a month"))
	}
	if !l.OK && k.county.unsure && k.Source != SourceServer {
		l.Add(health.Say("；县中心的时钟也待核对，那里核对后本机自动与它核对",
			"; the county's clock must be compared too, and this box then compares itself with it"))
	}
	if k.Source == SourceServer && k.System.Differs(k.Server) {
		others := strings.Join(k.System.Servers, "、")
		l.Add(
			health.Say(
				"；操作系统的对时服务 %s 配置的是 %s，与所选时间源 %s 不同，请让两者一致",
				"; the system's %s follows %s, not the chosen time source %s: set both to the same",
				k.System.Service,
				others,
				k.Server,
			),
		)
	}
	return l
}

func (k *Timekeeper) Measured(m *api.ClockMeasure) domain.Text {
	zh, en := "慢", "behind"
	if m.OffsetMS < 0 {
		zh, en = "快", "ahead of"
	}
	off, sure := float64(max(m.OffsetMS, -m.OffsetMS))/1000, float64(m.UncertainMS)/1000
	t := domain.Text{
		ZH: fmt.Sprintf("比时间源 %s %s %.3f 秒（±%.3f）", k.Server, zh, off, sure),
		EN: fmt.Sprintf("%.3f s (±%.3f) %s the time source %s", off, sure, en, k.Server),
	}
	if Far(m, TooFar) {
		return domain.Text{ZH: t.ZH + "，时钟不可信，请校正系统时间", EN: t.EN + "; not to be trusted, set the system's clock"}
	}
	return t
}
