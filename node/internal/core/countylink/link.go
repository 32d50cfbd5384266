package countylink

import (
	"fmt"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
)

// A county's box counts what its townships say. Figures of a township hold
// until the time up to which its box was heard; of one without a box nobody
// knows any.

// TenantLink is how the box that writes for a tenant is in reach.
type TenantLink struct {
	Live  bool
	Heard int64  // Unix ms of the last that came from it, 0 if nothing is known
	Waits uint64 // operations that it said it has still to send
}

// CountyLink is how the box stands to its county, as far as people at the
// desk need it.
type CountyLink struct {
	CutOff  time.Time // since when the county cannot be reached; zero when it can
	Failing time.Time // since when nothing could be sent, though somebody may be in reach; zero when all is well
	Heard   time.Time // when the county's box was heard last; zero when that never was
	Halted  bool      // the county's order is not applied any more
	Removed bool      // the county does not count the box as a member any more
	Second  bool      // another box with this one's key is connected in its place
	// Deserted is since when this box leads and reaches nobody else; zero when it
	// does not lead or reaches one.
	Deserted time.Time
	Out      uint64          // operations on their way to the county
	In       uint64          // entries of the county on their way here
	Left     time.Duration   // until they have come; zero when it is not known
	Files    uint64          // attachments that no other box is known to have; the box itself counts them
	Alone    time.Time       // since when the first of them lies here alone
	Boxes    []envelope.Hash // others to which a line stands
	// Oldest is when the first operation that waits to be sent was done, in Unix
	// milliseconds; 0 when none does. It reads the journal.
	Oldest func() (int64, error)
	Copied bool // another box with this one's key runs, and is refused
	// Outdated means that the county's box runs a release before the baseline.
	Outdated bool
}

// CountyAlone is said by a box that is in no county.
var CountyAlone = domain.Text{ZH: "未加入县级联网", EN: "not in a county"}

// SilentAfter is how long a box may say nothing before somebody should telephone:
// one that starts anew, or a line that blinks, is back before.
const SilentAfter = 30 * time.Second

// SilentSince tells since when a box cannot be reached. Of one that is not known
// to have been heard, that is since this box began.
func (l TenantLink) SilentSince(began, now time.Time) (time.Time, bool) {
	since := began
	if l.Heard > 0 {
		since = time.UnixMilli(l.Heard)
	}
	return since, !l.Live && now.Sub(since) >= SilentAfter
}

const (
	// InFlight is how much may be on its way without a word while the line is
	// well: it arrives within a second, and a number that flickers tells nobody
	// anything.
	InFlight = 20
	// blink is how long nobody may lead, or the line be away, before it counts
	// as an outage: the lead changes hands in less. What takes longer than that
	// to arrive is named, however little it is.
	blink = 10 * time.Second
)

// Quiet is how much may wait without a word on every screen.
func (l CountyLink) Quiet(now time.Time) uint64 {
	if l.CutOff.IsZero() && !l.stuck(now) {
		return InFlight
	}
	return 0
}

// stuck: somebody who leads is in reach, and yet nothing gets through.
func (l CountyLink) stuck(now time.Time) bool {
	return !l.Failing.IsZero() && now.Sub(l.Failing) >= blink
}

// Conditions of the line, the first that holds.
const (
	Removed  = "removed"  // the county took this box out
	Halted   = "halted"   // the county's order is not applied any more
	Second   = "second"   // the county hears another box with this one's key
	Copied   = "copied"   // another box with this one's key is refused
	Reaching = "reaching" // away for a moment
	CutOff   = "cut_off"
	Stuck    = "stuck" // in reach, and nothing gets through
	Apart    = "apart" // this box leads, and reaches nobody else
	Well     = "well"
)

// Conditions are all of them.
var Conditions = []string{Removed, Halted, Second, Reaching, CutOff, Stuck, Copied, Apart, Well}

// Condition is how the line is at a time.
func (l CountyLink) Condition(now time.Time) string {
	switch away := !l.CutOff.IsZero(); {
	case l.Removed:
		return Removed
	case l.Halted:
		return Halted
	case away && l.Second:
		return Second
	case away && now.Sub(l.CutOff) < blink:
		return Reaching
	case away:
		return CutOff
	case l.stuck(now):
		return Stuck
	case l.Copied:
		return Copied
	case !l.Deserted.IsZero() && now.Sub(l.Deserted) >= SilentAfter:
		return Apart
	}
	return Well
}

