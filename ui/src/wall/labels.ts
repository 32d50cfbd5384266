// Places everything that stands on the map: inside it, off the bezels, and never one thing over another. All lengths are px.

/** Rect has its middle, and half its width and height. */
export interface Rect { x: number; y: number; half: { x: number; y: number } }
/** Label stands where it would like to, and may move as far as its reach. An alarm moves further rather than be left out. */
export interface Label extends Rect { reach: number; alarm?: boolean }
/** Room is the size of the map, and what labels must keep off, such as bezels and the legend. */
export interface Room { width: number; height: number; taken: Rect[] }

const { abs, hypot } = Math
const rounding = 1e-6
const near = (a: Rect, b: Rect, gap: number) =>
  abs(a.x - b.x) < a.half.x + b.half.x + gap && abs(a.y - b.y) < a.half.y + b.half.y + gap

/** nearestFree tries few spots: on each axis, the nearest free one has either not moved or touches an edge. */
function nearestFree(label: Rect, reach: number, room: Room): Rect | undefined {
  const others = room.taken.filter((other) => near(label, other, reach))
  function stops(axis: 'x' | 'y', length: number) {
    const half = label.half[axis]
    const touching = others.flatMap((other) => [-1, 1].map((side) => other[axis] + side * (other.half[axis] + half)))
    return [label[axis], half, length - half, ...touching]
      .filter((at) => at >= half && at <= length - half && abs(at - label[axis]) <= reach)
      .sort((a, b) => abs(a - label[axis]) - abs(b - label[axis]))
  }
  let best: Rect | undefined
  let least = reach + rounding
  const ys = stops('y', room.height)
  for (const x of stops('x', room.width)) {
    if (abs(x - label.x) >= least) break
    const column = others.filter((other) => abs(x - other.x) < label.half.x + other.half.x - rounding)
    const y = ys.find((at) => // A spot beyond the best one ends the search, and is not taken.
      hypot(x - label.x, at - label.y) >= least || !column.some((other) => abs(at - other.y) < label.half.y + other.half.y - rounding))
    const distance = y === undefined ? Infinity : hypot(x - label.x, y - label.y)
    if (distance < least) [best, least] = [{ x, y: y!, half: label.half }, distance]
  }
  return best
}

function inTurn<L extends Label>(labels: L[], room: Room, reachOf: (label: L) => number): L[] {
  const taken = [...room.taken]
  return labels.flatMap((label) => {
    const spot = nearestFree(label, reachOf(label), { ...room, taken })
    if (!spot) return []
    taken.push(spot)
    return [{ ...label, ...spot }]
  })
}

/** placed gives each label in turn the nearest free spot, and leaves out those that find none.
 *  If that would cost an alarm its place, the alarms choose first, from the whole map. */
export function placed<L extends Label>(labels: L[], room: Room): L[] {
  const alarms = labels.filter((l) => l.alarm)
  const kept = inTurn(labels, room, (l) => l.reach)
  if (kept.filter((l) => l.alarm).length === alarms.length) return kept
  return inTurn([...alarms, ...labels.filter((l) => !l.alarm)], room, (l) => (l.alarm ? Infinity : l.reach))
}

/** short leaves out what every name of a map ends with: village, community, township, town, street. */
export const short = (name: string) => name.replace(/^(.{2,}?)(\u6751|\u793e\u533a|\u9547|\u4e61|\u8857\u9053)$/, '$1')
