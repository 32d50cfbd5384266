// Measures every page of a wall, at every supported size and in both languages.
// No text may cover another or a marker, be cut off, stand on a bezel or be too small to read, and no page may be a quarter empty.
import { assert, person, until } from './kit.mjs'
import { look } from './picture.mjs'

export const seamless = { columns: 0, rows: 0, bezel_um: 0, pitch_um: 0, seat_cm: 0 }
export const walls = [
  ...[[1920, 1080], [2560, 1080], [3840, 1080], [3840, 2160], [5760, 1080], [5760, 2160], [7680, 1080], [7680, 2160], [1080, 1920],
    [1366, 768], [1920, 1200], [1440, 1080]]
    .map(([width, height]) => ({ width, height, geometry: seamless, font: (26 * Math.min(width, height)) / 1080 })),
  // Nine screens of 46 inches, read from eight metres.
  { width: 1920, height: 1080, geometry: { columns: 3, rows: 3, bezel_um: 3500, pitch_um: 1590, seat_cm: 800 }, font: 31.8 },
  { width: 3840, height: 2160, geometry: { ...seamless, columns: 2, rows: 2, bezel_um: 3500 }, font: 52 },
]

/** Runs in the browser. Turns to the next page, and returns what is wrong with it. */
export async function measureNextPage({ geometry, font, alarms }) {
  window.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }))
  // Panels learn their size frame by frame, and news may change it at any time. A page is ready once a frame changes nothing.
  let changed = true
  const changes = new MutationObserver(() => { changed = true })
  changes.observe(document.querySelector('.wall'), { subtree: true, childList: true, attributes: true })
  await new Promise(requestAnimationFrame)
  for (let frame = 0; changed && frame < 30; frame++) {
    changed = false
    await new Promise(requestAnimationFrame)
  }
  changes.disconnect()
  const all = (selector) => [...document.querySelectorAll(selector)]
  const screen = new DOMRect(0, 0, innerWidth, innerHeight)
  const slack = font / 16
  function common(a, b) {
    const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)]
    return new DOMRect(x, y, Math.max(0, Math.min(a.right, b.right) - x), Math.max(0, Math.min(a.bottom, b.bottom) - y))
  }
  const some = (r) => r.width > slack && r.height > slack
  const less = (part, whole) => whole.width - part.width > slack || whole.height - part.height > slack
  const visible = (r, at) =>
    (at ? visible(getComputedStyle(at).overflowX === 'visible' ? r : common(r, at.getBoundingClientRect()), at.parentElement) : r)

  const [faults, things] = [changed ? ['the page flickers'] : [], []]
  const [texts, range] = [document.createTreeWalker(document.querySelector('.wall'), NodeFilter.SHOW_TEXT), document.createRange()]
  while (texts.nextNode()) {
    const [at, text] = [texts.currentNode.parentElement, texts.currentNode.textContent.trim()]
    const item = at.closest('.list li, .optional > *') // These are left out whole where there is no room.
    if (!text || (item && !some(visible(item.getBoundingClientRect(), item)))) continue
    const size = parseFloat(getComputedStyle(at).fontSize)
    if (size < font - 0.1) faults.push(`“${text}” is too small`)
    range.selectNodeContents(texts.currentNode)
    for (const [n, line] of [...range.getClientRects()].entries()) {
      const ink = new DOMRect(line.x, line.y + line.height / 2 - 0.4 * size, line.width, 0.85 * size) // A line is higher than its letters.
      const rect = visible(ink, at)
      // What people typed can have any length. It may end in an ellipsis, as long as its beginning can be read.
      const shortened = at.closest('.typed') && (some(rect) ? rect.width > 3 * size && ink.height - rect.height < slack : n > 0)
      if (some(ink) && less(rect, ink) && !shortened) faults.push(`“${text}” is cut off`)
      things.push({ name: `“${text}”`, rect, node: texts.currentNode })
    }
  }
  for (const path of all('.above .mark')) {
    for (const d of path.getAttribute('d').split(/(?=M)/)) {
      const marker = path.parentNode.appendChild(path.cloneNode())
      marker.setAttribute('d', d)
      things.push({ name: path.getAttribute('class'), rect: marker.getBoundingClientRect(), node: marker })
      marker.remove()
    }
  }
  for (let i = 1; i < geometry.columns; i++) things.push({ rect: new DOMRect((i * innerWidth) / geometry.columns - 8, 0, 16, innerHeight) })
  for (let i = 1; i < geometry.rows; i++) things.push({ rect: new DOMRect(0, (i * innerHeight) / geometry.rows - 8, innerWidth, 16) })
  for (const [i, a] of things.entries()) {
    // Bezels cross one another, and a shortened text has two rectangles.
    const covered = things.slice(i + 1).filter((b) => a.node !== b.node && some(common(a.rect, b.rect)))
    faults.push(...covered.map((b) => `${a.name} covers ${b.name ?? 'a bezel'}`))
  }
  if (all('.panel').map((p) => p.getBoundingClientRect()).some((r) => less(common(r, screen), r))) faults.push('a panel runs over')
  const holds = (tile, r) => !less(common(r, tile.getBoundingClientRect()), r)
  for (const { name, rect, node } of things) {
    const tile = node?.parentElement?.closest('.tile')
    if (tile && !holds(tile, rect)) faults.push(`${name} runs out of its tile`)
  }
  if (all('.map').length) {
    if (!all('.label').length) faults.push('the map has no names')
    if (all('.area.grave, .area.silent').length !== all('.label.grave, .label.silent').length) faults.push('a place in trouble has no name')
    if (all('.gauge.warns').length !== alarms) faults.push(`${all('.gauge.warns').length} gauges warn, not ${alarms}`)
  }

  // Text, pictures, tiles and the plots of charts fill a page, and so does a row from its first word to its last.
  // A map is a plot too, as far as its outermost places: the distance between them is what it shows. Frames and backgrounds fill nothing.
  const page = document.querySelector('.page')
  const inked = things.filter((x) => x.node && some(x.rect))
  const rows = all('.list li, .bars li, .rows li, .person, .counts p')
    .map((row) => inked.filter((x) => row.contains(x.node)).map((x) => x.rect))
  const around = (rects) => ({
    left: Math.min(...rects.map((r) => r.left)), top: Math.min(...rects.map((r) => r.top)),
    right: Math.max(...rects.map((r) => r.right)), bottom: Math.max(...rects.map((r) => r.bottom)),
  })
  const drawn = all('.page img, .base, .tile, .chart, .rings svg, .stages svg')
    .map((x) => visible(x.getBoundingClientRect(), x)).filter(some)
  const spans = [...rows, all('.land .area').map((place) => place.getBoundingClientRect())].filter((rects) => rects.length)
  const filled = [...spans, ...[...inked.map((x) => x.rect), ...drawn].map((r) => [r])].map(around)
  return { page: page.dataset.page, faults, filled, top: page.getBoundingClientRect().top }
}

