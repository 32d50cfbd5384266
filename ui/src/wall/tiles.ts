// Cuts a room into equal tiles, row by row, so that no bezel crosses one. All lengths are px.
import type { Rect, Room } from './labels'

export interface Tile { left: number; top: number; width: number; height: number }
type Span = [start: number, length: number]

/** spansOf gives the stretches of one axis that lie between the bezels across it. */
function spansOf(length: number, bezels: Rect[], axis: 'x' | 'y'): Span[] {
  const cuts = bezels.filter((b) => b.half[axis] < b.half[axis === 'x' ? 'y' : 'x'] && b[axis] > 0 && b[axis] < length)
  const edges = [0, ...cuts.flatMap((b) => [b[axis] - b.half[axis], b[axis] + b.half[axis]]), length]
  return edges.flatMap((edge, i): Span[] => (i % 2 ? [] : [[edge, edges[i + 1] - edge]]))
}

/** cut makes n parts of some spans, so that the smallest is as large as it can be. */
function cut(spans: Span[], n: number): Span[] {
  const parts = spans.map(() => 0)
  for (let i = 0; i < n; i++) {
    const next = spans.map(([, length], k) => length / (parts[k] + 1))
    parts[next.indexOf(Math.max(...next))]++
  }
  return spans.flatMap(([start, length], k) =>
    Array.from({ length: parts[k] }, (_, i): Span => [start + (i * length) / parts[k], length / parts[k]]))
}

/** tiled gives n tiles, as many times the least size as the room allows, with few places left over. That factor is their scale. */
export function tiled(n: number, room: Room, least: { width: number; height: number }): { tiles: Tile[]; scale: number } {
  const [across, down] = [spansOf(room.width, room.taken, 'x'), spansOf(room.height, room.taken, 'y')]
  const smallest = (spans: Span[]) => Math.min(...spans.map(([, length]) => length))
  const ways = Array.from({ length: n }, (_, i) => {
    const [xs, ys] = [cut(across, i + 1), cut(down, Math.ceil(n / (i + 1)))]
    const scale = Math.min(smallest(xs) / least.width, smallest(ys) / least.height)
    return { xs, ys, scale, worth: scale < 1 ? scale - 1 : scale * (n / (xs.length * ys.length)) ** 2 }
  })
  const best = ways.sort((a, b) => b.worth - a.worth)[0]
  const tiles = best?.ys.flatMap(([top, height]) => best.xs.map(([left, width]) => ({ left, top, width, height })))
  return { tiles: tiles?.slice(0, n) ?? [], scale: best?.scale ?? 1 }
}
