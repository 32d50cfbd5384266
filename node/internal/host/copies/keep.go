// Package copies sends a township's newest archive to the county's box, and keeps it there.
package copies

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

const (
	// copiesDir has the newest archive of each township's box, under its own name. No archive of the county takes it along.
	copiesDir = "township-backups"
	// copyReserve is the free space that copies leave to the county's own work.
	copyReserve = 4 << 30
	partialCopy = ".partial"
)

var copyName = regexp.MustCompile(`^fengqiao-(\d+)-(\d{8}T\d{6}Z)\.fqb$`)

// Keeper sends and keeps copies. It implements upkeep.Copier.
type Keeper struct {
	box      *assembly.Box
	county   *membership.County
	dir      string
	arriving sync.Map // origins of the boxes that are sending one
}

// New returns the keeper of the box in dir, and lets other members send to it.
func New(box *assembly.Box, county *membership.County, dir string) *Keeper {
	k := &Keeper{box: box, county: county, dir: filepath.Join(dir, copiesDir)}
	county.Handle(serviceCopies, k.serve)
	return k
}

// madeAt reads from an archive's name when it was made, and is zero for any other name.
func madeAt(name string) (organisation string, made time.Time) {
	parts := copyName.FindStringSubmatch(name)
	if parts == nil {
		return "", made
	}
	made, _ = time.Parse("20060102T150405Z", parts[2])
	return parts[1], made
}

// serve takes a copy from another member, if this box has the county's seat.
func (k *Keeper) serve(_ context.Context, from envelope.Hash, conn net.Conn) {
	m := k.county.Member()
	if m == nil || !m.Order().Governs(k.box.Ledger.OriginHash()) {
		return
	}
	if _, busy := k.arriving.LoadOrStore(from, true); busy {
		return // The township tries again.
	}
	defer k.arriving.Delete(from)
	member, _ := m.Order().Member(from)
	if err := k.take(from, member.Box.Organisation, conn); err != nil {
		k.box.Ledger.Log.Info("a township's archive did not arrive whole", "organisation", member.Box.Organisation, "err", err)
	}
}

func (k *Keeper) take(from envelope.Hash, organisation string, conn net.Conn) (err error) {
	in, answer := bufio.NewReader(patient{conn}), json.NewEncoder(patient{conn}).Encode
	var offer copyOffer
	if err := readJSONLine(in, &offer); err != nil {
		return err
	}
	now, _ := k.box.Ledger.Clock.Now()
	of, made := madeAt(offer.Name)
	if of != organisation || made.IsZero() || offer.Size <= 0 {
		return answer(copyAnswer{Refused: refusedInvalid})
	}
	if time.UnixMilli(now).Sub(made) > custody.ArchiveLife {
		return answer(copyAnswer{Refused: refusedOld})
	}
	path := filepath.Join(k.dir, offer.Name)
	if info, err := os.Stat(path); err == nil && info.Size() == offer.Size {
		return answer(copyAnswer{Whole: true})
	}
	own := words.Origin(from) + "-"
	partial := own + offer.Name + partialCopy
	err = errors.Join(disk.MkdirAll(k.dir), k.remove(func(name string) bool { return strings.HasPrefix(name, own) && name != partial }))
	if err != nil {
		return err
	}
	partial = filepath.Join(k.dir, partial)
	part, err := disk.OpenPartial(partial, offer.Size)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, part.Close()) }()
	switch err := k.receive(part, in, answer); {
	case errors.Is(err, errNoRoom):
		return errors.Join(part.Discard(), answer(copyAnswer{Refused: refusedFull}))
	case errors.Is(err, disk.ErrMismatch):
		return answer(copyAnswer{Refused: refusedInvalid})
	case err != nil:
		return err
	}
	h, err := backup.ReadHeader(partial)
	if err != nil || h.Box != from.String() || backup.Name(h) != offer.Name {
		return errors.Join(err, part.Discard(), answer(copyAnswer{Refused: refusedInvalid}))
	}
	if err := part.Commit(path); err != nil {
		return err
	}
	err = k.remove(func(name string) bool { // The older one goes only now that this one is durable.
		older, err := backup.ReadHeader(filepath.Join(k.dir, name))
		return err == nil && older.Box == h.Box && name != offer.Name
	})
	return errors.Join(err, answer(copyAnswer{Whole: true}))
}

var errNoRoom = errors.New("copies: the copy would take the county's reserve")

// receive completes a partial file and verifies it.
func (k *Keeper) receive(part *disk.Partial, in io.Reader, answer func(any) error) error {
	for first := true; first || part.Missing() > 0; first = false {
		free, _, err := k.box.Ledger.Disk() // Other townships send at the same time.
		if err != nil {
			return err
		}
		if int64(free)-copyReserve < part.Missing() {
			return errNoRoom
		}
		if first {
			if err := answer(copyAnswer{Have: part.Offset()}); err != nil {
				return err
			}
		}
		if err := part.Append(part.Offset(), in, min(part.Missing(), 8<<20)); err != nil {
			return err
		}
	}
	sum := make([]byte, sha256.Size)
	if _, err := io.ReadFull(in, sum); err != nil {
		return err
	}
	return part.Verify(sum)
}

// remove deletes the files whose names are picked.
func (k *Keeper) remove(picked func(name string) bool) error {
	entries, err := os.ReadDir(k.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if picked(e.Name()) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(k.dir, e.Name())), disk.SyncDir(k.dir))
		}
	}
	return err
}

// ExpireCopies implements upkeep.Copier. An archive from a clock that was ahead expires by the day on which it came.
func (k *Keeper) ExpireCopies(before time.Time) error {
	return k.remove(func(name string) bool {
		_, made := madeAt(strings.TrimSuffix(name[max(strings.Index(name, "fengqiao-"), 0):], partialCopy))
		info, err := os.Stat(filepath.Join(k.dir, name))
		return !made.IsZero() && (made.Before(before) || err == nil && info.ModTime().Before(before))
	})
}

// Copies implements upkeep.Copier.
func (k *Keeper) Copies() (all []api.StoredBackup, err error) {
	entries, err := os.ReadDir(k.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		organisation, made := madeAt(e.Name())
		if info, gone := e.Info(); gone == nil && !made.IsZero() { // A newer one may have replaced it meanwhile.
			all = append(all, api.StoredBackup{ID: e.Name(), Organisation: organisation, CreatedAt: made.UnixMilli(), Size: info.Size()})
		}
	}
	return all, err
}

// OpenCopy implements upkeep.Copier.
func (k *Keeper) OpenCopy(id string) (io.ReadCloser, error) { return os.OpenInRoot(k.dir, id) }
