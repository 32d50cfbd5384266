// What the list page shows, read from its address. The words of a search may name a person, so they stay sealed in the history entry.
import { computed, onBeforeUnmount, ref } from 'vue'
import { useRoute, useRouter, type HistoryState } from 'vue-router'
import type { Sort } from '../kit/table'
import { handedWords } from '../shared/handed'
import { sealed } from '../shared/sealed'
import type { Filter } from '../shared/slots/views'
import { filterOf } from './filters'
import { allViews } from './views'

/** Choosing another value for one of these lifts the conditions that were chosen within it. */
const narrower: Record<string, string[]> = { kind: ['state', 'type', 'outcome'], town: ['village', 'holder'] }

export function useListAddress() {
  const route = useRoute()
  const router = useRouter()
  const query = ref(route.query)
  const words = ref(handedWords())
  function change(changes: Record<string, string | undefined>, text = words.value) {
    const next = Object.fromEntries(Object.entries({ ...query.value, ...changes }).filter(([, value]) => value !== undefined))
    return router.replace({ query: next, state: { q: text ? sealed(text) : null } as unknown as HistoryState, force: true })
  }
  function read() {
    const now = router.currentRoute.value
    if (now.path !== '/records') return
    query.value = now.query
    words.value = handedWords()
    if (now.query.q) void change({ q: undefined }, String(now.query.q)) // An old link had its words in the address.
  }
  read()
  onBeforeUnmount(router.afterEach(read))

  const chosen = computed(() => filterOf(query.value))
  /** An address with conditions and without a view comes from a figure or a link, and means just those conditions. */
  const view = computed(() => {
    const views = allViews()
    if (query.value.view) return views.find((v) => v.id === query.value.view)
    return words.value || Object.keys(chosen.value).length ? undefined : views[0]
  })
  const base = computed<Filter>(() => ({ ...view.value?.filter, ...(words.value && { open: '' }) })) // Words also find closed matters.
  const filter = computed<Filter>(() => ({ ...base.value, ...chosen.value }))
  function set(changes: Filter) {
    const lifted = Object.fromEntries(Object.keys(changes).flatMap((key) => narrower[key] ?? []).map((key) => [key, undefined]))
    const differing = Object.entries(changes).map(([key, value]) => [key, value === (base.value[key] ?? '') ? undefined : value])
    const old = { overdue: undefined, urged: undefined, card: undefined }
    void change({ ...chosen.value, ...old, view: view.value?.id, ...lifted, ...Object.fromEntries(differing) })
  }
  const clear = () => change({ ...Object.fromEntries(Object.keys(query.value).map((key) => [key, undefined])), view: view.value?.id }, '')
  const sort = computed<Sort | undefined>({
    get() {
      const by = String(query.value.sort ?? '')
      if (by === 'time') return { by: 'created', descending: true }
      return by && by !== 'relevance' ? { by: by.replace('-', ''), descending: by.startsWith('-') } : view.value?.sort
    },
    set: (next) => { void change({ sort: next && `${next.descending ? '-' : ''}${next.by}` }) },
  })
  return {
    view, filter, words, sort, set, clear, change,
    viewId: computed(() => String(query.value.view ?? '')),
    narrowed: computed(() => !!words.value || Object.keys(chosen.value).length > 0),
    onMap: computed(() => query.value.show === 'map'),
    search: (text: string) => change({ view: view.value?.id }, text.trim()),
  }
}
