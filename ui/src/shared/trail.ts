// The list from which a matter was opened, so that its page can lead back and to the matters before and after it.
import { shallowRef } from 'vue'

interface Trail {
  title: string
  ids: string[]
  /** The list's address and its history state, which holds the search words. */
  address: string
  state: Record<string, unknown>
}
export const trail = shallowRef<Trail>()

/** A list calls this while it is still the page in front, with the ids of its matters in the order shown. */
export function cameFrom(title: string, ids: string[]) {
  const { pathname, search } = window.location
  trail.value = { title, ids: [...new Set(ids)], address: pathname + search, state: { ...window.history.state } }
}
