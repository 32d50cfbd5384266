package papers_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	"image/jpeg"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func dossierOf(b *apptest.Box, r *domain.Record) (route.File, error) {
	got, err := b.Route("getDossier").Take(&route.Call{Context: b.T.Context(), Caller: b.People["mediator"], Request: about{id: r.ID}}, nil)
	file, _ := got.(route.File)
	return file, err
}

// about is a request whose path names a record.
type about struct {
	route.Request
	id envelope.RecordID
}

func (a about) Param(string) string { return a.id.String() }

// bound returns a dossier. With FENGQIAO_PAPERS=DIR it is kept for the eye and for validators.
func bound(b *apptest.Box, r *domain.Record, name string) []byte {
	b.T.Helper()
	out, err := dossierOf(b, r)
	if keep := os.Getenv("FENGQIAO_PAPERS"); keep != "" && err == nil {
		err = os.WriteFile(filepath.Join(keep, name+".pdf"), out.Body, 0o600)
	}
	if err != nil {
		b.T.Fatal(err)
	}
	return out.Body
}

func sheetsOf(file []byte) int { return len(regexp.MustCompile(`/Type ?/Page\b`).FindAll(file, -1)) }

func bookmarksOf(file []byte) int { return len(regexp.MustCompile(`/Dest ?\[`).FindAll(file, -1)) }

// expectText has PDFium read a file, and compares without white space.
func expectText(t *testing.T, file []byte, wanted ...string) {
	t.Helper()
	var reader extract.Reader
	var text string
	err := reader.Contents(t.Context(), file, 0, func(int, []string) {}, func(page extract.Sheet, err error) bool {
		fixture.Must(t, err)
		text += page.Text
		return true
	})
	if err = errors.Join(err, reader.Close()); err != nil {
		t.Fatal(err)
	}
	text = strings.Join(strings.Fields(text), "")
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("no %s in %s", want, text)
		}
	}
}

func attach(b *apptest.Box, r *domain.Record, name string, file []byte) {
	b.T.Helper()
	if _, err := b.Attach(b.T.Context(), b.People["mediator"], r.ID, files.Upload{Name: name, Body: bytes.NewReader(file)}); err != nil {
		b.T.Fatal(err)
	}
}

func TestEachPaperOfADossierTakesOneSheet(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, def := whole(b, "mediation")
	file := bound(b, r, "archival-papers")
	if want := 2 + len(def.Documents); sheetsOf(file) != want || bookmarksOf(file) != want {
		t.Errorf("%d sheets and %d bookmarks, want %d of each", sheetsOf(file), bookmarksOf(file), want)
	}
}

// stripedScan is an uncompressed TIFF of black and white pages.
func stripedScan(pages int) []byte {
	const side = 400
	order, file := binary.LittleEndian, []byte("II*\x00")
	for page := range pages {
		pixels := len(file) + 4
		file = order.AppendUint32(file, uint32(pixels+side*side/8))
		for y := range side {
			file = append(file, bytes.Repeat([]byte{byte(255 * (y / (10 + 20*page) % 2))}, side/8)...)
		}
		entries := [][2]int{{256, side}, {257, side}, {258, 1}, {259, 1}, {262, 0}, {273, pixels}, {278, side}, {279, side * side / 8}}
		file = order.AppendUint16(file, uint16(len(entries)))
		for _, e := range entries {
			file = order.AppendUint32(append(order.AppendUint16(file, uint16(e[0])), 4, 0, 1, 0, 0, 0), uint32(e[1]))
		}
	}
	return order.AppendUint32(file, 0)
}

