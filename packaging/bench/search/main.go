// Command search measures the index of Fengqiao beside others: the same
// records, the same questions, asked in turns on the same machine.
//
//	search -records 100000        times, processor, disk, memory
//	search -judged DIR            how well questions are answered
//	search -alike DIR             how well similar texts are found
//	search -cases DIR             how well cases are found that were judged alike
//	search -report search         table and plot of all that was measured
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

func main() {
	dir := flag.String("dir", "tmp/bench/search", "where records and indexes are kept; a second run uses them again")
	count := flag.Int("records", 10_000, "how many")
	judged := flag.String("judged", "", "directory of questions whose answers are known, to rate the ranking instead")
	alike := flag.String("alike", "", "the same directory, to rate similar texts by their common answers instead")
	cases := flag.String("cases", "", "directory of the same form whose questions are documents and whose answers are the cases like them")
	peers := flag.String("peers", "lucene", "which others to measure beside: lucene, sqlite, postgresql, xapian")
	flag.Parse()
	with := strings.FieldsFunc(*peers, func(r rune) bool { return r == ',' || r == ' ' })
	var err error
	switch {
	case *judged != "":
		err = rank(filepath.Join(*dir, "judged"), *judged, with, questionsOf)
	case *alike != "":
		err = rank(filepath.Join(*dir, "judged"), *alike, with, pairsOf)
	case *cases != "":
		err = rank(filepath.Join(*dir, "cases"), *cases, with, casesOf)
	default:
		err = measure(*dir, *count, with)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// system is one of those that are compared.
type system interface {
	name() string
	// ask answers a question and says how long it took and how much it found.
	ask(q question) (time.Duration, int64, error)
	// list gives the hundred best for a question or a text.
	list(q asked) ([]string, error)
	// used says what indexing cost, if it was done now, and what is held.
	used() cost
	close() error
}

// cost of an index. Processor and Wall are 0 where it was there already.
type cost struct {
	Processor, Wall time.Duration
	Disk, Memory    int64 // bytes
}

func measure(dir string, count int, peers []string) error {
	at := filepath.Join(dir, fmt.Sprint(count))
	records := filepath.Join(at, "records")
	if err := writeRecords(records, count, newGenerator().next); err != nil {
		return err
	}
	return open(at, records, peers, func(all []system) error {
		sample, err := readSample(records, count)
		if err != nil {
			return err
		}
		rows, err := compare(all, questions(sample))
		if err != nil {
			return err
		}
		report(count, all, rows)
		return nil
	})
}

// open has all sides index the same records and uses them.
func open(dir, records string, peers []string, use func([]system) error) (err error) {
	own, err := openOwn(filepath.Join(dir, "fengqiao"), records)
	if err != nil {
		return err
	}
	all := []system{own}
	defer func() {
		for _, s := range all {
			err = errors.Join(err, s.close())
		}
	}()
	for _, name := range peers {
		p, err := openPeer(name, filepath.Join(dir, name), records)
		if err != nil {
			return err
		}
		all = append(all, p)
	}
	return use(all)
}

// timed is how one side did in one class of questions, in milliseconds.
type timed struct {
	System, Class string
	P50, P99      float64
	Hits          int64
}

const rounds = 3 // the best of them counts: a shared machine only adds

func compare(sides []system, all []question) (out []timed, err error) {
	type key struct{ class, side string }
	taken, found := map[key][]time.Duration{}, map[key]int64{}
	var order []key
	for _, q := range all {
		for _, s := range sides {
			k, least := key{q.class, s.name()}, time.Duration(1<<62)
			if taken[k] == nil {
				order = append(order, k)
			}
			var hits int64
			for range rounds {
				d, n, err := s.ask(q)
				if err != nil {
					return nil, fmt.Errorf("%s, %s %q: %w", s.name(), q.class, q.text, err)
				}
				least, hits = min(least, d), n
			}
			taken[k] = append(taken[k], least)
			found[k] += hits
		}
	}
	for _, k := range order {
		t := taken[k]
		slices.SortFunc(t, cmp.Compare)
		out = append(out, timed{k.side, k.class, ms(t[len(t)/2]), ms(t[len(t)*99/100]), found[k] / int64(len(t))})
	}
	return out, nil
}

func ms(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
