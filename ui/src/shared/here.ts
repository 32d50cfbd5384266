// What the page in front offers to the command palette and to keys.
import { onBeforeUnmount, shallowRef, watchEffect } from 'vue'
import type { Action } from './types'

export interface Here {
  /** title names the matter that the actions belong to. */
  title: string
  actions: Action[]
  take: (a: Action) => void
}
export const here = shallowRef<Here | null>(null)

/** offer keeps `here` in step with the page until it is left. */
export function offer(what: () => Here | null) {
  watchEffect(() => { here.value = what() })
  onBeforeUnmount(() => { here.value = null })
}
