import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/sign-in',
    title: { zh: '登录方式', en: 'Ways to sign in' },
    at: ['signIn', 'organisations'],
    order: 4,
    initials: 'dlfs',
    also: '统一登录 两步验证 密码有效期',
    may: (session) => session.has('security_admin'),
    manual: 'sign-in#rules-for-signing-in',
    view: () => import('./SignInWays.vue'),
  },
]
