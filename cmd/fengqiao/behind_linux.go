package main

import (
	"errors"
	"os/exec"
	"syscall"
)

const lowestPriority = 19

// runBehind runs a program that gets the processor when the box does not want it. Linux
// keeps a priority for each thread; the group names them all.
func runBehind(program *exec.Cmd) error {
	program.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	if err := program.Start(); err != nil {
		return err
	}
	lowered := syscall.Setpriority(syscall.PRIO_PGRP, program.Process.Pid, lowestPriority)
	return errors.Join(program.Wait(), lowered)
}
