import type { Page } from '../../shared/features'

const roles = ['leader', 'county_officer', 'duty_officer', 'station_officer', 'justice_officer', 'petition_officer']

export const pages: Page[] = [{
  path: 'assessment',
  title: { zh: '考核', en: 'Assessment' },
  at: 'figures',
  place: 6,
  icon: 'Medal',
  initials: 'kh',
  may: (session) => session.has(...roles, 'village_cadre', 'grid_member'),
  phone: true,
  manual: 'assessment',
  view: () => import('./AssessmentView.vue'),
}]
