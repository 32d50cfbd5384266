// A view of the one list. A feature adds views by exporting `slots` from its `views.slot.ts`.
import type { Component } from 'vue'
import type { useSession } from '../stores/session'

/** A filter holds conditions as they stand in the address, such as `{ source: 'hotline', open: 'true' }`. */
export type Filter = Record<string, string>

export interface ViewSlot {
  /** The view's address is `/records?view=ID`. */
  id: string
  /** Lower numbers come first. The built-in views of the menu have 20 to 60, and 已超期 is the last of them. */
  order: number
  title: () => string
  filter: Filter
  /** Whether this person has the view. It may read any store. */
  when?: (session: ReturnType<typeof useSession>) => unknown
  /** The view stands in the menu for those who have it, with its count. Otherwise only the list's own chooser offers it. */
  menu?: boolean
  /** While it is empty, the view is in the menu only if this module is shown. Without a module it leaves the menu then. */
  module?: string
  /** The conditions that the menu counts, if they are not the filter. */
  counts?: Filter
  /** The columns to start with, by the ids of list/columns.ts. */
  columns?: string[]
  /** Components among the page's buttons. They emit `done` to have the list reloaded. */
  tools?: Component[]
  /** Replaces a row's next step. It gets the prop `row`, has the usual button in its default slot, and emits `done`. */
  action?: Component
  /** The page of the manual about the view. */
  about?: string
}
