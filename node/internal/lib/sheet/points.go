package sheet

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// The parts of a point that may have columns of their own, as the ends of their keys.
const (
	lngKey   = "/lng"
	latKey   = "/lat"
	datumKey = "/datum"
)

// PointColumns returns the fields by which a point may come in two columns, with a third that names the coordinate system.
// Their values arrive as the value of the point.
func PointColumns(point Field) []Field {
	part := func(key, zh, en string, synonyms ...string) Field {
		return Field{Key: point.Key + key, Title: domain.Text{ZH: zh, EN: en}, Type: TypeText, Fold: true, Helper: true, Synonyms: synonyms}
	}
	return []Field{
		part(lngKey, "经度", "Longitude", "东经", "lng", "lon", "long", "坐标经度", "经度坐标", "位置经度", "中心经度", "经度E", "经度X", "jd"),
		part(latKey, "纬度", "Latitude", "北纬", "lat", "坐标纬度", "纬度坐标", "位置纬度", "中心纬度", "纬度N", "纬度Y", "维度", "wd"),
		part(datumKey, "坐标系", "Coordinate system", "坐标系统", "坐标类型", "坐标系类型", "坐标来源", "datum", "crs"),
	}
}

// checkPoint refuses a mapping that has half a point, or the same point twice. used holds the column of each field.
func checkPoint(f Field, used map[string]int) error {
	lng, lat := used[f.Key+lngKey], used[f.Key+latKey]
	switch {
	case f.Type != TypePoint:
	case (lng == 0) != (lat == 0):
		return mappingError("half_point", lng+lat, f.Key, "经度和纬度要各有一列，请再选出另一列",
			"Longitude and latitude each need a column. Choose the other one.")
	case lng > 0 && used[f.Key] > 0:
		return mappingError("field_twice", used[f.Key], f.Key, "“"+f.Title.ZH+"”和经度、纬度两列只能留一种",
			"Keep either "+f.Title.EN+" or the columns of longitude and latitude.")
	}
	return nil
}

// angle is a number of degrees, perhaps with minutes and seconds.
const angle = `-?\d{1,3}(?:\.\d+)?(?: ?[°º度](?: ?\d{1,2}(?:\.\d+)? ?['′’分](?: ?\d{1,2}(?:\.\d+)? ?(?:["″”秒]|''|′′|’’)?)?)?)?`

const (
	sideBefore = `(东经|西经|北纬|南纬|经度|纬度|lng|lon|lat|[EWNS]) ?[:=]? ?(` + angle + `)`
	sideBehind = `(` + angle + `) ?([EWNS])`
	between    = `[\s,;/、|]`
)

var (
	pairBefore = regexp.MustCompile(`(?i)^` + sideBefore + between + `*` + sideBefore + `$`)
	pairBehind = regexp.MustCompile(`(?i)^` + sideBehind + between + `*` + sideBehind + `$`)
	pairBare   = regexp.MustCompile(`^(` + angle + `)` + between + `+(` + angle + `)$`)
	oneAngle   = regexp.MustCompile(`(?i)^(?:` + sideBefore + `|(` + angle + `) ?([EWNS])?)$`)
	enclosed   = regexp.MustCompile(`(?i)^(?:point ?)?[(\[] ?(.*?) ?[)\]]$`)
	angleParts = regexp.MustCompile(`\d+(?:\.\d+)?`)
)

// isLatitude reports whether the letter or word beside an angle names a latitude.
func isLatitude(side string) bool {
	return strings.Contains(side, "纬") || slices.Contains([]string{"n", "s", "lat"}, strings.ToLower(side))
}

// degreesOf reads an angle in millionths of a degree. A side, if there is one, must be of the wanted axis.
func degreesOf(text, side string, latitude bool) (int64, bool) {
	most := map[bool]int64{true: 90, false: 180}[latitude]
	parts := angleParts.FindAllString(text, -1)
	n, ok := microDegrees(parts[0], most)
	rest := 0.0
	for i, part := range parts[1:] {
		x, err := strconv.ParseFloat(part, 64)
		ok = ok && err == nil && x < 60 && !strings.Contains(parts[i], ".")
		rest += x / math.Pow(60, float64(i+1))
	}
	n += int64(math.Round(rest * 1e6))
	ok = ok && n <= most*1e6 && (side == "" || isLatitude(side) == latitude)
	if text[0] == '-' || slices.Contains([]string{"w", "s", "西经", "南纬"}, strings.ToLower(side)) {
		n = -n
	}
	return n, ok
}

