package upkeep

import (
	"encoding/json"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// sendAuditEvery bounds what a box that is lost takes with it, while its lines work.
const sendAuditEvery = 10 * time.Second

// wireHead is an audit.Head in JSON.
type wireHead struct {
	Seq  uint64 `json:"seq"`
	Hash []byte `json:"hash"`
}

func toWire(h audit.Head) wireHead { return wireHead{h.Seq, h.Hash[:]} }

func (w wireHead) head() (h audit.Head) {
	h.Seq = w.Seq
	copy(h.Hash[:], w.Hash)
	return h
}

// auditProgress is how far a receiver has the audit log. It is kept in local.db.
type auditProgress struct {
	Receiver     string   `json:"receiver,omitempty"`
	Sent         wireHead `json:"sent"`
	FailingSince int64    `json:"failing_since,omitempty"`
}

// progress returns what is stored under a key. Another receiver has nothing yet.
func (b *Upkeep) progress(key, receiver string) (p auditProgress, err error) {
	raw, found, err := b.Ledger.KV.Get(records.BucketBox, []byte(key))
	if found && err == nil {
		err = json.Unmarshal(raw, &p)
	}
	if p.Receiver != receiver {
		p = auditProgress{Receiver: receiver}
	}
	return p, err
}

// keepProgress stores how an attempt ended, if that changes anything.
func (b *Upkeep) keepProgress(key string, was auditProgress, sent audit.Head, failed bool) error {
	next := auditProgress{Receiver: was.Receiver, Sent: toWire(sent)}
	if failed {
		if next.FailingSince = was.FailingSince; next.FailingSince == 0 {
			next.FailingSince, _ = b.Ledger.Clock.Now()
		}
	}
	if sent == was.Sent.head() && next.FailingSince == was.FailingSince {
		return nil
	}
	raw, err := json.Marshal(next)
	if err != nil {
		return err
	}
	return b.Ledger.KV.Put(records.BucketBox, []byte(key), raw, time.Time{})
}

// progressLine fails once sending has failed for longer than patience. It names no address, because anybody may read it.
func (b *Upkeep) progressLine(key, receiver string, patience time.Duration) health.Check {
	line := health.Check{Name: key}
	p, err := b.progress(key, receiver)
	if err != nil {
		line.Text = health.Say("发送进度读不出来，请联系技术员", "How far it was sent cannot be read. Call the technician.")
		return line
	}
	newest := b.Ledger.Storage.Audit.Head().Seq
	waiting := newest - min(p.Sent.Seq, newest)
	now, _ := b.Ledger.Clock.Now()
	line.OK = p.FailingSince == 0 || now-p.FailingSince < patience.Milliseconds()
	switch {
	case p.FailingSince != 0:
		line.Text = health.Say("自 %s 起送不出去，%d 条待送", "sending has failed since %s, and %d entries wait",
			records.ClockTime(p.FailingSince), waiting)
	case waiting > 0:
		line.Text = health.Say("已送出 %d 条，%d 条待送", "%d entries were sent, and %d wait", p.Sent.Seq, waiting)
	default:
		line.Text = health.Say("%d 条已全部送出", "all %d entries were sent", newest)
	}
	return line
}
