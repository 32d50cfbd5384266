// Something loaded from the server, with the states that every view shows:
// loading, failed (and whether trying again can help), here.
import { computed, onMounted, onScopeDispose, ref, shallowReactive, shallowRef, watch, type Ref, type WatchSource } from 'vue'
import { ApiError, sentence } from './api'
import { now } from './live'

/** stale are the parts of the page that could not be renewed: of when they
 *  are, and why. The frame of the page says so. */
export const stale = shallowReactive(new Map<symbol, { since: number; why: string; refused: boolean }>())
/** unheard is what went wrong where no view says it itself. */
export const unheard = ref('')

export function useFreshness() {
  const part = Symbol()
  let since = 0
  const forget = () => { stale.delete(part) }
  function renewed() {
    since = now()
    forget()
  }
  function failed(e: unknown) {
    const refused = e instanceof ApiError && [403, 404].includes(e.problem.status)
    if (since) stale.set(part, { since, why: sentence(e), refused })
  }
  onScopeDispose(forget)
  return { renewed, failed }
}

/** useResource loads again when a source changes. A number among them counts
 *  rounds of changes; with anything else another thing is asked for, and what
 *  was there does not stand in its place. */
export function useResource<T>(fetch: () => Promise<T>, again: WatchSource[] = []) {
  const freshness = useFreshness()
  const data = ref(null) as Ref<T | null>
  const error = ref<unknown>(null)
  const busy = ref(false)
  const problem = computed(() => (error.value ? sentence(error.value) : ''))
  const trace = computed(() => (error.value instanceof ApiError ? error.value.problem.request_id : ''))
  const forbidden = computed(() => error.value instanceof ApiError && error.value.problem.status === 403)
  let turn = 0
  let oldest = 0 // of the turns whose answer is still wanted
  let other = false

  /** renew lets answers that are on their way arrive: where rounds come faster
   *  than the box answers, the page would otherwise never get one. */
  async function renew() {
    const mine = ++turn
    busy.value = true
    try {
      const got = await fetch()
      if (mine < oldest) return
      oldest = mine
      data.value = got
      error.value = null
      other = false
      freshness.renewed()
    } catch (e) {
      if (mine < oldest) return
      oldest = mine
      error.value = e
      if (other) data.value = null
      else freshness.failed(e)
    } finally {
      if (mine === turn) busy.value = false
    }
  }
  function load() {
    oldest = turn + 1
    return renew()
  }
  onMounted(load)
  watch(again, (values, before) => {
    const changed = values.some((v, i) => v !== before[i] && typeof v !== 'number')
    other ||= changed
    void (changed ? load() : renew())
  })
  return { data, problem, trace, forbidden, busy, load }
}

/** useTask runs what a person asked for and says what went wrong. */
export function useTask() {
  const busy = ref(false)
  const problem = ref('')
  async function run<T>(f: () => Promise<T>): Promise<T | undefined> {
    if (busy.value) return undefined
    busy.value = true
    problem.value = ''
    try {
      return await f()
    } catch (e) {
      problem.value = sentence(e)
      return undefined
    } finally {
      busy.value = false
    }
  }
  return { busy, problem, run }
}

/** nextOf is where the list goes on after these pages, "" at its end. */
export const nextOf = (pages: { next: string }[]) => pages[pages.length - 1]?.next

/** useFurther adds page after page to a first one. Where that is loaded anew
 *  meanwhile, it goes on from there. after gives nothing at the end. */
export function useFurther<P>(first: Ref<P | null>, after: (pages: P[]) => Promise<P> | undefined) {
  const further = shallowRef<P[]>([])
  watch(first, () => { further.value = [] }, { flush: 'sync' })
  const pages = computed(() => (first.value ? [first.value, ...further.value] : []))
  const { busy, problem, run } = useTask()
  const more = () => run(async () => {
    for (let of: P | null = null; of !== first.value;) {
      of = first.value
      const page = await after(pages.value)
      if (page && of === first.value) further.value = [...further.value, page]
    }
  })
  return { pages, more, busy, problem }
}
