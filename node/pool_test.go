package node_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/archive"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// sharedPool is a county with an open archive. One township owns cases, and a mediator of the other looks for them.
type sharedPool struct {
	*testing.T
	county, owner, other                  *countyBox
	officer, justice, mediator, colleague service.Caller
}

func newSharedPool(t *testing.T, level uint16) *sharedPool {
	p := &sharedPool{T: t, county: newCountyBoxAt(t, countyCode, level), owner: newCountyBoxAt(t, townA, level),
		other: newCountyBoxAt(t, townB, level)}
	p.officer = p.county.person(t, "xianji", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	system := p.county.person(t, "xitong", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: countyCode})
	p.justice = p.owner.person(t, "sifa", domain.Grant{Role: domain.RoleJusticeOfficer, Organisation: townA})
	p.mediator = p.other.person(t, "tiaojie", domain.Grant{Role: domain.RoleMediator, Organisation: townB})
	p.colleague = p.other.person(t, "tongshi", domain.Grant{Role: domain.RoleMediator, Organisation: townB})
	federate(t, p.county, p.owner, p.other)
	p.settle()
	p.until("the archive does not open", func() bool {
		_, err := p.county.Box.Create(t.Context(), system, "case_archive", "", service.Input{})
		return err == nil
	})
	return p
}

func (p *sharedPool) settle() { converge(p.T, time.Minute, p.county, p.owner, p.other) }

func (p *sharedPool) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatalf("%v: %+v", err, err)
	}
}

func (p *sharedPool) until(what string, done func() bool) {
	p.Helper()
	until(p.T, what, func() bool {
		p.must(p.owner.Box.Matters.IssueDueCards(p.Context()))
		return done()
	})
}

// confirmStory has the owner's justice officer confirm the story that is proposed for a case.
func confirmStory(t *testing.T, owner *countyBox, justice service.Caller, id envelope.RecordID) {
	t.Helper()
	f, err := owner.Box.Views.For(justice).Read(id)
	fixture.Must(t, err)
	digest, err := owner.Box.Views.For(justice).Digest(f.Def, f.Record)
	fixture.Must(t, err)
	in := archive.DigestRelease{Seen: digest.Fingerprint()}
	fixture.Must(t, owner.Box.Call(t.Context(), justice, "releaseDigest", map[string]string{"id": id.String()}, in, nil))
}

// file files a case and confirms its story.
func (p *sharedPool) file(facts string, more map[string]any) envelope.RecordID {
	p.Helper()
	id := p.fileUnread(facts, more)
	confirmStory(p.T, p.owner, p.justice, id)
	return id
}

func (p *sharedPool) fileUnread(facts string, more map[string]any) envelope.RecordID {
	p.Helper()
	fields := map[string]any{"title": "骆建国与陈水根排水纠纷", "type": "0201", "source": "application", "committee": townA, "facts": facts,
		"outcome": "written", "parties/0/name": "骆建国", "parties/0/role": "applicant", "parties/0/phone": "13800001234",
		"parties/1/name": "陈水根", "parties/1/role": "respondent"}
	for key, value := range more {
		fields[key] = value
	}
	r, err := p.owner.Box.Create(p.Context(), p.owner.Box.Technician(), "mediation", "import", service.Input{Fields: fields})
	p.must(err)
	return r.ID
}

func (p *sharedPool) search(at *countyBox, who service.Caller, kind, words string) []api.SearchHit {
	p.Helper()
	return searchAt(p.T, at.Box, who, service.SearchQuery{Text: words, Only: service.Facets{kind}}).Items
}

func (p *sharedPool) digests(words string) []api.SearchHit {
	return p.search(p.other, p.mediator, "case_digest", words)
}

func (p *sharedPool) state(at *countyBox, who service.Caller) (out archive.ArchiveState) {
	p.Helper()
	p.must(at.Box.Call(p.Context(), who, "getArchive", nil, nil, &out))
	return out
}

func (p *sharedPool) ask(digest string) (map[string]string, error) {
	var out archive.FileRequest
	err := p.other.Box.Call(p.Context(), p.mediator, "requestFile", nil, archive.FileRequestInput{Digest: digest, Purpose: "办同类案件"}, &out)
	return map[string]string{"id": out.ID}, err
}

