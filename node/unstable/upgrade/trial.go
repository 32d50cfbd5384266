package upgrade

import (
	"context"
	"fmt"
	"time"
)

// How long the installer waits for a new program.
const (
	startLimit  = 20 * time.Second // from stopping the old one until it is ready; the rest of 30 seconds is for going back
	silentLimit = 15 * time.Second // without a sign that it is ready, after that
	watchFor    = time.Minute      // until it counts as healthy
	linkLimit   = 3 * time.Minute  // until it reaches its county, if the old one did
	lookEvery   = 250 * time.Millisecond
)

// try restarts the service and watches it. It returns how long the desk was away.
func (in *Installer) try(ctx context.Context, version string, before Running) (away time.Duration, err error) {
	began := time.Now()
	noStart := Refuse("版本 %s 没有在 %d 秒内正常启动。", "Version %s did not start properly within %d s.", version, int(startLimit.Seconds()))
	limited, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	if err := in.Systemctl(limited, "restart", service); err != nil && ctx.Err() == nil {
		fmt.Fprintln(in.Log, err)
		return 0, noStart
	}
	in.pass()
	var last Running // the newest sign that it is ready
	var heard time.Time
	for linked := !before.Linked; ctx.Err() == nil; time.Sleep(lookEvery) {
		now, err := decodeStaged[Running](in.Data, RunningFile)
		if err == nil && now.Version == version && now.Instance != before.Instance && now.Ready && now != last {
			if heard.IsZero() {
				away = time.Since(began)
			} else if now.Instance != last.Instance {
				return 0, Refuse("版本 %s 启动后又异常退出。", "Version %s started and then stopped by itself.", version)
			}
			last, heard, linked = now, time.Now(), linked || now.Linked
			if linked && time.Since(began) >= away+watchFor {
				return away, nil
			}
		}
		switch {
		case heard.IsZero() && time.Since(began) > startLimit:
			return 0, noStart
		case !heard.IsZero() && time.Since(heard) > silentLimit:
			return 0, Refuse("版本 %s 启动后不再正常应答。", "Version %s started and then did not stay healthy.", version)
		case !linked && time.Since(began) > linkLimit:
			return 0, Refuse("版本 %s 没有连上县级联网，而升级前是连通的。",
				"Version %s did not reach the county's other boxes, as the earlier one did.", version)
		}
	}
	return 0, errInterrupted
}

// restartEarlier does not wait for a program that failed its trial to stop. What a box has acknowledged survives a kill.
func (in *Installer) restartEarlier(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	if !in.record.ByHand {
		in.attempt(ctx, "kill", "--signal=KILL", service)
	}
	in.attempt(ctx, "reset-failed", service) // or a program that kept crashing has used up the unit's starts
	return in.Systemctl(ctx, "restart", service)
}

// restartWindow lets a public window on this machine run the same program as the box.
func (in *Installer) restartWindow(ctx context.Context) {
	in.attempt(ctx, "try-restart", "--no-block", window)
}

// attempt is for commands that fail when there is nothing for them to do.
func (in *Installer) attempt(ctx context.Context, args ...string) {
	if err := in.Systemctl(ctx, args...); err != nil {
		fmt.Fprintln(in.Log, err)
	}
}
