package view

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// An inquiry asks who knew what. Whoever opens an emergency or a response that
// runs has an entry in the audit, with the newest change that they had before
// them; one for each picture that they saw.

const (
	bucketOpened = "opened"
	openedLife   = 30 * 24 * time.Hour // longer than a matter is looked at without a change

	actionOpened = "open_matter"
	detailNewest = "newest"
)

// Opening is a matter on somebody's screen.
type Opening struct {
	At     int64
	User   envelope.RecordID
	Newest int64 // when the newest change that they saw was written
}

func newestChange(r *domain.Record) (at int64) {
	for _, e := range records.AllEntries(r) {
		at = max(at, e.At)
	}
	return at
}

func (v *Viewer) noteOpened(f lookup.Found) error {
	if v.Caller.Away || v.Caller.User.IsZero() || f.Sight < domain.SightText || !records.Runs(f.Def, f.Record) {
		return nil
	}
	key, newest := slices.Concat(v.Caller.User[:], f.Record.ID[:]), []byte(lookup.Version(f.Record))
	if seen, _, err := v.Box.Local.Get(bucketOpened, key); err != nil || slices.Equal(seen, newest) {
		return err
	}
	err := v.Box.NoteFor(v.Caller.User, audit.Entry{Action: actionOpened, ObjectKind: f.Def.ID, Object: f.Record.ID.String(), Result: "ok",
		Details: map[string]string{detailNewest: records.Itoa(newestChange(f.Record))}})
	if err == nil {
		err = diskspace.AsFull(v.Box.Local.Put(bucketOpened, key, newest, time.Now().Add(openedLife)))
	}
	if errors.Is(err, errs.ErrFull) {
		return nil // a full disk is read all the same
	}
	return err
}

// Openings lists by matter who had it open between two times, the earliest first.
func (b *Views) Openings(from, to int64) (map[string][]Opening, error) {
	log, err := b.Storage.Audit.Read(audit.Filter{Action: actionOpened, From: from, To: to, Soon: true})
	out := map[string][]Opening{}
	for _, e := range slices.Backward(log) {
		user, uerr := envelope.ParseRecordID(e.Actor)
		newest, nerr := strconv.ParseInt(e.Details[detailNewest], 10, 64)
		if err = errors.Join(err, uerr, nerr); err != nil {
			return nil, err
		}
		out[e.Object] = append(out[e.Object], Opening{At: e.At, User: user, Newest: newest})
	}
	return out, err
}
