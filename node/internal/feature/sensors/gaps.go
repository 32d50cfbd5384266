package sensors

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Most platforms send a message once. The desk is therefore told of every time in which the box could hear nothing,
// because it was off or had lost a broker, so that somebody can look at the platform or ring the people.

var bucketGaps = localdb.Cache("sensor_gaps")

const (
	// settingSimulated names the system of a demo, whose gauges stop with the box and so miss nothing.
	settingSimulated = "simulated_system"
	// pulseEvery is how often the box notes that it runs. A power cut leaves no other trace of its beginning.
	pulseEvery  = 15 * time.Second
	shortestGap = time.Minute
	gapShown    = 12 * time.Hour
)

var (
	keyGaps = []byte("log")

	reasonDeaf    = "sensors_deaf"
	reasonWasDeaf = "sensors_gap"
)

// gap is a time in which nothing could be heard. Times are Unix ms.
type gap struct {
	System string `json:"system,omitempty"` // whose broker was lost; empty if the box was off
	From   int64  `json:"from"`
	To     int64  `json:"to,omitempty"` // 0 while it lasts
}

// gapLog is kept in local.db.
type gapLog struct {
	RanAt int64 `json:"ran_at"` // 0 while no system sends signals
	Gaps  []gap `json:"gaps,omitempty"`
}

type gaps struct {
	mu     sync.Mutex
	loaded bool
	log    gapLog
}

// withGaps gives locked access to the log. Its first use adds the time for which the box was off.
func (b *Sensors) withGaps(use func(*gapLog)) {
	b.gaps.mu.Lock()
	defer b.gaps.mu.Unlock()
	if log := &b.gaps.log; !b.gaps.loaded {
		if _, err := b.integrations.Kept(bucketGaps, keyGaps, log); err != nil { // Listening must not depend on its log.
			b.app.Log.Error("the times without signals cannot be read, and are counted anew", "err", err)
		}
		if b.gaps.loaded = true; log.RanAt != 0 {
			log.Gaps = append(log.Gaps, gap{From: log.RanAt, To: b.integrations.Now().UnixMilli()})
		}
	}
	use(&b.gaps.log)
}

func (l *gapLog) lasting(s *integration.System) int {
	return slices.IndexFunc(l.Gaps, func(g gap) bool { return g.System == s.ID.String() && g.To == 0 })
}

func (b *Sensors) beginGap(s *integration.System, from int64) {
	b.withGaps(func(l *gapLog) {
		if l.lasting(s) < 0 {
			l.Gaps = append(l.Gaps, gap{System: s.ID.String(), From: from})
		}
	})
}

func (b *Sensors) endGap(s *integration.System) {
	b.withGaps(func(l *gapLog) {
		if i := l.lasting(s); i >= 0 {
			l.Gaps[i].To = b.integrations.Now().UnixMilli()
		}
	})
}

// unheardSince is the earliest time of a message that the box may have missed lately.
func (b *Sensors) unheardSince(s *integration.System) time.Time {
	since := b.integrations.Now().UnixMilli()
	b.withGaps(func(l *gapLog) {
		for _, g := range l.Gaps {
			if g.System == "" || g.System == s.ID.String() {
				since = min(since, g.From)
			}
		}
	})
	return time.UnixMilli(since).Add(-lateAfter)
}

// tellGaps notes that the box runs, and raises the alarms of the gaps in the log. Each is raised once, since its id follows from its gap.
func (b *Sensors) tellGaps(ctx context.Context) error {
	all, err := b.integrations.Systems()
	if err != nil {
		return err
	}
	now := b.integrations.Now()
	listens := func(s *integration.System) bool {
		simulated := s.BrokerURL() == nil && s.ID.String() == b.app.Node.Setting(settingSimulated)
		return s.Can(integration.Alarms) && !s.Revoked && !s.Over(now) && !simulated
	}
	for _, s := range all {
		if !listens(s) || s.BrokerURL() == nil {
			b.endGap(s)
		}
	}
	var due []gap
	b.withGaps(func(l *gapLog) {
		due = slices.Clone(l.Gaps)
		l.Gaps = slices.DeleteFunc(l.Gaps, func(g gap) bool {
			seated := slices.ContainsFunc(all, func(s *integration.System) bool { return g.System == "" || g.System == s.ID.String() })
			return !seated || g.To != 0 && (g.length(now) < shortestGap || now.Sub(time.UnixMilli(g.To)) > gapShown)
		})
		if slices.ContainsFunc(all, listens) {
			l.RanAt = now.UnixMilli()
			err = b.integrations.Keep(bucketGaps, keyGaps, l, time.Time{})
		} else if l.RanAt != 0 {
			l.RanAt, err = 0, b.app.KV.Delete(bucketGaps, keyGaps)
		}
	})
	for _, g := range due {
		for _, s := range all {
			if g.length(now) >= shortestGap && (g.System == s.ID.String() || g.System == "" && listens(s)) {
				err = errors.Join(err, b.tellGap(ctx, s, g))
			}
		}
	}
	return err
}

func (g gap) length(now time.Time) time.Duration {
	if g.To != 0 {
		now = time.UnixMilli(g.To)
	}
	return now.Sub(time.UnixMilli(g.From))
}

func minuteOf(at int64) string { return time.UnixMilli(at).In(records.Local).Format("01-02 15:04") }

// words describes a gap that has ended.
func (g gap) words() domain.Text {
	minutes := int(g.length(time.Time{}).Round(time.Minute).Minutes())
	if minutes >= 120 {
		return health.Say("%s 至 %s，约 %d 小时 %d 分钟", "from %s to %s, about %d h %d min", minuteOf(g.From), minuteOf(g.To), minutes/60, minutes%60)
	}
	return health.Say("%s 至 %s，约 %d 分钟", "from %s to %s, about %d min", minuteOf(g.From), minuteOf(g.To), minutes)
}

// tellGap rings while a broker is lost, and replaces that alarm with one that gives the length. A box that was off rings once for a tenant.
func (b *Sensors) tellGap(ctx context.Context, s *integration.System, g gap) error {
	if g.System == "" {
		return b.raiseOnce(ctx, matter.Alarm{Reason: reasonWasDeaf, Level: 3, Clock: s.Tenant, Round: g.From, For: s.Tenant,
			Text: "本机没有运行：" + g.words().ZH})
	}
	lasting := matter.Alarm{Reason: reasonDeaf, Level: 2, Record: s.ID, Round: g.From, For: s.Tenant,
		Text: fmt.Sprintf("%s 起连不上“%s”", minuteOf(g.From), s.Name)}
	if g.To == 0 {
		return b.raiseOnce(ctx, lasting)
	}
	over := lasting
	over.Reason, over.Level, over.Text = reasonWasDeaf, 3, fmt.Sprintf("连不上“%s”：%s", s.Name, g.words().ZH)
	if err := b.raiseOnce(ctx, over); err != nil {
		return err
	}
	ring, err := b.integrations.Find(lasting.ID())
	if err != nil {
		return err
	}
	return b.clearAlarm(ctx, ring)
}

// lastGap names a broker's newest gap on the page of its system.
func (b *Sensors) lastGap(s *integration.System) (why domain.Text, _ error) {
	b.withGaps(func(l *gapLog) {
		for _, g := range l.Gaps {
			if g.System == s.ID.String() && g.To-g.From >= shortestGap.Milliseconds() {
				why = health.Say("连接中断过（%[1]s），其间的报警可能没有收到", "The connection was down %[2]s. Alarms of that time may be missing.",
					g.words().ZH, g.words().EN)
			}
		}
	})
	return why, nil
}
