package docx

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

const (
	namespaces = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" ` +
		`xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"`
	relations = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`
	office    = `http://schemas.openxmlformats.org/officeDocument/2006/relationships/`
	wordType  = `application/vnd.openxmlformats-officedocument.wordprocessingml.`

	contentTypes = `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">` +
		`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
		`<Default Extension="xml" ContentType="application/xml"/>` +
		`<Override PartName="/word/document.xml" ContentType="` + wordType + `document.main+xml"/>` +
		`<Override PartName="/word/styles.xml" ContentType="` + wordType + `styles+xml"/>` +
		`<Override PartName="/word/settings.xml" ContentType="` + wordType + `settings+xml"/>` +
		`<Override PartName="/word/header1.xml" ContentType="` + wordType + `header+xml"/>` +
		`<Override PartName="/word/footer1.xml" ContentType="` + wordType + `footer+xml"/>` +
		`<Override PartName="/docProps/core.xml" ContentType="application/vnd.openxmlformats-package.core-properties+xml"/></Types>`
	packageRelations = relations + `<Relationship Id="rId1" Type="` + office + `officeDocument" Target="word/document.xml"/>` +
		`<Relationship Id="rId2" Type="http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties" ` +
		`Target="docProps/core.xml"/></Relationships>`
	documentRelations = relations + `<Relationship Id="rId1" Type="` + office + `styles" Target="styles.xml"/>` +
		`<Relationship Id="rId2" Type="` + office + `settings" Target="settings.xml"/>` +
		`<Relationship Id="rId3" Type="` + office + `header" Target="header1.xml"/>` +
		`<Relationship Id="rId4" Type="` + office + `footer" Target="footer1.xml"/></Relationships>`

	// A4, margins of 37, 26, 35 and 28 mm.
	upright = sectionBegins + `<w:pgSz w:w="11906" w:h="16838"/>` +
		`<w:pgMar w:top="2098" w:right="1474" w:bottom="1984" w:left="1587" w:header="1134" w:footer="1134" w:gutter="0"/></w:sectPr>`
	compact = sectionBegins + `<w:pgSz w:w="11906" w:h="16838"/>` +
		`<w:pgMar w:top="1418" w:right="1474" w:bottom="1418" w:left="1587" w:header="567" w:footer="567" w:gutter="0"/></w:sectPr>`
	across = sectionBegins + `<w:pgSz w:w="16838" w:h="11906" w:orient="landscape"/>` +
		`<w:pgMar w:top="1418" w:right="1134" w:bottom="1418" w:left="1134" w:header="737" w:footer="567" w:gutter="0"/></w:sectPr>`
	sectionBegins = `<w:sectPr><w:headerReference w:type="default" r:id="rId3"/><w:footerReference w:type="default" r:id="rId4"/>`

	settings = `<w:settings ` + namespaces + `><w:compat>` +
		`<w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/></w:compat></w:settings>`
)

// Fonts stand by name only, as no box may ship them; every office program
// has others for characters that they lack.
const (
	fangSong = "FangSong"
	song     = "SimSun"
	hei      = "SimHei"
)

// look is one paragraph style. Sizes are in half points, lines and spaces in
// twentieths of a point.
type look struct {
	id         Style
	font       string
	size, line int
	align      string // both, center, right, left
	rules      string // of the paragraph: borders, then tabs
	more       string // of the paragraph: indents
	colour     string
	before     int
	after      int
	atLeast    bool // taller lines may be taller
	bold       bool
}

// looks have names of their own: office programs know better than a document
// how "Text" or "Header" must look.
var looks = []look{
	{id: Text, font: fangSong, size: 32, line: 560, align: "both", more: `<w:ind w:firstLineChars="200" w:firstLine="640"/>`},
	{id: Plain, font: fangSong, size: 32, line: 560, align: "both"},
	{id: Right, font: fangSong, size: 32, line: 560, align: "right"},
	{id: Center, font: fangSong, size: 36, line: 640, align: "center"},
	{id: Heading, font: hei, size: 32, line: 560, align: "left", before: 120},
	{id: Title, font: song, size: 44, line: 640, align: "center", after: 160, bold: true},
	{id: Cover, font: song, size: 72, line: 1040, align: "center", before: 1400, bold: true},
	{id: Sign, font: fangSong, size: 28, line: 480, align: "left", before: 600},
	{id: CellText, font: fangSong, size: 24, line: 400, align: "left", atLeast: true},
	{id: Small, font: fangSong, size: 20, line: 300, align: "left", atLeast: true},
	{id: Figure, font: fangSong, size: 20, line: 300, align: "right", atLeast: true},
	{id: Masthead, font: song, size: 56, line: 780, align: "center", bold: true, colour: red},
	{id: Issue, font: fangSong, size: 24, line: 360, align: "center"},
	{id: Issuer, font: fangSong, size: 24, line: 360, align: "left", after: 120,
		rules: `<w:pBdr><w:bottom w:val="single" w:sz="12" w:space="1" w:color="` + red + `"/></w:pBdr>` +
			`<w:tabs><w:tab w:val="right" w:pos="` + strconv.Itoa(Width) + `"/></w:tabs>`},
	{id: "Header", font: hei, size: 28, line: 400, align: "right"},
	{id: "Footer", font: song, size: 28, line: 400, align: "center"},
	{id: "Trace", font: song, size: 18, line: 280, align: "center"},
}

const red = "D7000F"

// in returns the look as a compact document has it.
func (l look) in(c *Compact) look {
	if c == nil {
		return l
	}
	if t, changes := map[Style]Type{Text: c.Text, Plain: c.Text, Heading: c.Text, CellText: c.Table, Small: c.Small}[l.id]; changes {
		l.size, l.line, l.before = t.Size, t.Line, l.before/2
	}
	if l.id == Text {
		l.more = fmt.Sprintf(`<w:ind w:firstLineChars="200" w:firstLine="%d"/>`, 20*l.size)
	}
	return l
}

func styles(c *Compact) string {
	var w strings.Builder
	w.WriteString(
		`<w:styles ` + namespaces + `><w:docDefaults><w:rPrDefault><w:rPr>` +
			`<w:rFonts w:ascii="Times New Roman" w:hAnsi="Times New Roman" w:eastAsia="` + fangSong +
			`"/><w:lang w:val="en-US" w:eastAsia="zh-CN"/></w:rPr></w:rPrDefault></w:docDefaults>`,
	)
	for _, l := range looks {
		l = l.in(c)
		rule, bold, spacing := "exact", "", ""
		if l.atLeast {
			rule = "atLeast"
		}
		if l.bold {
			bold = "<w:b/>"
		}
		spacing = fmt.Sprintf(`<w:spacing w:before="%d" w:after="%d" w:line="%d" w:lineRule="%s"/>`, l.before, l.after, l.line, rule)
		fmt.Fprintf(&w, `<w:style w:type="paragraph" w:styleId="%s"><w:name w:val="Paper %s"/><w:pPr>%s%s%s<w:jc w:val="%s"/></w:pPr>`+
			`<w:rPr><w:rFonts w:eastAsia="%s"/>%s<w:color w:val="%s"/><w:sz w:val="%d"/><w:szCs w:val="%d"/></w:rPr></w:style>`,
			l.id, l.id, l.rules, spacing, l.more, l.align, l.font, bold, cmp.Or(l.colour, "auto"), l.size, l.size)
	}
	w.WriteString(`</w:styles>`)
	return w.String()
}
