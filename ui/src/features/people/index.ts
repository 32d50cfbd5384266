import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/accounts',
    title: { zh: '账号', en: 'Accounts' },
    at: 'admin',
    place: 1,
    icon: 'Avatar',
    initials: 'zh',
    may: (session) => session.has('security_admin'),
    manual: 'administration',
    view: () => import('./AccountsView.vue'),
  },
  {
    path: 'admin/roles',
    title: { zh: '角色权限', en: 'Roles' },
    at: 'admin',
    place: 8,
    icon: 'Key',
    initials: 'js',
    may: (session) => session.isAdmin,
    manual: 'administration',
    view: () => import('./RolesView.vue'),
  },
]
