//go:build !linux

package main

import "os/exec"

func runBehind(program *exec.Cmd) error { return program.Run() }