// coordinate reads a cell that holds a longitude or a latitude: 120.41, E120.41, 120°24′36″E.
func coordinate(s string, latitude bool) (int64, bool) {
	m := oneAngle.FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	return degreesOf(m[2]+m[3], m[1]+m[4], latitude)
}

// point reads both coordinates from one cell. Without letters the longitude comes first, as on Chinese maps.
func (f *Field) point(s string) (any, *CellError) {
	s = enclosed.ReplaceAllString(s, "$1")
	var angles, sides [2]string
	if m := pairBefore.FindStringSubmatch(s); m != nil {
		sides, angles = [2]string{m[1], m[3]}, [2]string{m[2], m[4]}
	} else if m := pairBehind.FindStringSubmatch(s); m != nil {
		sides, angles = [2]string{m[2], m[4]}, [2]string{m[1], m[3]}
	} else if m := pairBare.FindStringSubmatch(s); m != nil {
		angles = [2]string{m[1], m[2]}
	}
	if isLatitude(sides[0]) {
		slices.Reverse(sides[:])
		slices.Reverse(angles[:])
	}
	if angles[0] != "" {
		lng, okLng := degreesOf(angles[0], sides[0], false)
		if lat, ok := degreesOf(angles[1], sides[1], true); ok && okLng {
			return Point{lng, lat}, nil
		}
	}
	return nil, wrong("bad_point", f.Title.ZH+"应写成“经度,纬度”，如 120.4397,29.7923",
		f.Title.EN+" must be longitude,latitude, such as 120.4397,29.7923.")
}

func badCoordinate(latitude bool) *CellError {
	if latitude {
		return wrong("bad_point", "纬度应为 -90 到 90 之间的小数，如 29.7923（经纬度是否写反？）",
			"The latitude must be a decimal number from -90 to 90. Are the two swapped?")
	}
	return wrong("bad_point", "经度应为 -180 到 180 之间的小数，如 120.4397", "The longitude must be a decimal number from -180 to 180.")
}

// locate joins the columns of each point, and converts it to WGS-84.
func (c *Converter) locate(out *Record, r Row) {
	for _, f := range c.points {
		column := func(part string) int { return slices.Index(c.mapping, f.Key+part) }
		var texts []string
		for _, part := range []string{lngKey, latKey, datumKey} {
			s, _ := out.Values[f.Key+part].(string)
			if delete(out.Values, f.Key+part); isDash(s) || slices.Contains(none, strings.ToLower(s)) {
				s = ""
			}
			texts = append(texts, s)
		}
		at := max(column(""), column(lngKey))
		if texts[0]+texts[1] != "" || f.Required && column(lngKey) >= 0 {
			lng, okLng := coordinate(texts[0], false)
			lat, okLat := coordinate(texts[1], true)
			if !okLng || !okLat {
				c.fail(out, r, column(map[bool]string{false: lngKey, true: latKey}[okLng]), badCoordinate(okLng))
				continue
			}
			out.Values[f.Key] = Point{lng, lat}
		}
		p, given := out.Values[f.Key].(Point)
		if !given || p == (Point{}) && !f.Required { // Systems write 0,0 where they have no position.
			delete(out.Values, f.Key)
			continue
		}
		if texts[2] != "" {
			at = column(datumKey)
		}
		p, err := c.straighten(p, texts[2], at, column(latKey))
		if out.Values[f.Key] = p; err != nil {
			c.fail(out, r, at, err)
		}
	}
}

// straighten converts a point from the system that its row, its columns or its table names.
func (c *Converter) straighten(p Point, said string, columns ...int) (Point, *CellError) {
	system := datumOf(said)
	if said != "" {
		system = cmp.Or(system, datumUnusable)
	} else {
		for _, i := range columns {
			if i >= 0 {
				system = system.and(datumOf(c.table.Header[i]))
			}
		}
	}
	switch system = cmp.Or(system, c.tableDatum()); system {
	case datumUnusable:
		return p, wrong("bad_datum", "坐标系不明确或无法换算。请只写明一种：WGS-84、CGCS2000、GCJ-02（高德、腾讯）或 BD-09（百度）",
			"The coordinate system is unclear or cannot be converted. "+
				"Name one of WGS-84, CGCS2000, GCJ-02 (Amap, Tencent) and BD-09 (Baidu).")
	case datumGCJ, datumBaidu:
		c.note(domain.Text{ZH: "表中的坐标是 " + string(system) + " 坐标，已换算成 WGS-84",
			EN: "The table's coordinates are in " + string(system) + " and were converted to WGS-84."})
	}
	return system.toWGS84(p), nil
}
