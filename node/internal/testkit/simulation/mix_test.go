package simulation

import (
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

const (
	movesPerHistory = 45
	floodEvery      = 5 // seeds
	mostMatters     = 5 // that people enter; others follow from their steps
)

func matterName(n int) string { return fmt.Sprint("m", n+1) }

// mix draws the moves of one seed. Each seed leaves out some sorts of moves and favours others (swarm testing),
// because an even mix of everything ends most matters early and rarely repeats anything.
type mix struct {
	*rand.Rand
	seed    uint64
	taken   map[string]int
	entered int
}

// taste is how much the seed likes something: not at all, normally or very much.
func (x *mix) taste(of string) float64 {
	if x.seed == 0 { // This mix fills in nothing that is optional.
		return 0
	}
	hash := fnv.New64a()
	hash.Write([]byte(of))
	return []float64{0, 0, 1, 1, 4}[rand.New(rand.NewPCG(x.seed, hash.Sum64())).IntN(5)]
}

// lottery draws one of the moves that are added to it, by their weights.
type lottery struct {
	*mix
	total  float64
	winner move
}

func (l *lottery) add(weight float64, who, verb, matter string) {
	if l.total += weight; weight > 0 && l.Float64()*l.total < weight {
		l.winner = move{who: who, verb: verb, matter: matter}
	}
}

func explore(t *testing.T, seed uint64, routes routeSet) outcome {
	return run(t, fmt.Sprint("seed ", seed), routes, func(w *world) {
		w.mix = &mix{Rand: rand.New(rand.NewPCG(seed, 0)), seed: seed, taken: map[string]int{}}
		for range movesPerHistory {
			m := w.nextMove()
			w.mix.taken[m.verb+m.matter]++
			w.play(m)
		}
		if seed%4 == 1 { // Holidays pass before the county enters them.
			w.play(move{who: "time", verb: "pass", matter: "192h"})
			w.play(move{who: "calendar", verb: "off", matter: "8"})
		}
		if len(w.matters) > 0 && seed%3 == 0 {
			w.epilogue(w.matters[w.mix.IntN(len(w.matters))], seed%2 == 0)
		}
	})
}

// epilogue ends a matter and may erase it. Random moves rarely get that far, since erasing takes two leaders and a week.
func (w *world) epilogue(m *matter, erase bool) {
	w.mix = nil
	w.play(move{who: "office", verb: "finish", matter: m.name})
	if erase && w.play(move{who: "a.leader", verb: "erase", matter: m.name, choices: map[string]string{"_reason": "request"}}) {
		w.play(move{who: "a.mayor", verb: "agree_to_erase", matter: m.name})
		w.play(move{who: "time", verb: "pass", matter: "192h"})
	}
}

func (w *world) nextMove() move {
	l := &lottery{mix: w.mix}
	if l.seed%floodEvery == 0 && (len(w.matters) == 0 || l.IntN(5) < 3) {
		w.addWarnings(l)
		return l.winner
	}
	open := filter(w.matters, (*matter).isOpen)
	if len(w.matters) == 0 || l.entered < mostMatters && l.IntN(1+5*len(open)) == 0 {
		w.addArrivals(l)
		l.entered++
		return l.winner
	}
	if len(open) == 0 || l.IntN(5) == 0 {
		open = w.matters
	}
	m := open[l.IntN(len(open))]
	w.addOffers(l, m)
	w.addMergers(l)
	w.addStaffChanges(l, m)
	l.add(0.1+l.taste("time"), "time", "pass", []string{"20m", "4h", "26h", "192h"}[l.IntN(4)])
	if w.whole() {
		l.add(l.taste("custody")+l.taste("cuts")/2, "line", "cut", []string{"A", "A", "A", "B"}[l.IntN(4)])
	} else {
		l.add(1.5, "line", "heal", "all")
	}
	if len(m.links) > 0 {
		l.add(8+2*l.taste("links"), "group", "answer", m.name)
	}
	if m.receipt != nil {
		l.add(l.taste("follow"), "citizen", "follow", m.name)
	}
	return l.winner
}

// addArrivals adds every way in which a matter can begin. Kinds with more states get more of them.
func (w *world) addArrivals(l *lottery) {
	name := matterName(l.entered)
	l.add(15*l.taste("portal"), "citizen", "report", name)
	l.add(6*l.taste("hotline"), "hotline", "ticket", name)
	at := w.box([]string{"A", "A", "A", "A", "A", "A", "B", "C"}[l.IntN(8)])
	for _, kind := range filter(catalogue.Kinds, isSimulated) {
		weight := float64(len(kind.States)*len(kind.States)) / 16 * (0.1 + l.taste(kind.ID))
		if !isCasework(kind) {
			weight /= 3
		} else if kind.ID == records.KindEvent {
			weight += 6
		}
		for _, step := range filter(kind.Steps, func(s domain.Step) bool { return s.Effect == domain.Create && s.ID != "import" }) {
			able := filter(w.staff(at), func(p *person) bool { return slices.Contains(step.Roles, p.role) })
			for _, p := range able {
				l.add(weight/float64(len(able)), p.name, kind.ID+"."+step.ID, name)
			}
		}
	}
}

// addOffers adds what the pages of a matter offer. A step is no likelier for being offered to many.
func (w *world) addOffers(l *lottery, m *matter) {
	able, actions := map[string][]*person{}, map[string]action{}
	for _, p := range w.staff(m.concerned()...) {
		if (p.role == domain.RoleLeader || p.box.code != m.at(p.box).Custodian) && l.IntN(3) > 0 {
			continue // Their pages are long, and they look in less often.
		}
		for _, a := range p.offers(m) {
			able[a.Step], actions[a.Step] = append(able[a.Step], p), a
		}
	}
	for _, step := range slices.Sorted(maps.Keys(able)) {
		weight := l.weigh(m, actions[step]) / float64(1+l.taken[step+m.name])
		l.add(weight, able[step][l.IntN(len(able[step]))].name, step, m.name)
	}
}

// atJoint favours a matter that has other records beside it, or whose township is cut off. Most faults lie there.
func (x *mix) atJoint(m *matter) float64 {
	r := m.record()
	copied := slices.ContainsFunc(m.w.matters, func(o *matter) bool { return strings.HasPrefix(o.name, m.name+".") })
	if copied || len(m.complaint()) > 1 || m.w.box(r.Reporter).cut {
		return 3
	}
	return 1
}

func (x *mix) weigh(m *matter, a action) float64 {
	step, effect := m.step(a.Step), domain.Effect(a.Effect)
	state, moves := m.kind.State(step.To)
	switch {
	case oneOf(effect, domain.TakeOver, domain.Resume, domain.Extend) || a.Step == "agree_to_erase":
		return 10 // Somebody waits for these.
	case oneOf(a.Step, "come_back", "return") || slices.Contains(records.ReworkSteps, a.Step):
		return 0.5 * x.taste(a.Step) // These lead in circles.
	case a.Step == domain.StepWithdrawEntry:
		return x.taste(a.Step) * x.atJoint(m)
	case a.Step == "paste":
		return 40 // It is possible only while a unit has an event.
	case a.Step == "decide":
		return 5 * x.taste("decide")
	case oneOf(effect, domain.OfferTo, domain.Recall):
		return x.taste("custody") * x.atJoint(m)
	case oneOf(effect, domain.Amend, domain.MergeInto, domain.Erase):
		return (0.5 + 2*x.taste(a.Effect)) * x.atJoint(m)
	case oneOf(effect, domain.UnmergeFrom, domain.AssistDone, domain.ReturnOffer, domain.Refuse, domain.LiftCard):
		return 2 // These are seldom possible.
	case oneOf(a.Step, "name", "retell", "correct_digest", "withhold_digest", "release_digest"):
		return 4
	case step.Opens != nil || oneOf(a.Step, "split", "respond", "hand_receipt"):
		return (0.3 + x.taste("copies")/2) * (0.5 + x.taste(a.Step)/2)
	case moves && (state.Closed || oneOf(state.Tone, "bad", "neutral")):
		return 0.2 + 0.5*x.taste("endings")*x.taste(a.Step)
	case moves || effect == domain.FileDocument:
		return 4 + 3*x.taste(a.Step)
	case oneOf(effect, domain.Move, ""):
		return 0.1 + 0.4*x.taste(a.Step)
	}
	return 0.2 * x.taste(a.Step)
}
