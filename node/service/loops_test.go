package service

import (
	"context"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/jobs"
)

// A box does its rounds beside every test. The first of each is over before a test
// begins; those that come often may come again at any moment, and no test may mind.

const seldom = time.Minute

// hurried has the frequent rounds come every few milliseconds: a test that minds
// them then fails at once, and not once in a thousand runs.
var hurried = os.Getenv("FENGQIAO_HURRY") != ""

// watchLoops gives what waits for the first round of each loop that has rounds.
func watchLoops(scheduler *jobs.Scheduler) (firstRounds func()) {
	var first sync.WaitGroup
	scheduler.Wrap(func(job *jobs.Job) {
		if job.Every == 0 {
			return
		}
		if hurried && job.Every < seldom {
			job.Every = 5*time.Millisecond + rand.N(20*time.Millisecond)
		}
		first.Add(1)
		over, run := sync.OnceFunc(first.Done), job.Run
		job.Run = func(ctx context.Context) error {
			defer over()
			return run(ctx)
		}
	})
	return first.Wait
}