/**
 * Returns the share of a page, below its bands, that is empty. A point is empty if it lies in a square without content whose side
 * is a seventh of the screen's shorter one. That is four lines of text, so gaps between rows do not count, and holes do.
 */
export function emptyShare({ filled, top: below }, { width, height }) {
  const side = 7 // cells of a square
  const cell = Math.min(width, height) / (7 * side)
  const [columns, rows, first] = [width, height, below].map((length) => Math.round(length / cell))
  const range = (from, to) => Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i)
  const cellsOf = (left, top, right, bottom) => range(top, bottom).flatMap((y) => range(left, right).map((x) => y * columns + x))
  const used = new Set(filled.flatMap((r) => cellsOf(...[r.left, r.top, r.right, r.bottom].map((px) => Math.round(px / cell)))))
  const squares = range(first, rows - side + 1)
    .flatMap((y) => range(0, columns - side + 1).map((x) => cellsOf(x, y, x + side, y + side)))
  return new Set(squares.filter((square) => !square.some((i) => used.has(i))).flat()).size / (columns * (rows - first))
}
/** These must be three quarters full: the usual wall and the broad one. */
const mustBeFull = ['1920x1080', '7680x2160']

/** An emergency alarm holds the wall on one page, and one may ring at any moment when a deadline passes. */
const withoutEmergencyAlarms = (snapshot) => ({ ...snapshot, alarms: snapshot.alarms.filter((a) => a.level > 1) })

/**
 * Opens a command room's wall and fails with all its faults. `ready` is a selector to wait for, and `alarms` how many gauges warn.
 * With `ringing` it measures the page that an emergency alarm holds, and otherwise all pages. `change` rewrites what the box says.
 */
