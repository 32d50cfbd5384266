package httpapi

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
)

// The label is not called job, which Prometheus sets itself.
var (
	jobFailures    = prometheus.NewDesc("fengqiao_job_failures", "Runs of a background job that failed in a row.", []string{"name"}, nil)
	jobLastSuccess = prometheus.NewDesc("fengqiao_job_last_success_timestamp_seconds",
		"When a run of a background job last ended well, 0 for never.", []string{"name"}, nil)
	jobLag    = prometheus.NewDesc("fengqiao_job_lag", "Changed records that wait for a background job, at most.", []string{"name"}, nil)
	jobParked = prometheus.NewDesc("fengqiao_job_parked_records",
		"Records that a background job keeps failing on and retries hourly.", []string{"name"}, nil)
)

// jobMetrics exports the state of each background job.
type jobMetrics struct{ box *assembly.Box }

func (jobMetrics) Describe(out chan<- *prometheus.Desc) {
	out <- jobFailures
	out <- jobLastSuccess
	out <- jobLag
	out <- jobParked
}

func (m jobMetrics) Collect(out chan<- prometheus.Metric) {
	for _, job := range m.box.Jobs() {
		out <- prometheus.MustNewConstMetric(jobFailures, prometheus.GaugeValue, float64(job.Failures), job.Name)
		out <- prometheus.MustNewConstMetric(jobLastSuccess, prometheus.GaugeValue, float64(job.LastSuccess)/1000, job.Name)
		out <- prometheus.MustNewConstMetric(jobLag, prometheus.GaugeValue, float64(job.Lag), job.Name)
		out <- prometheus.MustNewConstMetric(jobParked, prometheus.GaugeValue, float64(job.Parked), job.Name)
	}
}
