package link

import (
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/blobs"
)

// TestAttachmentOverAThinLine: one comes over 10 Mbit/s at half of what the
// line carries, while heartbeats pass as if there were none.
func TestAttachmentOverAThinLine(t *testing.T) {
	size := 8_000_000
	if os.Getenv("FENGQIAO_FAULTS") == "full" {
		size = 100_000_000
	}
	dir := t.TempDir()
	from, to := filepath.Join(dir, "from"), filepath.Join(dir, "to")
	content := noise(size)
	noError(t, os.WriteFile(from, content, 0o600))
	line := shape{rate: 10_000_000 / 8, delay: 25 * time.Millisecond, buffer: 256 << 10}
	synctest.Test(t, func(t *testing.T) {
		there := blobs.New(blobs.Options{Lend: func(envelope.Hash, envelope.Attachment) (*os.File, error) { return os.Open(from) }})
		near, _, _ := pair(t, line, func(s *Stream) {
			if s.service == blobs.Service {
				there.Serve(originOf(1), s)
			} else {
				io.Copy(s, s)
			}
			s.Close()
		})
		here := blobs.New(blobs.Options{Open: func(context.Context, envelope.Hash) (net.Conn, error) { return near.open(blobs.Service) }})
		start, done := time.Now(), make(chan error)
		go func() {
			done <- here.Fetch(t.Context(), originOf(2), envelope.Attachment{Hash: envelope.Sum(content), Size: int64(size)}, to)
		}()
		heartbeat, err := near.open(raftService)
		noError(t, err)
		var worst time.Duration
		for b := make([]byte, 100); ; {
			select {
			case err := <-done:
				noError(t, err)
				took, ideal := time.Since(start), time.Duration(size)*time.Second/time.Duration(line.rate)
				t.Logf("%d MB over 10 Mbit/s took %s; a heartbeat waited at most %s", size/1_000_000, took.Round(time.Second/10), worst)
				if took > 3*ideal || worst > 250*time.Millisecond {
					t.Errorf("too long; the line alone takes %s", ideal)
				}
				return
			case <-time.After(500 * time.Millisecond):
			}
			sent := time.Now()
			_, err := heartbeat.Write(b)
			noError(t, err)
			_, err = io.ReadFull(heartbeat, b)
			noError(t, err)
			worst = max(worst, time.Since(sent)-2*line.delay)
		}
	})
}