export async function assertLegible({ url, context }, name, options) {
  const { ready, layout, pages = 5, alarms = 0, ringing = false, change = (snapshot) => snapshot } = options
  const admin = await person(url, 'sysadmin')
  const settings = { name, layout, room: true }
  const display = (await admin('POST', '/displays', settings)).body
  const wall = await (await context({ deviceScaleFactor: process.env.LOOK ? 0.5 : 0.1 })).newPage() // Fewer pixels are painted sooner.
  await wall.route('**/wall/snapshot?*', async (route) => {
    const snapshot = change(await (await route.fetch()).json())
    await route.fulfill({ json: ringing ? snapshot : withoutEmergencyAlarms(snapshot) })
  })
  await wall.goto(url + display.url)
  const found = new Map()
  for (const lang of ['zh', 'en']) {
    await until('the box has counted for the charts', () => wall.evaluate(async (headers) =>
      (await (await fetch('/api/v1/wall/snapshot', { headers })).json()).outlook?.week?.length, { 'Accept-Language': lang }))
    await wall.goto(`${url}/wall?lang=${lang}`)
    await wall.locator(ready).first().waitFor({ state: 'attached' })
    for (const [i, { width, height, geometry, font }] of walls.entries()) {
      const size = `${lang}-${width}x${height}${geometry.rows ? '-tiled' : ''}`
      await wall.setViewportSize({ width, height })
      if (geometry !== walls[i - 1]?.geometry) await admin('PUT', `/displays/${display.id}`, { ...settings, geometry })
      const sheets = await until(`the wall at ${size}`, () => wall.evaluate(async (rows) => {
        await new Promise(requestAnimationFrame)
        const value = (key) => parseFloat(getComputedStyle(document.querySelector('.wall')).getPropertyValue(key))
        return value('--rows') === rows && value('--high') === innerHeight && Number(document.querySelector('main').dataset.sheets)
      }, geometry.rows || 1))
      assert(ringing || sheets >= pages, `the wall has ${sheets} pages at ${size}`)
      for (let sheet = 0; sheet < sheets; sheet++) {
        const { page, faults, ...content } = await wall.evaluate(measureNextPage, { geometry, font, alarms })
        const empty = !geometry.rows && mustBeFull.includes(`${width}x${height}`) ? emptyShare(content, { width, height }) : 0
        if (empty > 1 / 4) faults.push(`${Math.round(100 * empty)} % of the page ${page} are empty`)
        for (const fault of faults) found.set(fault, new Set(found.get(fault)).add(size))
        if (faults.length || !i) await look(wall, `wall-${name}-${size}-${page}-${sheet}`)
      }
    }
  }
  await wall.unrouteAll({ behavior: 'wait' })
  await wall.context().close()
  await admin('DELETE', `/displays/${display.id}`)
  assert(!found.size, [...found].map(([fault, sizes]) => `${fault} (${[...sizes].join(' ')})`).join('\n'))
}

/** An init script. Whatever the driver reads counts as a click to the browser, which would allow sound. */
export const blockSound = () => { window.AudioContext = class { resume() { return new Promise(() => {}) } } }

/** Cuts the lines of a wall whose sound is blocked, and fails unless each warning can be read whole at every size. */
export async function assertWarningsShown(wall) {
  const line = '本机运行正常 · 县中心失联 01:05（电话 0575-87000000） · 128 项待送 · 12 份附件仅存本机'
  let geometry
  await wall.addInitScript(() => { delete window.SharedWorker }) // The requests of a worker cannot be intercepted.
  await wall.route('**/wall/events', (route) => route.abort())
  await wall.route('**/wall/snapshot?*', async (route) => {
    const snapshot = await (await route.fetch()).json()
    const box = { ...snapshot.box, county: true, line, line_bad: true, clock_ok: false }
    await route.fulfill({ json: { ...snapshot, box, screen: { ...snapshot.screen, geometry }, to_decide: 120, alarms_taken: 300 } })
  })
  for (const size of walls) {
    await wall.setViewportSize({ width: size.width, height: size.height })
    if (geometry !== size.geometry) {
      geometry = size.geometry
      await wall.reload()
      await wall.getByText('县中心失联').waitFor()
      await wall.getByText('声音未启用').waitFor()
    }
    for (const words of [line, '声音未启用', '时钟待核对']) {
      await until(`“${words}” is whole at ${size.width}x${size.height}`, () => wall.getByText(words).evaluate(async (warning) => {
        await new Promise(requestAnimationFrame)
        const range = document.createRange()
        range.selectNodeContents(warning)
        const ends = [...range.getClientRects()].flatMap((r) => [r.left + 2, r.right - 2].map((x) => [x, r.top + r.height / 2]))
        return ends.length > 0 && ends.every(([x, y]) => document.elementFromPoint(x, y) === warning)
      }))
    }
  }
  await wall.unrouteAll({ behavior: 'wait' })
}
