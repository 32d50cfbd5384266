import type { Page } from '../../shared/features'

const centre = ['duty_officer', 'leader', 'county_officer']

export const pages: Page[] = [
  {
    path: 'leader',
    title: { zh: '领导看板', en: 'At a glance' },
    at: 'figures',
    place: 0,
    icon: 'Odometer',
    initials: 'ldkb',
    may: (session) => session.has(...centre),
    phone: true,
    manual: 'figures',
    view: () => import('./LeaderView.vue'),
  },
  {
    path: 'analysis',
    title: { zh: '分析研判', en: 'Analyses' },
    at: 'figures',
    place: 5,
    icon: 'PieChart',
    initials: 'fxyp',
    may: (session) => session.has(...centre, 'grid_member', 'village_cadre'),
    phone: true,
    manual: 'figures',
    view: () => import('./AnalysisView.vue'),
  },
  {
    path: 'admin/figures',
    title: { zh: '自定义指标', en: 'Own figures' },
    at: 'admin',
    place: 5,
    icon: 'Histogram',
    initials: 'zdyzb',
    may: (session) => session.has('system_admin'),
    manual: 'figures',
    view: () => import('./OwnFigures.vue'),
  },
]
