package upkeep_test

import (
	"bufio"
	"crypto/tls"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

var syslogLine = regexp.MustCompile(`^<1(08|10)>1 2026-03-02T\S+\+08:00 fengqiao-\d+ fengqiao - \w+ \[meta sequenceId="\d+"] \x{feff}(.*)$`)

// collector is a syslog server that can be told to hang up without reading.
type collector struct {
	setting upkeep.SyslogSetting
	deaf    atomic.Bool
	mu      sync.Mutex
	seqs    []uint64
}

func newCollector(t *testing.T) *collector {
	certified := httptest.NewTLSServer(nil) // for its certificate
	certified.Close()
	l, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: certified.TLS.Certificates})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	c := &collector{setting: upkeep.SyslogSetting{Address: l.Addr().String(),
		Authority: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certified.Certificate().Raw}))}}
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			if !c.deaf.Load() {
				c.read(t, bufio.NewReader(conn))
			}
			conn.Close()
		}
	}()
	return c
}

func (c *collector) read(t *testing.T, from *bufio.Reader) {
	for {
		var length int
		if _, err := fmt.Fscanf(from, "%d", &length); err != nil {
			return
		}
		frame := make([]byte, 1+length)
		_, err := io.ReadFull(from, frame)
		var body struct{ Seq uint64 }
		parts := syslogLine.FindSubmatch(frame[1:])
		if err != nil || parts == nil || json.Unmarshal(parts[2], &body) != nil {
			t.Errorf("the server got %q, %v", frame, err)
		}
		c.mu.Lock()
		c.seqs = append(c.seqs, body.Seq)
		c.mu.Unlock()
	}
}

// has checks that the server got these entries, each once and in order.
func (c *collector) has(t *testing.T, first, last uint64) {
	t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	var want []uint64
	for seq := first; seq <= last; seq++ {
		want = append(want, seq)
	}
	if !slices.Equal(c.seqs, want) {
		t.Fatalf("the server has %v, want %v", c.seqs, want)
	}
}

func TestSyslogServerGetsEachEntryOnce(t *testing.T) {
	t.Parallel()
	b, server := auditedBox(t), newCollector(t)
	state := func(after time.Duration) upkeep.SyslogState {
		b.Advance(after)
		return apptest.Call[upkeep.SyslogState](b, "auditor", "getSyslog", "", nil)
	}
	set := func(s upkeep.SyslogSetting) { apptest.Call[upkeep.SyslogState](b, "auditor", "putSyslog", "", s) }
	for code, s := range map[string]upkeep.SyslogSetting{
		"bad_address": {Address: "127.0.0.1:70000"}, "bad_certificate": {Address: "127.0.0.1", Authority: "none"},
		"private_key": {Address: "127.0.0.1", Authority: server.setting.Authority + "PRIVATE KEY"},
	} {
		b.ExpectRefusal(code, "auditor", "putSyslog", "", s)
	}
	set(upkeep.SyslogSetting{Address: server.setting.Address})
	if s := state(0); !strings.Contains(s.Problem, "不受信任") {
		t.Errorf("without its certificate: %+v", s)
	}
	server.has(t, 1, 0)
	set(server.setting)
	if s := state(0); s.Problem != "" || !strings.Contains(s.Progress, "全部送出") {
		t.Errorf("with it: %+v", s)
	}
	server.has(t, 1, b.Ledger.Storage.Audit.Head().Seq)

	server.deaf.Store(true)
	note(b, "duty", audit.Entry{Action: "print", Object: "two\nlines"})
	if s := state(time.Minute); s.Problem == "" || !strings.Contains(s.Progress, "1 条待送") {
		t.Errorf("while the server hangs up: %+v", s)
	}
	b.Advance(15 * time.Minute)
	for _, line := range b.Readiness("en") {
		if line.Name == "audit_syslog" && line.OK {
			t.Errorf("after a quarter of an hour: %+v", line)
		}
	}
	b.Stop()
	server.deaf.Store(false)
	b.Start()
	sent := b.Ledger.Storage.Audit.Head().Seq
	server.has(t, 1, sent)

	set(upkeep.SyslogSetting{})
	if s := state(time.Minute); s.Progress != "" {
		t.Errorf("switched off: %+v", s)
	}
	server.has(t, 1, sent)
}

func TestStoredSampleOfSyslog(t *testing.T) {
	t.Parallel()
	b, server := auditedBox(t), newCollector(t)
	head := b.Ledger.Storage.Audit.Head()
	hash, _ := json.Marshal(head.Hash[:])
	progress := fmt.Appendf(nil, `{"receiver":%q,"sent":{"seq":%d,"hash":%s},"failing_since":1}`, server.setting.Address, head.Seq, hash)
	if err := b.Ledger.Local.Put("box", []byte("audit_syslog"), progress, time.Time{}); err != nil {
		t.Fatal(err)
	}
	setting := fmt.Sprintf(`{"address":%q,"authority":%q}`, server.setting.Address, server.setting.Authority)
	if err := b.Ledger.ID.SetExtra(map[string]string{"audit_syslog": setting}); err != nil {
		t.Fatal(err)
	}
	note(b, "duty", audit.Entry{Action: "print"})
	b.Advance(time.Minute)
	server.has(t, head.Seq+1, head.Seq+1)
}
