import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'account-changes',
    title: { zh: '账号变动', en: 'Changes to accounts' },
    at: ['settings'],
    unlisted: true,
    initials: 'zhbd',
    may: (session) => session.has('leader'),
    phone: true,
    manual: 'administration#one-administrator',
    view: () => import('./ChangesView.vue'),
  },
  {
    path: 'admin/duties',
    title: { zh: '管理员分工', en: 'Administrators’ duties' },
    at: ['accounts', 'organisations'],
    unlisted: true,
    initials: 'glyfg',
    also: '三员分立 separate',
    may: (session) => session.has('security_admin'),
    manual: 'administration#one-administrator',
    view: () => import('./DutiesView.vue'),
  },
]
