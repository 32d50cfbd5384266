import type { Page } from '../../shared/features'

export const pages: Page[] = [{
  path: 'reports',
  more: '/:month?',
  title: { zh: '月度报告', en: 'Monthly report' },
  at: 'figures',
  place: 5,
  icon: 'DataAnalysis',
  initials: 'ydbg',
  may: (session) => session.has('duty_officer', 'leader', 'county_officer'),
  view: () => import('./ReportsView.vue'),
}]
