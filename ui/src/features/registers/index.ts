import type { Link, Page } from '../../shared/features'
import { registerLink } from '../../shared/registerlink'
import { useReference } from '../../shared/stores/reference'

export const pages: Page[] = [
  {
    path: 'registers',
    title: { zh: '台账', en: 'Registers' },
    at: ['contacts'],
    order: 2,
    initials: 'tz',
    gathers: () => links(),
    manual: 'registers',
    view: () => import('./RegistersView.vue'),
  },
  {
    path: 'admin/registers',
    title: { zh: '台账设置', en: 'Own registers' },
    at: ['rules'],
    order: 3,
    initials: 'tzsz',
    may: (session) => session.has('system_admin'),
    manual: 'registers#a-register-of-your-own',
    view: () => import('./FormView.vue'),
  },
]

const lastTab = 10
/** The search box finds every register, and one that asks for a place in the menu has a tab. */
export const links = (): Link[] => (useReference().catalogue?.kinds ?? [])
  .filter((kind) => kind.family === 'register' && (kind.columns?.length || kind.id.includes('/')))
  .flatMap((kind) => registerLink(kind.id, { at: ['contacts'], order: lastTab + (kind.menu ?? 0), unlisted: !kind.menu }))
