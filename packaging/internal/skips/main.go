// Command skips reads the output of `go test -json` and prints each skipped test with its reason.
// With -strict it fails on a skip that is not listed here, because such a test passes without having checked anything.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
)

// otherCommands are the tests that only another command or a parent process runs.
var otherCommands = []string{
	"node TestFaultLargeArchive",
	"node TestI16OnlyVoterFromAnOlderImage",
	"node/internal/lib/deidentify TestMeasure",
	"node/internal/lib/onnx TestKernelsAreTheExpectedOnes",
	"packaging/released/baseline TestMakeSamples",
	"search TestKilledChild",
}

// tooSlowForRace are the reasons of tests that skip under -short. Another part runs them without the race detector.
var tooSlowForRace = []string{
	"takes minutes with the race detector",
	"an election takes up to half a minute",
	"too few histories",
	"runs the graphs",
	"starts processes",
	"needs the weights, and starts processes",
}

func main() {
	part := flag.String("part", "", "the part of the tests, as packaging/test/go.sh names it")
	strict := flag.Bool("strict", true, "fail on a skip that is not listed")
	flag.Parse()
	unlisted, err := report(os.Stdin, os.Stdout, *part)
	if err == nil && unlisted > 0 && *strict {
		err = fmt.Errorf("%d skipped tests are not listed in packaging/internal/skips", unlisted)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "skips:", err)
		os.Exit(1)
	}
}

// logged matches a line that a test has logged. The last one before a skip is its reason.
var logged = regexp.MustCompile(`^\s+\S+\.go:\d+: (.*)`)

// report prints the skips among the events, and counts those that are not listed.
func report(events io.Reader, out io.Writer, part string) (unlisted int, err error) {
	reasons := map[string]string{}
	for decoder := json.NewDecoder(events); ; {
		var event struct{ Action, Package, Test, Output string }
		if err := decoder.Decode(&event); errors.Is(err, io.EOF) {
			return unlisted, nil
		} else if err != nil {
			return unlisted, err
		}
		name := strings.TrimPrefix(event.Package, "github.com/fengqiao/fengqiao/") + " " + event.Test
		if match := logged.FindStringSubmatch(event.Output); match != nil {
			reasons[name] = match[1]
		}
		if event.Action != "skip" || event.Test == "" { // A package without tests counts as skipped too.
			continue
		}
		if slices.Contains(otherCommands, name) || part == "race" && slices.Contains(tooSlowForRace, reasons[name]) {
			fmt.Fprintf(out, "skipped as listed: %s: %s\n", name, reasons[name])
		} else {
			fmt.Fprintf(out, "NOT TESTED: %s: %s\n", name, reasons[name])
			unlisted++
		}
	}
}
