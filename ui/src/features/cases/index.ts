import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'practice',
    title: { zh: '类案比较', en: 'Compare practice' },
    at: 'figures',
    place: 4,
    icon: 'ScaleToOriginal',
    initials: 'labj',
    may: (session) => session.has('county_officer', 'leader', 'justice_officer'),
    manual: 'mediation',
    view: () => import('./PracticeView.vue'),
  },
  {
    path: 'example',
    more: '/:id',
    title: { zh: '整理典型案例', en: 'Make a typical case' },
    may: (session) => !session.isAdmin,
    manual: 'mediation',
    view: () => import('./ExampleView.vue'),
  },
]
