package simulation

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
)

// decideAtMeeting makes a new event of what a meeting has decided, for the village.
func (f *form) decideAtMeeting() bool {
	var made figures.BriefDecided
	decision := figures.BriefDecision{Text: f.text("content"), Unit: f.by.box.person("grid").org, Limit: "1wd"}
	if !f.by.call("POST", "/brief/decisions", decision, &made).ok() {
		return false
	}
	f.m = f.w.track(f.matter, made.ID)
	return true
}

// remark has a person write the remarks on this week's brief, and release the words of the last one for the wall.
func (f *form) remark() bool {
	week := "/brief/remarks?period=" + f.w.now().Format(time.DateOnly)
	by := f.w.person(f.matter)
	var brief figures.Brief
	return by.call("PUT", week, figures.BriefRemarks{Text: "抓紧办理。" + f.matter}, nil).ok() && by.call("GET", "/brief", nil, &brief).ok() &&
		by.call("PUT", "/brief/wall", figures.BriefRelease{Seen: brief.Wall.Seen}, nil).ok()
}

func TestMeetingsInHistories(t *testing.T) {
	t.Parallel()
	routes := append(routeSet{"getBrief", "getBriefDocx", "getWallBrief"}, everydayRoutes...)
	for _, history := range []string{
		"a.duty meeting.decide m1; meeting remark a.leader; time pass 192h; meeting remark a.duty; office finish m1",
		"a.leader meeting.decide m1; time pass 192h; meeting remark a.duty; a.duty amend m1 restricted=minor",
		"line cut A; a.duty meeting.decide m1; meeting remark a.duty; meeting remark c.leader; line heal all; c.officer recall m1 to=B",
	} {
		if o := replay(t, parse(t, history), routes); len(o.failures) > 0 || len(o.skipped) > 0 {
			t.Errorf("%s\nfailures: %v\nimpossible: %v %s", history, o.failures, o.skipped, o.refusal)
		}
	}
	run(t, "restricted", noRoutes, func(w *world) {
		shows := func() bool {
			return strings.Contains(w.box("A").person("duty").must("GET", "/wall/brief?room=true", nil, nil).Body.String(), markerStart)
		}
		if w.playAll(t, "a.duty meeting.decide m1; meeting remark a.duty"); !shows() {
			t.Error("the wall does not show what the desk has released")
		}
		if w.playAll(t, "a.duty amend m1 restricted=minor"); shows() {
			t.Error("the wall shows a matter that was restricted after its release")
		}
	})
}
