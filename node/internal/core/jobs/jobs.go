// Package jobs runs a box's background work. A [Job] never runs twice at once, and a panic fails that run instead of
// ending the process. A [Consumer] follows the change feed. Entries may repeat, so its handler must be idempotent. A
// record that keeps failing is retried hourly and holds up no other. Start any other goroutine with Node.Go or
// Node.Guard. In tests, jobs run on request: see Advance in package apptest.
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
//
// A write made with the context of a run is refused if somebody else changed the record, or a seat moved,
// since the run began. The run is then repeated at once, so it must find its work again from what is stored.
type Job struct {
	Name  string        // such as "outbox.send"; it labels logs and metrics
	Every time.Duration // 0 for a job that runs until its context ends, and is restarted if it fails
	Wake  <-chan struct{}
	Run   func(context.Context) error
	// Unchecked turns that refusal off. It is for jobs whose writes record what happened outside the box, such as
	// a message that arrived or was sent, which stays true whatever changed meanwhile. Jobs without an interval are unchecked.
	Unchecked bool
	// InTrial lets the job run in a trial copy, where all others stay off. The dialler refuses every connection there, but that is
	// not enough: such a job must also touch no file outside the data directory, and record nothing as sent, failed or given up.
	InTrial bool
}

// Status says how a job has fared since the process started.
type Status struct {
	Name        string
	LastSuccess time.Time // zero before the first; the present for a job without an interval that runs steadily
	Failures    int       // in a row
	Err         error     // of the last run

	// The remaining fields describe consumers only.
	Lag    uint64        // at most this many changes wait, including records that are being retried
	Behind time.Duration // for how long it has not reached the end of the feed
	Parked int           // records that keep failing and are retried hourly
}

const (
	firstPause   = time.Second
	longestPause = 5 * time.Minute
	steadyAfter  = time.Minute // A job without an interval counts as well again once it has run for so long.
	maxRounds    = 100         // of RunUntilIdle
	maxAttempts  = 3           // of a run whose writes are refused as stale
)

// Scheduler holds the jobs of one box. Its zero value is ready for use.
type Scheduler struct {
	// These fields are set before the first job runs.
	Log    *slog.Logger // nil discards
	Source Source       // needed only by consumers and RunUntilIdle
	// Manual is the clock of a test. If it is set, jobs that have an interval run only in RunNow and RunUntilIdle.
	Manual func() time.Time

	work    sync.WaitGroup // the goroutines of Start and Go
	mu      sync.Mutex
	trial   bool
	entries []*entry
	kinds   kindCache
	panics  map[string]time.Time // when guarded work last panicked, by name
}

// entry is a registered job with its state.
type entry struct {
	Job
	consumer *consumer     // nil for a plain job
	running  chan struct{} // holds a token during a run
	status   Status        // guarded by Scheduler.mu
	began    time.Time     // when the last run began; guarded by Scheduler.mu
	since    time.Time     // when the present run began by the machine's clock, or zero; guarded by Scheduler.mu
}

// current returns the status. A job without an interval never ends well, so running steadily counts as its success.
func (e *entry) current() Status {
	if e.Every == 0 && !e.since.IsZero() && (e.status.Failures == 0 || time.Since(e.since) >= steadyAfter) {
		return Status{Name: e.Name, LastSuccess: time.Now()}
	}
	return e.status
}

// Add registers jobs before the scheduler starts. It panics on a missing or repeated name.
func (s *Scheduler) Add(jobs ...Job) {
	for _, job := range jobs {
		s.add(job, nil)
	}
}

// add returns nil for a job that stays off.
func (s *Scheduler) add(job Job, c *consumer) *entry {
	if job.Name == "" || s.find(job.Name) != nil {
		panic(fmt.Sprintf("jobs: the name %q is empty or taken", job.Name))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.trial && !job.InTrial {
		return nil
	}
	e := &entry{Job: job, consumer: c, running: make(chan struct{}, 1), status: Status{Name: job.Name}}
	s.entries = append(s.entries, e)
	return e
}

func (s *Scheduler) all() []*entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.entries
}

