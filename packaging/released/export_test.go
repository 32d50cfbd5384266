package released

import "os/exec"

// Command prepares a process of the box's program, with the box's clock.
func (b *Box) Command(args ...string) *exec.Cmd { return b.command(args...) }
