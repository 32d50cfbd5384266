import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'modules',
    title: { zh: '更多功能', en: 'More modules' },
    at: ['settings'],
    order: -1,
    initials: 'gdgn',
    also: '功能开关 开启 菜单 switch menu',
    may: (session) => session.ownsDesk || session.has('system_admin'),
    manual: 'workbench#more-modules',
    view: () => import('./ModulesView.vue'),
  },
]
