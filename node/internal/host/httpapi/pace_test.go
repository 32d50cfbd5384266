package httpapi

import (
	"testing"
	"time"
)

// TestPace: a thousand at once, then two hundred a second.
func TestPace(t *testing.T) {
	p, now := new(pace), time.Unix(1_780_000_000, 0)
	taken := func(who string, tries int) (n int) {
		for range tries {
			if p.take(who, now) {
				n++
			}
		}
		return n
	}
	if n := taken("a", 3000); n != writesAtOnce {
		t.Errorf("%d at once", n)
	}
	if n := taken("b", 10); n != 10 {
		t.Errorf("another session: %d of 10", n)
	}
	now = now.Add(time.Second)
	if n := taken("a", 3000); n != writesPerSecond {
		t.Errorf("%d after a second", n)
	}
}
