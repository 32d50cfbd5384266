package programs

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// MatterChanges is one page of the matters that changed.
type MatterChanges struct {
	Items  []Matter `json:"items" description:"Each as it stands now, the oldest change first. One may come again unchanged."`
	Cursor string   `json:"cursor" description:"Send it as after in the next request."`
	More   bool     `json:"more" description:"More may be ready at once."`
}

const (
	mostScanned = 5000 // changes that one request looks at without finding a matter
	pollEvery   = 200 * time.Millisecond
)

// position reads a cursor. One that another store gave, as before a restore, begins again with the oldest change.
func (b *Programs) position(cursor string) (store string, after uint64, err error) {
	generation, err := b.app.Records.Generation()
	store = integration.ID("cursor", generation).String()
	switch {
	case err != nil || cursor == "":
		return store, 0, err
	case cursor == "now":
		after, err = b.app.Records.Head()
		return store, after, err
	}
	of, number, _ := strings.Cut(cursor, ".")
	if after, err = strconv.ParseUint(number, 10, 63); err != nil {
		return "", 0, errs.Wrong("after", "invalid", "after 应是上次得到的 cursor，或 now", "after is the cursor of an earlier response, or now.")
	}
	if of != store {
		after = 0
	}
	return store, after, nil
}

func (b *Programs) follow(c integration.Call, _ route.None) (MatterChanges, error) {
	store, after, err := b.position(c.Query("after"))
	if err != nil {
		return MatterChanges{}, err
	}
	timeout := time.After(time.Duration(c.Whole("wait")) * time.Second)
	for waits := c.Whole("wait") > 0; ; {
		page, last, err := b.readerFor(c).changesAfter(after, int(cmp.Or(c.Whole("limit"), usualPage)))
		page.Cursor, after = store+"."+strconv.FormatUint(last, 10), last
		if err != nil || len(page.Items) > 0 || page.More || !waits {
			return page, err
		}
		select {
		case <-c.Context.Done():
			return page, nil
		case <-timeout:
			waits = false
		case <-time.After(pollEvery):
		}
		if c.System, err = b.integrations.Readmit(c, integration.ReadMatters); err != nil {
			return MatterChanges{}, err
		}
	}
}

// changesAfter returns a page without its cursor, and the number of the last change that it covers.
func (rd reader) changesAfter(after uint64, limit int) (page MatterChanges, last uint64, err error) {
	changes, err := rd.app.Records.Changes(after, mostScanned)
	if err != nil {
		return page, after, err
	}
	page.Items, page.More, last = []Matter{}, len(changes) == mostScanned, after
	for _, change := range changes {
		m, err := rd.read(change.Record)
		if err != nil {
			return page, after, err
		}
		if m != nil && len(page.Items) == limit {
			page.More = true
			break
		}
		if last = change.N; m != nil {
			page.Items = append(page.Items, *m)
		}
	}
	return page, last, rd.handOut(page.Items...)
}
