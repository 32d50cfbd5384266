package conversation_test

import (
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/conversation"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const strayWords = "孙有财的身份证"

// newest returns the last entry that was appended to a record.
func newest(b *apptest.Box, r *domain.Record) string {
	entries := records.AppendedInOrder(b.MustRecord(r.ID))
	return domain.OpText(entries[len(entries)-1].Op)
}

func attachStray(b *apptest.Box, who string, r *domain.Record) (op string) {
	b.T.Helper()
	b.Time.Add(time.Second)
	_, err := b.Attach(b.T.Context(), b.People[who], r.ID, files.Upload{Name: strayWords + ".txt", Body: strings.NewReader(strayWords)})
	fixture.Must(b.T, err)
	return newest(b, r)
}

func withdraw(b *apptest.Box, who string, r *domain.Record, entries ...string) error {
	b.Time.Add(time.Second)
	in := matter.Input{Inputs: map[string]any{"entries": entries}, Note: "发错了事项"}
	_, err := b.Matters.Step(b.T.Context(), b.People[who], r.ID, domain.StepWithdrawEntry, "", in)
	return err
}

func showsStray(b *apptest.Box, who string, r *domain.Record) bool {
	b.T.Helper()
	page, err := json.Marshal(open(b, who, r))
	fixture.Must(b.T, err)
	return strings.Contains(string(page), strayWords)
}

func TestAuthorsAndLeadersWithdraw(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := dispatch(b, register(b, map[string]any{"urgency": "emergency"}))
	message := conversation.NewMessage{Note: strayWords, Feedback: true, Mentions: []string{b.UserID("duty")}}
	apptest.Call[conversation.PostedMessage](b, "station", "postMessage", "id="+r.ID.String(), message)
	note, photo := newest(b, r), attachStray(b, "station", r)
	file := b.MustRecord(r.ID).Files[0]
	for who, want := range map[string]bool{"station": true, "leader": true, "duty": false} {
		if got := entriesOf(open(b, who, r), "note")[0].MayWithdraw; got != want {
			t.Errorf("%s is offered the withdrawal: %v", who, got)
		}
	}
	if err := withdraw(b, "duty", r, note); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a colleague withdraws: %v", err)
	}
	for want, err := range map[string]error{
		"stays":        withdraw(b, "leader", r, domain.OpText(r.LastA)),
		"unknown_code": withdraw(b, "leader", r, "nothing"),
	} {
		if !fixture.RefusedAs(err, want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	fixture.Must(t, errors.Join(withdraw(b, "station", r, note), withdraw(b, "leader", r, photo)))
	if err := withdraw(b, "station", r, note); !fixture.RefusedAs(err, "withdrawn") {
		t.Errorf("a second withdrawal: %v", err)
	}
	b.Advance(time.Minute)
	page := open(b, "leader", r)
	if showsStray(b, "leader", r) || showsStray(b, "station", r) || showsStray(b, "duty", r) || len(page.Files) > 0 {
		t.Errorf("a page still shows it: %+v", page.Timeline)
	}
	told := entriesOf(page, domain.StepWithdrawEntry)
	if len(told) != 2 || told[0].Title != "撤回留言或附件" || records.NoteText(told[0]) != "发错了事项" || !entriesOf(page, "attach")[0].Withdrawn {
		t.Errorf("the history reads %+v", page.Timeline)
	}
	if _, err := b.Files.Download(b.People["leader"], r.ID, file.Hash, true); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("the download by its hash: %v", err)
	}
	fixture.Must(t, b.Files.RemoveSpareCopy(t.Context(), file.Hash))
	if !b.Files.Has(file) {
		t.Error("the file was destroyed")
	}
	b.Verify()
}

func TestErasingAClosedMatterDestroysWhatWasWithdrawn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := register(b, nil)
	photo := attachStray(b, "duty", r)
	r = b.Take("duty", b.MustRecord(r.ID), "file_only", matter.Input{Note: "只需备案"})
	fixture.Must(t, withdraw(b, "duty", r, photo))
	b.EraseNow(b.MustRecord(r.ID))
	b.Advance(time.Hour)
	if _, err := os.Stat(b.Files.BlobPath(r.Files[0].Hash)); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the file is still there: %v", err)
	}
	if slices.ContainsFunc(b.MustRecord(r.ID).Appended, func(e domain.Entry) bool { return len(e.Written()) > 0 }) {
		t.Error("the record still has its name")
	}
}

func add(b *apptest.Box, r *domain.Record, text string) (op string) {
	b.T.Helper()
	addition := intake.Addition{Key: text, Step: intake.StepToldMore, Texts: []string{text}}
	_, err := intake.Of(b.Matters).Add(b.T.Context(), b.Ledger.OwnCaller(), b.MustRecord(r.ID), addition)
	fixture.Must(b.T, err)
	return newest(b, r)
}

