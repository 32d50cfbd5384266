package raising

import "time"

// Week is how long every box must have run its release, and by how much an administrator puts the raise off.
const Week = 7 * 24 * time.Hour

// Report is what a box says of itself. Other releases read it, so its fields keep their names.
type Report struct {
	Ran       int64 `json:"ran_ms"`               // for how long it has run its release, at most a Week
	NotBefore int64 `json:"not_before,omitempty"` // the latest postponement that it knows, Unix ms
	Upgrading bool  `json:"upgrading,omitempty"`  // it is installing a release, or taking one back
	Unsure    bool  `json:"unsure,omitempty"`     // its clock is in doubt
}

// Reason is why the raise waits for a box.
type Reason string

const (
	notUpgraded Reason = "not_upgraded"
	silent      Reason = "silent"
	upgrading   Reason = "upgrading"
	clockUnsure Reason = "clock"
	olderCounty Reason = "older_county"
	restored    Reason = "restored"
)

// Plan says when the level rises. Other releases read it too.
type Plan struct {
	At    int64               `json:"at"`              // the earliest time, Unix ms
	Waits map[Reason][]string `json:"waits,omitempty"` // the organisations of the boxes that hold it up
}

func (p Plan) due(now int64) bool { return len(p.Waits) == 0 && p.At <= now }

// standing is what is known of one box.
type standing struct {
	Member
	report       *Report // nil if it has not answered just now
	awaitsCounty bool    // the boxes that it is to share a county with are not there yet
	justRestored bool    // it may have lost a postponement, and has no other box to ask
}

// decide is the rule for raising the level. now is the time of the box that decides.
func decide(now int64, boxes []standing) Plan {
	plan := Plan{At: now, Waits: map[Reason][]string{}}
	for _, b := range boxes {
		var left int64
		switch {
		case !b.Upgraded:
			left = Week.Milliseconds()
		case b.report != nil:
			left = Week.Milliseconds() - b.report.Ran
			plan.At = max(plan.At, b.report.NotBefore)
		}
		plan.At = max(plan.At, now+left)
		if why := b.holdsUp(); why != "" {
			plan.Waits[why] = append(plan.Waits[why], b.Organisation)
		}
	}
	return plan
}

// decideBaseline is the rule for the baseline's level. The previous release reads that too, so no date and no clock matter.
func decideBaseline(now int64, boxes []standing) Plan {
	plan := Plan{At: now, Waits: map[Reason][]string{}}
	for _, b := range boxes {
		b.justRestored = false
		if why := b.holdsUp(); why != "" && why != clockUnsure {
			plan.Waits[why] = append(plan.Waits[why], b.Organisation)
		}
	}
	return plan
}

func (b standing) holdsUp() Reason {
	switch {
	case b.awaitsCounty:
		return olderCounty
	case b.justRestored:
		return restored
	case !b.Upgraded:
		return notUpgraded
	case b.report == nil:
		return silent
	case b.report.Upgrading:
		return upgrading
	case b.report.Unsure && (b.Decides || b.report.Ran < Week.Milliseconds()):
		return clockUnsure
	}
	return ""
}
