import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/county',
    title: { zh: '县级联网', en: 'County' },
    at: 'admin',
    place: 9,
    icon: 'Connection',
    initials: 'xjlw',
    may: (session) => session.isAdmin || session.runsDesk,
    manual: 'county',
    view: () => import('./CountyView.vue'),
  },
]
