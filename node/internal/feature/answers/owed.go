package answers

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// The matters on which an answer is owed are listed in local.db, because they may be closed, and so in no queue.

var bucket = localdb.Cache("owed_answers")

const rescanned = 366 * 24 * time.Hour

// owing returns the situation of a matter that belongs in the inbox, or nil. What an earlier release ended does not.
func (s *service) owing(id envelope.RecordID) (*situation, error) {
	r, def, err := s.reader.Find(id)
	if r == nil || !s.app.Node.HoldsSeat(r.Custodian) {
		return nil, err
	}
	m, err := s.situationOf(def, r)
	if m == nil || err != nil || !m.owed() || !m.isRecent() {
		return nil, err
	}
	return m, nil
}

// isRecent reports whether this release took part in what is owed.
func (m *situation) isRecent() bool {
	return slices.ContainsFunc(m.related, hasMarks) || m.told.Ending != nil && marks.AnswerOf(*m.told.Ending).State != ""
}

func hasMarks(r *domain.Record) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return marks.AnswerOf(e).State != "" })
}

func (s *service) track(_ context.Context, r *domain.Record) error {
	ids, err := s.reader.Dependents(r)
	for _, id := range append(ids, r.ID) {
		err = errors.Join(err, s.list(id))
	}
	return err
}

func (s *service) list(id envelope.RecordID) error {
	m, err := s.owing(id)
	if err != nil {
		return err
	}
	switch _, listed, err := s.app.KV.Get(bucket, id[:]); {
	case err != nil || listed == (m != nil):
		return err
	case listed:
		return s.app.KV.Delete(bucket, id[:])
	}
	return s.app.KV.Put(bucket, id[:], []byte{1}, time.Time{})
}

func (s *service) rescan(ctx context.Context, visit func(envelope.RecordID) error) error {
	now, _ := s.app.Node.Now()
	oldest := math.MaxInt64 - (now - rescanned.Milliseconds()) // The index has the newest change first.
	marked := func(r *domain.Record) error {
		if hasMarks(r) {
			return visit(r.ID)
		}
		return ctx.Err()
	}
	err := s.app.Records.Refresh()
	for _, tenant := range s.app.Intake.Seats() {
		for _, kind := range kinds {
			err = errors.Join(err, s.app.Records.Each(records.KeyOf("c", tenant, kind), 0, oldest, marked))
		}
	}
	return err
}

func (s *service) inboxRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	listed, err := s.app.KV.Scan(bucket, nil, math.MaxInt)
	for _, kept := range listed {
		m, failed := s.owing(envelope.RecordID(kept.Key))
		if err = errors.Join(err, failed); m == nil || !m.maySend(v.Policy, v.Caller) || m.verifies(v) || m.leavesToDesk(v) {
			continue
		}
		rows = append(rows, view.InboxRow{Key: "answer/" + m.r.ID.String(), Group: view.GroupVerify,
			Matter:   new(v.See(m.def, m.r)),
			Progress: v.Say("答复还没发出", "The answer has not left"), Action: view.InboxAction{Title: m.sendTitle(v), Step: stepSend}})
	}
	return rows, err
}

// leavesToDesk reports whether the viewer is only a leader, whose inbox takes no routine work.
func (m *situation) leavesToDesk(v *view.Viewer) bool {
	return !m.restricted && !slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return g.Role != domain.RoleLeader })
}
