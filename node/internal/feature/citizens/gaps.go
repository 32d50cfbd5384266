package citizens

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// A message is missing if the portal deleted it and this box has nothing of it. Reports are compared with the box's matters,
// so they leave the list when the county brings them back. A box that works alone also notes the numbers that it skipped:
// its mark is restored together with its journal, and nothing comes back to it.

// Keys in box.json, each followed by the organisation's code.
const (
	extraWindow    = "window/"           // how far the portal's messages were read
	extraGaps      = "window_gaps/"      // ranges of numbers that were skipped, until a person has seen them
	extraDismissed = "window_gaps_seen/" // ranges of missing reports that a person has seen
)

// mark is how far the box has read a portal's chain.
type mark struct {
	position
	skipped ranges
}

// skipTo notes that the messages up to a number will never come.
func (m *mark) skipTo(seq uint64) {
	if m.seq != 0 && seq > m.seq { // A box that has read nothing cannot know which were its own.
		m.skipped, m.position = append(m.skipped, [2]uint64{m.seq + 1, seq}), position{seq: seq}
	}
}

// advance moves the mark to a message. A fresh message with a lower number comes from a portal that went back to an older disk.
func (b *Citizens) advance(c *chain, next position, fresh bool) error {
	m := b.lastOf(c)
	if b.isAlone() {
		m.skipTo(next.seq - 1)
	}
	if fresh || next.seq > m.seq {
		m.position = next
	}
	return b.remember(c, m)
}

func (b *Citizens) lastOf(c *chain) (m mark) {
	var key, head string
	n, _ := fmt.Sscanf(b.app.Node.Setting(extraWindow+c.tenant), "%s %d %s", &key, &m.seq, &head)
	raw, err := hex.DecodeString(head)
	if n < 3 || err != nil || len(raw) != len(m.head) || key != c.key {
		return mark{}
	}
	m.head = envelope.Hash(raw)
	return m
}

// remember stores a mark, and adds what it skipped to the stored list.
func (b *Citizens) remember(c *chain, m mark) error {
	if len(m.skipped) == 0 && m.position == b.lastOf(c).position {
		return nil
	}
	skipped := append(parseRanges(b.app.Node.Setting(extraGaps+c.tenant)), m.skipped...)
	read := fmt.Sprint(c.key, " ", m.seq, " ", hex.EncodeToString(m.head[:]))
	return b.app.Node.SaveSettings(map[string]string{extraWindow + c.tenant: read, extraGaps + c.tenant: skipped.String()})
}

func (b *Citizens) compareWithPortal(ctx context.Context, client *wire.Client, c *chain) error {
	released, err := client.Released(ctx)
	if err != nil {
		return err
	}
	return b.compare(c, released)
}

// compare notes which of the messages that the portal deleted are not here. released is nil for a file that lists none.
func (b *Citizens) compare(c *chain, released *wire.Released) error {
	if released == nil {
		return nil
	}
	missing := map[uint64]envelope.RecordID{}
	for _, report := range released.Reports {
		id, err := envelope.ParseRecordID(report.Matter)
		if err == nil {
			_, err = b.app.Records.Record(id)
		}
		if errors.Is(err, errs.ErrNotFound) {
			missing[report.Seq] = id
		} else if err != nil {
			return err
		}
	}
	c.mu.Lock()
	c.missing = missing
	c.mu.Unlock()
	if !b.isAlone() {
		return nil
	}
	read := b.lastOf(c)
	read.skipTo(released.UpTo)
	return b.remember(c, read)
}

// missingReports returns the reports that are still not here, and whether the portal has listed its reports.
func (b *Citizens) missingReports(tenant string) (missing ranges, compared bool, err error) {
	b.mu.Lock()
	c := b.chains[tenant]
	b.mu.Unlock()
	if c == nil {
		return nil, false, nil
	}
	c.mu.Lock()
	reports := maps.Clone(c.missing)
	c.mu.Unlock()
	dismissed := parseRanges(b.app.Node.Setting(extraDismissed + tenant))
	for seq, id := range reports {
		if dismissed.contain(seq) {
			continue
		}
		if _, err := b.app.Records.Record(id); errors.Is(err, errs.ErrNotFound) {
			missing = append(missing, [2]uint64{seq, seq})
		} else if err != nil {
			return nil, false, err
		}
	}
	return missing, reports != nil, nil
}

// gaps returns the numbers of the missing messages that nobody has seen yet, such as "2-3 7-7".
func (b *Citizens) gaps(tenant string) (string, error) {
	missing, compared, err := b.missingReports(tenant)
	if b.isAlone() || !compared {
		missing = append(missing, parseRanges(b.app.Node.Setting(extraGaps+tenant))...)
	}
	return missing.String(), err
}

func (b *Citizens) dismissGaps(tenant string) error {
	missing, _, err := b.missingReports(tenant)
	if err != nil {
		return err
	}
	dismissed := append(parseRanges(b.app.Node.Setting(extraDismissed+tenant)), missing...)
	return b.app.Node.SaveSettings(map[string]string{extraGaps + tenant: "", extraDismissed + tenant: dismissed.String()})
}

// ranges are numbers of messages, each from the first to the last.
type ranges [][2]uint64

// parseRanges reads stored ranges. One may be reversed, such as "4-3", after a portal went back to an older disk.
func parseRanges(text string) (out ranges) {
	for _, field := range strings.Fields(text) {
		var r [2]uint64
		if _, err := fmt.Sscanf(field, "%d-%d", &r[0], &r[1]); err == nil {
			out = append(out, [2]uint64{min(r[0], r[1]), max(r[0], r[1])})
		}
	}
	return out
}

func (rs ranges) contain(seq uint64) bool {
	return slices.ContainsFunc(rs, func(r [2]uint64) bool { return r[0] <= seq && seq <= r[1] })
}

// String sorts the ranges and joins those that overlap or touch.
func (rs ranges) String() string {
	var parts []string
	sorted := slices.SortedFunc(slices.Values(rs), func(a, b [2]uint64) int { return slices.Compare(a[:], b[:]) })
	for i := 0; i < len(sorted); {
		first, last := sorted[i][0], sorted[i][1]
		for i++; i < len(sorted) && sorted[i][0] <= last+1; i++ {
			last = max(last, sorted[i][1])
		}
		parts = append(parts, fmt.Sprintf("%d-%d", first, last))
	}
	return strings.Join(parts, " ")
}
