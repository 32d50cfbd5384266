// What keeps a screen well that hangs for months: it begins anew every night,
// and when something in it went wrong; and no bright line stands on the same
// pixels for ever. At night it is darker.
import { onBeforeUnmount, onMounted, ref } from 'vue'
import { now } from '../shared/live'

const hour = 3_600_000
const day = 24 * hour
const nightly = (4.5 - 8) * hour // 04:30 in China
const heapLimit = 400e6 // bytes
const often = 3 // uncaught errors in a minute
const most = 3 // new beginnings in an hour; beyond that the fault is not here

export interface State { now: number; begun: number; heap: number; errors: number; again: number }
/** ails tells whether the page should begin anew. */
export function ails(s: State): boolean {
  const nights = (at: number) => Math.floor((at - nightly) / day)
  return (nights(s.now) > nights(s.begun) && s.now - s.begun > hour) || ((s.heap > heapLimit || s.errors >= often) && s.again < most)
}

const path = [[0, 0], [4, 0], [4, 4], [0, 4], [-4, 4], [-4, 0], [-4, -4], [0, -4], [4, -4]]
const stands = 180_000 // ms at one place
/** shiftAt moves the picture by a few px, to another place every three minutes. */
export const shiftAt = (at: number) => path[Math.floor(at / stands) % path.length]

/** clockHour is the time of day in China, 3.5 at half past three. */
export const clockHour = (at: number) => (at / hour + 8) % 24
/** isNight tells when a room is dark and a wall gives two fifths less light. */
export const isNight = (at: number) => clockHour(at) >= 22 || clockHour(at) < 6
/** lightAt tints the ground by the hour of the day. */
export const lightAt = (at: number) => ['dark', 'dawn', 'day', 'dusk', 'dark'][[5, 8, 17, 20, 24].findIndex((h) => clockHour(at) < h)]
/** sweeps tells when, for five minutes, white runs over every pixel, so that
 *  none keeps what it showed all day. */
export const sweeps = (at: number) => clockHour(at) >= 3 && clockHour(at) < 3 + 1 / 12

/** useCare looks after the page; calm tells that nobody would miss it for a
 *  second, and that the box is there to give it again. */
export function useCare(calm: () => boolean) {
  const shift = ref(path[0])
  let errors: number[] = []
  let begun = 0
  // A browser also reports as an error that it will tell a panel its size one frame later.
  const fail = (e: Event) => { if (!(e as ErrorEvent).message?.startsWith('ResizeObserver loop')) errors.push(performance.now()) }
  const look = () => {
    const at = now()
    begun ||= at
    shift.value = shiftAt(performance.now())
    errors = errors.filter((t) => performance.now() - t < 60_000)
    const again = (JSON.parse(sessionStorage.getItem('again') ?? '[]') as number[]).filter((t) => at - t < hour)
    const heap = (performance as unknown as { memory?: { usedJSHeapSize: number } }).memory?.usedJSHeapSize ?? 0
    if (!calm() || !ails({ now: at, begun, heap, errors: errors.length, again: again.length })) return
    sessionStorage.setItem('again', JSON.stringify([...again, at]))
    location.reload()
  }
  let timer = 0
  onMounted(() => {
    timer = window.setInterval(look, 10_000)
    window.addEventListener('error', fail)
    window.addEventListener('unhandledrejection', fail)
  })
  onBeforeUnmount(() => {
    clearInterval(timer)
    window.removeEventListener('error', fail)
    window.removeEventListener('unhandledrejection', fail)
  })
  return shift
}
