import type { Page } from '../../shared/features'

const systems = {
  title: { zh: '外部系统', en: 'Other systems' },
  icon: 'Link' as const,
  initials: 'wbxt',
  manual: 'systems',
  view: () => import('./SystemsView.vue'),
}

export const pages: Page[] = [
  { ...systems, path: 'admin/systems', at: 'admin', place: 5, may: (session) => session.has('system_admin') },
  { ...systems, path: 'systems', at: 'matters', place: 7, may: (session) => session.has('duty_officer', 'leader') },
  {
    path: 'admin/sign-in',
    title: { zh: '统一登录', en: 'Ways to sign in' },
    at: 'admin',
    place: 5,
    icon: 'Unlock',
    initials: 'tydl',
    may: (session) => session.has('security_admin'),
    manual: 'systems',
    view: () => import('./SignInWays.vue'),
  },
]
