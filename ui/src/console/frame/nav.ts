// Sorts the pages and links into the places of a person's menu. The server decides what a page shows;
// this only leaves out what would be refused or empty.
import { featureLinks, pages, type Link, type PlaceId, type Who } from '../../shared/features'
import { say } from '../../shared/i18n'
import { useModules } from '../../shared/stores/modules'
import { ownLinks, ownPages, workbenchPage } from './pages'
import { nameOf, placesOf, placesUnderSettings } from './places'

export interface Entry {
  to: string
  text: string
  initials?: string
  also?: string
  count?: number
  partOf?: string
}
export interface Place extends Entry {
  id: PlaceId
  /** It is administration, and stands under the settings at the foot of the menu. */
  underSettings: boolean
  tabs: Entry[]
  /** What belongs to the place without having a tab. */
  unlisted: Entry[]
}

/** The root address is the workbench, but a leader is sent on from there to the overview. */
const addressOf = (link: Link, who: Who) => (link === workbenchPage && !who.has('leader') ? '/' : `/${link.path}`)

const isShown = (link: Link, who: Who): boolean =>
  link.gathers?.().some((part) => part.may?.(who) && isShown(part, who)) ?? useModules().shown(link.module)

/** Returns the places that have something for this person: those of the menu, then the settings and their own account.
 *  A place without tabs is in no menu, but the search box finds what it has. */
export function menuOf(who: Who): Place[] {
  const under = placesUnderSettings(who)
  const ids: PlaceId[] = [...placesOf(who), 'settings', ...under, 'person']
  const links = [workbenchPage, ...ownPages, ...ownLinks(), ...pages, ...featureLinks()]
    .filter((link) => link.may?.(who) ?? true)
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
  const entryOf = (link: Link): Entry => ({
    to: addressOf(link, who), text: say(link.title), initials: link.initials, also: link.also, count: link.count?.(), partOf: link.partOf,
  })
  return ids.flatMap((id) => {
    const here = links.filter((link) => link.at.find((place) => ids.includes(place)) === id)
    const listed = here.filter((link) => !link.unlisted)
    if (!listed.length) return []
    const shown = listed.filter((link) => isShown(link, who))
    const tabs = shown.map(entryOf)
    const unlisted = here.filter((link) => !shown.includes(link)).map(entryOf)
    const { to, count } = tabs[0] ?? entryOf(listed[0])
    // The name of a place would promise what is hidden, so its last tab stands for it.
    const text = tabs.length === 1 && listed.length > 1 && id !== 'settings' ? tabs[0].text : nameOf(id, who)
    return [{ id, to, text, count, tabs, unlisted, underSettings: under.includes(id) }]
  })
}

/** Tells whether a place stands in the menu's main list, not at its foot or under the person's name. */
export const isMain = (place: Place) => place.tabs.length > 0 && !place.underSettings && !['settings', 'person'].includes(place.id)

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
  return place && { place, tab: currentOf(place.tabs, entry.partOf ?? address) }
}
