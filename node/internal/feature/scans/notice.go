package scans

import (
	"errors"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	backlogAge = 24 * time.Hour
	mediaPDF   = "application/pdf"
)

func (s *scans) noticeID(id envelope.RecordID) error {
	r, err := s.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return s.notice(r)
}

// notice makes the queue agree with a record. A file that is not here is noticed when it comes.
func (s *scans) notice(r *domain.Record) error {
	if len(r.Files) == 0 {
		return nil
	}
	wanted, err := s.app.Files.Searched(r)
	if err != nil {
		return err
	}
	now, _ := s.app.Node.Now()
	text := 0
	for _, f := range records.FilesAsAttached(r) {
		changed, err := s.queue.change(f.Hash, func(row *scanRow) {
			if !wanted || !s.app.Files.Has(f) {
				if row.Record == r.ID.String() {
					*row = scanRow{}
				}
				return
			}
			if row.Record == "" || row.Done && !s.app.Files.IsRead(f.Hash) {
				*row = newScanRow(r, f, now)
			}
			row.Foreign = s.leftToOwner(r, f, *row)
			row.Cut = row.Text > 0 && text > view.MaxAttached
			text += row.Text
		})
		if err != nil {
			return err
		}
		if changed {
			ledger.Signal(s.app.Files.ToRead())
			ledger.Signal(s.fetch)
		}
	}
	return nil
}

func newScanRow(r *domain.Record, f domain.File, now int64) scanRow {
	row := scanRow{Record: r.ID.String()}
	switch {
	case strings.HasPrefix(f.Media, "image/"):
		row.Effort = needsOCR
	case f.Media == mediaPDF:
		row.Effort = mayNeedOCR
	}
	for _, e := range r.Appended {
		if e.Op == f.Op {
			row.Attached, row.Backlog = e.At, records.ImportOf(&e) != ""
		}
	}
	row.Backlog = row.Backlog || now-row.Attached > backlogAge.Milliseconds()
	return row
}

// scanOf finds the scan of a row. It returns no record if the row no longer fits, and then corrects the queue.
func (s *scans) scanOf(row scanRow) (*domain.Record, domain.File, error) {
	id, err := envelope.ParseRecordID(row.Record)
	if err != nil {
		return nil, domain.File{}, err
	}
	r, f, err := s.app.Files.Find(id, row.file)
	wanted := err == nil && files.HoldsFile(r, row.file) && s.app.Files.Has(f)
	if wanted {
		wanted, err = s.app.Files.Searched(r)
	}
	switch {
	case err != nil && !errors.Is(err, errs.ErrNotFound):
		return nil, f, err
	case !wanted:
		_, err = s.queue.change(row.file, func(row *scanRow) { *row = scanRow{} })
		return nil, f, err
	case row.Foreign != s.leftToOwner(r, f, row): // The seat has moved, or a reading has come.
		return nil, f, s.notice(r)
	}
	return r, f, nil
}
