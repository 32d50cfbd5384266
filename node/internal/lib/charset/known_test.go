package charset

import (
	"strings"
	"testing"
)

func TestKnown(t *testing.T) {
	const ole = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
	for data, want := range map[string]string{
		"PK\x03\x04....xl/workbook.xml":        "Excel 工作簿",
		"PK\x03\x04....村界.shp":                 "Shapefile",
		"PK\x03\x04....材料.pdf":                 "ZIP",
		ole + "....":                           "旧格式的 Office",
		ole + string(encrypted):                "打开密码",
		"%PDF-1.7":                             "PDF",
		`<?xml version="1.0"?><kml xmlns="x">`: "KML",
		"BM\x00\x00":                           "图片",
		"BM,MC\n1,枫源村\n":                       "",
		"BEGIN:VCALENDAR\r\n":                  "ICS",
		`{"type":"FeatureCollection"}`:         "",
		"":                                     "",
	} {
		format, known := Known([]byte(data))
		zh, en := format.Is()
		if known != (want != "") || !strings.Contains(zh, want) || known && strings.Contains(en, "  ") {
			t.Errorf("%q is called %q, %q", data, zh, en)
		}
	}
}
