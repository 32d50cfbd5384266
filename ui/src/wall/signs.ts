// What stands on the map, each with its size and the spot that it would like to have. labels.ts finds the room.
import { unit } from './frame'
import type { Label } from './labels'
import type { Point } from './land'
import type { Mark, Shown } from './marks'

/** Sign is a place's name, a gauge's reading or a marker. Its site is the point that it tells of. */
export interface Sign extends Label, Partial<Shown> { sort: string; site: Point; text?: string; plate?: boolean }

let pen: CanvasRenderingContext2D | undefined
/** widthOf measures bold text in the font that this PC has. Size and width are in units. */
export function widthOf(text: string, size: number) {
  pen ??= Object.assign(document.createElement('canvas').getContext('2d')!,
    { font: `700 100px ${getComputedStyle(document.body).fontFamily}` })
  return (pen.measureText(text).width * size) / 100
}

/** at turns a size and an offset from the site, both in units, into px. */
function at(site: Point, { width, height, reach }: { width: number; height: number; reach: number }, [right, down]: Point = [0, 0]) {
  const u = unit.value
  return { site, x: site[0] + right * u, y: site[1] + down * u, half: { x: (width * u) / 2, y: (height * u) / 2 }, reach: reach * u }
}

/** nameSign is a plate of one line if the place has no outline. A plate may stand farther off, with a line to its site. */
export function nameSign(site: Point, place: Shown, plate: boolean): Sign {
  const { name, figure, look } = place
  const [text, digits] = [widthOf(name, 26), widthOf(figure, look === 'silent' || plate ? 28 : 32)]
  const size = plate
    ? { width: text + digits + (figure ? 32 : 22), height: 44, reach: 160 }
    : { width: Math.max(text, digits) + 8, height: figure ? 60 : 30, reach: 60 }
  return { ...at(site, size), ...place, sort: 'name', text: name, plate, alarm: look === 'grave' || look === 'silent' }
}

export const readingOf = (mark: Mark) => `${mark.warns ? '▲' : '≈'}${mark.reading}`

/** markSign stands on its site if that is exact, and else beside the name that stands there. */
export function markSign(site: Point, mark: Mark, exact: boolean): Sign {
  if (!mark.reading) {
    return { ...at(site, { width: 26, height: 26, reach: 70 }, [0, exact ? 0 : -1]), sort: mark.sort, alarm: mark.sort === 'urgent' }
  }
  const text = readingOf(mark)
  const size = { width: widthOf(text, 26) + 16, height: 32, reach: 260 }
  return { ...at(site, size, [0, exact ? 26 : 46]), sort: 'gauge', text, alarm: mark.warns }
}
