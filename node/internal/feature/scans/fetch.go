package scans

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
)

const (
	fetchesInTurn = 20
	fetchEvery    = 5 * time.Second
	fetchWithin   = 2 * time.Minute
	askWithin     = 15 * time.Second // for a box that could as well read the file itself
)

// leftToOwner reports whether a file waits for another box. That holds only for OCR.
// An outdated reading that has come is completed here.
func (s *scans) leftToOwner(r *domain.Record, f domain.File, row scanRow) bool {
	return row.Effort == needsOCR && !s.app.Node.HoldsSeat(r.Custodian) && !s.app.Files.IsRead(f.Hash)
}

// fetchScans asks for the text of scans that other boxes read. It goes on at once while that brings something.
func (s *scans) fetchScans(ctx context.Context) error {
	rows, err := s.queue.next(true, s.app.Node.JobTime(), fetchesInTurn)
	for _, row := range rows {
		r, f, failed := s.scanOf(row)
		switch {
		case ctx.Err() != nil:
			return nil
		case r == nil && failed == nil:
		case r != nil && (s.app.Files.IsRead(f.Hash) || s.fetchReading(ctx, r, f, fetchWithin)):
			if failed = s.noteReading(r, f); failed == nil {
				ledger.Signal(s.fetch)
			}
		default:
			err = errors.Join(err, s.queue.putOff(row.file, s.app.Node.JobTime()))
		}
		err = errors.Join(err, failed)
	}
	return err
}

// fetchReading reports whether one of the boxes that keep a scan gave its text. A box that
// does not answer is left alone for a minute.
func (s *scans) fetchReading(ctx context.Context, r *domain.Record, f domain.File, within time.Duration) bool {
	others := slices.DeleteFunc(s.app.Files.Holders(r, f), func(box envelope.Hash) bool {
		until, silent := s.silent.Load(box)
		return box == s.app.Node.Origin() || silent && s.app.Node.JobTime().Before(until.(time.Time))
	})
	for _, box := range others {
		limited, cancel := context.WithTimeout(ctx, within)
		err := s.app.Files.FetchReading(limited, box, r, f)
		cancel()
		switch {
		case err == nil:
			return true
		case errors.Is(err, envelope.ErrNoAttachment) || ledger.Unreadable(err):
		case errors.Is(err, envelope.ErrOtherBytes):
			s.app.Log.Warn("another box's text of a scan is damaged", "box", box, "file", hex.EncodeToString(f.Hash[:]))
		default:
			s.app.Log.Debug("the text of a scan did not come", "box", box, "err", err)
			s.silent.Store(box, s.app.Node.JobTime().Add(time.Minute))
		}
	}
	return false
}
