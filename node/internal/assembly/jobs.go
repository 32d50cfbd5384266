package assembly

import (
	"errors"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
)

const (
	// failuresShown is how many runs in a row a job may fail before the box's health names it.
	failuresShown = 3
	// behindShown is how long a consumer may stay behind the change feed before the box's health names it.
	behindShown = 15 * time.Minute
)

// Jobs returns how each background job has fared since the box started.
func (b *Box) Jobs() (all []api.Job) {
	for _, s := range b.Ledger.Added.Jobs.Status() {
		job := api.Job{Name: s.Name, Failures: s.Failures, Lag: s.Lag, Parked: s.Parked}
		if !s.LastSuccess.IsZero() {
			job.LastSuccess = s.LastSuccess.UnixMilli()
		}
		all = append(all, job)
	}
	return all
}

// jobsCheck names the jobs that keep failing, panicked, have parked records or are far behind. Their
// errors stay in the log, because /readyz shows these lines to anybody.
func (b *Box) jobsCheck() (checks []health.Check) {
	var failing, parking, behind []string
	var parked int
	var lag uint64
	for _, s := range b.Ledger.Added.Jobs.Status() {
		if s.Failures >= failuresShown || errors.As(s.Err, new(*jobs.Panic)) {
			failing = append(failing, s.Name+failedMigrations(s.Err))
		}
		if s.Parked > 0 {
			parking, parked = append(parking, s.Name), parked+s.Parked
		}
		if s.Behind >= behindShown {
			behind, lag = append(behind, s.Name), max(lag, s.Lag)
		}
	}
	if len(failing) > 0 {
		checks = append(checks, health.Check{Name: "jobs", Text: health.Say("%s 出错，本机会自动重试；一直不好请技术员查看日志",
			"%s failed, and the box keeps trying. If that lasts, have a technician read the log.", strings.Join(failing, ", "))})
	}
	if panicked := b.Ledger.Added.Jobs.Panicked(); len(panicked) > 0 {
		checks = append(checks, health.Check{Name: "jobs", Text: health.Say("%s 一天内出现过程序错误，本机仍在运行；请技术员查看日志",
			"%s met a program error within the last day, and the box went on. Have a technician read the log.", strings.Join(panicked, ", "))})
	}
	if len(parking) > 0 {
		checks = append(checks, health.Check{Name: "jobs", Text: health.Say(
			"%s 有 %d 条记录一直处理不了，本机每小时重试一次，其他记录不受影响；请技术员查看日志",
			"%s cannot process some records (%d). The box retries them hourly, and others do not wait. Have a technician read the log.",
			strings.Join(parking, ", "), parked)})
	}
	if len(behind) > 0 {
		checks = append(checks, health.Check{Name: "jobs", Text: health.Say("%s 还有约 %d 条变更没处理完；数字一直不减少请技术员查看日志",
			"%s is about %d changes behind. If that number does not fall, have a technician read the log.", strings.Join(behind, ", "), lag)})
	}
	return checks
}
