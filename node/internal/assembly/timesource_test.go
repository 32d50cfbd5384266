package assembly

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// timeServer answers SNTP with the test's clock and a difference.
type timeServer struct {
	address string
	off     atomic.Int64 // ms ahead of the box
	stratum atomic.Uint32
	asked   atomic.Int64
}

func newTimeServer(t *testing.T, c timesource.Clock) *timeServer {
	t.Helper()
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	s := &timeServer{address: conn.LocalAddr().String()}
	s.stratum.Store(2)
	go func() {
		in := make([]byte, 512)
		for {
			n, from, err := conn.ReadFrom(in)
			if err != nil {
				return
			}
			s.asked.Add(1)
			ms, _ := c.Now()
			if n >= 48 {
				_, _ = conn.WriteTo(s.answer(in[:48], ms+s.off.Load()), from)
			}
		}
	}()
	return s
}

// answer is a packet of RFC 5905, figure 8.
func (s *timeServer) answer(question []byte, ms int64) []byte {
	stamp := func(ms int64) uint64 {
		return uint64(ms/1000+2208988800)<<32 | uint64(ms%1000)<<32/1000
	}
	b := make([]byte, 48)
	b[0], b[1], b[3] = 4<<3|4, byte(s.stratum.Load()), 0xEC // version 4, server; precision 2^-20
	binary.BigEndian.PutUint32(b[8:], 65)                   // dispersion of a millisecond
	if b[1] == 0 {
		copy(b[12:], "DENY")
	}
	binary.BigEndian.PutUint64(b[16:], stamp(ms-10_000))
	copy(b[24:32], question[40:48])
	binary.BigEndian.PutUint64(b[32:], stamp(ms))
	binary.BigEndian.PutUint64(b[40:], stamp(ms))
	return b
}

func (b *testBox) clockIs(what string, want envelope.TimeQuality, ok bool, words string) {
	b.t.Helper()
	_, q := b.Box.Ledger.Clock.Now()
	s := b.System.Upkeep.ClockState("zh")
	if q != want || s.OK != ok || !strings.Contains(s.Text, words) {
		b.t.Errorf("%s: quality %v, %+v", what, q, s)
	}
}

// TestTimeSource: the box holds its clock against the server that was
// chosen, says how far it is off, and gives no number under a wrong one.
func TestTimeSource(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	ctx := context.Background()
	server := newTimeServer(t, b.clock)
	server.off.Store(500)
	b.clock.quality.Store(uint32(envelope.TimeSet))
	var wrong *errs.InputError
	for _, bad := range []api.ClockInput{{Source: "ntp"}, {Source: "ntp", Server: "http://x"}, {Source: "ntp", Server: "a b"},
		{Source: "sun"}} {
		if _, err := b.System.Upkeep.SetClock(ctx, b.admin(domain.RoleSystemAdmin), bad); !errors.As(err, &wrong) {
			t.Errorf("%+v: %v", bad, err)
		}
	}
	s, err := b.System.Upkeep.SetClock(ctx, b.admin(domain.RoleSystemAdmin), api.ClockInput{Source: "ntp", Server: server.address})
	if err != nil || s.Measured == nil || s.Measured.OffsetMS < 400 || s.Measured.OffsetMS > 600 || s.Measured.Stratum != 2 {
		t.Fatalf("%+v %v", s, err)
	}
	b.clockIs("half a second", envelope.TimeSynced, true, "慢 0.")
	page, err := b.AuditPage(b.admin(domain.RoleSystemAdmin), "set_time_source", "", 0, 0, "")
	if err != nil || len(page.Items) != 1 || page.Items[0].Details["server"] != server.address {
		t.Errorf("audit %+v %v", page.Items, err)
	}

	server.off.Store(-10_000)
	b.Box.Ledger.Clock.Ask(ctx)
	b.clockIs("ten seconds", envelope.TimeSet, false, "快 10.")
	server.off.Store(90_000)
	b.Box.Ledger.Clock.Ask(ctx)
	b.clockIs("a minute and a half", envelope.TimeSuspect, false, "不可信")
	if r := b.report("duty", "时钟不准"); r.Number != "" {
		t.Errorf("the number %s is given under a wrong clock", r.Number)
	}
	server.off.Store(0)
	server.stratum.Store(16) // not synchronised itself: no answer that counts
	b.Box.Ledger.Clock.Ask(ctx)
	b.clockIs("a server that knows no time", envelope.TimeSuspect, false, "不可信")
	server.stratum.Store(2)
	b.Box.Ledger.Clock.Ask(ctx)
	b.clockIs("set right", envelope.TimeSynced, true, "0.0")

	b.clock.advance(25 * time.Hour)
	b.clockIs("nothing heard for a day", envelope.TimeSet, false, "没有可用的应答")
	b.close()
	asked := server.asked.Load()
	b.open()
	if s := b.System.Upkeep.ClockState("zh"); s.Source != "ntp" || s.Server != server.address {
		t.Errorf("after a restart: %+v", s)
	}
	fixture.Until(t, "a start does not ask the source", func() bool {
		return server.asked.Load() != asked && b.System.Upkeep.ClockState("zh").Measured != nil
	})

	if _, err := b.System.Upkeep.SetClock(ctx, b.admin(domain.RoleSystemAdmin),
		api.ClockInput{Source: "own", Compared: true, BrowserTime: 1}); err != nil {
		t.Fatal(err)
	}
	b.clockIs("the machine's own, compared", envelope.TimeSet, true, "由人工设定")
	b.clock.advance(40 * 24 * time.Hour)
	b.clockIs("not compared for long", envelope.TimeSet, false, "没有人工核对")
}

