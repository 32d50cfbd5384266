// Package upgrades connects the agent of package rollout, which knows neither box nor cluster, to a running node.
package upgrades

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/url"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/fleet"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
)

// serviceUpgrade is paced as bulk data by the link.
const serviceUpgrade = "upgrade"

// NewAgent returns the agent of a box, and lets the county's box reach it. It fills in o.Box and o.Jobs.
// The agent asks web whether the box is ready.
func NewAgent(box *assembly.Box, county *membership.County, web http.Handler, o rollout.Options) *rollout.Agent {
	o.Box, o.Jobs = upgradedBox{box, county, web}, &box.Ledger.Added.Jobs
	agent := rollout.New(o)
	county.Handle(serviceUpgrade, agent.Serve)
	return agent
}

// upgradedBox is the box and its county as the agent for upgrades sees them.
type upgradedBox struct {
	*assembly.Box
	county *membership.County
	web    http.Handler
}

// Level is none before the first set-up, which may choose a lower one than the newest.
func (b upgradedBox) Level() uint16 {
	if b.Ledger.Organisation() == "" {
		return 0
	}
	return b.Box.Ledger.Level()
}

func (b upgradedBox) Obstacle() domain.Text {
	if all := fleet.Obstacles(b.Box, b.county); len(all) > 0 {
		return all[0]
	}
	return domain.Text{}
}

func (b upgradedBox) Room(bytes int64) error { return b.Ledger.Room(bytes) }

func (b upgradedBox) Ready() bool {
	answer := statusOnly{header: http.Header{}}
	request := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: "/readyz"}, Header: http.Header{}, Body: http.NoBody}
	b.web.ServeHTTP(&answer, request)
	return answer.status == http.StatusOK
}

// statusOnly is an http.ResponseWriter that keeps the status.
type statusOnly struct {
	header http.Header
	status int
}

func (s *statusOnly) Header() http.Header         { return s.header }
func (s *statusOnly) WriteHeader(status int)      { s.status = status }
func (s *statusOnly) Write(b []byte) (int, error) { return len(b), nil }

func (b upgradedBox) Ordered(version string) error {
	return b.Views.AuditCountyAction(policy.Caller{}, "upgrade_ordered", version, nil)
}

func (b upgradedBox) Linked() bool {
	line, joined := b.county.Line()
	return joined && !line.Halted && len(line.Boxes) > 0
}

func (b upgradedBox) Governs(box envelope.Hash) bool {
	m := b.county.Member()
	return m != nil && m.Order().Governs(box)
}

func (b upgradedBox) MayGovern() bool {
	return b.Ledger.InCounty() && (b.county.Level() == 0 || b.Governs(b.Ledger.ID.Origin()))
}

func (b upgradedBox) Members() (out []rollout.Member) {
	m, self := b.county.Member(), b.Ledger.ID.Origin()
	if m == nil || !m.Order().Governs(self) {
		return nil
	}
	for _, member := range m.Order().Members() {
		if box := member.Box; member.Ended == 0 {
			origin := box.Origin()
			out = append(out, rollout.Member{Origin: origin, Name: b.Lookup.NameOf(box.Organisation), Build: box.Build, Self: origin == self})
		}
	}
	return out
}

func (b upgradedBox) Call(ctx context.Context, box envelope.Hash, talk func(net.Conn) error) error {
	err := b.county.Call(ctx, box, serviceUpgrade, talk)
	if errors.Is(err, cluster.ErrNotServed) {
		return errors.ErrUnsupported
	}
	return err
}

// LastBackup also counts an archive on the box's own disk, since an upgrade puts the data at risk and not the disk.
func (b upgradedBox) LastBackup() (int64, error) {
	last, err := b.Box.Custody.LastBackup()
	return max(last, b.System.Upkeep.NewestNightly()), err
}

func (b upgradedBox) HurryNightly() error { return b.System.Upkeep.HurryNightly() }

func (b upgradedBox) Nightly(lang string) api.Nightly { return b.System.Upkeep.Nightly(lang) }
