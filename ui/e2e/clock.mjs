// The time of the walks. Boxes, Node and pages all add the same whole number of seconds to the machine's clock.
// Boxes do so through packaging/internal/testclock. Timers keep their pace.
import { assert } from './kit.mjs'

const ordinaryWednesday = '2026-09-16T10:00:00+08:00'
const given = process.env.AT || ordinaryWednesday

/** The instant at which every walk starts, in Unix milliseconds. */
export const instant = Date.parse(given)
assert(/T.*(Z|[+-]\d\d:\d\d)$/.test(given) && instant, `AT=${given} is not an instant like ${ordinaryWednesday}`)

/** Moves the date by some milliseconds. It also runs as a page's init script, so it uses nothing from this file. */
export function shiftDate(ms) {
  const Before = Date
  const now = () => Before.now() + ms
  globalThis.Date = new Proxy(Before, {
    get: (target, key) => (key === 'now' ? now : target[key]),
    construct: (target, values, made) => Reflect.construct(target, values.length ? values : [now()], made),
  })
}

/** How far this process is ahead of the machine's clock, in milliseconds. */
export let shift = 0

/** Sets the clock of this process and of the programs that it starts. A process calls it once. */
export function startClock(at) {
  shift = 1000 * Math.ceil((at - Date.now()) / 1000)
  shiftDate(shift)
  process.env.FENGQIAO_TEST_CLOCK_SHIFT = String(shift / 1000)
  process.env.TZ = 'UTC' // This is not Beijing's zone, so a page that relies on its PC's zone shows wrong times.
}

/** Fails unless the server at an address has the time of this process. */
export async function checkClock(url) {
  const before = Date.now()
  const { headers } = await fetch(`${url}/readyz`, { redirect: 'manual' })
  const told = Date.parse(headers.get('Date')) // It has whole seconds.
  assert(told > before - 2000 && told < Date.now() + 1000, `the box's clock says ${headers.get('Date')} instead of ` +
    `${new Date().toUTCString()}: the program was not built with the test clock (packaging/internal/at)`)
}

/** The date in Beijing, today or some days later, as YYYY-MM-DD. */
export const today = (days = 0) => new Date(Date.now() + (8 + 24 * days) * 3_600_000).toISOString().slice(0, 10)
export const thisYear = () => Number(today().slice(0, 4))
