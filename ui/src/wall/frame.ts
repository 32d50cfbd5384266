// How pages fit the wall. One unit sets every size: a 1080th of the height,
// or more where the farthest seat asks for larger text. A broad wall shows one
// page with more beside its middle, and what is too small for one spreads it
// over several pictures. Where a wall has bezels, panels stand between them.
import { computed, ref, watch } from 'vue'
import { shownPanels } from '../shared/wallpanels'
import type { Snapshot } from './net'
import { fontFor, type Geometry } from './sight'

export type Page = Snapshot['screen']['pages'][number]
/** Offer is a page with the panels that may join it, and the units of height that each panel fills. One that fills none is skipped.
 *  fewest is how many columns its own panels need. */
export interface Offer extends Page { spare: string[]; fewest?: number; fills(panel: string): number }
/** Cell is a part of the picture that no bezel crosses, the map's apart:
 *  what stands on top over its whole width, and columns of panels. Its place
 *  and extent count tracks of the grid. */
export interface Cell { x: number; y: number; w: number; h: number; top: string[]; columns: string[][] }
/** Sheet is one picture of a page. own are the page's own panels, the large one first. */
export interface Sheet { id: string; own: string[]; cells: Cell[]; columns: string; rows: string }
export interface Frame {
  unit: number // px
  columns: number // pictures that bezels part, of the whole wall
  rows: number
  /** head: the topmost pictures hold the line on top and alarms alone, since
   *  they are too low for panels below these. */
  head: boolean
  narrow: boolean // the figures find room side by side only in smaller digits
  sheets: Sheet[]
}

const text = 26 // units of the smallest text
const column = 440 // units that a panel needs
const prose = 620 // and one with sentences
const panel = 230
const figures = 230 // that stand on top
const strip = 100 // units that the line on top takes
const banner = 116 // and an alarm below it
const page = 1440 // units of the narrowest page with panels on both sides

/** unitOf gives a unit in px. Text that must be read subtends 20 minutes of
 *  arc (NUREG-0700 asks for 16 of Latin letters; Chinese strokes are denser);
 *  figures, titles and labels are larger in proportion. */
export function unitOf(width: number, height: number, g: Geometry): number {
  const usual = width < height * 1.2 ? Math.min(width / 1080, height / 1440) : Math.min(height / 1080, width / page)
  return Math.max(usual, fontFor(g, 20) / text)
}

/** frameOf lays the pages out for a wall of so many px. */
export function frameOf(width: number, height: number, g: Geometry, pages: Offer[]): Frame {
  const unit = unitOf(width, height, g)
  const parted = g.bezel_um > 0
  const columns = parted ? Math.max(1, g.columns) : 1
  const rows = parted ? Math.max(1, g.rows) : 1
  const size = { width: width / unit, height: height / unit }
  const head = rows > 1 && size.height / rows < strip + banner + panel
  const lay = columns > 1 || rows > 1 ? (p: Offer) => between(p, size, columns, rows, head) : (p: Offer) => open(p, size)
  const sheets = pages.flatMap((p) => {
    const listed = shownPanels(p.panels)
    const panels = listed.filter(p.fills)
    const spare = listed.length > 1 || sides(size) > 1 ? p.spare.filter((n) => !listed.includes(n) && p.fills(n)) : []
    return panels.length ? lay({ ...p, panels, spare }).map((sheet) => ({ ...sheet, own: panels })) : []
  })
  return { unit, columns, rows, head, narrow: size.width / columns < 600, sheets }
}

/** sides is how many columns of panels stand on either side of the large one. */
const sides = (size: Size) => Math.max(1, Math.min(4, Math.floor((size.width - 900) / 1100)))
/** A chart can lie along the foot of the large panel. */
const isChart = (name: string) => ['hours', 'months', 'trend'].includes(name)
/** lists gain nothing by more width than a column's, even as the first of a page. */
const lists = ['figures', 'year', 'profile', 'results', 'rates', 'mediation', 'forces', 'overdue', 'live', 'cards', 'places', 'types',
  'states', 'outcomes', 'events', 'disputes', 'duty', 'roster', 'example', 'hours']
