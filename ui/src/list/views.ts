// The views of the one list: built in by role, brought by features, and saved by the person.
import { computed } from 'vue'
import { collect } from '../kit/slots'
import type { ViewSlot } from '../shared/slots/views'
import { useSession } from '../shared/stores/session'
import { builtIn } from './builtin'

const featured = collect(import.meta.glob<{ slots: ViewSlot[] }>('../features/*/views.slot.ts', { eager: true }))

export interface MenuView {
  id: string
  title: string
  to: string
  count?: number
}

/** All views that the person has. The first is their main list. */
export function allViews(): ViewSlot[] {
  const session = useSession()
  if (session.isAdmin) return []
  return [...builtIn(session), ...featured].filter((view) => !view.when || view.when(session)).sort((a, b) => a.order - b.order)
}

/** The views for the menu. The first is the menu place itself, under the name that the role uses; the others stand below it. */
export const useListViews = () => computed<MenuView[]>(() =>
  allViews().filter((view, i) => i === 0 || view.menu)
    .map((view, i) => ({ id: view.id, title: view.title(), to: i === 0 ? '/records' : `/records?view=${view.id}` })))
