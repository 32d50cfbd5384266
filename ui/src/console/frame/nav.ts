// Sorts the pages and links into the places of a person's menu. The server decides what a page shows;
// this only leaves out what would be refused or empty.
import { featureLinks, pages, type Link, type PlaceId, type Who } from '../../shared/features'
import { say } from '../../shared/i18n'
import { ownLinks, ownPages, workbenchPage } from './pages'
import { nameOf, placesOf } from './places'

export interface Entry {
  to: string
  text: string
  initials?: string
  also?: string
  count?: number
}
export interface Place extends Entry {
  id: PlaceId
  tabs: Entry[]
  /** What belongs to the place without having a tab. */
  unlisted: Entry[]
}

/** The root address is the workbench, but a leader is sent on from there to the overview. */
const addressOf = (link: Link, who: Who) => (link === workbenchPage && !who.has('leader') ? '/' : `/${link.path}`)

/** Returns the places that have something for this person: those of the menu, then the settings and their own account. */
export function menuOf(who: Who): Place[] {
  const ids: PlaceId[] = [...placesOf(who), 'settings', 'person']
  const links = [workbenchPage, ...ownPages, ...ownLinks(), ...pages, ...featureLinks()]
    .filter((link) => link.may?.(who) ?? true)
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
  const entryOf = (link: Link): Entry =>
    ({ to: addressOf(link, who), text: say(link.title), initials: link.initials, also: link.also, count: link.count?.() })
  return ids.flatMap((id) => {
    const here = links.filter((link) => link.at.find((place) => ids.includes(place)) === id)
    const tabs = here.filter((link) => !link.unlisted).map(entryOf)
    const unlisted = here.filter((link) => link.unlisted).map(entryOf)
    return tabs.length ? [{ id, to: tabs[0].to, text: nameOf(id, who), count: tabs[0].count, tabs, unlisted }] : []
  })
}

/** Tells whether a place stands in the menu's main list, not at its foot or under the person's name. */
export const isMain = (place: Place) => place.id !== 'settings' && place.id !== 'person'

export const homeOf = (who: Who) => menuOf(who)[0].to

const parse = (address: string) => new URL(/^\/(\?|#|$)/.test(address) ? `/workbench${address.slice(1)}` : address, 'http://box')

/** Finds the entry that stands for an address: the longest one whose path it begins with and whose query it contains. */
export function currentOf<E extends { to: string }>(entries: E[], address: string): E | undefined {
  const here = parse(address)
  const fits = (entry: E) => {
    const there = parse(entry.to)
    const sameQuery = [...there.searchParams].every(([name, value]) => here.searchParams.get(name) === value)
    return sameQuery && `${here.pathname}/`.startsWith(`${there.pathname}/`)
  }
  return entries.filter(fits).sort((a, b) => b.to.length - a.to.length)[0]
}

/** Finds the place and the tab of an address. A tab wins over an unlisted link to the same address. */
export function whereIs(menu: Place[], address: string): { place: Place; tab?: Entry } | undefined {
  const entry = currentOf([...menu.flatMap((place) => place.tabs), ...menu.flatMap((place) => place.unlisted)], address)
  const place = entry && menu.find((p) => p.tabs.includes(entry) || p.unlisted.includes(entry))
  return place && { place, tab: currentOf(place.tabs, address) }
}