// TestWizardChoosesTheSource: what was chosen holds, and a clock that its
// source contradicts founds no box.
func TestWizardChoosesTheSource(t *testing.T) {
	t.Parallel()
	b := unfounded(t)
	ctx := context.Background()
	server := newTimeServer(t, b.clock)
	in := wizard(b, township)
	in.TimeSource, in.TimeServer = "ntp", server.address
	if _, err := b.System.Upkeep.ProbeClock(ctx, api.ClockProbe{Code: "WRONG", Server: server.address}); !errors.Is(err, errs.ErrSetupCode) {
		t.Errorf("probed without the code: %v", err)
	}
	server.off.Store(3_600_000)
	m, err := b.System.Upkeep.ProbeClock(ctx, api.ClockProbe{Code: in.Code, Server: server.address})
	if err != nil || m.OffsetMS < 3_590_000 {
		t.Fatalf("%+v %v", m, err)
	}
	var wrong *errs.InputError
	if _, err := b.FoundFrom(ctx, in); !errors.As(err, &wrong) || wrong.Fields[0].Code != "clock_far" {
		t.Fatalf("founded an hour off: %v", err)
	}
	server.off.Store(0)
	if _, err := b.FoundFrom(ctx, in); err != nil {
		t.Fatal(err)
	}
	b.clockIs("founded", envelope.TimeSynced, true, "时间源 "+server.address)
	if _, err := b.System.Upkeep.ProbeClock(ctx, api.ClockProbe{Code: in.Code, Server: server.address}); !errors.Is(err, errs.ErrState) {
		t.Errorf("probed a founded box: %v", err)
	}
}