func (s *Scheduler) find(name string) *entry {
	for _, e := range s.all() {
		if e.Name == name {
			return e
		}
	}
	return nil
}

// Len returns the number of jobs.
func (s *Scheduler) Len() int { return len(s.all()) }

// Truncate drops all but the first n jobs before the scheduler starts.
func (s *Scheduler) Truncate(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries = s.entries[:n]
}

// EnterTrial drops the jobs that do not declare InTrial, and those that are added later. It is called before the scheduler starts.
func (s *Scheduler) EnterTrial() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trial, s.entries = true, slices.DeleteFunc(s.entries, func(e *entry) bool { return !e.InTrial })
}

// Now is the time by which jobs are due: the machine's, or the Manual clock of a test.
func (s *Scheduler) Now() time.Time {
	if s.Manual != nil {
		return s.Manual()
	}
	return time.Now()
}

func (s *Scheduler) log() *slog.Logger {
	if s.Log == nil {
		return slog.New(slog.DiscardHandler)
	}
	return s.Log
}

// Start runs the jobs until stop is closed.
func (s *Scheduler) Start(stop <-chan struct{}) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() { <-stop; cancel() }()
	for _, e := range s.all() {
		s.work.Go(func() { s.serve(ctx, e) })
	}
}

// Wait returns once the jobs that Start began, and the work that Go began, have ended.
func (s *Scheduler) Wait() { s.work.Wait() }

// Launch adds jobs to a scheduler that has started, and runs them until stop is called, which waits for them.
// It is for what is built around an open box and must end before that closes.
func (s *Scheduler) Launch(jobs ...Job) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var launched sync.WaitGroup
	for _, job := range jobs {
		if e := s.add(job, nil); e != nil {
			launched.Go(func() { s.serve(ctx, e) })
		}
	}
	return func() {
		cancel()
		launched.Wait()
	}
}

// serve is the goroutine of a job.
func (s *Scheduler) serve(ctx context.Context, e *entry) {
	if s.Manual == nil || e.Every == 0 {
		s.repeat(ctx, e)
	}
	<-ctx.Done()
	s.finish(e)
}

// finish waits for a run that RunNow began, and saves the cursor of a consumer.
func (s *Scheduler) finish(e *entry) {
	e.running <- struct{}{}
	defer func() { <-e.running }()
	if e.consumer == nil {
		return
	}
	if err := e.consumer.save(0); err != nil {
		s.log().Warn("a cursor was not saved, so some records are handled again at the next start", "job", e.Name, "err", err)
	}
}

// Status returns the state of every job, in the order in which they were added.
func (s *Scheduler) Status() (all []Status) {
	for _, e := range s.all() {
		s.mu.Lock()
		status := e.current()
		s.mu.Unlock()
		if e.consumer != nil {
			e.consumer.describe(&status)
		}
		all = append(all, status)
	}
	return all
}

