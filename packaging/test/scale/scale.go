// Package scale tells tests how large to run and where their randomness comes from.
//
// By default, and in `make test`, tests run small and with a fixed seed, so that a
// failure belongs to the change that caused it.
//
//	FENGQIAO_SIZE=full    full sizes and a new seed, as in `make test-full`
//	FENGQIAO_FAULTS=full  the same, and the long fault profiles of `make faults`
//	FENGQIAO_SEED=n       this seed, to repeat a failure
package scale

import (
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
)

// Full reports whether tests run at full size.
func Full() bool {
	return os.Getenv("FENGQIAO_SIZE") == "full" || os.Getenv("FENGQIAO_FAULTS") == "full"
}

// Pick returns small by default, and full when tests run at full size.
func Pick[T any](small, full T) T {
	if Full() {
		return full
	}
	return small
}

// Rand returns the test's own random generator, and logs the seed that repeats it.
// The generator is not safe for concurrent use.
func Rand(t testing.TB) *rand.Rand {
	t.Helper()
	seed := Pick(1, rand.Uint64())
	if text := os.Getenv("FENGQIAO_SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
			t.Fatalf("FENGQIAO_SEED: %v", err)
		}
	}
	t.Logf("FENGQIAO_SEED=%d", seed)
	return rand.New(rand.NewPCG(seed, 1))
}
