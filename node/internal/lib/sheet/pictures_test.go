package sheet

import "testing"

// TestPicturesOfRows: those that WPS puts into cells and those that float over
// cells are found by their row.
func TestPicturesOfRows(t *testing.T) {
	const rels, image = `<Relationships>`, `http://schemas.openxmlformats.org/officeDocument/2006/relationships/image`
	body := data(
		inline(1, "姓名", "手机", "村"),
		`<row r="2"><c r="A2" t="inlineStr"><is><t>张三</t></is></c><c r="C2" t="str"><f>_xlfn.DISPIMG("ID_B",1)</f><v>=DISPIMG("ID_B",`+
			`1)</v></c></row>`,
		inline(3, "李四", "", ""),
		`<row r="4"><c r="A4" t="inlineStr"><is><t>王五</t></is></c><c r="C4" t="str"><v>=DISPIMG("ID_LOST",1)</v></c></row>`,
	)
	table := readList(t, rawWorkbook(t, body, map[string]string{
		"xl/cellimages.xml": `<etc:cellImages xmlns:etc="e" xmlns:xdr="x" xmlns:a="a" xmlns:r="r">` +
			`<etc:cellImage><xdr:pic><xdr:nvPicPr><xdr:cNvPr id="2" name="ID_A"/></xdr:nvPicPr><xdr:blipFill><a:blip r:embed="r1"/>` +
			`</xdr:blipFill></xdr:pic></etc:cellImage>` +
			`<etc:cellImage><xdr:pic><xdr:nvPicPr><xdr:cNvPr id="3" name="ID_B"/></xdr:nvPicPr><xdr:blipFill><a:blip r:embed="r2"/>` +
			`</xdr:blipFill></xdr:pic></etc:cellImage></etc:cellImages>`,
		"xl/_rels/cellimages.xml.rels": rels + `<Relationship Id="r1" ` +
			`Type="` + image + `" Target="media/a.png"/><Relationship Id="r2" Type="` + image + `" Target="media/b.png"/></Relationships>`,
		"xl/worksheets/_rels/sheet1.xml.rels": rels + `<Relationship Id="r1" ` +
			`Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/drawing" Target="../drawings/drawing1.xml"/>` +
			`</Relationships>`,
		"xl/drawings/drawing1.xml": `<xdr:wsDr xmlns:xdr="x" xmlns:a="a" xmlns:r="r"><xdr:twoCellAnchor><xdr:from><xdr:col>3</xdr:col>` +
			`<xdr:row>2</xdr:row></xdr:from><xdr:to><xdr:row>9</xdr:row></xdr:to>` +
			`<xdr:pic><xdr:nvPicPr><xdr:cNvPr id="2" name="图片 1"/></xdr:nvPicPr><xdr:blipFill><a:blip r:embed="r1"/></xdr:blipFill>` +
			`</xdr:pic></xdr:twoCellAnchor></xdr:wsDr>`,
		"xl/drawings/_rels/drawing1.xml.rels": rels + `<Relationship Id="r1" ` +
			`Type="` + image + `" Target="../media/c.png"/></Relationships>`,
		"xl/media/a.png": "a", "xl/media/b.png": "b", "xl/media/c.png": "c",
	}), Options{})
	sheets, err := table.AllPictures()
	rows := sheets[""]
	if err != nil || len(rows) != 2 || len(rows[2]) != 1 || rows[2][0].Name != "b.png" || len(rows[3]) != 1 || rows[3][0].Name != "c.png" {
		t.Errorf("%+v %v", sheets, err)
	}
	if lost, err := table.LostPictures(); err != nil || lost != 1 {
		t.Errorf("%d lost, %v", lost, err)
	}
}
