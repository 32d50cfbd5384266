package main

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"
)

type result struct {
	Records int
	Costs   map[string]cost // by system
	Rows    []timed
}

// report prints a run. What an index cost stands in the run that made it.
func report(records int, all []system, rows []timed) {
	r := result{Records: records, Costs: map[string]cost{}, Rows: rows}
	for _, s := range all {
		r.Costs[s.name()] = s.used()
	}
	r.table(os.Stdout)
}

func (r result) systems() (out []string) {
	for _, row := range r.Rows {
		if !slices.Contains(out, row.System) {
			out = append(out, row.System)
		}
	}
	return out
}

func (r result) classes() (out []string) {
	for _, row := range r.Rows {
		if !slices.Contains(out, row.Class) {
			out = append(out, row.Class)
		}
	}
	return out
}

func (r result) of(system, class string) timed {
	at := slices.IndexFunc(r.Rows, func(t timed) bool { return t.System == system && t.Class == class })
	if at < 0 {
		return timed{}
	}
	return r.Rows[at]
}

// table writes a run as Markdown.
func (r result) table(w io.Writer) {
	systems := r.systems()
	fmt.Fprintf(
		w,
		"\n| %d records: p50 / p99 ms | %s |\n|---|%s\n",
		r.Records,
		strings.Join(systems, " | "),
		strings.Repeat("---|", len(systems)),
	)
	row := func(name string, cell func(system string) string) {
		fmt.Fprintf(w, "| %s |", name)
		for _, s := range systems {
			fmt.Fprintf(w, " %s |", cell(s))
		}
		fmt.Fprintln(w)
	}
	for _, class := range r.classes() {
		row(class, func(s string) string {
			t := r.of(s, class)
			if t.Hits == 0 {
				return "–"
			}
			return fmt.Sprintf("%.2g / %.2g", t.P50, t.P99)
		})
	}
	seconds := func(d time.Duration) string {
		if d == 0 {
			return "–" // not measured
		}
		return fmt.Sprintf("%.0f", d.Seconds())
	}
	row("index, processor s", func(s string) string { return seconds(r.Costs[s].Processor) })
	row("index, wall s", func(s string) string { return seconds(r.Costs[s].Wall) })
	row("disk, MB", func(s string) string { return fmt.Sprint(r.Costs[s].Disk >> 20) })
	row("anonymous memory, MB", func(s string) string { return fmt.Sprint(r.Costs[s].Memory >> 20) })
}
