import type { Page } from '../../shared/features'

const roles = ['leader', 'county_officer', 'duty_officer', 'station_officer', 'justice_officer', 'petition_officer']

export const pages: Page[] = [
  {
    path: 'assessment',
    module: 'assessment',
    title: { zh: '考核', en: 'Assessment' },
    at: ['figures'],
    order: 5,
    initials: 'kh',
    also: '评分 排名 score',
    may: (session) => session.has(...roles, 'village_cadre', 'grid_member'),
    phone: true,
    manual: 'assessment#a-years-assessment',
    view: () => import('./AssessmentView.vue'),
  },
]
