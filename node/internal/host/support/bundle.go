// Package support makes support bundles, keeps the log lines that go into them, and fetches the bundle of another box.
package support

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"runtime"
	"runtime/pprof"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// Sources are what a bundle holds besides the box's own figures.
type Sources struct {
	Version string
	Log     *RecentLog
	Status  func(lang string) (api.County, error)
}

// Bundler makes and fetches bundles.
type Bundler struct {
	box    *assembly.Box
	county *membership.County
	from   Sources
}

// New returns the bundler of a box, and lets the county's box ask it.
func New(box *assembly.Box, county *membership.County, from Sources) *Bundler {
	b := &Bundler{box: box, county: county, from: from}
	county.Handle(serviceSupport, b.serveSupport)
	return b
}

// A support bundle is what a technician needs to judge a box from afar. It may leave the county, so it
// is put together from figures, codes and the program's own words. Nothing that people typed is copied into it.

const (
	serviceSupport = "support" // answers once, with the bundle
	supportLimit   = time.Minute
	largestBundle  = 8 << 20
)

// boxSummary is box.json in a bundle.
type boxSummary struct {
	Made, Started  time.Time
	Release        string
	Go, OS, Arch   string
	Processors     int
	MemoryBytes    uint64
	Organisation   string // its code
	RulesLevel     uint16
	DiskFree, Disk uint64
	Operations     uint64
	Records        int64
	StoreLag       uint64
	LastBackup     int64
	Checks         []checkSummary
	Jobs           []api.Job
	County         *api.County `json:",omitempty"`
	Unread         []string    `json:",omitempty"` // why a part is missing
}

// checkSummary has no text, which may name a display, another system or a directory.
type checkSummary struct {
	Name string
	OK   bool
}

// summary tells what it can of a box that may be broken.
func (b *Bundler) summary() boxSummary {
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	s := boxSummary{Made: time.Now(), Release: b.from.Version, Go: runtime.Version(), OS: runtime.GOOS, Arch: runtime.GOARCH,
		Processors: runtime.NumCPU(), MemoryBytes: memory.Sys, Organisation: b.box.Ledger.Organisation(), RulesLevel: b.box.Ledger.Level(),
		Jobs: b.box.Jobs()}
	unread := func(part string, err error) {
		if err != nil {
			s.Unread = append(s.Unread, part+": "+safeCause(err))
		}
	}
	h, err := b.box.Health("en")
	unread("health", err)
	s.Started, s.Operations, s.Records, s.StoreLag, s.LastBackup = time.UnixMilli(h.StartedAt), h.Operations, h.Records, h.Lag, h.LastBackup
	for _, check := range h.Checks {
		s.Checks = append(s.Checks, checkSummary{check.Name, check.OK})
	}
	s.DiskFree, s.Disk, err = b.box.Ledger.Disk()
	unread("disk", err)
	county, err := b.from.Status("en")
	if unread("county", err); county.Joined {
		s.County = figuresOf(county)
	}
	return s
}

// figuresOf copies how the county stands, without names and sentences.
func figuresOf(c api.County) *api.County {
	out := &api.County{Joined: c.Joined, Removed: c.Removed, Governs: c.Governs, Organisation: c.Organisation, Generation: c.Generation,
		Level: c.Level, Leads: c.Leads, Well: c.Well, CutOffSince: c.CutOffSince, Problem: knownPhrases(c.Problem),
		Halted: knownPhrases(c.Halted), Applied: c.Applied, Base: c.Base, BaseAt: c.BaseAt, WaitsOut: c.WaitsOut, WaitsIn: c.WaitsIn,
		FilesAlone: c.FilesAlone, Voters: c.Voters, Tolerance: c.Tolerance, LogBytes: c.LogBytes, SlowestSync: c.SlowestSync,
		EarlierAll: c.EarlierAll, EarlierLeft: c.EarlierLeft, AsOf: c.AsOf, CodeVersion: c.CodeVersion}
	for _, b := range c.Boxes {
		out.Boxes = append(out.Boxes, api.CountyBox{Origin: b.Origin, Organisation: b.Organisation, Standing: b.Standing, Self: b.Self,
			Voter: b.Voter, Leads: b.Leads, Seats: b.Seats, Build: b.Build, MaxLevel: b.MaxLevel, Route: b.Route, Since: b.Since,
			Heard: b.Heard, RTT: b.RTT, ClockOffset: b.ClockOffset, Certificate: b.Certificate, Told: b.Told, Lag: b.Lag,
			LagKnown: b.LagKnown, SecondInstance: b.SecondInstance, Vitals: b.Vitals})
	}
	return out
}

