// What console and phone do alike when they open: who is signed in, what
// hardly changes, the stream of live changes. The sign-in panel lies over
// the page when a session ends.
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { api, ApiError, sentence } from './api'
import { lang } from './i18n'
import { backoff, calls, connected, edition, follow, lost, onShift, setServerTime, startClock, stopClock } from './live'
import { Delay } from './pending'
import { beginAnew, belongsTo, followPerson, isOwner, mayKeepPage } from './person'
import { stale } from './resource'
import { listenQuietly } from './rest'
import { useReference } from './stores/reference'
import { useSession } from './stores/session'
import { useWorkbench } from './stores/workbench'

// Changes are taken together, so that a busy hour does not redraw the page
// all the time.
const together = 800
const retryAfter = 10_000 // ms until a refresh that failed is repeated
const stream = '/api/v1/events'

/** renewed tells that the box runs another release than this page is of. */
export const renewed = ref(false)

/** useApp opens a page; refresh loads what changes, now and with every
 *  round of live changes. What it gives is waited for, so that the page is
 *  drawn once. A page that is carried stands at once with what its stores
 *  remember, keeps trying without a signal, and rests while it is hidden. */
export function useApp(refresh: () => unknown, opening: () => Promise<unknown> = async () => undefined, carried = false) {
  const session = useSession()
  const reference = useReference()
  const workbench = useWorkbench()
  let remembered = carried && !!session.session
  const ready = ref(remembered)
  const problem = ref('')
  let stop: (() => void) | null = null
  const part = followPerson()
  const soon = new Delay('live changes')
  let last = -Infinity // when a round began
  let retry = 0
  let tries = 0

  async function start() {
    clearTimeout(retry)
    problem.value = ''
    try {
      if (!(await enter())) return
      const first = Promise.all([opening(), refresh()])
      // A phone's first page needs no catalogue, which takes a second on its line.
      await Promise.all([first.then(() => { ready.value ||= carried }), reference.load(!session.onlyAdmin)])
      ready.value = true
      if (!stop) listen()
    } catch (e) {
      if (e instanceof ApiError && e.problem.status === 401) session.signInNeeded = true
      else if (!ready.value) problem.value = sentence(e)
      else {
        lost.value = true
        if (!document.hidden) retry = window.setTimeout(start, backoff(tries++))
      }
    }
  }
  /** enter finds who is signed in; false where somebody has to first. */
  async function enter(): Promise<boolean> {
    const before = session.session
    const now = before && !remembered ? before : await api.get('/session', { anonymous: true })
    remembered = false
    if (!isOwner(now.user.id) && !now.must_change_password) belongsTo(now.user.id)
    if (before && before.user.id !== now.user.id) {
      beginAnew()
      return false
    }
    session.session = now.must_change_password && !before ? null : now
    if (now.must_change_password || now.second_factor_due || now.locked) {
      session.signInNeeded = true
      return false
    }
    if (now !== before || !tries) setServerTime(now.box.server_time)
    return true
  }
  function listen() {
    stop?.()
    stop = carried && document.hidden
      ? listenQuietly(stream, later)
      : follow(stream, (e) => (e.kind === 'call' ? calls.value++ : later()), back, session.session!.user.id, checkSession)
  }
  /** A stream does not say why it ended, so the page asks. A desk whose session is gone, as after a restore, would otherwise
   *  hear no alarm while it reconnects for ever. A phone empties itself when its account has been disabled. */
  function checkSession() {
    // A refusal ends the session in the API client; any other failure is the lost line, which the page shows already.
    if (!session.signInNeeded) api.get('/session').catch(() => undefined)
  }
  /** back: the box is there again, perhaps as another release. */
  function back() {
    later()
    api.get('/session').then((s) => { renewed.value = s.box.version !== session.session?.box.version }, () => undefined)
  }
  /** later: what comes after a while of quiet is loaded at once, so that it rings;
   *  of many changes each round takes all that came. */
  function later() {
    if (soon.waiting) return
    soon.start(Math.max(0, last + together - performance.now()), () => {
      last = performance.now()
      if (!session.signInNeeded) { // what cannot be answered now is asked for after it
        workbench.tick++
        void reference.follow(edition.value, !session.onlyAdmin)
      }
      refresh()
    })
  }
  /** stirred: the phone was put away or taken out, or has a signal again. */
  function stirred() {
    if (stop) listen()
    if (document.hidden) return stopClock()
    startClock()
    if (stop) back()
    else if (ready.value) void start()
  }
  watch(() => session.signInNeeded, (needed) => {
    if (needed) return
    remembered = false
    if (stop) later()
    else void start()
  })
  watch(connected, (is) => is && later()) // what changed between the first reading and the first word of the stream
  watch(edition, later)
  // A shift brings the desk's pages into an open session, and takes them away with all that they have loaded.
  watch([onShift, connected], async () => {
    if (onShift.value === undefined || !session.session || onShift.value === session.onShift) return
    const next = await api.get('/session').catch(() => undefined) // It is asked again when the line is back.
    if (!next) return
    if (!mayKeepPage(next)) return beginAnew()
    session.session = next
    later()
  })
  // A stream can outlive a short break that fails a request, and then nothing else asks again.
  watch(() => connected.value && [...stale.values()].some((failed) => !failed.refused), (waits, _, onCleanup) => {
    if (!waits) return
    const timer = window.setInterval(() => { if (!carried || !document.hidden) later() }, retryAfter)
    onCleanup(() => clearInterval(timer))
  })
  watch(lang, () => {
    if (ready.value) later() // what the server says is in the new language too
  })
  const stirring = carried ? ['visibilitychange', 'online'] : []
  onMounted(() => {
    startClock()
    void start()
    for (const event of stirring) window.addEventListener(event, stirred)
  })
  onBeforeUnmount(() => {
    stop?.()
    part()
    clearTimeout(retry)
    for (const event of stirring) window.removeEventListener(event, stirred)
  })
  return { ready, problem, start }
}