func TestWithdrawingEndsNoAlarm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := register(b, nil)
	cry := add(b, r, "有小孩掉河里了，救命")
	raised := func() int {
		b.Advance(time.Minute)
		list := apptest.Call[api.AlarmList](b, "duty", "listAlarms", "", nil)
		return len(slices.DeleteFunc(list.Items, func(a api.Alarm) bool { return a.State != "raised" || a.Record != r.ID.String() }))
	}
	before := raised()
	fixture.Must(t, withdraw(b, "leader", r, cry))
	if after := raised(); before == 0 || after != before {
		t.Errorf("%d alarms rang before, and %d after", before, after)
	}
}

func TestTheAccusedWithdrawsNothing(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := register(b, nil)
	photo := attachStray(b, "duty", r)
	// It stands for an accusation that came before every text was screened.
	box := b.Ledger.OwnCaller()
	d, err := b.Matters.DraftStep(box, r.ID, intake.StepToldMore, "", matter.Input{Note: "我要举报镇长收受贿赂"})
	fixture.Must(t, err)
	d.Values.Text = nil
	_, err = b.Matters.SubmitOne(t.Context(), d)
	fixture.Must(t, err)
	accusation := newest(b, r)
	for _, entry := range []string{photo, accusation} {
		if err := withdraw(b, "leader", r, entry); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("the leader withdraws: %v", err)
		}
	}
	b.Take("duty", b.MustRecord(r.ID), "lift_mention", matter.Input{}) // Now they see the matter, and the words still accuse them.
	if entriesOf(open(b, "leader", r), "attach")[0].MayWithdraw {
		t.Error("the leader is offered the withdrawal")
	}
	_, err = b.Matters.Step(t.Context(), box, r.ID, domain.StepWithdrawEntry, "",
		matter.Input{Inputs: map[string]any{"entries": []string{accusation}}, Note: "随另一件撤回"})
	fixture.Must(t, err)
	r = b.MustRecord(r.ID)
	mentions, err := b.Views.Protection.ReportMayAccuse(r)
	if fixture.Must(t, err); !mentions(b.UserID("leader")) || !errors.Is(withdraw(b, "leader", r, photo), errs.ErrForbidden) {
		t.Error("withdrawn words no longer count against the accused")
	}
}

func TestCopiesAreWithdrawnWithTheirOriginal(t *testing.T) {
	t.Parallel()
	for _, on := range []string{"source", "successor"} {
		b := apptest.New(t)
		source := register(b, map[string]any{"type": "02", "scale": "01", "dispute_type": "0201"})
		attachStray(b, "duty", source)
		add(b, source, strayWords)
		id, _ := records.Successor(b.Take("duty", b.MustRecord(source.ID), "to_mediation", matter.Input{}))
		b.Advance(time.Minute)
		successor := b.MustRecord(id)
		if len(successor.Files) != 1 || !showsStray(b, "mediator", successor) {
			t.Fatal("nothing was copied")
		}
		r := map[string]*domain.Record{"source": source, "successor": successor}[on]
		for _, e := range open(b, "leader", r).Timeline {
			if e.MayWithdraw {
				fixture.Must(t, withdraw(b, "leader", r, e.Op))
			}
		}
		b.Advance(time.Minute)
		if showsStray(b, "leader", source) || showsStray(b, "leader", successor) {
			t.Errorf("after a withdrawal on the %s, the other matter still shows it", on)
		}
		attachStray(b, "duty", source)
		b.Advance(time.Minute)
		if here, there := b.MustRecord(source.ID).Files, b.MustRecord(id).Files; len(here) != 1 || len(there) != 1 {
			t.Errorf("attached again, the file stands %d times on the source and %d times on the successor", len(here), len(there))
		}
	}
}

func TestWithdrawalWaitsForItsLevel(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = domain.LevelWithdraw - 1
	b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
	r := b.NewEvent("duty", "路灯不亮")
	photo := attachStray(b, "duty", r)
	if err := withdraw(b, "duty", r, photo); !fixture.RefusedAs(err, "newer_rules") {
		t.Errorf("before its level: %v", err)
	}
	fixture.Must(t, b.RaiseLevel(t.Context(), domain.LevelWithdraw))
	fixture.Must(t, withdraw(b, "duty", r, photo))
	b.Verify()
}

func TestWithdrawalSurvivesACut(t *testing.T) {
	t.Parallel()
	c, county, fengqiao, _ := apptest.NewCounty(t)
	r := fengqiao.ReportHere("路灯不亮")
	photo := attachStray(fengqiao, "duty", r)
	c.Heal()
	c.RaiseLevel()
	c.HandOver(fengqiao, county, fengqiao.MustRecord(r.ID))
	fixture.Must(t, errors.Join(withdraw(fengqiao, "duty", r, photo), withdraw(county, "leader", r, photo)))
	c.Verify()
	if got := county.MustRecord(r.ID); len(got.Files) > 0 || len(got.WithdrawnFiles) != 1 || len(got.Late) > 0 {
		t.Errorf("the county has the files %v, withdrawn %v, and the late steps %v", got.Files, got.WithdrawnFiles, got.Late)
	}
}
