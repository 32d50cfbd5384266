package view_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const (
	said    = "水渠的闸门已经锈死"
	witness = "闻人秋棠"
)

func register(b *apptest.Box) *domain.Record {
	b.T.Helper()
	return b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯坏了", "type": "01"})
}

func write(b *apptest.Box, visits app.EntryType[apptest.Visit], who string, r *domain.Record, v apptest.Visit) *domain.Record {
	b.T.Helper()
	b.Time.Add(time.Second)
	r, err := visits.Write(b.T.Context(), b.People[who], r.ID, v)
	fixture.Must(b.T, err)
	return r
}

// read returns the values of a record's visits as a person may read them.
func read(b *apptest.Box, visits app.EntryType[apptest.Visit], who string, r *domain.Record) (values []apptest.Visit) {
	b.T.Helper()
	all, err := visits.Read(app.New(b.Views).Records.Show(b.Views.For(b.People[who]), b.MustRecord(r.ID)))
	fixture.Must(b.T, err)
	for _, written := range all {
		values = append(values, written.Value)
	}
	return values
}

// line returns the last custom entry of a record's timeline in words, as a person sees it.
func line(b *apptest.Box, who string, r *domain.Record) string {
	b.T.Helper()
	page, err := b.Views.Page(b.People[who], r.ID)
	fixture.Must(b.T, err)
	var last api.TimelineEntry
	for _, e := range page.Timeline {
		if e.Step == domain.StepCustomEntry {
			last = e
		}
	}
	var values []string
	for _, value := range last.Inputs {
		values = append(values, value.Text)
	}
	slices.Sort(values)
	return last.Title + " " + strings.Join(values, " ")
}

func pageHas(b *apptest.Box, who string, r *domain.Record, words string) bool {
	b.T.Helper()
	page, err := b.Views.Page(b.People[who], r.ID)
	body, failed := json.Marshal(page)
	fixture.Must(b.T, errors.Join(err, failed))
	return strings.Contains(string(body), words)
}

func TestAnEntryIsWrittenOnceAndReadBack(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	visits, r := b.DeclareVisits(), b.Take("duty", register(b), "file_only", matter.Input{})
	visit := apptest.Visit{Urgency: "urgent", People: 3, Unit: fixture.Village, Said: said, Witness: witness}
	duty := b.People["duty"]
	duty.Key = "first"
	for range 2 {
		_, err := visits.Write(t.Context(), duty, r.ID, visit)
		fixture.Must(t, err)
	}
	if _, err := visits.Write(t.Context(), duty, r.ID, apptest.Visit{People: 4}); !errors.Is(err, errs.ErrKeyReused) {
		t.Errorf("other values under the same key: %v", err)
	}
	if got := read(b, visits, "duty", r); !slices.Equal(got, []apptest.Visit{visit}) {
		t.Errorf("read back: %+v", got)
	}
	bare, err := visits.In(b.MustRecord(r.ID))
	if visit.Said, visit.Witness = "", ""; err != nil || len(bare) != 1 || bare[0].Value != visit || bare[0].By.User != duty.User {
		t.Errorf("without texts: %+v, %v", bare, err)
	}
	if got, want := line(b, "duty", r), "走访 人数：3 单位：枫源村 情况："+said+" 紧急程度：紧急 见证人：闻**"; got != want {
		t.Errorf("the timeline reads %q, want %q", got, want)
	}
	b.Verify()
	b.Stop()
	fixture.Must(t, filepath.WalkDir(b.Dir, func(path string, file os.DirEntry, err error) error {
		if err != nil || !file.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		if strings.Contains(string(data), said) {
			t.Errorf("%s has the text in the clear", path)
		}
		return err
	}))
}

