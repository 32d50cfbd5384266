// The views of the one list: built in by role, brought by features, and saved by the person.
import { computed, onScopeDispose, shallowRef, watch } from 'vue'
import { collect } from '../kit/slots'
import type { Sort } from '../kit/table'
import { api } from '../shared/api'
import type { Schemas } from '../shared/behind'
import { useFreshness } from '../shared/resource'
import type { ViewSlot } from '../shared/slots/views'
import { useModules } from '../shared/stores/modules'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import { builtIn } from './builtin'
import { bodyOf, filterOf } from './filters'

const featured = collect(import.meta.glob<{ slots: ViewSlot[] }>('../features/*/views.slot.ts', { eager: true }))

export type ListView = ViewSlot & { saved?: boolean; sort?: Sort }
export interface MenuView {
  id: string
  title: string
  to: string
  count?: number
  /** There are more than the box counted. */
  more?: boolean
  /** It is empty and unused, so only the search box and the list's chooser offer it. */
  hidden: boolean
}

const saved = shallowRef<{ of?: string; items: Schemas['SavedView'][] }>({ items: [] })
export const savedViewsKnown = () => saved.value.of === useSession().session?.user.id
export async function loadSavedViews() {
  const of = useSession().session?.user.id
  saved.value = { of, items: (await api.get('/lists/views')).items }
}
const fromSaved = ({ id, name, query, columns }: Schemas['SavedView']): ListView => ({
  id, order: 65, title: () => name, filter: filterOf(query.filter ?? {}), columns, menu: true, saved: true,
  sort: query.sort && { by: query.sort, descending: !!query.descending },
})

/** All views that the person has. The first is their main list. */
export function allViews(): ListView[] {
  const session = useSession()
  if (session.onlyAdmin) return []
  return [...builtIn(session), ...featured, ...(savedViewsKnown() ? saved.value.items.map(fromSaved) : [])]
    .filter((view) => !view.when || view.when(session)).sort((a, b) => a.order - b.order)
}
export const addressOf = (view: ListView) => (view.order === 0 ? '/records' : `/records?view=${view.id}`)
export const isHidden = (view: ListView, count = 0) => !count && !view.saved && !(view.module && useModules().shown(view.module))

/** The box counts at most this often for one page, however fast matters change. */
const countPause = 3000

/** The views for the menu. The first is the menu place itself, under the name that the role uses; the others stand below it. */
export function useListViews() {
  const session = useSession()
  const shown = computed(() => allViews().filter((view, i) => i === 0 || view.menu))
  const counts = shallowRef<Record<string, Schemas['ListCount']>>({})
  const freshness = useFreshness()
  let busy = false
  let wanted = false
  async function count() {
    wanted = true
    if (busy || session.onlyAdmin || !session.session || session.session.locked) return
    busy = true
    while (wanted) {
      wanted = false
      try {
        if (!savedViewsKnown()) await loadSavedViews()
        const views = shown.value.slice(1)
        const { items } = await api.post('/lists/counts', { body: { filters: views.map((view) => bodyOf(view.counts ?? view.filter)) } })
        counts.value = Object.fromEntries(views.map((view, i) => [view.id, items[i]]))
        freshness.renewed()
      } catch (e) {
        freshness.failed(e)
      }
      await new Promise((resume) => setTimeout(resume, countPause))
    }
    busy = false
  }
  watch([() => useWorkbench().tick, () => session.signIns, () => shown.value.length], count, { immediate: true })
  onScopeDispose(() => { wanted = false })
  return computed<MenuView[]>(() => shown.value.map((view) => ({
    id: view.id, title: (view.saved ? '☆ ' : '') + view.title(), to: addressOf(view),
    count: counts.value[view.id]?.n, more: counts.value[view.id]?.more,
    hidden: isHidden(view, counts.value[view.id]?.n),
  })))
}
