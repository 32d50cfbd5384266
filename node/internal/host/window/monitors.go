package window

import (
	"fmt"
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// addMonitors adds the routes that monitoring systems ask.
func (w *Window) addMonitors(mux *http.ServeMux) {
	registry := prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}), collector{w})
	metrics := promhttp.HandlerFor(registry, promhttp.HandlerOpts{})
	mux.HandleFunc("GET /livez", func(out http.ResponseWriter, _ *http.Request) { fmt.Fprintln(out, "ok") })
	mux.HandleFunc("GET /readyz", w.readyz)
	mux.HandleFunc("GET /metrics", func(out http.ResponseWriter, r *http.Request) {
		if !isLocal(r) {
			http.NotFound(out, r)
			return
		}
		metrics.ServeHTTP(out, r)
	})
}

// isLocal reports whether a request comes from this machine itself, and not through a reverse proxy on it.
func isLocal(r *http.Request) bool {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	forwarded := r.Header.Get("X-Forwarded-For") + r.Header.Get("Forwarded") + r.Header.Get("X-Real-Ip")
	return err == nil && net.ParseIP(host).IsLoopback() && forwarded == ""
}

// readyz answers 200 while the portal can accept a message. A box that is away changes nothing, since messages wait for it.
// Anybody may ask, so the answer names no cause and no organisation.
func (w *Window) readyz(out http.ResponseWriter, _ *http.Request) {
	tenants, err := w.store.tenants()
	connected := false
	for _, t := range tenants {
		connected = connected || len(t.Open) > 0
	}
	status, lines := http.StatusOK, ""
	for _, check := range []struct {
		name string
		ok   bool
	}{{"store", err == nil}, {"disk", w.space.Take(maxBody) == nil}, {"organisations", connected}} {
		mark := "+"
		if !check.ok {
			status, mark = http.StatusServiceUnavailable, "-"
		}
		lines += "[" + mark + "]" + check.name + "\n"
	}
	out.Header().Set("Cache-Control", "no-store")
	out.Header().Set("Content-Type", "text/plain; charset=utf-8")
	out.WriteHeader(status)
	fmt.Fprint(out, lines)
}

var (
	waitingMetric = prometheus.NewDesc("fengqiao_window_waiting_messages",
		"Messages that the portal still keeps for an organisation.", []string{"organisation"}, nil)
	seenMetric = prometheus.NewDesc("fengqiao_window_box_last_seen_timestamp_seconds",
		"When the organisation's box last connected, 0 for never.", []string{"organisation"}, nil)
	freeMetric = prometheus.NewDesc("fengqiao_disk_free_bytes", "Free bytes of the data disk.", nil, nil)
)

// collector reads the portal's figures at each scrape.
type collector struct{ w *Window }

func (collector) Describe(out chan<- *prometheus.Desc) {
	out <- waitingMetric
	out <- seenMetric
	out <- freeMetric
}

func (c collector) Collect(out chan<- prometheus.Metric) {
	if free, err := c.w.space.Free(); err != nil {
		out <- prometheus.NewInvalidMetric(freeMetric, err)
	} else {
		out <- prometheus.MustNewConstMetric(freeMetric, prometheus.GaugeValue, float64(free))
	}
	waiting := map[string]float64{}
	tenants, err := c.w.store.tenants()
	if err == nil {
		err = c.w.store.eachHead(func(code string, _ uint64) { waiting[code]++ })
	}
	if err != nil {
		out <- prometheus.NewInvalidMetric(waitingMetric, err)
		return
	}
	for code, t := range tenants {
		out <- prometheus.MustNewConstMetric(waitingMetric, prometheus.GaugeValue, waiting[code], code)
		out <- prometheus.MustNewConstMetric(seenMetric, prometheus.GaugeValue, float64(t.Seen)/1000, code)
	}
}