// repeat keeps a job's interval after an error, because most errors concern one record and the
// others must not wait for it. It backs off after a panic, and before restarting a job without an interval.
func (s *Scheduler) repeat(ctx context.Context, e *entry) {
	tick, pause := time.Tick(e.Every), firstPause
	for {
		err := s.run(ctx, e)
		if ctx.Err() != nil {
			return
		}
		next, wake := tick, e.Wake
		if errors.As(err, new(*Panic)) || err != nil && e.Every == 0 {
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

// run waits until no other run of the job is under way, runs it once and records the outcome.
func (s *Scheduler) run(ctx context.Context, e *entry) error {
	select {
	case e.running <- struct{}{}:
		defer func() { <-e.running }()
	case <-ctx.Done():
		return ctx.Err()
	}
	began := s.Now()
	s.mu.Lock()
	e.since = time.Now()
	s.mu.Unlock()
	err := s.attempt(ctx, e.Unchecked || e.Every == 0, e.Run)
	if ctx.Err() != nil {
		return err
	}
	if err != nil {
		s.report(err, "job", e.Name)
	}
	if e.Every == 0 && errors.As(err, new(*Panic)) { // Its status forgets the panic after a minute.
		s.notePanic(e.Name)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(e.since) >= steadyAfter {
		e.status = e.current()
	}
	e.since = time.Time{}
	if e.began, e.status.Err = began, err; err != nil {
		e.status.Failures++
	} else {
		e.status.LastSuccess, e.status.Failures = time.Now(), 0
	}
	return err
}

var errOvertaken = errors.New("jobs: other writes changed its records during every attempt")

// attempt calls f, and calls it again if one of its writes was refused as stale.
func (s *Scheduler) attempt(ctx context.Context, unchecked bool, f func(context.Context) error) error {
	if unchecked || s.Source.Snapshot == nil {
		return Safely(func() error { return f(ctx) })
	}
	for n := 1; ; n++ {
		checked, end := s.Source.Snapshot(ctx)
		err := Safely(func() error { return f(checked) })
		if refused := end(); !refused || errors.As(err, new(*Panic)) {
			return err
		}
		if n == maxAttempts {
			return errors.Join(errOvertaken, err)
		}
	}
}

func (s *Scheduler) report(err error, about ...any) {
	var panicked *Panic
	if errors.As(err, &panicked) {
		s.log().Error("a job panicked", append(about, "err", err, "stack", panicked.Stack)...)
	} else {
		s.log().Warn("a job failed", append(about, "err", err)...)
	}
}

// RunNow runs the named job once in the caller's goroutine, after any run that is under way.
// A consumer sees everything that was written before the call, and the result includes its last failure on a record.
func (s *Scheduler) RunNow(ctx context.Context, name string) error {
	e := s.find(name)
	if e == nil || e.Every == 0 {
		return fmt.Errorf("jobs: there is no job %q that runs at an interval", name)
	}
	if e.consumer != nil {
		if err := s.Source.Flush(ctx); err != nil {
			return err
		}
	}
	return s.runAndCollect(ctx, e)
}

// runAndCollect runs a job and, for a consumer, also returns the last error that its handler gave meanwhile.
func (s *Scheduler) runAndCollect(ctx context.Context, e *entry) error {
	c := e.consumer
	if c == nil {
		return s.run(ctx, e)
	}
	c.update(func() { c.failure = nil })
	err := s.run(ctx, e)
	c.update(func() { err = errors.Join(err, c.failure) })
	return err
}

// RunUntilIdle runs the jobs that are due, in the order in which they were added, until none is due. A job is
// due if it has never run, if it was woken, or if its interval has passed on the Manual clock. The result
// joins the errors of all runs, and those of the records that a consumer failed to handle.
func (s *Scheduler) RunUntilIdle(ctx context.Context) (failed error) {
	if s.Manual == nil {
		return errors.New("jobs: RunUntilIdle needs a manual scheduler")
	}
	var ran []string
	for range maxRounds {
		if err := s.Source.Flush(ctx); err != nil {
			return errors.Join(failed, err)
		}
		ran = nil
		for _, e := range s.all() {
			if !s.due(e) {
				continue
			}
			ran = append(ran, e.Name)
			if err := s.runAndCollect(ctx, e); err != nil {
				failed = errors.Join(failed, fmt.Errorf("%s: %w", e.Name, err))
			}
		}
		if len(ran) == 0 {
			return failed
		}
	}
	return errors.Join(failed, fmt.Errorf("jobs: %v still have work after %d rounds", ran, maxRounds))
}

func (s *Scheduler) due(e *entry) bool {
	if e.Every == 0 {
		return false
	}
	select {
	case <-e.Wake:
		return true
	default:
	}
	now := s.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	return e.began.IsZero() || now.Sub(e.began).Abs() >= e.Every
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