// TestSystemFollowsAnotherServer: the box says which service of the system
// follows what else, where that can be read, and is silent where it cannot.
func TestSystemFollowsAnotherServer(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	server := newTimeServer(t, b.clock)
	host, _, err := net.SplitHostPort(server.address)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		files   map[string]string
		service string
		differs bool
	}{
		"nothing to read": {},
		"chrony, the same": {map[string]string{"run/chrony/chronyd.pid": "1", "etc/chrony/chrony.conf": "# server 10.9.9.9\nserver " +
			host + " iburst\nserverstats\n"}, "chrony", false},
		"chrony, another": {map[string]string{"run/chrony/chronyd.pid": "1",
			"etc/chrony/chrony.conf": "pool 2.debian.pool.ntp.org iburst maxsources 4\n"}, "chrony", true},
		"chrony, one of two": {map[string]string{"run/chrony/chronyd.pid": "1", "etc/chrony/chrony.conf": "",
			"etc/chrony/sources.d/a.sources": "server 10.1.1.1\n", "etc/chrony/conf.d/b.conf": "peer " + host + "\n"}, "chrony", false},
		"chrony, not running": {map[string]string{"etc/chrony/chrony.conf": "pool 2.debian.pool.ntp.org\n"}, "", false},
		"timesyncd, another": {map[string]string{"run/systemd/timesync/synchronized": "", "etc/systemd/timesyncd.conf": "[Time]\n#NTP=" +
			host + "\n", "etc/systemd/timesyncd.conf.d/x.conf": "[Time]\nNTP=10.1.1.1 10.1.1.2\n"}, "systemd-timesyncd", true},
		"timesyncd, the second": {map[string]string{"run/systemd/timesync/synchronized": "",
			"etc/systemd/timesyncd.conf": "[Time]\nNTP=10.1.1.1 " + host + "\n"}, "systemd-timesyncd", false},
		"timesyncd, by default": {map[string]string{"run/systemd/timesync/synchronized": ""}, "systemd-timesyncd", false},
		"a folder for a file":   {map[string]string{"run/ntpd.pid": "1", "etc/ntp.conf/x": ""}, "ntpd", false},
	} {
		root := t.TempDir()
		for path, body := range c.files {
			full := filepath.Join(root, path)
			if err := errors.Join(os.MkdirAll(filepath.Dir(full), 0o755), os.WriteFile(full, []byte(body), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		b.Box.Ledger.Clock.Root = root
		s, err := b.System.Upkeep.SetClock(context.Background(), b.admin(domain.RoleSystemAdmin),
			api.ClockInput{Source: "ntp", Server: server.address})
		if err != nil {
			t.Fatal(err)
		}
		if said := strings.Contains(s.Text, "操作系统的对时服务"); said != c.differs || !s.OK {
			t.Errorf("%s: %q, ok %v", name, s.Text, s.OK)
		}
		if (s.System == nil) != (c.service == "") || s.System != nil && (s.System.Service != c.service || s.System.Differs != c.differs) {
			t.Errorf("%s: %+v", name, s.System)
		}
	}
	if s, err := b.System.Upkeep.SetClock(context.Background(), b.admin(domain.RoleSystemAdmin), api.ClockInput{Source: "own"}); err != nil ||
		s.System != nil {
		t.Errorf("own clock: %+v %v", s.System, err)
	}
}

// TestSourceIsLeftAlone: one that is silent is asked ever more rarely, one that
// refuses hardly at all, and people hear why there is no time.
func TestSourceIsLeftAlone(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	server := newTimeServer(t, b.clock)
	k := timesource.NewTimekeeper(b.clock, func(key string) string {
		return map[string]string{timesource.ExtraSource: timesource.SourceServer, timesource.ExtraServer: server.address}[key]
	})
	k.Dialer = dial.WithoutBox()
	if !k.Due() {
		t.Error("the first question waits")
	}
	for _, c := range []struct {
		stratum uint32
		pause   time.Duration
	}{{16, time.Minute}, {16, 2 * time.Minute}, {16, 4 * time.Minute}, {16, 8 * time.Minute}, {16, timesource.AskEvery},
		{2, timesource.AskEvery}, {16, time.Minute}, {0, time.Hour}} {
		server.stratum.Store(c.stratum)
		if k.Ask(t.Context()); k.Pause != c.pause || k.Due() {
			t.Errorf("stratum %d: asked again after %v, want %v", c.stratum, k.Pause, c.pause)
		}
	}
	if !strings.Contains(k.Problem.EN, "refuses this box (DENY)") {
		t.Error(k.Problem.EN)
	}
}
