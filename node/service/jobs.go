package service

import (
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
)

// failuresShown is how many runs in a row a job may fail before the box's health names it.
const failuresShown = 3

// Jobs returns how each background job has fared since the box started.
func (b *Box) Jobs() (all []api.Job) {
	for _, s := range b.Added.Jobs.Status() {
		job := api.Job{Name: s.Name, Failures: s.Failures}
		if !s.LastSuccess.IsZero() {
			job.LastSuccess = s.LastSuccess.UnixMilli()
		}
		all = append(all, job)
	}
	return all
}

// jobsCheck names the jobs that keep failing, and one that panicked at once. Their errors stay in
// the log, because /readyz shows this line to anybody.
func (b *Box) jobsCheck() []health.Check {
	var failing []string
	for _, s := range b.Added.Jobs.Status() {
		if s.Failures >= failuresShown || errors.As(s.Err, new(*jobs.Panic)) {
			failing = append(failing, s.Name)
		}
	}
	if len(failing) == 0 {
		return nil
	}
	return []health.Check{{Name: "jobs", Text: health.Say("%s 出错，本机会自动重试；一直不好请技术员查看日志",
		"%s failed, and the box keeps trying. If that lasts, have a technician read the log.", strings.Join(failing, ", "))}}
}
