// What stands in the menu for whom. The server decides; this only leaves
// out what would be refused.
import { DocumentAdd, DocumentChecked, House, Tickets } from '@element-plus/icons-vue'
import type { Component } from 'vue'
import { pages, type Page } from '../shared/features'
import { say, t } from '../shared/i18n'
import { useReference } from '../shared/stores/reference'
import type { useSession } from '../shared/stores/session'
import * as icons from '../shared/icons'

export interface Entry {
  to: string
  text: string
  icon?: Component
  /** initials of the Chinese name, for the command palette. */
  initials: string
  /** count stands beside the name when there is something to do. */
  count?: number
}

/** registers are those that ask for a line of their own. */
function registers(session: ReturnType<typeof useSession>): Page[] {
  const all = pages.find((p) => p.path === 'registers')!
  return (useReference().catalogue?.kinds ?? [])
    .filter((k) => k.menu && session.has(...(k.readers ?? []), ...k.steps.flatMap((s) => (s.effect === 'amend' ? s.roles : []))))
    .map((k) => ({ ...all, path: `registers?register=${k.id}`, title: k.title, place: k.menu, initials: '' }))
}

/** currentOf is the line that stands for an address: the longest that it begins with. */
export const currentOf = (lines: Entry[], address: string) =>
  lines.map((e) => e.to).filter((to) => address.startsWith(to) && /^([/?&#]|$)/.test(address.slice(to.length)))
    .sort((a, b) => b.length - a.length)[0]

/** featured are the pages of abilities that live in folders of their own. */
const featured = (session: ReturnType<typeof useSession>, at: Page['at']): Entry[] =>
  [...pages, ...registers(session)].filter((p) => p.at === at && p.may?.(session)).sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
    .map((p) => ({ to: `/${p.path}`, initials: p.initials ?? '', text: say(p.title), icon: p.icon && icons[p.icon] }))

/** personal stand with the person's name. */
export const personal = (session: ReturnType<typeof useSession>) => featured(session, 'person')

export function entries(session: ReturnType<typeof useSession>, toDecide = 0): { title: string; items: Entry[] }[] {
  const matters: Entry[] = session.isAdmin
    ? []
    : [
        { to: '/', initials: 'gzt', text: t('nav.workbench'), icon: House },
        { to: '/new', initials: 'djxsx', text: t('nav.new'), icon: DocumentAdd },
        { to: '/decisions', initials: 'dwct', text: t('nav.decisions'), icon: DocumentChecked, count: toDecide },
        { to: '/records', initials: 'sx', text: t('nav.records'), icon: Tickets },
      ]
  return [
    { title: t('nav.matters'), items: [...matters, ...featured(session, 'matters')] },
    { title: t('nav.figures'), items: featured(session, 'figures') },
    { title: t('nav.admin'), items: featured(session, 'admin') },
  ].filter((g) => g.items.length)
}
