package ledger

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// What box.json keeps of the last restore.
const (
	extraRestored = "restored"         // a Restoration as JSON
	extraFloors   = "restored_numbers" // JSON: for each series, the number behind which it went on
	extraReviewed = "restored_checked" // when an administrator said that everything was looked at
	extraTrial    = "trial"            // not empty in a trial copy
)

// Restoration describes the restore that a box came from. Times are Unix milliseconds.
type Restoration struct {
	Backup      int64  `json:"backup"` // when the archive was made
	At          int64  `json:"at"`
	Incarnation uint32 `json:"incarnation"` // that began with it
	Recipient   string `json:"recipient"`   // of the emergency sheet that was valid then
}

// MarkRestored notes in the identity of an unpacked archive where it came from. The new incarnation has begun already.
func MarkRestored(id *identity.Identity, backup, now time.Time, trial bool) error {
	raw, err := json.Marshal(Restoration{
		Backup: backup.UnixMilli(), At: now.UnixMilli(), Incarnation: id.Incarnation(), Recipient: id.Recipient()})
	if err != nil {
		return err
	}
	// The second disk of the journal holds the other life, and what was sent since the backup is unknown.
	values := map[string]string{extraRestored: string(raw), extraFloors: "", extraReviewed: "", ExtraMirror: "", ExtraSendGate: "{}"}
	if trial {
		values[extraTrial], values[ExtraSendGate] = "1", ""
		values[timesource.ExtraSource], values[timesource.ExtraServer] = timesource.SourceOwn, ""
	}
	return id.SetExtra(values)
}

// IsTrial reports whether a box is a trial copy, which dials nobody.
func (b *Ledger) IsTrial() bool { return b.ID.Extra(extraTrial) != "" }

// Dialer returns what makes the outward connections of a box. It may be kept from the start, and used once the box has opened.
func (b *Ledger) Dialer() dial.Dialer { return dial.New(b.IsTrial) }

// RestorationOf returns the last restore of a box, and false if there was none.
func (b *Ledger) RestorationOf() (r Restoration, restored bool) {
	raw := b.ID.Extra(extraRestored)
	return r, raw != "" && json.Unmarshal([]byte(raw), &r) == nil // box.json has a checksum
}

// Unreviewed returns a restore whose consequences no administrator has confirmed yet. A trial copy has none.
func (b *Ledger) Unreviewed() (Restoration, bool) {
	r, restored := b.RestorationOf()
	return r, restored && !b.IsTrial() && b.ID.Extra(extraReviewed) == ""
}

// restoreNotice covers a weekend.
const restoreNotice = 3 * 24 * time.Hour

// JustRestored reports whether people still need time to say again what they called off after the backup. A box that has
// no other box to ask does nothing irreversible meanwhile. That ends when an administrator has checked the restore.
func (b *Ledger) JustRestored() bool {
	r, unreviewed := b.Unreviewed()
	now, _ := b.Clock.Now()
	return unreviewed && now < max(r.At, r.Backup)+restoreNotice.Milliseconds()
}

// MarkReviewed ends what Unreviewed reports.
func (b *Ledger) MarkReviewed() error {
	now, _ := b.Clock.Now()
	return diskspace.AsFull(b.ID.SetExtra(map[string]string{extraReviewed: strconv.FormatInt(now, 10)}))
}

// A restored box cannot know which numbers it gave after its backup, and they may stand on paper. Each series therefore
// skips more numbers than a centre gives in that time. The gap grows with the hours, so a later restore of the same
// archive skips further.
const (
	leastGap   = 500
	gapPerHour = 10
	widestGap  = 100_000
)

// Gap is how many numbers each series skips.
func (r Restoration) Gap() int64 {
	return min(leastGap+gapPerHour*max(r.At-r.Backup, 0)/time.Hour.Milliseconds(), widestGap)
}

// Hour says for people when the archive was made.
func (r Restoration) Hour() string {
	return time.UnixMilli(r.Backup).In(records.Local).Format("2006-01-02 15:04")
}

// skipLost moves a series past the gap the first time that a restored box uses it.
func (t *Turn) skipLost(def *domain.Definition, s Series) error {
	r, restored := t.Box.RestorationOf()
	if !restored || t.Box.IsTrial() {
		return nil
	}
	if slices.Contains(def.Number.Per, "year") && s.Year > time.UnixMilli(max(r.At, r.Backup)).In(records.Local).Year() {
		return nil // The series began after the restore.
	}
	floors := map[string]int64{}
	if raw := t.Box.ID.Extra(extraFloors); raw != "" {
		if err := json.Unmarshal([]byte(raw), &floors); err != nil {
			return fmt.Errorf("%s in box.json: %w", extraFloors, err)
		}
	}
	last, err := t.last(s.name)
	if err != nil {
		return err
	}
	if _, skipped := floors[s.name]; !skipped {
		floors[s.name] = last + r.Gap()
		raw, err := json.Marshal(floors)
		if err == nil {
			err = t.Box.ID.SetExtra(map[string]string{extraFloors: string(raw)})
		}
		if err != nil {
			return diskspace.AsFull(err)
		}
	}
	t.Own.series[s.name] = max(last, floors[s.name])
	return nil
}
