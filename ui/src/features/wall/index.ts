import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'overview',
    title: { zh: '各村情况', en: 'By place' },
    at: ['overview', 'figures'],
    order: 2,
    initials: 'gcqk',
    also: '各地情况 各乡镇情况',
    may: (session) => session.has('duty_officer', 'leader', 'county_officer'),
    manual: 'figures#overview',
    view: () => import('./OverviewView.vue'),
  },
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
