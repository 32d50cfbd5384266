package geo

import (
	"math"
	"testing"
)

func TestNamesOfSystemsInDegrees(t *testing.T) {
	for name, want := range map[string]bool{
		"urn:ogc:def:crs:OGC:1.3:CRS84": true, "urn:ogc:def:crs:EPSG::4490": true, "urn:ogc:def:crs:EPSG:6.6:4326": true, "4490": true,
		"http://www.opengis.net/def/crs/EPSG/0/4490": true, "EPSG:4480": true, "epsg 4490": true, "CGCS_2000": true, "GCS_WGS_1984": true,
		"China Geodetic Coordinate System 2000": true, "GCS_China_Geodetic_Coordinate_System_2000": true, "2000国家大地坐标系": true,
		"EPSG:4490 - China Geodetic Coordinate System 2000": true, `GEOGCS["CGCS2000",DATUM["China_2000"]]`: true,

		"EPSG:4549": false, "EPSG:44900": false, "EPSG:3857": false, "GCJ-02": false, "": false, "WGS 84 / UTM zone 51N": false,
		"CGCS2000 / 3-degree Gauss-Kruger CM 120E": false, "CGCS2000_3_Degree_GK_Zone_40": false, "WGS 84 / Pseudo-Mercator": false,
		`PROJCS["x",GEOGCS["CGCS2000"]]`: false, `GEOGCS["Beijing 1954",DATUM["Beijing_1954",TOWGS84[15.8,-154.4,-82.3]]]`: false,
	} {
		if degrees(name) != want {
			t.Errorf("%q: want %v", name, want)
		}
	}
}

// The expected points are the examples of the coordtransform library, which converts the other way for GCJ-02.
func TestPointsOfWebMaps(t *testing.T) {
	near := func(lng, lat, wantLng, wantLat float64) {
		t.Helper()
		if math.Hypot(lng-wantLng, lat-wantLat) > 2e-6 {
			t.Errorf("got %f,%f, want %f,%f", lng, lat, wantLng, wantLat)
		}
	}
	lng, lat := FromGCJ02(116.41024449916938, 39.91640428150164)
	near(lng, lat, 116.404, 39.915)
	lng, lat = FromBD09(116.404, 39.915)
	lng, lat = toGCJ(lng, lat)
	near(lng, lat, 116.39762729119315, 39.90865673957631)
}