func TestAnEntryIsRefused(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	visits, r := b.DeclareVisits(), register(b)
	for want, visit := range map[string]apptest.Visit{
		"unknown_code": {Urgency: "misspelt"},
		"out_of_range": {People: 1000},
		"too_long":     {Said: strings.Repeat("长", matter.MaxNote+1)},
	} {
		if _, err := visits.Write(t.Context(), b.People["duty"], r.ID, visit); !fixture.RefusedAs(err, want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	if _, err := visits.Write(t.Context(), b.People["mediator"], r.ID, apptest.Visit{}); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("by somebody who does not see the matter: %v", err)
	}
	named := map[string]any{domain.InCustomName: "test.visit"}
	_, err := b.Matters.StepWith(t.Context(), b.People["duty"], r.ID, domain.StepCustomEntry, "", matter.Input{}, named)
	if !errors.Is(err, errs.ErrNotFound) || pageHas(b, "duty", r, domain.StepCustomEntry) {
		t.Errorf("it is offered, or taken as an ordinary step: %v", err)
	}
}

func TestEntriesAreWrittenWithOtherDrafts(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	visits, duty := b.DeclareVisits(), b.People["duty"]
	create, err := b.Matters.DraftCreate(duty, matter.NewRecordID(), "event", "register",
		matter.Input{Fields: map[string]any{"title": "路灯坏了", "type": "01"}})
	fixture.Must(t, err)
	byPerson, err := visits.DraftAfter(duty, create, apptest.Visit{Said: said})
	byBox, failed := visits.DraftAfter(b.Ledger.OwnCaller(), create, apptest.Visit{People: 2})
	fixture.Must(t, errors.Join(err, failed))
	written, err := b.Matters.Submit(t.Context(), create, byPerson, byBox)
	fixture.Must(t, err)
	if got := read(b, visits, "duty", written[0]); !slices.Equal(got, []apptest.Visit{{Said: said}, {People: 2}}) {
		t.Errorf("read back: %+v", got)
	}
}

func TestAWrongDeclarationPanics(t *testing.T) {
	t.Parallel()
	type one struct {
		Value string `json:"value"`
	}
	b := apptest.New(t)
	b.DeclareVisits()
	for name, field := range map[string]domain.Field{
		"test.visit": {Key: "value", Type: domain.TypeText},
		"other_key":  {Key: "text", Type: domain.TypeText},
		"label":      {Key: "value", Type: domain.TypeLabel},
		"secret":     {Key: "value", Type: domain.TypeText, Sensitivity: domain.SenseSecret},
		"unit":       {Key: "value", Type: domain.TypeOrg},
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s was declared", name)
				}
			}()
			app.DeclareEntry[one](app.NewRegistry(b.Views), name, domain.Text{}, field)
		}()
	}
}

func TestTextsOfEntriesAreScreened(t *testing.T) {
	t.Parallel()
	const threat, accusation = "钱试二已经拿了菜刀往赵试一家去了，扬言要杀人", "举报镇长在修路工程中收受贿赂"
	for name, c := range map[string]struct {
		who      string
		relay    matter.Relay
		screened bool
	}{
		"typed":           {"cadre", 0, true},
		"relayed":         {"", matter.RelayedFromCitizen, true},
		"the box's words": {"", 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := apptest.New(t)
			visits, box := b.DeclareVisits(), b.Ledger.OwnCaller()
			r := b.Take("duty", register(b), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
			b.People[""] = box
			for _, text := range []string{threat, accusation} {
				first, err := visits.Draft(box, r.ID, apptest.Visit{People: 1}) // What follows the box's own draft is read too.
				second, failed := visits.Relaying(c.relay).Draft(b.People[c.who], r.ID, apptest.Visit{Said: text})
				fixture.Must(t, errors.Join(err, failed))
				_, err = b.Matters.Submit(t.Context(), first, second)
				fixture.Must(t, err)
			}
			alarms, err := b.Views.Alarms(b.People["duty"])
			fixture.Must(t, err)
			rings := slices.ContainsFunc(alarms.Items, func(a api.Alarm) bool { return a.Reason == records.ReasonDanger })
			if _, err = b.Views.Page(b.People["leader"], r.ID); rings != c.screened || err == nil && pageHas(b, "leader", r, accusation) {
				t.Errorf("the threat rings: %v; the accused opens the matter: %v", rings, err)
			}
		})
	}
}

