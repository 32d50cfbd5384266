package raising

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

const (
	// longestPause is how much counts of a time in which the box was off or its clock was in doubt. A restart or a
	// night without power then leaves the date as it is, and a wrong clock gains little.
	longestPause = 24 * time.Hour
	// notice is how much of the week is left at least after a longer pause than that. The date may have passed while the
	// box was off, and its administrator must still be able to put it off.
	notice    = 2 * time.Hour
	saveEvery = time.Hour
)

// run is the content of records.LevelFile.
type run struct {
	Release     string `json:"release"`
	Ran         int64  `json:"ran_ms"`
	At          int64  `json:"at"`                    // when it was counted, Unix ms
	Incarnation uint32 `json:"incarnation,omitempty"` // of the box then
}

// stopwatch counts for how long a box has run its release.
type stopwatch struct {
	run
	path    string
	saved   run
	running bool          // The last reading was taken in this process, and the clock was believed since.
	elapsed time.Duration // at that reading
	// restored is set until the first reading if the count came from a backup. The box has run on since, so all that time counts.
	restored bool
}

// loadStopwatch goes on from what the same release counted. Otherwise, also after an error, it begins at zero.
func loadStopwatch(dir, release string) (*stopwatch, error) {
	s := &stopwatch{run: run{Release: release}, path: filepath.Join(dir, records.LevelFile)}
	raw, err := os.ReadFile(s.path)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	var kept run
	if err == nil {
		err = json.Unmarshal(raw, &kept)
	}
	switch {
	case err != nil:
		return s, err
	case kept.Release != release:
		return s, os.Remove(s.path) // Otherwise that release would go on from its count if the box went back at once.
	}
	s.run, s.saved = kept, kept
	return s, nil
}

// read takes a reading of a clock that is believed. elapsed is from a clock that nobody can set.
func (s *stopwatch) read(now int64, elapsed time.Duration) {
	passed, most := int64(0), Week
	switch {
	case s.running:
		passed = elapsed.Milliseconds() - s.elapsed.Milliseconds()
	case s.At != 0:
		if passed = now - s.At; !s.restored {
			passed = min(passed, longestPause.Milliseconds())
		}
		if passed > notice.Milliseconds() {
			most -= notice
		}
	}
	s.Ran = min(s.Ran+max(passed, 0), most.Milliseconds())
	s.At, s.elapsed, s.running, s.restored = now, elapsed, true, false
}

// save writes the count at its beginning and every hour. What a crash loses is made up for as a pause.
func (s *stopwatch) save() error {
	if unsaved := max(s.Ran-s.saved.Ran, s.At-s.saved.At, s.saved.At-s.At); unsaved < saveEvery.Milliseconds() {
		return nil
	}
	raw, err := json.Marshal(s.run)
	if err == nil {
		err = disk.WriteFile(s.path, raw)
	}
	if err == nil {
		s.saved = s.run
	}
	return err
}
