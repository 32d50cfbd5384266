//go:build linux

package main

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// proc reads a file about the box's process.
func (b *box) proc(name string) string {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", b.cmd.Process.Pid, name))
	if err != nil {
		return ""
	}
	return string(text)
}

// processor is what the box has used since it started.
func (b *box) processor() (used time.Duration) {
	stat := b.proc("stat")
	fields := strings.Fields(stat[strings.LastIndexByte(stat, ')')+1:])
	for i := 11; i < min(13, len(fields)); i++ { // user and system, in ticks of 10 ms
		ticks, _ := strconv.ParseInt(fields[i], 10, 64)
		used += time.Duration(ticks) * 10 * time.Millisecond
	}
	return used
}

// memory is what the box holds for itself, in megabytes: no pages of files.
func (b *box) memory() float64 {
	_, rest, _ := strings.Cut(b.proc("status"), "RssAnon:")
	fields := strings.Fields(rest)
	if len(fields) == 0 {
		return 0
	}
	kilobytes, _ := strconv.ParseFloat(fields[0], 64)
	return kilobytes / 1000
}

// pin leaves the box one processor.
func (b *box) pin() error {
	var one unix.CPUSet
	one.Set(0)
	threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", b.cmd.Process.Pid))
	for _, t := range threads {
		id, _ := strconv.Atoi(t.Name())
		if err == nil {
			err = unix.SchedSetaffinity(id, &one)
		}
	}
	return err
}