const beginsWithList = (p: Page) => p.id === 'brief' || lists.includes(p.panels[0])

function split(p: Page, onTop = ['figures', 'year']) {
  const [main, ...rest] = p.panels
  const top = rest.filter((n) => onTop.includes(n)).slice(0, 1)
  return { main, top, rest: rest.filter((n) => !top.includes(n)) }
}
/** chunks cuts a list into parts of at most n; an empty list is one part. */
function chunks<T>(list: T[], n: number): T[][] {
  const out: T[][] = []
  for (let i = 0; i === 0 || i < list.length; i += n) out.push(list.slice(i, i + n))
  return out
}
/** deal spreads a list over n columns, in order and as evenly as it goes, the
 *  first ones having less. */
function deal<T>(list: T[], n: number): T[][] {
  const out: T[][] = []
  for (let i = 0, at = 0; i < n; i++) {
    const size = Math.floor((list.length - at) / (n - i))
    if (size) out.push(list.slice(at, at + size))
    at += size
  }
  return out
}

type Picture = Omit<Sheet, 'own'>
interface Size { width: number; height: number }
/** open lays a page out where no bezel crosses it: the large panel in the
 *  middle, the others on both sides; on a tall screen below it; and where
 *  large text leaves no room for that, on pictures of their own. */
function open(p: Offer, size: Size): Picture[] {
  const { main, top, rest } = split(p)
  const centre: Cell = { x: 1, y: 1, w: 1, h: 1, top, columns: [[main]] }
  const height = size.height - strip
  if (size.width < size.height * 1.2 && size.width >= 2 * column) {
    const deep = Math.max(1, Math.floor(height / 2 / panel))
    if (beginsWithList(p)) return around(p, size, 2 * deep)
    const spare = p.spare.slice(0, Math.max(0, (rest.includes('incident') ? 2 : 4) - rest.length)) // Its tasks need a whole column.
    return chunks([...rest, ...spare], 2 * deep).map((part) => {
      if (!part.length) return { id: p.id, columns: '1fr', rows: '1fr', cells: [centre] }
      const below: Cell = { x: 1, y: 2, w: 1, h: 1, top: part.filter((n) => n === 'hours'),
        columns: deal(part.filter((n) => n !== 'hours'), 2) }
      return { id: p.id, columns: 'minmax(0, 1fr)', rows: 'minmax(0, 3fr) minmax(0, 2fr)', cells: [centre, below] }
    })
  }
  const deep = Math.max(1, Math.floor(height / panel))
  if (size.width < page - 1) {
    const aside = Math.max(1, Math.floor(size.width / column))
    const whole = (cell: Cell): Picture => ({ id: p.id, columns: 'minmax(0, 1fr)', rows: 'minmax(0, 1fr)', cells: [cell] })
    return [
      whole(centre),
      ...(rest.length ? chunks(rest, aside * deep).map((part) => whole({ ...centre, top: [], columns: deal(part, aside) })) : []),
    ]
  }
  return around(p, size, Math.min(3, deep))
}

/** balanced cuts a list into n columns of at most so many panels, in order, and as evenly filled as it goes. */
function balanced(list: string[], n: number, deep: number, fills: (column: string[]) => number): string[][] {
  if (n <= 1) return n ? [list] : []
  const spread = (columns: string[][]) => columns.reduce((sum, names) => sum + fills(names) ** 2, 0)
  const ways = list.map((_, i) => i + 1).filter((k) => k <= deep && list.length - k >= n - 1 && list.length - k <= (n - 1) * deep)
    .map((k) => [list.slice(0, k), ...balanced(list.slice(k), n - 1, deep, fills)])
  return ways.sort((a, b) => spread(a) - spread(b))[0]
}

