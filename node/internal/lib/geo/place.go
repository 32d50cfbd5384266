package geo

import "math"

// Chinese web maps shift the earth by some 500 m (GCJ-02), and outlines drawn
// on them with it. The centre points of the villages show it.

// Centre is where an organisation is known to lie.
type Centre func(code string) (lng, lat float64, known bool)

// Lie says how outlines lie to the centres of their villages.
type Lie int

const (
	Right     Lie = iota
	Shifted       // as the maps of Chinese web services are
	Elsewhere     // far from where they belong
)

// Check compares outlines with centres. Less than two known ones prove nothing.
func Check(areas []Area, centre Centre) Lie {
	known, inside, shifted := 0, 0, 0
	for _, a := range areas {
		lng, lat, ok := centre(a.Code)
		if !ok {
			continue
		}
		known++
		if a.holds(lng, lat) {
			inside++
		}
		if x, y := toGCJ(lng, lat); a.holds(x, y) {
			shifted++
		}
	}
	switch {
	case known < 2 || 2*inside >= known && shifted-inside < max(3, known/10):
		return Right
	case shifted > inside && 2*shifted >= known:
		return Shifted
	}
	return Elsewhere
}

// holds reports a point within one of the polygons.
func (a *Area) holds(lng, lat float64) bool {
	odd := false
	for _, polygon := range a.Polygons {
		for _, ring := range polygon {
			for i := 1; i < len(ring); i++ {
				p, q := ring[i-1], ring[i]
				if (p[1] > lat) != (q[1] > lat) && lng < p[0]+(lat-p[1])/(q[1]-p[1])*(q[0]-p[0]) {
					odd = !odd
				}
			}
		}
	}
	return odd
}

// Straighten takes outlines that were drawn on a shifted map back.
func Straighten(areas []Area) {
	for _, a := range areas {
		for _, polygon := range a.Polygons {
			for _, ring := range polygon {
				for i, p := range ring {
					ring[i] = fromGCJ(p)
				}
			}
		}
	}
}

// fromGCJ looks for the point that the shift takes to p; it changes so slowly
// that two steps come within a centimetre.
func fromGCJ(p [2]float64) [2]float64 {
	at := p
	for range 3 {
		x, y := toGCJ(at[0], at[1])
		at[0], at[1] = at[0]+p[0]-x, at[1]+p[1]-y
	}
	return [2]float64{round(at[0]), round(at[1])}
}

// toGCJ shifts a point as the maps do: a polynomial with waves around
// 105° E 35° N, in metres on the ellipsoid of Krasovsky.
func toGCJ(lng, lat float64) (float64, float64) {
	const axis, eccentricity = 6378245.0, 0.00669342162296594323
	x, y := lng-105, lat-35
	waves := func(v float64, parts ...float64) (sum float64) {
		for i := 0; i < len(parts); i += 2 {
			sum += parts[i] * math.Sin(v*parts[i+1]*math.Pi)
		}
		return sum * 2 / 3
	}
	root := math.Sqrt(math.Abs(x))
	common := waves(x, 20, 6, 20, 2)
	north := -100 + 2*x + 3*y + 0.2*y*y + 0.1*x*y + 0.2*root + common + waves(y, 20, 1, 40, 1.0/3) + waves(y, 160, 1.0/12, 320, 1.0/30)
	east := 300 + x + 2*y + 0.1*x*x + 0.1*x*y + 0.1*root + common + waves(x, 20, 1, 40, 1.0/3) + waves(x, 150, 1.0/12, 300, 1.0/30)
	rad := lat * math.Pi / 180
	bulge := 1 - eccentricity*math.Sin(rad)*math.Sin(rad)
	north *= 180 * math.Sqrt(bulge) * bulge / (axis * (1 - eccentricity) * math.Pi)
	east *= 180 * math.Sqrt(bulge) / (axis * math.Cos(rad) * math.Pi)
	return lng + east, lat + north
}
