// What console and phone do alike when they open: who is signed in, what
// hardly changes, the stream of live changes. The sign-in panel lies over
// the page when a session ends.
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { api, ApiError, sentence } from './api'
import { lang } from './i18n'
import { calls, follow, setServerTime, startClock } from './live'
import { belongsTo, followPerson, isOwner } from './person'
import { useReference } from './stores/reference'
import { useSession } from './stores/session'
import { useWorkbench } from './stores/workbench'

// Changes are taken together, so that a busy hour does not redraw the page
// all the time.
const together = 800

/** renewed tells that the box runs another release than this page is of. */
export const renewed = ref(false)

/** useApp opens a page; refresh loads what changes, now and with every
 *  round of live changes. What it gives is waited for, so that the page is
 *  drawn once. */
export function useApp(refresh: () => unknown, opening: () => Promise<unknown> = async () => undefined) {
  const session = useSession()
  const reference = useReference()
  const workbench = useWorkbench()
  const ready = ref(false)
  const problem = ref('')
  let stop: (() => void) | null = null
  const part = followPerson()
  let soon = 0
  let last = -Infinity // when a round began

  async function start() {
    problem.value = ''
    try {
      session.session ??= await api.get('/session')
      if (session.session.must_change_password) session.session = null
      if (!session.session || session.session.locked) {
        session.signInNeeded = true
        return
      }
      if (!isOwner(session.session.user.id)) belongsTo(session.session.user.id)
      setServerTime(session.session.box.server_time)
      await Promise.all([reference.load(!session.isAdmin), opening(), refresh()])
      ready.value = true
      if (stop) return
      stop = follow('/api/v1/events', (e) => (e.kind === 'call' ? calls.value++ : later()), back, session.session.user.id)
      later() // what changed while the page was loading
    } catch (e) {
      if (e instanceof ApiError && e.problem.status === 401) session.signInNeeded = true
      else problem.value = sentence(e)
    }
  }
  /** back: the box is there again, perhaps as another release. */
  function back() {
    later()
    api.get('/session').then((s) => { renewed.value = s.box.version !== session.session?.box.version }, () => undefined)
  }
  /** later: what comes after a while of quiet is loaded at once, so that it rings;
   *  of many changes each round takes all that came. */
  function later() {
    soon ||= window.setTimeout(() => {
      soon = 0
      last = performance.now()
      if (!session.signInNeeded) workbench.tick++ // what cannot be answered now is asked for after it
      refresh()
    }, Math.max(0, last + together - performance.now()))
  }
  watch(() => session.signInNeeded, (needed) => {
    if (needed) return
    if (ready.value) later()
    else void start()
  })
  watch(lang, () => {
    if (ready.value) later() // what the server says is in the new language too
  })
  onMounted(() => {
    startClock()
    void start()
  })
  onBeforeUnmount(() => {
    stop?.()
    part()
  })
  return { ready, problem, start }
}
