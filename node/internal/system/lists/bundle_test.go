package lists_test

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// entry is a file of an archive; raw sets what its header says.
type entry struct {
	name, body string
	raw        func(*zip.FileHeader)
}

func zipOf(t *testing.T, entries ...entry) []byte {
	t.Helper()
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, e := range entries {
		if strings.HasSuffix(e.name, "/") {
			if _, err := w.Create(e.name); err != nil {
				t.Fatal(err)
			}
			continue
		}
		h := &zip.FileHeader{Name: e.name, Method: zip.Deflate}
		var packed bytes.Buffer
		deflate, err := flate.NewWriter(&packed, flate.BestCompression)
		if err == nil {
			_, err = deflate.Write([]byte(e.body))
		}
		if err := errors.Join(err, deflate.Close()); err != nil {
			t.Fatal(err)
		}
		h.CRC32, h.CompressedSize64, h.UncompressedSize64 = crc32.ChecksumIEEE([]byte(e.body)), uint64(packed.Len()), uint64(len(e.body))
		if e.raw != nil {
			e.raw(h)
		}
		in, err := w.CreateRaw(h)
		if err == nil {
			_, err = in.Write(packed.Bytes())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

const scan = "%PDF-1.4 \n"

// beginWith uploads a list of events and an archive.
func beginWith(b *apptest.Box, who, list string, archive []byte) (api.Import, error) {
	b.T.Helper()
	job, err := b.BeginImport(b.People[who], "event", "old.csv", []byte(list))
	if err != nil {
		b.T.Fatal(err)
	}
	if archive != nil {
		after, err := b.System.Lists.PutBundle(b.People[who], job.ID, bytes.NewReader(archive))
		if err != nil {
			return job, err
		}
		job = after
	}
	return b.MapImport(b.People[who], job.ID, nil)
}

func commit1(b *apptest.Box, id string) api.Import {
	b.T.Helper()
	job, err := b.CommitImport(context.Background(), b.People["duty"], id)
	fixture.Must(b.T, err)
	return importEnded(b, b.People["duty"], job)
}

// TestScansComeWithTheList: named by file, path, folder or without ending,
// as Chinese Windows packs them, sealed like every attachment, and taken
// back with the rows.
func TestScansComeWithTheList(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	gbk, err := simplifiedchinese.GB18030.NewEncoder().String("扫描\\卷二\\协议书、笔录.pdf")
	if err != nil {
		t.Fatal(err)
	}
	archive := zipOf(
		t,
		entry{name: "扫描/卷一/申请.pdf", body: scan + "1"},
		entry{name: gbk, body: scan + "2", raw: func(h *zip.FileHeader) { h.NonUTF8 = true }},
		entry{name: "扫描/卷三/a.pdf", body: scan + "3a"},
		entry{name: "扫描/卷三/b.txt", body: "三乙"},
		entry{name: "扫描/多余.pdf", body: scan + "x"},
		entry{name: "__MACOSX/._申请.pdf", body: "junk"},
		entry{name: "扫描/Thumbs.db", body: "junk"},
	)
	list := "编号,事件名称,事件大类,发生村（社区）,附件\n旧1,第一件,民生服务,枫源村,申请.PDF\n旧2,第二件,民生服务,枫源村,协议书、笔录.pdf\n旧3,第三件,民生服务,枫源村,卷三；扫描/卷一/申请\n旧4,第四件,民生服务,枫源村,\n"
	job, err := beginWith(b, "duty", strings.Replace(list, "扫描/卷一/申请\n", "扫描/卷一/申请.pdf\n", 1), archive)
	if err != nil || job.State != "checked" || job.Files == nil || job.Files.Count != 5 || job.Files.Used != 4 ||
		fmt.Sprint(job.Files.Unused) != "[扫描/多余.pdf]" {
		t.Fatalf("%+v %+v %v", job.Errors, job.Files, err)
	}
	if names := spooled(t, b.Dir); len(names) > 0 {
		t.Errorf("the archive lies under a name: %v", names)
	}
	if job = commit1(b, job.ID); job.State != "done" || job.Done != 4 {
		t.Fatalf("%+v", job)
	}
	want := map[string]string{
		"旧1": "申请.pdf=" + scan + "1",
		"旧2": "协议书、笔录.pdf=" + scan + "2",
		"旧3": "a.pdf=" + scan + "3a|b.txt=三乙|申请.pdf=" + scan + "1",
		"旧4": "",
	}
	rows, err := b.Lookup.ImportRows(job.ID, func(*domain.Record) bool { return true })
	if err != nil || len(rows) != 4 {
		t.Fatal(rows, err)
	}
	for _, f := range rows {
		parts := strings.Split(want[f.Record.Number], "|")
		if want[f.Record.Number] == "" {
			parts = nil
		}
		if len(f.Record.Files) != len(parts) {
			t.Errorf("%s has %d files", f.Record.Number, len(f.Record.Files))
		}
		for _, file := range f.Record.Files {
			_, name, in, err := b.OpenFile(b.People["duty"], f.Record.ID, file.Hash)
			if err != nil {
				t.Fatal(err)
			}
			body, err := io.ReadAll(in)
			if err := errors.Join(err, in.Close()); err != nil ||
				!strings.Contains("|"+want[f.Record.Number]+"|", "|"+name+"="+string(body)+"|") {
				t.Errorf("%s: %s=%q (%v)", f.Record.Number, name, body, err)
			}
		}
		if records.Touched(f.Record) {
			t.Errorf("%s counts as worked on", f.Record.Number)
		}
	}
	id, err := envelope.ParseRecordID(job.ID)
	if err != nil {
		t.Fatal(err)
	}
	record, err := b.Ledger.Record(id)
	if err != nil || record.Int("files") != 4 || len(record.Text("bundle")) != 64 {
		t.Errorf("the job says %d files, archive %q (%v)", record.Int("files"), record.Text("bundle"), err)
	}
	b.Verify()
	out, err := b.UndoImport(context.Background(), b.People["duty"], job.ID)
	if err != nil || len(out.Touched) > 0 || listed(b) != 0 {
		t.Fatalf("%+v %v, %d listed", out.Touched, err, listed(b))
	}
	b.Verify()
}

func spooled(t *testing.T, dir string) (names []string) {
	t.Helper()
	err := filepath.WalkDir(filepath.Join(dir, "spool"), func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			names = append(names, path)
		}
		return err
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	return names
}

const oneRow = "编号,事件名称,事件大类,发生村（社区）,附件\n旧1,第一件,民生服务,枫源村,a.pdf\n"

// TestBadArchives are refused whole with a sentence, and the job stays as
// it was.
func TestBadArchives(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	bomb := strings.Repeat("\x00", 4<<20)
	many := make([]entry, 70)
	for i := range many {
		many[i] = entry{name: fmt.Sprintf("%d.pdf", i), body: scan, raw: func(h *zip.FileHeader) { h.UncompressedSize64 = files.MaxFile }}
	}
	good := zipOf(t, entry{name: "a.pdf", body: scan})
	for name, c := range map[string]struct {
		archive []byte
		code    string
	}{
		"no archive":         {[]byte("编号,附件\n"), "bad_zip"},
		"cut":                {good[:len(good)-30], "bad_zip"},
		"nothing in it":      {zipOf(t, entry{name: "dir/", body: ""}), "empty"},
		"out of the folder":  {zipOf(t, entry{name: "../../etc/a.pdf", body: scan}), "bad_path"},
		"out by a backslash": {zipOf(t, entry{name: `x\..\..\a.pdf`, body: scan}), "bad_path"},
		"from the root":      {zipOf(t, entry{name: "/etc/a.pdf", body: scan}), "bad_path"},
		"a drive":            {zipOf(t, entry{name: `C:\a.pdf`, body: scan}), "bad_path"},
		"password":           {zipOf(t, entry{name: "a.pdf", body: scan, raw: func(h *zip.FileHeader) { h.Flags |= 1 }}), "encrypted"},
		"a link": {zipOf(t,
			entry{name: "a.pdf", body: "/etc/passwd", raw: func(h *zip.FileHeader) { h.SetMode(os.ModeSymlink | 0o777) }}), "not_a_file"},
		"a program":             {zipOf(t, entry{name: "a.exe", body: "MZ\x90"}), "bad_type"},
		"a page under an image": {zipOf(t, entry{name: "a.jpg", body: "<html><script>"}), "bad_type"},
		"empty file":            {zipOf(t, entry{name: "a.pdf", body: ""}), "empty"},
		"too large a file": {zipOf(t,
			entry{name: "a.pdf", body: scan, raw: func(h *zip.FileHeader) { h.UncompressedSize64 = files.MaxFile + 1 }}), "too_large"},
		"bomb that lies": {zipOf(t, entry{name: "a.pdf", body: scan + bomb, raw: func(h *zip.FileHeader) { h.UncompressedSize64 = 100 }}),
			"damaged"},
		"too much in all": {zipOf(t, many...), "too_large"},
		"wrong checksum":  {zipOf(t, entry{name: "a.pdf", body: scan, raw: func(h *zip.FileHeader) { h.CRC32++ }}), "damaged"},
	} {
		job, err := beginWith(b, "duty", oneRow, c.archive)
		var wrong *errs.InputError
		if !errors.As(err, &wrong) || wrong.Fields[0].Code != c.code || wrong.Fields[0].Message.ZH == "" ||
			wrong.Fields[0].Message.EN == "" {
			t.Errorf("%s: %v", name, err)
		}
		if left := spooled(t, b.Dir); len(left) > 0 {
			t.Errorf("%s: left %v", name, left)
		}
		if after, err := b.System.Lists.ImportJob(b.People["duty"], job.ID); err != nil || after.Files != nil || after.State != "mapping" {
			t.Errorf("%s: the job has %+v (%v)", name, after.Files, err)
		}
	}
	if listed(b) != 0 {
		t.Error("something was imported")
	}
}

// TestWrongNamesOfScans: told by row and column, and nothing is written.
func TestWrongNamesOfScans(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	two := zipOf(t, entry{name: "甲/a.pdf", body: scan}, entry{name: "乙/a.pdf", body: scan})
	for name, c := range map[string]struct {
		cell    string
		archive []byte
	}{
		"not there":     {"b.pdf", two},
		"one of two":    {"a.pdf", two},
		"no archive":    {"a.pdf", nil},
		"second of two": {"甲/a.pdf；丙.pdf", two},
	} {
		job, err := beginWith(b, "duty", strings.Replace(oneRow, "a.pdf", c.cell, 1), c.archive)
		if err != nil || job.State != "mapping" || job.ErrorCount != 1 || job.Errors[0].Column != 5 || job.Errors[0].Row != 2 {
			t.Errorf("%s: %s %+v %v", name, job.State, job.Errors, err)
		}
	}
	// A link names the place on the PC where the list was kept.
	for _, cell := range []string{`D:\档案\甲\a.pdf`, "../档案/乙"} {
		job, err := beginWith(b, "duty", strings.Replace(oneRow, "a.pdf", cell, 1), two)
		if err != nil || job.State != "checked" || job.Files.Used != 1 {
			t.Errorf("%s: %s %+v %v", cell, job.State, job.Errors, err)
		}
	}
	// The desk may attach to what it brings, as to all that it reports.
	job, err := b.BeginImport(
		b.People["duty"],
		"mediation",
		"m.csv",
		[]byte("案号,案件名称,纠纷类别,调解委员会,申请人,被申请人,附件\n旧1,采光,0201,枫桥镇人民调解委员会,甲某,乙某,甲\n"),
	)
	if err == nil {
		job, err = b.System.Lists.PutBundle(b.People["duty"], job.ID, bytes.NewReader(two))
	}
	if err != nil || job.State != "checked" || job.Files.Used != 1 {
		t.Errorf("%+v %v", job.Errors, err)
	}
	if _, err := b.System.Lists.PutBundle(b.People["leader"], job.ID, bytes.NewReader(two)); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("another's job: %v", err)
	}
	roster, err := b.BeginImport(b.People["duty"], lists.ListRosters, "r.csv", []byte("日期,班次\n2026-03-05,白班\n"))
	if err != nil {
		t.Fatal(err)
	}
	var wrong *errs.InputError
	if _, err := b.System.Lists.PutBundle(b.People["duty"], roster.ID, bytes.NewReader(two)); !errors.As(err, &wrong) ||
		wrong.Fields[0].Code != "no_files" {
		t.Errorf("a roster with attachments: %v", err)
	}
}

// noise does not shrink.
func noise(n int) string {
	b := make([]byte, n)
	rand.Read(b)
	return string(b)
}

// TestLostArchiveUndoesTheImport: rows without their scans do not stay.
func TestLostArchiveUndoesTheImport(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	job, err := beginWith(b, "duty", oneRow+"旧2,第二件,民生服务,枫源村,\n", zipOf(t, entry{name: "a.pdf", body: scan + noise(200<<10)}))
	if err != nil || job.State != "checked" {
		t.Fatal(job.Errors, err)
	}
	j, err := b.System.Lists.Job(b.People["duty"], job.ID)
	if err != nil {
		t.Fatal(err)
	}
	if err := j.Bundle.Close(); err != nil { // the disk gives it back no more
		t.Fatal(err)
	}
	if job = commit1(b, job.ID); job.State != "failed" || listed(b) != 0 {
		t.Fatalf("%+v, %d listed", job, listed(b))
	}
	b.Verify()
}
