package sheet

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/geo"
)

// datum is a coordinate system. Points from Chinese web maps lie some 500 m (GCJ-02) or 1 km (BD-09) off those of a receiver.
type datum string

const (
	datumEarth    datum = "WGS-84" // also CGCS2000, which differs by less than a metre
	datumGCJ      datum = "GCJ-02"
	datumBaidu    datum = "BD-09"
	datumUnusable datum = "?" // two different ones, or one that needs local parameters
)

// datumNames has the names of systems, and then those of the maps that use them. A system's own name says more than a map's.
var datumNames = []map[datum]*regexp.Regexp{
	{
		datumEarth:    regexp.MustCompile(`wgs[-_ ]?(19)?84|cgcs[-_ ]?(2000)?|(国家|大地)2000|2000(国家)?(大地)?坐标|epsg:?(4326|4490)`),
		datumGCJ:      regexp.MustCompile(`gcj[-_ ]?(0?2)?|火星|国测局?`),
		datumBaidu:    regexp.MustCompile(`bd[-_ ]?09(ll)?`),
		datumUnusable: regexp.MustCompile(`(北京|bj)[-_ ]?(19)?54|西安[-_ ]?(19)?80`),
	},
	{
		datumEarth: regexp.MustCompile(`gps|北斗|天地图`),
		datumGCJ:   regexp.MustCompile(`高德(地图)?|腾讯(地图)?|amap|gaode`),
		datumBaidu: regexp.MustCompile(`百度(地图)?|baidu`),
	},
}

var (
	denied         = regexp.MustCompile(`(非|不是|不要|不得|不能|不用|勿)[^,;。)]*`)
	speaksOfPoints = regexp.MustCompile(`坐标|经纬度|经度`)
)

// datumOf returns the system that a text names, or "".
func datumOf(text string) (found datum) {
	text = denied.ReplaceAllString(strings.ToLower(fold(text)), "")
	for _, names := range datumNames {
		for system, name := range names {
			if name.MatchString(text) {
				found = found.and(system)
			}
		}
		if found != "" {
			break
		}
	}
	return found
}

// and combines what two texts say.
func (d datum) and(other datum) datum {
	if d != "" && other != "" && d != other {
		return datumUnusable
	}
	return cmp.Or(d, other)
}

// withoutDatum removes the name of a system from a heading: 高德经度 is a longitude.
func withoutDatum(heading string) string {
	for _, names := range datumNames {
		for _, name := range names {
			heading = name.ReplaceAllString(heading, "")
		}
	}
	return heading
}

// datum returns the system that the title, the notes or the names of sheet and file name, or "".
func (t *Table) datum() (found datum) {
	lines := append(slices.Clone(t.Above), t.Sheet, t.file)
	if t.src != nil && slices.ContainsFunc(t.Header, mayHoldPoints) {
		notes, _ := t.Asides() // Whoever reads the rows meets the same error.
		for _, note := range notes {
			lines = append(lines, note.whole)
		}
	}
	for _, line := range lines {
		if speaksOfPoints.MatchString(line) {
			found = found.and(datumOf(line))
		}
	}
	return found
}

var pointHeading = regexp.MustCompile(`(?i)坐标|经纬|[经纬]度|东经|北纬|位置|定位|lng|lon|lat|point|position|^x$|^jd$`)

func mayHoldPoints(heading string) bool { return pointHeading.MatchString(heading) }

func (d datum) toWGS84(p Point) Point {
	lng, lat := float64(p.Lng)/1e6, float64(p.Lat)/1e6
	switch d {
	case datumGCJ:
		lng, lat = geo.FromGCJ02(lng, lat)
	case datumBaidu:
		lng, lat = geo.FromBD09(lng, lat)
	}
	return Point{int64(math.Round(lng * 1e6)), int64(math.Round(lat * 1e6))}
}
