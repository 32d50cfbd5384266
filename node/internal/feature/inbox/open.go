package inbox

import (
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// watchedIndex lists a tenant's open matters that may concern the desk while another unit holds them:
// urgent ones, and those with a request for more time or a pause.
func watchedIndex(tenant string) []byte { return records.KeyOf("inbox", "watched", tenant) }

// meetingIndex lists a tenant's open matters by the time of their arranged meeting.
func meetingIndex(tenant string) []byte { return records.KeyOf("inbox", "meeting", tenant) }

func indexed(r *domain.Record) bool { return watched(r) || meetingOf(r) != 0 }

func watched(r *domain.Record) bool {
	return pressing(r) || len(r.Asked) > 0 || r.Definition.ID == records.KindIncident
}

func pressing(r *domain.Record) bool {
	return records.IsEmergency(r) || r.Text(records.FieldUrgency) == "urgent"
}

func index(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if !d.Open || !policy.IsMatter(d.Def) {
		return
	}
	if watched(d.R) {
		d.Key(watchedIndex(d.R.Custodian), d.R.ChangedAt)
	}
	if at := meetingOf(d.R); at != 0 {
		d.Key(meetingIndex(d.R.Custodian), at)
	}
}

// meetingOf returns the time that was arranged last, or 0.
func meetingOf(r *domain.Record) int64 {
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if at, ok := e.Inputs["meet_at"].(int64); ok {
			return at
		}
	}
	return 0
}

// InboxMeeting is a meeting about a matter that the reader may open.
type InboxMeeting struct {
	At         int64  `json:"at"` // Unix ms
	Record     string `json:"record"`
	Title      string `json:"title"`
	Restricted bool   `json:"restricted,omitempty"`
}

// meetings returns those of today.
func (b *service) meetings(v *view.Viewer) ([]InboxMeeting, error) {
	out := []InboxMeeting{}
	year, month, date := time.UnixMilli(v.Now).In(records.Local).Date()
	from := time.Date(year, month, date, 0, 0, 0, 0, records.Local)
	tenant := v.Policy.TenantOfCaller(v.Caller)
	err := b.app.Records.Each(meetingIndex(tenant), from.UnixMilli(), from.AddDate(0, 0, 1).UnixMilli(), func(r *domain.Record) error {
		f, err := b.visible(v, r.ID)
		if errors.Is(err, errs.ErrNotFound) {
			return nil
		}
		if err != nil {
			return err
		}
		row, err := v.Row(f)
		if row.Title == "" {
			row.Title = row.Heading
		}
		if err == nil {
			out = append(out, InboxMeeting{At: meetingOf(r), Record: row.ID, Title: row.Title, Restricted: row.Restricted})
		}
		return err
	})
	return out, err
}
