import type { Link, Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'import',
    title: { zh: '导入', en: 'Import' },
    at: ['matters'],
    unlisted: true,
    initials: 'dr',
    also: '表格 excel 法律 法规',
    may: (session) => session.has('duty_officer', 'leader', 'justice_officer', 'petition_officer', 'county_officer'),
    manual: 'lists#who-can-import-what',
    view: () => import('./ImportsView.vue'),
  },
]

export const links = (): Link[] => [
  {
    path: 'import',
    title: { zh: '导入和迁入', en: 'Import' },
    at: ['data', 'accounts'],
    order: 2,
    initials: 'drhqr',
    also: '多表导入 迁入 表格 excel',
    may: (session) => session.has('system_admin', 'security_admin'),
  },
]
