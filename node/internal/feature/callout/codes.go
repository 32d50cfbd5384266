package callout

import (
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// A reply code stands for one minute of the past day in which this box held the seat. A restored or replaced box therefore
// gives out none of the codes that it has forgotten, until the minutes come round after 41 days.

var bucketCodes = localdb.Cache("callout_codes")

const (
	codeDigits = 5
	firstCode  = 40000 // No code begins like the answers 1, 2 and 3, so they need no space between them.
	codeCount  = 60000
	codeStride = 37123 // shares no factor with codeCount, and keeps a mistyped code from being the next one
	codeLife   = 180 * day
)

// replyCode says what one code means for one telephone.
type replyCode struct {
	Code   int
	At     int64
	Key    string // of the delivery that carries it
	Record envelope.RecordID
	Unit   string // of a task
	Round  int64
}

func (c replyCode) ofTask() bool { return c.Unit != "" }

// takesCodes reports whether texts can carry a code, and replies come back.
func (g Gateway) takesCodes() bool { return g.Replies && g.sendsWholeText() }

func (b *Callouts) codesKey(tenant, phone string) []byte {
	return b.app.Node.Pseudonym(tenant + "/" + dialled(phone))
}

// codesOf returns the codes that a telephone was given, the oldest first.
func (b *Callouts) codesOf(tenant, phone string) (codes []replyCode, err error) {
	_, err = b.getLocal(bucketCodes, b.codesKey(tenant, phone), &codes)
	since := b.integrations.Now().Add(-codeLife).UnixMilli()
	return slices.DeleteFunc(codes, func(c replyCode) bool { return c.At < since }), err
}

// giveCode returns the code for a message, the same for each try. It is empty if none is free.
func (b *Callouts) giveCode(tenant, phone string, c replyCode) (messageText, error) {
	b.coding.Lock()
	defer b.coding.Unlock()
	codes, err := b.codesOf(tenant, phone)
	if err != nil {
		return messageText{}, err
	}
	taken := map[int]bool{}
	for _, given := range codes {
		if taken[given.Code] = true; given.Key == c.Key {
			return released.Number[released.Message](given.Code), nil
		}
	}
	since, err := b.seatedSince(tenant)
	c.At = b.integrations.Now().UnixMilli()
	if c.Code = freeCode(max(since, c.At-day.Milliseconds()), c.At, taken); c.Code == 0 || err != nil {
		return messageText{}, err
	}
	if err := b.putLocal(bucketCodes, b.codesKey(tenant, phone), append(codes, c), codeLife); err != nil {
		return messageText{}, err
	}
	return released.Number[released.Message](c.Code), nil
}

// freeCode returns the code of the latest minute that began after since and is not taken, or 0.
func freeCode(since, now int64, taken map[int]bool) int {
	for minute := now / time.Minute.Milliseconds(); minute > since/time.Minute.Milliseconds(); minute-- {
		if code := firstCode + int(minute*codeStride%codeCount); !taken[code] {
			return code
		}
	}
	return 0
}

// seatedSince returns from when on no other box, and no earlier incarnation of this one, has given out a tenant's codes.
func (b *Callouts) seatedSince(tenant string) (since int64, err error) {
	incarnation, _ := b.app.Node.LastWrite()
	if incarnation == 1 && !b.app.Node.InCounty() {
		return 0, nil
	}
	key := fmt.Appendf(nil, "since/%s/%d/%d", tenant, incarnation, b.app.Node.Policy().Seat(tenant).Term)
	if found, err := b.getLocal(bucketCodes, key, &since); found || err != nil {
		return since, err
	}
	since = b.integrations.Now().UnixMilli()
	return since, b.putLocal(bucketCodes, key, since, codeLife)
}

// wroteTo reports whether a text with one of the codes may have reached their telephone.
func (b *Callouts) wroteTo(tenant string, codes []replyCode) (bool, error) {
	for _, c := range slices.Backward(codes) {
		if d, err := b.delivery(tenant, c.Key); err != nil || d.N > 0 && d.State != muster.Refused {
			return err == nil, err
		}
	}
	return false, nil
}
