package scan

import (
	"bufio"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"
)

// limits are what a child may spend.
type limits struct {
	Pages   int
	Memory  int64         // resident bytes
	PageCPU time.Duration // Processor time is limited and not the clock, because a child may wait long for its turn.
	Behind  bool          // It runs at the lowest priority.
}

// usual leaves room under 400 MB for what is allocated between two looks. The time suits processors without a tuned path.
var usual = limits{Pages: MaxPages, Memory: 360 << 20, PageCPU: 5 * time.Minute, Behind: !underTest()}

// underTest is true in Go tests and in the boxes of browser tests. Other tests keep every
// processor busy, so a reader at the lowest priority would need minutes for a page.
func underTest() bool { return testing.Testing() || os.Getenv("FENGQIAO_SCAN_PRIORITY") == "normal" }

// silence is how long a child may say nothing before it is ended and its work is tried again.
const silence = 30 * time.Minute

// childName is the program name under which this binary is a child.
const childName = "fengqiao-scan"

// Exit codes of a child. The Go runtime ends with 2 after a fatal error.
const (
	exitCrashed = 2
	exitMemory  = 10
	exitTime    = 11
	exitFailed  = 12 // The file is not at fault.
)

type work int

const (
	workRead work = iota // read pages of images
	workCut              // take the pictures out of a PDF
	workShow             // make one page fit for a screen
)

// request is what a child reads first. The data of its sources follow.
type request struct {
	Work        work
	From, Count int // pages
	Turns       int // of the page to show
	Limits      limits
	Sources     []source
	Sizes       []int
}

// source is a file. Several sources of one request are one page each.
type source struct {
	Media   string
	Data    []byte
	Placed  bool // It comes from a PDF, which ignores the orientation in a JPEG and gives Turns.
	Turns   int  // clockwise quarters
	Bilevel bool // Whether black or white is the paper is not known.
}

// reply is one message of a child: first the total or the file's problem, then one for each page.
type reply struct {
	Total   int
	Problem Problem
	Failure string // what went wrong that is not the file's fault
	Page    Page
	Picture source
}

// outcome is what a child achieved. If it was stopped at a page, that page is the last and has the problem.
type outcome struct {
	total   int
	problem Problem
	pages   []reply
}

// run starts a child, gives it a task and waits for its end.
func (l limits) run(ctx context.Context, task request, sources ...source) (out outcome, err error) {
	program, err := ownProgram()
	if err != nil {
		return out, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	child := exec.CommandContext(ctx, program)
	child.Args = []string{childName}
	child.Env = append(os.Environ(), "GOMAXPROCS=1", "GOGC=50", fmt.Sprint("GOMEMLIMIT=", l.Memory*3/4))
	in, err := child.StdinPipe() // It stays open: the child ends when it closes, as it does when this process is killed.
	if err != nil {
		return out, err
	}
	answers, err := child.StdoutPipe()
	if err != nil {
		return out, err
	}
	if err := start(child, l.Behind); err != nil {
		return out, fmt.Errorf("scan: the reader did not start: %w", err)
	}
	quiet := time.AfterFunc(silence, func() { cancel(errors.New("scan: the reader fell silent")) })
	defer quiet.Stop()
	task.Limits = l
	talked := send(in, task, sources)
	if talked == nil {
		out, talked = receive(answers, func() { quiet.Reset(silence) })
	}
	talked = errors.Join(talked, drain(answers))
	ended := child.Wait()
	if ctx.Err() != nil {
		return out, context.Cause(ctx)
	}
	problem := map[int]Problem{exitCrashed: Broken, exitMemory: TooHungry, exitTime: TooSlow}[child.ProcessState.ExitCode()]
	switch {
	case problem == "": // A signal is never the file's fault: systemd stops the child together with the box.
		return out, errors.Join(ended, talked)
	case out.total == 0:
		out.problem = problem
	case len(out.pages) < min(task.Count, out.total-task.From):
		out.pages = append(out.pages, reply{Page: Page{Problem: problem}})
	}
	return out, nil
}

func drain(r io.Reader) error {
	_, err := io.Copy(io.Discard, r)
	return err
}

func send(to io.Writer, task request, sources []source) error {
	for _, s := range sources {
		task.Sizes = append(task.Sizes, len(s.Data))
		s.Data = nil // gob would copy it on both sides.
		task.Sources = append(task.Sources, s)
	}
	err := gob.NewEncoder(to).Encode(task)
	for i := 0; err == nil && i < len(sources); i++ {
		_, err = to.Write(sources[i].Data)
	}
	return err
}

func receive(from io.Reader, heard func()) (out outcome, err error) {
	messages := gob.NewDecoder(bufio.NewReader(from))
	for first := true; ; first = false {
		var r reply
		switch err := messages.Decode(&r); {
		case errors.Is(err, io.EOF):
			return out, nil
		case err != nil:
			return out, err
		case r.Failure != "":
			return out, errors.New("scan: " + r.Failure)
		case first:
			out.total, out.problem = r.Total, r.Problem
		default:
			out.pages = append(out.pages, r)
		}
		heard()
	}
}
