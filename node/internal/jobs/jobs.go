// Package jobs runs a box's background work. Every job has a name and one goroutine, so it never
// runs twice at once, and a panic in it fails that run instead of ending the process.
package jobs

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"slices"
	"sync"
	"time"
)

// Job is background work that runs at the start, at an interval, and when it is woken.
type Job struct {
	Name  string        // such as "outbox.send"; it labels logs and metrics
	Every time.Duration // 0 for a job that runs until its context ends, and is restarted if it fails
	Wake  <-chan struct{}
	Run   func(context.Context) error
}

// Status says how a job has fared since the process started.
type Status struct {
	Name        string
	LastSuccess time.Time // zero before the first
	Failures    int       // in a row
	Err         error     // of the last run
}

const (
	firstPause   = time.Second
	longestPause = 5 * time.Minute
)

// Scheduler holds the jobs of one box. Its zero value is ready for use.
type Scheduler struct {
	mu     sync.Mutex
	jobs   []Job
	status []Status
}

// Add registers jobs before the scheduler starts. It panics on a missing or repeated name.
func (s *Scheduler) Add(jobs ...Job) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, job := range jobs {
		if job.Name == "" || slices.ContainsFunc(s.jobs, func(other Job) bool { return other.Name == job.Name }) {
			panic(fmt.Sprintf("jobs: the name %q is empty or taken", job.Name))
		}
		s.jobs, s.status = append(s.jobs, job), append(s.status, Status{Name: job.Name})
	}
}

// Len returns the number of jobs.
func (s *Scheduler) Len() int { return len(s.Status()) }

// Truncate drops all but the first n jobs before the scheduler starts.
func (s *Scheduler) Truncate(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.jobs, s.status = s.jobs[:n], s.status[:n]
}

// Wrap lets a test change every job before the scheduler starts.
func (s *Scheduler) Wrap(change func(*Job)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range s.jobs {
		change(&s.jobs[i])
	}
}

// Start runs the jobs in group until stop is closed.
func (s *Scheduler) Start(group *sync.WaitGroup, stop <-chan struct{}, log *slog.Logger) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() { <-stop; cancel() }()
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, job := range s.jobs {
		group.Go(func() { s.repeat(ctx, i, job, log) })
	}
}

// Status returns the state of every job, in the order in which they were added.
func (s *Scheduler) Status() []Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.status)
}

// repeat keeps a job's interval after an error, because most errors concern one record and the
// others must not wait for it. It backs off after a panic, and before restarting a job without an interval.
func (s *Scheduler) repeat(ctx context.Context, i int, job Job, log *slog.Logger) {
	tick, pause := time.Tick(job.Every), firstPause
	for {
		err := Safely(func() error { return job.Run(ctx) })
		if ctx.Err() != nil {
			return
		}
		s.record(i, err)
		var panicked *Panic
		if errors.As(err, &panicked) {
			log.Error("a job panicked", "job", job.Name, "err", err, "stack", panicked.Stack)
		} else if err != nil {
			log.Warn("a job failed", "job", job.Name, "err", err)
		}
		next, wake := tick, job.Wake
		if panicked != nil || err != nil && job.Every == 0 {
			next, wake, pause = time.After(pause), nil, min(2*pause, longestPause)
		} else {
			pause = firstPause
		}
		select {
		case <-next:
		case <-wake:
		case <-ctx.Done():
			return
		}
	}
}

func (s *Scheduler) record(i int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	status := &s.status[i]
	if status.Err = err; err != nil {
		status.Failures++
	} else {
		status.LastSuccess, status.Failures = time.Now(), 0
	}
}

// Panic is the error of a function that panicked.
type Panic struct {
	Value any
	Stack string
}

func (p *Panic) Error() string { return fmt.Sprint("panic: ", p.Value) }

// Safely calls f and returns a panic in it as an error.
func Safely(f func() error) (err error) {
	defer func() {
		if value := recover(); value != nil {
			err = &Panic{Value: value, Stack: string(debug.Stack())}
		}
	}()
	return f()
}
