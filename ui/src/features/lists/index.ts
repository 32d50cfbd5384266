import type { Link, Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'start',
    title: { zh: '开始使用', en: 'Getting started' },
    at: ['organisations', 'accounts'],
    unlisted: true,
    initials: 'kssy',
    also: '启用前的准备 checklist',
    may: (session) => session.has('system_admin', 'security_admin'),
    manual: 'administration#before-the-first-day',
    view: () => import('./StartView.vue'),
  },
  {
    path: 'import',
    title: { zh: '导入', en: 'Import' },
    at: ['matters'],
    unlisted: true,
    initials: 'dr',
    also: '表格 excel 法律 法规',
    may: (session) => session.owns('duty_officer', 'leader', 'justice_officer', 'petition_officer', 'county_officer'),
    manual: 'lists#who-can-import-what',
    view: () => import('./ImportsView.vue'),
  },
]

export const links = (): Link[] => [
  {
    path: 'import',
    title: { zh: '导入和迁入', en: 'Import' },
    at: ['data', 'accounts'],
    order: 3,
    initials: 'drhqr',
    also: '多表导入 迁入 表格 excel',
    may: (session) => session.has('system_admin', 'security_admin'),
  },
]
