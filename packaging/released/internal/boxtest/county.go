package boxtest

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/packaging/test/ports"
)

// CodeOf gives two of the three sheets that were printed.
func CodeOf(printed string) string {
	_, after, _ := strings.Cut(printed, "recovery code of the county")
	sheets := regexp.MustCompile(`(?m)^    (\S.*)$`).FindAllStringSubmatch(after, 2)
	return sheets[0][1] + "\n" + sheets[1][1] + "\n"
}

// TokenOf finds the longest line without a space.
func TokenOf(printed string) string {
	lines := slices.DeleteFunc(strings.Split(printed, "\n"), func(l string) bool { return strings.Contains(l, " ") })
	return slices.MaxFunc(append(lines, ""), func(a, b string) int { return len(a) - len(b) })
}

// Agree waits until the boxes of a county have the same.
func Agree(t *testing.T, boxes ...*Box) {
	t.Helper()
	Wait(t, "the boxes do not agree", func() bool {
		var first api.County
		for i, b := range boxes {
			s, err := b.Standing()
			if err != nil || s.WaitsOut > 0 || s.WaitsIn > 0 || s.EarlierLeft > 0 || s.CutOffSince > 0 {
				return false
			}
			if i == 0 {
				first = s
			}
			if s.Applied != first.Applied || s.Base != first.Base {
				return false
			}
		}
		return true
	})
}

// Standing is what "county status" shows, without a program for each look.
func (b *Box) Standing() (s api.County, err error) {
	door, err := control.Dial(b.Dir)
	if err == nil {
		err = door.Call(context.Background(), "county-status", struct{}{}, nil, &s)
	}
	return s, err
}

// Wait fails the test with the given words unless done comes true within three minutes.
func Wait(t *testing.T, what string, done func() bool) {
	t.Helper()
	for end := time.Now().Add(3 * time.Minute); !done(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal(what)
		}
	}
}

// FreeAddress gives a port of this machine that nobody has.
func FreeAddress(t *testing.T) string {
	t.Helper()
	address, err := ports.Free()
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// Listen has a county's box take calls under another address than when it was
// made, so that several tests may run at once.
func Listen(t *testing.T, dir, address string) {
	t.Helper()
	path := filepath.Join(dir, "county", "member.json")
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var member map[string]any
	if err := json.Unmarshal(text, &member); err != nil {
		t.Fatal(err)
	}
	member["listen"] = address
	if text, err = json.Marshal(member); err == nil {
		err = os.WriteFile(path, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}
