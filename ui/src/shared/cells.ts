// A schematic map from centre points alone: each place has the ground nearest to it.
import { Delaunay } from 'd3-delaunay'

type Point = [number, number]
interface Cell { path: string; corners: Point[]; x: number; y: number }
export const [width, height] = [560, 440]

/** cells gives each place its outline and the middle of it, always the same. */
export function cells(places: { lng: number; lat: number }[]): Cell[] {
  const flat = Math.cos((places[0].lat / 1e6) * (Math.PI / 180))
  const room = Math.sqrt((width * height) / Math.max(places.length, 6)) * 0.66
  // Places at one point are moved apart by a hair, and from there as all others.
  let points = places.map((p, i): Point => [p.lng * flat + Math.cos(i), -p.lat + Math.sin(i)])
  for (let round = 0; round < 60; round++) points = apart(fit(points, room * 0.7), room)
  const voronoi = Delaunay.from([...points, ...shore(points, room * 1.1)]).voronoi([0, 0, width, height])
  return points.map(([x, y], i) => ({ path: voronoi.renderCell(i), corners: voronoi.cellPolygon(i) as Point[], x, y }))
}

/** frame is the part of the picture that the cells take, as a view box. */
export function frame(all: Cell[]): string {
  const [xs, ys] = [0, 1].map((axis) => all.flatMap((c) => c.corners.map((p) => p[axis])))
  const [left, top] = [Math.min(...xs), Math.min(...ys)]
  return [left, top, Math.max(...xs) - left, Math.max(...ys) - top].join(' ')
}

/** fit fills the picture up to a margin. */
function fit(points: Point[], margin: number): Point[] {
  const [x, y] = [width, height].map((size, axis) => {
    const [least, most] = [Math.min, Math.max].map((f) => f(...points.map((p) => p[axis])))
    return { middle: (least + most) / 2, scale: (size - 2 * margin) / (most - least || 1) }
  })
  const scale = Math.min(x.scale, y.scale)
  return points.map((p) => [width / 2 + (p[0] - x.middle) * scale, height / 2 + (p[1] - y.middle) * scale])
}

/** apart gives the crowded places of a town room for their names. */
const apart = (points: Point[], room: number) => points.map((p) => points.reduce((to, q): Point => {
  const far = Math.hypot(p[0] - q[0], p[1] - q[1])
  const push = far && far < room ? (room - far) / far / 3 : 0
  return [to[0] + (p[0] - q[0]) * push, to[1] + (p[1] - q[1]) * push]
}, p))

/** shore are points around all places, whose cells are nobody's. */
function shore(points: Point[], far: number): Point[] {
  const angles = Array.from({ length: 8 }, (_, i) => (i * Math.PI) / 4)
  const around = ([x, y]: Point) => angles.map((a): Point => [x + far * Math.cos(a), y + far * Math.sin(a)])
  return points.flatMap(around).filter((p) => points.every((q) => Math.hypot(p[0] - q[0], p[1] - q[1]) > far * 0.99))
}
