package status_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// shippedKinds returns every version of the catalogue's kinds.
func shippedKinds(t *testing.T) (all []*domain.Definition) {
	t.Helper()
	present, _ := filepath.Glob("../catalog/kinds/*.yaml")
	earlier, _ := filepath.Glob("../catalog/kinds/shipped/*.yaml")
	for _, file := range append(present, earlier...) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		def, err := catalog.Parse(file, source)
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		all = append(all, def)
	}
	return all
}

// TestAnswersDifferFromTheLastReleaseOnlyWhereMeant holds every state against the three definitions that release 0.5 had.
func TestAnswersDifferFromTheLastReleaseOnlyWhereMeant(t *testing.T) {
	t.Parallel()
	var differ []string
	for _, def := range shippedKinds(t) {
		for _, s := range def.States {
			forCallOuts := s.Closed || s.Tone == "good" || s.ID == "resolved" || s.ID == "self_resolved"
			forOutsiders, forFigures := forCallOuts && s.ID != "merged", forCallOuts || s.ID == "rectified"
			if def.ID == "mediation" {
				forOutsiders = !slices.Contains([]string{"registered", "accepted", "assigned", "mediating", "suspended", "merged"}, s.ID)
				forFigures = forCallOuts || s.Tone != "active" && s.ID != "suspended"
			}
			phase := status.PhaseOf(def, s.ID)
			r := &domain.Record{Steps: []domain.Entry{{To: s.ID}}}
			_, hasResult := status.ResultOf(def, r)
			keepsResult := phase == domain.PhaseFollowUp || phase == domain.PhaseReview // These come only after a result.
			if phase.Over() != forOutsiders || phase.Final() != s.Closed || hasResult != forFigures && !keepsResult {
				t.Errorf("%s@%d: %s is %s", def.ID, def.Version, s.ID, phase)
			}
			if (phase.Over() || phase.Final()) != forCallOuts {
				differ = append(differ, def.ID+"."+s.ID)
			}
		}
	}
	slices.Sort(differ)
	want := "mediation.breached mediation.closed mediation.confirmation_pending mediation.confirmation_refused mediation.failed " +
		"mediation.performing mediation.rejected mediation.terminated mediation.withdrawn"
	if got := strings.Join(slices.Compact(differ), " "); got != want {
		t.Errorf("the work is now over also in %s", got)
	}
}

func TestAKindDeclaresItsPhases(t *testing.T) {
	t.Parallel()
	stored, err := os.ReadFile("../catalog/testdata/bench.yaml")
	if err != nil {
		t.Fatal(err)
	}
	with := func(level, first, last string) (*domain.Definition, error) {
		return catalog.Parse("bench.yaml", []byte(strings.NewReplacer("level: 1", "level: "+level, "tone: active", first, "tone: good", last,
			"reported", "waiting").Replace(string(stored))))
	}
	def, err := with("1", "tone: active", "tone: good")
	if err != nil || status.PhaseOf(def, "waiting") != domain.PhaseNew || status.OutcomeOf(def, "repaired") != domain.Positive {
		t.Errorf("a stored kind: %v", err)
	}
	def, err = with("6", "tone: good, phase: working", "tone: good, phase: closed, outcome: negative")
	if err != nil || status.PhaseOf(def, "waiting").Over() || !status.IsRefusal(def, "repaired") {
		t.Errorf("a colour decides against what the kind declares: %v", err)
	}
	for name, states := range map[string][3]string{
		"no phase":             {"6", "tone: active", "phase: closed"},
		"an unknown phase":     {"6", "phase: soon", "phase: closed"},
		"closed, but not over": {"6", "phase: new", "phase: working"},
		"an unknown outcome":   {"6", "phase: new", "phase: closed, outcome: fine"},
		"too low a level":      {"5", "phase: new", "phase: closed"},
	} {
		if _, err := with(states[0], states[1], states[2]); err == nil {
			t.Errorf("a kind with %s is accepted", name)
		}
	}
}

func TestLeadEndsInAnyWebOfMerges(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		all := map[envelope.RecordID]*domain.Record{}
		for i := range byte(6) {
			id := envelope.RecordID{i + 1}
			all[id] = &domain.Record{ID: id, Parent: envelope.RecordID{byte(random.IntN(8))}} // 0 is not merged, and 7 is unknown.
		}
		load := func(id envelope.RecordID) (*domain.Record, error) { return all[id], nil }
		for _, r := range all {
			chain, err := status.Follow(r, status.MergedInto, load)
			lead, _ := status.Lead(r, load)
			if next := all[lead.Parent]; err != nil || lead != chain[len(chain)-1] || next != nil && !slices.Contains(chain, next) {
				t.Fatalf("%v leads to %v, which is merged into %v: %v", r.ID, lead.ID, lead.Parent, err)
			}
		}
	}
}