// answer has the owner decide a request, and waits until the asker's box has the answer.
func (p *sharedPool) answer(request map[string]string, in archive.FileDecision) {
	p.Helper()
	p.settle()
	p.must(p.owner.Box.Call(p.Context(), p.justice, "decideFileRequest", request, in, nil))
	p.settle()
}

func (p *sharedPool) read(who service.Caller, request map[string]string) (out archive.FileReading, err error) {
	err = p.other.Box.Call(p.Context(), who, "readLentFile", request, nil, &out)
	return out, err
}

func (p *sharedPool) json(v any) string {
	text, err := json.Marshal(v)
	p.must(err)
	return string(text)
}

func (p *sharedPool) namesNobody(what string, v any) {
	p.Helper()
	for _, secret := range []string{"骆建国", "陈水根", "13800001234"} {
		if text := p.json(v); strings.Contains(text, secret) {
			p.Errorf("%s has %s: %s", what, secret, text)
		}
	}
}

const eaves = "陈水根的滴水檐越界，雨水冲坏骆建国的墙，电话13800001234。"

//test:long
func TestMediatorBorrowsAnotherTownshipsFile(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, envelope.Level)
	p.fileUnread(eaves, map[string]any{"restricted": "minor"})
	id := p.file(eaves, nil)
	_, err := p.owner.Box.Attach(t.Context(), p.justice, id, service.Upload{Name: "协议.txt", Body: strings.NewReader("签字的协议")})
	p.must(err)
	p.until("no digest reaches the other township", func() bool { return len(p.digests("滴水檐")) > 0 })
	p.settle()
	hits := p.digests("滴水檐")
	if len(hits) != 1 || hits[0].Row.Title != "甲与乙排水纠纷" || len(p.digests("骆建国")) > 0 ||
		len(p.search(p.other, p.mediator, "", "滴水檐")) != 1 {
		t.Fatalf("found %+v", hits)
	}
	p.namesNobody("the hit", hits)

	refused, err := p.ask(hits[0].Row.ID)
	p.must(err)
	if _, err := p.ask(hits[0].Row.ID); !fixture.RefusedAs(err, "asked_already") {
		t.Errorf("one file is asked for twice at once: %v", err)
	}
	p.settle()
	if asked := p.state(p.owner, p.justice).Requests; len(asked) != 1 || !asked[0].Decides || asked[0].Purpose != "办同类案件" {
		t.Fatalf("the owner has %+v", asked)
	}
	err = p.owner.Box.Call(t.Context(), p.justice, "decideFileRequest", refused, archive.FileDecision{}, nil)
	if !fixture.RefusedAs(err, "reason: required") {
		t.Errorf("a request is refused without a reason: %v", err)
	}
	neighbour := p.other.person(t, "sifa2", domain.Grant{Role: domain.RoleJusticeOfficer, Organisation: townB})
	err = p.other.Box.Call(t.Context(), neighbour, "decideFileRequest", refused, archive.FileDecision{Lend: true}, nil)
	if !errors.Is(err, service.ErrNotFound) {
		t.Errorf("the asker's own township decides: %v", err)
	}
	p.answer(refused, archive.FileDecision{Reason: "当事人不同意"})
	if told, err := p.read(p.mediator, refused); err != nil || told.Request.Answer != "当事人不同意" || len(told.Sections) > 0 {
		t.Errorf("the mediator is told %+v, %v", told, err)
	}

	lent, err := p.ask(hits[0].Row.ID)
	p.must(err)
	p.answer(lent, archive.FileDecision{Lend: true})
	var file archive.FileReading
	p.until("the copy does not arrive", func() bool {
		file, err = p.read(p.mediator, lent)
		return err == nil
	})
	if text := p.json(file); !strings.Contains(text, "雨水冲坏骆建国的墙") || strings.Contains(text, "13800001234") || len(file.Scans) != 1 {
		t.Errorf("the lent file is %s", text)
	}
	if _, err := p.read(p.colleague, lent); !errors.Is(err, service.ErrNotFound) {
		t.Errorf("a colleague reads the lent file: %v", err)
	}
	_, err = p.read(p.mediator, lent)
	p.must(err)
	p.settle()
	if looks := p.state(p.owner, p.justice).Loans; len(looks) != 2 || looks[0].Reason != "办同类案件" || looks[0].By == "" {
		t.Errorf("after two looks the owner sees %+v", looks)
	}
	theirs, err := p.other.Box.Ledger.Record(id)
	p.must(err)
	if values, err := p.other.Box.Lookup.PlainValues(theirs, "title", "facts"); err != nil || len(values) > 0 {
		t.Errorf("the borrower's box opens the case itself: %v, %v", values, err)
	}
	p.other.clock.ahead.Add((31 * 24 * time.Hour).Milliseconds())
	if late, err := p.read(p.mediator, lent); err != nil || late.Request.State != "ended" || len(late.Sections) > 0 {
		t.Errorf("after a month the mediator gets %+v, %v", late, err)
	}
}

