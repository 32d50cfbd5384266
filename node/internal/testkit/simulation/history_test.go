package simulation

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// move is one line of a history, such as "a.duty dispatch m1 to=A.station".
// Its choices are those that differ from what a form proposes. Texts are not listed, since each is a new marker.
type move struct {
	who, verb, matter string
	choices           map[string]string
}

func (m move) String() string {
	words := []string{m.who, m.verb, m.matter}
	for _, key := range slices.Sorted(maps.Keys(m.choices)) {
		words = append(words, key+"="+m.choices[key])
	}
	return strings.Join(words, " ")
}

type history []move

func (h history) String() (text string) {
	for _, m := range h {
		text += "\t" + m.String() + "\n"
	}
	return text
}

// parse reads moves that are separated by line breaks or semicolons.
func parse(t *testing.T, text string) (h history) {
	for line := range strings.Lines(strings.ReplaceAll(strings.TrimSpace(text), ";", "\n")) {
		words := strings.Fields(line)
		if len(words) < 3 {
			t.Fatalf("%q is not a move", line)
		}
		m := move{words[0], words[1], words[2], map[string]string{}}
		for _, choice := range words[3:] {
			key, value, _ := strings.Cut(choice, "=")
			m.choices[key] = value
		}
		h = append(h, m)
	}
	return h
}

// failure is a broken rule. Its name begins with the rule's number, and is the same wherever the fault shows.
type failure struct {
	routes       routeSet // that have to be read to show it
	name, detail string
	history      history // up to the move after which it showed
}

// outcome is what came of a history.
type outcome struct {
	reading  routeSet // what is being read and judged
	refusal  string   // the last answer with which a box refused something
	history  history
	skipped  history // moves that were not offered, or were refused
	failures []failure
	reached  map[string]bool // the steps and routes that succeeded
}

func (o *outcome) fail(name, format string, args ...any) {
	if o.failure(name).name == "" {
		o.failures = append(o.failures, failure{o.reading, name, fmt.Sprintf(format, args...), slices.Clone(o.history)})
	}
}

func (o *outcome) failure(name string) failure {
	return first(o.failures, func(f failure) bool { return f.name == name })
}

// run plays in a new county, heals it and judges it.
func run(t *testing.T, name string, routes routeSet, play func(*world)) outcome {
	return runAt(t, name, envelope.Level, routes, play)
}

func runAt(t *testing.T, name string, level uint16, routes routeSet, play func(*world)) (o outcome) {
	t.Run(name, func(t *testing.T) {
		w := newWorld(t, level)
		play(w)
		if !w.whole() {
			w.play(move{who: "line", verb: "heal", matter: "all"})
		}
		if len(routes) > 0 {
			w.judgeHistory(routes)
		}
		o = w.outcome
	})
	return o
}

func replay(t *testing.T, h history, routes routeSet) outcome {
	return run(t, "replay", routes, func(w *world) {
		for _, m := range h {
			w.play(m)
		}
	})
}

// shrink leaves out whole matters, then moves, then choices, as long as the same failure remains.
func shrink(t *testing.T, f failure) failure {
	try := func(h history) bool {
		o := replay(t, h, f.routes)
		again := o.failure(f.name)
		if again.name != "" {
			f = again
		}
		return again.name != ""
	}
	for n := range mostMatters {
		rest := filter(f.history, func(m move) bool { return !strings.HasPrefix(m.matter, matterName(n)) })
		if len(rest) < len(f.history) {
			try(rest)
		}
	}
	for _, size := range []int{4, 1} {
		for end := len(f.history); end >= size; end = min(end-size, len(f.history)) {
			try(slices.Delete(slices.Clone(f.history), end-size, end))
		}
	}
	for i := 0; i < len(f.history); i++ {
		for _, key := range slices.Sorted(maps.Keys(f.history[i].choices)) {
			if h := slices.Clone(f.history); i < len(h) {
				h[i].choices = maps.Clone(h[i].choices)
				delete(h[i].choices, key)
				try(h)
			}
		}
	}
	return f
}
