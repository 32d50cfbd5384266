// Collects the pages that each folder of features/ lists in its index.ts. The console
// shows all of them, the phone those marked for it. Only pages are registered here:
// the console and the phone import a feature's other components directly.
import type { Component } from 'vue'
import type * as icons from './icons'
import type { useSession } from './stores/session'

export interface Page {
  /** path of the page: /app/… on the console, #… on the phone. */
  path: string
  /** more of the path, as the router reads it. */
  more?: string
  /** title stands on its link and over the page; one without a link may say its own. */
  title?: { zh: string; en: string }
  /** at is where its link stands in the console: with the person's name, or in a
   *  group of the menu, there with an icon and by its place. */
  at?: 'person' | 'matters' | 'figures' | 'admin'
  place?: number
  icon?: keyof typeof icons
  /** initials of the Chinese title, for the command palette. */
  initials?: string
  /** may tells who finds the link; the server decides what the page shows. */
  may?: (session: ReturnType<typeof useSession>) => boolean
  /** phone: the page serves phones too, and leaves its title to console and phone. */
  phone?: boolean
  /** manual is the page of the manual about it. */
  manual?: string
  view: () => Promise<Component>
}

export const pages: Page[] = Object.values(import.meta.glob<{ pages: Page[] }>('../features/*/index.ts', { eager: true }))
  .flatMap((m) => m.pages)
