package scan

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"errors"
	"fmt"
	"image/jpeg"
	"strings"
	"testing"
)

// inTurns reads a file as a queue does: one picture at a time, and with the reading stored after each turn.
func inTurns(t *testing.T, l limits, file []byte) (r Reading, turns int) {
	t.Helper()
	for ; !r.Done(); turns++ {
		var stored bytes.Buffer
		next, err := l.carryOn(t.Context(), file, r, 1)
		if err = errors.Join(err, next.Write(&stored, "")); err == nil {
			r, _, err = Load(&stored)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return r, turns
}

func withoutOCR(t *testing.T, l limits, file []byte) (Reading, int) {
	l.NoWeights = true
	return inTurns(t, l, file)
}

// gigabytes stands for a member of 3 GiB of blanks.
const gigabytes = "<gigabytes>"

// zipOf packs pairs of a name and a content.
func zipOf(t *testing.T, pairs ...string) []byte {
	t.Helper()
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for ; len(pairs) > 0; pairs = pairs[2:] {
		header, data, create := &zip.FileHeader{Name: pairs[0], Method: zip.Deflate}, []byte(pairs[1]), z.CreateHeader
		if pairs[1] == gigabytes {
			var block bytes.Buffer
			w, err := flate.NewWriter(&block, flate.DefaultCompression)
			check(err)
			_, err = w.Write(bytes.Repeat([]byte(" "), 1<<20))
			check(errors.Join(err, w.Flush()))
			data, create = append(bytes.Repeat(block.Bytes(), 3<<10), 3, 0), z.CreateRaw
			header.CompressedSize64, header.UncompressedSize64 = uint64(len(data)), 3<<30
		}
		w, err := create(header)
		check(err)
		_, err = w.Write(data)
		check(err)
	}
	check(z.Close())
	return out.Bytes()
}

const heic = "\x00\x00\x00\x18ftypheic\x00\x00\x00\x00"

func TestEveryFileEndsInAState(t *testing.T) {
	needsProcess(t)
	const types = "[Content_Types].xml"
	for name, c := range map[string]struct {
		file []byte
		want Problem
	}{
		"text":      {[]byte("BM,MZ\n1,2"), ""},
		"empty":     {nil, ""},
		"icon":      {claiming(t, 64, 64), ""},
		"sound":     {[]byte("#!AMR\n\x00"), ""},
		"photo":     {testFile(t, "page.webp"), NoWeights},
		"broken":    {[]byte("\xff\xd8\xff\xe0 and nothing else"), Broken},
		"HEIC":      {[]byte(heic), HEIC},
		"RAR":       {[]byte("Rar!\x1a\x07\x00"), OtherArchive},
		"7z":        {[]byte("7z\xbc\xaf\x27\x1c"), OtherArchive},
		"unknown":   {[]byte("AC1027\x00\x00\x00\x00\x00\x01\x02\xff\x03"), Unknown},
		"PNG bomb":  {claiming(t, 30_000, 30_000), TooLarge},
		"ZIP bomb":  {zipOf(t, "a.txt", gigabytes), Bomb},
		"docx bomb": {zipOf(t, types, "<Types/>", "word/document.xml", gigabytes), Bomb},
		"xlsx bomb": {zipOf(t, types, "<Types/>", "xl/workbook.xml", "<workbook/>", "xl/sharedStrings.xml", gigabytes), Bomb},
		"PDF bomb":  {pdfOf(t, strings.Repeat(" ", mostStream+1)), Bomb},
	} {
		got, _ := withoutOCR(t, usual, c.file)
		s, state := got.Summary(""), StateUnread
		if c.want == "" {
			state = StateRead
		}
		if s.State() != state || s.Version != Version || c.want != "" && !strings.HasSuffix(s.Trouble().EN, c.want.Text().EN) {
			t.Errorf("%s: %+v", name, s)
		}
	}
}

func TestPrivateCharactersAreNotRead(t *testing.T) {
	needsProcess(t)
	private := strings.Repeat("\ue001\ue002\ue003\ue004，", 10)
	for text, want := range map[string]State{
		private: StateUnread, "调解协议" + private: StatePartial, "申请人王\ue001明": StateRead, strings.Repeat("\uf0a8是\uf0fe否", 20): StateRead,
	} {
		for format, file := range map[string][]byte{
			"text": []byte(text), "ZIP": zipOf(t, "a.txt", text),
			"DOCX": zipOf(t, "word/document.xml", "<document><p><t>"+text+"</t></p></document>"),
			"XLSX": zipOf(t, "xl/workbook.xml", `<workbook><sheet id="a"/></workbook>`, "xl/1.xml", "<row><c><t>"+text+"</t></c></row>",
				"xl/_rels/workbook.xml.rels", `<Relationships><Relationship Id="a" Target="1.xml"/></Relationships>`),
			"OFD": zipOf(t, "OFD.xml", "<OFD><DocRoot>d.xml</DocRoot></OFD>", "d.xml", `<Document><Page BaseLoc="p.xml"/></Document>`,
				"p.xml", "<Page><TextObject><TextCode>"+text+"</TextCode></TextObject></Page>"),
		} {
			got, _ := withoutOCR(t, usual, file)
			if s := got.Summary(""); s.State() != want || strings.HasSuffix(s.Trouble().EN, Garbled.Text().EN) == (want == StateRead) {
				t.Errorf("%s with %q is %s, want %s: %+v", format, text, s.State(), want, s)
			}
		}
	}
}

func TestCellsHaveTheWordsOfTheirFormat(t *testing.T) {
	needsProcess(t)
	got, _ := withoutOCR(t, usual, zipOf(t, "xl/workbook.xml", `<workbook><sheet id="a"/></workbook>`,
		"xl/_rels/workbook.xml.rels", `<Relationships><Relationship Id="a" Target="1.xml"/></Relationships>`,
		"xl/sharedStrings.xml", "<sst><si><t>013</t></si></sst>",
		"xl/styles.xml", `<styleSheet><numFmt numFmtId="170" formatCode='"调字"000"号"'/><numFmt numFmtId="171" formatCode='"调字"@"号"'/>
			<cellXfs><xf numFmtId="170"/><xf numFmtId="171"/><xf numFmtId="49"/></cellXfs></styleSheet>`,
		"xl/1.xml", `<row><c s="0"><v>12</v></c><c s="1" t="s"><v>0</v></c><c s="1" t="inlineStr"><is><t>014</t></is></c>
			<c s="0" t="s"><v>0</v></c><c s="2" t="s"><v>0</v></c></row>`))
	if texts := fmt.Sprint(got.Summary("").Texts); texts != "[调字012号\t调字013号\t调字014号\t013\t013]" {
		t.Errorf("the cells are %q", texts)
	}
}

func TestArchiveIsReadAroundItsBadMembers(t *testing.T) {
	needsWeights(t)
	inner := zipOf(t, "a.gif", string(testFile(t, "page.gif")), "b.txt", "回访记录")
	file := zipOf(t, "1.txt", gigabytes, "2.zip", string(inner), "3.jpg", heic,
		"4.doc", string(pdfOf(t, set(9, 380, "第一页"), set(9, 380, "第二页"))))
	got, turns := inTurns(t, usual, file)
	var pages []string
	for _, page := range got.Pages {
		pages = append(pages, page.File+":"+page.Exact+string(page.Problem))
	}
	const want = "[1.txt:unpacks_too_large 2.zip/a.gif: 2.zip/b.txt:回访记录 3.jpg:heic 4.doc:第一页 4.doc:第二页]"
	if fmt.Sprint(pages) != want || got.Total != len(pages) || turns != 3 {
		t.Fatalf("%v of %d in %d turns", pages, got.Total, turns)
	}
	if s := got.Summary(""); s.State() != StatePartial || s.Outdated() || !strings.Contains(s.Trouble().ZH, "；3.jpg：不能识别 HEIC") {
		t.Errorf("%s: %s", s.State(), s.Trouble().ZH)
	}
	got.Pages[1].Turn = 0
	shown, err := ShowPage(t.Context(), file, got, 1)
	if img, decoded := jpeg.Decode(bytes.NewReader(shown)); err != nil || decoded != nil || looks(img) != upright {
		t.Errorf("the picture in the inner archive: %v, %v", err, decoded)
	}
	if _, err := ShowPage(t.Context(), file, got, 2); !errors.Is(err, NoPicture) || got.Pages[2].Showable() {
		t.Errorf("a text is shown: %v", err)
	}
	if got, _ = withoutOCR(t, usual, inner); got.Summary("").State() != StatePartial || !got.Summary("").Outdated() {
		t.Errorf("what was read before the weights arrived: %+v", got)
	}
}

func TestLongTextIsWholeOrSaidToBeCut(t *testing.T) {
	needsProcess(t)
	file := []byte(strings.Repeat("由南宫小雨到场见证。", 40_000))
	got, turns := withoutOCR(t, usual, file)
	if s := got.Summary(""); turns != 1 || s.State() != StateRead || strings.Count(strings.Join(s.Texts, "|"), "南宫小雨") != 40_000 {
		t.Errorf("%s, %d pages in %d turns", s.State(), s.Total, turns)
	}
	short := usual
	short.Text = len(file) / 2
	if got, _ = withoutOCR(t, short, file); got.Problem != TooLong || got.Summary("").State() != StatePartial {
		t.Errorf("%q after %d pages", got.Problem, len(got.Pages))
	}
}
