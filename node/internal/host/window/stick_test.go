package window

import (
	"crypto/ed25519"
	"errors"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// The newest file of answers counts, and a clock that was wrong once does not shut out the files after it.
func TestWhichFileOfAnswersCounts(t *testing.T) {
	t.Parallel()
	const code, day = "330681109", 24 * time.Hour
	type file struct {
		name    string
		written time.Duration // after the portal's present time
		term    uint64
		refused error
	}
	for name, files := range map[string][]file{
		"late and repeated": {{"first", -2 * day, 1, nil}, {"second", -day, 1, nil}, {"first", -2 * day, 1, errLate}, {"second", -day, 1, nil}},
		"a year ahead, then corrected": {{"wrong", 365 * day, 1, nil}, {"earlier", -day, 1, errLate}, {"right", time.Minute, 1, nil},
			{"wrong", 365 * day, 1, errLate}, {"next", 2 * time.Minute, 1, nil}, {"right", time.Minute, 1, errLate}},
		"another time zone, then corrected": {{"wrong", 8 * time.Hour, 1, nil}, {"right", time.Minute, 1, nil}},
		"always ahead":                      {{"first", 2 * day, 1, nil}, {"second", 3 * day, 1, nil}, {"first", 2 * day, 1, errLate}},
		"the seat moves to a slower clock":  {{"old", 0, 1, nil}, {"new", -day, 2, nil}, {"old", 0, 1, errOlderSeat}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			s, err := openStore(t.TempDir())
			must(err)
			t.Cleanup(func() { must(s.close()) })
			keys, err := wire.KeysOf(seal.Key{1})
			must(err)
			key := keys.Sign.Public().(ed25519.PublicKey)
			must(s.admit(code, key, keys.Open.PublicKey().Bytes()))
			now := time.Date(2026, 3, 2, 9, 0, 0, 0, beijing)
			w := &Window{store: s, now: func() time.Time { return now }}
			var want string
			for i, f := range files {
				refused := w.follow(&wire.Return{Tenant: code, At: now.Add(f.written).UnixMilli(), Term: f.term, Site: wire.Site{Name: f.name}}, key)
				if f.refused == nil {
					want = f.name
				}
				all, err := s.tenants()
				must(err)
				if shown := all[code].Site.Name; !errors.Is(refused, f.refused) || shown != want {
					t.Fatalf("file %d is answered with %v and %q is shown; want %v and %q", i, refused, shown, f.refused, want)
				}
			}
		})
	}
}

func TestAnswersCountAfterBothClocksAreCorrected(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, beijing)
	wrong := now.AddDate(1, 0, 0).UnixMilli()
	stored := tenant{Told: wrong, Seen: wrong}
	if err := stored.noteFile(&wire.Return{At: now.UnixMilli()}, now); err != nil {
		t.Fatalf("a file with the right date is answered with %v", err)
	}
	if err := stored.noteFile(&wire.Return{At: wrong}, now); !errors.Is(err, errLate) {
		t.Errorf("the misdated file is answered with %v", err)
	}
}
