import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/displays',
    module: 'displays',
    title: { zh: '大屏', en: 'Displays' },
    at: ['displays', 'systems', 'settings'],
    order: 3,
    initials: 'dp',
    may: (session) => session.has('system_admin') || session.ownsDesk,
    manual: 'wall',
    view: () => import('./DisplaysView.vue'),
  },
]