//test:long
func TestDigestsAndLoansFollowTheirCase(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, envelope.Level)
	step := func(id envelope.RecordID, step string, in service.Input) {
		t.Helper()
		_, err := p.owner.Box.Step(t.Context(), p.justice, id, step, "", in)
		p.must(err)
	}
	cases, loans := map[string]envelope.RecordID{}, map[string]map[string]string{}
	for _, word := range []string{"围墙", "噪音", "停车"} {
		cases[word] = p.file("双方因"+word+"问题发生争执。", nil)
		p.until("no digest of "+word, func() bool { return len(p.digests(word)) == 1 })
		request, err := p.ask(p.digests(word)[0].Row.ID)
		p.must(err)
		p.answer(request, archive.FileDecision{Lend: true})
		loans[word] = request
	}
	withheld, err := envelope.ParseRecordID(p.digests("停车")[0].Row.ID)
	p.must(err)
	step(withheld, "withhold", service.Input{})
	step(cases["停车"], "note", service.Input{Note: "摘要已撤下"})
	step(cases["围墙"], "correct", service.Input{Fields: map[string]any{"restricted": "minor"},
		Inputs: map[string]any{"reason": "typo"}, Note: "涉及孩子"})
	leader := domain.Grant{Role: domain.RoleLeader, Organisation: townA}
	eraseNow(t, p.owner.Box, [2]service.Caller{p.owner.person(t, "leader01", leader), p.owner.person(t, "leader02", leader)}, cases["噪音"],
		&p.owner.clock, &p.county.clock, &p.other.clock)
	p.file("双方因装修问题发生争执。", nil) // The consumer has passed the other cases when this one has its digest.
	p.until("digests outlive their cases", func() bool { return len(p.digests("装修")) == 1 && len(p.digests("争执")) == 1 })
	for _, word := range []string{"围墙", "噪音"} {
		if file, err := p.read(p.mediator, loans[word]); err != nil || file.Request.State != "ended" || strings.Contains(p.json(file), word) {
			t.Errorf("%s is still lent: %+v, %v", word, file, err)
		}
	}
	erased, err := p.owner.Box.View(p.justice, cases["噪音"])
	if err != nil || strings.Contains(p.json(erased.Erasure), "还没有清除") {
		t.Errorf("copies of the erased case remain: %s, %v", p.json(erased.Erasure), err)
	}
}

// TestCountySearchNamesNobody holds at rules level 2, which has no digests.
//
//test:long
func TestCountySearchNamesNobody(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, 2)
	id := p.file(eaves, nil)
	find := func(words string) []api.SearchHit { return p.search(p.county, p.officer, "", words) }
	p.until("the county finds nothing", func() bool { return len(find("滴水檐")) == 1 })
	p.namesNobody("the county's hit", find("滴水檐"))
	if hits := find("骆建国"); len(hits) > 0 {
		t.Errorf("a name finds %+v", hits)
	}
	if page, err := p.county.Box.View(p.officer, id); err != nil || page.Fields["facts"].V != nil {
		t.Errorf("the case is open before it is borrowed: %v", err)
	}
	mine := p.county.Box.Lookup.AccountName(p.officer.User.String())
	_, err := p.county.Box.Step(t.Context(), p.officer, id, "borrow", "", service.Input{Note: "评查", Inputs: map[string]any{"reader": mine}})
	p.must(err)
	if len(find("骆建国")) != 1 {
		t.Error("a borrowed case is not found by its words")
	}
}

