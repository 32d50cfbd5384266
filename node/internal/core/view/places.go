package view

import (
	"bytes"
	"encoding/binary"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// reach of a tenant's box, as api.WallPlace names it.
type reach string

const (
	reachHere   reach = "here"
	reachLive   reach = "live"
	reachSilent reach = "silent"
	reachNone   reach = "none"
)

// House is one custodian whose matters are counted.
type Tenant struct {
	Code  string
	Reach reach
	asOf  int64
	waits uint64
	today api.WallToday

	Yellow, Red int64 // cards that stand
}

// Known: somebody said something of it.
func (h *Tenant) Known() bool { return h.asOf > 0 }

// Knows tells whether anything of a day was heard.
func (h *Tenant) Knows(day string) bool { return h.Known() && records.DayOf(h.asOf) >= day }

// TenantsOf finds an organisation and the townships below it, and up to when
// each is known.
func (v *Viewer) TenantsOf(org string) (out []Tenant, err error) {
	lines := v.Box.Ledger.CountyReach().Houses()
	for _, code := range v.Policy.Tenants(org) {
		h, err := v.tenant(code, lines)
		if err != nil {
			return nil, err
		}
		if h.Known() || code == org || !policy.IsClosed(v.Policy, code) {
			out = append(out, h)
		}
	}
	return out, nil
}

// Cover says whom a sum over tenants of what happened until then counts.
func (v *Viewer) Cover(tenants []Tenant, until int64) api.Cover {
	out := api.Cover{AsOf: until, Silent: []string{}, Missing: []string{}}
	for _, h := range tenants {
		switch {
		case !h.Known():
			out.Missing = append(out.Missing, v.Policy.Name(h.Code))
		case h.Reach == reachSilent && h.asOf < until:
			out.Silent = append(out.Silent, v.Policy.Name(h.Code))
			out.AsOf = min(out.AsOf, h.asOf)
		}
	}
	return out
}

func (h *Tenant) Add(t api.WallToday) {
	h.today.Reported += t.Reported
	h.today.Closed += t.Closed
	h.today.Open += t.Open
	h.today.Overdue += t.Overdue
}

// tenant finds until when this box knows all of a tenant.
func (v *Viewer) tenant(code string, lines map[string]countylink.TenantLink) (Tenant, error) {
	if code == v.Box.Ledger.Organisation() || v.Box.Ledger.HoldsSeat(code) {
		return Tenant{Code: code, Reach: reachHere, asOf: v.Now}, nil
	}
	line, has := lines[code]
	h := Tenant{Code: code, Reach: reachNone, waits: line.Waits}
	var err error
	switch {
	case policy.IsClosed(v.Policy, code): // Its box is switched off one day, so nobody waits for more from it.
		if h.asOf, err = v.lastChange(code); has || h.Known() || policy.Successor(v.Policy, code) != "" {
			h.Reach, h.asOf = reachLive, v.Now
		}
	case !has:
	case line.Live, line.Heard > 0 && v.Now-line.Heard < countylink.SilentAfter.Milliseconds():
		h.Reach, h.asOf = reachLive, v.Now
	default:
		h.Reach, h.asOf = reachSilent, line.Heard
		if h.asOf == 0 { // not since this box started: what it said last tells at least as much
			h.asOf, err = v.lastChange(code)
		}
	}
	return h, err
}

// lastChange is when a tenant's matters changed last, 0 when it has none.
func (v *Viewer) lastChange(tenant string) (last int64, err error) {
	for _, kind := range v.Policy.Casework() {
		prefix := records.KeyOf("c", tenant, kind)
		hits, err := v.Box.Ledger.Store.Scan(prefix, nil, false, 1)
		if err != nil {
			return 0, err
		}
		for _, h := range hits {
			last = max(last, math.MaxInt64-int64(binary.BigEndian.Uint64(h.Key[len(prefix):])))
		}
	}
	return last, nil
}

// Place is a tenant on the map.
func (v *Viewer) Place(h Tenant) api.WallPlace {
	p := api.WallPlace{Code: h.Code, Name: v.Policy.Name(h.Code), Reach: string(h.Reach), Waits: h.waits}
	if o := v.Policy.ByCode[h.Code]; o != nil {
		p.Lng, p.Lat, p.Level, p.Phone = o.Lng, o.Lat, o.Level, o.Phone
	}
	if policy.IsClosed(v.Policy, h.Code) {
		p.Name += v.Say("（已撤销）", " (closed)")
	}
	if h.Reach == reachSilent {
		p.AsOf = h.asOf
	}
	if h.Known() {
		p.Open, p.Overdue, p.Yellow, p.Red = &h.today.Open, &h.today.Overdue, &h.Yellow, &h.Red
	}
	if h.Knows(records.DayOf(v.Now)) {
		p.Reported, p.Closed = &h.today.Reported, &h.today.Closed
	}
	return p
}

// EachMark visits the open matters of some tenants that stand out.
func (v *Viewer) EachMark(tenants []string, visit func(ledger.Mark)) error {
	s := &v.Box.Ledger.Flow.Strays
	s.Mu.Lock()
	defer s.Mu.Unlock()
	if err := v.knowStrays(); err != nil {
		return err
	}
	for _, m := range s.Marks {
		if slices.Contains(tenants, m.Tenant) {
			visit(m)
		}
	}
	return nil
}

// OfficePhone is a colleague's number, for calls in office; "" when none is
// known here.
func (b *Views) OfficePhone(id envelope.RecordID) string { return b.staffText(id, "phone") }

// Post is a colleague's job title, or "".
func (b *Views) Post(id envelope.RecordID) string { return b.staffText(id, "post") }

func (b *Views) staffText(id envelope.RecordID, field string) string {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return ""
	}
	f, ok := r.SealedAt(field, seal.Full)
	if !ok {
		return ""
	}
	text, err := b.Ledger.Open(r, f)
	if err != nil {
		return "" // sealed to another tenant
	}
	return text
}

