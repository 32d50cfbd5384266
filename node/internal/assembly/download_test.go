package assembly

import (
	"context"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestDownload: what leaves the box tells neither in its name nor beside its
// picture whom it is about; the original is there for who asks for it, and the
// audit says so.
func TestDownload(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	duty := b.people["duty"]
	r := b.report("duty", "晒谷场有人受伤")
	comment := "N29.716 E120.236"
	taken := "\xff\xd8\xff\xfe\x00\x12" + comment + "\xff\xd9"
	for _, u := range []files.Upload{{Name: "赵某某的伤.JPG", Media: "image/jpeg", Body: strings.NewReader(taken)},
		{Name: "赵某某.log", Media: "text/plain", Body: strings.NewReader(comment)}} {
		var err error
		if r, err = b.Matters.Attach(context.Background(), duty, r.ID, u); err != nil {
			t.Fatal(err)
		}
	}
	read := func(media string, original bool) (string, string) {
		at := slices.IndexFunc(r.Files, func(f domain.File) bool { return f.Media == media })
		d, err := b.Files.Download(duty, r.ID, r.Files[at].Hash, original)
		if err != nil {
			t.Fatal(err)
		}
		defer d.Body.Close()
		body, err := io.ReadAll(d.Body)
		if err != nil || int64(len(body)) != d.Size {
			t.Fatalf("%d bytes of %d, %v", len(body), d.Size, err)
		}
		return d.Name, string(body)
	}
	named := func(name, ending string) bool {
		return regexp.MustCompile("^" + r.Number + `-附件-\d{8}-\d{6}\` + ending + "$").MatchString(name)
	}
	if name, body := read("image/jpeg", false); !named(name, ".jpg") ||
		body != strings.ReplaceAll(taken, comment, strings.Repeat("\x00", len(comment))) {
		t.Errorf("%s: %q", name, body)
	}
	if _, body := read("image/jpeg", true); body != taken {
		t.Errorf("the original is %q", body)
	}
	if name, body := read("text/plain", false); !named(name, ".txt") || body != comment {
		t.Errorf("%s: %q", name, body)
	}
	for action, times := range map[string]int{"open_file": 2, "open_original": 1} {
		if log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: action, Object: r.ID.String(), Limit: 10}); err != nil ||
			len(log) != times {
			t.Errorf("%s: %d entries, %v", action, len(log), err)
		}
	}
}

// TestMediaByContent: a file is what it holds, whatever a PC calls it.
func TestMediaByContent(t *testing.T) {
	t.Parallel()
	const ole, zip = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "PK\x03\x04"
	for _, c := range []struct{ name, claimed, head, want string }{
		{"照片.heic", "", "\x00\x00\x00\x18ftypheic\x00\x00\x00\x00mif1heic", "image/heic"},
		{"视频.mov", "application/octet-stream", "\x00\x00\x00\x14ftypqt  \x00\x00\x00\x00qt  ", "video/quicktime"},
		{"录音.m4a", "", "\x00\x00\x00\x18ftypisom", "audio/mp4"},
		{"协议.docx", "application/wps-office.docx", zip, media.MediaDOCX},
		{"协议", media.MediaDOCX, zip, media.MediaDOCX},
		{"材料.zip", "application/x-zip-compressed", zip, media.MediaZIP},
		{"旧协议.doc", "application/kswps", ole, media.MediaDOC},
		{"台账.et", "application/kset", ole, media.MediaXLS},
		{"新格式.wps", "application/vnd.ms-works", zip, media.MediaDOCX},
		{"汇报.pptx", "", zip, "application/vnd.openxmlformats-officedocument.presentationml.presentation"},
		{"演示.dps", "", ole, "application/vnd.ms-powerpoint"},
		{"系统导出.doc", "application/msword", `{\rtf1\ansi`, "application/rtf"},
		{"扫描.tif", "image/tiff", "II*\x00\x08\x00", "image/tiff"},
		{"截图.jpg", "image/jpeg", "\x89PNG\r\n\x1a\n", "image/png"},
		{"名单.csv", "application/vnd.ms-excel", "姓名,电话\n", media.MediaText},
		{"旧台账.csv", "", "BM,MC\n01,a\n", media.MediaText},
		{"民族.txt", "", "MZ,XM\n", media.MediaText},
		{"截图.bmp", "", "BM\x36\x00\x0c\x00\x00\x00\x00\x00\x36\x00\x00\x00\x28\x00\x00\x00", "image/bmp"},
		{"语音.amr", "", "#!AMR\n\x3c", "audio/amr"},
		{"录音.aac", "audio/aac", "\xff\xf1\x50\x80", "audio/aac"},
		{"带标签.aac", "", "ID3\x04\x00\x00\x00\x00\x00\x23", "audio/aac"},
		{"行车记录.avi", "video/avi", "RIFF\x00\x00\x00\x00AVI LIST\xc0\x00\x00\x00", "video/x-msvideo"},
		{"录像.wmv", "", "\x30\x26\xb2\x75\x8e\x66\xcf\x11\xa6\xd9\x00\xaa\x00\x62\xce\x6c", "video/x-ms-wmv"},
		{"材料.rar", "", "Rar!\x1a\x07\x00", ""},
		{"工具.jpg", "image/jpeg", "MZ\x90\x00", ""},
		{"页面.jpg", "image/jpeg", "<html><script>", ""},
		{"页面.html", "text/plain", "hello", ""},
		{"图.svg", "image/svg+xml", "<svg onload='x'>", ""},
		{"损坏.png", "image/png", "x", ""},
		{"数据.bin", "application/pdf", "\x00\x01\x02\x03", ""},
	} {
		got, err := media.MediaOf(c.name, c.claimed, []byte(c.head))
		if got != c.want || c.want != "" && err != nil || c.want == "" && !fixture.RefusedAs(err, "file: bad_type") {
			t.Errorf("%s: %q %v, want %q", c.name, got, err, c.want)
		}
	}
}
