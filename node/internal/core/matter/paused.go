package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Taking a matter over gives it a new state without ending its pause. No step could resume it then, and its clocks would
// stand for good. The fold accepts that, so the writer keeps offers and pauses apart.

// Resumable reports whether a matter is paused, and in a state from which a step ends the pause.
func Resumable(def *domain.Definition, r *domain.Record) bool {
	return r.Suspended && slices.ContainsFunc(def.Steps, func(s domain.Step) bool {
		return s.Effect == domain.Resume && domain.StepFits(def, &s, r)
	})
}

// PauseMeetsOffer says why a step must wait until a pause or an offer has ended. It is the zero text if the step need not.
func PauseMeetsOffer(def *domain.Definition, step *domain.Step, r *domain.Record) domain.Text {
	switch {
	case step.Effect == domain.OfferTo && Resumable(def, r):
		return domain.Text{ZH: "正在中止或听证，请先恢复办理再移交", EN: "It is suspended or being heard. End that before you hand it over."}
	case step.Effect == domain.Suspend && r.Offer != nil:
		return domain.Text{ZH: "移交尚未答复，请先撤回移交", EN: "An offer is open. Withdraw it first."}
	}
	return domain.Text{}
}

func guardPause(d *Draft, r *domain.Record) error {
	if r == nil || d.Caller.User.IsZero() {
		return nil
	}
	if why := PauseMeetsOffer(d.Def, d.Step, r); why.ZH != "" {
		return errs.Wrong("step", "paused_offer", why.ZH, why.EN)
	}
	return nil
}
