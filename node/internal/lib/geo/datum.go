package geo

import (
	"math"
	"regexp"
	"strings"
)

// FromGCJ02 converts a point of Amap's or Tencent's maps to WGS-84, in degrees.
func FromGCJ02(lng, lat float64) (float64, float64) {
	p := fromGCJ([2]float64{lng, lat})
	return p[0], p[1]
}

// FromBD09 converts a point of Baidu's maps to WGS-84, in degrees. Baidu shifts and turns GCJ-02 once more.
func FromBD09(lng, lat float64) (float64, float64) {
	const wave = math.Pi * 3000 / 180
	x, y := lng-0.0065, lat-0.006
	radius := math.Hypot(x, y) - 0.00002*math.Sin(y*wave)
	turn := math.Atan2(y, x) - 0.000003*math.Cos(x*wave)
	return FromGCJ02(radius*math.Cos(turn), radius*math.Sin(turn))
}

var (
	// geographic are the names and EPSG codes of WGS-84 and CGCS2000 in degrees, with and without heights.
	geographic = regexp.MustCompile(`CRS:?84|WGS(19)?84|CGCS2000|CHINA(GEODETICCOORDINATESYSTEM)?2000|2000(国家|中国)?大地|(国家|大地)2000|` +
		`(^|EPSG[:/\d.]*[:/]|EPSG|#)(4326|4490|4480|4979)($|\D)`)
	// projected are the words of systems in metres, whose names begin with that of the system in degrees.
	projected = regexp.MustCompile(`PROJC|GAUSS|GK|ZONE|UTM|MERCATOR|ALBERS|LAMBERT|CM\d|GEOCENTRIC|GEOCCS|\b4479|投影|高斯|度带|分带`)
)

// degrees reports a coordinate system of longitude and latitude that a map
// may treat as WGS-84 (CGCS2000 differs by less than a metre).
func degrees(name string) bool {
	name, _, _ = strings.Cut(strings.ToUpper(name), "TOWGS84") // WKT of any other system may say how to get there.
	name = strings.NewReplacer(" ", "", "_", "", "-", "").Replace(name)
	return geographic.MatchString(name) && !projected.MatchString(name)
}