var texts = map[string]domain.Text{
	Removed: {ZH: "本机已不在县级联网中", EN: "this box is out of the county"},
	Halted:  {ZH: "已停止接收县里的数据，请联系技术员", EN: "the county's work is not taken in any more, call the technician"},
	Second:  {ZH: "同一台机器有两份在运行，县里接通的是另一份：请停掉其中一份", EN: "this box runs twice and the county hears the other one: stop one of the two"},
	Copied: {
		ZH: "同一台机器有两份在运行，县里接通的是这一份：请找到另一份，停掉其中一份",
		EN: "this box runs twice and the county hears this one: find the other, stop one of the two",
	},
	Reaching: {ZH: "正在联系县中心", EN: "connecting to the county"},
	Stuck:    {ZH: "县中心连通，但有内容送不出去", EN: "connected to the county, but some work does not get through"},
	Apart:    {ZH: "其他机器一台也联系不到", EN: "none of the other boxes can be reached"},
	Well:     {ZH: "县级联网正常", EN: "connected to the county"},
}

// state says how the line is.
func (l CountyLink) state(now time.Time) domain.Text {
	condition := l.Condition(now)
	if condition == CutOff {
		return health.Say("县中心失联 %s", "cut off from the county for %s", HoursMinutes(now.Sub(l.CutOff)))
	}
	return texts[condition]
}

// waits lists what is not yet where it shall be, beyond what may be on its way
// without a word.
func (l CountyLink) waits(now time.Time, quiet uint64) (all []domain.Text) {
	if l.Out > quiet {
		all = append(all, health.Say("%d 项待送", "%d to send", l.Out))
	}
	if l.In > quiet {
		more := health.Say("%d 条待收", "%d to receive", l.In)
		if l.Left >= time.Minute {
			more = health.Say("%d 条待收，约 %d 分钟", "%d to receive, about %d min", l.In, int(l.Left.Minutes()+0.5))
		}
		all = append(all, more)
	}
	if l.Files > 0 && (quiet == 0 || now.Sub(l.Alone) >= blink) {
		all = append(all, health.Say("%d 份附件仅存本机", "attachments on this box alone: %d", l.Files))
	}
	return all
}

// Say is the state and what waits; nobody counts where nothing moves any more.
func (l CountyLink) Say(now time.Time, quiet uint64) []domain.Text {
	if l.Halted {
		return []domain.Text{l.state(now)}
	}
	return append([]domain.Text{l.state(now)}, l.waits(now, quiet)...)
}

func Join(parts []domain.Text) (all domain.Text) {
	for i, part := range parts {
		if i > 0 {
			part = domain.Text{ZH: " · " + part.ZH, EN: " · " + part.EN}
		}
		all.ZH, all.EN = all.ZH+part.ZH, all.EN+part.EN
	}
	return all
}

// HoursMinutes writes a duration as 02:14, the minute that has begun too.
func HoursMinutes(d time.Duration) string {
	minutes := int(d.Minutes()) + 1
	return fmt.Sprintf("%02d:%02d", minutes/60, minutes%60)
}

// CountyWords say how the box stands to its county. Screens, commands, health
// and the line on top have them from one place.
type CountyWords struct {
	State domain.Text
	Well  bool        // nobody need look
	Waits domain.Text // what is not yet where it shall be, or that nothing is
}

// Words says it.
func (l CountyLink) Words() CountyWords {
	now := time.Now()
	w := CountyWords{State: l.state(now), Well: l.Condition(now) == Well, Waits: Join(l.waits(now, 0))}
	switch {
	case w.Waits != (domain.Text{}):
	case w.Well:
		w.Waits = domain.Text{ZH: "没有待送、待收的内容", EN: "all in sync"}
	default: // nobody knows what the county has
		w.Waits = domain.Text{ZH: "本机没有待送的内容", EN: "nothing to send"}
	}
	return w
}

// Age is how long the oldest of what waits to leave this box does.
func (l CountyLink) Age(now time.Time) time.Duration {
	first := now
	if l.Files > 0 {
		first = l.Alone
	}
	if l.Out > 0 && l.Oldest != nil {
		if at, err := l.Oldest(); err == nil && at > 0 && time.UnixMilli(at).Before(first) {
			first = time.UnixMilli(at)
		}
	}
	return max(0, now.Sub(first))
}
