import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'leader',
    title: { zh: '总览', en: 'Overview' },
    at: ['overview', 'figures'],
    order: 1,
    initials: 'zl',
    also: '领导看板 ldkb 督办',
    may: (session) => session.has('duty_officer', 'leader', 'county_officer'),
    phone: true,
    manual: 'figures#overview',
    view: () => import('./LeaderView.vue'),
  },
  {
    path: 'analysis',
    title: { zh: '分析研判', en: 'Analyses' },
    at: ['figures'],
    order: 3,
    initials: 'fxyp',
    may: (session) =>
      session.has('duty_officer', 'leader', 'county_officer', 'grid_member', 'village_cadre', 'petition_officer', 'justice_officer'),
    phone: true,
    manual: 'figures#analyses',
    view: () => import('./AnalysisView.vue'),
  },
  {
    path: 'admin/figures',
    title: { zh: '自定义指标', en: 'Own figures' },
    at: ['rules'],
    order: 4,
    initials: 'zdyzb',
    may: (session) => session.has('system_admin'),
    manual: 'figures#figures-of-your-own',
    view: () => import('./OwnFigures.vue'),
  },
]
