package upkeep

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// A township sends its audit log to the county's box on a stream of their line, outside the replicated order.
//
// The county speaks first. It names the newest entry that it has, and older ones for as long as the township answers that its
// log has none of them, as after a restore. The township then sends what follows the one that both have, in batches. Each is
// answered once it is on the county's disk, and an empty one ends the stream. The county's copy is thus the only cursor.

const (
	keyAuditCopy = "audit_copy"
	batchBytes   = 32 << 10 // In JSON it must fit a message of countywide.Line.
	// askAgainAfter lets a county's box that was restored or replaced get what it lacks from a township where nothing happens.
	askAgainAfter = 5 * time.Minute
	copyPatience  = 24 * time.Hour
)

// fromCounty is any message of the county's box.
type fromCounty struct {
	Has     []wireHead `json:"has,omitempty"` // the newest first; empty when it has no more
	Refused string     `json:"refused,omitempty"`
}

// fromTownship is any message of a township's box.
type fromTownship struct {
	Common  *wireHead `json:"common,omitempty"` // the first of Has that its log has
	Entries [][]byte  `json:"entries,omitempty"`
}

// copyRefusal is a key of copyRefusals, or what a later release says.
type copyRefusal string

func (r copyRefusal) Error() string { return "upkeep: the county refuses the audit: " + string(r) }

const (
	refusedFull   copyRefusal = "full"
	refusedFailed copyRefusal = "failed"
)

var copyRefusals = map[copyRefusal]domain.Text{
	refusedFull:   {ZH: "；县中心的机器空间不足", EN: "; the county's box lacks room"},
	refusedFailed: {ZH: "；县中心的机器存不下来，请技术员查看它的日志", EN: "; the county's box cannot store them, so have a technician read its log"},
}

// auditCopies is both ends of the copying.
type auditCopies struct {
	call    atomic.Pointer[countywide.Call]
	problem atomic.Pointer[error] // of the last attempt
	asked   time.Time             // only the job uses it
	shelf   auditShelf
}

// ConnectAuditCopy gives the box its way to the county's.
func (b *Upkeep) ConnectAuditCopy(call func(ctx context.Context, box envelope.Hash, talk func(net.Conn) error) error) {
	b.auditCopies.call.Store((*countywide.Call)(&call))
}

func (b *Upkeep) joinAuditCopy() {
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.auditCopyLine)
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "audit.copy", Every: sendAuditEvery, Run: b.copyAudit})
	b.Views.Routes = append(b.Views.Routes,
		route.New(route.Route{Right: auditors, Method: route.Get, Path: "/audit/copies", ID: "listAuditCopies",
			Summary: "The townships' boxes whose audit this box keeps, including those that are gone"}, b.listAuditCopies))
}

// countyBox returns the box that has the county's seat, if this box is a township's in a county.
func (b *Upkeep) countyBox() (origin envelope.Hash, owed bool) {
	p := b.Ledger.Policy.Load()
	if p.Members == nil || !b.Ledger.InCounty() || b.Ledger.IsTrial() || p.Members.County == b.Ledger.Organisation() {
		return origin, false
	}
	return p.Seat(p.Members.County).Origin, true
}

func (b *Upkeep) copyAudit(ctx context.Context) error {
	county, owed := b.countyBox()
	call, log := b.auditCopies.call.Load(), b.Ledger.Storage.Audit
	if !owed || call == nil {
		return nil
	}
	was, err := b.progress(keyAuditCopy, county.String())
	sent := was.Sent.head()
	if err != nil || sent == log.Head() && was.FailingSince == 0 && time.Since(b.auditCopies.asked) < askAgainAfter {
		return err
	}
	b.auditCopies.asked = time.Now()
	failed := (*call)(ctx, county, func(conn net.Conn) error { return sendAudit(countywide.LineOn(conn), log, &sent) })
	if ctx.Err() != nil {
		return nil
	}
	b.auditCopies.problem.Store(&failed)
	err = b.keepProgress(keyAuditCopy, was, sent, failed != nil)
	if errors.As(failed, new(*audit.DamageError)) {
		return errors.Join(failed, err)
	}
	if failed != nil { // A cut line is no fault of the job. Health says when it lasts.
		b.Ledger.Log.Debug("the audit has not reached the county yet", "err", failed)
	}
	return err
}

// sendAudit moves sent to the newest entry that the county is known to have, also if it fails later.
func sendAudit(line countywide.Line, log *audit.Log, sent *audit.Head) error {
	common, err := agreeOnEntry(line, log)
	if err != nil {
		return err
	}
	for *sent = common; ; {
		batch, err := log.After(sent.Seq, batchBytes)
		if err != nil {
			return err
		}
		var message fromTownship
		for _, s := range batch {
			message.Entries = append(message.Entries, s.Body)
		}
		if err := line.Send(message); err != nil || len(batch) == 0 {
			return err
		}
		if _, err := hearCounty(line); err != nil {
			return err
		}
		*sent = batch[len(batch)-1].Head
	}
}

// agreeOnEntry returns the newest entry of the log that the county has, or the zero head.
func agreeOnEntry(line countywide.Line, log *audit.Log) (audit.Head, error) {
	for {
		said, err := hearCounty(line)
		if err != nil || len(said.Has) == 0 {
			return audit.Head{}, err
		}
		for _, h := range said.Has {
			if has, err := log.Has(h.head()); err != nil {
				return audit.Head{}, err
			} else if has {
				return h.head(), line.Send(fromTownship{Common: &h})
			}
		}
		if err := line.Send(fromTownship{}); err != nil {
			return audit.Head{}, err
		}
	}
}

func hearCounty(line countywide.Line) (said fromCounty, err error) {
	if err := line.Receive(&said); err != nil {
		return said, fmt.Errorf("upkeep: the county did not answer: %w", err)
	}
	if said.Refused != "" {
		return said, copyRefusal(said.Refused)
	}
	return said, nil
}

func (b *Upkeep) auditCopyLine() []health.Check {
	county, owed := b.countyBox()
	if !owed {
		return nil
	}
	line := b.progressLine(keyAuditCopy, county.String(), copyPatience)
	var refusal copyRefusal
	if last := b.auditCopies.problem.Load(); last != nil && errors.As(*last, &refusal) {
		line.OK = false
		line.Add(copyRefusals[refusal])
	}
	return []health.Check{line}
}