//test:long
func TestDirectoryIsSharedWhenTheLevelRises(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, 2)
	enter := func(at *countyBox, name, disputes string) {
		_, err := at.Box.Create(t.Context(), at.duty, "mediator", "", service.Input{Fields: map[string]any{"title": name,
			"committee": at.Box.Organisation(), "disputes": []any{disputes}, "phone": "13800005678", "ground": "consent"}})
		p.must(err)
	}
	listed := func(at *countyBox, who service.Caller, words string) (lines []string) {
		var page registers.RegisterPage
		p.must(at.Box.Call(t.Context(), who, "listRegisterEntries", map[string]string{"register": "mediator", "q": words}, nil, &page))
		for _, e := range page.Items {
			lines = append(lines, e.Title+"@"+e.Cells[1])
		}
		return lines
	}
	enter(p.owner, "曾小试", "01")
	enter(p.other, "曾小试", "07") // The same person may serve two townships.
	p.settle()
	if got := listed(p.other, p.mediator, "zxs"); len(got) != 1 {
		t.Errorf("at level 2 a township lists %v", got)
	}
	p.must(p.county.County().RaiseLevel(t.Context(), envelope.Level, false))
	there, here := "曾小试@"+p.other.Box.Lookup.NameOf(townA), "曾小试@"+p.other.Box.Lookup.NameOf(townB)
	p.until("the older entry is not shared", func() bool { return slices.Equal(listed(p.other, p.mediator, "zxs"), []string{here, there}) })
	if got := listed(p.other, p.mediator, "继承"); !slices.Equal(got, []string{there}) {
		t.Errorf("by speciality: %v", got)
	}
	p.until("the county does not see the registers", func() bool { return len(listed(p.county, p.officer, "")) == 2 })

	family, err := p.other.Box.Create(t.Context(), p.mediator, "mediation", "", service.Input{Fields: map[string]any{
		"title": "分家", "type": "0103", "source": "application", "committee": townB}})
	p.must(err)
	var proposed registers.ProposalList
	query := map[string]string{"record": family.ID.String(), "asks": "assigned,former_mediators"}
	p.must(p.other.Box.Call(t.Context(), p.mediator, "listProposals", query, nil, &proposed))
	want := "曾小试（" + p.other.Box.Lookup.NameOf(townA) + "）"
	if len(proposed.Items) != 1 || proposed.Items[0].Values["former_mediators"] != want || proposed.Items[0].Values["assigned"] != nil {
		t.Errorf("proposed %+v", proposed.Items)
	}

	people := p.other.Box.Features.MasterData.People("").Items
	stranger := slices.IndexFunc(people, func(x api.Person) bool { return !strings.HasPrefix(x.Organisation, townB) })
	if slices.ContainsFunc(people[stranger:], func(x api.Person) bool { return strings.HasPrefix(x.Organisation, townB) }) {
		t.Errorf("the own township does not come first: %+v", people)
	}
	titled := p.other.Box.Lookup.RoleName(domain.RoleJusticeOfficer, "zh") + "（" + p.other.Box.Lookup.NameOf(townA) + "）"
	if name := p.other.Box.Lookup.StaffName(p.justice.User); name != titled {
		t.Errorf("another township's officer is called %s", name)
	}
}

