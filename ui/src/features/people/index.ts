import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/accounts',
    title: { zh: '人员账号', en: 'Accounts' },
    at: ['accounts', 'organisations'],
    order: 2,
    initials: 'ryzh',
    also: '添加同事 新建账号 重置密码 colleague password',
    may: (session) => session.has('security_admin'),
    manual: 'administration#adding-a-colleague',
    view: () => import('./AccountsView.vue'),
  },
  {
    path: 'admin/roles',
    title: { zh: '角色权限', en: 'Roles' },
    at: ['roles', 'organisations', 'audit'],
    order: 3,
    initials: 'jsqx',
    manual: 'administration#accounts',
    view: () => import('./RolesView.vue'),
  },
]
