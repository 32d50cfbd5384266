package conversation_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/conversation"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func write(b *apptest.Box, who string, r *domain.Record, mentions ...string) conversation.PostedMessage {
	b.T.Helper()
	b.Time.Add(time.Second)
	message := conversation.NewMessage{Note: "具体哪一户？", Mentions: mentions}
	return apptest.Call[conversation.PostedMessage](b, who, "postMessage", "id="+r.ID.String(), message)
}

// mentioned counts the rows that mentions add to a person's inbox.
func mentioned(b *apptest.Box, who string) int {
	b.T.Helper()
	sources := b.Views.ViewHooks.Inbox
	source := sources[slices.IndexFunc(sources, func(s view.InboxSource) bool { return s.ID == "mentions" })]
	rows, err := source.Read(context.Background(), b.Views.For(b.People[who]))
	if err != nil {
		b.T.Fatal(err)
	}
	return len(rows)
}

func TestAMentionWaitsUntilItIsRead(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{2, 0} {
		spec := fixture.Township()
		spec.Level = level
		b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
		r := dispatch(b, register(b, nil))
		write(b, "station", r, fixture.Fengqiao)
		if mentioned(b, "duty") != 1 || mentioned(b, "leader") != 1 || mentioned(b, "station")+mentioned(b, "cadre") != 0 {
			t.Errorf("level %d: the desk and nobody else has the row", level)
		}
		open(b, "duty", r)
		b.Stop()
		b.Start()
		if mentioned(b, "duty") != 0 || mentioned(b, "leader") != 1 {
			t.Errorf("level %d: reading ends the reader's row only", level)
		}
		page := open(b, "station", r)
		if got := page.Timeline[len(page.Timeline)-1].Mentions; len(got) != 1 || !got[0].Read {
			t.Errorf("level %d: the writer sees %+v", level, got)
		}
		if write(b, "duty", r); mentioned(b, "leader") != 0 {
			t.Errorf("level %d: an answer ends the rows of the whole unit", level)
		}
		if after := b.MustRecord(r.ID); len(after.Copies) > 0 || after.Appended[0].Step != records.StepNote {
			t.Errorf("level %d: a mention is a note and gives no rights: %+v", level, after.Appended)
		}
	}
}

func TestAMentionReachesExactlyThoseWhoMayRead(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for name, r := range map[string]*domain.Record{
		"ordinary":   dispatch(b, register(b, nil)),
		"restricted": register(b, map[string]any{"restricted": "minor"}),
		"accusation": register(b, map[string]any{"restricted": "informer", "accused": []string{fixture.Village}}),
	} {
		offered := map[string]bool{}
		for _, m := range open(b, "duty", r).Mentionable {
			offered[m.ID] = true
		}
		for _, who := range []string{"leader", "station", "cadre", "grid", "mediator"} {
			page, err := b.View(b.People[who], r.ID)
			if !errors.Is(err, errs.ErrNotFound) {
				fixture.Must(t, err)
			}
			reads, id, before := err == nil && page.Sight != "summary", b.People[who].User.String(), mentioned(b, who)
			told := write(b, "duty", r, id)
			if offered[id] != reads || (len(told.Reached) == 1) != reads || (mentioned(b, who) > before) != reads {
				t.Errorf("%s, %s reads %v: offered %v, %+v", name, who, reads, offered[id], told)
			}
			timeline := open(b, "duty", r).Timeline
			if last := records.NoteText(timeline[len(timeline)-1]); strings.Contains(last, "没有提醒到测试"+who) == reads {
				t.Errorf("%s, %s: the message says %q", name, who, last)
			}
			_, err = b.Step(context.Background(), b.People["duty"], r.ID, "note", "",
				matter.Input{Note: "绕过", Inputs: map[string]any{"targets": []string{id}}})
			if errors.As(err, new(*errs.InputError)) == reads {
				t.Errorf("%s, %s, through the route of all steps: %v", name, who, err)
			}
		}
		if told := write(b, "duty", r, fixture.Village); offered[fixture.Village] || len(told.Reached) > 0 {
			t.Errorf("%s: the village is reached: %+v", name, told)
		}
		b.ExpectRefusal("unknown_code", "duty", "postMessage", "id="+r.ID.String(),
			conversation.NewMessage{Note: "x", Mentions: []string{"x"}})
	}
}

// TestStoredSampleOfReadings reads the rows that earlier releases kept in local.db.
func TestStoredSampleOfReadings(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, leader := register(b, nil), b.People["leader"].User.String()
	write(b, "duty", r, leader)
	key := domain.OpText(b.MustRecord(r.ID).Appended[0].Op) + "/" + leader + "/" + leader
	for key, value := range map[string]string{
		"mentions_read\x00" + fixture.Fengqiao + "\x00" + key: "1",
		"sightings\x00" + fixture.Fengqiao + "\x0020260302/x": `{"at":1772413200000,"user":"` + leader + `","record":"x","newest":7}`,
	} {
		if err := b.Ledger.Local.Put("facts", []byte(key), []byte(value), time.Time{}); err != nil {
			t.Fatal(err)
		}
	}
	b.Advance(time.Minute) // The migrations run.
	openings, err := b.Views.Openings(t.Context(), 1772413200000, 1772413200001)
	if mentioned(b, "leader") != 0 || err != nil || len(openings["x"]) != 1 || openings["x"][0].Newest != 7 {
		t.Errorf("%+v, %v", openings, err)
	}
}
