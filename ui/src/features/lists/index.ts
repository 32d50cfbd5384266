import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'import',
    title: { zh: '导入', en: 'Import' },
    at: 'matters',
    place: 4,
    icon: 'Upload',
    initials: 'dr',
    may: (session) => session.has('duty_officer', 'leader', 'justice_officer', 'petition_officer', 'system_admin', 'security_admin'),
    manual: 'lists',
    view: () => import('./ImportsView.vue'),
  },
]
