// A list of matters from the box: the ids of all, and the rows of those near the screen.
import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import { api, ApiError, sentence } from '../shared/api'
import type { Schemas } from '../shared/behind'
import { useFreshness } from '../shared/resource'
import { useWorkbench } from '../shared/stores/workbench'
import type { Row } from '../shared/types'

type Hit = Schemas['SearchHit']
const rowsAtOnce = 200
/** A list up to this length follows changes by itself. A longer one offers to reload, so that nobody loses their place. */
const followed = 200

export function useMatters(query: Ref<Schemas['ListQuery'] | undefined>) {
  const list = shallowRef<Schemas['MatterList']>()
  const hits = shallowRef(new Map<string, Hit | null>()) // null: the person may no longer see it
  const error = ref<unknown>()
  /** The first rows are shown while the box goes through the rest. */
  const counting = ref(false)
  const changed = ref(false)
  const freshness = useFreshness()
  let request = new AbortController()
  let loading = false
  let outdated = false
  let drawn = [0, 0]

  function take(answer: Schemas['MatterList']) {
    hits.value = new Map([...hits.value, ...answer.items.map((hit) => [hit.row.id, hit] as const)])
    list.value = answer
    error.value = undefined
    freshness.renewed()
  }
  async function load() {
    request.abort()
    const { signal } = (request = new AbortController())
    const body = query.value
    if (!body) return
    loading = true
    outdated = changed.value = false
    try {
      const quick = !body.sort && !body.places && (list.value?.ids.length ?? 0) <= followed
      const first = await api.post('/lists/matters', { body: { ...body, quick }, signal })
      if (signal.aborted) return
      take(first)
      counting.value = quick && !!first.more
      const whole = counting.value && await api.post('/lists/matters', { body, signal })
      if (signal.aborted) return
      if (whole) take(whole)
      const fresh = new Set(list.value!.items.map((hit) => hit.row.id))
      const near = list.value!.ids.slice(drawn[0], drawn[1]).filter((id) => !fresh.has(id))
      hits.value = new Map([...hits.value].filter(([id]) => fresh.has(id) || near.includes(id)))
      await fetchRows(near)
    } catch (e) {
      if (signal.aborted) return
      error.value = e
      if (list.value) freshness.failed(e)
    }
    if (signal.aborted) return
    loading = counting.value = false
    if (outdated) follow()
  }
  async function fetchRows(ids: string[]) {
    const { signal } = request
    for (let at = 0; at < ids.length; at += rowsAtOnce) {
      const part = ids.slice(at, at + rowsAtOnce)
      const { items } = await api.post('/lists/rows', { body: { filter: query.value?.filter, ids: part }, signal })
      const next = new Map(hits.value)
      for (const id of part) next.set(id, null)
      for (const hit of items) next.set(hit.row.id, hit)
      if (!signal.aborted) hits.value = next
    }
  }
  const missing = (ids: string[]) => ids.filter((id) => !hits.value.has(id))

  let fetching = false
  /** Fetches the rows that the table draws and some around them. While one request runs, only the last place counts. */
  async function show(from: number, to: number) {
    drawn = [from, to]
    if (fetching) return
    fetching = true
    const around = (rows: number) => missing(list.value?.ids.slice(Math.max(0, drawn[0] - rows), drawn[1] + rows) ?? [])
    while (around(0).length && !error.value) {
      const { signal } = request
      await fetchRows(around(50)).catch((e) => { if (!signal.aborted) error.value = e })
      if (signal.aborted && signal === request.signal) break // The page was left.
    }
    fetching = false
  }
  function follow() {
    if (loading) outdated = true
    else if ((list.value?.ids.length ?? 0) > followed) changed.value = true
    else void load()
  }
  watch(() => useWorkbench().tick, follow)
  watch(() => JSON.stringify(query.value), () => {
    list.value = error.value = undefined
    hits.value = new Map()
    void load()
  }, { immediate: true })
  onScopeDispose(() => request.abort())

  const blanks = computed(() => list.value?.ids.map((id) => ({ id }) as Row) ?? [])
  return {
    list, hits, counting, changed, load, show,
    rows: computed(() => blanks.value.filter((row) => hits.value.get(row.id) !== null).map((row) => hits.value.get(row.id)?.row ?? row)),
    problem: computed(() => (error.value ? sentence(error.value) : '')),
    trace: computed(() => (error.value instanceof ApiError ? error.value.problem.request_id : '')),
    ensure: (ids: string[]) => fetchRows(missing(ids)),
  }
}
