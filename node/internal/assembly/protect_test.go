package assembly

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestProtectionTravels to what a restricted matter opens, is merged with or
// linked to, in both directions, and to nothing else.
func TestProtectionTravels(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	with := func(restricted string) *domain.Record {
		r, err := b.Matters.Create(
			t.Context(),
			b.people["duty"],
			"event",
			"",
			matter.Input{Fields: map[string]any{"title": "事", "type": "01", "village": village, "restricted": restricted}},
		)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	now := func(r *domain.Record) string {
		r, err := b.Ledger.Record(r.ID)
		if err != nil {
			t.Fatal(err)
		}
		return r.Text("restricted")
	}
	merge := func(into *domain.Record) (string, matter.Input) {
		return "merge_into", matter.Input{Inputs: map[string]any{"record": into.ID.String(), "reason": firstCode(t, b, "merge_reason")}}
	}
	link := func(relation string) func(*domain.Record) (string, matter.Input) {
		return func(to *domain.Record) (string, matter.Input) {
			return "link", matter.Input{Inputs: map[string]any{"record": to.ID.String(), "relation": relation}}
		}
	}
	for name, c := range map[string]struct {
		by      func(*domain.Record) (string, matter.Input)
		travels bool
	}{"merged": {merge, true}, "follows": {link("follows"), true}, "the same": {link("same"), true}, "other": {link("other"), false}} {
		for _, from := range []string{"minor", ""} {
			to := map[string]string{"minor": "", "": "sexual"}[from]
			a, z := with(from), with(to)
			step, in := c.by(z)
			b.step("duty", a, step, in)
			want := [2]string{from, to}
			if c.travels {
				want = [2]string{from + to, from + to}
			}
			if got := [2]string{now(a), now(z)}; got != want {
				t.Errorf("%s, %q and %q: now %q", name, from, to, got)
			}
		}
	}
	b.check()
}

// TestOpenedMatterIsRestricted as the one is from which the risk is reported to
// the police, and the desk knows of it all the same.
func TestOpenedMatterIsRestricted(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	for _, c := range []struct{ field, code, want string }{
		{"violence_check", "confirmed", "domestic_violence"}, {"restricted", "minor", "minor"}, {"restricted", "informer", "informer"},
		{"violence_check", "none", ""},
	} {
		r, err := b.Matters.Create(
			t.Context(),
			b.people["mediator"],
			"mediation",
			"",
			matter.Input{Fields: map[string]any{"title": "夫妻纠纷", "facts": "争执", "type": "0201",
				"source": "application", "committee": township + "-C01", "village": village, c.field: c.code,
				"parties/0/name": "王小明", "parties/0/role": "applicant", "parties/1/name": "李四", "parties/1/role": "respondent"}},
		)
		if err != nil {
			t.Fatal(err)
		}
		b.step("mediator", r, "escalate", matter.Input{Note: "扬言今晚动手"})
		if r, err = b.Ledger.Record(r.ID); err != nil || len(r.Links) != 1 {
			t.Fatalf("%s: no event was opened: %v", c.code, err)
		}
		view, err := b.Views.Page(b.people["duty"], r.Links[0].Record)
		if err != nil || view.Fields["restricted"].V != any(c.want) && c.want+fmt.Sprint(view.Fields["restricted"].V) != "<nil>" {
			t.Errorf("%s: the event for the police is restricted by %v, %v", c.code, view.Fields["restricted"].V, err)
		}
	}
}

// TestRestrictedOnPaper stands by number and type alone: paper lies about.
func TestRestrictedOnPaper(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	secret, err := b.Matters.Create(
		t.Context(),
		b.people["duty"],
		"event",
		"",
		matter.Input{Fields: map[string]any{"title": "小雨被继父打伤", "type": "01", "village": village, "restricted": "minor"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	b.report("duty", "村口路灯不亮")
	page, err := b.Features.Papers.OutageSheet(t.Context(), b.people["duty"])
	if text := string(page); err != nil || strings.Contains(text, "小雨") || strings.Count(text, "枫源村") != 1 ||
		!strings.Contains(text, secret.Number) || !strings.Contains(text, "村口路灯不亮") {
		t.Errorf("%v\n%s", err, text)
	}
}

// TestProtectionIsProposed by an ID card or by words, until somebody chose.
func TestProtectionIsProposed(t *testing.T) {
	t.Parallel()
	b := newTestBox(t) // in March 2026
	for name, c := range map[string]struct {
		fields map[string]any
		want   string
	}{
		"a child":             {map[string]any{"people/0/idcard": idcardOf("20161203")}, "minor"},
		"an adult":            {map[string]any{"people/0/idcard": idcardOf("19901203")}, ""},
		"half an ID card":     {map[string]any{"people/0/idcard": "3306812016"}, ""},
		"words":               {map[string]any{"title": "求助", "content": "被丈夫殴打"}, "domestic_violence"},
		"words of a name":     {map[string]any{"people/0/name": "举报"}, ""},
		"somebody has chosen": {map[string]any{"content": "被丈夫殴打", "restricted": "minor"}, ""},
	} {
		out, err := b.System.Search.Similar(t.Context(), b.people["duty"], "event", c.fields, "")
		got := ""
		if out.Protect != nil {
			got = out.Protect.Value
		}
		if err != nil || got != c.want || (got != "") != (out.Protect != nil && out.Protect.Why != "" && out.Protect.Text != "") {
			t.Errorf("%s: %+v %v", name, out.Protect, err)
		}
	}
}

// TestPetitionIsProposedToBeProtected: as an accusation where it tells of one, and
// as an event would be where it tells of a child or of violence at home.
func TestPetitionIsProposedToBeProtected(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	for _, c := range []struct{ title, class, idcard, path, code string }{
		{"举报村干部侵占", "", "", "class", "accusation"},
		{"举报村干部侵占", "claim", "", "", ""},
		{"求助：被丈夫殴打", "claim", "", "restricted", "domestic_violence"},
		{"要求处理猥亵女童的老师", "claim", "", "restricted", "sexual"},
		{"要求落实补助", "claim", idcardOf("20161203"), "restricted", "minor"},
	} {
		out, err := b.System.Search.Similar(
			t.Context(),
			b.people["duty"],
			"petition",
			map[string]any{"title": c.title, "class": c.class, "petitioners/0/idcard": c.idcard},
			"",
		)
		path, code := "", ""
		if out.Protect != nil {
			path, code = out.Protect.Path, out.Protect.Value
		}
		if err != nil || path != c.path || code != c.code {
			t.Errorf("%+v: %+v %v", c, out.Protect, err)
		}
	}
}

// TestProtectedPetition is seen by those who work on it.
func TestProtectedPetition(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.withPetitionOfficer()
	r, err := b.Matters.Create(
		t.Context(),
		b.people["petition"],
		"petition",
		"",
		matter.Input{Fields: map[string]any{"title": "求助", "content": "被丈夫殴打", "channel": "visit",
			"class": "claim", "restricted": "domestic_violence", "village": village, "petitioners/0/name": "李四"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	for who, sees := range map[string]bool{"petition": true, "leader": true, "duty": false, "cadre": false, "grid": false,
		"station": false} {
		if _, err := b.Views.Page(b.people[who], r.ID); !errors.Is(err, fixture.Unless(sees, errs.ErrNotFound)) {
			t.Errorf("%s: %v", who, err)
		}
	}
}

// idcardOf is a valid number of nobody.
func idcardOf(born string) string {
	for _, check := range "0123456789X" {
		if s := "330681" + born + "999" + string(check); domain.ValidIDCard(s) {
			return s
		}
	}
	return ""
}
