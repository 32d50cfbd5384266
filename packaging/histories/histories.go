// Package histories runs simulations, each of whose chance comes from one
// seed, so that whatever went wrong can be seen again.
//
//	FENGQIAO_SEED=n       this history alone
//	FENGQIAO_HISTORIES=n  so many, from a fresh seed on
//	FENGQIAO_SIZE=full    the usual number, from a fresh seed on
//	FENGQIAO_FAULTS=full  ten times as many as usual
//
// Without any of these, the usual number runs from seed 1 on.
package histories

import (
	"math/rand/v2"
	"os"
	"runtime"
	"strconv"
	"sync"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// usual is how many histories make one test run. The race detector takes
// ten times as long for each, and finds what it finds in few.
const usual, raced = 2000, 50

// Run calls one for every seed, on all processors at once, and gives how
// many there were.
func Run(one func(seed uint64)) int {
	seed, n := chosen()
	next := make(chan uint64)
	var wait sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		wait.Go(func() {
			for s := range next {
				one(s)
			}
		})
	}
	for i := range n {
		next <- seed + uint64(i)
	}
	close(next)
	wait.Wait()
	return n
}

// chosen says which histories are to be run.
func chosen() (seed uint64, n int) {
	seed, n = scale.Pick(1, rand.Uint64()), usual
	switch {
	case raceEnabled:
		n = raced
	case os.Getenv("FENGQIAO_FAULTS") == "full":
		n = 10 * usual
	}
	if v, err := strconv.Atoi(os.Getenv("FENGQIAO_HISTORIES")); err == nil {
		seed, n = rand.Uint64(), v
	}
	if v, err := strconv.ParseUint(os.Getenv("FENGQIAO_SEED"), 10, 64); err == nil {
		seed, n = v, 1
	}
	return seed, n
}
