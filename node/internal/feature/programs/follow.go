package programs

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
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

// position is how far a program has read: all changes up to one, and some of the matters that the next change concerns.
type position struct {
	after  uint64
	listed int
	began  uint64 // the newest change when the program last began with the oldest
}

// cursor writes a position in the store of a name.
func (at position) cursor(store string) string {
	if at.began > at.after {
		return fmt.Sprintf("%s.%d.%d.%d", store, at.after, at.listed, at.began)
	}
	if at.listed == 0 {
		return fmt.Sprintf("%s.%d", store, at.after)
	}
	return fmt.Sprintf("%s.%d.%d", store, at.after, at.listed)
}

var cursorForm = regexp.MustCompile(`^([^.]*)\.(\d{1,18})(?:\.(\d{1,6})(?:\.(\d{1,18}))?)?$`)

// positionOf reads a cursor. One that another store gave, as before a restore, begins again with the oldest change.
func (b *Programs) positionOf(cursor string) (store string, at position, err error) {
	generation, err := b.app.Records.Generation()
	store = integration.ID("cursor", generation).String()
	switch parts := cursorForm.FindStringSubmatch(cursor); {
	case err != nil:
	case cursor == "now":
		at.after, err = b.app.Records.Head()
	case cursor == "" || parts != nil && parts[1] != store:
		at.began, err = b.app.Records.Head()
	case parts == nil:
		err = errs.Wrong("after", "invalid", "after 应是上次得到的 cursor，或 now", "after is the cursor of an earlier response, or now.")
	default:
		at.after, _ = strconv.ParseUint(parts[2], 10, 64) // The pattern admits only digits.
		at.listed, _ = strconv.Atoi(cmp.Or(parts[3], "0"))
		at.began, _ = strconv.ParseUint(cmp.Or(parts[4], "0"), 10, 64)
	}
	return store, at, err
}

func (b *Programs) follow(c integration.Call, _ route.None) (MatterChanges, error) {
	store, at, err := b.positionOf(c.Query("after"))
	if err != nil {
		return MatterChanges{}, err
	}
	timeout := time.After(time.Duration(c.Whole("wait")) * time.Second)
	for waits := c.Whole("wait") > 0; ; {
		page, last, err := b.readerFor(c).changesAfter(at, int(cmp.Or(c.Whole("limit"), usualPage)))
		page.Cursor, at = last.cursor(store), last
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

// changesAfter returns a page without its cursor, and the position after it.
func (rd reader) changesAfter(at position, limit int) (page MatterChanges, last position, err error) {
	changes, err := rd.app.Records.Changes(at.after, mostScanned)
	if err != nil {
		return page, at, err
	}
	page.Items, page.More, last = []Matter{}, len(changes) == mostScanned, at
	seen := map[envelope.RecordID]bool{}
	for _, change := range changes {
		r, err := rd.integrations.Find(change.Record)
		if err != nil {
			return page, at, err
		}
		if change.N > at.began && isRenamedOffice(r) { // Any matter may name it, so all come again.
			head, err := rd.app.Records.Head()
			page.More = true
			return page, position{began: head}, errors.Join(err, rd.handOut(page.Items...))
		}
		ids, err := rd.concerned(r)
		if err != nil {
			return page, at, err
		}
		if change.N != last.after+1 { // A change that was listed in part has been replaced by a later one.
			last = position{after: change.N - 1, began: at.began}
		}
		for ; last.listed < len(ids); last.listed++ {
			if seen[ids[last.listed]] {
				continue
			}
			seen[ids[last.listed]] = true
			m, err := rd.read(ids[last.listed])
			switch {
			case err != nil:
				return page, at, err
			case m != nil && len(page.Items) == limit:
				page.More = true
				return page, last, rd.handOut(page.Items...)
			case m != nil:
				page.Items = append(page.Items, *m)
			}
		}
		last = position{after: change.N, began: at.began}
	}
	return page, last, rd.handOut(page.Items...)
}

// concerned returns the matters that may read differently after a record has changed: itself, and the others of its complaint,
// which share its result and its restriction.
func (rd reader) concerned(r *domain.Record) ([]envelope.RecordID, error) {
	if r == nil {
		return nil, nil
	}
	relatives, err := rd.app.Records.Relatives(r)
	ids := []envelope.RecordID{r.ID}
	for _, relative := range relatives {
		ids = append(ids, relative.ID)
	}
	return ids, err
}

func isRenamedOffice(r *domain.Record) bool {
	renames := func(e domain.Entry) bool { return e.Effect == domain.Amend && slices.Contains(e.Changed, "name") }
	return r != nil && r.Definition.ID == records.KindOrganisation && slices.ContainsFunc(r.Steps, renames)
}