func TestDossierKeepsRareCharactersAndScans(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewCase(map[string]any{"title": "张𬱖与𠙶田😀已经ئەلى纠纷"})
	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewRGBA(image.Rect(0, 0, 300, 200)), nil); err != nil {
		t.Fatal(err)
	}
	for name, file := range map[string][]byte{"收条.tif": stripedScan(3), "损坏.tif": stripedScan(2)[:30_000], "现场.jpg": photo.Bytes()} {
		attach(b, r, name, file)
	}
	file := bound(b, r, "archival-scans")
	expectText(t, file, "田[U+1F600]已经[U+0626U+06D5U+0644U+0649]纠纷", "Unicode编码", "损坏.tif另附", "-4-")
	// Our reader skips characters outside the basic plane, so 𬱖 and 𠙶 are looked up in the ToUnicode map.
	if !bytes.Contains(file, []byte("<E000> <D873DC56>")) || !bytes.Contains(file, []byte("<E001> <D841DE76>")) {
		t.Error("a rare character is not in the font")
	}
	if sheetsOf(file) != 2+3+1 || !bytes.Contains(file, []byte("<pdfaid:part>2")) {
		t.Errorf("%d sheets, want cover, contents, three of the scan and a photo, as PDF/A", sheetsOf(file))
	}
}

// stampedScan has a page that is turned, and a page whose stamp is an annotation. Readers rebuild its missing table of offsets.
const stampedScan = `%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Count 2/Kids[3 0 R 4 0 R]>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 200 300]/Rotate 90/Contents 5 0 R/Resources 7 0 R>> endobj
4 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 200 300]/Contents 5 0 R/Resources 7 0 R
/Annots[<</Subtype/Stamp/F 4/Rect[50 50 150 100]/AP<</N 6 0 R>>>>]>> endobj
5 0 obj <</Length 55>> stream
5 5 190 290 re S BT /F 20 Tf 20 250 Td (RECEIPT) Tj ET 
endstream endobj
6 0 obj <</Subtype/Form/BBox[0 0 100 50]/Resources 7 0 R/Length 35>> stream
BT /F 20 Tf 5 20 Td (STAMP) Tj ET  
endstream endobj
7 0 obj <</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Courier>>>>>> endobj
trailer <</Root 1 0 R>>
%%EOF`

func TestDossierHoldsThePagesOfAPDFWithTheirStamps(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewCase(nil)
	attach(b, r, "收条.pdf", []byte(stampedScan))
	file := bound(b, r, "mixed")
	expectText(t, file, "收条.pdf1-2", "RECEIPT", "STAMP", "-2-")
	if sheetsOf(file) != 4 || bookmarksOf(file) != 3 || bytes.Contains(file, []byte("<pdfaid:part>")) {
		t.Errorf("%d sheets and %d bookmarks, or pages that nobody validated are called PDF/A", sheetsOf(file), bookmarksOf(file))
	}
}

func TestBoxWithoutAFontSaysSo(t *testing.T) {
	t.Setenv("XDG_DATA_DIRS", t.TempDir())
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	b := apptest.New(t)
	r := b.NewCase(nil)
	var refusal *route.TurnedAway
	if _, err := dossierOf(b, r); !errors.As(err, &refusal) || !strings.Contains(refusal.ZH, "fonts-noto-cjk") {
		t.Errorf("%v", err)
	}
	printed(b, "mediator", r, "agreement")
}

func TestCoverOfAnImportedCaseHasItsOwnDates(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.ImportTwoRows("mediation", "编号,纠纷名称,纠纷类型,受理日期,调解结果,协议日期,调解委员会\n"+
		"旧1号,分家,婚姻家庭,2024-03-05,调解成功,2024-03-20,"+fixture.Committee+"\n旧2号,货款,生产经营,,调解不成功,,"+fixture.Committee+"\n")
	var covers string
	page, err := b.Records(t.Context(), b.People["leader"], view.Query{Kinds: []string{"mediation"}, Queue: "all", Limit: 10})
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range page.Items {
		covers += printed(b, "leader", row.Record, "cover")
	}
	for _, want := range []string{"立案日期</th><td>2024年3月5日<", "结案日期</th><td>2024年3月20日<", "立案日期</th><td><"} {
		if !strings.Contains(covers, want) {
			t.Errorf("no %s in %s", want, covers)
		}
	}
}
