import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/systems',
    title: { zh: '外部系统', en: 'Other systems' },
    at: ['systems'],
    order: 1,
    initials: 'wbxt',
    also: '接口 密钥 12345 api key',
    may: (session) => session.has('system_admin'),
    manual: 'systems',
    view: () => import('./SystemsView.vue'),
  },
  {
    path: 'systems',
    title: { zh: '外部系统', en: 'Other systems' },
    at: ['settings'],
    order: 4,
    initials: 'wbxt',
    may: (session) => session.runsDesk,
    manual: 'systems#what-goes-out',
    view: () => import('./SystemsView.vue'),
  },
  {
    path: 'admin/sign-in',
    title: { zh: '登录方式', en: 'Ways to sign in' },
    at: ['signIn'],
    initials: 'dlfs',
    also: '统一登录',
    may: (session) => session.has('security_admin'),
    manual: 'systems#signing-in-by-another-server',
    view: () => import('./SignInWays.vue'),
  },
]