//test:long
func TestStoryWaitsUntilItIsConfirmed(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{2, envelope.Level} {
		p := newSharedPool(t, level)
		isFound := func(word string, want bool) {
			t.Helper()
			p.until(fmt.Sprintf("level %d: %s is to be found: %v", level, word, want), func() bool {
				return len(p.search(p.county, p.officer, "", word)) > 0 == want && (level == 2 || len(p.digests(word)) > 0 == want)
			})
		}
		id := p.fileUnread("陈水根因漏水患上抑郁症。", nil)
		release := func(seen string) error {
			return p.owner.Box.Call(t.Context(), p.justice, "releaseDigest", map[string]string{"id": id.String()},
				archive.DigestRelease{Seen: seen}, nil)
		}
		correct := func(id envelope.RecordID, fields map[string]any) {
			_, err := p.owner.Box.Step(t.Context(), p.justice, id, "correct", "",
				service.Input{Fields: fields, Inputs: map[string]any{"reason": "typo"}, Note: "补正"})
			p.must(err)
		}
		p.file(eaves+p.owner.Box.Lookup.AccountName(p.justice.User.String())+"到场。", nil)
		isFound("滴水檐", true) // The jobs have passed the first case by now.
		isFound("抑郁症", false)
		p.until("the story is not listed", func() bool { return p.waitingDigests().Title == "1 份案件摘要待审阅" })
		page, err := p.owner.Box.View(p.justice, id)
		if p.must(err); page.HeldDigest == nil || !strings.Contains(page.HeldDigest.Facts, "抑郁症") {
			t.Fatalf("the page shows %+v", page.HeldDigest)
		}
		forged := service.Input{Note: page.HeldDigest.Seen, Inputs: map[string]any{"relation": string(marks.DigestRead)}}
		if _, err := p.owner.Box.Step(t.Context(), p.justice, id, "note", "", forged); !fixture.RefusedAs(err, "relation: own_route") {
			t.Errorf("an ordinary note releases the digest: %v", err)
		}
		p.must(release(page.HeldDigest.Seen))
		isFound("抑郁症", true)

		correct(id, map[string]any{"facts": "陈水根因漏水患上抑郁症，曾经住院。"})
		isFound("抑郁症", false)
		if err := release(page.HeldDigest.Seen); !fixture.RefusedAs(err, "digest_changed") {
			t.Errorf("a text is released that nobody read: %v", err)
		}
	}
}

//test:long
func TestStoryOfAnEarlierReleaseIsHiddenAndWithdrawn(t *testing.T) {
	t.Parallel()
	p := newSharedPool(t, envelope.Level)
	const story = "担保人建国偷过邻居的电瓶车，常年酗酒。"
	id := p.fileUnread(story, map[string]any{"agreed_amount": int64(12345_00), "accepted_on": "2019-03-05"})
	p.until("the coded values do not arrive", func() bool { return len(p.digests("")) == 1 })
	pageOf := func(digest string) string {
		id, err := envelope.ParseRecordID(digest)
		p.must(err)
		page, err := p.other.Box.View(p.mediator, id)
		p.must(err)
		return p.json(page)
	}
	coded := p.digests("")[0]
	month := time.UnixMilli(coded.Row.CreatedAt).In(records.Local).Format("2006年1月")
	if page := pageOf(coded.Row.ID); coded.Outcome == "" || coded.Row.TypeText == "" || !strings.Contains(page, "约12000元") ||
		!strings.Contains(page, month) || strings.Contains(page, "电瓶车") || strings.Contains(page, "排水纠纷\"") {
		t.Errorf("before anybody has read it, the digest is %+v: %s", coded, page)
	}

	p.until("the county does not get the case", func() bool { return len(p.search(p.county, p.officer, "mediation", "")) == 1 })
	p.settle()
	// This is what c2a23a44 writes. It stays until its case changes.
	fields := map[string]any{"title": "电瓶车纠纷", "facts": story, "type": "0201", "outcome": "written", "year": int64(2019)}
	old, err := p.owner.Box.Matters.CreateWith(t.Context(), p.owner.Box.Ledger.OwnCaller(), matter.NewRecordID(), records.KindDigest, "",
		service.Input{Fields: fields}, map[string]any{domain.InRecord: id.String(), domain.InRelation: "source"})
	p.must(err)
	p.until("the earlier digest is not listed", func() bool { return len(p.digests("")) == 2 })
	_, err = p.ask(old.ID.String())
	p.must(err)
	similar, err := p.other.Box.Similar(t.Context(), p.mediator, "mediation", map[string]any{"type": "0201", "facts": story}, "")
	p.must(err)
	shown := pageOf(old.ID.String()) + p.json([]any{p.digests(""), p.digests("电瓶车"), similar.Cases, p.state(p.other, p.mediator)})
	if strings.Contains(shown, "电瓶车") || len(p.digests("酗酒")) > 0 || len(p.search(p.county, p.officer, "", "酗酒")) > 0 {
		t.Errorf("an unread story is shown: %s", shown)
	}

	_, err = p.owner.Box.Step(t.Context(), p.justice, id, "note", "", service.Input{Note: "已核对"})
	p.must(err)
	p.until("the earlier digest is not withdrawn", func() bool {
		hits := p.digests("")
		return len(hits) == 1 && hits[0].Row.ID == coded.Row.ID
	})
}
