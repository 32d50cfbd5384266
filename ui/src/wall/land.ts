// The ground of the map, in kilometres with y pointing south. It has nothing but imported outlines and entered positions.

export type Point = [number, number]
export interface Site { code: string; lng: number; lat: number }
/** Area has no path if only its position is known. */
export interface Area { code: string; path: string; middle: Point }
export interface Land {
  sort: 'positions' | 'based' | 'outlines'
  areas: Area[]
  /** inner are the borders of grids. */
  inner: string
  box: { x: number; y: number; width: number; height: number }
  at: ReturnType<typeof mercator>
}

const line = (ring: number[][]) => `M${ring.map((p) => `${+p[0].toFixed(3)},${+p[1].toFixed(3)}`).join('L')}Z`
function boxOf(points: number[][]): Land['box'] {
  const [xs, ys] = [0, 1].map((i) => points.reduce(([a, b], p) => [Math.min(a, p[i]), Math.max(b, p[i])], [Infinity, -Infinity]))
  return { x: xs[0], y: ys[0], width: xs[1] - xs[0], height: ys[1] - ys[0] }
}

/** mercator gives kilometres as base maps have them, from a point nearby: browsers draw large numbers coarsely. */
function mercator(origin: { lng: number; lat: number }) {
  const project = (lng: number, lat: number): Point =>
    [(6378.137 * lng * Math.PI) / 180e6, -6378.137 * Math.log(Math.tan(Math.PI / 4 + (lat * Math.PI) / 360e6))]
  const [x, y] = project(origin.lng, origin.lat)
  return Object.assign((lng: number, lat: number): Point => {
    const p = project(lng, lat)
    return [p[0] - x, p[1] - y]
  }, {
    metres: (p: Point): Point => [(p[0] + x) * 1000, -(p[1] + y) * 1000],
    /** shrink is how much of a true kilometre one of these is. */
    shrink: Math.cos((origin.lat * Math.PI) / 180e6),
  })
}

export interface Outlines {
  features: { properties: { code: string }; geometry: { coordinates: number[][][][] } }[]
}

/** within is the middle of the widest stretch of an area's rings, at half its height. */
function within(rings: number[][][]): Point {
  const box = boxOf(rings[0])
  const y = box.y + box.height / 2
  const xs = rings.flatMap((ring) => ring.flatMap((p, i) => {
    const q = ring[(i + 1) % ring.length]
    return p[1] > y === q[1] > y ? [] : [p[0] + ((y - p[1]) / (q[1] - p[1])) * (q[0] - p[0])]
  })).sort((a, b) => a - b)
  const widest = xs.reduce((best, x, i) => (i % 2 && x - xs[i - 1] > xs[best] - xs[best - 1] ? i : best), 1)
  return [xs.length ? (xs[widest - 1] + xs[widest]) / 2 : box.x, y]
}

const fewestPositions = 8
const least = 2 // km of a map's side

/**
 * landOf draws the places that have an outline or a position. Without outlines or a base map it gives nothing if few places
 * have a position, since those alone would show no land.
 */
export function landOf(sites: Site[], outlines: Outlines | null, based: boolean): Land | undefined {
  const at = mercator(sites.find((s) => s.lng) ?? { lng: 120e6, lat: 30e6 })
  const all = (outlines?.features ?? []).map((f) => {
    const parts = f.geometry.coordinates.map((rings) => rings.map((ring) => ring.map(([lng, lat]) => at(lng * 1e6, lat * 1e6))))
    const size = (rings: number[][][]) => boxOf(rings[0]).width * boxOf(rings[0]).height
    const largest = parts.reduce((a, b) => (size(b) > size(a) ? b : a))
    return { code: f.properties.code, path: parts.flat().map(line).join(''), middle: within(largest),
      points: parts.flatMap(([outer]) => outer) }
  })
  const areas = sites.flatMap((s) => all.find((a) => a.code === s.code)
    ?? (s.lng ? { code: s.code, path: '', middle: at(s.lng, s.lat), points: [at(s.lng, s.lat)] } : []))
  const sort = areas.some((a) => a.path) ? 'outlines' : based ? 'based' : 'positions'
  if (areas.length < (sort === 'positions' ? Math.max(fewestPositions, (3 * sites.length) / 4) : 1)) return undefined
  const inner = sort === 'outlines' ? all.filter((a) => !areas.includes(a)) : []
  const box = boxOf([...areas, ...inner].flatMap((a) => a.points))
  const [width, height] = [box.width, box.height].map((side) => Math.max(side, least))
  return {
    sort, areas, at,
    inner: inner.map((a) => a.path).join(''),
    box: { x: box.x - (width - box.width) / 2, y: box.y - (height - box.height) / 2, width, height },
  }
}
