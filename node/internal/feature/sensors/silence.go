package sensors

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const (
	shortestPause = 5 * time.Minute // Reports that are closer together count as one.
	pausesKept    = 7
)

const reasonPlatformSilent = "platform_silent"

// pace is how often a device reports while nothing is wrong. A device that speaks only when it fires never gets one.
type pace struct {
	ReportAt int64   `json:"report_at,omitempty"` // of the last such report; 0 after anything else
	Repeats  int     `json:"repeats,omitempty"`   // counts the reports that followed another
	Pauses   []int64 `json:"pauses,omitempty"`    // the longest of each of the last days with a report, in ms
}

func (p *pace) note(now time.Time, routine bool) {
	last := time.UnixMilli(p.ReportAt)
	switch pause := now.Sub(last); {
	case !routine:
		p.ReportAt = 0
		return
	case p.ReportAt == 0 || pause < 0:
	case pause < shortestPause:
		return
	default:
		if len(p.Pauses) == 0 || !now.Truncate(24*time.Hour).Equal(last.Truncate(24*time.Hour)) {
			p.Pauses = append(p.Pauses[max(0, len(p.Pauses)+1-pausesKept):], 0)
		}
		today := &p.Pauses[len(p.Pauses)-1]
		*today = max(*today, pause.Milliseconds())
		p.Repeats++
	}
	p.ReportAt = now.UnixMilli()
}

// usual is the median pause, which neither an outage nor the quick reports of a storm change. It is 0 before the third report.
func (p *pace) usual() time.Duration {
	if p.Repeats < 2 {
		return 0
	}
	return time.Duration(slices.Sorted(slices.Values(p.Pauses))[len(p.Pauses)/2]) * time.Millisecond
}

// allowedSilence is the entry's limit, or else long enough for one report to be lost. It is 0 if no report is expected.
func (s *sensor) allowedSilence() time.Duration {
	if usual := s.life.usual(); s.Int("silence") == 0 && (usual > 0 || s.hasThresholds()) {
		return max(current, usual*5/2)
	}
	return time.Duration(s.Int("silence")) * time.Minute
}

// mustReport reports whether a device's silence rings.
func (s *sensor) mustReport() bool {
	return s.Int("silence") > 0 || s.life.usual() > 0 || s.hasThresholds() && (s.isGauge() || s.measuresNothing())
}

// silence is the state of the alarm over a device or a platform.
type silence struct {
	rung  int64 // since when it was silent when that rang
	ended bool  // no alarm stands; false until the box has looked
}

// ringSilence rings once for a silence, whatever people do with the alarm.
func (b *Sensors) ringSilence(ctx context.Context, s *silence, alarm matter.Alarm, since int64) error {
	if s.rung == since {
		return nil
	}
	ring, next, err := b.silenceOf(alarm)
	if err == nil && ring == nil {
		err = b.app.Commands.RaiseAlarm(ctx, next)
	}
	if s.ended = false; err == nil {
		s.rung = since
	}
	return err
}

func (b *Sensors) endSilence(ctx context.Context, s *silence, alarm matter.Alarm) error {
	if s.ended {
		return nil
	}
	ring, _, err := b.silenceOf(alarm)
	if err == nil {
		err = b.clearAlarm(ctx, ring)
	}
	s.rung, s.ended = 0, err == nil
	return err
}

func (s *sensor) silenceAlarm() matter.Alarm { return s.alarm("silent", 3, 0) }

// clearAlarm ends an alarm, which may be nil or have ended already.
func (b *Sensors) clearAlarm(ctx context.Context, ring *domain.Record) error {
	if ring == nil || ring.State == "cleared" {
		return nil
	}
	return b.app.Commands.EndAlarm(ctx, ring.ID, matter.CauseHandled, "")
}

// silenceOf returns the round of an alarm that stands, and the next.
func (b *Sensors) silenceOf(alarm matter.Alarm) (ring *domain.Record, next matter.Alarm, err error) {
	for next = alarm; ; next.Round++ {
		r, err := b.integrations.Find(next.ID())
		if err != nil || r == nil {
			return ring, next, err
		}
		if ring = r; r.State == "cleared" {
			ring = nil
		}
	}
}

// watch rings for devices and platforms that are silent, and tells events how often their device went on.
func (b *Sensors) watch(ctx context.Context, tenant string, now int64) error {
	all, err := b.of(tenant)
	systems, unread := b.integrations.Systems()
	if err = errors.Join(err, unread); err != nil {
		return err
	}
	bySystem := map[*integration.System][]expected{nil: nil} // nil has the devices that were never heard
	byID := map[string]*integration.System{}
	for _, system := range systems {
		if system.Tenant == tenant {
			bySystem[system], byID[system.ID.String()] = nil, system
		}
	}
	for _, s := range all {
		err = errors.Join(err, s.locked(func() error {
			unread := b.loadLife(s)
			if system := byID[s.life.Via]; s.mustReport() {
				bySystem[system] = append(bySystem[system], expected{s, s.life.AliveAt, s.allowedSilence(), s.life.usual()})
			}
			return errors.Join(unread, b.tellRepeats(ctx, s))
		}))
	}
	for system, devices := range bySystem {
		err = errors.Join(err, b.watchPlatform(ctx, tenant, system, devices, now))
	}
	b.unknown.Range(func(system, last any) bool {
		if s := last.(stranger); s.system.Tenant == tenant && all[s.device] != nil {
			b.integrations.Trouble(s.system, "device", domain.Text{})
			b.unknown.Delete(system)
		}
		return true
	})
	return err
}