// MayReport: who leads or staffs the centre, or the one above it, reads its
// figures.
func (v *Viewer) MayReport() bool {
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return slices.Contains([]string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}, g.Role) &&
			domain.Within(v.Policy, v.Box.Ledger.Organisation(), g.Organisation)
	})
}

// knowStrays looks for them where nobody did; their lock is held.
func (v *Viewer) knowStrays() error {
	y, m, d := time.UnixMilli(v.Now).In(records.Local).Date()
	return v.Box.Ledger.KnowStrays(time.Date(y, m, d, 0, 0, 0, 0, records.Local).UnixMilli())
}

// InVillages adds up a counter by village, of what a tenant has itself.
func (v *Viewer) InVillages(tenant string, prefix []byte) (map[string]int64, error) {
	s := &v.Box.Ledger.Flow.Strays
	s.Mu.Lock()
	defer s.Mu.Unlock()
	if err := v.knowStrays(); err != nil {
		return nil, err
	}
	sums := map[string]int64{}
	if err := v.AddBy(sums, prefix); err != nil {
		return nil, err
	}
	for _, one := range s.All {
		for _, c := range one.Feeds {
			if one.Custodian != tenant && bytes.HasPrefix(c.Key, prefix) {
				sums[one.Village] -= c.N
			}
		}
	}
	maps.DeleteFunc(sums, func(_ string, n int64) bool { return n == 0 })
	return sums, nil
}

const (
	WallScan = 500 // records looked at for a list, at most
)

// AddBy adds up a counter by the first part of its key behind a prefix.
func (v *Viewer) AddBy(sums map[string]int64, prefix []byte) error {
	return v.Box.Ledger.Store.EachPrefix(prefix, func(key []byte, n int64) error {
		sums[records.KeyParts(key[len(prefix):])[0]] += n
		return nil
	})
}
