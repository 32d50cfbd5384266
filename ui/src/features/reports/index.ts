import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'reports',
    more: '/:month?',
    title: { zh: '月度报告', en: 'Monthly report' },
    at: ['figures'],
    order: 4,
    initials: 'ydbg',
    also: '月报 报表',
    may: (session) => session.has('duty_officer', 'leader', 'county_officer', 'justice_officer'),
    manual: 'report',
    view: () => import('./ReportsView.vue'),
  },
]
