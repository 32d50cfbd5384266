// Server time and live changes. The clock on screen is the server's: its
// time plus what has passed here since, never the wall clock of this PC.
import { ref, shallowRef } from 'vue'
import { listen, type Stream } from './stream'
import type { Present } from './types'

export const serverNow = ref(Date.now())
let base = Date.now()
let at = performance.now()

export function setServerTime(ms: number) {
  base = ms
  at = performance.now()
  serverNow.value = ms
}
/** now is in whole milliseconds, because forms propose it and the box refuses a fraction. */
export const now = () => Math.floor(base + (performance.now() - at))

let ticking = 0
export function startClock() {
  ticking ||= window.setInterval(() => { serverNow.value = now() }, 1000)
}
export function stopClock() {
  clearInterval(ticking)
  ticking = 0
}

export interface LiveEvent {
  n: number
  id?: string
  kind: string
  new?: boolean
}
export const connected = ref(false)
/** lost: the box was heard before, or does not answer a page that opens. */
export const lost = ref(false)
/** heard is when a box that is away said its last word, by its own clock. */
export const heard = ref(0)
/** line is how the box stands to its county, in words, as the stream told last. */
export const line = ref<{ zh: string, en: string } | null>(null)
/** lineBad: somebody should look at the box or its lines, or telephone. */
export const lineBad = ref<boolean>()

/** notice stands on every page of a box that is not its organisation's any more. */
export const notice = ref<{ zh: string, en: string } | null>(null)

/** presence is who else has a record open that is open here, as told last. */
export const presence = shallowRef<{ id: string; others: Present[] } | null>(null)

/** onShift says whether the roster lends this person the desk's role, as the stream told last. */
export const onShift = ref<boolean>()
/** edition is the version of catalogue, organisations and people, as the stream told last. */
export const edition = ref<string>()

/** calls grows when the telephone of the desk rings. */
export const calls = ref(0)

const opening = 5_000 // ms until a page that nobody answers says so
const silence = 35_000 // ms; a line that lives gives a sign every fifteen seconds
const pauses = [1, 2, 4, 8, 15, 30]
/** backoff gives the pause before try n, in ms, with a fifth of jitter. */
export function backoff(n: number, random = Math.random): number {
  return pauses[Math.min(n, pauses.length - 1)] * 1000 * (0.8 + random() * 0.4)
}

/** follow listens to a stream until the returned function is called; who
 *  parts the streams of several people in one browser. onBreak is called whenever the stream ends or cannot be opened. */
export function follow(
  path: string, onEvent: (e: LiveEvent, kind: 'change' | 'alarm') => void, onReset: () => void, who = '', onBreak?: () => void,
): () => void {
  let source: Stream | null = null
  let tries = 0
  let timer = 0
  const began = performance.now()
  let last = began
  let closed = false

  const read = (m: Event) => {
    last = performance.now()
    connected.value = true
    lost.value = false
    return JSON.parse((m as MessageEvent).data)
  }
  const lose = () => {
    if (connected.value) {
      heard.value = now() - (performance.now() - last)
      lost.value = true
    }
    connected.value = false
    source?.close()
    source = null
    clearTimeout(timer)
    if (closed) return
    timer = window.setTimeout(open, backoff(tries++))
    onBreak?.()
  }
  const open = () => {
    last = performance.now()
    source = listen(path, who)
    const tell = (m: Event) => {
      const told = read(m)
      setServerTime(told.server_time)
      line.value = told.line
      lineBad.value = told.line_bad
      notice.value = told.notice ?? null
      edition.value = told.catalogue
      onShift.value = told.on_shift
    }
    source.addEventListener('hello', (m) => {
      tell(m)
      if (tries > 0) onReset() // what was missed while away
      tries = 0
    })
    source.addEventListener('ping', tell)
    source.addEventListener('presence', (m) => { presence.value = read(m) })
    source.addEventListener('reset', () => { last = performance.now(); onReset() })
    source.addEventListener('change', (m) => onEvent(read(m), 'change'))
    source.addEventListener('alarm', (m) => onEvent(read(m), 'alarm'))
    source.addEventListener('error', lose)
  }
  open()
  // A box that hangs, or a line that died without a word, ends no stream.
  const watch = window.setInterval(() => {
    if (source && performance.now() - last > silence) lose()
    if (!connected.value && performance.now() - began > opening) lost.value = true
  }, 1000)
  return () => {
    closed = true
    source?.close()
    clearTimeout(timer)
    clearInterval(watch)
  }
}
