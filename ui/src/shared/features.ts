// Collects the pages and links that each folder of features/ lists in its index.ts. The console shows them as tabs of its
// menu places, and the phone shows the pages marked for it. A feature cannot add a place (see console/frame/places.ts).
import type { Component } from 'vue'
import type { useSession } from './stores/session'

export type Who = ReturnType<typeof useSession>
export type PlaceId =
  | 'overview' | 'approvals' | 'workbench' | 'matters' | 'duty' | 'cases' | 'rounds' | 'contacts' | 'figures' | 'settings' | 'person'
  | 'health' | 'organisations' | 'rules' | 'systems' | 'displays' | 'county' | 'data' | 'accounts' | 'roles' | 'signIn' | 'audit'

/** An address that the menu and the search box know. */
export interface Link {
  /** The address below /app/, which may have a query. On the phone, a page's path follows the #. */
  path: string
  title: { zh: string; en: string }
  /** The places where it is a tab. The first one that the person's menu has is used. */
  at: PlaceId[]
  /** Tabs with lower numbers come first, and a place opens its first tab. */
  order?: number
  /** It belongs to its place and the search box finds it, but it has no tab. */
  unlisted?: boolean
  /** The address of the tab of which this unlisted address is a part. */
  partOf?: string
  /** Until this module is used or switched on, the link has no tab. Its address and the search box still lead there. */
  module?: string
  /** The page shows what these links lead to, so it has a tab only while the module of one of them is shown. */
  gathers?: () => Link[]
  /** The initials of the Chinese title. */
  initials?: string
  /** Other words by which the search box finds it, such as the tasks that are done there. */
  also?: string
  /** A number of things to do, shown on the tab. */
  count?: () => number
  /** Tells who is offered the link; without it, everybody who has the place. The server decides what the page shows. */
  may?: (session: Who) => boolean
}

export interface Page extends Link {
  /** The rest of the path, as the router reads it. */
  more?: string
  /** The page serves phones too, and leaves its heading to console and phone. */
  phone?: boolean
  /** The page of the manual about it, with the anchor of the English heading where it is a part of that page. */
  manual: string
  view: () => Promise<Component>
}

interface Feature {
  pages: Page[]
  /** Addresses within pages. They may depend on the catalogue. */
  links?: () => Link[]
}
const features = Object.values(import.meta.glob<Feature>('../features/*/index.ts', { eager: true }))
export const pages: Page[] = features.flatMap((feature) => feature.pages)
export const featureLinks = (): Link[] => features.flatMap((feature) => feature.links?.() ?? [])
