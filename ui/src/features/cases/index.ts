import type { Link, Page } from '../../shared/features'
import { registerLink } from '../../shared/registerlink'

export const pages: Page[] = [
  {
    path: 'practice',
    module: 'disputes',
    title: { zh: '类案比较', en: 'Compare practice' },
    at: ['cases', 'figures'],
    order: 7,
    initials: 'labj',
    may: (session) => session.has('county_officer', 'leader', 'justice_officer'),
    manual: 'mediation#ask-when-you-are-not-sure',
    view: () => import('./PracticeView.vue'),
  },
  {
    path: 'example',
    more: '/:id',
    title: { zh: '整理典型案例', en: 'Make a typical case' },
    at: [],
    manual: 'mediation#typical-cases',
    view: () => import('./ExampleView.vue'),
  },
]

export const links = (): Link[] => [
  ...registerLink('typical_case', { at: ['cases'], order: 1 }),
  ...registerLink('reference', { at: ['cases'], order: 2 }),
]
