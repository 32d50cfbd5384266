package scans_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/scans"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
	"github.com/fengqiao/fengqiao/node/internal/lib/pdf"
	"github.com/fengqiao/fengqiao/node/internal/lib/sample"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// attach gives a new case some files, which no job has seen yet.
func (c clerk) attach(papers ...sample.File) *domain.Record {
	c.Helper()
	c.bring("mediation", "编号,案件名称,纠纷类别,调解委员会\n1号,旧案,邻里纠纷,枫桥镇人民调解委员会\n")
	r := c.numbered("1号")
	for _, p := range papers {
		var err error
		if r, err = c.box.Attach(c.Context(), c.who, r.ID, files.Upload{Name: p.Path, Body: bytes.NewReader(p.Data)}); err != nil {
			c.Fatal(err)
		}
	}
	return r
}

func (c clerk) expectStates(r *domain.Record, waiting, unread int, states ...string) {
	c.Helper()
	c.box.Hire("officer", domain.RoleJusticeOfficer, c.box.Organisation())
	c.who = c.box.People["officer"]
	shown, err := c.box.View(c.who, r.ID)
	if err != nil || !slices.EqualFunc(shown.Files, states, func(f api.File, state string) bool {
		return f.Reading == state && (f.Unread != "") == (state == "unread")
	}) {
		c.Errorf("the files are %+v, want %q: %v", shown.Files, states, err)
	}
	if w, u, err := c.box.Views.ViewHooks.UnreadFiles(c.who); w != waiting || u != unread || err != nil {
		c.Errorf("%d wait and %d are unread: %v", w, u, err)
	}
	if list := apptest.Call[scans.ScanProgress](c.box, "officer", "getScanProgress", "", nil).Unread; len(list) != waiting+unread {
		c.Errorf("the list is %+v", list)
	}
}

func TestEveryFileEndsWithAState(t *testing.T) {
	c := newClerk(t)
	r := c.attach(sample.File{Path: "笔录", Data: []byte("握手言和")}, sample.File{Path: "a.heic", Data: []byte("\x00\x00\x00\x18ftypheic0000")},
		sample.File{Path: "a.amr", Data: []byte("#!AMR\n\x00")})
	c.box.RunUntilIdle()
	c.expectStates(r, 0, 1, "read", "unread", "")
	if _, unread, err := c.box.Views.ViewHooks.UnreadFiles(c.who); unread != 0 || err != nil {
		t.Errorf("somebody who may not open the files counts %d: %v", unread, err)
	}
}

func TestAFileBeyondTheTextOfOneRecordIsNamed(t *testing.T) {
	c := newClerk(t)
	r := c.attach(tiny("a.png", 1), sample.File{Path: "b.txt", Data: []byte("握手言和")})
	long := scan.Reading{Version: scan.Version, Total: 1, Pages: []scan.Page{{Exact: strings.Repeat("a", view.MaxAttached+1)}}}
	if err := c.box.Files.SaveReading(r, records.FilesAsAttached(r)[0], long); err != nil {
		t.Fatal(err)
	}
	c.box.RunUntilIdle()
	c.expectStates(r, 0, 1, "read", "unread")
}

func TestAnUpgradeReusesRecognisedPagesAndReadsTheOthers(t *testing.T) {
	scanner(t)
	t.Run("some", func(t *testing.T) { upgradeThreePages(t, 1) })
	t.Run("all", func(t *testing.T) { upgradeThreePages(t, 3) })
}

func upgradeThreePages(t *testing.T, recognised int) {
	c, doc := newClerk(t), pdf.Document{Fonts: pdf.SystemFonts()}
	defer doc.Close()
	for range 3 {
		doc.Add().Write(pdf.Text{X: 72, Y: 100, Size: 14, Text: "双方握手言和"})
	}
	data, err := doc.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	r := c.attach(sample.File{Path: "a.pdf", Data: data})
	former, want := scan.Reading{Total: 3, Pages: make([]scan.Page, 3)}, slices.Repeat([]string{"双方握手言和"}, 3)
	for i := range recognised {
		former.Pages[i].Lines, want[i] = []ocr.Line{{Text: "早先读过"}}, "早先读过"
	}
	if err := c.box.Files.SaveReading(r, r.Files[0], former); err != nil {
		t.Fatal(err)
	}
	c.box.RunUntilIdle()
	got, err := c.box.Files.Summary(r, r.Files[0])
	text := strings.Fields(strings.Join(got.Texts, " "))
	if err != nil || got.Outdated() || got.State() != scan.StateRead ||
		!slices.Equal(text, want) || got.Total != 3 || got.Plain[0] || got.Plain[1] != (recognised == 1) {
		t.Errorf("the reading is %+v: %v", got, err)
	}
}

func TestAnUpgradeReadsOfficeFilesAgainAndKeepsScans(t *testing.T) {
	c := newClerk(t)
	r := c.attach(tiny("a.png", 1), sample.File{Path: "b.txt", Data: []byte("握手言和")})
	attached := records.FilesAsAttached(r)
	for i, page := range []scan.Page{{Lines: []ocr.Line{{Text: "早先读过"}}, Visible: true}, {Exact: "12"}} {
		if err := c.box.Files.SaveReading(r, attached[i], scan.Reading{Version: 1, Total: 1, Pages: []scan.Page{page}}); err != nil {
			t.Fatal(err)
		}
	}
	c.box.RunUntilIdle()
	for i, want := range []string{"早先读过", "握手言和"} {
		if got, err := c.box.Files.Summary(r, attached[i]); err != nil || got.Outdated() || !slices.Equal(got.Texts, []string{want}) {
			t.Errorf("the reading is %+v, want %s: %v", got, want, err)
		}
	}
}
