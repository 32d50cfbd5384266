package route

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"sync"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// State is something that a form replaces, such as an account or a setting. The routes that read and write it share one.
// A read answers with its version. A write that names the version which it was based on is refused if that is out of date.
type State struct {
	// Version identifies what is stored now: the version of a record, or a Fingerprint.
	Version func(*Call) (string, error)
	// Writing is also held by whatever changes the state without a route, such as the command line.
	Writing sync.Mutex
}

// read takes the version first, so that it is never newer than what is shown with it.
func (s *State) read(c *Call, take func() (any, error)) (out any, err error) {
	if c.Version, err = s.Version(c); err != nil {
		return nil, err
	}
	return take()
}

// write lets no other write of these routes come between the check and the change. A record can also be changed by a
// step or an import, so its handler passes Call.Seen on to the writer, which checks again.
func (s *State) write(c *Call, take func() (any, error)) (out any, err error) {
	s.Writing.Lock()
	defer s.Writing.Unlock()
	now, err := s.Version(c)
	if err == nil {
		err = Unchanged(c.Seen, now)
	}
	if err == nil {
		out, err = take()
	}
	if err != nil {
		return nil, err
	}
	c.Version, err = s.Version(c)
	return out, err
}

// Unchanged returns *errs.Changed if the version that a caller has seen is not the present one. A caller who names none passes.
func Unchanged(seen, now string) error {
	if seen != "" && seen != now {
		return &errs.Changed{Version: now}
	}
	return nil
}

// Fingerprint is the version of values that are in no record. They must hold no secret, since it could be guessed from this.
func Fingerprint(values ...any) string {
	text, err := json.Marshal(values)
	if err != nil {
		panic("route: a setting cannot be written as JSON: " + err.Error())
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:12])
}
