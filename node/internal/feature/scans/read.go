package scans

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

// pagesInTurn counts pages that need OCR. A kill loses at most these, and a new file waits for at most these.
const pagesInTurn = 8

// readAll gives one file or waiting dossier after the other a turn. One that fails keeps no other waiting.
// A full disk is reported by its own health check.
func (s *scans) readAll(ctx context.Context) error {
	failed := s.dossiers.settle(ctx)
	var ofDossier error
	for ctx.Err() == nil && s.app.Node.CheckSpace(view.MaxAttached) == nil {
		failed = cmp.Or(failed, s.app.Files.EachToRead(s.noticeID))
		rows, err := s.queue.next(false, s.app.Node.JobTime(), 1)
		if err != nil {
			return err
		}
		if ofDossier == nil && (len(rows) == 0 || rows[0].Backlog && rows[0].Effort != onlyText) {
			var found bool
			if found, ofDossier = s.dossiers.readNext(ctx); found {
				continue
			}
		}
		if len(rows) == 0 {
			break
		}
		s.app.Node.Yield(ctx)
		if err = s.readTurn(ctx, rows[0]); err == nil || ctx.Err() != nil {
			continue
		}
		if !ledger.Unreadable(err) { // Otherwise only this matter's key is still on the way.
			failed = cmp.Or(failed, err)
		}
		if err := s.queue.putOff(rows[0].file, s.app.Node.JobTime()); err != nil {
			return err
		}
	}
	return errors.Join(failed, ofDossier)
}

// readTurn reads the next pages of a file. Before the first, it asks the boxes that may have read it.
func (s *scans) readTurn(ctx context.Context, row scanRow) error {
	r, f, err := s.scanOf(row)
	if r == nil {
		return err
	}
	reading, err := s.app.Files.Reading(r, f)
	var former scan.Reading
	switch {
	case err != nil:
		return err
	case reading.Done() && reading.Summary("").Outdated():
		former = reading
		if reading, err = s.app.Files.Unfinished(r, f); err != nil {
			return err
		}
	case reading.Done(), len(reading.Pages) == 0 && s.fetchReading(ctx, r, f, askWithin):
		return s.noteReading(r, f)
	}
	reading, pages := reuse(former, reading, f.Media)
	if row.Effort != needsOCR {
		pages = 1 // The first picture sends the file behind those that are only text.
	}
	if reading, err = s.readOn(ctx, r, f, reading, pages); err != nil {
		return err
	}
	if reading.Done() {
		text, err := s.app.Files.FormerText(r, f)
		if err != nil {
			return err
		}
		keepWords(former, reading, text)
	}
	if err := s.app.Files.SaveReading(r, f, reading); err != nil {
		return err
	}
	if !reading.Done() && slices.ContainsFunc(reading.Pages, recognised) {
		if _, err := s.queue.change(f.Hash, func(row *scanRow) { row.Effort = needsOCR }); err != nil {
			return err
		}
	}
	return s.noteReading(r, f)
}

func (s *scans) readOn(ctx context.Context, r *domain.Record, f domain.File, reading scan.Reading, pages int) (scan.Reading, error) {
	if reading.Done() {
		return reading, nil
	}
	plain, err := s.app.Files.Open(s.app.Node.Policy(), r, f)
	if err != nil {
		return reading, err
	}
	content, err := files.Content(plain, f)
	if err != nil {
		return reading, err
	}
	return scan.Continue(ctx, f.Media, content, reading, pages)
}

// noteReading has the index look at what is stored of a file, and notes how far that is.
func (s *scans) noteReading(r *domain.Record, f domain.File) error {
	summary, err := s.app.Files.Summary(r, f)
	if err != nil {
		return err
	}
	state, text := summary.State(), 0
	done := state != scan.StateWaiting && !summary.Outdated()
	for _, page := range summary.Texts {
		text += len(page)
	}
	if text > 0 || len(summary.Files) > 0 {
		if done && state == scan.StateRead {
			err = s.app.Files.DropFormerText(f)
		}
		if err := errors.Join(err, s.app.Files.TextChanged(r.ID)); err != nil {
			return err
		}
	}
	trouble := done && state != scan.StateRead
	if trouble {
		s.app.Log.Info("a file could not be read in full", "record", r.ID, "file", hex.EncodeToString(f.Hash[:]))
	}
	_, err = s.queue.change(f.Hash, func(row *scanRow) {
		row.Pages, row.Text, row.Done, row.Trouble = len(summary.Texts), text, done, trouble
		row.Version, row.NoOCR = summary.Version, !ocr.Available()
	})
	return errors.Join(err, s.noticeID(r.ID))
}