/** around has the large panel in the middle, and as many columns beside it as the other panels fill. Spare panels join the
 *  emptiest. A page that begins with a list has equal columns and no middle. */
function around(p: Offer, size: Size, deep: number): Picture[] {
  const height = size.height - strip
  const fills = (names: string[]) => names.reduce((sum, n) => sum + Math.min(height, p.fills(n)), 0)
  const [large, emergency] = [!beginsWithList(p), p.panels.includes('incident')]
  const shares = p.fills(p.panels[0]) < Infinity // The large panel leaves room above and below it.
  const { main, top, rest } = split(p, shares && fills(p.panels.slice(1)) > 2 * height ? ['year'] : [])
  const under = rest.filter(isChart).slice(0, shares ? 1 : 0)
  const room = large ? 2 * sides(size) : Math.max(1, Math.floor(size.width / (p.id === 'brief' ? prose : column)))
  function filled(own: string[], n: number) {
    const columns = balanced(own, Math.min(n, own.length), deep, fills)
    while (columns.length < n) columns.splice(emergency ? 0 : n, 0, []) // What is done about an emergency stays on the right.
    for (const name of p.spare) {
      const [emptiest] = columns.filter((names) => names.length < deep).sort((a, b) => fills(a) - fills(b))
      if (emptiest && fills(emptiest) < (p.id === 'brief' ? 0.6 : 0.75) * height) emptiest.push(name) // A meeting needs every row.
    }
    return columns
  }
  const cell = (x: number, y: number, columns: string[][], on: string[] = []): Cell => ({ x, y, w: 1, h: 1, top: on, columns })
  return chunks(large ? rest.filter((n) => !under.includes(n)) : p.panels, room * deep).map((own) => {
    const fewest = Math.max(1, Math.ceil(own.length / deep), Math.min(room, p.fewest ?? 1))
    const ways = Array.from({ length: room - fewest + 1 }, (_, i) => filled(own, room - i))
    const full = ways.find((columns) => columns.every((names) => fills(names) > 0.65 * height))
    const columns = full ?? ways[ways.length - 1]
    if (large && !full && !emergency && columns.length === 1) { // Too little for a column lies in a row below.
      const below = [...columns[0], ...under].map((name) => [name])
      const cells = [cell(1, 1, [[main]], top), ...(below.length ? [cell(1, 2, below)] : [])]
      return { id: p.id, columns: 'minmax(0, 1fr)', rows: `minmax(0, 2fr)${below.length ? ' minmax(0, 1fr)' : ''}`, cells }
    }
    const middle = [main, ...under]
    const all = large ? [...columns.slice(0, columns.length >> 1), middle, ...columns.slice(columns.length >> 1)] : columns
    const wide = emergency ? (shares ? 40 : 46) : 34 + 22 * sides(size) + 22 * (room - columns.length)
    return {
      id: p.id,
      rows: 'minmax(0, 1fr)',
      columns: all.map((names) => `minmax(0, ${names === middle ? wide : names.includes('incident') ? 34 : 26}fr)`).join(' '),
      cells: all.map((names, i) => cell(i + 1, 1, [names], names === middle ? top : [])),
    }
  })
}

/** between lays a page out on pictures that bezels part. Only the map and the county's lines spread
 *  over several of them, and keep their names off the bezels. What finds no
 *  room beside the large panel follows on a sheet without it. */
