import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'reports',
    more: '/:month?',
    title: { zh: '月报年报', en: 'Reports' },
    at: ['figures'],
    order: 4,
    initials: 'ybnb',
    also: '月度报告 季报 季度报告 半年报 年度报告 报表',
    may: (session) => session.has('duty_officer', 'leader', 'county_officer', 'justice_officer'),
    manual: 'figures#monthly-and-annual-reports',
    view: () => import('./ReportsView.vue'),
  },
]
