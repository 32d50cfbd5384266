package scan

import (
	"bufio"
	"context"
	"encoding/gob"
	"errors"
	"io"
	"os/exec"
	"syscall"
	"testing"
)

func TestChildGivesWayAndEndsWithItsParent(t *testing.T) {
	needsProcess(t)
	program, err := ownProgram()
	child := exec.CommandContext(t.Context(), program)
	child.Args = []string{childName}
	in, piped := child.StdinPipe()
	out, alsoPiped := child.StdoutPipe()
	if err := errors.Join(err, piped, alsoPiped, start(child, true)); err != nil {
		t.Fatal(err)
	}
	// Linux answers 20 minus the value, for the most favoured thread of the group.
	if priority, err := syscall.Getpriority(syscall.PRIO_PGRP, child.Process.Pid); err != nil || 20-priority != lowestPriority {
		t.Errorf("the child runs at %d, %v", 20-priority, err)
	}
	// Nobody reads its pictures, which are more than a pipe holds, so it cannot finish by itself.
	pages := make([]source, 200)
	for i := range pages {
		pages[i] = source{Media: mediaJPEG, Data: testFile(t, "turned.jpg")}
	}
	var first reply
	if err := send(in, request{Work: workShow, Count: len(pages), Limits: usual}, pages); err != nil {
		t.Fatal(err)
	}
	if err := gob.NewDecoder(bufio.NewReader(io.LimitReader(out, 4096))).Decode(&first); err != nil || first.Total != len(pages) {
		t.Fatalf("%+v, %v", first, err)
	}
	if err := in.Close(); err != nil { // This is all that the child sees of a killed parent.
		t.Fatal(err)
	}
	if err := child.Wait(); child.ProcessState.ExitCode() != exitFailed {
		t.Errorf("the child ends with %v", err)
	}
}

func TestStoppingIsNotTheFilesFault(t *testing.T) {
	needsProcess(t)
	ctx, stop := context.WithCancel(t.Context())
	go stop()
	got, err := usual.run(ctx, request{Work: workCut, Count: 20}, source{Media: mediaPDF, Data: testFile(t, "office.pdf")})
	if !errors.Is(err, context.Canceled) || got.problem != "" {
		t.Errorf("%q, %v", got.problem, err)
	}
}
