package httpapi

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
)

// countyFigures are how the box stands to its county, in the figures that
// people read on every screen. A lone box has the first alone.
type countyFigures struct{ box *assembly.Box }

func countyDesc(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("fengqiao_county_"+name, help, labels, nil)
}

var (
	countyMember = countyDesc("member", "1 when the box is in a county.")
	countyLine   = countyDesc("line", "1 for the state that the line to the county is in.", "state")
	countySilent = countyDesc("silent_seconds", "Time since the county's box was heard; absent when it never was since the start.")
	countyOut    = countyDesc("out_operations", "Operations that the county lacks and this box has.")
	countyIn     = countyDesc("in_entries", "Entries of the county's order that are not applied here.")
	countyLag    = countyDesc("lag_seconds", "Time until they are, at the present pace; 0 when that is not known.")
	countyFiles  = countyDesc("single_copy_attachments", "Attachments that no other box is known to have.")
	countyOldest = countyDesc(
		"oldest_waiting_seconds",
		"Age of the oldest operation or attachment that lacks its place elsewhere; 0 when nothing waits.",
	)
)

// Describe implements prometheus.Collector.
func (countyFigures) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{countyMember, countyLine, countySilent, countyOut, countyIn, countyLag, countyFiles,
		countyOldest} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (f countyFigures) Collect(out chan<- prometheus.Metric) {
	gauge := func(d *prometheus.Desc, value float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...)
	}
	l, joined := f.box.Ledger.CountyLink()
	if !joined {
		gauge(countyMember, 0)
		return
	}
	now := time.Now()
	gauge(countyMember, 1)
	for _, state := range countylink.Conditions {
		is := 0.
		if state == l.Condition(now) {
			is = 1
		}
		gauge(countyLine, is, state)
	}
	if !l.Heard.IsZero() {
		gauge(countySilent, max(0, now.Sub(l.Heard).Seconds()))
	}
	gauge(countyOut, float64(l.Out))
	gauge(countyIn, float64(l.In))
	gauge(countyLag, l.Left.Seconds())
	gauge(countyFiles, float64(l.Files))
	gauge(countyOldest, l.Age(now).Seconds())
}
