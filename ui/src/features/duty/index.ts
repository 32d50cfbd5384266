import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'duty',
    title: { zh: '值班', en: 'Duty' },
    at: 'matters',
    place: 2,
    icon: 'Bell',
    initials: 'zb',
    may: (session) => !session.isAdmin,
    manual: 'duty',
    view: () => import('./DutyView.vue'),
  },
  { path: 'duty/now', view: () => import('./NowView.vue') },
  { path: 'duty/timeline', view: () => import('./TimelineView.vue') },
]