function between(p: Offer, size: Size, columns: number, all: number, head: boolean): Picture[] {
  const { main, top, rest: whole } = split(p)
  const parts = whole.includes('incident') ? ['head', ...whole.filter((n) => n === 'scene'), 'tasks'] : []
  const rest = [...parts, ...whole.filter((n) => n !== 'incident' && !parts.includes(n))]
  const rows = head ? all - 1 : all
  const one = { width: size.width / columns, height: size.height / all }
  const map = main === 'map' || main === 'lines'
  const alone = map && p.panels.length === 1
  const broad = columns > 2 && size.width > 2 * size.height // then the map stands in the middle
  const least = alone ? columns : map ? Math.min(columns, Math.ceil(800 / one.width)) : 1
  const w = broad && map ? least + ((columns - least) % 2) : least
  const x = broad ? Math.floor((columns - w) / 2) + 1 : 1
  const h = !map ? 1 : broad || alone ? rows : Math.min(rows, Math.ceil(420 / one.height))
  const centre: Cell = { x, y: rows - h + 1, w, h, top: [], columns: [[main]] }
  const wide = Math.max(1, Math.floor(one.width / column))
  const free = Array.from({ length: columns * rows }, (_, i) => ({ x: (i % columns) + 1, y: Math.floor(i / columns) + 1 }))
  const beside = free.filter((f) => f.x < x || f.x >= x + w || f.y < centre.y)
  const roomOf = (y: number, topped: boolean) =>
    wide * Math.floor((one.height - (y === 1 && !head ? strip : 0) - (topped ? figures : 0)) / panel)
  const spare = [...p.spare]
  /** fill takes from the list what the pictures have room for, and then spare panels. */
  function fill(cells: typeof free, list: string[], on: string[], least = 0): Picture {
    const room = cells.reduce((sum, f, i) => sum + Math.min(wide, roomOf(f.y, !i && on.length > 0)), 0)
    list.push(...spare.splice(0, Math.max(0, room - list.length)))
    const taken = cells.map((f, i): Cell => {
      const n = Math.min(Math.max(least, roomOf(f.y, !i && on.length > 0)), Math.ceil(list.length / (cells.length - i)))
      return { ...f, w: 1, h: 1, top: i ? [] : on, columns: deal(list.splice(0, n), wide) }
    })
    return {
      id: p.id,
      columns: `repeat(${columns}, minmax(0, 1fr))`,
      rows:
        rows > 1 && !head
          ? `minmax(0, 1fr) repeat(${rows - 1}, calc(var(--high) / ${all}))`
          : `repeat(${rows}, minmax(0, 1fr))`,
      cells: taken.filter((c) => c.top.length || c.columns.length),
    }
  }
  const list = beside.length ? rest : [...top, ...rest]
  const first = fill(beside, list, top)
  const sheets = [{ ...first, cells: [centre, ...first.cells] }]
  while (list.length) sheets.push(fill(free, list, [], 1))
  return sheets
}

export const none: Geometry = { columns: 0, rows: 0, bezel_um: 0, pitch_um: 0, seat_cm: 0 }
const sent = ref({ width: 1920, height: 1080 })
/** geometry is that of the wall which this screen is. */
export const geometry = ref(none)
/** squeezed: a wall that shows the picture wider or higher than it is sent has
 *  a page of its own ratio, drawn on more px and pressed into those sent. */
export const squeezed = computed(() => {
  const wide = (geometry.value.wide_pm || 1000) / 1000
  return { x: Math.max(1, wide), y: Math.max(1, 1 / wide) }
})
export const size = computed(() => ({ width: sent.value.width * squeezed.value.x, height: sent.value.height * squeezed.value.y }))
export const unit = computed(() => unitOf(size.value.width, size.value.height, geometry.value))
export const useFrame = (pages: () => Offer[]) =>
  computed(() => frameOf(size.value.width, size.value.height, geometry.value, pages()))

/** fitScreen follows the size of the screen from now on. */
export function fitScreen() {
  const fit = () => { sent.value = { width: window.innerWidth, height: window.innerHeight } }
  fit()
  window.addEventListener('resize', fit)
  watch([unit, size], ([u, s]) => {
    document.documentElement.style.setProperty('--u', `${u}px`)
    document.documentElement.style.setProperty('--high', `${s.height}px`)
  }, { immediate: true })
}
