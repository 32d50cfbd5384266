package testclock

import (
	"syscall"
	"time"
)

// ShiftTo returns the entry of an environment that moves the clock to an instant.
// It asks the kernel for the time, so it also works in a process whose own clock is shifted.
func ShiftTo(instant time.Time) (string, error) {
	var now syscall.Timeval
	err := syscall.Gettimeofday(&now)
	return Shift(instant.Sub(time.Unix(int64(now.Sec), 0))), err
}