// ownBundle is the ZIP file of this box.
func (b *Bundler) ownBundle() ([]byte, error) {
	summary, err := json.MarshalIndent(b.summary(), "", "  ")
	if err != nil {
		return nil, err
	}
	var stacks, out bytes.Buffer
	if err := pprof.Lookup("goroutine").WriteTo(&stacks, 1); err != nil { // this form has no arguments of functions
		return nil, err
	}
	archive := zip.NewWriter(&out)
	for _, file := range []struct {
		name string
		body []byte
	}{{"box.json", summary}, {"log.txt", b.from.Log.text()}, {"stacks.txt", stacks.Bytes()}} {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: file.name, Method: zip.Deflate, Modified: time.Now()})
		if err == nil {
			_, err = w.Write(file.body)
		}
		if err != nil {
			return nil, err
		}
	}
	err = archive.Close()
	return out.Bytes(), err
}

var (
	errNotCountys = &policy.CountyError{Code: "not_the_county", Text: words.Format(
		"只有县中心的机器能取回别的机器的诊断包", "Only the county's box fetches the support bundle of another box.")}
	errNoBundle = &policy.CountyError{Code: "no_bundle", Text: words.Format(
		"没有取到诊断包。线路不通时，请该单位的系统管理员在“运行状态”下载",
		"The support bundle did not arrive. While the line is down, its system administrator can download it under Health.")}
)

// SupportBundle gives the bundle of a box of the county, or with "" of this one, and a name for the file.
// The caller writes the audit entry on this box.
func (b *Bundler) SupportBundle(ctx context.Context, box string) (name string, bundle []byte, err error) {
	named := func(organisation string) string {
		return "fengqiao-support-" + organisation + "-" + time.Now().In(words.ChinaTime).Format("20060102-150405") + ".zip"
	}
	var m *cluster.Member
	var origin envelope.Hash
	if box != "" {
		if m, origin, err = b.county.FindBox(box); err != nil {
			return "", nil, err
		}
	}
	if box == "" || origin == m.Self() {
		bundle, err = b.ownBundle()
		return named(b.box.Ledger.Organisation()), bundle, err
	}
	if !m.Order().Governs(m.Self()) {
		return "", nil, errNotCountys
	}
	ctx, cancel := context.WithTimeout(ctx, supportLimit)
	defer cancel()
	err = m.Call(ctx, origin, serviceSupport, func(conn net.Conn) (err error) {
		if bundle, err = io.ReadAll(io.LimitReader(conn, largestBundle)); err == nil {
			_, err = zip.NewReader(bytes.NewReader(bundle), int64(len(bundle))) // its directory comes last
		}
		return err
	})
	if err != nil {
		b.box.Ledger.Log.Warn("a support bundle did not arrive", "box", origin, "err", err)
		return "", nil, errNoBundle
	}
	member, _ := m.Order().Member(origin)
	return named(member.Box.Organisation), bundle, nil
}

// serveSupport gives the bundle to the county's box alone, once this box's audit says so.
func (b *Bundler) serveSupport(_ context.Context, from envelope.Hash, conn net.Conn) {
	m := b.county.Member()
	if m == nil {
		return
	}
	var bundle []byte
	err := error(errNotCountys)
	if m.Order().Governs(from) {
		bundle, err = b.ownBundle()
	}
	asker, _ := m.Order().Member(from)
	entry := audit.Entry{Action: "support_bundle_sent", Result: "ok", Role: domain.RoleBox, Organisation: asker.Box.Organisation}
	if err != nil {
		entry.Result = "refused"
	}
	if err = errors.Join(err, b.box.Ledger.AuditSystem(entry), conn.SetDeadline(time.Now().Add(supportLimit))); err == nil {
		_, err = conn.Write(bundle)
	}
	if err != nil {
		b.box.Ledger.Log.Warn("a support bundle was not sent", "box", from, "err", err)
	}
}
