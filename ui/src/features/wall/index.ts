import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'overview',
    title: { zh: '各地情况', en: 'By place' },
    at: 'figures',
    place: 3,
    icon: 'MapLocation',
    initials: 'gdqk',
    may: (session) => session.has('duty_officer', 'leader', 'county_officer'),
    view: () => import('./OverviewView.vue'),
  },
  {
    path: 'admin/displays',
    title: { zh: '大屏', en: 'Displays' },
    at: 'admin',
    place: 5,
    icon: 'Monitor',
    initials: 'dp',
    may: (session) => session.has('system_admin') || session.runsDesk,
    manual: 'wall',
    view: () => import('./DisplaysView.vue'),
  },
]
