import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/county',
    title: { zh: '县级联网', en: 'County' },
    at: ['county', 'settings'],
    order: 1,
    initials: 'xjlw',
    // Without a county there is nothing to see, but the system administrator founds or joins one here.
    may: (session) => session.has('system_admin') || (!!session.session?.box.county && (session.isAdmin || session.ownsDesk)),
    manual: 'county',
    view: () => import('./CountyView.vue'),
  },
]
