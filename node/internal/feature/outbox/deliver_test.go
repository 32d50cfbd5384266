package outbox

import (
	"errors"
	"testing"
	"time"
)

func TestDialable(t *testing.T) {
	for address, want := range map[string]bool{"10.1.2.3:443": true, "127.0.0.1:80": true, "169.254.1.1:80": false,
		"[::ffff:169.254.1.1]:80": false, "[fe80::1]:80": false, "0.0.0.0:80": false} {
		if (dialable(address) == nil) != want {
			t.Errorf("%s: %v", address, dialable(address))
		}
	}
}

// TestADayOfFailures: the pauses grow, and end with the first success.
func TestADayOfFailures(t *testing.T) {
	var l line
	began, tries := time.Unix(0, 0), 0
	for now := began; now.Sub(began) < 24*time.Hour; now = l.next {
		if l.note(now, errors.New("HTTP 500")); l.next.Sub(now) > longestPause {
			t.Fatalf("it pauses for %v", l.next.Sub(now))
		}
		tries++
	}
	if tries != 56 || l.note(l.next, nil).ZH != "" || l.failures != 0 {
		t.Errorf("%d tries, %d failures left", tries, l.failures)
	}
}
