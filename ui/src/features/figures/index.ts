import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'brief',
    title: { zh: '简报', en: 'Brief' },
    at: ['overview', 'figures'],
    order: 1,
    initials: 'jb',
    also: '周报 例会 总览 领导看板 ldkb 督办 各村情况 各乡镇情况 分析研判 fxyp',
    may: (session) =>
      session.has('duty_officer', 'leader', 'county_officer', 'grid_member', 'village_cadre', 'petition_officer', 'justice_officer'),
    phone: true,
    manual: 'figures#the-brief',
    view: () => import('./FiguresView.vue'),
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