func TestWhoReadsTheTextsOfAnEntry(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, err := b.TakeIn(b.Ledger.OwnCaller(), map[string]any{"title": "路灯坏了", "content": "村口的路灯坏了", "type": "01", "reporter_name": "孙有财"})
	fixture.Must(t, err)
	r = b.Take("duty", b.Take("duty", r, "accept", matter.Input{}), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	visits := b.DeclareVisits()
	_, err = visits.Relaying(matter.Relayed).Write(t.Context(), b.Ledger.OwnCaller(), r.ID, apptest.Visit{Said: "我家在村口第二户"})
	fixture.Must(t, err)
	r = write(b, visits, "duty", r, apptest.Visit{People: 3, Said: "孙有财说" + said, Witness: witness})
	indexed := func() string {
		text, err := b.System.Search.SearchText(policy.Caller{}, b.MustRecord(r.ID))
		fixture.Must(t, err)
		return strings.Join(text.Texts[:], " ")
	}
	if got := read(b, visits, "station", r); !slices.Equal(got, []apptest.Visit{{Said: "（有补充，值班室还没有转述）"}, {People: 3, Said: "反映人说" + said}}) {
		t.Errorf("a unit from which the reporter is withheld reads %+v", got)
	}
	if text := indexed(); !strings.Contains(text, said) || strings.Contains(text, witness) {
		t.Errorf("the index of a known entry gets %q", text)
	}

	b.Stop()
	b.Start() // This release no longer knows the name.
	if got, want := line(b, "duty", r), "test.visit people：3 said：孙有财说"+said+" witness："+witness; got != want {
		t.Errorf("the desk reads %q, want %q", got, want)
	}
	if got, want := line(b, "station", r), "test.visit people：3 said：（无权查看） witness：（无权查看）"; got != want {
		t.Errorf("the unit reads %q, want %q", got, want)
	}
	carried, err := app.New(b.Views).Records.Carry(r, app.Display).Field(r.Appended[len(r.Appended)-1].Sealed[0])
	fixture.Must(t, err)
	for where, text := range map[string]string{"the index": indexed(), "a copy": carried, "the export": string(b.ExportCSV("event"))} {
		if strings.Contains(text, said) || strings.Contains(text, "test.visit") {
			t.Errorf("%s has the unknown entry: %s", where, text)
		}
	}
}

func TestTextsOfEntriesAreErased(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	visits := b.DeclareVisits()
	r := write(b, visits, "duty", register(b), apptest.Visit{People: 3, Said: said})
	sealed := r.Appended[0].Sealed[0]
	erased := b.EraseNow(b.Take("duty", r, "file_only", matter.Input{}))
	b.Advance(time.Hour)
	if _, err := b.Ledger.Open(erased, sealed); !ledger.Unreadable(err) {
		t.Errorf("a kept copy of the ciphertext: %v", err)
	}
	if got := read(b, visits, "leader", r); !slices.Equal(got, []apptest.Visit{{People: 3}}) {
		t.Errorf("after the erasure: %+v", got)
	}
}

func TestEntriesAreRebuiltFromTheJournal(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := write(b, b.DeclareVisits(), "duty", register(b), apptest.Visit{Said: said})
	b.Stop()
	fixture.Must(t, os.Remove(filepath.Join(b.Dir, "store.db")))
	b.Start()
	if got := read(b, b.DeclareVisits(), "duty", r); !slices.Equal(got, []apptest.Visit{{Said: said}}) {
		t.Errorf("after the rebuild: %+v", got)
	}
}

func TestEntriesWaitForTheirLevelAndFollowAHandover(t *testing.T) {
	t.Parallel()
	c, _, a, other := apptest.NewCounty(t)
	visits, r := a.DeclareVisits(), a.ReportHere("路灯坏了")
	a.Ledger.ConnectLevel(func() uint16 { return envelope.BaselineLevel })
	if _, err := visits.Write(t.Context(), a.People["duty"], r.ID, apptest.Visit{}); !fixture.RefusedAs(err, "newer_rules") {
		t.Fatalf("beside a box of the previous release: %v", err)
	}
	c.RaiseLevel()
	r = write(a, visits, "duty", r, apptest.Visit{Said: said})
	r = a.Take("duty", a.Take("duty", r, "accept", matter.Input{}), "offer",
		matter.Input{Inputs: map[string]any{"to": other.Organisation(), "reason": "place"}})
	c.Heal()
	other.Take("duty", r, "take_over", matter.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	c.Send(other)
	write(a, visits, "duty", r, apptest.Visit{Witness: witness}) // This box has not heard of the takeover.
	c.Verify()
	if !pageHas(other, "duty", r, said) || !pageHas(other, "duty", r, witness) {
		t.Errorf("the new custodian, which does not know the name, reads %q", line(other, "duty", r))
	}
}
